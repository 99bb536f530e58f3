//! Converts servers, heartbeats and suspicions for display.

use std::collections::BTreeMap;

use super::arrivals::{PHI, phi};
use super::journal::News;
use super::{Detectors, Heartbeat, Kind, MONITOR, State};
use interleave_model::sort::SortShort;
use interleave_model::types::{MILLISECOND, NodeId, NodeNames, SECOND, Time};
use interleave_model::view::{
    Axis, Field, Form, Level, MessageView, NodeView, Panel, Series, Tone, Unit, Value,
};
use interleave_sim::protocol::Servers;

/// The time that the plot of suspicions covers.
const SHOWN: Time = 3 * SECOND / 2;
/// The colours of the servers, so that those of neighbours differ clearly.
const COLOURS: [u64; 8] = [0, 1, 2, 3, 5, 7, 6, 4];
/// The number of points of a gap in which φ rises.
const POINTS: Time = 6;

pub(super) fn node(protocol: &Detectors, state: &State, names: NodeNames) -> NodeView {
    match state.me {
        MONITOR => monitor(protocol, state, names),
        _ => sender(state),
    }
}

fn monitor(protocol: &Detectors, state: &State, names: NodeNames) -> NodeView {
    let field = |name, paper, value| Field { name, paper, value, durable: false };
    let watched = || names.servers().zip(&state.watched).filter(|(node, _)| *node != MONITOR);
    let of = |suspected| {
        let some = watched().filter(|(_, watched)| watched.suspected == suspected);
        some.map(|(node, _)| node).collect::<Vec<NodeId>>()
    };
    let patience = watched()
        .map(|(node, watched)| (node, (protocol.patience(&watched.arrivals) / MILLISECOND) as i64));
    let suspects = of(true);
    NodeView {
        role: "monitor",
        letter: 'M',
        tone: Tone::Neutral,
        generation: None,
        headline: match suspects.is_empty() {
            true => "suspects none".to_string(),
            false => {
                let suspects = suspects.iter().map(|node| names.name(*node));
                format!("suspects {}", suspects.collect::<Vec<_>>().join(", "))
            }
        },
        fields: vec![
            field("trusts", "trusted", Value::Nodes(of(false))),
            field("suspects", "suspected", Value::Nodes(suspects)),
            field("mistakes", "wrong suspicions", Value::Int(state.mistakes as i64)),
            field("patience_ms", "silence allowed", Value::PerNode(patience.collect())),
            Field { durable: true, ..field("starts", "", Value::Int(state.starts.into())) },
        ],
        panels: Vec::new(),
        quorums: Vec::new(),
    }
}

fn sender(state: &State) -> NodeView {
    let field = |name, value, durable| Field { name, paper: "", value, durable };
    NodeView {
        role: "sender",
        letter: 'S',
        tone: Tone::Following,
        generation: None,
        headline: format!("heartbeat {}", state.beats),
        fields: vec![
            field("heartbeats", Value::Int(state.beats as i64), false),
            field("starts", Value::Int(state.starts.into()), true),
        ],
        panels: Vec::new(),
        quorums: Vec::new(),
    }
}

pub(super) fn message(heartbeat: &Heartbeat) -> MessageView {
    let field = |name, value| Field { name, paper: "", value, durable: false };
    let fields = vec![
        field("number", Value::Int(heartbeat.number as i64)),
        field("start", Value::Int(heartbeat.start.into())),
        field("sent_at", Value::Duration(heartbeat.sent_at)),
    ];
    Kind::Heartbeat.info().view(format!("number {}", heartbeat.number), fields)
}

pub(super) fn picture(protocol: &Detectors, servers: &Servers<'_, Detectors>) -> Vec<Panel> {
    let state = &servers.states[MONITOR.index()];
    let suspicion = suspicion(protocol, servers);
    vec![suspicion, trade_off(state), distribution(protocol, state)]
}

