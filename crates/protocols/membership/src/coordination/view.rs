//! Converts the service, its clients and the queue of nodes for display.

use super::client::{Client, Step};
use super::service::ServiceState;
use super::{Coordination, Msg, SERVICE, State};
use interleave_model::types::{NodeId, NodeNames};
use interleave_model::view::{
    Count, Field, GraphEdge, MessageView, NodeView, Panel, Pointer, Spot, Tone, Value,
};
use interleave_sim::protocol::Servers;

fn field(name: &'static str, value: Value, durable: bool) -> Field {
    Field { name, paper: "", value, durable }
}

fn number(value: u64) -> Value {
    Value::Int(value as i64)
}

pub(super) fn node(state: &State, names: NodeNames) -> NodeView {
    match state {
        State::ServiceState(keeper) => service(keeper, names),
        State::Client(client) => one_client(client),
    }
}

fn service(keeper: &ServiceState, names: NodeNames) -> NodeView {
    let owner = |session: u64| {
        let session = keeper.sessions.iter().find(|known| known.id == session);
        session.map_or("session ended".to_string(), |session| names.name(session.client))
    };
    let rows = keeper.nodes.iter().map(|node| (node.number.to_string(), owner(node.session)));
    let clients = keeper.sessions.iter().map(|session| session.client).collect();
    NodeView {
        role: "service",
        letter: 'Z',
        tone: Tone::Neutral,
        generation: None,
        headline: format!("{} nodes", keeper.nodes.len()),
        fields: vec![
            field("nodes", number(keeper.nodes.len() as u64), true),
            field("sessions", Value::Nodes(clients), true),
            field(
                "watches",
                number(keeper.watches.iter().filter(|it| !it.fired).count() as u64),
                true,
            ),
            field("woken", number(keeper.journal.latest), false),
        ],
        panels: vec![Panel::Table { title: "nodes", rows: rows.collect(), durable: true }],
        quorums: Vec::new(),
    }
}

/// The role of a client, with its letter and tone.
pub(super) fn role(client: &Client) -> (&'static str, char, Tone) {
    match client.step {
        Step::Leads => ("leader", 'L', Tone::Leading),
        Step::Waits(_) => ("waiter", 'W', Tone::Following),
        _ => ("asking", 'A', Tone::Trying),
    }
}

fn one_client(client: &Client) -> NodeView {
    let (role, letter, tone) = role(client);
    let watches = match client.step {
        Step::Waits(node) => number(node),
        _ => Value::None,
    };
    let node = (client.node > 0).then_some(client.node);
    NodeView {
        role,
        letter,
        tone,
        generation: node,
        headline: node.map_or("no node".to_string(), |node| format!("node {node}")),
        fields: vec![
            field("node", node.map_or(Value::None, number), false),
            field("watches", watches, false),
            field("session", client.session.map_or(Value::None, number), false),
        ],
        panels: Vec::new(),
        quorums: Vec::new(),
    }
}

pub(super) fn message(msg: &Msg) -> MessageView {
    let (name, value) = match msg {
        Msg::Connect(life) => ("life", Some(*life)),
        Msg::Connected(_, session)
        | Msg::Ping(session)
        | Msg::Pong(session)
        | Msg::Expired(session) => ("session", Some(*session)),
        Msg::Create(_) => ("node", None),
        Msg::Children(_) => ("nodes", None),
        Msg::Nodes(_, nodes) => ("nodes", Some(nodes.len() as u64)),
        Msg::Created(_, node)
        | Msg::Exists(_, node)
        | Msg::Found(_, node, _)
        | Msg::Delete(_, node)
        | Msg::Deleted(_, node)
        | Msg::Event(_, node) => ("node", Some(*node)),
    };
    let refusal = matches!(msg, Msg::Expired(_) | Msg::Found(_, _, false));
    let summary = value.map_or(String::new(), |value| format!("{name} {value}"));
    let mut fields = Vec::new();
    fields.extend(value.map(|value| field(name, number(value), false)));
    if let Msg::Found(_, _, exists) = msg {
        fields.push(field("exists", Value::Bool(*exists), false));
    }
    MessageView { refusal, ..msg.info().view(summary, fields) }
}

