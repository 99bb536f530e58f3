//! Long work in a worker: a second copy of the program, without a page. If workers are blocked, the page
//! itself does the work in short slices.

use std::cell::Cell;
use std::pin::pin;
use std::rc::Rc;
use std::task::Poll;

use js_sys::{Array, Function};
use serde::Serialize;
use serde::de::DeserializeOwned;
use wasm_bindgen::prelude::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::spawn_local;
use web_sys::{Blob, DedicatedWorkerGlobalScope, MessageEvent, Url, Worker, WorkerOptions};
use yew::Callback;

use super::browser;
use crate::check::turns::turn;
use interleave_sandbox::programs;

/// The length of a slice, in milliseconds. A frame of the page has 16, and a worker has no frames.
const SLICE_MS: f64 = 10.0;
const WORKER_SLICE_MS: f64 = 150.0;
/// The time between two progress reports to the page, in milliseconds.
const REPORT_EVERY_MS: f64 = 150.0;

/// The input of some work.
pub trait Task: Clone + Serialize + DeserializeOwned + 'static {
    /// Begins the name of its worker. The input follows, as JSON.
    const NAME: &str;
    /// What it tells the page.
    type Update: Serialize + DeserializeOwned + 'static;

    /// Does the work.
    fn work(self, slices: Slices, report: Callback<Self::Update>) -> impl Future<Output = ()>;
}

/// Divides work into slices, between which it can be stopped.
pub struct Slices {
    length_ms: f64,
    active: Rc<Cell<bool>>,
}

impl Slices {
    /// Takes turns of some work, and calls `report` now and then. Returns `None` if it was stopped.
    pub async fn run<T>(&self, work: impl Future<Output = T>, report: impl Fn()) -> Option<T> {
        let (mut work, mut told_at) = (pin!(work), browser::now_ms());
        while self.active.get() {
            let begin = browser::now_ms();
            while browser::now_ms() - begin < self.length_ms {
                if let Poll::Ready(result) = turn(work.as_mut()) {
                    return Some(result);
                }
            }
            if browser::now_ms() - told_at >= REPORT_EVERY_MS {
                told_at = browser::now_ms();
                report();
            }
            browser::pause().await;
        }
        None
    }
}

/// A running task. Dropping it stops it.
pub struct Running {
    active: Rc<Cell<bool>>,
    worker: Option<Worker>,
}

impl Drop for Running {
    fn drop(&mut self) {
        self.active.set(false);
        if let Some(worker) = &self.worker {
            worker.terminate();
        }
    }
}

/// Begins a task.
pub fn start<T: Task>(task: T, report: Callback<T::Update>) -> Running {
    let active = Rc::new(Cell::new(true));
    let in_slices = {
        let (task, active, report) = (task.clone(), active.clone(), report.clone());
        move || {
            let slices = Slices { length_ms: SLICE_MS, active: active.clone() };
            spawn_local(task.clone().work(slices, report.clone()));
        }
    };
    let worker = start_worker(&task, report, in_slices.clone());
    if worker.is_none() {
        in_slices();
    }
    Running { active, worker }
}

/// Runs the task with which a worker was started.
pub fn serve<T: Task>(scope: DedicatedWorkerGlobalScope) {
    let name = scope.name();
    let task = name.strip_prefix(T::NAME).and_then(|json| serde_json::from_str::<T>(json).ok());
    let Some(task) = task else { return };
    let report = Callback::from(move |update| {
        let _ = scope.post_message(&serde_json::to_string(&update).unwrap_or_default().into());
    });
    let slices = Slices { length_ms: WORKER_SLICE_MS, active: Rc::new(Cell::new(true)) };
    spawn_local(task.work(slices, report));
}

/// Starts a worker with a task. Calls `blocked` if the browser or the embedding page forbids it.
fn start_worker<T: Task>(
    task: &T,
    report: Callback<T::Update>,
    blocked: impl Fn() + 'static,
) -> Option<Worker> {
    let input = serde_json::to_string(task).ok()?;
    // Only the page has the modules that the user has opened.
    if programs::is_named_in(&input) {
        return None;
    }
    // The laboratory as a single file has no such link, and its program has no address.
    let program = browser::first("link[rel=modulepreload]")?.get_attribute("href")?;
    let program = Url::new_with_base(&program, &browser::laboratory()).ok()?.href();
    let script = format!(
        "import({program:?}).then((program) => program.default()).catch(() => postMessage(''))"
    );
    let script = Blob::new_with_str_sequence(&Array::of1(&script.into())).ok()?;
    let url = Url::create_object_url_with_blob(&script).ok()?;
    let options = WorkerOptions::new();
    options.set_name(&format!("{}{input}", T::NAME));
    let worker = Worker::new_with_options(&url, &options).ok()?;
    let on_message = Closure::<dyn Fn(JsValue)>::new(move |event: JsValue| {
        let message = event.dyn_ref::<MessageEvent>().and_then(|event| event.data().as_string());
        match message.and_then(|update| serde_json::from_str(&update).ok()) {
            Some(update) => report.emit(update),
            None => blocked(),
        }
    });
    let on_message: Function = on_message.into_js_value().unchecked_into();
    worker.set_onmessage(Some(&on_message));
    worker.set_onerror(Some(&on_message));
    Some(worker)
}
