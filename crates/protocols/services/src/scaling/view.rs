//! Cards, fields, and the measured curve beside the laws.

use std::cmp::Reverse;

use super::coordinator::{Coordinator, Progress, THOUSANDTHS};
use super::info::{CAPACITY, CURVE, TIMES};
use super::worker::Task;
use super::{COORDINATOR, FIRST_WORKER, Msg, Node, Scaling, laws};
use crate::server::{field, millis};
use crate::users;
use interleave_blocks::phrases::counted;
use interleave_model::spec::Shortcut;
use interleave_model::types::{MILLISECOND, NodeId, SECOND, Time};
use interleave_model::view::{
    Axis, Board, Card, CardLine, Count, Field, Form, Icon, Level, MessageView, NodeView, Panel,
    Series, Tone, Unit, Value,
};
use interleave_sim::load::Slowdown;
use interleave_sim::protocol::Servers;
use interleave_sim::truth::Truth;

/// A ceiling is drawn only up to so many times the curve's height, or it would flatten the curve.
const HEADROOM: u64 = 4;

pub fn node(node: &Node) -> NodeView {
    let (role, letter, tone, fields) = match node {
        Node::Users(users, _) => ("entrance", 'U', Tone::Client, vec![field("open", users.open())]),
        Node::Coordinator(it) => ("dispatcher", 'C', Tone::Leading, coordinator_fields(it)),
        Node::Worker(worker) => {
            let fields = [vec![field("known_sum", worker.known_sum)], worker.server.fields()];
            ("worker", 'W', Tone::Following, fields.concat())
        }
    };
    let (headline, panels, quorums) = (String::new(), Vec::new(), Vec::new());
    NodeView { role, letter, tone, generation: None, headline, fields, panels, quorums }
}

fn coordinator_fields(coordinator: &Coordinator) -> Vec<Field> {
    let best = coordinator.throughputs().min_by_key(|&(_, throughput)| Reverse(throughput));
    let throughput = coordinator.throughput(coordinator.used).map_or(0, whole);
    let durable = |name, value: Value| Field { durable: true, ..field(name, value) };
    vec![
        durable("used", coordinator.used.into()),
        durable("throughput", throughput.into()),
        durable("best", best.map_or(Value::None, |(workers, _)| workers.into())),
        field("waiting", coordinator.waiting.len() as u64),
        field("parts", coordinator.current.as_ref().map_or(0, |it| it.parts)),
    ]
}

pub fn message(msg: &Msg) -> MessageView {
    let (request, sum) = match *msg {
        Msg::Call { request } | Msg::Error { request } => (request, None),
        Msg::Share(job) => (job.request, None),
        Msg::Update { job, sum } | Msg::Done { job, sum } => (job.request, Some(sum)),
        Msg::Answer { request, sum } => (request, Some(sum)),
    };
    let fields = [field("request", request)].into_iter().chain(sum.map(|sum| field("sum", sum)));
    let view = msg.info().view(format!("request {request}"), fields.collect());
    MessageView { refusal: matches!(msg, Msg::Error { .. }), ..view }
}

pub fn words(msg: &Msg) -> String {
    match msg {
        Msg::Call { request } => format!("request {request}"),
        Msg::Share(job) if job.workers == 1 => "do it all".to_string(),
        Msg::Share(_) => "do your share".to_string(),
        Msg::Update { sum, .. } => format!("I have {sum}"),
        Msg::Done { sum, .. } => format!("done: {sum}"),
        Msg::Answer { sum, .. } => format!("sum {sum}"),
        Msg::Error { request } => format!("error for {request}"),
    }
}

pub fn card(node: NodeId, servers: &Servers<'_, Scaling>) -> Card {
    match &servers.states[node.index()].0 {
        Node::Users(..) => users::card(),
        Node::Coordinator(coordinator) => {
            let (doing, tone) = match &coordinator.current {
                None => ("idle".to_string(), Tone::Neutral),
                Some(Progress { is_split: false, .. }) => {
                    ("serial part".to_string(), Tone::Leading)
                }
                Some(Progress { job, parts, .. }) => {
                    (format!("{parts} of {} done", job.workers), Tone::Neutral)
                }
            };
            let waiting = coordinator.waiting.len() as u32;
            let card = Card::new(Icon::Hub, "", Tone::Leading)
                .about("doing")
                .text(doing, tone)
                .about("queue")
                .queue(waiting, 0);
            match coordinator.throughput(coordinator.used) {
                Some(it) => card
                    .about("throughput")
                    .text(format!("does {} a second", whole(it)), Tone::Neutral),
                None => card.on_request(
                    "throughput",
                    CardLine::Text("not measured yet".to_string(), Tone::Neutral),
                ),
            }
        }
        Node::Worker(worker) => {
            let is_used = node.0 < FIRST_WORKER.0 + coordinator(servers).used;
            let (doing, tone) = match worker.server.running() {
                Some((_, Task::Compute)) => ("computes", Tone::Leading),
                Some((_, Task::Merge { .. })) => ("coordinates", Tone::Suspect),
                None if is_used => ("waits", Tone::Neutral),
                None => ("not used", Tone::Neutral),
            };
            let border = if is_used { Tone::Following } else { Tone::Neutral };
            Card::new(Icon::Server, "", border).about("doing").text(doing, tone)
        }
    }
}