/// With more nodes in the queue only their owners are written.
const NUMBERED_MAX: usize = 5;
/// With more waiting clients the arrows have no labels.
const LABELLED_MAX: usize = 3;

/// The nodes in the order of their numbers, with an arrow from each client to the node that it
/// waits for, even if that is deleted, and the number of clients that the latest change has
/// notified.
pub(super) fn picture(servers: &Servers<'_, Coordination>) -> Vec<Panel> {
    let State::ServiceState(keeper) = &*servers.states[SERVICE.index()] else { return Vec::new() };
    let owner = |session: u64| {
        let session = keeper.sessions.iter().find(|known| known.id == session)?;
        Some(session.client)
    };
    let leads = |client: Option<NodeId>| {
        let state = client.and_then(|client| servers.states.get(client.index()));
        matches!(state.map(|state| &**state), Some(State::Client(it)) if it.step == Step::Leads)
    };
    let woken =
        |session: u64| keeper.watches.iter().any(|watch| watch.session == session && watch.fired);
    let numbered = keeper.nodes.len() <= NUMBERED_MAX;
    let spot = |node: &super::Ephemeral| {
        let client = owner(node.session);
        let name = client.map_or("no client".to_string(), |client| servers.names.name(client));
        let (tone, role) = match leads(client) {
            true => (Tone::Leading, ", which leads"),
            false if woken(node.session) => (Tone::Trying, ", which is woken"),
            false => (Tone::Neutral, ""),
        };
        let label = match tone {
            Tone::Trying => format!("{name} woken"),
            _ if numbered && client.is_none() => format!("node {} stays", node.number),
            _ if numbered => format!("{}: {name}", node.number),
            _ => name.clone(),
        };
        let spot = Spot::new(node.number, label)
            .detail(format!("node {} of {name}{role}", node.number))
            .generation(node.number)
            .tone(tone);
        Spot { of: client.map(Pointer::Node), ..spot }
    };
    // The node of each client that waits, and the node for which it waits.
    let waits = servers.states.iter().filter_map(|state| match &**state {
        State::Client(Client { step: Step::Waits(node), node: own, session, .. }) => {
            (!session.is_some_and(woken)).then_some((*own, *node))
        }
        _ => None,
    });
    let waits: Vec<(u64, u64)> = waits.collect();
    let mut nodes: Vec<Spot> = keeper.nodes.iter().map(spot).collect();
    for (_, node) in &waits {
        if !nodes.iter().any(|spot| spot.id == *node) {
            let gone = Spot::new(*node, format!("node {node}: deleted"));
            nodes.push(gone.detail(format!("node {node}, which is deleted")).tone(Tone::Suspect));
        }
    }
    let place =
        |number: u64| nodes.iter().position(|spot| spot.id == number).map(|place| place as u32);
    let edge = |(own, node): &(u64, u64)| {
        let (from, to) = (place(*own)?, place(*node)?);
        let detail = "waits for".to_string();
        let label = if waits.len() > LABELLED_MAX { String::new() } else { detail.clone() };
        (from != to).then_some(GraphEdge { from, to, label, detail, tone: Tone::Neutral })
    };
    let edges = waits.iter().filter_map(edge).collect();
    let others = u64::from(servers.names.servers).saturating_sub(2);
    vec![
        Panel::Graph { title: "queue of nodes", nodes, edges, verdict: "" },
        Panel::Counts {
            title: "clients woken",
            counts: vec![Count {
                number: keeper.journal.latest,
                label: "clients woken by the latest change".to_string(),
                detail: match keeper.journal.deletions {
                    0 | 1 => String::new(),
                    changes => format!("{} by {changes} changes in all", keeper.journal.all),
                },
                total: others.max(1),
                tone: Tone::Neutral,
            }],
        },
    ]
}
