//! The field for the Markdown, with line numbers, and the list of its problems.

use std::cell::Cell;
use std::rc::Rc;

use gloo_events::EventListener;
use js_sys::Reflect;
use wasm_bindgen::JsCast;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::review::Review;
use crate::lesson::read::LINES_MAX;
use crate::lesson::review::Problem;
use crate::ui::hooks::browser;
use crate::ui::hooks::scroll::{self, Edge};

const FIELD: &str = "lesson-markdown";

/// How the author has changed the text.
#[derive(Clone, Copy, PartialEq)]
pub enum Input {
    Edit,
    /// All of the text was selected.
    Replacement,
    /// Undo or redo.
    History,
}

/// Properties of [`TextArea`].
#[derive(Properties, PartialEq)]
pub struct TextAreaProps {
    /// The text.
    pub text: AttrValue,
    /// The last review.
    pub review: Rc<Review>,
    /// Called with the changed text.
    pub oninput: Callback<(String, Input)>,
    /// Called with the line of the cursor.
    pub oncursor: Callback<usize>,
}

/// The field lies over a copy of its text, which wraps alike and carries the numbers and marks.
#[component]
pub fn TextArea(props: &TextAreaProps) -> Html {
    let TextAreaProps { text, review, oninput, oncursor } = props;
    let mark = |number: usize| {
        let here = review.problems.iter().filter(|problem| problem.line == number);
        here.max_by_key(|problem| problem.is_error).map(kind)
    };
    let was_all_selected = use_memo((), |()| Cell::new(false));
    let noted = was_all_selected.clone();
    use_effect_with((), move |()| {
        let note = move |_: &Event| noted.set(is_all_selected());
        let listener = field(FIELD).map(|field| EventListener::new(&field, "beforeinput", note));
        move || drop(listener)
    });
    let oninput = oninput.reform(move |event: InputEvent| {
        // Scripts and extensions send plain events, which have no `inputType`.
        let kind = Reflect::get(&event, &"inputType".into()).ok().and_then(|it| it.as_string());
        let input = match (kind.as_deref(), was_all_selected.take()) {
            (Some("historyUndo" | "historyRedo"), _) => Input::History,
            (_, true) => Input::Replacement,
            (_, false) => Input::Edit,
        };
        (browser::event_value(&event), input)
    });
    let is_current = review.text == *text;
    html! {
        <section class="write-text" aria-label="Text">
            <div class="write-lines">
                <div>
                    <ol aria-hidden="true">
                        for (number, line) in (1..).zip(text.splitn(LINES_MAX + 2, '\n')) {
                            // The style sheet shows `value`: Chromium's counter goes wrong when many lines leave.
                            <li value={number.to_string()} class={mark(number)}>{line.to_string()}</li>
                        }
                    </ol>
                    <textarea id={FIELD} aria-label="The lesson in Markdown" value={text.clone()}
                        aria-describedby="lesson-verdict" spellcheck="false" autocapitalize="off"
                        onclick={oncursor.reform(|_| cursor_line(FIELD))}
                        onkeyup={oncursor.reform(|_| cursor_line(FIELD))}
                        {oninput} />
                </div>
            </div>
            <div class="write-problems" data-current={is_current.to_string()}>
                <p id="lesson-verdict" role="status">{review.summary(text)}</p>
                <ul>
                    for problem in &review.problems {
                        <li class={kind(problem)}>
                            <button type="button" class="link"
                                onclick={let line = problem.line; oncursor.reform(move |_| { go_to(line); line })}>
                                {problem.to_string()}
                            </button>
                        </li>
                    }
                </ul>
            </div>
        </section>
    }
}

fn kind(problem: &Problem) -> &'static str {
    if problem.is_error { "error" } else { "advice" }
}

fn field(id: &str) -> Option<HtmlTextAreaElement> {
    browser::element(id)?.dyn_into().ok()
}

fn is_all_selected() -> bool {
    field(FIELD).is_some_and(|field| {
        (field.selection_start(), field.selection_end())
            == (Ok(Some(0)), Ok(Some(field.text_length())))
    })
}

/// The line of the cursor in a field, from 1.
pub fn cursor_line(id: &str) -> usize {
    let Some(field) = field(id) else { return 1 };
    let cursor = field.selection_start().ok().flatten().unwrap_or_default() as usize;
    1 + field.value().encode_utf16().take(cursor).filter(|unit| *unit == u16::from(b'\n')).count()
}

/// Selects a line and scrolls to it.
fn go_to(line: usize) {
    select_line(FIELD, line);
    if let Some(copy) = browser::first(&format!(".write-lines li:nth-child({line})")) {
        scroll::align(&copy, Edge::Top);
    }
}

/// Selects a line of a field, which takes the focus.
pub fn select_line(id: &str, line: usize) {
    let Some(field) = field(id) else { return };
    let text = field.value();
    // The browser counts in UTF-16.
    let mut lengths = text.split('\n').map(|line| line.encode_utf16().count() as u32);
    let start: u32 = lengths.by_ref().take(line.saturating_sub(1)).map(|length| length + 1).sum();
    let _ = field.set_selection_range(start, start + lengths.next().unwrap_or_default());
    browser::focus_in_place(id);
    // For a field that scrolls by itself. Lines that wrap make this an estimate.
    let count = text.split('\n').count().max(1) as i32;
    field.set_scroll_top(field.scroll_height() / count * (line as i32 - 3));
}
