//! Lessons and courses that are dropped or pasted into the page. They have pages of their own.

use wasm_bindgen::JsValue;

use super::{Command, Store};
use crate::lesson::course::{self, is_course};
use crate::lesson::link;
use crate::lesson::read::is_lesson;
use crate::ui::hooks::{browser, history};

/// The address of the editor. A text as the state of its entry in the history is opened there.
pub const EDITOR: &str = "#/write";
/// The same for a course.
pub const COURSE_EDITOR: &str = "#/course";

impl Store {
    /// Leaves for the editor if a text is a lesson or a course, and for that itself if it is a link
    /// to one. Returns false for any other text.
    pub fn open_own_lesson(&self, text: &str) -> bool {
        let (address, state) = match course::link::find(text).or_else(|| link::find(text)) {
            Some(fragment) => (fragment.replace('\n', " "), JsValue::NULL),
            None if is_course(text) => (COURSE_EDITOR.to_string(), text.into()),
            None if is_lesson(text) => (EDITOR.to_string(), text.into()),
            None => return false,
        };
        // A frame belongs to its host, and so does the history.
        if browser::is_framed() {
            self.execute(Command::Notify("A lesson opens only in the whole page.".into(), true));
            return true;
        }

        self.save_at_once();
        // If the address holds a mangled link, Back must not lead there again.
        match text == browser::fragment() {
            true => browser::replace_entry(&address, &state),
            false => history::push(&(browser::base() + &address), &state),
        }
        browser::reload();
        true
    }
}
