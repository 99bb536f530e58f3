//! A node: its state and what the present event changed, its timers and its clocks.

use yew::prelude::*;

use super::{Header, actions, fields, table, was};
use crate::player::analysis::Request;
use crate::player::describe;
use crate::player::menu::node_choices;
use crate::player::scene::Scene;
use crate::sim::session::{NodeSnapshot, TimerSnapshot};
use crate::sim::trace::Event;
use crate::types::NodeId;
use crate::ui::panel_view::PanelView;
use crate::ui::state::store::{Command, Store, View, use_store};

/// Properties of [`NodeDetails`].
#[derive(Properties, PartialEq)]
pub struct NodeDetailsProps {
    /// The run.
    pub view: View,
    /// The node.
    pub node: NodeId,
}

/// The details of a node.
#[component]
pub fn NodeDetails(props: &NodeDetailsProps) -> Html {
    let NodeDetailsProps { view, node } = props;
    let store = use_store();
    let Some(snapshot) = view.node(*node) else { return Html::default() };
    let role = view.info.roles.iter().find(|role| role.id == snapshot.view.role);
    let before = view.before.as_deref().filter(|before| before.id == *node);
    let event = view.event.as_deref().filter(|event| event.node == Some(*node));
    let lights = event.map(|event| describe::highlight_targets(event, view.names));
    let lights = lights.as_deref();
    let old_fields = before.map_or(&[][..], |before| &before.view.fields);
    let name = view.teller.name(*node);
    // A scenario refers to a named node by its id.
    let id =
        if name == view.cast.id(*node) { String::new() } else { format!("{}, ", snapshot.name) };
    let kind = id + &describe::words(snapshot.view.role);
    html! {
        <article class="inspect" data-inspect={snapshot.name.clone()}>
            <Header {kind}>{name}</Header>
            <p class="state">
                if let Some(downtime) = snapshot.downtime() {
                    <b class="chip-down">{downtime}</b>
                }
                if snapshot.paused {
                    <b class="chip-paused">{"paused"}</b>
                }
                {view.teller.retell(&snapshot.view.headline)}
            </p>
            if let Some(role) = role {
                <p class="doc">{role.doc}</p>
            }
            {actions(&store, store.read(|run| node_choices(view, run.session(), *node)))}
            if let Some(event) = event {
                {last_event(&store, view, event)}
            }
            if !snapshot.view.fields.is_empty() {
                <h3>{"State"}</h3>
            }
            {fields(&snapshot.view.fields, old_fields, lights, view)}
            for quorum in &snapshot.view.quorums {
                <p class="gathered">{view.teller.retell(&describe::gathered(quorum, view.names))}</p>
            }
            {panels(view, snapshot, before, lights)}
            {timers(view, snapshot, before, lights)}
            <h3>{"Clocks"}</h3>
            {clocks(view, snapshot)}
        </article>
    }
}

fn last_event(store: &Store, view: &Scene, event: &Event) -> Html {
    html! {
        <p class="just">
            <b>{"Last event: "}</b>
            {view.teller.sentence(event)}{" "}
            <button type="button" class="link" aria-keyshortcuts="Q"
                onclick={store.on(Command::Analysis(Request::Why(Some(event.step))))}>
                {"Why?"}
            </button>
        </p>
    }
}

/// The panels that the protocol composes for the node.
fn panels(
    view: &Scene,
    snapshot: &NodeSnapshot,
    before: Option<&NodeSnapshot>,
    lights: Option<&str>,
) -> Html {
    let changed = |place: usize| {
        let old = before.and_then(|before| before.view.panels.get(place));
        old.is_some_and(|old| *old != snapshot.view.panels[place])
    };
    html! {
        for (place, panel) in snapshot.view.panels.iter().enumerate() {
            if changed(place) {
                <div class="news" data-lights={lights.map(str::to_string)}>
                    <PanelView panel={panel.retold(&view.cast)} />
                    <span class="sr">{"changed by the last event"}</span>
                </div>
            } else {
                <div><PanelView panel={panel.retold(&view.cast)} /></div>
            }
        }
    }
}

/// The timers that run, and those that the present event stopped.
fn timers(
    view: &Scene,
    snapshot: &NodeSnapshot,
    before: Option<&NodeSnapshot>,
    lights: Option<&str>,
) -> Html {
    let old = before.map_or(&snapshot.timers[..], |before| &before.timers);
    let named = |timers: &[TimerSnapshot], name: &str| {
        timers.iter().find(|timer| timer.name == name).copied()
    };
    let running = snapshot.timers.iter().map(|timer| (timer.name, Some(*timer)));
    let stopped = old.iter().filter(|timer| named(&snapshot.timers, timer.name).is_none());
    let rows: Vec<_> = running.chain(stopped.map(|timer| (timer.name, None))).collect();
    if rows.is_empty() {
        return Html::default();
    }
    html! {
        <>
            <h3>{"Timers"}</h3>
            <table class="fields">
                <tbody>
                    for (name, timer) in rows {
                        {timer_row(view, name, timer, named(old, name), lights)}
                    }
                </tbody>
            </table>
        </>
    }
}

fn timer_row(
    view: &Scene,
    name: &'static str,
    now: Option<TimerSnapshot>,
    old: Option<TimerSnapshot>,
    lights: Option<&str>,
) -> Html {
    let known = view.info.timers.iter().find(|known| known.id == name);
    let due = |timer: Option<TimerSnapshot>| timer.map(|timer| timer.due_at);
    let changed = due(now) != due(old);
    html! {
        <tr key={name} title={known.map(|known| known.doc)} class={changed.then_some("changed")}
            data-lights={lights.filter(|_| changed).map(str::to_string)}>
            <th scope="row">{describe::words(name)}</th>
            <td>
                {match now {
                    Some(timer) => format!("fires at {}", describe::clock(timer.due_at)),
                    None => "stopped".to_string(),
                }}
                if let Some(old) = old.filter(|_| changed) {
                    {was(describe::clock(old.due_at))}
                }
            </td>
        </tr>
    }
}

fn clocks(view: &Scene, snapshot: &NodeSnapshot) -> Html {
    let mut local = describe::clock(snapshot.clock);
    if snapshot.offset_us != 0 || snapshot.drift_ppm != 0 {
        local += &format!(" ({:+} µs, {:+} ppm)", snapshot.offset_us, snapshot.drift_ppm);
    }
    let counts = view.names.all().zip(&snapshot.vector);
    let vector: Vec<String> =
        counts.map(|(node, count)| format!("{}:{count}", view.teller.name(node))).collect();
    let mut rows = vec![
        ("local clock", html! { local }),
        ("Lamport clock", html! { snapshot.lamport }),
        ("vector clock", html! { vector.join(" ") }),
    ];
    if snapshot.crashes > 0 {
        rows.push(("crashes", html! { snapshot.crashes }));
    }
    table(rows)
}