/// Adds the load to the users' card, and to that of each server how busy it is. Offers the time
/// that each node computes for a request.
pub fn add_load(
    protocol: &Scaling,
    board: &mut Board,
    servers: &Servers<'_, Scaling>,
    truth: Truth<'_>,
) {
    let used = coordinator(servers).used;
    for (node, card) in servers.names.servers().zip(&mut board.cards) {
        let time = |work: Time| {
            millis(truth.slowdown(node).stretch(work / protocol.speed, Slowdown::NONE))
        };
        match &servers.states[node.index()].0 {
            Node::Users(..) => *card = users::with_load(card.clone(), truth),
            Node::Coordinator(_) => {
                let serial = format!("serial part: {}", time(protocol.serial_us));
                *card = card.clone().on_request("serial", CardLine::Text(serial, Tone::Leading));
            }
            Node::Worker(worker) => {
                let (share, tone) = match node.0 < FIRST_WORKER.0 + used {
                    true => (
                        format!("share: {}", time(protocol.parallel_us / u64::from(used))),
                        Tone::Leading,
                    ),
                    false => ("not used".to_string(), Tone::Neutral),
                };
                *card = worker
                    .server
                    .with_usage(card.clone(), truth)
                    .on_request("share", CardLine::Text(share, tone));
            }
        }
    }
}

pub fn pictures(protocol: &Scaling, servers: &Servers<'_, Scaling>) -> Vec<Panel> {
    let coordinator = coordinator(servers);
    vec![curve(protocol, coordinator), capacity(coordinator), times(protocol, coordinator.used)]
}

fn curve(protocol: &Scaling, coordinator: &Coordinator) -> Panel {
    let series = |label: &str, form, tone, points: &mut dyn Iterator<Item = (u32, u64)>| {
        let points =
            points.map(|(workers, throughput)| (workers.into(), throughput as i64)).collect();
        Series { label: label.to_string(), form, generation: None, tone, points }
    };
    let law = |label, tone, of: fn(&Scaling, u32) -> u64| {
        series(label, Form::Curve, tone, &mut (1..=protocol.workers).map(|n| (n, of(protocol, n))))
    };
    let mut all = vec![law("Amdahl", Tone::Neutral, laws::amdahl)];
    all.extend((protocol.coordination_us > 0).then(|| law("USL", Tone::Suspect, laws::usl)));
    all.push(series("measured", Form::Points, Tone::Leading, &mut coordinator.throughputs()));
    Panel::Plot {
        title: CURVE,
        x: Axis::from("servers", Unit::Number, 1, protocol.workers.max(2).into()),
        y: Axis::from("requests a second", Unit::Thousandths, 0, THOUSANDTHS as i64),
        series: all,
        levels: Vec::from_iter(ceiling(protocol)),
    }
}

/// The throughput that the serial part allows, if nothing else limits it.
fn ceiling(protocol: &Scaling) -> Option<Level> {
    let most = (THOUSANDTHS * SECOND * protocol.speed).checked_div(protocol.serial_us)?;
    let is_near = most <= HEADROOM * laws::amdahl(protocol, protocol.workers);
    (is_near && protocol.coordination_us == 0).then(|| Level {
        label: format!("ceiling {}", whole(most)),
        at: most as i64,
        tone: Tone::Suspect,
    })
}

/// The parts of a request's time, if `used` healthy servers share it.
fn times(protocol: &Scaling, used: u32) -> Panel {
    let Scaling { serial_us, parallel_us, coordination_us, speed, .. } = *protocol;
    let count = |time: Time, label: &str, detail: String, tone: Tone| {
        let number = (time / speed + MILLISECOND / 2) / MILLISECOND;
        Count { number, label: label.to_string(), detail, total: 0, tone }
    };
    let (servers, others) = (u64::from(used.max(1)), u64::from(used.saturating_sub(1)));
    let shared =
        format!("{} shared by {}", millis(parallel_us / speed), counted(servers, "server"));
    let mut counts = vec![
        count(serial_us, "ms for the serial part", "cannot be shared".to_string(), Tone::Neutral),
        count(parallel_us / servers, "ms of computing", shared, Tone::Neutral),
    ];
    if coordination_us > 0 {
        let each = format!("{} of {}", counted(others, "update"), millis(coordination_us / speed));
        counts.push(count(coordination_us * others, "ms for updates", each, Tone::Suspect));
    }
    Panel::Counts { title: TIMES, counts }
}

fn capacity(coordinator: &Coordinator) -> Panel {
    let (throughput, servers) =
        (coordinator.throughput(coordinator.used), counted(coordinator.used.into(), "server"));
    let count = Count {
        number: throughput.map_or(0, whole),
        label: "requests a second".to_string(),
        detail: if throughput.is_some() {
            format!("with {servers}")
        } else {
            "not measured yet".to_string()
        },
        total: 0,
        tone: Tone::Leading,
    };
    Panel::Counts { title: CAPACITY, counts: vec![count] }
}

pub fn shortcuts(used: u32, workers: u32) -> Vec<Shortcut> {
    let mut counts = Vec::new();
    for count in [used + 1, used - 1, workers, 1] {
        if count != used && (1..=workers).contains(&count) && !counts.contains(&count) {
            counts.push(count);
        }
    }
    let shortcut = |count: u32| {
        Shortcut::new(&format!("Use {}", counted(count.into(), "server")), &format!("use {count}"))
    };
    counts.into_iter().map(shortcut).collect()
}

/// Rounds a throughput to whole requests a second.
fn whole(throughput: u64) -> u64 {
    (throughput + THOUSANDTHS / 2) / THOUSANDTHS
}

fn coordinator<'a>(servers: &Servers<'a, Scaling>) -> &'a Coordinator {
    match &servers.states[COORDINATOR.index()].0 {
        Node::Coordinator(coordinator) => coordinator,
        _ => unreachable!("a node keeps its job"),
    }
}
