//! The functions that browser tests and benchmarks call: `window.interleave`.

use js_sys::{Object, Reflect};
use wasm_bindgen::prelude::{Closure, JsValue};
use wasm_bindgen_futures::future_to_promise;

use super::hooks::browser;
use super::state::store::{Command, Store, loading};
use crate::fuzz::bench::{Workload, bare_loop};
use crate::on_demand::{Part, part};
use crate::player::source;

/// The number of events in a benchmark between two readings of the clock.
const CHUNK: u64 = 20_000;

/// The names of the functions.
const CALLS: [&str; 10] =
    ["digest", "bench", "frames", "text", "open", "flights", "memory", "seek", "paint", "panic"];

/// Defines `window.interleave`.
pub fn attach(store: &Store) {
    let Some(window) = browser::window() else { return };
    let object = Object::new();
    for name in CALLS {
        let store = store.clone();
        let call: Closure<dyn Fn(JsValue, JsValue, JsValue) -> JsValue> =
            Closure::new(move |a, b, c| answer(&store, name, [a, b, c]));
        let _ = Reflect::set(&object, &name.into(), &call.into_js_value());
    }
    let _ = Reflect::set(&window, &"interleave".into(), &object);
}

/// Answers a call of the function `name`.
fn answer(store: &Store, name: &str, given: [JsValue; 3]) -> JsValue {
    let word = |at: usize| given[at].as_string().unwrap_or_default();
    let number = |at: usize| given[at].as_f64().unwrap_or_default();
    match name {
        "digest" => {
            let text = word(0);
            return future_to_promise(async move {
                loading::load_for_text(&text).await;
                Ok(source::digest_of(&text).into())
            })
            .into();
        }
        "bench" => {
            type Bench = fn(&str, &str, f64) -> String;
            static BENCH: Part<Bench> = part!(sweep as load_bench, Bench, bench);
            let (load, mode, ms) = (word(0), word(1), number(2));
            return future_to_promise(async move {
                BENCH.load().await;
                Ok(BENCH.get().map(|bench| bench(&load, &mode, ms)).into())
            })
            .into();
        }
        "frames" => return store.frame_count().into(),
        "text" => return store.read(|player| player.text()).into(),
        "flights" => {
            return store.read(|player| player.session().flights().len() as f64).into();
        }
        "memory" => return store.read(|player| player.session().memory() as f64).into(),
        "seek" => {
            let before = browser::now_ms();
            // A long seek continues in the next frames.
            store.send(Command::Seek(number(0) as u64));
            return (browser::now_ms() - before).into();
        }
        "paint" => return store.time_paint(number(0) as u32).into(),
        "open" => store.send(Command::OpenText(word(0))),
        _ => panic!("a test asked for a panic"),
    }
    JsValue::UNDEFINED
}

/// Runs a workload in a mode for `ms` milliseconds. Returns the numbers of events and messages, and
/// the time in milliseconds. The load `bare` is the baseline.
fn bench(load: &str, mode: &str, ms: f64) -> String {
    let mut workload = Workload::named(load, mode);
    if workload.is_none() && load != "bare" {
        return String::new();
    }
    let (mut events, begin) = (0, browser::now_ms());
    loop {
        events += match &mut workload {
            Some(workload) => workload.run(CHUNK),
            None => {
                std::hint::black_box(bare_loop(CHUNK));
                CHUNK
            }
        };
        let spent = browser::now_ms() - begin;
        if spent >= ms {
            let messages = workload.map_or(events, |workload| workload.messages());
            return format!("{events} {messages} {}", spent.round() as u64);
        }
    }
}
