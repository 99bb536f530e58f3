//! Follows a request in each run of the page, in slices of time.

use std::cell::Cell;
use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::draw::stage::Lane;
use crate::formats::walk::lanes;
use crate::player::seek::Slice;
use crate::sim::request::{RequestTrace, Tracer};
use crate::sim::session::Session;
use crate::types::Time;
use crate::ui::hooks::browser;
use crate::ui::state::store::use_store;

/// The number of events between two readings of the clock.
const BATCH: u64 = 64;
/// Work that takes longer than this shows what it has so far, in milliseconds.
const SHOW_EVERY_MS: f64 = 400.0;

/// The traces of a request, each with the name of its run if there are two.
pub type Traces = Rc<[(String, RequestTrace)]>;

/// What is known about a request.
#[derive(Default)]
pub struct Found {
    /// Its number; 0 before the first.
    pub number: u64,
    pub traces: Traces,
    /// Why there are none.
    pub fault: Option<String>,
    /// False while the traces grow.
    pub is_final: bool,
}

impl Found {
    fn new(number: u64, traces: Result<Traces, String>, is_final: bool) -> Found {
        Found { number, fault: traces.clone().err(), traces: traces.unwrap_or_default(), is_final }
    }
}

/// Returns the latest result, which is about an earlier request until there is one for this number.
#[hook]
pub fn use_following(number: Option<u64>, until: Time) -> UseStateHandle<Found> {
    let store = use_store();
    let found = use_state(Found::default);
    let show = found.setter();
    use_effect_with(number, move |number| {
        let is_wanted = Rc::new(Cell::new(true));
        if let Some(number) = *number {
            let tracers = store.read(|player| {
                let (runs, names) = (lanes(player.session()), &player.source().lanes);
                let tracer = |((_, run), lane): ((_, &dyn Session), &Lane)| {
                    let name = if names.len() > 1 { lane.name.clone() } else { String::new() };
                    Ok((name, Tracer::new(run, number, until)?))
                };
                runs.into_iter().zip(names).map(tracer).collect()
            });
            match tracers {
                Ok(tracers) => spawn_local(follow(number, tracers, is_wanted.clone(), show)),
                Err(why) => show.set(Found::new(number, Err(why), true)),
            }
        }
        move || is_wanted.set(false)
    });
    found
}

async fn follow(
    number: u64,
    mut tracers: Vec<(String, Tracer)>,
    is_wanted: Rc<Cell<bool>>,
    show: UseStateSetter<Found>,
) {
    let mut shown_at = browser::now_ms();
    while is_wanted.get() {
        let (slice, mut is_final) = (Slice::begin(browser::now_ms), false);
        while !is_final && !slice.over() {
            is_final = true;
            tracers.iter_mut().for_each(|(_, it)| is_final &= it.advance(BATCH));
        }
        if is_final || browser::now_ms() - shown_at >= SHOW_EVERY_MS {
            let traces = tracers.iter().map(|(name, it)| Ok((name.clone(), it.trace()?)));
            show.set(Found::new(number, traces.collect(), is_final));
            shown_at = browser::now_ms();
        }
        if is_final {
            return;
        }
        browser::pause().await;
    }
}
