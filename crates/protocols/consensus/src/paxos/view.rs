//! Converts states and messages for display, and draws the ladder of ballots.

use super::ballot::Ballot;
use super::state::{Phase, Proposal, State, Text};
use super::{Msg, Paxos};
use interleave_blocks::quorum::nodes;
use interleave_model::types::NodeId;
use interleave_model::view::{
    Field, Head, MatrixRow, MessageView, NodeView, Panel, Pointer, Quorum, Spot, Tone, Value,
};
use interleave_sim::protocol::Servers;

/// The maximum number of rungs that are shown: the newest ones.
const RUNGS_MAX: usize = 12;

/// A node.
pub(super) fn node(paxos: &Paxos, state: &State) -> NodeView {
    let (role, letter, tone) = match state.phase {
        Phase::Prepare => ("preparer", 'P', Tone::Trying),
        Phase::Accept => ("proposer", 'P', Tone::Leading),
        Phase::Idle if paxos.roles.accepts(state.me) => ("acceptor", 'A', Tone::Following),
        Phase::Idle if paxos.roles.are_given && paxos.roles.proposes(state.me) => {
            ("idle_proposer", 'P', Tone::Following)
        }
        Phase::Idle if paxos.roles.learns(state.me) => ("learner", 'L', Tone::Settled),
        Phase::Idle => ("spare", 'S', Tone::Neutral),
    };
    let ballot = match state.phase {
        Phase::Idle => state.promised,
        _ => state.ballot,
    };
    NodeView {
        role,
        letter,
        tone,
        generation: (!ballot.is_none()).then(|| ballot.generation()),
        headline: match &state.learned {
            Some(value) => format!("knows {value}"),
            None => format!("ballot {ballot}"),
        },
        fields: fields(paxos, state),
        panels: Vec::new(),
        quorums: quorums(paxos, state),
    }
}

fn quorums(paxos: &Paxos, state: &State) -> Vec<Quorum> {
    let (what, bits, size) = match state.phase {
        Phase::Idle => return Vec::new(),
        Phase::Prepare => ("promises", state.promises, paxos.quorums.phase1),
        // More acceptors may have accepted than the proposer has heard from.
        Phase::Accept => ("confirmations", state.acceptances(state.ballot), paxos.quorums.phase2),
    };
    let what = format!("{what} for ballot {}", state.ballot);
    let (members, needed) = (nodes(bits), paxos.quorum(size));
    vec![Quorum { what, entry: None, members, needed, of: paxos.quorums.acceptors }]
}

fn text(value: Option<&Text>) -> Value {
    value.map_or(Value::None, |value| Value::Text(value.clone()))
}

fn number(ballot: Ballot) -> Value {
    if ballot.is_none() { Value::None } else { Value::text(ballot.to_string()) }
}

fn field(name: &'static str, paper: &'static str, value: Value) -> Field {
    Field { name, paper, value, durable: false }
}

fn fields(paxos: &Paxos, state: &State) -> Vec<Field> {
    let durable = |name, paper, value| Field { name, paper, value, durable: true };
    let accepted = state.accepted.as_ref();
    let active = state.phase != Phase::Idle;
    let ballot = if active { state.ballot } else { Ballot::default() };
    vec![
        durable("promised", "highest prepare request answered", number(state.promised)),
        durable("accepted_ballot", "its number", number(Ballot::of(&state.accepted))),
        durable(
            "accepted_value",
            "highest-numbered proposal accepted",
            text(accepted.map(|proposal| &proposal.value)),
        ),
        durable("round", "highest number tried", Value::Int(i64::from(state.round))),
        field("ballot", "proposal number", number(ballot)),
        field("wish", "value a client proposed", text(state.client_value.as_ref())),
        field("proposed", "value proposed", text(state.proposed.as_ref())),
        field("promises", "responses", Value::Nodes(nodes(state.promises))),
        field("acceptances", "acceptances", Value::Nodes(nodes(state.acceptances(ballot)))),
        field("overtaken", "abandoned", Value::Bool(state.overtaken)),
        field("learned", "chosen value", text(state.learned.as_ref())),
        field("waiting", "requests not yet answered", Value::Int(state.waiting.len() as i64)),
        durable("roles", "agents", Value::text(paxos.roles.words(state.me))),
    ]
}

