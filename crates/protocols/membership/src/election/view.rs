//! Converts servers, messages and the cost of elections for display.

use super::{Election, Msg, Phase, State};
use interleave_blocks::quorum::nodes;
use interleave_model::types::NodeNames;
use interleave_model::view::{
    Count, Field, GraphEdge, MessageView, NodeView, Panel, Pointer, Spot, Tone, Value,
};
use interleave_sim::protocol::Servers;

/// The role of a server, with its letter and tone.
pub(super) fn role(state: &State) -> (&'static str, char, Tone) {
    match state.phase {
        Phase::Quiet if state.leads() => ("leader", 'L', Tone::Leading),
        Phase::Quiet => ("follower", 'F', Tone::Following),
        Phase::Asks | Phase::Waits => ("candidate", 'C', Tone::Trying),
    }
}

pub(super) fn node(protocol: &Election, state: &State, _names: NodeNames) -> NodeView {
    let (role, letter, tone) = role(state);
    let field = |name, value, durable| Field { name, paper: "", value, durable };
    let leader = state.leader.map_or(Value::None, |leader| leader.server.into());
    let mut fields = vec![
        field("number", Value::Int(state.number.into()), true),
        field("leader", leader, false),
        field("elections_sent", state.journal.searching.into(), false),
        field("announcements_sent", state.journal.announcing.into(), false),
    ];
    if protocol.ring {
        fields.push(field("next", state.next.into(), true));
    }
    NodeView {
        role,
        letter,
        tone,
        generation: state.leader.map(|leader| leader.number.into()),
        headline: format!("number {}", state.number),
        fields,
        panels: Vec::new(),
        quorums: Vec::new(),
    }
}

pub(super) fn message(msg: &Msg, names: NodeNames) -> MessageView {
    let (rank, passed) = match *msg {
        Msg::Election | Msg::Answer => (None, None),
        Msg::Coordinator(rank) | Msg::Alive(rank) => (Some(rank), None),
        Msg::Candidate(rank, passed) | Msg::Elected(rank, passed) => (Some(rank), Some(passed)),
    };
    let field = |name, value| Field { name, paper: "", value, durable: false };
    let mut fields = Vec::new();
    if let Some(rank) = rank {
        fields.push(field("number", Value::Int(rank.number.into())));
        fields.push(field("server", rank.server.into()));
    }
    fields.extend(passed.map(|passed| field("passed", Value::Nodes(nodes(passed)))));
    let summary = rank.map_or(String::new(), |rank| {
        format!("number {} of {}", rank.number, names.name(rank.server))
    });
    let generation = rank.map(|rank| rank.number.into());
    MessageView { generation, ..msg.info().view(summary, fields) }
}

/// The ring, if there is one, and what elections have cost.
pub(super) fn picture(protocol: &Election, servers: &Servers<'_, Election>) -> Vec<Panel> {
    let counts = cost(protocol, servers);
    // Next to another run there is room for only one number, which is compared with that run's.
    let first = vec![Count { total: 0, ..counts[0].clone() }];
    let mut panels = vec![
        Panel::Counts { title: "messages of elections", counts },
        Panel::Counts { title: "cost of elections", counts: first },
    ];
    panels.extend(protocol.ring.then(|| ring(servers)));
    panels
}

/// The servers with their numbers, and an arrow from each to the next one.
fn ring(servers: &Servers<'_, Election>) -> Panel {
    let spot = |(state, up): (&std::rc::Rc<State>, &bool)| {
        let name = servers.names.name(state.me);
        let (label, tone) = match up {
            true if state.leads() => (format!("{name}: {}, leads", state.number), Tone::Leading),
            true => (format!("{name}: {}", state.number), Tone::Neutral),
            false => (format!("{name} crashed"), Tone::Down),
        };
        let spot = Spot::new(state.me.0.into(), label).generation(state.number.into());
        let detail = format!("{name} has number {}", state.number);
        spot.detail(detail).tone(tone).of(Pointer::Node(state.me))
    };
    let edge = |(state, up): (&std::rc::Rc<State>, &bool)| GraphEdge {
        from: state.me.0,
        to: state.next.0,
        label: String::new(),
        detail: "sends to".to_string(),
        tone: if *up { Tone::Neutral } else { Tone::Down },
    };
    let all = || servers.states.iter().zip(servers.up);
    Panel::Graph {
        title: "ring",
        nodes: all().map(spot).collect(),
        edges: all().map(edge).filter(|edge| edge.from != edge.to).collect(),
        verdict: "",
    }
}

/// How many messages elections have cost since the start, with the papers' best and worst case.
fn cost(protocol: &Election, servers: &Servers<'_, Election>) -> Vec<Count> {
    let n = u64::from(servers.names.servers);
    let search: u64 = servers.states.iter().map(|state| state.journal.searching).sum();
    let tell: u64 = servers.states.iter().map(|state| state.journal.announcing).sum();
    let (kinds, best, worst) = match protocol.ring {
        true => ("Candidate", 2 * n - 1, n * (n + 1) / 2),
        // All others ask at once, and every pair exchanges a question and an answer.
        false => ("Election and Answer", 0, n * (n - 1)),
    };
    let count = |number, label: String, detail: String, total| Count {
        number,
        label,
        detail,
        total,
        tone: Tone::Neutral,
    };
    vec![
        count(
            search,
            format!("{kinds} messages"),
            format!("one election takes {best} to {worst}"),
            worst.max(search),
        ),
        count(
            tell,
            "messages that announce the winner".to_string(),
            format!("one announcement takes {}", if protocol.ring { n } else { n - 1 }),
            n.max(tell),
        ),
    ]
}
