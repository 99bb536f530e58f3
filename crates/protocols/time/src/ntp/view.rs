//! Fields and plots.

use super::Ntp;
use super::card::outvotes;
use super::state::{Exchange, Msg, Outcome, Round, State};
use crate::physical::{Bar, Reading, bars, milliseconds, size, written};
use interleave_model::types::{MILLISECOND, NodeId};
use interleave_model::view::{Axis, Field, Level, MessageView, NodeView, Panel, Tone, Unit, Value};
use interleave_sim::protocol::Servers;
use interleave_sim::truth::Truth;

pub(super) const ERRORS: &str = "error of the clock";
pub(super) const ANSWERS: &str = "what the sources say";
pub(super) const TIMESTAMPS: &str = "four timestamps";
/// The rows of the table of timestamps.
const EXCHANGE: [&str; 6] =
    ["t1 asked", "t2 received", "t3 answered", "t4 received", "round trip", "offset"];

fn field(name: &'static str, paper: &'static str, value: Option<Value>) -> Field {
    Field { name, paper, value: value.unwrap_or(Value::None), durable: false }
}

pub(super) fn node(ntp: &Ntp, state: &State) -> NodeView {
    let (role, letter, tone, fields) = match ntp.is_source(state.me) {
        true => {
            let polls = field("polls", "requests", Some(state.polls_received.into()));
            ("source", 'S', Tone::Leading, vec![polls])
        }
        false => ("host", 'H', Tone::Following, host_fields(ntp, state)),
    };
    let (headline, panels, quorums) = (String::new(), Vec::new(), Vec::new());
    NodeView { role, letter, tone, generation: None, headline, fields, panels, quorums }
}

fn host_fields(ntp: &Ntp, state: &State) -> Vec<Field> {
    let State { exchange, measured, .. } = state;
    let stamp = |at: usize| exchange.map(|exchange| milliseconds(exchange.stamps[at]));
    let bound = state.selection.as_ref().and_then(|selection| match selection.outcome {
        Outcome::Corrected { bound, .. } => Some(size(bound)),
        Outcome::NoMajority | Outcome::Refused => None,
    });
    let outvoted = (0..ntp.sources).map(NodeId).filter(|&source| outvotes(ntp, state, source));
    vec![
        field("t1_ms", "T1", stamp(0)),
        field("t2_ms", "T2", stamp(1)),
        field("t3_ms", "T3", stamp(2)),
        field("t4_ms", "T4", stamp(3)),
        field("offset_ms", "theta", exchange.map(|exchange| milliseconds(exchange.offset))),
        field("round_trip", "delta", exchange.map(|exchange| size(exchange.round_trip))),
        field("bound", "root distance", bound),
        field("outvoted", "falsetickers", Some(Value::Nodes(outvoted.collect()))),
        field("wall_ms", "CLOCK_REALTIME", measured.map(|it| milliseconds(it.wall))),
        field("monotonic_ms", "CLOCK_MONOTONIC_RAW", measured.map(|it| milliseconds(it.monotonic))),
    ]
}

pub(super) fn true_fields(state: &State, truth: Truth<'_>) -> Vec<Field> {
    let error = state.read_truly(truth).error();
    vec![field("ahead_ms", "error against true time", Some(milliseconds(error)))]
}

pub(super) fn message(msg: &Msg) -> MessageView {
    let stamp = |name, paper, time| field(name, paper, Some(milliseconds(time)));
    let (summary, fields) = match *msg {
        Msg::Poll(poll) => {
            (format!("t1 = {}", written(poll.t1)), vec![stamp("t1_ms", "T1", poll.t1)])
        }
        Msg::Answer(answer) => (
            format!("t2 = {}, t3 = {}", written(answer.t2), written(answer.t3)),
            vec![stamp("t2_ms", "T2", answer.t2), stamp("t3_ms", "T3", answer.t3)],
        ),
    };
    msg.info().view(summary, fields)
}

/// The errors of all hosts, and the last poll of the host that has polled last.
pub(super) fn pictures(ntp: &Ntp, servers: &Servers<'_, Ntp>, truth: Truth<'_>) -> Vec<Panel> {
    let hosts = &servers.states[ntp.sources as usize..];
    let curves = hosts
        .iter()
        .map(|host| host.errors_until(truth).series(servers.names.name(host.me), host.me, None));
    let margin = 10 * MILLISECOND as Reading;
    let errors = Panel::Plot {
        title: ERRORS,
        x: Axis::new("true time", Unit::Time),
        y: Axis::from("ahead", Unit::Time, -margin, margin),
        series: curves.collect(),
        levels: vec![Level { label: "on time".to_string(), at: 0, tone: Tone::Settled }],
    };

    let exchanges = hosts.iter().filter_map(|host| last_exchange(host, servers));
    let times = exchanges.max_by_key(|(at, _)| *at).map(|(_, times)| times).unwrap_or_default();
    let time = |row| times.get(row).copied().map_or("…".to_string(), written);
    let rows = EXCHANGE.iter().enumerate().map(|(row, label)| (label.to_string(), time(row)));
    let rows = rows.collect();
    vec![errors, answers(ntp, servers), Panel::Table { title: TIMESTAMPS, rows, durable: false }]
}

fn answers(ntp: &Ntp, servers: &Servers<'_, Ntp>) -> Panel {
    let selections = servers.states.iter().filter_map(|host| host.selection.as_ref());
    let Some(selection) = selections.max_by_key(|selection| selection.true_time) else {
        return bars(ANSWERS, "source", Vec::new());
    };
    let mut rows = Vec::new();
    for &(source, time) in &selection.intervals {
        let (label, interval) = (servers.names.name(source), time.shifted(-selection.true_time));
        rows.push(Bar { row: source.0 + 1, label, node: Some(source), interval });
    }
    if let Outcome::Corrected { agreed, .. } = selection.outcome {
        let interval = agreed.shifted(-selection.true_time);
        rows.push(Bar { row: ntp.sources + 1, label: "result".to_string(), node: None, interval });
    }
    bars(ANSWERS, "source", rows)
}

/// The true time at which a host's last exchange began, and the rows of [`EXCHANGE`] that are known.
fn last_exchange(host: &State, servers: &Servers<'_, Ntp>) -> Option<(Reading, Vec<Reading>)> {
    let Some(Round { sent, .. }) = host.round.as_ref().filter(|it| it.samples.is_empty()) else {
        let Exchange { stamps, true_stamps, offset, round_trip, .. } = host.exchange?;
        return Some((true_stamps[0], stamps.into_iter().chain([round_trip, offset]).collect()));
    };
    let mut answers = servers.states.iter().filter_map(|source| *source.answered);
    let answer = answers.find(|(to, answer)| *to == host.me && answer.origin == sent.monotonic);
    let at_source = answer.into_iter().flat_map(|(_, answer)| [answer.t2, answer.t3]);
    Some((sent.true_time, [sent.wall].into_iter().chain(at_source).collect()))
}
