//! Why an event happened: the chain of its causes, and its direct effects.

use std::rc::Rc;

use yew::prelude::*;

use crate::player::analysis::{Request, Why};
use crate::player::describe;
use crate::player::scene::Scene;
use crate::sim::navigate::Kind;
use crate::sim::trace::{Event, EventKind};
use crate::ui::components::button::{IconButton, SmallButton};
use crate::ui::state::store::{Command, Store, View, use_store};

/// The maximum number of events of one kind at one node that are shown in a row; longer rows are
/// folded.
const UNFOLDED: usize = 3;
/// The maximum number of effects that are shown.
const EFFECTS: usize = 12;

/// Properties of [`Explanation`].
#[derive(Properties, PartialEq)]
pub struct ExplanationProps {
    /// The run.
    pub view: View,
    /// The event with its causes and effects.
    pub why: Rc<Why>,
}

/// The causes of an event, the latest first, and its effects.
#[component]
pub fn Explanation(props: &ExplanationProps) -> Html {
    let ExplanationProps { view, why } = props;
    let store = use_store();
    let (Some(event), Some(root)) = (why.chain.first(), why.chain.last()) else {
        return Html::default();
    };
    let lights = why.chain.iter().map(|event| describe::highlight_targets(event, view.names));
    let lights = lights.collect::<Vec<_>>().join(" ");
    let similar = |a: &Rc<Event>, b: &Rc<Event>| a.node == b.node && Kind::of(a) == Kind::of(b);
    html! {
            <article class="inspect whys">
                <header class="head">
                    <h2>{format!("Causes of event {}", event.step)}</h2>
                    <span class="kind">{describe::clock(event.at)}</span>
                    <IconButton icon="close" label="Close the explanation"
                        onclick={store.on(Command::Analysis(Request::Why(None)))} />
                </header>
                <ol class="causes stay" aria-label="Causes, the latest first" data-lights={lights}>
                    for events in why.chain.chunk_by(similar) {
                        {causes(&store, view, events)}
                    }
                    <li class="root">{beginning(root)}</li>
                </ol>
                if root.cause.is_some() {
                    <SmallButton onclick={store.on(Command::Analysis(Request::Why(root.cause)))}>
    {"Show earlier causes"}
    </SmallButton>
                }
                <h3>{"Effects"}</h3>
                {effects(&store, view, &why.effects)}
            </article>
        }
}

/// Similar events of the chain. All but the first and the last are folded if they are many.
fn causes(store: &Store, view: &Scene, events: &[Rc<Event>]) -> Html {
    let each = |events: &[Rc<Event>]| -> Html {
        events.iter().map(|event| cause(store, view, event)).collect()
    };
    match events {
        [first, folded @ .., last] if events.len() > UNFOLDED => html! {
            <>
                {cause(store, view, first)}
                <li class="folded">
                    <details>
                        <summary>{format!("{} more of the same kind", folded.len())}</summary>
                        <ol class="causes">{each(folded)}</ol>
                    </details>
                </li>
                {cause(store, view, last)}
            </>
        },
        _ => each(events),
    }
}

/// An event of the chain, and how its cause, which follows, led to it.
fn cause(store: &Store, view: &Scene, event: &Event) -> Html {
    let cause = event.cause.and_then(|step| store.read(|player| player.event(step)));
    let details = view.teller.details(event);
    html! {
        <li>
            {entry(store, view, event)}
            if !details.is_empty() {
                <p class="told">{details}</p>
            }
            if let Some(cause) = cause {
                <p class="how">{view.teller.retell(&describe::because(&cause, event, view.names))}</p>
            }
        </li>
    }
}

/// An event, with a link to it.
fn entry(store: &Store, view: &Scene, event: &Event) -> Html {
    html! {
        <button type="button" class="entry" title={format!("Go to event {}", event.step)}
            aria-current={(event.step == view.step).then_some("step")}
            data-lights={describe::highlight_targets(event, view.names)}
            onclick={store.on(Command::Seek(event.step))}>
            <span class="at">{describe::clock(event.at)}</span>
            <span>{view.teller.short(event)}</span>
        </button>
    }
}

/// How the chain begins.
fn beginning(root: &Event) -> &'static str {
    match root.kind {
        _ if root.cause.is_some() => "Earlier causes are not shown.",
        EventKind::Action { .. } => "This intervention is the first cause.",
        _ => "This was set up when the node started.",
    }
}

fn effects(store: &Store, view: &Scene, effects: &[Rc<Event>]) -> Html {
    if effects.is_empty() {
        return html! {
            <p class="empty">{"No effects yet. Messages that it sent may still be in flight."}</p>
        };
    }
    let more = effects.len().saturating_sub(EFFECTS);
    html! {
        <ol class="causes">
            for event in effects.iter().take(EFFECTS) {
                <li>{entry(store, view, event)}</li>
            }
            if more > 0 {
                <li class="folded">{format!("and {more} more")}</li>
            }
        </ol>
    }
}
