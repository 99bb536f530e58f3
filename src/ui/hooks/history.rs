//! The tab's entry in the browser's history: its address and its state.
//!
//! Browsers limit how often a page may change it. A change that comes too soon waits. Meanwhile the
//! functions here answer as if it had happened, and the tab's session storage has it for a reload.

use std::cell::RefCell;

use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use js_sys::{Array, Date, JSON};
use wasm_bindgen::JsValue;
use web_sys::{History, Storage, window};

use crate::player::storage::Pace;

/// The key of the waiting change in the session storage.
const WAITING_KEY: &str = "interleave-entry";

/// A change that waits.
struct Waiting {
    /// The address of the entry. The change is void once the reader has gone to another one.
    from: String,
    to: String,
    state: JsValue,
    _timer: Timeout,
    _on_leaving: Option<EventListener>,
}

thread_local! {
    static PACE: RefCell<Pace> = RefCell::default();
    static WAITING: RefCell<Option<Waiting>> = RefCell::default();
}

/// The whole address.
pub fn address() -> String {
    waiting().map_or_else(shown_address, |(address, _)| address)
}

/// The state; `null` if there is none.
pub fn state() -> JsValue {
    let stored = || history()?.state().ok();
    waiting().map(|(_, state)| state).or_else(stored).unwrap_or(JsValue::NULL)
}

/// Changes the entry, without an event. A frame without an address of its own refuses that.
pub fn replace(address: &str, state: &JsValue) {
    let wait = PACE.with_borrow_mut(|pace| pace.wait(Date::now()));
    let from = shown_address();
    if wait == 0.0 {
        forget_waiting();
        return replace_now(address, state);
    }

    let copy = JSON::stringify(&Array::of3(&from.as_str().into(), &address.into(), state));
    if let Some((session, copy)) = session().zip(copy.ok()) {
        let _ = session.set_item(WAITING_KEY, &String::from(copy));
    }
    // A reload has read the entry before this event, so the copy stays.
    let leave = |_: &_| waiting().into_iter().for_each(|(to, state)| replace_now(&to, &state));
    WAITING.set(Some(Waiting {
        from,
        to: address.to_string(),
        state: state.clone(),
        _timer: Timeout::new(wait as u32 + 1, flush),
        _on_leaving: window().map(|window| EventListener::new(&window, "pagehide", leave)),
    }));
}

/// Adds an entry.
pub fn push(address: &str, state: &JsValue) {
    flush();
    PACE.with_borrow_mut(|pace| pace.note(Date::now()));
    let _ = history().map(|history| history.push_state_with_url(state, "", Some(address)));
}

/// Carries out the waiting change at once.
pub fn flush() {
    if let Some((address, state)) = waiting() {
        replace_now(&address, &state);
    }
    forget_waiting();
}

/// After a reload, carries out the change that was waiting before it.
pub fn recover() {
    let Some(session) = session() else { return };
    let Some(Ok(copy)) = session.get_item(WAITING_KEY).ok().flatten().map(|it| JSON::parse(&it))
    else {
        return;
    };
    let (copy, here) = (Array::from(&copy), Some(shown_address()));
    let (from, to) = (copy.get(0).as_string(), copy.get(1).as_string());
    if from == here || to == here {
        replace_now(&to.unwrap_or_default(), &copy.get(2));
        let _ = session.remove_item(WAITING_KEY);
    }
}

/// Keeps the state under a key for later entries of this tab, or forgets what that key has.
pub fn keep_as(key: &str, is_wanted: bool) {
    let Some(session) = session() else { return };
    let _ = match is_wanted.then(|| JSON::stringify(&state())) {
        Some(Ok(json)) => session.set_item(key, &String::from(json)),
        _ => session.remove_item(key),
    };
}

/// Gives an entry without a state the one that was kept under a key.
pub fn recall(key: &str) {
    let json = session().filter(|_| state().is_null()).and_then(|it| it.get_item(key).ok()?);
    if let Some(Ok(kept)) = json.map(|json| JSON::parse(&json)) {
        replace(&address(), &kept);
    }
}

/// The storage of this tab alone.
pub fn session() -> Option<Storage> {
    window()?.session_storage().ok()?
}

fn waiting() -> Option<(String, JsValue)> {
    WAITING.with_borrow(|waiting| {
        let waiting = waiting.as_ref().filter(|it| it.from == shown_address())?;
        Some((waiting.to.clone(), waiting.state.clone()))
    })
}

fn forget_waiting() {
    if WAITING.take().is_some() {
        let _ = session().map(|session| session.remove_item(WAITING_KEY));
    }
}

fn replace_now(address: &str, state: &JsValue) {
    PACE.with_borrow_mut(|pace| pace.note(Date::now()));
    let _ = history().map(|history| history.replace_state_with_url(state, "", Some(address)));
}

fn shown_address() -> String {
    window().and_then(|window| window.location().href().ok()).unwrap_or_default()
}

fn history() -> Option<History> {
    window()?.history().ok()
}
