//! Converts servers, messages and copies for display.

use std::rc::Rc;

use super::log::Entry;
use super::state::{Role, State};
use super::{Msg, PrimaryReplica, Ship};
use interleave_blocks::logs::{LogRow, aligned};
use interleave_blocks::quorum::{majority, nodes};
use interleave_model::spec::Service;
use interleave_model::types::{NodeId, NodeNames};
use interleave_model::view::{
    Cell, Field, Head, MatrixRow, MessageView, NodeView, Panel, PanelMark, Pointer, Quorum, Spot,
    Tone, Value,
};
use interleave_sim::protocol::Servers;

/// The maximum number of cells that are shown of a log: its last ones.
const CELLS_MAX: u64 = 200;
/// The maximum number of keys whose copies are compared: the last ones.
const KEYS_MAX: usize = 6;

/// A server.
pub(super) fn node(engine: &PrimaryReplica, state: &State, names: NodeNames) -> NodeView {
    let (role, letter, tone) = match state.role {
        Role::Primary => ("primary", 'P', Tone::Leading),
        Role::Candidate => ("candidate", 'C', Tone::Trying),
        Role::Replica => ("replica", 'R', Tone::Following),
    };
    let last = state.log.len();
    let first = last.saturating_sub(CELLS_MAX);
    let cells = (first + 1..=last).filter_map(|number| cell(state, number, names));
    NodeView {
        role,
        letter,
        tone,
        generation: Some(state.epoch),
        headline: format!("epoch {}", state.epoch),
        fields: fields(state),
        panels: vec![
            Panel::Log {
                title: "log",
                cells: cells.collect(),
                marks: vec![PanelMark { index: state.applied, name: "applied" }],
                durable: true,
            },
            Panel::Table { title: "data", rows: state.machine.store.rows(), durable: true },
        ],
        quorums: quorum(engine, state).into_iter().collect(),
    }
}

fn fields(state: &State) -> Vec<Field> {
    let field = |name, paper, value, durable| Field { name, paper, value, durable };
    let confirmed =
        state.peers.iter().zip(0..).map(|(peer, node)| (NodeId(node), peer.confirmed as i64));
    let confirmed = confirmed.filter(|(node, _)| *node != state.me).collect();
    vec![
        field("epoch", "epoch", state.epoch.into(), true),
        field("entries", "entries of the log", state.log.len().into(), true),
        field("applied", "entries that have taken effect", state.applied.into(), true),
        field("primary", "primary", state.primary.map_or(Value::None, Value::Node), false),
        field("confirmed", "entries that each replica confirmed", Value::PerNode(confirmed), false),
        field(
            "open_writes",
            "writes not yet answered",
            (state.requests.waiting.len() as u64).into(),
            false,
        ),
        field("waiting_reads", "waiting reads", (state.reads.len() as u64).into(), false),
    ]
}

/// The servers that have agreed to a candidate or confirmed the last entry, until there are enough.
fn quorum(engine: &PrimaryReplica, state: &State) -> Option<Quorum> {
    if state.role == Role::Candidate {
        return Some(Quorum {
            what: "no majority yet".to_string(),
            entry: None,
            members: nodes(state.agreed),
            needed: majority(engine.servers),
            of: engine.servers,
        });
    }
    let last = state.log.len();
    if !state.is_primary() || engine.copies == 0 || last <= state.applied {
        return None;
    }
    let has = |(peer, node): (&super::state::Peer, u32)| {
        (node == state.me.0 || peer.confirmed >= last).then_some(NodeId(node))
    };
    Some(Quorum {
        what: format!("entry {last}"),
        entry: Some(last),
        members: state.peers.iter().zip(0..).filter_map(has).collect(),
        needed: engine.copies + 1,
        of: engine.servers,
    })
}

fn cell(state: &State, number: u64, names: NodeNames) -> Option<Cell> {
    let Entry { epoch, command } = state.log.get(number)?;
    let (label, mut detail) = command.cell(false, names);
    detail.push_str(&format!(", epoch {epoch}"));
    let tone = if number <= state.applied { Tone::Settled } else { Tone::Neutral };
    Some(Cell { index: number, label, detail, generation: *epoch, tone })
}

/// All logs, and the data of each server.
pub(super) fn picture(servers: &Servers<'_, PrimaryReplica>) -> Vec<Panel> {
    let row = |(state, up): (&Rc<State>, &bool)| {
        let (node, last, state) = (state.me, state.log.len(), state.clone());
        let names = servers.names;
        let cell = Box::new(move |number| cell(&state, number, names));
        LogRow { node, up: *up, last, cell }
    };
    let rows: Vec<LogRow<'_>> = servers.states.iter().zip(servers.up).map(row).collect();
    vec![aligned(&rows, "acknowledged", servers.names), copies(servers)]
}

