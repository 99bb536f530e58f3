//! Stores the reader's progress in each lesson, in the browser only. It is sent nowhere.

use web_sys::Storage;

use crate::ui::hooks::browser;

/// The value for a lesson that was read to its end. The home page looks for it.
const DONE: &str = "done";

fn key(lesson: &str) -> String {
    format!("interleave.lesson.{lesson}")
}

fn storage() -> Option<Storage> {
    browser::window()?.local_storage().ok().flatten()
}

/// Returns the step at which the reader left a lesson, or the first one if it was finished.
pub fn step(lesson: &str) -> usize {
    let stored = storage().and_then(|storage| storage.get_item(&key(lesson)).ok().flatten());
    stored.and_then(|step| step.parse().ok()).unwrap_or(0)
}

/// Stores the reader's current step. A finished lesson stays finished.
pub fn save(lesson: &str, step: usize, last: bool) {
    let Some(storage) = storage() else { return };
    let done = matches!(storage.get_item(&key(lesson)), Ok(Some(stored)) if stored == DONE);
    if !done {
        let step = if last { DONE.to_string() } else { step.to_string() };
        let _ = storage.set_item(&key(lesson), &step);
    }
}
