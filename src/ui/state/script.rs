//! The script editor's place in the document: its scrolling.

pub use crate::player::script::*;
use crate::ui::hooks::browser;

/// The height of a line, as in the style sheet.
const LINE: i32 = 24;
/// The height of a suggestion.
const SUGGESTION_HEIGHT: i32 = 28;
/// The approximate widths of a letter and of the gutter.
const LETTER: i32 = 7;
const GUTTER: i32 = 64;
/// The id of the text area.
pub const TEXT: &str = "script-text";

/// Scrolls the text, but not the page, until a place of it is in sight with so many lines below
/// it.
pub fn scroll_into_view(line: usize, column: u32, below: i32) {
    browser::later(0.0, move || {
        let Some(editor) = browser::element("script-editor") else { return };
        let (top, height) = (editor.scroll_top(), editor.client_height());
        let (at, end) = (line as i32 * LINE, (line as i32 + below + 2) * LINE);
        if at < top || end > top + height {
            editor.set_scroll_top(if at < top { at - height / 2 } else { end - height });
        }
        let (left, width) = (editor.scroll_left(), editor.client_width() - GUTTER);
        let at = column as i32 * LETTER;
        if at < left + LETTER || at + 3 * LETTER > left + width {
            editor.set_scroll_left((at - width * 2 / 3).max(0));
        }
    });
}

/// Returns the distance from the start of the lines to the right edge of the viewport.
pub fn visible_right_edge() -> i32 {
    let editor = browser::element("script-editor");
    editor.map_or(0, |editor| editor.scroll_left() + editor.client_width() - GUTTER)
}

/// Scrolls a suggestion to the middle of its list.
pub(super) fn scroll_suggestions(active: usize) {
    browser::later(0.0, move || {
        if let Some(list) = browser::element("script-words") {
            list.set_scroll_top(active as i32 * SUGGESTION_HEIGHT - list.client_height() / 2);
        }
    });
}
