//! The verdict on a client history of another system.

use std::cell::Cell;
use std::rc::Rc;
use std::task::Poll;

use gloo_timers::callback::Timeout;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::check::Limits;
use crate::check::turns::{Work, end_turn, turn};
use crate::exchange::jepsen::judge::{judge, strongest};
use crate::exchange::jepsen::recording;
use crate::on_demand::{Part, part};
use crate::service::Consistency;
use crate::ui::components::choice::Choice;
use crate::ui::hooks::browser;
use crate::ui::state::seek::Slice;

/// The check starts when typing has paused for this long, in milliseconds.
const PAUSE_MS: u32 = 250;

/// A headline and its details, or why the text cannot be checked.
type Verdict = Result<Vec<String>, String>;
type Checker = fn(Rc<str>, Option<Consistency>) -> Work<Verdict>;

/// The parser and the checkers, which few visits need.
static CHECKER: Part<Checker> =
    part!(history, Checker, |text, promise| Box::pin(check(text, promise)));

/// Properties of [`History`].
#[derive(Properties, PartialEq)]
pub struct HistoryProps {
    /// The recorded history.
    pub text: Rc<str>,
}

/// The choice of a consistency model, and the verdict. Removing it stops the check.
#[component]
pub fn History(props: &HistoryProps) -> Html {
    let chosen = use_state(|| 0_usize);
    let promise = chosen.checked_sub(1).map(|place| Consistency::ALL[place].what);
    let verdict = use_verdict(props.text.clone(), promise);
    let mut words = vec!["linearizable or serializable"];
    words.extend(Consistency::ALL.iter().map(|model| model.title));
    html! {
        <>
            <div class="ask">
                <Choice id="history-promise" label="The store promises" {words} chosen={*chosen}
                    onchoose={let chosen = chosen.setter(); move |to| chosen.set(to)} />
            </div>
            <div role="status" class="found">
                {match verdict {
                    None => html! { <p><progress aria-label="Progress" />{" Checking the history…"}</p> },
                    Some(Err(why)) => html! { <p class="faults">{why}</p> },
                    Some(Ok(lines)) => html! {
                        <>
                            <p><b>{lines.first().cloned()}</b></p>
                            if lines.len() > 1 {
                                <pre tabindex="0">{lines[1..].join("\n")}</pre>
                            }
                        </>
                    },
                }}
            </div>
        </>
    }
}

/// Checks the text whenever it or the promise has changed. Returns `None` while the check runs.
#[hook]
fn use_verdict(text: Rc<str>, promise: Option<Consistency>) -> Option<Verdict> {
    let verdict = use_state(|| None);
    let setter = verdict.setter();
    use_effect_with((text, promise), move |(text, promise)| {
        setter.set(None);
        let stopped = Rc::new(Cell::new(false));
        let work = check_in_slices(text.clone(), *promise, stopped.clone());
        let start = Timeout::new(PAUSE_MS, move || {
            spawn_local(async move {
                if let Some(verdict) = work.await {
                    setter.set(Some(verdict));
                }
            });
        });
        move || {
            drop(start);
            stopped.set(true);
        }
    });
    (*verdict).clone()
}

/// Lets the page react between slices of the check. Returns `None` if it was stopped.
async fn check_in_slices(
    text: Rc<str>,
    promise: Option<Consistency>,
    stopped: Rc<Cell<bool>>,
) -> Option<Verdict> {
    CHECKER.load().await;
    let Some(checker) = CHECKER.get() else {
        return Some(Err("Could not load the checker. Check the connection and try again.".into()));
    };
    let mut work = checker(text, promise);
    while !stopped.get() {
        let slice = Slice::begin(browser::now_ms);
        while !slice.over() {
            if let Poll::Ready(verdict) = turn(work.as_mut()) {
                return Some(verdict);
            }
        }
        browser::pause().await;
    }
    None
}

/// Explains a single history in full, and each of several in one line.
async fn check(text: Rc<str>, promise: Option<Consistency>) -> Verdict {
    let recordings = recording::read(&text)?;
    let mut lines = vec![format!("{} histories", recordings.len())];
    for (number, recording) in (1..).zip(&recordings) {
        end_turn().await;
        let (judgement, report) = judge(recording, promise, None, Limits::default())?.await;
        if recordings.len() == 1 {
            return Ok(judgement
                .explanation
                .into_iter()
                .chain(report.as_ref().map(strongest))
                .collect());
        }
        let name = recording.name.clone().unwrap_or_else(|| format!("history {number}"));
        lines.push(format!("{name}: {}", judgement.title()));
    }
    Ok(lines)
}
