//! The statements and answers in their order. A tap goes to a statement, and offers to move it.

use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;

use super::editor::Editor;
use super::typing::use_typing;
use crate::draw::consoles::colour;
use crate::ui::components::button::IconButton;
use crate::ui::hooks::browser;
use crate::view::Tone;
use crate::view::consoles::{ConsoleEntry, Consoles};

/// The room below the latest entry, in which the next statement is typed.
const LOOK_AHEAD: f64 = 24.0;

/// How many rows of an earlier result are shown. A tap on its statement shows all.
const EARLIER_ROWS: usize = 8;

#[derive(Properties, PartialEq)]
pub struct TranscriptProps {
    pub editor: Editor,
    pub consoles: Rc<Consoles>,
    pub may_rewrite: bool,
}

/// The style that gives an element the column and the colour of a session.
pub fn place(session: usize) -> String {
    format!("--place:{session};--own:{}", colour(session).reference())
}

#[component]
pub fn Transcript(TranscriptProps { editor, consoles, may_rewrite }: &TranscriptProps) -> Html {
    let (list, chosen) = (use_node_ref(), use_state(|| None::<usize>));
    let (lines, entries) = (&editor.script.lines, &consoles.entries);
    let entered = entries.iter().filter(|entry| entry.statement.is_some()).count();
    let typed = use_typing(0).map(|(_, text)| text).unwrap_or_default();
    let scrolled = list.clone();
    use_effect_with((consoles.clone(), *chosen), move |_| _ = follow(&scrolled));
    let unchosen = chosen.setter();
    use_effect_with(lines.len(), move |_| unchosen.set(None));

    let item = |entry: &ConsoleEntry, class: Option<&'static str>| {
        let (number, name) = (entry.number, &consoles.sessions[entry.session].name);
        let is_chosen = *may_rewrite && *chosen == Some(number) && entry.statement.is_some();
        let (seeker, chooser) = (editor.clone(), chosen.setter());
        let onclick = move |_| {
            chooser.set((!is_chosen).then_some(number));
            seeker.seek(number);
        };
        html! {
            <li key={format!("{number}-{}", entry.statement.is_some())} {class} style={place(entry.session)}>
                if let Some(statement) = &entry.statement {
                    <button type="button" class="sql-statement" aria-expanded={may_rewrite.then(|| is_chosen.to_string())} {onclick}>
                        <span class="sql-name">{name}{"> "}</span>
                        if let Some(rest) = statement.strip_prefix(&typed).filter(|_| number == entered) {
                            <mark>{&typed}</mark>{rest}
                        } else {
                            {statement}
                        }
                    </button>
                } else {
                    <p class="sql-resumed">{name}{" stops waiting:"}</p>
                }
                {answer(entry, if class == Some("latest") { usize::MAX } else { EARLIER_ROWS })}
                if is_chosen {
                    {tools(editor, number, chosen.setter())}
                }
            </li>
        }
    };
    let past = entries
        .iter()
        .zip(0..)
        .map(|(entry, nth)| item(entry, (Some(nth) == consoles.latest).then_some("latest")));
    let future = lines.iter().enumerate().skip(entered).filter_map(|(number, line)| {
        unsent(consoles, number, &line.session, format!("{};", line.statement.text))
    });
    html! {
        <div class="sql-transcript" ref={list} role="group" aria-label="Statements and answers" tabindex="0">
            <details open={lines.is_empty()}>
                <summary>{"Set-up"}</summary>
                for statement in &editor.script.setup { <p>{&statement.text}{";"}</p> }
            </details>
            <ol>{for past.chain(future.map(|entry| item(&entry, Some("ahead"))))}</ol>
        </div>
    }
}

/// The entry of a statement after the present moment.
pub fn unsent(
    consoles: &Consoles,
    number: usize,
    name: &str,
    text: String,
) -> Option<ConsoleEntry> {
    let session = consoles.sessions.iter().position(|console| console.name == name)?;
    let (statement, (table, answer, reason)) = (Some(text), Default::default());
    Some(ConsoleEntry { session, number, statement, table, answer, tone: Tone::Neutral, reason })
}

fn answer(ConsoleEntry { table, answer, tone, reason, .. }: &ConsoleEntry, most: usize) -> Html {
    html! {
        <>
            if let Some((headings, rows)) = table.split_first() {
                <table>
                    <tr>for heading in headings { <th scope="col">{heading}</th> }</tr>
                    for row in rows.iter().take(most) { <tr>for cell in row { <td>{cell}</td> }</tr> }
                </table>
                if rows.len() > most {
                    <p class="sql-reason">{format!("… and {} more", rows.len() - most)}</p>
                }
            }
            if !answer.is_empty() {
                <p class="sql-answer" style={format!("color:{}", tone.ink().reference())}>{answer}</p>
            }
            if !reason.is_empty() {
                <p class="sql-reason">{reason}</p>
            }
        </>
    }
}

fn tools(editor: &Editor, number: usize, chosen: UseStateSetter<Option<usize>>) -> Html {
    let mover = |icon, id: &'static str, label: &'static str, to: Option<usize>| {
        let to = to.filter(|to| number.max(*to) < editor.script.lines.len());
        let (editor, chosen) = (editor.clone(), chosen.clone());
        let onclick = move |_| {
            let mut script = (*editor.script).clone();
            script.lines.swap(number, to.unwrap_or(number));
            editor.replace(&script, "Move a statement");
            chosen.set(to);
            // The button is a new element at the statement's new place.
            browser::later(0.0, move || browser::focus_in_place(id));
        };
        html! { <IconButton {icon} {id} {label} disabled={to.is_none()} {onclick} /> }
    };
    let mut without = (*editor.script).clone();
    if number < without.lines.len() {
        without.lines.remove(number);
    }
    html! {
        <div class="sql-tools">
            {mover("up", "move-up", "Move up", number.checked_sub(1))}
            {mover("down", "move-down", "Move down", Some(number + 1))}
            <IconButton icon="close" label="Remove" onclick={editor.on_replace(without, "Remove a statement")} />
        </div>
    }
}

/// Scrolls just enough to show the tools, or else the latest entry.
fn follow(list: &NodeRef) -> Option<()> {
    let list = list.cast::<Element>()?;
    let find = |selector| list.query_selector(selector).ok().flatten();
    let item = [
        "li:has(#move-up):has(+ .ahead)",
        "li:has(#move-up):not(:has(~ .ahead))",
        ".latest",
        "details",
    ];
    let (frame, item) = (
        list.get_bounding_client_rect(),
        item.into_iter().find_map(find)?.get_bounding_client_rect(),
    );
    list.scroll_by_with_x_and_y(
        0.0,
        (item.top() - frame.top()).min(0.0).max(item.bottom() - frame.bottom() + LOOK_AHEAD),
    );
    Some(())
}
