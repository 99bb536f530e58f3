//! Converts states and messages for the inspector.

use std::rc::Rc;

use super::history::History;
use super::state::{Phase, Role, State};
use super::{AckEpoch, Msg, Vote, Zab};
use interleave_blocks::logs::{LogRow, aligned};
use interleave_blocks::quorum::{majority, nodes};
use interleave_model::spec::{KeyValue, Service};
use interleave_model::types::NodeNames;
use interleave_model::view::{
    Cell, Field, MessageView, NodeView, Panel, PanelMark, Quorum, Tone, Value,
};
use interleave_sim::protocol::Servers;

/// The maximum number of transactions that are shown of a history: its last ones.
const CELLS_MAX: u64 = 200;

/// A server's role, with its letter and tone.
pub(super) fn role(state: &State) -> (&'static str, char, Tone) {
    match state.role {
        Role::Looking(_) => ("looking", '?', Tone::Neutral),
        Role::Following(_) => ("follower", 'F', Tone::Following),
        Role::Leading(_) if state.is_established() => ("leader", 'L', Tone::Leading),
        Role::Leading(_) => ("elected", 'E', Tone::Trying),
    }
}

pub(super) fn node(zab: &Zab, state: &State, names: NodeNames) -> NodeView {
    let (role, letter, tone) = role(state);
    let last = state.history.len();
    let cells = (last.saturating_sub(CELLS_MAX) + 1..=last).filter_map(|at| cell(state, at, names));
    let marks = vec![PanelMark { index: state.delivered.min(last), name: "delivered" }];
    NodeView {
        role,
        letter,
        tone,
        generation: Some(state.current_epoch),
        headline: format!("epoch {}", state.current_epoch),
        fields: fields(state),
        panels: vec![
            Panel::Log { title: "history", cells: cells.collect(), marks, durable: true },
            Panel::Table {
                title: "state machine",
                rows: state.machine.store.rows(),
                durable: false,
            },
        ],
        quorums: quorum(zab, state).into_iter().collect(),
    }
}

fn fields(state: &State) -> Vec<Field> {
    let durable = |name, paper, value| Field { name, paper, value, durable: true };
    let phase = match state.phase() {
        None => "election",
        Some(Phase::Discovery) => "discovery",
        Some(Phase::Synchronization) => "synchronization",
        Some(Phase::Broadcast) => "broadcast",
    };
    vec![
        durable("accepted_epoch", "f.p", state.accepted_epoch.into()),
        durable("current_epoch", "f.a", state.current_epoch.into()),
        durable("last_zxid", "f.zxid", state.history.last().into()),
        field("phase", "phase", phase),
        field("round", "logical clock of the election", state.round),
        field("vote", "proposed leader", state.vote.id),
        field("leader", "prospective leader", state.leader().map_or(Value::None, Value::Node)),
        field("delivered", "transactions delivered", state.delivered),
    ]
}

/// The answers that a leader waits for.
fn quorum(zab: &Zab, state: &State) -> Option<Quorum> {
    let Role::Leading(leader) = &state.role else { return None };
    let (what, entry, members) = match leader.phase {
        Phase::Discovery => ("promises".to_string(), None, leader.promises),
        Phase::Synchronization => ("histories".to_string(), None, leader.holders(state.me, 0)),
        Phase::Broadcast => {
            let zxid = state.history.0.get(state.delivered)?.zxid;
            let holders = leader.holders(state.me, zxid.counter);
            (format!("copies of {zxid}"), Some(state.delivered + 1), holders)
        }
    };
    let (members, needed) = (nodes(members), majority(zab.servers));
    Some(Quorum { what, entry, members, needed, of: zab.servers })
}

fn cell(state: &State, index: u64, names: NodeNames) -> Option<Cell> {
    let transaction = state.history.0.get(index.checked_sub(1)?)?;
    let (op, client) = (KeyValue::print_op(&transaction.request.op), transaction.request.client);
    Some(Cell {
        index,
        label: transaction.short(),
        detail: format!("{transaction}, the result of {op} ({})", names.name(client)),
        generation: transaction.zxid.epoch,
        tone: if index <= state.settled() { Tone::Settled } else { Tone::Neutral },
    })
}

/// All histories aligned, a column for each position.
pub(super) fn logs(servers: &Servers<'_, Zab>) -> Panel {
    let names = servers.names;
    let row = |(state, up): (&Rc<State>, &bool)| {
        let (state, node, last) = (state.clone(), state.me, state.history.len());
        LogRow { node, up: *up, last, cell: Box::new(move |index| cell(&state, index, names)) }
    };
    let rows: Vec<LogRow<'_>> = servers.states.iter().zip(servers.up).map(row).collect();
    aligned(&rows, "committed", names)
}

pub(super) fn message(msg: &Msg, summary: String) -> MessageView {
    let epoch_of = |epoch: &u64| field("epoch", "e′", *epoch);
    let end_of = |history: &History| field("last_zxid", "end of the history", history.last());
    let fields = match msg {
        Msg::Vote(Vote { round, candidate, .. }) => vec![
            field("round", "electionEpoch", *round),
            field("candidate", "leader", candidate.id),
            field("current_epoch", "peerEpoch", candidate.epoch),
            field("last_zxid", "zxid", candidate.zxid),
        ],
        Msg::FollowerInfo { accepted_epoch } => {
            vec![field("accepted_epoch", "f.p", *accepted_epoch)]
        }
        Msg::NewEpoch { epoch, .. } => vec![epoch_of(epoch)],
        Msg::AckEpoch(AckEpoch { epoch, is_promise, current_epoch, history, .. }) => vec![
            epoch_of(epoch),
            field("promise", "first answer to this epoch", if *is_promise { "yes" } else { "no" }),
            field("current_epoch", "f.a", *current_epoch),
            end_of(history),
        ],
        Msg::NewLeader { epoch, history, .. } => vec![epoch_of(epoch), end_of(history)],
        Msg::Propose(transaction) => {
            vec![field("zxid", "z", transaction.zxid), field("change", "v", transaction.short())]
        }
        Msg::AckLeader { stored } | Msg::Ack { stored, .. } | Msg::Pong { stored } => {
            vec![field("stored", "z", *stored)]
        }
        Msg::UpToDate { committed } | Msg::Commit { committed } | Msg::Ping { committed } => {
            vec![field("committed", "z", *committed)]
        }
    };
    msg.info().view(summary, fields)
}

fn field(name: &'static str, paper: &'static str, value: impl Into<Value>) -> Field {
    Field { name, paper, value: value.into(), durable: false }
}
