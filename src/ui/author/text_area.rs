//! The field for the Markdown, with line numbers, and the list of its problems.

use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::review::Review;
use crate::lesson::read::LINES_MAX;
use crate::lesson::review::Problem;
use crate::ui::hooks::browser;
use crate::ui::hooks::scroll::{self, Edge};

const FIELD: &str = "lesson-markdown";

/// Properties of [`TextArea`].
#[derive(Properties, PartialEq)]
pub struct TextAreaProps {
    /// The text.
    pub text: AttrValue,
    /// The last review.
    pub review: Rc<Review>,
    /// Called with the changed text.
    pub oninput: Callback<String>,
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
    let is_current = review.text == *text;
    let summary = match (review.errors(), review.problems.len()) {
        _ if review.text.is_empty() && !is_current => "Playing the lesson…".to_string(),
        (0, 0) => "No errors: every claim holds in its run.".to_string(),
        (0, _) => "No errors, but some advice.".to_string(),
        (1, _) => "1 error.".to_string(),
        (errors, _) => format!("{errors} errors."),
    };
    html! {
        <section class="write-text" aria-label="Text">
            <div class="write-lines">
                <div>
                    <ol aria-hidden="true">
                        for (number, line) in (1..).zip(text.splitn(LINES_MAX + 2, '\n')) {
                            <li class={mark(number)}>{line.to_string()}</li>
                        }
                    </ol>
                    <textarea id={FIELD} aria-label="The lesson in Markdown" value={text.clone()}
                        aria-describedby="lesson-verdict" spellcheck="false" autocapitalize="off"
                        onclick={oncursor.reform(|_| cursor_line())}
                        onkeyup={oncursor.reform(|_| cursor_line())}
                        oninput={oninput.reform(|event: InputEvent| browser::event_value(&event))} />
                </div>
            </div>
            <div class="write-problems" data-current={is_current.to_string()}>
                <p id="lesson-verdict" role="status">
                    {summary}
                    if review.lesson.is_none() && review.errors() > 0 {
                        {" The preview waits until it is corrected."}
                    }
                </p>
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

fn field() -> Option<HtmlTextAreaElement> {
    browser::element(FIELD)?.dyn_into().ok()
}

fn cursor_line() -> usize {
    let Some(field) = field() else { return 1 };
    let cursor = field.selection_start().ok().flatten().unwrap_or_default() as usize;
    1 + field.value().encode_utf16().take(cursor).filter(|unit| *unit == u16::from(b'\n')).count()
}

/// Selects a line and scrolls to it.
fn go_to(line: usize) {
    let Some(field) = field() else { return };
    let text = field.value();
    // The browser counts in UTF-16.
    let mut lengths = text.split('\n').map(|line| line.encode_utf16().count() as u32);
    let start: u32 = lengths.by_ref().take(line.saturating_sub(1)).map(|length| length + 1).sum();
    let _ = field.set_selection_range(start, start + lengths.next().unwrap_or_default());

    browser::focus_in_place(FIELD);
    if let Some(copy) = browser::first(&format!(".write-lines li:nth-child({line})")) {
        scroll::align(&copy, Edge::Top);
    }
}
