//! The properties of the protocol and the expectations of the scenario, with their state at the
//! present position.

use yew::prelude::*;

use crate::player::analysis::{Jump, Request};
use crate::player::scene::{Scene, Selection};
use crate::sim::full_verdict::FullVerdict;
use crate::sim::info::PropertyKind;
use crate::sim::verdict::Finding;
use crate::ui::components::button::SmallButton;
use crate::ui::components::code::with_code;
use crate::ui::components::find_button::find_button;
use crate::ui::expectations::{Expectation, Status, use_expectations};
use crate::ui::state::store::{Command, Store, View, use_store};
use crate::ui::state::{describe, script};

/// Properties of [`PropertyList`].
#[derive(Properties, PartialEq)]
pub struct PropertyListProps {
    /// The run.
    pub view: View,
}

/// The state of every property, then of every expectation.
#[component]
pub fn PropertyList(props: &PropertyListProps) -> Html {
    let view = &props.view;
    let store = use_store();
    html! {
        <>
            if !view.flaws.is_empty() {
                <p class="remark">
                    <b>{"This run has a deliberate flaw."}</b>
                    for flaw in &view.flaws {
                        {" "}{flaw.doc}
                    }
                </p>
            }
            {first_violation(&store, view)}
            if !view.locked {
                <p class="row">
                    {find_button(&store)}
                </p>
            }
            {group(&store, view, PropertyKind::Always)}
            {group(&store, view, PropertyKind::Sometimes)}
            <Expectations view={view.clone()} />
        </>
    }
}

/// A link to the first violation, which may lie after the present position.
fn first_violation(store: &Store, view: &Scene) -> Html {
    let Some(step) = view.violation().filter(|step| *step != view.step) else {
        return Html::default();
    };
    let when = if step > view.step { ", still to come" } else { "" };
    html! {
        <p class="row">
            <button type="button" class="small" aria-keyshortcuts="!"
                onclick={store.on(Command::Jump(Jump::Violation, true))}>
                {format!("Go to the first violation: event {step}{when}")}
            </button>
        </p>
    }
}

fn group(store: &Store, view: &Scene, kind: PropertyKind) -> Html {
    let (title, doc) = match kind {
        PropertyKind::Always => ("Invariants", "They must hold after every event."),
        PropertyKind::Sometimes => ("Milestones", "Some runs reach them, others do not."),
    };
    let verdicts = view.full_verdicts.iter().filter(|verdict| verdict.property.kind == kind);
    let mut verdicts = verdicts.peekable();
    if verdicts.peek().is_none() {
        return Html::default();
    }
    html! {
        <>
            <h2 class="minor">{title}</h2>
            <p class="source">{doc}</p>
            <ul class="verdicts">
                for verdict in verdicts {
                    {property(store, view, verdict)}
                }
            </ul>
        </>
    }
}

/// A property. It opens to its statement and source, and to the reason of its state.
fn property(store: &Store, view: &Scene, verdict: &FullVerdict) -> Html {
    let property = verdict.property;
    let (word, doubt) = (verdict.state(), verdict.doubt().map(ToString::to_string));
    let (class, state) = match (property.kind, &verdict.finding) {
        (PropertyKind::Always, Some(it)) => ("broken", format!("{word} since event {}", it.step)),
        (PropertyKind::Sometimes, Some(it)) => ("holds", format!("{word} at event {}", it.step)),
        (PropertyKind::Always, None) if verdict.is_promised && doubt.is_none() => {
            ("holds", word.to_string())
        }
        (PropertyKind::Always, None) => ("waived", word.to_string()),
        (PropertyKind::Sometimes, None) => ("open", word.to_string()),
    };
    let lead = if verdict.broken() { "Not promised, because" } else { "Because" };
    let lights = verdict.finding.as_ref().map(|finding| {
        let nodes = finding.nodes.iter().map(|node| format!("node:{}", view.name(*node)));
        nodes.collect::<Vec<_>>().join(" ")
    });
    html! {
        <li key={property.id} {class} data-property={property.id} data-state={word}
            data-lights={lights}>
            <details open={verdict.broken()}>
                <summary>
                    <i class="dot" aria-hidden="true" />
                    <span class="title">{property.title}</span>
                    <span class="state">{state}</span>
                    if let Some(because) = doubt.as_deref().or(verdict.waiver) {
                        <small class="waiver">{with_code(&format!("{lead} {because}."))}</small>
                    }
                </summary>
                <p>{with_code(property.statement)}</p>
                <p class="source">{with_code(property.source)}</p>
                if let Some(finding) = verdict.finding.as_ref().or(verdict.breach.as_ref()) {
                    {reason(store, view, finding)}
                }
            </details>
        </li>
    }
}

/// The reason of a finding, with links to its event and its nodes.
fn reason(store: &Store, view: &Scene, finding: &Finding) -> Html {
    let Finding { step, at, .. } = *finding;
    let because = view.teller.reason(&finding.because);
    html! {
            <>
                <p class="because">{because}</p>
                <div class="actions">
                    <SmallButton onclick={store.on(Command::Seek(step))}>
    {format!("Event {step}, {}", describe::clock(at))}
    </SmallButton>
                    <SmallButton onclick={store.on(Command::Analysis(Request::Why(Some(step))))}>
    {"Why?"}
    </SmallButton>
                    for &node in &finding.nodes {
                        <SmallButton label={format!("Inspect {}", view.teller.name(node))} onclick={store.on(Command::Select(Some(Selection::Node(node))))}>
    {view.teller.name(node)}
    </SmallButton>
                    }
                </div>
            </>
        }
}

#[derive(Properties, PartialEq)]
struct ExpectationsProps {
    view: View,
}

/// The `expect` lines of the scenario.
#[component]
fn Expectations(props: &ExpectationsProps) -> Html {
    let view = &props.view;
    let store = use_store();
    let text = store.read(|player| player.parsed_script().text.clone());
    let expectations = use_expectations(text);
    if expectations.is_empty() {
        return Html::default();
    }
    html! {
        <>
            <h2 class="minor">{"Expectations"}</h2>
            <p class="source">{"What the scenario says about this run."}</p>
            <ul class="verdicts">
                for expectation in expectations.iter() {
                    {expected(&store, view, expectation)}
                }
            </ul>
        </>
    }
}

/// An expectation. It opens to its line, and to the reason if it failed.
fn expected(store: &Store, view: &Scene, expectation: &Expectation) -> Html {
    let Expectation { line, text, .. } = expectation;
    let status = expectation.status(view);
    let class = match status {
        Status::Undecided => "waived",
        Status::Met => "holds",
        Status::Pending => "open",
        Status::Failed => "broken",
    };
    let decided = expectation.decided_at().filter(|_| status != Status::Pending && !view.locked);
    html! {
            <li key={*line} {class} data-expectation={line.to_string()} data-state={status.word()}>
                <details open={status > Status::Pending}>
                    <summary>
                        <i class="dot" aria-hidden="true" />
                        <code class="title">{text}</code>
                        <span class="state">{status.sign()}{" "}{status.word()}</span>
                    </summary>
                    if let Some(failure) = expectation.failure(view) {
                        <p class="because">{failure}</p>
                    }
                    <p class="source">{format!("Line {line} of the script")}</p>
                    if let Some(at) = decided {
                        <SmallButton onclick={store.on(Command::Script(script::Input::Seek(at)))}>
    {format!("Go to {}", describe::clock(at))}
    </SmallButton>
                    }
                </details>
            </li>
        }
}
