//! The design that the user has edited last. The browser keeps it, so that leaving the page loses no work.

use web_sys::Storage;

use crate::ui::hooks::browser;

const KEY: &str = "interleave-design";

/// Returns its text, if the browser has one.
pub fn text() -> Option<String> {
    storage()?.get_item(KEY).ok()?
}

/// Replaces it. If the storage is full, the address still holds the design.
pub fn keep(text: &str) {
    _ = storage().map(|storage| storage.set_item(KEY, text));
}

/// A frame belongs to the page around it, and has no last design.
fn storage() -> Option<Storage> {
    browser::window().filter(|_| !browser::is_framed())?.local_storage().ok()?
}
