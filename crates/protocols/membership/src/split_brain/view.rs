//! Converts the two servers, their histories and the third server for display.

use super::arbiter::{Change, Config};
use super::log::{Log, Write};
use super::server::{Role, Server};
use super::{Arbiter, Copy, Hello, Msg, SplitBrain, State};
use interleave_model::types::{NodeId, NodeNames};
use interleave_model::view::{
    Cell, Field, Head, MatrixRow, MessageView, NodeView, Panel, Spot, Tone, Value,
};
use interleave_sim::protocol::Servers;

/// The number of writes that are compared.
const WRITES_MAX: u64 = 5;
/// The number of writes that a server shows: its latest ones.
const CELLS_MAX: u64 = 400;

fn field(name: &'static str, value: Value, durable: bool) -> Field {
    Field { name, paper: "", value, durable }
}

fn number(value: u64) -> Value {
    Value::Int(value as i64)
}

pub(super) fn node(protocol: &SplitBrain, state: &State, names: NodeNames) -> NodeView {
    match state {
        State::Server(server) => one_server(server, names),
        State::Arbiter(config) => third(protocol, config, names),
    }
}

/// The name of a role, with its letter and tone.
pub(super) fn role(role: Role) -> (&'static str, char, Tone) {
    match role {
        Role::Active | Role::Alone => ("active", 'A', Tone::Leading),
        Role::Standby => ("standby", 'S', Tone::Following),
        Role::Outdated => ("outdated", 'O', Tone::Suspect),
    }
}

fn one_server(server: &Server, names: NodeNames) -> NodeView {
    let (role, letter, tone) = role(server.role);
    let cell = |(index, write): (u64, Write)| {
        let (name, done) = (names.name(write.by), index <= server.finished);
        Cell {
            index,
            label: name.clone(),
            detail: format!("write {index}, by {name} in epoch {}", write.epoch),
            generation: write.epoch.into(),
            tone: if done { Tone::Settled } else { Tone::Neutral },
        }
    };
    let change = match server.change {
        None => Value::None,
        Some(Change::Alone) => "to go on alone".into(),
        Some(Change::Both) => "to need the other one".into(),
    };
    NodeView {
        role,
        letter,
        tone,
        generation: Some(server.epoch.into()),
        headline: format!("epoch {}", server.epoch),
        fields: vec![
            field("epoch", number(server.epoch.into()), true),
            field("alone", Value::Bool(server.role == Role::Alone), false),
            field("writes", number(server.log.len()), true),
            field("finished", number(server.finished), true),
            field("request", change, false),
        ],
        panels: vec![Panel::Log {
            title: "history",
            cells: latest(&server.log).map(cell).collect(),
            marks: Vec::new(),
            durable: true,
        }],
        quorums: Vec::new(),
    }
}

/// The latest writes of a log, with their indices from 1.
fn latest(log: &Log) -> impl Iterator<Item = (u64, Write)> {
    let places = log.len().saturating_sub(CELLS_MAX)..log.len();
    places.filter_map(|place| Some((place + 1, log.get(place)?)))
}

fn third(protocol: &SplitBrain, config: &Config, names: NodeNames) -> NodeView {
    let active = names.name(config.active);
    let (role, letter, headline, fields) = match protocol.arbiter {
        Arbiter::Stonith => ("switch", 'P', String::new(), Vec::new()),
        Arbiter::Quorum => ("unused", '–', String::new(), Vec::new()),
        Arbiter::Witness => {
            let headline = match config.alone {
                true => format!("{active} alone"),
                false => "both needed".to_string(),
            };
            let fields = vec![
                field("epoch", number(config.epoch.into()), true),
                field("active", config.active.into(), true),
                field("alone", Value::Bool(config.alone), true),
            ];
            ("witness", 'W', headline, fields)
        }
    };
    NodeView {
        role,
        letter,
        tone: Tone::Neutral,
        generation: None,
        headline,
        fields,
        panels: Vec::new(),
        quorums: Vec::new(),
    }
}

