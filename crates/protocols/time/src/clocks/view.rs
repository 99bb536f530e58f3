//! Converts processes, messages and the last events for display.

use std::cmp::Ordering;

use super::given::Given;
use super::{Clocks, Kind, Message, StampedEvent, Stamps, State};
use interleave_blocks::clocks::lamport::Timestamp;
use interleave_model::sort::SortShort;
use interleave_model::types::{NodeId, NodeNames};
use interleave_model::view::{
    Card, Cell, Chip, Field, Head, Icon, MatrixRow, MessageView, NodeView, Panel, Remark, Spot,
    Tone, Value,
};
use interleave_sim::protocol::Servers;

/// The length of the list of the last events.
const LISTED: usize = 12;

/// The title of the picture that sorts the events.
pub(super) const TOTAL_ORDER: &str = "total order";

/// A process. Its generation is its Lamport time, so that equal times have the same colour.
pub(super) fn node(state: &State, names: NodeNames) -> NodeView {
    let count = Value::Int(*state.journal.count as i64);
    let mut fields = vec![Field { name: "events", paper: "events", value: count, durable: true }];
    fields.extend(stamps(&state.clocks, names, true));
    NodeView {
        role: "process",
        letter: 'P',
        tone: Tone::Following,
        generation: Some(state.clocks.lamport.0),
        headline: state.clocks.vector.show(),
        fields,
        panels: vec![Panel::Log {
            title: "events",
            cells: state.journal.last.iter().map(|event| cell(event, names)).collect(),
            marks: Vec::new(),
            durable: true,
        }],
        quorums: Vec::new(),
    }
}

/// A process with its three clocks.
pub(super) fn card(state: &State) -> Card {
    let Stamps { lamport, vector, hybrid } = &state.clocks;
    Card::new(Icon::Server, "process", Tone::Following)
        .about("lamport")
        .value(Chip::new(format!("Lamport time {}", lamport.0), Tone::Neutral))
        .about("vector")
        .text(format!("vector {}", vector.show()), Tone::Neutral)
        .about("hybrid")
        .text(format!("hybrid {}", hybrid.show()), Tone::Neutral)
}

/// Says how the latest events of the first and the last process are related.
pub(super) fn remark(servers: &Servers<'_, Clocks>) -> Option<Remark> {
    let (first, last) = (servers.states.first()?, servers.states.last()?);
    let (a, b) = (first.journal.last.last()?, last.journal.last.last()?);
    let (one, other) = (servers.names.name(first.me), servers.names.name(last.me));
    let before = |earlier: &str, later: &str| {
        Remark::new(format!("{earlier} before {later}"), "their latest events", Tone::Settled)
    };
    match a.stamps.vector.compare(&b.stamps.vector) {
        Some(Ordering::Less) => Some(before(&one, &other)),
        Some(Ordering::Greater) => Some(before(&other, &one)),
        Some(Ordering::Equal) => None,
        None => {
            let detail = format!("latest events of {one} and {other}");
            Some(Remark::new("concurrent", detail, Tone::Trying))
        }
    }
}

/// A message, in the colour of the time at which it was sent.
pub(super) fn message(msg: &Message, names: NodeNames) -> MessageView {
    let Stamps { lamport, vector, hybrid } = &msg.stamps;
    let summary = format!("{}, {}, {}", lamport.0, vector.show(), hybrid.show());
    let view = Kind::Message.info().view(summary, stamps(&msg.stamps, names, false));
    MessageView { generation: Some(lamport.0), ..view }
}

fn stamps(stamps: &Stamps, names: NodeNames, durable: bool) -> Vec<Field> {
    let Stamps { lamport, vector, hybrid } = stamps;
    let entries = names.servers().map(|node| (node, vector.get(node) as i64)).collect();
    let field = |name, paper, value| Field { name, paper, value, durable };
    vec![
        field("lamport", "C", Value::Int(lamport.0 as i64)),
        field("vector", "V", Value::PerNode(entries)),
        field("hybrid", "l", Value::Duration(hybrid.l)),
        field("counter", "c", Value::Int(hybrid.c as i64)),
    ]
}

/// An event in the row of its process: a cell with its Lamport time.
fn cell(event: &StampedEvent, names: NodeNames) -> Cell {
    let Stamps { lamport, vector, hybrid } = &event.stamps;
    let what = event.what.show(names);
    Cell {
        index: event.number,
        label: lamport.0.to_string(),
        detail: format!("{what}, {}, {}, {}", lamport.0, vector.show(), hybrid.show()),
        generation: lamport.0,
        tone: Tone::Neutral,
    }
}

pub(super) fn picture(given: &[Given], servers: &Servers<'_, Clocks>) -> Vec<Panel> {
    vec![last_events(servers), compared(servers), total_order(given, servers)]
}

