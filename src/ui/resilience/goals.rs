//! The goals of the run with their present values. Each change is an edit of an `expect` line.

use std::rc::Rc;

use yew::prelude::*;

use super::goal_form::GoalForm;
use crate::player::panes::Dialog;
use crate::scenario::expect::LoadFact;
use crate::scenario::lex::lex;
use crate::scenario::{Document, LANES, parse_full};
use crate::sim::meter::Metric;
use crate::sim::request::Pick;
use crate::types::{MILLISECOND, SECOND};
use crate::ui::components::button::{IconButton, SmallButton};
use crate::ui::components::lanes::titles;
use crate::ui::hooks::browser;
use crate::ui::state::store::{Command, Store, View, use_store};
use interleave_analysis::resilience::{Goal, Standing, blueprint, not_guaranteed, unwritten_goals};
use interleave_design::Blueprint;

/// The bound of a new goal about latency.
const FIRST_LATENCY: u64 = 300 * MILLISECOND;

/// Properties of [`Goals`].
#[derive(Properties, PartialEq)]
pub struct GoalsProps {
    /// The run.
    pub view: View,
    /// False to leave out the heading and the values.
    #[prop_or(true)]
    pub is_live: bool,
}

/// The goals of a text with their lines, and those that can be added with the labels of their buttons.
#[derive(Default)]
struct Listed {
    goals: Vec<(u32, Goal)>,
    offers: Vec<(&'static str, Goal)>,
    design: Option<Blueprint>,
    /// The goals that the design cannot guarantee, as they follow `expect`, with the reasons.
    not_guaranteed: Vec<(String, &'static str)>,
}

/// The list of goals.
#[component]
pub fn Goals(props: &GoalsProps) -> Html {
    let (GoalsProps { view, is_live }, store) = (props, use_store());
    let text = store.read(|run| run.parsed_script()).text.clone();
    let listed = use_memo((text.clone(), view.lane), |(text, lane)| list(text, *lane));
    // A form belongs to a line of one text.
    let editing = use_state(|| None::<(Rc<str>, u32)>);
    let id = if *is_live { "goals" } else { "goals-asked" };
    // A backlog is judged by its whole past, so this is done once for each second of the run.
    let unwritten = use_memo((text.clone(), view.lane, view.now / SECOND), |_| {
        store.read(|run| unwritten_goals(run.session(), listed.design.as_ref(), None, &[]))
    });
    let side = view.0.pair().map(|_| format!(" of “{}”", titles(&store)[view.lane]));

    let row = |(line, goal): &(u32, Goal)| {
        let (line, words, button) = (*line, goal.words(), format!("{id}-{line}"));
        if let (Goal::Load(fact), true) = (goal, *editing == Some((text.clone(), line))) {
            let (store, editing) = (store.clone(), editing.clone());
            let onclose = move |changed: Option<Goal>| {
                editing.set(None);
                changed.iter().for_each(|goal| revise(&store, Some(line), Some(goal), "changed"));
                let button = button.clone();
                browser::later(0.0, move || browser::focus(&button));
            };
            return html! { <li key={line}><GoalForm fact={fact.clone()} {onclose} /></li> };
        }
        let why = listed.not_guaranteed.iter().find(|(expect, _)| *expect == goal.expect());
        let standing = is_live.then(|| Standing {
            not_guaranteed: why.map(|(_, why)| why.to_string()),
            ..store.read(|run| goal.standing(run.session()))
        });
        let is_traced =
            listed.design.is_some() && standing.as_ref().is_some_and(Standing::is_broken);
        let edit = {
            let (editing, text) = (editing.clone(), text.clone());
            move |_: MouseEvent| editing.set(Some((text.clone(), line)))
        };
        let remove = {
            let store = store.clone();
            move |_: MouseEvent| {
                revise(&store, Some(line), None, "removed");
                browser::focus(id);
            }
        };
        html! {
            <li key={line}>
                <span class="goal-words">
                    {for standing.iter().map(sign)}
                    {standing.as_ref().map_or(words.clone(), Standing::words)}
                    if let Some(pick) = evidence(goal).filter(|_| is_traced) {
                        {" "}
                        <button type="button" class="link" aria-label={format!("Trace a request that breaks: {words}")}
                            onclick={store.on(Command::Dialog(Some(Dialog::Request(pick))))}>
                            {"Trace"}
                        </button>
                    }
                </span>
                if !view.locked {
                    if matches!(goal, Goal::Load(_)) {
                        <button type="button" class="link" id={button} onclick={edit}
                            aria-label={format!("Change the goal: {words}")}>{"Change"}</button>
                    }
                    <IconButton icon="close" label={format!("Remove the goal: {words}")} onclick={remove} />
                }
            </li>
        }
    };
    let offer = |(label, goal): &(&'static str, Goal)| {
        let (store, goal) = (store.clone(), goal.clone());
        let onclick = move |_: MouseEvent| {
            revise(&store, None, Some(&goal), "added");
            browser::focus(id);
        };
        html! {
            <SmallButton key={*label} label={format!("Add a goal: {label}")} {onclick}>
                {format!("+ {label}")}
            </SmallButton>
        }
    };
    html! {
        <div class="goals" {id} role="group" aria-label="Goals" tabindex="-1">
            <style>{include_str!("goals.css")}</style>
            if *is_live {
                <h3>{"Goals"}{side}</h3>
            }
            if listed.goals.is_empty() {
                <p class="doc">{"The text has no goal yet."}</p>
            }
            <ul>
                {for listed.goals.iter().map(row)}
                for standing in unwritten.iter().filter(|_| *is_live && !listed.goals.is_empty()) {
                    <li><span class="goal-words">{sign(standing)}{standing.words()}</span></li>
                }
            </ul>
            if !view.locked {
                <div class="actions">{for listed.offers.iter().map(offer)}</div>
            }
        </div>
    }
}

/// The sign of a goal's state, with a word for screen readers.
pub fn sign(standing: &Standing) -> Html {
    let word = standing.outcome().map_or("open", |holds| if holds { "met" } else { "broken" });
    html! { <span class={classes!("goal-sign", word)} role="img" aria-label={word}>{standing.sign()}</span> }
}

fn list(text: &str, lane: usize) -> Listed {
    let Ok(full) = parse_full(text) else { return Listed::default() };
    let scenario = full.lanes().nth(lane).unwrap_or(&full);
    let goals = scenario.expects.iter().filter_map(|it| Some((it.line, Goal::of(it, scenario)?)));
    let goals: Vec<_> = goals.collect();

    let mut offers = Vec::new();
    if scenario.entry.takes_load(scenario.names()) {
        let has =
            |metric| goals.iter().any(|it| matches!(&it.1, Goal::Load(it) if it.metric == metric));
        let percentile = [99, 50, 90].map(Metric::Percentile).into_iter().find(|it| !has(*it));
        offers.extend(percentile.map(|it| ("Latency", Goal::below(it, FIRST_LATENCY, false))));
        offers.extend([("Errors", Goal::ERRORS), ("Recovery", Goal::RECOVERY)]);
    }
    for (id, label) in
        [(Goal::OWN_WRITES, "Read your writes"), (Goal::WRITES_KEPT, "No lost writes")]
    {
        let property = scenario.entry.info.properties.iter().find(|it| it.id == id);
        offers.extend(property.map(|it| (label, Goal::Property(it))));
    }
    offers.retain(|(_, offer)| !goals.iter().any(|(_, goal)| goal.has_subject_of(offer)));
    Listed {
        goals,
        offers,
        design: blueprint(scenario),
        not_guaranteed: not_guaranteed(&full, lane),
    }
}

/// The request that shows why a goal is broken.
fn evidence(goal: &Goal) -> Option<Pick> {
    match goal {
        Goal::Load(LoadFact { metric: Metric::Percentile(percent), .. }) => {
            Some(Pick::Percentile(*percent))
        }
        Goal::Load(LoadFact { metric: Metric::Mean | Metric::Quantile(_), .. }) => {
            Some(Pick::SLOWEST)
        }
        Goal::Load(_) => Some(Pick::Failed),
        Goal::Bound(_) => evidence(&Goal::Load(goal.load()?)),
        Goal::Property(property) => (property.id == Goal::OWN_WRITES).then_some(Pick::Stale),
    }
}

/// Replaces or removes a line, or adds one for all runs.
fn revise(store: &Store, line: Option<u32>, goal: Option<&Goal>, done: &str) {
    let document = Document::parse(&store.read(|run| run.text()));
    let mut lines = document.lines().to_vec();
    let written = goal.map(|goal| format!("expect {}", goal.expect()));
    match line.map(|line| line as usize - 1) {
        Some(place) => {
            let old = lines.remove(place);
            let lexed = lex(&old);
            let lane = lexed.tokens.first().map(|it| &*it.text).filter(|it| LANES.contains(it));
            let words = [lane.filter(|_| goal.is_some()), written.as_deref(), lexed.comment];
            let new = Vec::from_iter(words.into_iter().flatten()).join(" ");
            lines.splice(place..place, (!new.is_empty()).then_some(new));
        }
        None => {
            let is_until =
                |line: &String| lex(line).tokens.first().is_some_and(|it| it.text == "until");
            let place = lines.iter().position(is_until).unwrap_or(lines.len());
            lines.splice(place..place, written.map(|line| for_runs(&document, line, store.lane())));
        }
    }
    store.send(Command::Revise { text: lines.join("\n") + "\n", what: format!("Goal {done}") });
}

/// A new line for both runs side by side, or for one if the other cannot have it.
fn for_runs(document: &Document, line: String, lane: usize) -> String {
    match parse_full(&format!("{document}{line}\n")) {
        Err(_) if parse_full(&format!("{document}{} {line}\n", LANES[lane])).is_ok() => {
            format!("{} {line}", LANES[lane])
        }
        _ => line,
    }
}
