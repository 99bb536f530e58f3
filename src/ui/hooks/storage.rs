//! The browser's local storage. What the browser refuses to store lasts as long as the page, and so from
//! one lesson of a course to the next.

use std::cell::RefCell;

use web_sys::Storage;

use super::browser;

thread_local! {
    /// The refused values by their keys.
    static UNSTORED: RefCell<Vec<(String, String)>> = RefCell::default();
}

/// Returns the value of a key.
pub fn read(key: &str) -> Option<String> {
    let unstored = UNSTORED.with_borrow(|it| it.iter().find(|(known, _)| known == key).cloned());
    unstored.map(|(_, value)| value).or_else(|| storage()?.get_item(key).ok()?)
}

/// Sets the value of a key.
pub fn write(key: &str, value: &str) {
    let is_stored = storage().is_some_and(|storage| storage.set_item(key, value).is_ok());
    UNSTORED.with_borrow_mut(|entries| {
        entries.retain(|(known, _)| known != key);
        entries.extend((!is_stored).then(|| (key.to_string(), value.to_string())));
    });
}

/// Deletes a key.
pub fn remove(key: &str) {
    UNSTORED.with_borrow_mut(|entries| entries.retain(|(known, _)| known != key));
    let _ = storage().map(|storage| storage.remove_item(key));
}

/// Returns true if a reload would lose some value.
pub fn has_refused() -> bool {
    UNSTORED.with_borrow(|entries| !entries.is_empty())
}

fn storage() -> Option<Storage> {
    browser::window()?.local_storage().ok()?
}