/// The value that each server has for each key, and whether it is that of the latest primary.
fn copies(servers: &Servers<'_, PrimaryReplica>) -> Panel {
    let primaries = servers.states.iter().filter(|state| state.is_primary());
    let newest = primaries.max_by_key(|state| state.epoch);
    let mut keys: Vec<String> = Vec::new();
    for state in servers.states {
        for (key, _) in state.machine.store.rows() {
            if let Err(place) = keys.binary_search(&key) {
                keys.insert(place, key);
            }
        }
    }
    keys.drain(..keys.len().saturating_sub(KEYS_MAX));
    let spot = |state: &State, (key, place): (&String, u64)| {
        let value = state.machine.store.get(key);
        let label = value.unwrap_or("absent");
        let latest = newest.is_none_or(|newest| newest.machine.store.get(key) == value);
        let (tone, detail) = match latest {
            true => (Tone::Neutral, format!("{key} = {label}")),
            false => (Tone::Suspect, format!("{key} = {label}, not what the primary has")),
        };
        let spot = Spot::new(u64::from(state.me.0) << 32 | place, label).detail(detail);
        Some(spot.tone(tone).of(Pointer::Node(state.me)))
    };
    let row = |(state, up): (&Rc<State>, &bool)| {
        let name = servers.names.name(state.me);
        MatrixRow {
            head: Head::node(if *up { name } else { format!("{name} crashed") }, state.me),
            spots: keys.iter().zip(0..).map(|key| spot(state, key)).collect(),
            marks: Vec::new(),
        }
    };
    Panel::Matrix {
        title: "what a read finds",
        columns: keys.iter().map(Head::new).collect(),
        rows: servers.states.iter().zip(servers.up).map(row).collect(),
        durable: true,
    }
}

/// A message.
pub(super) fn message(msg: &Msg, names: NodeNames) -> MessageView {
    let field = |name, paper, value| Field { name, paper, value, durable: false };
    let count = |entries: usize| match entries {
        1 => "1 entry".to_string(),
        entries => format!("{entries} entries"),
    };
    let (epoch, summary, mut fields) = match msg {
        Msg::Ship(Ship { epoch, after, entries, applied }) => {
            let texts: Vec<String> =
                entries.iter().map(|entry| entry.command.text(names)).collect();
            let summary = match entries.len() as u64 {
                0 => "heartbeat".to_string(),
                1 => format!("entry {}: {}", after.0 + 1, texts[0]),
                count => format!("entries {} to {}", after.0 + 1, after.0 + count),
            };
            let listed = if texts.is_empty() { Value::None } else { texts.join(", ").into() };
            let fields = vec![
                field("after", "number of the entry before", after.0.into()),
                field("entries", "entries", listed),
                field("applied", "entries that may take effect", (*applied).into()),
            ];
            (epoch, summary, fields)
        }
        Msg::Confirm { epoch, upto } => {
            let fields = vec![field("upto", "number of the last entry", (*upto).into())];
            (epoch, format!("has entries up to {upto}"), fields)
        }
        Msg::Diverged { epoch, ends, .. } => {
            let last = ends.last().map_or(0, |end| end.1);
            let fields = vec![field("last", "number of the last entry", last.into())];
            (epoch, format!("own log ends at {last}"), fields)
        }
        Msg::TakeOver { epoch, position } => {
            let fields = vec![field("entries", "entries of its log", position.1.into())];
            (epoch, format!("primary of epoch {epoch}?"), fields)
        }
        Msg::Agree { epoch, more } => {
            let more = more.as_ref().map(|more| count(more.log.len() as usize));
            let summary = match &more {
                Some(more) => format!("agrees, and sends its log of {more}"),
                None => "agrees".to_string(),
            };
            let fields =
                vec![field("log", "more recent log", more.map_or(Value::None, Value::from))];
            (epoch, summary, fields)
        }
        Msg::Outdated { epoch } => (epoch, format!("epoch {epoch} has begun"), Vec::new()),
    };
    fields.insert(0, field("epoch", "epoch", (*epoch).into()));
    let refusal = matches!(msg, Msg::Diverged { .. } | Msg::Outdated { .. });
    MessageView { refusal, generation: Some(*epoch), ..msg.info().view(summary, fields) }
}
