//! Converts states and messages for the inspector.

use super::proxy::Proxy;
use super::state::{Proposal, Replica, State};
use super::{Msg, Pbft};
use interleave_blocks::logs::{LogRow, aligned};
use interleave_blocks::quorum::nodes;
use interleave_blocks::sessions::Command;
use interleave_model::spec::{KeyValue, Service};
use interleave_model::types::NodeNames;
use interleave_model::view::{
    Cell, Field, MessageView, NodeView, Panel, PanelMark, Quorum, Tone, Value,
};
use interleave_sim::protocol::Servers;

/// The maximum number of cells that are shown of a log: its last ones.
const CELLS_MAX: u64 = 200;

/// A replica's role, with its letter and tone.
pub(super) fn role(pbft: &Pbft, replica: &Replica) -> (&'static str, char, Tone) {
    match (replica.is_active, pbft.primary(replica.view) == replica.me) {
        (false, _) => ("changing", 'V', Tone::Trying),
        (true, true) => ("primary", 'P', Tone::Leading),
        (true, false) => ("backup", 'B', Tone::Following),
    }
}

pub(super) fn node(pbft: &Pbft, state: &State, names: NodeNames) -> NodeView {
    match state {
        State::Replica(replica) => replica_view(pbft, replica, names),
        State::Proxy(proxy) => proxy_view(proxy),
    }
}

fn replica_view(pbft: &Pbft, replica: &Replica, names: NodeNames) -> NodeView {
    let (role, letter, tone) = role(pbft, replica);
    let (last, executed) = (last(replica), replica.log.len());
    let cells = (last.saturating_sub(CELLS_MAX) + 1..=last).map(|at| cell(replica, at, names));
    let marks = vec![PanelMark { index: executed, name: "executed" }];
    let prepared = replica.slots.values().filter(|slot| slot.prepared.is_some()).count();
    NodeView {
        role,
        letter,
        tone,
        generation: Some(replica.view),
        headline: format!("view {}, {}", replica.view, replica.conduct.words()),
        fields: vec![
            stored("view", "v", replica.view),
            stored("conduct", "faulty or not", replica.conduct.id()),
            stored("executed", "last sequence number executed", executed),
            stored("prepared", "requests prepared, not executed", prepared as u64),
            stored("waiting", "requests not executed", replica.pending.len() as u64),
        ],
        panels: vec![
            Panel::Log { title: "log", cells: cells.collect(), marks, durable: true },
            Panel::Table {
                title: "state machine",
                rows: replica.machine.store.rows(),
                durable: true,
            },
        ],
        quorums: Vec::new(),
    }
}

fn proxy_view(proxy: &Proxy) -> NodeView {
    let open = proxy.calls.values().filter(|call| call.accepted.is_none()).count() as u64;
    let latest = proxy.shown.and_then(|client| proxy.calls.get(&client));
    let replies = latest.map_or(0, |call| call.replies.len() as u64);
    NodeView {
        role: "library",
        letter: 'X',
        tone: Tone::Neutral,
        generation: None,
        headline: "compares replies".to_string(),
        fields: vec![
            stored("view", "v", proxy.view),
            stored("waiting", "requests without an answer", open),
            stored("replies", "replies to the latest request", replies),
        ],
        panels: Vec::new(),
        quorums: Vec::new(),
    }
}

/// The quorum that a replica waits for: for a view, or for its first open sequence number.
pub(super) fn awaited(pbft: &Pbft, replica: &Replica) -> Option<Quorum> {
    let (what, members) = if replica.is_active {
        let (proposal, slot) = replica.accepted().next()?;
        match slot.prepared.as_ref() == Some(proposal) {
            true => ("commits", nodes(slot.commits.of(proposal))),
            false => ("agree", nodes(slot.prepares.of(proposal))),
        }
    } else {
        let changes = replica.changes.iter().filter(|(_, change)| change.view == replica.view);
        ("want this view", changes.map(|(&node, _)| node).collect())
    };
    let (what, needed) = (what.to_string(), pbft.quorum());
    Some(Quorum { what, entry: None, members, needed, of: pbft.replicas })
}

