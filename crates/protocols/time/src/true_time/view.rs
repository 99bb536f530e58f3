//! Fields and plots.

use super::state::{Msg, State};
use super::{MASTER, TrueTime, card};
use crate::physical::{Bar, Reading, bars, milliseconds, size};
use interleave_model::types::MILLISECOND;
use interleave_model::view::{Axis, Field, MessageView, NodeView, Panel, Tone, Unit, Value};
use interleave_sim::protocol::Servers;
use interleave_sim::truth::Truth;

pub(super) const INTERVALS: &str = "intervals";
pub(super) const UNCERTAINTY: &str = "uncertainty";

fn field(name: &'static str, paper: &'static str, value: Option<Value>) -> Field {
    Field { name, paper, value: value.unwrap_or(Value::None), durable: false }
}

pub(super) fn node(state: &State) -> NodeView {
    let (role, letter, tone) = match state.me {
        MASTER => ("master", 'M', Tone::Leading),
        _ => ("shard", 'S', Tone::Following),
    };
    let (mut fields, mut panels) = (Vec::new(), Vec::new());
    if state.me != MASTER {
        let State { disk, shown, .. } = state;
        let durable = |field| Field { durable: true, ..field };
        let newest = disk.hidden.back().or(shown.commit.as_ref().map(|(write, _)| write));
        fields = vec![
            durable(field("timestamp_ms", "s", newest.map(|write| milliseconds(write.timestamp)))),
            durable(field("hidden", "in commit wait", Some((disk.hidden.len() as u64).into()))),
            field("queued", "waiting for a lock", Some((state.queued.len() as u64).into())),
            field(
                "waited",
                "commit wait",
                shown.commit.as_ref().map(|(_, wait)| size(*wait as Reading)),
            ),
        ];
        let values = disk.versions.iter().filter_map(|(key, versions)| {
            Some((key.to_string(), versions.last()?.1.as_deref()?.to_string()))
        });
        panels.push(Panel::Table { title: "data", rows: values.collect(), durable: true });
    }
    let (headline, quorums) = (String::new(), Vec::new());
    NodeView { role, letter, tone, generation: None, headline, fields, panels, quorums }
}

pub(super) fn true_fields(protocol: &TrueTime, state: &State, truth: Truth<'_>) -> Vec<Field> {
    if state.me == MASTER {
        return Vec::new();
    }
    let (now, time) = (protocol.now(state, truth.clock(state.me)), truth.now() as Reading);
    vec![
        field("earliest_ms", "TT.now().earliest", now.map(|now| milliseconds(now.earliest))),
        field("latest_ms", "TT.now().latest", now.map(|now| milliseconds(now.latest))),
        field("epsilon", "ε", now.map(|now| size(now.radius()))),
        field(
            "ahead_ms",
            "error against true time",
            now.map(|now| milliseconds(now.middle() - time)),
        ),
    ]
}

pub(super) fn message(msg: &Msg) -> MessageView {
    let time = |name, paper, time: &Reading| field(name, paper, Some(milliseconds(*time)));
    let fields = match msg {
        Msg::Poll { origin } => vec![time("origin_ms", "origin", origin)],
        Msg::Tick { origin, time: now } => {
            vec![time("origin_ms", "origin", origin), time("time_ms", "time", now)]
        }
        Msg::ReadAt(read) => vec![
            field("key", "key", Some(read.key.clone().into())),
            time("timestamp_ms", "s_read", &read.timestamp),
        ],
        Msg::Version { read, value } => vec![
            field("value", "value", value.clone().map(Value::from)),
            time("timestamp_ms", "s_read", &read.timestamp),
        ],
    };
    msg.info().view(card::message_words(msg), fields)
}

pub(super) fn pictures(
    protocol: &TrueTime,
    servers: &Servers<'_, TrueTime>,
    truth: Truth<'_>,
) -> Vec<Panel> {
    let (mut rows, mut series) = (Vec::new(), Vec::new());
    for shard in servers.states.iter().skip(1) {
        let (label, now) =
            (servers.names.name(shard.me), protocol.now(shard, truth.clock(shard.me)));
        let epsilon = now.map(|now| (truth.now(), now.radius()));
        series.push(shard.shown.epsilon.series(label.clone(), shard.me, epsilon));
        let interval = now.map(|now| now.shifted(-(truth.now() as Reading)));
        rows.extend(interval.map(|interval| Bar {
            row: shard.me.0,
            label,
            node: Some(shard.me),
            interval,
        }));
    }
    let uncertainty = Panel::Plot {
        title: UNCERTAINTY,
        x: Axis::new("true time", Unit::Time),
        y: Axis::from("ε", Unit::Time, 0, 8 * MILLISECOND as Reading),
        series,
        levels: Vec::new(),
    };
    vec![bars(INTERVALS, "shard", rows), uncertainty]
}
