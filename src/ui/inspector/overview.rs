//! The overview, while nothing is selected: the protocol, its panels, the stage as text, and a legend.

use yew::prelude::*;

use crate::draw::network::partition;
use crate::player::describe;
use crate::player::form::{FormCommand, Subject};
use crate::player::panes::Dialog;
use crate::player::scene::{LinkPair, Scene, Selection};
use crate::scenario::Document;
use crate::sim::kinds;
use crate::sim::request::Pick;
use crate::sim::session::{Flight, NodeSnapshot};
use crate::ui::components::button::SmallButton;
use crate::ui::components::find_button::find_button;
use crate::ui::panel_view::PanelView;
use crate::ui::state::store::{Command, Store, View, use_store};

/// The maximum number of messages that are listed; the others are only counted.
const LISTED: usize = 40;

/// Properties of [`Overview`].
#[derive(Properties, PartialEq)]
pub struct OverviewProps {
    /// The run.
    pub view: View,
}

/// The overview.
#[component]
pub fn Overview(props: &OverviewProps) -> Html {
    let OverviewProps { view } = props;
    let store = use_store();
    let info = view.info;
    let has_graph = store.read(|player| player.source().scenario.entry.statements.is_none());
    let form = |subject| store.on(Command::Form(FormCommand::Open(subject)));
    let compare = {
        let store = store.clone();
        move |_: MouseEvent| {
            let document = Document::parse(&store.read(|player| player.text()));
            store.send(Command::Rerun(document.beside_flawless().to_string()));
        }
    };
    html! {
        <article class="inspect overview">
            <h2>{info.title}</h2>
            <p class="doc">{info.summary}</p>
            <p class="source">{info.reference}</p>
            if !view.locked {
                <div class="actions">
                    if !view.flaws.is_empty() && view.beside.is_none() && !view.manual {
                        <SmallButton primary={true} onclick={compare}>
                            {"Compare with and without the flaw"}
                        </SmallButton>
                    }
                    <SmallButton onclick={form(Subject::Run)}>{"Change the run…"}</SmallButton>
                    if has_graph {
                        <SmallButton onclick={form(Subject::Network)}>{"Network conditions…"}</SmallButton>
                    }
                    {find_button(&store)}
                    if store.read(|player| player.takes_load()) {
                        <SmallButton onclick={store.on(Command::Dialog(Some(Dialog::Load)))}>
                            {"Measure the load…"}
                        </SmallButton>
                        <SmallButton onclick={store.on(Command::Dialog(Some(Dialog::BreakingPoint)))}>
                            {"Find the breaking point…"}
                        </SmallButton>
                        <SmallButton onclick={store.on(Command::Dialog(Some(Dialog::SingleFaults)))}>
                            {"Try each single fault…"}
                        </SmallButton>
                        <SmallButton onclick={form(Subject::Load)}>{"Ramp or spike…"}</SmallButton>
                    }
                </div>
            }
            if store.page().composed {
                <div class="actions">
                    <SmallButton onclick={store.on(Command::Dialog(Some(Dialog::Request(Pick::SLOWEST))))}>
                        {"Trace the slowest request"}
                    </SmallButton>
                </div>
            }
            if !view.pictures.is_empty() {
                <details class="whole" open=true data-step={view.step.to_string()}>
                    <summary>{"Cluster"}</summary>
                    for panel in view.pictures.iter().cloned() {
                        <PanelView {panel} />
                    }
                </details>
            }
            if has_graph {
                <p class="empty">{"Select a node, a link or a message to see its details."}</p>
            }
            <details class="twin" open=true>
                <summary>{"Stage as text"}</summary>
                {nodes(&store, view)}
                if has_graph {
                    {conditions(view)}
                    {messages(&store, view)}
                }
            </details>
            if has_graph {
                <Legend view={view.clone()} />
            }
        </article>
    }
}

fn nodes(store: &Store, view: &Scene) -> Html {
    html! {
        <table>
            <caption class="sr">{"Nodes"}</caption>
            <thead>
                <tr>
                    for name in ["node", "role", "state", "timers"] {
                        <th scope="col">{name}</th>
                    }
                </tr>
            </thead>
            <tbody>
                for snapshot in &view.nodes {
                    {node(store, view, snapshot)}
                }
            </tbody>
        </table>
    }
}

fn node(store: &Store, view: &Scene, snapshot: &NodeSnapshot) -> Html {
    let role = match snapshot.view.role {
        _ if let Some(downtime) = snapshot.downtime() => downtime.to_string(),
        role if snapshot.paused => format!("{role}, paused"),
        _ if snapshot.client => "client".to_string(),
        role => role.to_string(),
    };
    let timers = snapshot.timers.iter();
    let timers: Vec<String> =
        timers.map(|timer| format!("{} {}", timer.name, describe::clock(timer.due_at))).collect();
    html! {
        <tr key={snapshot.name.clone()} data-node={snapshot.name.clone()}>
            <th scope="row">
                <button type="button" class="link"
                    onclick={store.on(Command::Select(Some(Selection::Node(snapshot.id))))}>
                    {view.teller.name(snapshot.id)}
                </button>
            </th>
            <td>{describe::words(&role)}</td>
            <td>{view.teller.retell(&snapshot.view.headline)}</td>
            <td>{describe::words(&timers.join(", "))}</td>
        </tr>
    }
}

