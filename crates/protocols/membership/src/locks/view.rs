//! Converts the lock service, the storage and the workers for display.

use super::service::LockService;
use super::storage::{Entry, Storage};
use super::worker::{Task, Worker};
use super::{Locks, Msg, STORAGE, State};
use interleave_model::types::NodeNames;
use interleave_model::view::{
    Cell, ChainRow, Field, Head, MessageView, NodeView, Panel, Pointer, Spot, Tone, Value,
};
use interleave_sim::protocol::Servers;

/// How many writes are shown on the stage.
const WRITES_MAX: usize = 8;

pub(super) fn node(state: &State, names: NodeNames) -> NodeView {
    match state {
        State::Service(service) => lock_service(service),
        State::Storage(storage) => file(storage, names),
        State::Worker(worker) => one_worker(worker),
    }
}

fn field(name: &'static str, value: Value, durable: bool) -> Field {
    Field { name, paper: "", value, durable }
}

fn number(value: u64) -> Value {
    Value::Int(value as i64)
}

fn lock_service(service: &LockService) -> NodeView {
    let LockService { token, lease, queue, .. } = service;
    NodeView {
        role: "service",
        letter: 'L',
        tone: Tone::Neutral,
        generation: lease.map(|lease| lease.token),
        headline: match lease {
            Some(lease) => format!("token {}", lease.token),
            None => "lock is free".to_string(),
        },
        fields: vec![
            field("token", number(*token), true),
            field("holder", lease.map_or(Value::None, |lease| lease.holder.into()), true),
            field("until", lease.map_or(Value::None, |it| Value::Duration(it.until)), true),
            field("queue", Value::Nodes(queue.iter().map(|(worker, _)| *worker).collect()), false),
        ],
        panels: Vec::new(),
        quorums: Vec::new(),
    }
}

fn file(storage: &Storage, names: NodeNames) -> NodeView {
    let cell = |entry: &Entry| Cell {
        index: entry.number,
        label: entry.value.to_string(),
        detail: describe(entry, names),
        generation: entry.token,
        tone: tone(entry),
    };
    NodeView {
        role: "storage",
        letter: 'S',
        tone: Tone::Neutral,
        generation: Some(storage.seen).filter(|seen| *seen > 0),
        headline: format!("value {}", storage.value),
        fields: vec![
            field("value", number(storage.value), true),
            field("writes", number(storage.writes), true),
            field("seen", number(storage.seen), true),
        ],
        panels: vec![Panel::Log {
            title: "writes",
            cells: storage.journal.iter().map(cell).collect(),
            marks: Vec::new(),
            durable: true,
        }],
        quorums: Vec::new(),
    }
}

fn one_worker(worker: &Worker) -> NodeView {
    let (role, letter, tone) = match worker.task {
        Task::Rests => ("worker", 'W', Tone::Following),
        Task::Waits => ("waiter", 'A', Tone::Trying),
        _ => ("holder", 'H', Tone::Leading),
    };
    let token = worker.token();
    let headline = match worker.task {
        Task::Rests => format!("{} updates", worker.done),
        Task::Waits => "waits for the lock".to_string(),
        Task::Reads(_) => "reads".to_string(),
        Task::Works(_, value) => format!("has read {value}"),
        Task::Writes(_, value) => format!("writes {value}"),
    };
    NodeView {
        role,
        letter,
        tone,
        generation: token,
        headline,
        fields: vec![
            field("token", token.map_or(Value::None, number), false),
            field("until", token.map_or(Value::None, |_| Value::Duration(worker.until)), false),
            field("done", number(worker.done), false),
            field("update", number(worker.update), true),
        ],
        panels: Vec::new(),
        quorums: Vec::new(),
    }
}

fn tone(entry: &Entry) -> Tone {
    match (entry.accepted, entry.lost) {
        (true, false) => Tone::Settled,
        (true, true) => Tone::Violated,
        (false, _) => Tone::Suspect,
    }
}

fn describe(entry: &Entry, names: NodeNames) -> String {
    let Entry { worker, token, value, accepted, lost, .. } = *entry;
    let result = match (accepted, lost) {
        (true, false) => "written",
        (true, true) => "written, and overwrites an update that it has not seen",
        (false, _) => "refused",
    };
    format!("{} with token {token}, value {value}: {result}", names.name(worker))
}

pub(super) fn message(msg: &Msg) -> MessageView {
    let (token, rest) = match *msg {
        Msg::Acquire(update) => (None, Some(("update", update))),
        Msg::Granted(update, token, _) => (Some(token), Some(("update", update))),
        Msg::Release(token) | Msg::Read(token) | Msg::Written(token) => (Some(token), None),
        Msg::Content(token, value) | Msg::Write(token, value) => {
            (Some(token), Some(("value", value)))
        }
        Msg::Refused(token, seen) => (Some(token), Some(("seen", seen))),
    };
    let token_field = token.map(|token| ("token", token));
    let all: Vec<(&'static str, u64)> = token_field.into_iter().chain(rest).collect();
    let mut fields: Vec<Field> =
        all.iter().map(|(name, value)| field(name, number(*value), false)).collect();
    if let Msg::Granted(_, _, lease) = msg {
        fields.push(field("lease", Value::Duration(*lease), false));
    }
    // The number of an update only tells answers apart.
    let told = all.iter().filter(|(name, _)| *name != "update");
    let summary: Vec<String> = told.map(|(name, value)| format!("{name} {value}")).collect();
    let refusal = matches!(msg, Msg::Refused(..));
    MessageView { refusal, generation: token, ..msg.info().view(summary.join(", "), fields) }
}

/// The latest writes, with their tokens.
pub(super) fn picture(servers: &Servers<'_, Locks>) -> Vec<Panel> {
    let State::Storage(storage) = &*servers.states[STORAGE.index()] else { return Vec::new() };
    let entries = &storage.journal;
    let last = &entries[entries.len().saturating_sub(WRITES_MAX)..];
    let spot = |entry: &Entry| {
        let name = servers.names.name(entry.worker);
        let label = match entry.accepted {
            true => format!("{name}: {}", entry.value),
            false => format!("{name}: refused"),
        };
        Spot::new(entry.number, label)
            .tag(entry.token.to_string())
            .detail(describe(entry, servers.names))
            .generation(entry.token)
            .tone(tone(entry))
            .of(Pointer::Node(entry.worker))
    };
    let head = Head::node(servers.names.name(STORAGE), STORAGE);
    let row = ChainRow { head, spots: last.iter().map(spot).collect(), joint: "then" };
    vec![Panel::Chain { title: "writes at the storage", rows: vec![row], durable: true }]
}
