//! Cards, messages and pictures.

use super::info::{INFO, TIMEOUTS};
use super::receiver::Receiver;
use super::sender::{Change, Sender};
use super::{Msg, ReliableLink, SENDER, State, Timer, ends};
use crate::display::{durable, field, node_view};
use interleave_blocks::deliveries::{Promise, Tally};
use interleave_model::types::{MILLISECOND, SECOND, Span, Time};
use interleave_model::view::{
    Axis, Card, Chip, Field, Form, Icon, MessageView, NodeView, Panel, Series, Tone, Unit, Value,
};
use interleave_sim::protocol::Servers;

/// How many chips a line of a card gets.
const CHIPS_MAX: usize = 8;

pub fn node(state: &State) -> NodeView {
    let State { sender, receiver, .. } = state;
    if state.me != SENDER {
        let mut fields = Vec::from(receiver.consumed.fields());
        fields.push(Field { paper: "RCV.NXT", ..field("next", receiver.next) });
        fields.push(field("early", receiver.early.len() as u64));
        let headline = format!("{} delivered", receiver.consumed.seen().len());
        return node_view(&INFO.roles[1], headline, fields);
    }

    let (mean, variation) = sender.estimator.estimate.unzip();
    let time = |name, paper, us: Option<Time>| Field {
        paper,
        ..field(name, us.map_or(Value::None, Value::Duration))
    };
    let fields = vec![
        durable("accepted", sender.accepted.len()),
        durable("acknowledged", sender.stats.acknowledged),
        durable("resent", sender.stats.resent),
        durable("abandoned", sender.stats.abandoned),
        field("in_flight", sender.in_flight as u64),
        field("waiting", (sender.buffer.len() - sender.in_flight) as u64),
        time("round_trip", "SRTT", mean),
        time("variation", "RTTVAR", variation),
        time("timeout", "RTO", Some(sender.estimator.timeout)),
    ];
    node_view(&INFO.roles[0], format!("{} in flight", sender.in_flight), fields)
}

pub fn message(msg: &Msg) -> MessageView {
    let fields = match *msg {
        Msg::Data { connection, number } => vec![
            Field { paper: "SEG.SEQ", ..field("number", number) },
            Field { paper: "ISS", ..field("first", connection) },
        ],
        Msg::Ack { next, echo } => {
            vec![Field { paper: "SEG.ACK", ..field("next", next) }, field("echo", echo)]
        }
        Msg::Reset { connection } => vec![Field { paper: "ISS", ..field("first", connection) }],
    };
    MessageView { refusal: matches!(msg, Msg::Reset { .. }), ..msg.info().view(words(msg), fields) }
}

pub fn words(msg: &Msg) -> String {
    match msg {
        Msg::Data { number, .. } => format!("message {number}"),
        Msg::Ack { next, .. } => format!("ack: need {next}"),
        Msg::Reset { .. } => "no such connection".to_string(),
    }
}

pub fn card(link: &ReliableLink, state: &State) -> Card {
    match state.me {
        SENDER => sender_card(link, &state.sender),
        _ => receiver_card(&state.receiver),
    }
}

fn sender_card(link: &ReliableLink, sender: &Sender) -> Card {
    if !link.acks {
        let sent = format!("{} sent", sender.accepted.len());
        return Card::new(Icon::Server, "no acks", Tone::Leading)
            .about("sent")
            .text(sent, Tone::Neutral);
    }
    let card =
        Card::new(Icon::Server, format!("window {}", link.window), Tone::Leading).about("buffer");
    let chips =
        sender.buffer.iter().take(CHIPS_MAX).enumerate().map(|(place, segment)| {
            match place < sender.in_flight {
                true => Chip::new(segment.number.to_string(), Tone::Trying),
                false => Chip::tentative(segment.number.to_string()),
            }
        });
    let card = match sender.buffer.is_empty() {
        true => card.text("buffer empty", Tone::Neutral),
        false => card.set(chips),
    };

    let (acknowledged, abandoned) = (sender.stats.acknowledged, sender.stats.abandoned);
    let card = card.about("acknowledged");
    let card = match abandoned {
        0 => card.text(format!("{acknowledged} acknowledged"), Tone::Neutral),
        _ => card.text(format!("{acknowledged} acked, {abandoned} unknown"), Tone::Suspect),
    };
    let timeout = Span(sender.estimator.timeout.next_multiple_of(MILLISECOND));
    card.about("timeout")
        .text(format!("timeout {timeout}"), Tone::Neutral)
        .timer(Timer::Retransmit.id())
}

fn receiver_card(receiver: &Receiver) -> Card {
    let card = Card::new(Icon::Server, "delivers", Tone::Following).about("delivered");
    let card = match receiver.consumed.last() {
        None => card.text("nothing yet", Tone::Neutral),
        Some(_) => card.sequence(receiver.consumed.chips()),
    };
    if receiver.early.is_empty() {
        return card;
    }
    let early = receiver.early.iter().take(CHIPS_MAX);
    card.about("gap")
        .text(format!("waits for {}, keeps", receiver.next), Tone::Suspect)
        .set(early.map(|number| Chip::tentative(number.to_string())))
}

pub fn deliveries(
    link: &ReliableLink,
    servers: &Servers<'_, ReliableLink>,
    now: Time,
) -> (Tally, Promise) {
    let (sender, receiver) = ends(servers);
    let buffered = sender.buffer.iter().map(|segment| segment.number);
    let held = buffered.chain(sender.in_transit.at(now)).collect();
    let promise = Promise {
        at_least_once: link.acks && sender.stats.abandoned == 0,
        at_most_once: link.acks,
        in_order: link.acks,
    };
    (Tally::of(&sender.accepted, &held, &[&receiver.consumed]), promise)
}

pub fn timeouts(sender: &Sender) -> Panel {
    let changes = &sender.stats.changes;
    let series = |label: &str, form, tone, value: fn(&Change) -> Option<Time>| {
        let points = changes.iter().filter_map(|it| Some((it.at as i64, value(it)? as i64)));
        Series { label: label.to_string(), form, generation: None, tone, points: points.collect() }
    };
    let from = changes.front().map_or(0, |change| change.at / SECOND * SECOND) as i64;
    Panel::Plot {
        title: TIMEOUTS,
        x: Axis::from("time", Unit::Time, from, from + SECOND as i64),
        y: Axis::from("length", Unit::Time, 0, 100 * MILLISECOND as i64),
        series: vec![
            series("timeout", Form::Steps, Tone::Suspect, |it| Some(it.timeout)),
            series("round trip", Form::Points, Tone::Leading, |it| it.round_trip),
            series("resent", Form::Points, Tone::Violated, |it| {
                it.round_trip.is_none().then_some(it.timeout)
            }),
        ],
        levels: Vec::new(),
    }
}