/// The last events, in Lamport's total order.
fn sorted<'a>(servers: &Servers<'a, Clocks>) -> Vec<(Timestamp, &'a StampedEvent)> {
    let mut events: Vec<(Timestamp, &StampedEvent)> = Vec::new();
    for state in servers.states {
        let own = state.journal.last.iter().rev().take(LISTED);
        events.extend(
            own.map(|event| (Timestamp { time: event.stamps.lamport.0, process: state.me }, event)),
        );
    }
    events.sort_short_by_key(|(at, _)| (at.time, at.process.0));
    events.drain(..events.len().saturating_sub(LISTED));
    events
}

/// The last events by name, with only the two things that decide their order.
fn total_order(given: &[Given], servers: &Servers<'_, Clocks>) -> Panel {
    let row = |(at, event): &(Timestamp, &StampedEvent)| {
        let process = servers.names.name(at.process);
        let name = match given[at.process.index()].events.get(event.number as usize - 1) {
            Some(name) => format!("event {name}"),
            None => format!("{process}.{}", event.number),
        };
        let first = (event.number * 64 + u64::from(at.process.0)) * 2;
        MatrixRow {
            head: Head::node(name, at.process),
            spots: vec![
                Some(Spot::new(first, at.time.to_string()).generation(at.time)),
                Some(Spot::new(first + 1, process)),
            ],
            marks: Vec::new(),
        }
    };
    Panel::Matrix {
        title: TOTAL_ORDER,
        columns: ["timestamp", "process"].map(Head::new).to_vec(),
        rows: sorted(servers).iter().map(row).collect(),
        durable: true,
    }
}

/// The last events with all their timestamps.
fn last_events(servers: &Servers<'_, Clocks>) -> Panel {
    let events = sorted(servers);
    let row = |(at, event): &(Timestamp, &StampedEvent)| {
        let Stamps { vector, hybrid, .. } = &event.stamps;
        let first = (event.number * 64 + u64::from(at.process.0)) * 4;
        let spot = |column, text: String| Spot::new(first + column, text);
        let what = spot(0, event.what.sign(servers.names)).detail(event.what.show(servers.names));
        let name = servers.names.name(at.process);
        MatrixRow {
            head: Head::node(format!("{name} e{}", event.number), at.process),
            spots: vec![
                Some(what),
                Some(spot(1, at.time.to_string()).generation(at.time)),
                Some(spot(2, vector.show())),
                Some(spot(3, hybrid.show())),
            ],
            marks: Vec::new(),
        }
    };
    Panel::Matrix {
        title: "last events, in the total order",
        columns: ["what", "Lamport", "vector", "hybrid"].map(Head::new).to_vec(),
        rows: events.iter().map(row).collect(),
        durable: true,
    }
}

/// Compares the last events of each two processes, by Lamport clocks and by vector clocks.
fn compared(servers: &Servers<'_, Clocks>) -> Panel {
    let last = |node: NodeId| servers.states[node.index()].journal.last.last();
    let nodes: Vec<NodeId> = servers.names.servers().filter(|node| last(*node).is_some()).collect();
    let head = |node: &NodeId| Head::node(servers.names.name(*node), *node);
    let row = |a: &NodeId| MatrixRow {
        head: head(a),
        spots: nodes
            .iter()
            .map(|b| {
                let (one, other) = (last(*a)?, last(*b)?);
                (a != b).then(|| compare(servers.names, (*a, one), (*b, other)))
            })
            .collect(),
        marks: Vec::new(),
    };
    Panel::Matrix {
        title: "last event of each, compared",
        columns: nodes.iter().map(head).collect(),
        rows: nodes.iter().map(row).collect(),
        durable: true,
    }
}

/// `3 < 5 ∥`: the order of two events by Lamport clocks and by vector clocks.
fn compare(names: NodeNames, a: (NodeId, &StampedEvent), b: (NodeId, &StampedEvent)) -> Spot {
    let ((one, a), (other, b)) = (a, b);
    let (at, bt) = (a.stamps.lamport.0, b.stamps.lamport.0);
    let sign = match at.cmp(&bt) {
        Ordering::Less => '<',
        Ordering::Equal => '=',
        Ordering::Greater => '>',
    };
    let (arrow, say, tone) = match a.stamps.vector.compare(&b.stamps.vector) {
        Some(Ordering::Less) => ("→", "it happened before", Tone::Settled),
        Some(Ordering::Greater) => ("←", "it happened after", Tone::Settled),
        Some(Ordering::Equal) => ("=", "the same event", Tone::Neutral),
        None => ("∥", "concurrent", Tone::Neutral),
    };
    let (one, other) = (one.0, other.0);
    let (from, to) = (names.name(NodeId(one)), names.name(NodeId(other)));
    let detail = format!("{from} to {to}: Lamport {at} {sign} {bt}, vectors: {say}");
    Spot::new(u64::from(one * 64 + other), format!("{at} {sign} {bt} {arrow}"))
        .detail(detail)
        .tone(tone)
}
