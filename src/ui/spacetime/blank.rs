//! The events of a diagram that are also the buttons of a generated problem.

use wasm_bindgen::JsCast;
use web_sys::HtmlElement;

use crate::diagram::trace::Trace;
use crate::ui::hooks::browser;

/// Returns the button that the blank of a problem has for an event, if it has one.
pub fn button(trace: &mut dyn Trace, number: u64) -> Option<HtmlElement> {
    let name = trace.captions(number).pop()?;
    browser::first(&format!(".blank [data-item='{name}']"))?.dyn_into().ok()
}

/// Returns the events whose buttons are pressed.
pub fn chosen(trace: &mut dyn Trace) -> Vec<u64> {
    if browser::first(".blank [aria-pressed=true]").is_none() {
        return Vec::new();
    }
    let is_pressed = |it: HtmlElement| it.matches("[aria-pressed=true]") == Ok(true);
    (1..=trace.count()).filter(|number| button(trace, *number).is_some_and(is_pressed)).collect()
}
