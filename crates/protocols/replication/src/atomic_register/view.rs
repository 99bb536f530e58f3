//! Converts servers, messages and copies for display.

use std::rc::Rc;

use super::{AtomicRegister, Copy, Msg, State, Version, show};
use interleave_blocks::quorum::{majority, nodes};
use interleave_model::types::{NodeId, NodeNames};
use interleave_model::view::{
    Field, Head, MatrixRow, MessageView, NodeView, Panel, Pointer, Quorum, Spot, Tone, Value,
    dotted,
};
use interleave_sim::protocol::Servers;

/// The maximum number of keys in the picture of all copies.
const KEYS_MAX: usize = 6;

/// The colour of a version: the same on every server.
fn generation((number, server): Version) -> u64 {
    dotted(number, u64::from(server) + 1)
}

fn text(value: Option<&Rc<str>>) -> &str {
    value.map_or("absent", |value| value)
}

/// A server with its current operation.
pub(super) fn node(engine: &AtomicRegister, state: &State, names: NodeNames) -> NodeView {
    let field = |name, paper, value, durable| Field { name, paper, value, durable };
    let operation = state.running.first();
    let headline = operation.map(|operation| {
        let client = names.name(operation.client);
        match operation.write {
            Some(_) => format!("writes for {client}"),
            None => format!("reads for {client}"),
        }
    });
    let quorum = operation.map(|operation| Quorum {
        what: if operation.storing { "stored" } else { "asked" }.to_string(),
        entry: None,
        members: nodes(operation.answered).into_iter().filter(|it| it.0 < engine.servers).collect(),
        needed: majority(engine.servers),
        of: engine.servers,
    });
    let copies = state.copies.iter();
    let rows = copies.filter_map(|(key, copy)| {
        let value = copy.value.as_ref()?;
        Some((key.to_string(), value.to_string()))
    });
    let versions = state.copies.iter();
    let versions: Vec<String> =
        versions.map(|(key, copy)| format!("{key}:{}", show(copy.version))).collect();
    let versions = if versions.is_empty() { Value::None } else { versions.join(" ").into() };
    NodeView {
        role: "replica",
        letter: 'R',
        tone: Tone::Following,
        generation: None,
        headline: headline.unwrap_or_default(),
        fields: vec![
            field("versions", "version of each key", versions, true),
            field("running", "operations in progress", (state.running.len() as u64).into(), false),
            field(
                "round",
                "round of the first of them",
                operation.map_or(Value::None, |it| Value::Int(1 + i64::from(it.storing))),
                false,
            ),
        ],
        panels: vec![Panel::Table { title: "values", rows: rows.collect(), durable: true }],
        quorums: quorum.into_iter().collect(),
    }
}

/// The value of a key on each server.
pub(super) fn values(
    servers: &Servers<'_, AtomicRegister>,
    key: &Rc<str>,
) -> Vec<(NodeId, String)> {
    let value = |state: &Rc<State>| (state.me, text(state.copy(key).value.as_ref()).to_string());
    servers.states.iter().map(value).collect()
}

/// Every copy of every key, with its version.
pub(super) fn copies(servers: &Servers<'_, AtomicRegister>) -> Panel {
    let mut keys: Vec<Rc<str>> = Vec::new();
    for state in servers.states {
        for key in state.copies.keys().take(KEYS_MAX) {
            if let Err(place) = keys.binary_search(key) {
                keys.insert(place, key.clone());
            }
        }
    }
    keys.truncate(KEYS_MAX);
    let latest = |key: &Rc<str>| {
        let copies = servers.states.iter().map(|state| state.copy(key).version);
        copies.max().unwrap_or_default()
    };
    let spot = |state: &State, (place, key): (u64, &Rc<str>)| {
        let Copy { version, value } = state.copy(key);
        if version.0 == 0 {
            return None;
        }
        let (value, number) = (text(value.as_ref()), show(version));
        let tone = if version == latest(key) { Tone::Neutral } else { Tone::Suspect };
        let spot = Spot::new(u64::from(state.me.0) << 32 | place, value).tag(number.clone());
        let spot = spot.generation(generation(version)).tone(tone);
        Some(spot.detail(format!("{value}, version {number}")).of(Pointer::Node(state.me)))
    };
    let row = |(state, up): (&Rc<State>, &bool)| {
        let name = servers.names.name(state.me);
        MatrixRow {
            head: Head::node(if *up { name } else { format!("{name} crashed") }, state.me),
            spots: (0..).zip(&keys).map(|key| spot(state, key)).collect(),
            marks: Vec::new(),
        }
    };
    Panel::Matrix {
        title: "copies",
        columns: keys.iter().map(|key| Head::new(&**key)).collect(),
        rows: servers.states.iter().zip(servers.up).map(row).collect(),
        durable: true,
    }
}

/// A message.
pub(super) fn message(msg: &Msg, _names: NodeNames) -> MessageView {
    let field = |name, paper, value| Field { name, paper, value, durable: false };
    let (key, copy) = match msg {
        Msg::Ask(_, key) => (Some(key), None),
        Msg::Latest(_, copy) => (None, Some(copy)),
        Msg::Store(_, key, copy) => (Some(key), Some(copy)),
        Msg::Stored(_) => (None, None),
    };
    let mut fields = Vec::new();
    let mut summary = Vec::new();
    if let Some(key) = key {
        fields.push(field("key", "register", key.clone().into()));
        summary.push(key.to_string());
    }
    if let Some(Copy { version, value }) = copy {
        fields.push(field("version", "tag", show(*version).into()));
        fields.push(field("value", "value", text(value.as_ref()).into()));
        summary.push(format!("{}, version {}", text(value.as_ref()), show(*version)));
    }
    let summary = if summary.is_empty() { "done".to_string() } else { summary.join(" = ") };
    let generation = copy.map(|copy| generation(copy.version));
    MessageView { generation, ..msg.info().view(summary, fields) }
}