/// How suspicious the silence of each server is, with the height at which the monitor suspects it,
/// and the moments when it did.
fn suspicion(protocol: &Detectors, servers: &Servers<'_, Detectors>) -> Panel {
    let (state, names) = (&servers.states[MONITOR.index()], servers.names);
    let threshold = match protocol.accrual {
        true => protocol.threshold * PHI,
        false => protocol.timeout_us,
    };
    // Above the threshold, the exact value of φ does not matter.
    let most = threshold * 5 / 4;
    let level = |heard: &News, silence: Time| match protocol.accrual {
        true => {
            phi(silence as i64 - heard.spread.mean as i64, heard.spread.deviation).min(most) as i64
        }
        false => silence.min(most) as i64,
    };
    let now = state.journal.now;
    let start = now.saturating_sub(SHOWN);
    let watched = names.servers().zip(&state.journal.trails).filter(|(node, _)| *node != MONITOR);
    // With these flaws, the monitor does not measure the real silence.
    let honest = !protocol.old_heartbeats_count && !protocol.sender_clock;
    let mut suspected = Vec::new();
    let series = watched.map(|(node, trail)| {
        let mut points = Vec::new();
        let ends = trail.iter().skip(1).map(|next| next.at).chain([now]);
        for (heard, end) in trail.iter().zip(ends) {
            let begin = heard.at.max(start);
            // A clock that was set back makes a gap that ends before it begins.
            if end < begin {
                continue;
            }
            let patience = match protocol.accrual {
                true => heard.spread.after(protocol.lateness),
                false => protocol.timeout_us,
            };
            let late = heard.at + patience;
            if honest && (start..=end).contains(&late) {
                suspected.push((late as i64, threshold as i64));
            }
            let steps = if protocol.accrual { POINTS } else { 1 };
            for step in 0..=steps {
                let at = begin + (end - begin) * step / steps;
                points.push((at as i64, level(heard, at - heard.at)));
            }
        }
        points.sort_short_by_key(|(at, _): &(i64, i64)| *at);
        let mut label = names.name(node);
        if !servers.up[node.index()] {
            label.push_str(" crashed,");
        }
        if state.watched.get(node.index()).is_some_and(|watched| watched.suspected) {
            label.push_str(" suspected");
        }
        Series {
            label: label.trim_end_matches(',').to_string(),
            form: Form::Curve,
            generation: Some(COLOURS[node.index() % COLOURS.len()]),
            tone: Tone::Neutral,
            points,
        }
    });
    let mut series: Vec<Series> = series.collect();
    if !suspected.is_empty() {
        suspected.sort_short_by_key(|(at, _): &(i64, i64)| *at);
        series.push(Series {
            label: "n1 begins to suspect".to_string(),
            form: Form::Points,
            generation: None,
            tone: Tone::Suspect,
            points: suspected,
        });
    }
    let (label, unit, word) = match protocol.accrual {
        true => ("φ: how unusual the silence is", Unit::Thousandths, "threshold"),
        false => ("silence", Unit::Time, "timeout"),
    };
    Panel::Plot {
        title: "suspicion",
        x: Axis::from("time at the monitor", Unit::Time, start as i64, (start + SHOWN) as i64),
        y: Axis::from(label, unit, 0, most as i64),
        series,
        levels: vec![Level { label: word.to_string(), at: threshold as i64, tone: Tone::Suspect }],
    }
}

/// The mistakes and detection times of both detectors for the same heartbeats, with several
/// timeouts and thresholds: quicker detection means more mistakes.
fn trade_off(state: &State) -> Panel {
    let labels = ["fixed timeout", "φ accrual"];
    let series = state.journal.ledger.curves().into_iter().zip(labels).zip(1..);
    let series = series.map(|((points, label), generation)| Series {
        label: label.to_string(),
        form: Form::Line,
        generation: Some(generation),
        tone: Tone::Neutral,
        points,
    });
    Panel::Plot {
        title: "mistakes and delay",
        x: Axis::from("silence until suspected", Unit::Time, 0, (SECOND / 2) as i64),
        y: Axis::from("wrong suspicions", Unit::Number, 0, 10),
        series: series.collect(),
        levels: Vec::new(),
    }
}

/// How long the gaps between heartbeats were, and after which gap the monitor suspects a server.
fn distribution(protocol: &Detectors, state: &State) -> Panel {
    let watched = || state.watched.iter().zip(0..).filter(|(_, node)| *node != MONITOR.0);
    let bin = (protocol.interval_us / 5).max(1);
    let mut counts: BTreeMap<Time, i64> = BTreeMap::new();
    for gap in watched().flat_map(|(watched, _)| watched.arrivals.gaps()) {
        let start = gap / bin * bin;
        *counts.entry(start).or_default() += 1;
    }
    let bars: Vec<(i64, i64)> =
        counts.iter().map(|(start, count)| (*start as i64, *count)).collect();
    let highest = bars.iter().map(|(_, count)| *count).max().unwrap_or_default().max(10);
    let patience = watched().map(|(watched, _)| protocol.patience(&watched.arrivals));
    let mean = patience.sum::<Time>() / watched().count().max(1) as u64;
    let series = |label: &str, form, tone, points| {
        let label = label.to_string();
        Series { label, form, generation: None, tone, points }
    };
    let limit = vec![(mean as i64, 0), (mean as i64, highest)];
    Panel::Plot {
        title: "gaps between heartbeats",
        x: Axis::from("gap", Unit::Time, 0, 4 * protocol.interval_us as i64),
        y: Axis::from("heartbeats", Unit::Number, 0, highest),
        series: vec![
            series("gaps", Form::Bars, Tone::Following, bars),
            series("suspected after (mean of all servers)", Form::Line, Tone::Suspect, limit),
        ],
        levels: Vec::new(),
    }
}
