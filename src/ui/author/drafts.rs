//! The author's texts, kept in the browser only.
//!
//! The text of a tab is the state of its entry in the history, so a reload restores it even where the
//! browser stores nothing. The storage has the latest drafts of all tabs.

use serde::{Deserialize, Serialize};
use wasm_bindgen::JsValue;
use web_sys::Storage;

use crate::lesson::course::outline::value_of;
use crate::lesson::course::{self, is_course};
use crate::lesson::own;
use crate::lesson::read::{is_lesson, normalized, scalar};
use crate::player::limits::DRAFTS_MAX;
use crate::ui::hooks::browser;
use crate::ui::state::store::lessons::{COURSE_EDITOR, EDITOR};

const KEY: &str = "interleave-lesson-drafts";

/// A lesson or a course that is being written.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct Draft {
    /// The time at which it was begun, in milliseconds. It tells drafts apart.
    pub begun: u64,
    /// Its Markdown.
    pub text: String,
    /// True for a course. It stays one while its text looks like neither.
    #[serde(default)]
    pub is_course: bool,
}

impl Draft {
    /// Begins a draft, which replaces no other.
    pub fn new(text: &str) -> Draft {
        let begun = js_sys::Date::now() as u64;
        Draft { begun, text: normalized(text), is_course: is_course(text) }
    }

    /// Begins a course or a lesson with its template.
    pub fn blank(is_course: bool) -> Draft {
        if is_course { Draft::new(&course::edition::template()) } else { Draft::new(own::TEMPLATE) }
    }

    /// The same draft with another text.
    pub fn with(&self, text: String) -> Draft {
        let is_course = is_course(&text) || (self.is_course && !is_lesson(&text));
        Draft { begun: self.begun, text, is_course }
    }

    /// The draft of this tab, or a text that another page has left for the editor.
    pub fn of_tab() -> Option<Draft> {
        let state = browser::window()?.history().ok()?.state().ok()?.as_string()?;
        Some(serde_json::from_str(&state).unwrap_or_else(|_| Draft::new(&state)))
    }

    /// Its title, even if the text has errors.
    pub fn title(&self) -> String {
        let untitled = if self.is_course { "Untitled course" } else { "Untitled lesson" };
        title_of(&self.text).unwrap_or_else(|| untitled.to_string())
    }

    /// Saves it in the tab and as the latest draft. Returns false if the storage refuses it.
    pub fn save(&self) -> bool {
        let state = serde_json::to_string(self).unwrap_or_default();
        let address = if self.is_course { COURSE_EDITOR } else { EDITOR };
        browser::replace_entry(address, &JsValue::from(state));

        let mut drafts = all();
        drafts.retain(|other| other.begun != self.begun && other.text != self.text);
        drafts.insert(0, self.clone());
        let mut alike = 0;
        drafts.retain(|draft| {
            alike += usize::from(draft.is_course == self.is_course);
            draft.is_course != self.is_course || alike <= DRAFTS_MAX
        });
        let json = serde_json::to_string(&drafts).unwrap_or_default();
        storage().is_some_and(|storage| storage.set_item(KEY, &json).is_ok())
    }
}

/// Returns the title in the front matter of a course or a lesson.
pub fn title_of(text: &str) -> Option<String> {
    let title = |line| value_of(line, course::TITLE).or_else(|| value_of(line, "title"));
    text.lines().find_map(title).map(scalar).filter(|title| !title.is_empty())
}

/// Returns the stored drafts, the latest first.
pub fn all() -> Vec<Draft> {
    let stored = storage().and_then(|storage| storage.get_item(KEY).ok()?);
    stored.and_then(|json| serde_json::from_str(&json).ok()).unwrap_or_default()
}

fn storage() -> Option<Storage> {
    browser::window()?.local_storage().ok()?
}
