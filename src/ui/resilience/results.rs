//! The answer for one run, with buttons that open the runs behind it.

use yew::prelude::*;

use super::goals::sign;
use crate::types::Time;
use crate::ui::components::button::SmallButton;
use crate::ui::components::code::with_code;
use crate::ui::hooks::browser;
use crate::ui::state::store::{Command, Store};
use interleave_analysis::resilience::{BreakingPoint, Limit, Outcome, Tried, Verdict, show_rate};

const FAILS_HERE: &str = "The run begins to fail here. Play it to see the goal break.";
const SCALED_UP: &str = "This copy has all replicas that autoscaling can start. The browser's Back returns to your design.";

/// What is known about one of the runs side by side.
#[derive(Clone, Default)]
pub struct Lane {
    pub title: String,
    pub found: Option<BreakingPoint>,
    /// The remarks on the run without a fault, and the time of the faults.
    pub baseline: Option<(Vec<String>, Time)>,
    pub outcomes: Vec<Outcome>,
}

impl Lane {
    /// Returns true if one of its runs has this text.
    pub fn has_run(&self, text: &str) -> bool {
        let limits = self.found.iter().flat_map(|it| [&it.limit].into_iter().chain(&it.others));
        let mut rates = limits.flat_map(|limit| limit.holds.iter().chain(&limit.breaks));
        rates.any(|it| it.text == text) || self.outcomes.iter().any(|it| it.text == text)
    }
}

/// Renders what is known. A count of the faults has to wait until all were tried.
pub fn lane(store: &Store, place: usize, lane: &Lane, is_complete: bool) -> Html {
    html! {
        <section>
            if !lane.title.is_empty() {
                <h3>{&lane.title}</h3>
            }
            if let Some(found) = &lane.found {
                {limit(store, place, found, &found.limit, "goals")}
                {for found.others.iter().map(|it| limit(store, place, found, it, "other goals"))}
            }
            if let Some((remarks, at)) = &lane.baseline {
                if is_complete {
                    <p class="headline">{Outcome::headline(&lane.outcomes)}</p>
                }
                for remark in remarks {
                    <p class="doc">{remark}</p>
                }
                for verdict in Verdict::ALL {
                    {faults(store, place, *at, &lane.outcomes, verdict)}
                }
            }
        </section>
    }
}

fn limit(store: &Store, lane: usize, found: &BreakingPoint, limit: &Limit, goals: &str) -> Html {
    let run = |Tried { rate, text, goals, fails_at }: &Tried| {
        let label = format!("Open the run at {}", show_rate(*rate));
        let (open, store) = (open(store, text, lane, (*fails_at, None)), store.clone());
        let notice = found.is_scaled_up.then_some(SCALED_UP);
        let onclick = move |event| {
            open.emit(event);
            notice.iter().for_each(|it| store.send(Command::Notify(it.to_string(), false)));
        };
        html! {
            <li>
                <div>
                    <b>{format!("At {}", show_rate(*rate))}</b>
                    for standing in goals {
                        <p>{sign(standing)}{standing.words()}</p>
                    }
                </div>
                <SmallButton {label} {onclick}>{"Open"}</SmallButton>
            </li>
        }
    };
    html! {
        <>
            <p class="headline">{limit.headline(goals)}</p>
            <p class="doc method">{limit.method()}</p>
            if let Some(cause) = &limit.cause {
                <p class="cause">{&cause.words}</p>
            }
            for remark in &limit.remarks {
                <p class="doc">{with_code(remark)}</p>
            }
            <ul class="runs">{for limit.holds.iter().chain(&limit.breaks).map(run)}</ul>
        </>
    }
}

fn faults(store: &Store, lane: usize, at: Time, all: &[Outcome], verdict: Verdict) -> Html {
    let run = |outcome: &Outcome| {
        let label = format!("Open the run in which {}", outcome.words);
        let onclick = open(store, &outcome.text, lane, (outcome.fails_at, Some(at)));
        html! {
            <li>
                <div><b>{&outcome.words}</b><p class="doc">{outcome.details()}</p></div>
                <SmallButton {label} {onclick}>{"Open"}</SmallButton>
            </li>
        }
    };
    let heading = match verdict {
        Verdict::Breaks => "✗ Breaks a goal",
        Verdict::Undecided => "○ Undecided",
        Verdict::Survived => "✓ Survived",
    };
    let runs: Vec<Html> = all.iter().filter(|it| it.verdict == verdict).map(run).collect();
    html! {
        if !runs.is_empty() {
            <p class={classes!("group", verdict.word())}>{heading}</p>
            <ul class={classes!("runs", verdict.word())}>{for runs}</ul>
        }
    }
}

/// Opens a run where it fails or has its fault, or else plays it. The browser's Back returns to the user's text.
fn open(
    store: &Store,
    text: &str,
    lane: usize,
    (fails_at, fault_at): (Option<Time>, Option<Time>),
) -> Callback<MouseEvent> {
    let (store, text) = (store.clone(), text.to_string());
    Callback::from(move |_| {
        store.send(Command::OpenText(text.clone()));
        if lane != store.lane() {
            store.send(Command::SelectLane(lane));
        }
        // On a phone, the buttons of the questions are far below the stage.
        browser::later(0.0, || {
            browser::window().iter().for_each(|it| it.scroll_to_with_x_and_y(0.0, 0.0))
        });
        if fails_at.is_some() {
            store.send(Command::Notify(FAILS_HERE.to_string(), false));
        }
        match fails_at.or(fault_at) {
            Some(at) => store.send(Command::SeekTime(at)),
            None if store.page().reduced_motion => {}
            None => store.send(Command::Watch),
        }
    })
}
