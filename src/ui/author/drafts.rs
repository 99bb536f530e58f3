//! The author's texts, kept in the browser only.
//!
//! The text of a tab is the state of its entry in the history, so a reload restores it even where the
//! browser stores nothing. The storage has the latest drafts of all tabs.

use serde::{Deserialize, Serialize};
use wasm_bindgen::JsValue;
use web_sys::Storage;

use crate::lesson::read::normalized;
use crate::ui::hooks::browser;
use crate::ui::state::store::lessons::EDITOR;

const KEY: &str = "interleave-lesson-drafts";
const DRAFTS_MAX: usize = 20;

/// A lesson that is being written.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct Draft {
    /// The time at which it was begun, in milliseconds. It tells drafts apart.
    pub begun: u64,
    /// Its Markdown.
    pub text: String,
}

impl Draft {
    /// Begins a draft, which replaces no other.
    pub fn new(text: &str) -> Draft {
        Draft { begun: js_sys::Date::now() as u64, text: normalized(text) }
    }

    /// The draft of this tab, or a text that another page has left for the editor.
    pub fn of_tab() -> Option<Draft> {
        let state = browser::window()?.history().ok()?.state().ok()?.as_string()?;
        Some(serde_json::from_str(&state).unwrap_or_else(|_| Draft::new(&state)))
    }

    /// Its title, even if the text has errors.
    pub fn title(&self) -> &str {
        let title = self.text.lines().find_map(|line| line.strip_prefix("title:"));
        title.map(str::trim).filter(|title| !title.is_empty()).unwrap_or("Untitled lesson")
    }

    /// Saves it in the tab and as the latest draft. Returns false if the storage refuses it.
    pub fn save(&self) -> bool {
        let state = serde_json::to_string(self).unwrap_or_default();
        browser::replace_entry(EDITOR, &JsValue::from(state));

        let mut drafts = all();
        drafts.retain(|other| other.begun != self.begun && other.text != self.text);
        drafts.insert(0, self.clone());
        drafts.truncate(DRAFTS_MAX);
        let json = serde_json::to_string(&drafts).unwrap_or_default();
        storage().is_some_and(|storage| storage.set_item(KEY, &json).is_ok())
    }
}

/// Returns the stored drafts, the latest first.
pub fn all() -> Vec<Draft> {
    let stored = storage().and_then(|storage| storage.get_item(KEY).ok()?);
    stored.and_then(|json| serde_json::from_str(&json).ok()).unwrap_or_default()
}

fn storage() -> Option<Storage> {
    browser::window()?.local_storage().ok()?
}