/// A message.
pub(super) fn message(msg: &Msg) -> MessageView {
    let ballot = match msg {
        Msg::Prepare(ballot) | Msg::Promise { ballot, .. } | Msg::Nack { ballot, .. } => *ballot,
        Msg::Accept(proposal) | Msg::Accepted(proposal) => proposal.ballot,
        Msg::Inquire => Ballot::default(),
    };
    let mut fields = vec![field("ballot", "n", number(ballot))];
    let mut summary = ballot.to_string();
    match msg {
        Msg::Promise { accepted: Some(Proposal { ballot, value }), .. } => {
            summary = format!("{summary}, {value} at {ballot}");
            fields.push(field("accepted_ballot", "its number", number(*ballot)));
            fields.push(field("accepted_value", "accepted proposal", text(Some(value))));
        }
        Msg::Promise { .. } => summary.push_str(", none"),
        Msg::Accept(Proposal { value, .. }) | Msg::Accepted(Proposal { value, .. }) => {
            summary = format!("{summary}, {value}");
            fields.push(field("value", "v", text(Some(value))));
        }
        Msg::Nack { promised, .. } => {
            summary = format!("{summary}, promised {promised}");
            fields.push(field("promised", "greater number", number(*promised)));
        }
        Msg::Inquire => {
            summary = "what is chosen?".to_string();
            fields.clear();
        }
        Msg::Prepare(_) => {}
    }
    MessageView {
        refusal: matches!(msg, Msg::Nack { .. }),
        generation: (!ballot.is_none()).then(|| ballot.generation()),
        ..msg.info().view(summary, fields)
    }
}

/// All ballots, the newest at the top, with each acceptor's promises and accepted values. The
/// ladder reads all acceptors at once, so it shows a choice before any node knows it.
pub(super) fn ladder(paxos: &Paxos, servers: &Servers<'_, Paxos>) -> Panel {
    let mut ballots: Vec<Ballot> = Vec::new();
    for (ballot, _) in servers.states.iter().flat_map(|state| state.journal.0.iter()) {
        if let Err(place) = ballots.binary_search_by(|other| ballot.cmp(other)) {
            ballots.insert(place, *ballot);
        }
    }
    ballots.truncate(RUNGS_MAX);
    let head = |node: NodeId| Head::node(servers.names.name(node), node);
    Panel::Matrix {
        title: "ballots",
        columns: nodes(paxos.roles.acceptors).into_iter().map(head).collect(),
        rows: ballots.into_iter().map(|ballot| rung(paxos, servers, ballot)).collect(),
        durable: true,
    }
}

fn rung(paxos: &Paxos, servers: &Servers<'_, Paxos>, ballot: Ballot) -> MatrixRow {
    let acceptors = nodes(paxos.roles.acceptors);
    // The values that a node has accepted in this ballot, if it has heard of the ballot. With a flaw,
    // there can be several.
    let at = |state: &State| {
        let mut known = state.journal.0.iter().filter(|(other, _)| *other == ballot).peekable();
        known.peek()?;
        Some(Vec::from_iter(known.filter_map(|(_, value)| value.clone())))
    };
    let cells: Vec<Option<Vec<Text>>> =
        acceptors.iter().map(|node| at(&servers.states[node.index()])).collect();
    let values = || cells.iter().flatten().flatten();
    let mut chosen: Vec<Text> = Vec::new();
    for value in values() {
        let count = values().filter(|other| *other == value).count() as u32;
        if count >= paxos.quorums.phase2 && !chosen.contains(value) {
            chosen.push(value.clone());
        }
    }
    let proposer =
        servers.states.iter().find(|it| ballot.node == Some(it.me) || it.claims.used == ballot);
    let proposed = proposer.filter(|it| it.ballot == ballot).and_then(|it| it.proposed.as_ref());
    let label = match proposed.or(values().next()) {
        _ if !chosen.is_empty() => format!("ballot {ballot}: {} chosen", chosen.join(" and ")),
        Some(value) => format!("ballot {ballot}: {value}"),
        None => format!("ballot {ballot}"),
    };
    let spot = |(node, cell): (NodeId, &Option<Vec<Text>>)| {
        let (name, values) = (servers.names.name(node), cell.as_ref()?);
        let (label, detail, tone) = match values.join(", ") {
            _ if values.is_empty() => {
                ("promised".to_string(), format!("{name} promised {ballot}"), Tone::Neutral)
            }
            listed => (
                format!("accepted {listed}"),
                format!("{name} accepted {listed} at {ballot}"),
                match &chosen[..] {
                    [_, _, ..] => Tone::Violated,
                    [value] if values.contains(value) => Tone::Settled,
                    _ => Tone::Leading,
                },
            ),
        };
        let spot = Spot::new(ballot.generation() << 8 | u64::from(node.0), label);
        Some(spot.detail(detail).generation(ballot.generation()).tone(tone).of(Pointer::Node(node)))
    };
    // A plain number does not name its proposer, so its head may lead to an acceptor.
    let witness = proposer.or(servers.states.iter().find(|state| at(state).is_some()));
    MatrixRow {
        head: Head::node(label, witness.map_or(NodeId(0), |state| state.me)),
        spots: acceptors.into_iter().zip(&cells).map(spot).collect(),
        marks: Vec::new(),
    }
}
