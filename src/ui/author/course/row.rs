//! One item of the course's form: a chapter, a text, a lesson, or the words of the frame.

use yew::prelude::*;

use crate::lesson::course::outline::{Item, Kind};
use crate::lesson::course::{Texts, id_in};
use crate::lesson::editions::Kept;
use crate::lesson::review::Problem;
use crate::player::storage::title_of;
use crate::ui::author::text_area::{cursor_line, select_line};
use crate::ui::hooks::browser;

/// What can be done to an item.
pub enum Edit {
    /// Its text has changed.
    Text(String),
    /// Another item takes its place.
    Replace(Item),
    /// It changes places with a neighbour.
    Move { is_up: bool },
    /// It goes.
    Remove,
}

/// Properties of [`Row`].
#[derive(Properties, PartialEq)]
pub struct RowProps {
    /// The item.
    pub item: Item,
    /// Its index.
    pub place: usize,
    /// The number of all items.
    pub count: usize,
    /// The lessons of the site.
    pub texts: Texts,
    /// The version of our lesson that the course keeps, if the site has a newer one.
    pub kept: Option<&'static Kept>,
    /// The problems in its lines.
    pub problems: Vec<Problem>,
    /// Called with a change.
    pub onedit: Callback<Edit>,
    /// Called with the line of the course's text that is being edited.
    pub oncursor: Callback<usize>,
}

/// The id of a control of a row.
pub fn id(place: usize, control: &str) -> String {
    format!("item-{place}-{control}")
}

/// What buttons and messages call an item.
#[deny(clippy::wildcard_enum_match_arm)]
pub fn name(item: &Item, texts: Texts) -> String {
    match item.kind {
        Kind::Chapter => format!("Chapter {}", item.text),
        Kind::Text => "Text".to_string(),
        Kind::Words => "Buttons and messages".to_string(),
        Kind::Own => title_of(&item.text).unwrap_or_else(|| "Untitled lesson".to_string()),
        Kind::Ours => original(item, texts).and_then(title_of).unwrap_or_else(|| item.text.clone()),
        _ => String::new(),
    }
}

/// The text of the site's lesson that an item names.
fn original(item: &Item, texts: Texts) -> Option<&'static str> {
    let wanted = id_in(&item.text);
    texts.iter().find(|(id, _)| *id == wanted).map(|(_, text)| *text)
}

/// The row.
#[component]
pub fn Row(props: &RowProps) -> Html {
    let RowProps { item, place, count, texts, kept, onedit, oncursor, .. } = props;
    let (name, field, first) = (name(item, texts), id(*place, "field"), item.line);
    let oninput = onedit.reform(|event: InputEvent| Edit::Text(browser::event_value(&event)));
    let onfocus = oncursor.reform(move |_| first);
    #[deny(clippy::wildcard_enum_match_arm)]
    let content = match item.kind {
        Kind::Chapter => html! {
            <input type="text" id={field.clone()} class="chapter-title" dir="auto" autocomplete="off"
                aria-label="Title of the chapter" placeholder="Title of the chapter"
                value={item.text.clone()} {oninput} {onfocus} />
        },
        Kind::Text => html! {
            <textarea id={field.clone()} rows="3" dir="auto" aria-label="Text in Markdown"
                placeholder="Text in Markdown" value={item.text.clone()} {oninput} {onfocus} />
        },
        Kind::Ours => html! {
            <p>
                <button type="button" class="link" title="Show it in the preview"
                    onclick={oncursor.reform(move |_| first)}>{name.clone()}</button>
                if kept.is_some() {
                    <span class="aside">{"Has newer tasks"}</span>
                }
                if let Some(text) = original(item, texts) {
                    <button type="button" class="link aside" aria-label={format!("Edit a copy of {name}")}
                        onclick={let kept = *kept; onedit.reform(move |_| copy(text, kept))}>
                        {"Edit a copy"}
                    </button>
                }
            </p>
        },
        Kind::Own | Kind::Words => {
            let area = field.clone();
            let oncursor = oncursor.reform(move |()| first + cursor_line(&area) - 1);
            html! {
                <details>
                    <summary>
                        {name.clone()}
                        if item.kind == Kind::Own {
                            <span class="aside">{"Your lesson"}</span>
                        }
                    </summary>
                    <textarea id={field.clone()} class="source" rows="20" aria-label={format!("Text of {name}")}
                        spellcheck="false" autocapitalize="off" value={item.text.clone()} {oninput}
                        onclick={oncursor.reform(|_| ())} onkeyup={oncursor.reform(|_| ())}
                        onfocus={oncursor.reform(|_| ())} />
                </details>
            }
        }
        _ => Html::default(),
    };

    let tool = |control: &str, sign: &str, label: &str, is_off: bool, edit: fn() -> Edit| {
        html! {
            <button type="button" class="tool" id={id(*place, control)} title={label.to_string()}
                aria-label={format!("{label}: {name}")} aria-disabled={is_off.then_some("true")}
                onclick={onedit.reform(move |_| edit())}>{sign}</button>
        }
    };
    html! {
        <li>
            <div>{content}</div>
            {tool("up", "↑", "Move up", *place == 0, || Edit::Move { is_up: true })}
            {tool("down", "↓", "Move down", place + 1 == *count, || Edit::Move { is_up: false })}
            {tool("remove", "×", "Remove", false, || Edit::Remove)}
            {problems(&props.problems, matches!(item.kind, Kind::Own | Kind::Words).then_some((&field, first)))}
        </li>
    }
}

/// Makes one of our lessons an own one, in the version that the course has.
fn copy(today: &str, kept: Option<&Kept>) -> Edit {
    let earlier = kept.and_then(|kept| kept.text().ok());
    Edit::Replace(Item::new(Kind::Own, earlier.as_deref().unwrap_or(today)))
}

/// Lists problems. Given the id of a field and its first line, each leads to its own line there.
pub fn problems(problems: &[Problem], field: Option<(&str, usize)>) -> Html {
    let entry = |problem: &Problem| match field {
        None => html! { {problem.message.clone()} },
        Some((field, first)) => {
            let (field, line) = (field.to_string(), problem.line + 1 - first);
            let onclick = move |_| {
                unfold(&field);
                select_line(&field, line);
            };
            let text = Problem { line, ..problem.clone() }.to_string();
            html! { <button type="button" class="link" {onclick}>{text}</button> }
        }
    };
    html! {
        if !problems.is_empty() {
            <ul class="item-problems">
                for problem in problems {
                    <li class={if problem.is_error { "error" } else { "advice" }}>{entry(problem)}</li>
                }
            </ul>
        }
    }
}

/// Opens the fold around a control, so that it can take the focus.
pub fn unfold(id: &str) {
    if let Some(fold) = browser::element(id).and_then(|it| it.closest("details").ok()?) {
        let _ = fold.set_attribute("open", "");
    }
}
