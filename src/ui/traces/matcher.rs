//! Matches the expressions of logs in a worker, where a slow one cannot stop the page.

use std::cell::RefCell;

use gloo_timers::callback::Timeout;
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::Closure;
use web_sys::{Blob, MessageEvent, Url, Worker};
use yew::Callback;

use crate::formats::MAX_LOG_EVENTS;
use crate::formats::expression::{Execution, Expression, Found, Source};

const SCRIPT: &str = include_str!("matcher.js");

/// The error if no worker can be started.
const BLOCKED: &str = "Cannot read the log, because the browser or the embedding page blocks workers. \
                       Open the full page, or use `interleave import`.";
/// A search that takes longer is given up.
const TIMEOUT_MS: u32 = 2_000;

/// The executions of a log, or why the expression cannot be used.
pub type Answer = Result<Vec<Execution>, String>;

/// A search that has not answered yet. Dropping it stops it.
struct Search {
    worker: Worker,
    _callbacks: [Closure<dyn FnMut(MessageEvent)>; 2],
    timeout: Option<Timeout>,
}

impl Drop for Search {
    fn drop(&mut self) {
        self.worker.terminate();
    }
}

thread_local! {
    /// The search that runs. There is never more than one.
    static SEARCH: RefCell<Option<Search>> = const { RefCell::new(None) };
}

/// Stops the search that runs. It does not answer any more.
pub fn stop() {
    drop(SEARCH.take());
}

/// Splits a log into events. A search that still runs is stopped.
pub fn find(source: &Source, expression: &Expression, done: Callback<Answer>) {
    stop();
    if let Some(executions) = source.executions(expression, MAX_LOG_EVENTS + 1) {
        return done.emit(Ok(executions));
    }
    let Some(worker) = worker() else {
        return done.emit(Err(BLOCKED.to_string()));
    };
    let on_message = {
        let done = done.clone();
        Closure::<dyn FnMut(MessageEvent)>::new(move |event: MessageEvent| {
            let Some(answer) = event.data().as_string() else { return start_timeout(done.clone()) };
            stop();
            done.emit(read(&answer));
        })
    };
    // A page that forbids workers reports it only now.
    let on_error = {
        let done = done.clone();
        Closure::<dyn FnMut(MessageEvent)>::new(move |_| {
            stop();
            done.emit(Err(BLOCKED.to_string()));
        })
    };
    worker.set_onmessage(Some(on_message.as_ref().unchecked_ref()));
    worker.set_onerror(Some(on_error.as_ref().unchecked_ref()));
    let question = js_sys::Array::of5(
        &expression.event.as_str().into(),
        &expression.delimiter.as_str().into(),
        &source.text.as_str().into(),
        &(source.skipped + 1).into(),
        &(MAX_LOG_EVENTS as u32 + 1).into(),
    );
    let _ = worker.post_message(&question);
    SEARCH.set(Some(Search { worker, _callbacks: [on_message, on_error], timeout: None }));
}

/// Limits the search from now on. On a slow device, starting the worker may take seconds by itself.
fn start_timeout(done: Callback<Answer>) {
    let timeout = Timeout::new(TIMEOUT_MS, move || {
        stop();
        let why = "The pattern takes too long. Simplify it, or use `interleave import`.";
        done.emit(Err(why.to_string()));
    });
    SEARCH.with_borrow_mut(|search| {
        if let Some(search) = search {
            search.timeout = Some(timeout);
        }
    });
}

fn worker() -> Option<Worker> {
    let parts = js_sys::Array::of1(&SCRIPT.into());
    let script = Blob::new_with_str_sequence(&parts).ok()?;
    let url = Url::create_object_url_with_blob(&script).ok()?;
    let worker = Worker::new(&url).ok();
    let _ = Url::revoke_object_url(&url);
    worker
}

/// Reads the answer of the worker.
fn read(answer: &str) -> Answer {
    if let Some(wrong) = answer.strip_prefix('!') {
        return Err(wrong.to_string());
    }
    let mut executions: Vec<Execution> = Vec::new();
    for record in answer.split('\u{1e}') {
        let fields: Vec<&str> = record.split('\u{1f}').collect();
        let [line, last_line, host, clock, event, timestamp, more] = fields[..] else {
            executions.push(Execution { label: record.to_string(), events: Vec::new() });
            continue;
        };
        if let Some(execution) = executions.last_mut() {
            execution.events.push(Found {
                line: line.parse().unwrap_or(0),
                last_line: last_line.parse().unwrap_or(0),
                host: host.to_string(),
                clock: clock.to_string(),
                event: event.to_string(),
                timestamp: timestamp.to_string(),
                more: more.to_string(),
            });
        }
    }
    executions.retain(|execution| !execution.events.is_empty());
    Ok(executions)
}
