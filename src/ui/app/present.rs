//! Presenting: the keys of a clicker go by caption or lesson step, and at either end they return
//! to the slides around the page.

use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, KeyboardEvent};

use crate::ui::hooks::browser;
use crate::ui::host;
use crate::ui::state::store::{Command, Store};

/// Handles a key while presenting. Returns false if it has its usual meaning.
pub fn on_key(store: &Store, event: &KeyboardEvent) -> bool {
    let forward = match event.key().as_str() {
        "PageDown" | "ArrowRight" | "ArrowDown" => true,
        "PageUp" | "ArrowLeft" | "ArrowUp" => false,
        _ => return false,
    };
    if !turn(store, forward) {
        host::turn_slide(event, forward);
    }
    true
}

/// Goes one step forward or back. Returns false if there is none.
fn turn(store: &Store, forward: bool) -> bool {
    if browser::root_attribute_is("data-place", "lesson") {
        let button = match forward {
            true => browser::element("lesson-play").or_else(|| browser::element("lesson-next")),
            false => browser::element("lesson-back"),
        };
        return button.map(|button| button.unchecked_into::<HtmlElement>().click()).is_some();
    }
    let can = store.read(|run| run.can_turn(forward));
    if can {
        store.send(Command::Turn(forward));
    }
    can
}
