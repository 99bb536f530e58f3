//! The clients' calls, their results, and whether the history is consistent.

mod timeline;

use std::rc::Rc;

use timeline::timeline;
use yew::prelude::*;

use crate::player::analysis::{CheckedHistory, Request};
use crate::player::describe;
use crate::player::panes::Dialog;
use crate::player::scene::Scene;
use crate::sim::session::{Call, Outcome};
use crate::types::Time;
use crate::ui::components::button::SmallButton;
use crate::ui::components::code::with_code;
use crate::ui::state::store::{Command, Store, View, use_store};

/// The maximum number of calls that are shown; the earlier ones are left out.
const SHOWN: usize = 120;
/// The maximum number of lines of an explanation that are unfolded from the start.
const UNFOLDED: usize = 8;

/// Properties of [`Clients`].
#[derive(Properties, PartialEq)]
pub struct ClientsProps {
    /// The run.
    pub view: View,
    /// The calls of the whole run, with the verdict on them.
    pub history: Rc<CheckedHistory>,
    /// The selected call.
    pub selected: Option<usize>,
}

/// The verdict, the calls as a timeline, and the same as a table, the latest call first.
#[component]
pub fn Clients(props: &ClientsProps) -> Html {
    let ClientsProps { view, history, selected } = props;
    let store = use_store();
    if view.names.clients == 0 {
        return html! { <p class="empty">{"This run has no clients."}</p> };
    }
    let request = request_button(&store, view);
    if history.calls.is_empty() {
        return html! {
            <>
                <p class="empty">
                    {"No client has called yet. Use "}<i>{"More actions…"}</i>
                    {" to send a request."}
                </p>
                {request}
            </>
        };
    }
    let findings = Finding::of_calls(history);
    let first = history.calls.len().saturating_sub(SHOWN);
    let selected = selected.filter(|at| *at < history.calls.len());
    html! {
        <>
            {verdict(&store, view, history)}
            if let Some(at) = selected {
                {details(&store, view, &history.calls[at], findings[at])}
            }
            {timeline(&store, view, history, &findings, selected, first)}
            if first > 0 {
                <p class="empty">{format!("The first {first} calls are not shown.")}</p>
            }
            {request}
            <details class="twin" open=true>
                <summary>{"Table of calls"}</summary>
                <table class="calls">
                    <caption class="sr">{"Calls of the clients, the latest first"}</caption>
                    <thead>
                        <tr>
                            for name in ["client", "operation", "result", "time"] {
                                <th scope="col">{name}</th>
                            }
                        </tr>
                    </thead>
                    <tbody>
                        for at in (first..history.calls.len()).rev() {
                            {row(&store, view, &history.calls[at], findings[at])}
                        }
                    </tbody>
                </table>
            </details>
        </>
    }
}

/// What the verdict says about a call.
#[derive(Clone, Copy, PartialEq)]
enum Finding {
    /// Nothing.
    None,
    /// Its number in the order that explains the history, and the step from which on it may have
    /// taken effect.
    Effect(usize, u64),
    /// Its result contradicts others.
    Conflict,
}

impl Finding {
    /// Returns what the verdict says about each call. Checkers count only calls that were sent.
    fn of_calls(history: &CheckedHistory) -> Vec<Finding> {
        let mut findings = vec![Finding::None; history.calls.len()];
        let Some(judgement) = &history.verdict else { return findings };
        let sent = history.calls.iter().enumerate().filter(|(_, call)| call.attempts > 0);
        let sent: Vec<usize> = sent.map(|(at, _)| at).collect();
        for (place, effect) in judgement.order.iter().enumerate() {
            if let Some(&at) = sent.get(effect.call) {
                findings[at] = Finding::Effect(place + 1, effect.at);
            }
        }
        for at in judgement.against.iter().filter_map(|call| sent.get(*call)) {
            findings[*at] = Finding::Conflict;
        }
        findings
    }
}

fn request_button(store: &Store, view: &Scene) -> Html {
    if view.locked {
        return Html::default();
    }
    html! {
            <p class="row">
                <SmallButton onclick={store.on(Command::Dialog(Some(Dialog::Act)))}>
    {"Send a request…"}
    </SmallButton>
            </p>
        }
}