/// The histories of both servers, from the last common write on.
pub(super) fn picture(servers: &Servers<'_, SplitBrain>) -> Vec<Panel> {
    let pair = || {
        let states = (0..).map(NodeId).zip(servers.states).zip(servers.up);
        states.filter_map(|((node, state), up)| match &**state {
            State::Server(server) => Some((node, server, *up)),
            State::Arbiter(_) => None,
        })
    };
    let longest = pair().map(|(_, server, _)| server.log.len()).max().unwrap_or(0);
    let writer = |server: &Server, index: u64| {
        let write = server.log.get(index.checked_sub(1)?)?;
        Some((write.by, write.epoch))
    };
    let mut logs = pair().map(|(_, server, _)| &server.log);
    let difference = logs.next().zip(logs.next()).and_then(|(a, b)| a.first_difference(b));
    let shortest = pair().map(|(_, server, _)| server.log.len()).min().unwrap_or(0);
    let first = difference.unwrap_or(shortest) + 1;
    let first = first.min(longest.saturating_sub(WRITES_MAX - 2));
    let first = first.saturating_sub(1).max(1);
    let shown = first..=longest.min(first + WRITES_MAX - 1);
    let row = |(node, server, up): (NodeId, &Server, bool)| {
        let name = servers.names.name(node);
        let role = if up { role(server.role).0 } else { "off" };
        let spot = |index: u64| {
            let (writer, epoch) = writer(server, index)?;
            let by = servers.names.name(writer);
            let detail = format!("write {index}, by {by} in epoch {epoch}");
            let tone = if index <= server.finished { Tone::Settled } else { Tone::Neutral };
            let spot = Spot::new(u64::from(node.0) << 32 | index, by).detail(detail).tone(tone);
            // Two histories differ in their writers, even if both servers count the same epoch.
            Some(spot.generation(u64::from(writer.0) + 1))
        };
        MatrixRow {
            head: Head::node(format!("{name} {role}"), node),
            spots: shown.clone().map(spot).collect(),
            marks: Vec::new(),
        }
    };
    vec![Panel::Matrix {
        title: "who wrote what",
        columns: shown.clone().map(|index| Head::new(format!("#{index}"))).collect(),
        rows: pair().map(row).collect(),
        durable: true,
    }]
}

pub(super) fn message(msg: &Msg, names: NodeNames) -> MessageView {
    let count = |name, value| field(name, number(value), false);
    let epoch = |epoch: u32| count("epoch", epoch.into());
    let (generation, summary, fields) = match msg {
        Msg::Copy(Copy { epoch: of, log, finished, .. }) => {
            let fields = vec![epoch(*of), count("writes", log.len()), count("finished", *finished)];
            (Some(*of), format!("{} writes", log.len()), fields)
        }
        Msg::Copied(of, writes) => {
            let fields = vec![epoch(*of), count("writes", *writes)];
            (Some(*of), format!("{writes} writes"), fields)
        }
        Msg::Hello(Hello { epoch: of, count: writes, .. }) => {
            let fields = vec![epoch(*of), count("writes", *writes)];
            (Some(*of), format!("{writes} writes"), fields)
        }
        Msg::Ask(of, change) => {
            let summary = match change {
                Some(Change::Alone) => "continue alone?",
                Some(Change::Both) => "both are needed again",
                None => "who is active?",
            };
            (Some(*of), summary.to_string(), vec![epoch(*of)])
        }
        Msg::Config(Config { epoch: of, active, alone }) => {
            let fields = vec![
                epoch(*of),
                field("active", (*active).into(), false),
                field("alone", Value::Bool(*alone), false),
            ];
            let rest = if *alone { " alone" } else { " with its peer" };
            (Some(*of), names.name(*active) + rest, fields)
        }
        Msg::SwitchOff(order, _) | Msg::Off(order, _) => {
            (None, format!("order {order}"), vec![count("order", *order)])
        }
    };
    let generation = generation.map(u64::from);
    MessageView { generation, ..msg.info().view(summary, fields) }
}
