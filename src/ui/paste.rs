//! Limits pasted and dropped text. A text that is far too long for a field is rejected before the
//! browser lays it out, which would take seconds. A lesson opens wherever it is pasted.

use gloo_events::{EventListener, EventListenerOptions};
use js_sys::{Function, Reflect};
use wasm_bindgen::JsCast;
use web_sys::{DataTransfer, Element, Event};

use super::hooks::browser;
use super::state::store::Store;
use crate::formats::MAX_LOG;
use crate::scenario::limits::MAX_TEXT;

/// The maximum number of characters that may be pasted into a field of one line.
const MAX_LINE: usize = 1_000;
/// How long a refusal is shown, in milliseconds.
const SHOWN_MS: f64 = 5_000.0;

/// Watches all fields of the page. The editor of lessons has no store.
pub fn watch(store: Option<&Store>) {
    let Some(document) = browser::document() else { return };
    for name in ["paste", "drop"] {
        let options = EventListenerOptions::run_in_capture_phase();
        let options = EventListenerOptions { passive: false, ..options };
        let store = store.cloned();
        let check = move |event: &Event| check(event, store.as_ref());
        EventListener::new_with_options(&document, name, options, check).forget();
    }
}

fn check(event: &Event, store: Option<&Store>) {
    let Some(field) = event.target().and_then(|target| target.dyn_into::<Element>().ok()) else {
        return;
    };
    // The editor of code has its own limit, and takes any text as code.
    if matches!(field.closest(".code-editor"), Ok(Some(_))) {
        return;
    }
    let data = ["clipboardData", "dataTransfer"]
        .into_iter()
        .find_map(|name| Reflect::get(event, &name.into()).ok()?.dyn_into::<DataTransfer>().ok());
    let text = data.and_then(|data| data.get_data("text").ok()).unwrap_or_default();
    let store = store.filter(|store| store.query().edit && text.len() <= MAX_TEXT);
    if store.is_some_and(|store| store.open_own_lesson(&text)) {
        return event.prevent_default();
    }

    let most = match field.tag_name().as_str() {
        "TEXTAREA" if field.id() == "log-text" => MAX_LOG,
        "TEXTAREA" => MAX_TEXT,
        "INPUT" => MAX_LINE,
        _ => return,
    };
    if text.len() > most {
        event.prevent_default();
        refuse(&field, &format!("This is too long: the field takes {most} characters at most."));
    }
}

/// Shows at the field itself why nothing was pasted: an open dialog would hide a notice.
fn refuse(field: &Element, why: &str) {
    call(field, "setCustomValidity", why);
    call(field, "reportValidity", "");
    let field = field.clone();
    browser::later(SHOWN_MS, move || call(&field, "setCustomValidity", ""));
}

fn call(field: &Element, method: &str, given: &str) {
    let method = Reflect::get(field, &method.into()).ok();
    if let Some(method) = method.and_then(|method| method.dyn_into::<Function>().ok()) {
        let _ = method.call1(field, &given.into());
    }
}