/// Whether some order of the calls explains the results, and why not.
fn verdict(store: &Store, view: &Scene, history: &CheckedHistory) -> Html {
    let Some(judgement) = &history.verdict else {
        return html! {
            <p class="verdict open">{"Pause the run to check the history for consistency."}</p>
        };
    };
    let (class, hint) = match judgement.kept {
        Some(true) if judgement.order.len() > 1 => ("holds", " The numbers show that order."),
        Some(true) => ("holds", ""),
        Some(false) => ("broken", " The flagged results contradict each other."),
        None => ("open", ""),
    };
    let (headline, reasons) = match judgement.explanation.split_first() {
        Some((headline, reasons)) => (headline.as_str(), reasons),
        None => ("", &[][..]),
    };
    let wrong = judgement.kept == Some(false);
    let relevant = wrong || !judgement.shown.is_empty();
    // A backtick in a key or value would be taken for the end of a quotation.
    let has_backtick = history.calls.iter().any(|call| call.op.contains('`'));
    let told = |line: &str| {
        let line = view.teller.retell(line.trim_start());
        if has_backtick { line.into() } else { with_code(&line) }
    };
    html! {
            <section class={classes!("verdict", class)} data-verdict={judgement.title()}>
                <p><i class="dot" aria-hidden="true" />{told(headline)}{hint}</p>
                if !reasons.is_empty() {
                    <details open={relevant && reasons.len() <= UNFOLDED}>
                        <summary>{if wrong { "Explanation" } else { "Details" }}</summary>
                        <ol class="plain">
                            for reason in reasons {
                                <li>{told(reason)}</li>
                            }
                        </ol>
                    </details>
                }
                if judgement.kept.is_none() && !judgement.needs_calls {
                    <SmallButton onclick={store.on(Command::Analysis(Request::CheckLonger))}>
    {"Search longer"}
    </SmallButton>
                }
            </section>
        }
}

/// The selected call, with links to its events.
fn details(store: &Store, view: &Scene, call: &Call, finding: Finding) -> Html {
    let answered = end(call).and_then(|(_, step)| step);
    html! {
            <section class="picked" aria-label="Selected call">
                <p>{format!("{} {}", view.teller.name(call.client), describe_call(view, call, finding))}</p>
                <div class="actions">
                    <SmallButton onclick={store.on(Command::Seek(call.called_step))}>
    {"Go to the call"}
    </SmallButton>
                    if let Some(step) = answered {
                        <SmallButton onclick={store.on(Command::Seek(step))}>
    {"Go to the answer"}
    </SmallButton>
                        <SmallButton onclick={store.on(Command::Analysis(Request::Why(Some(step))))}>
    {"Why this answer?"}
    </SmallButton>
                    }
                </div>
            </section>
        }
}

fn row(store: &Store, view: &Scene, call: &Call, finding: Finding) -> Html {
    let (class, result) = result(call);
    let seek = end(call).and_then(|(_, step)| step).unwrap_or(call.called_step);
    html! {
        <tr {class}>
            <td>{view.teller.name(call.client)}</td>
            <td>
                <code>{&call.op}</code>
                if call.attempts > 1 {
                    {format!(" ({} attempts)", call.attempts)}
                }
            </td>
            <td>
                {result}
                {match finding {
                    Finding::None => String::new(),
                    Finding::Effect(number, _) => format!(" (number {number})"),
                    Finding::Conflict => " (contradicts others)".to_string(),
                }}
            </td>
            <td class="num">
                <button type="button" class="link" title={format!("Go to event {seek}")}
                    onclick={store.on(Command::Seek(seek))}>
                    {describe::clock(call.called_at)}
                </button>
            </td>
        </tr>
    }
}

/// When a call ended, and the event that ended it if there is one.
fn end(call: &Call) -> Option<(Time, Option<u64>)> {
    match &call.outcome {
        Outcome::Open => None,
        Outcome::Done { at, step, .. } => Some((*at, Some(*step))),
        Outcome::Refused { at, .. } | Outcome::Unknown { at } => Some((*at, None)),
    }
}

/// The result of a call, as a class of the style sheet and in words.
fn result(call: &Call) -> (&'static str, String) {
    match &call.outcome {
        Outcome::Open => ("open", "pending".to_string()),
        Outcome::Done { out, .. } => ("done", out.clone()),
        Outcome::Refused { why, .. } => ("refused", format!("refused: {why}")),
        Outcome::Unknown { .. } => ("unknown", "unknown: it may have taken effect".to_string()),
    }
}

/// Describes a call in one line.
fn describe_call(view: &Scene, call: &Call, finding: Finding) -> String {
    let called = describe::clock(call.called_at);
    let mut text = format!("{} → {}, called at {called}", call.op, result(call).1);
    if let Some((at, _)) = end(call) {
        text += &format!(", ended at {}", describe::clock(at));
    }
    if call.attempts > 1 {
        text += &format!(", sent {} times", call.attempts);
    }
    match finding {
        Finding::None => {}
        Finding::Effect(number, _) => text += &format!(", number {number} in the order"),
        Finding::Conflict => text += ", contradicts other results",
    }
    if call.called_at > view.now {
        text += ", still to come";
    }
    text
}