/// The last sequence number for which a replica has a request.
pub(super) fn last(replica: &Replica) -> u64 {
    let offered = replica.slots.keys().rfind(|&&sequence| content(replica, sequence).is_some());
    offered.copied().unwrap_or(replica.log.len())
}

/// The request that a replica has for a sequence number, and how far it has got with it.
pub(super) fn content(replica: &Replica, sequence: u64) -> Option<(&Command, &'static str)> {
    if let Some(command) = replica.log.get(sequence.checked_sub(1)?) {
        return Some((command, "executed"));
    }
    let slot = replica.slots.get(&sequence)?;
    // An offer for a view that the replica has not entered does not count yet.
    let offered = match replica.is_active {
        true => slot.offered.as_ref().filter(|it| it.view == replica.view)?,
        false => {
            slot.offered.as_ref().filter(|it| it.view < replica.view).or(slot.prepared.as_ref())?
        }
    };
    let stage = if slot.prepared.as_ref() == Some(offered) { "prepared" } else { "pre-prepared" };
    Some((&offered.command, stage))
}

/// A cell has no view: the views in which replicas execute a request may differ.
fn cell(replica: &Replica, index: u64, names: NodeNames) -> Cell {
    let (label, detail) = match content(replica, index) {
        Some((command, stage)) => (command.short(), format!("{}, {stage}", command.text(names))),
        None => (String::new(), "no request".to_string()),
    };
    let tone = if index <= replica.log.len() { Tone::Settled } else { Tone::Neutral };
    Cell { index, label, detail, generation: 0, tone }
}

/// The logs of all replicas aligned, a column for each sequence number.
pub(super) fn logs(servers: &Servers<'_, Pbft>) -> Panel {
    let names = servers.names;
    let replicas = servers.states.iter().filter_map(|state| state.replica());
    let rows = replicas.zip(servers.up).map(|(replica, &up)| {
        let cell = move |index| content(replica, index).map(|_| cell(replica, index, names));
        LogRow { node: replica.me, up, last: last(replica), cell: Box::new(cell) }
    });
    aligned(&rows.collect::<Vec<_>>(), "executed", names)
}

pub(super) fn message(msg: &Msg, summary: String, names: NodeNames) -> MessageView {
    let view_of = |view: u64| field("view", "v", view);
    let fields = match msg {
        Msg::Submit(request) => vec![
            field("operation", "o", KeyValue::print_op(&request.op)),
            field("number", "t", request.number),
            field("client", "c", request.client),
        ],
        Msg::PrePrepare(proposal) | Msg::Prepare(proposal) | Msg::Commit(proposal) => {
            let Proposal { view, sequence, command } = proposal;
            let request = field("request", "d", command.text(names));
            vec![view_of(*view), field("sequence", "n", *sequence), request]
        }
        Msg::Result { view, client, number, answer } => vec![
            view_of(*view),
            field("number", "t", *number),
            field("client", "c", *client),
            field("answer", "r", KeyValue::print_out(answer)),
        ],
        Msg::ViewChange(change) => vec![
            view_of(change.view),
            field("executed", "n", change.executed.end()),
            field("prepared", "size of P", change.prepared.len() as u64),
        ],
        Msg::NewView(it) => vec![
            view_of(it.view),
            field("changes", "size of V", it.changes.len() as u64),
            field("kept", "size of O", it.kept.len() as u64),
        ],
        Msg::Status { view, is_active, executed, .. } => vec![
            view_of(*view),
            field("active", "view is active", Value::Bool(*is_active)),
            field("executed", "last sequence number executed", *executed),
        ],
        Msg::Committed(executed) => vec![field("last", "last sequence number", executed.end())],
    };
    msg.info().view(summary, fields)
}

fn field(name: &'static str, paper: &'static str, value: impl Into<Value>) -> Field {
    Field { name, paper, value: value.into(), durable: false }
}

fn stored(name: &'static str, paper: &'static str, value: impl Into<Value>) -> Field {
    Field { durable: true, ..field(name, paper, value) }
}