/// Quorums, the sides of a partition, and links that are cut or held.
fn conditions(view: &Scene) -> Html {
    let quorums = view.nodes.iter().flat_map(|snapshot| {
        let of_node =
            |quorum| format!("{}: {}", snapshot.name, describe::gathered(quorum, view.names));
        snapshot.view.quorums.iter().map(of_node)
    });
    let sides = partition::sides(view).map(|sides| partition::names(view.names, &sides));
    let sides = sides.into_iter().flatten().enumerate();
    let sides = sides.map(|(place, names)| format!("side {}: {names}", place + 1));
    let links = view.links.iter().filter_map(|link| broken_link(view, link));
    let lines: Vec<String> = quorums.chain(sides).chain(links).collect();
    if lines.is_empty() {
        return Html::default();
    }
    html! {
        <ul class="plain">
            for line in lines {
                <li>{view.teller.retell(&line)}</li>
            }
        </ul>
    }
}

/// Describes a link that is cut or held: `n1 – n3: cut both ways`.
fn broken_link(view: &Scene, link: &LinkPair) -> Option<String> {
    let (a, b) = (view.name(link.a), view.name(link.b));
    let ways = |there: bool, back: bool, state: &str| match (there, back) {
        (true, true) => Some(format!("{state} both ways")),
        (true, false) => Some(format!("{state} from {a} to {b}")),
        (false, true) => Some(format!("{state} from {b} to {a}")),
        (false, false) => None,
    };
    let cut = ways(link.there.cut, link.back.cut, "cut");
    let held = ways(link.there.held, link.back.held, "held");
    let states: Vec<String> = cut.into_iter().chain(held).collect();
    (!states.is_empty()).then(|| format!("{a} – {b}: {}", states.join(", ")))
}

fn messages(store: &Store, view: &Scene) -> Html {
    let kind = |flight: &Flight| {
        let is_named = flight.kind == kinds::NAMED;
        let content =
            is_named.then(|| store.read(|run| run.session().message(flight.name))).flatten();
        content.as_ref().map_or(flight.kind, |it| kinds::named(it.kind, &it.summary).0).to_string()
    };
    let count = match view.in_flight {
        0 => "No messages in flight".to_string(),
        1 => "1 message in flight".to_string(),
        count => format!("{count} messages in flight"),
    };
    html! {
        <>
            <h3>{count}</h3>
            <ul class="plain flights">
                for flight in view.flights.iter().take(LISTED) {
                    <li key={flight.name.text(view.names)}>
                        <button type="button" class="link" onclick={store.on(
                            Command::Select(Some(Selection::Message(flight.name))))}>
                            {format!("{} {} → {}", kind(flight), view.teller.name(flight.name.from),
                                view.teller.name(flight.to))}
                        </button>
                        <span class="num">
                            {match flight.due_at {
                                _ if flight.is_queued(view.now) => "queued".to_string(),
                                Some(due) if !flight.held => describe::clock(due),
                                _ => "waits".to_string(),
                            }}
                        </span>
                    </li>
                }
            </ul>
        </>
    }
}

#[derive(Properties)]
struct LegendProps {
    view: View,
}

impl PartialEq for LegendProps {
    /// The legend is the same for all positions of a run.
    fn eq(&self, other: &LegendProps) -> bool {
        std::ptr::eq(self.view.info, other.view.info) && self.view.names == other.view.names
    }
}

/// The protocol's roles, messages and timers.
#[component]
fn Legend(props: &LegendProps) -> Html {
    let LegendProps { view } = props;
    let info = view.info;
    let mut messages: Vec<(&str, &str)> =
        info.messages.iter().map(|kind| (kind.id, kind.doc)).collect();
    if view.names.clients > 0 {
        messages.push(("Request", "The request of a client."));
        messages.push(("Reply", "The answer to a client."));
    }
    html! {
        <>
            <h3>{"Nodes"}</h3>
            <dl class="legend">
                for role in info.roles {
                    <dt>{describe::words(role.id)}</dt>
                    <dd>{role.doc}</dd>
                }
            </dl>
            <h3>{"Messages"}</h3>
            <dl class="legend">
                for (id, doc) in messages {
                    <dt>{id}</dt>
                    <dd>{doc}</dd>
                }
            </dl>
            if !info.timers.is_empty() {
                <h3>{"Timers"}</h3>
                <dl class="legend">
                    for timer in info.timers {
                        <dt>{describe::words(timer.id)}</dt>
                        <dd>{timer.doc}</dd>
                    }
                </dl>
            }
        </>
    }
}
