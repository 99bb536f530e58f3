//! Cards, messages and pictures.

use super::consumer::Consumer;
use super::info::INFO;
use super::producer::Producer;
use super::queue::Queue;
use super::{Job, Msg, PRODUCER, QUEUE, State, Timer, WorkQueue, properties};
use crate::display::{durable, field, node_view};
use interleave_blocks::deliveries::{Promise, Tally};
use interleave_blocks::phrases::counted;
use interleave_model::types::Time;
use interleave_model::view::{
    Card, CardLine, Chip, Field, Icon, MessageView, NodeView, Tone, Value,
};
use interleave_sim::protocol::Servers;

/// How many hidden jobs the queue's card can show.
const CHIPS_MAX: usize = 6;

pub fn node(config: &WorkQueue, state: &State) -> NodeView {
    let State { producer, queue, consumer, .. } = state;
    match state.me {
        PRODUCER => {
            let fields = vec![
                durable("produced", producer.produced),
                durable("confirmed", producer.confirmed.len()),
                durable("refused", producer.refused),
                field("unconfirmed", producer.unconfirmed.len() as u64),
            ];
            node_view(&INFO.roles[0], counted(producer.produced, "job"), fields)
        }
        QUEUE => {
            let stored =
                |name, count: u64| Field { durable: !config.jobs_in_memory, ..field(name, count) };
            let fields = vec![
                stored("jobs", queue.entries.len() as u64),
                field("visible", queue.visible.len() as u64),
                field("hidden", queue.hidden()),
                stored("dead", queue.dead.len()),
                durable("handed_out", queue.handles),
            ];
            node_view(&INFO.roles[1], counted(queue.entries.len() as u64, "job"), fields)
        }
        _ => {
            let job = consumer.jobs.front().map_or(Value::None, |(job, _)| job.number.into());
            let done = consumer.done.seen().len();
            let fields = vec![
                field("job", job),
                durable("done", done),
                durable("repeated", consumer.done.repeated()),
                durable("failures", consumer.failures),
            ];
            node_view(&INFO.roles[2], format!("{done} done"), fields)
        }
    }
}

pub fn message(msg: &Msg) -> MessageView {
    let receipt = |handle| Field { paper: "ReceiptHandle", ..field("handle", handle) };
    let poison = |job: Job| field("poison", Value::Bool(job.is_poison));
    let fields = match *msg {
        Msg::Send { job } => vec![field("job", job.number), poison(job)],
        Msg::Stored { number } | Msg::Full { number } => vec![field("job", number)],
        Msg::Receive => Vec::new(),
        Msg::Deliver { job, handle } => {
            vec![field("job", job.number), poison(job), receipt(handle)]
        }
        Msg::Delete { number, handle } => vec![field("job", number), receipt(handle)],
    };
    MessageView { refusal: matches!(msg, Msg::Full { .. }), ..msg.info().view(words(msg), fields) }
}

pub fn words(msg: &Msg) -> String {
    match msg {
        Msg::Send { job } => format!("store {}", name(job)),
        Msg::Stored { number } => format!("{number} is stored"),
        Msg::Full { number } => format!("no room for {number}"),
        Msg::Receive => "any job?".to_string(),
        Msg::Deliver { job, .. } => format!("do {}", name(job)),
        Msg::Delete { number, .. } => format!("delete {number}"),
    }
}

fn name(job: &Job) -> String {
    format!("{} {}", if job.is_poison { "poison" } else { "job" }, job.number)
}

pub fn card(config: &WorkQueue, state: &State) -> Card {
    match state.me {
        PRODUCER => producer_card(&state.producer),
        QUEUE => queue_card(&state.queue).on_request("room", room(config, &state.queue)),
        _ => consumer_card(&state.consumer),
    }
}

fn producer_card(producer: &Producer) -> Card {
    let card = Card::new(Icon::Person, "", Tone::Client).about("answers");
    let confirmed = producer.confirmed.len();
    match producer.refused {
        0 => card.text(format!("{confirmed} confirmed"), Tone::Neutral),
        refused => card.text(format!("{confirmed} ok, {refused} refused"), Tone::Suspect),
    }
}

fn queue_card(queue: &Queue) -> Card {
    let role = format!("holds {}", queue.entries.len());
    let mut card = Card::new(Icon::Queue, role, Tone::Leading).timer(Timer::Visibility.id());
    // A small card has room for one line, which must not make a queue with hidden jobs look empty.
    if !queue.visible.is_empty() || queue.entries.is_empty() {
        card = card.about("waiting").queue(queue.visible.len() as u32, 0);
    }
    if queue.hidden() > 0 {
        let hidden = queue.entries.values().filter(|entry| entry.is_hidden).take(CHIPS_MAX);
        card = card.about("hidden").set(hidden.map(|entry| match entry.receives {
            1 => Chip::tentative(format!("#{} hidden", entry.job.number)),
            receives => Chip::tentative(format!("#{}, try {receives}", entry.job.number)),
        }));
    }
    match queue.dead.len() {
        0 => card,
        dead => card.about("dead").text(counted(dead, "dead letter"), Tone::Suspect),
    }
}

/// How much of the capacity the jobs take.
fn room(config: &WorkQueue, queue: &Queue) -> CardLine {
    let (held, capacity) = (queue.entries.len() as u64, config.capacity);
    match held < capacity {
        true => CardLine::Text(format!("{held} of {capacity} places"), Tone::Neutral),
        false => CardLine::Text(format!("full: {held} of {capacity}"), Tone::Suspect),
    }
}

fn consumer_card(consumer: &Consumer) -> Card {
    let role = if consumer.jobs.is_empty() { "idle" } else { "works" };
    let card = Card::new(Icon::Server, role, Tone::Following).timer(Timer::Work.id());
    let tone = if consumer.failures == 0 { Tone::Neutral } else { Tone::Suspect };
    let failures = format!("failed {}", counted(consumer.failures, "time"));
    let card = card
        .on_request("did", consumer.done.told("did", "nothing done"))
        .on_request("failures", CardLine::Text(failures, tone));
    let card = match consumer.jobs.front() {
        Some((job, _)) => {
            card.about("job").value(Chip::new(format!("on {}", name(job)), Tone::Trying))
        }
        None if consumer.done.last().is_none() => {
            card.about("done").text("nothing done", Tone::Neutral)
        }
        None => card,
    };
    match consumer.done.last() {
        Some(_) => card.about("done").sequence(consumer.done.chips()),
        None => card,
    }
}

pub fn deliveries(
    config: &WorkQueue,
    servers: &Servers<'_, WorkQueue>,
    now: Time,
) -> (Tally, Promise) {
    let in_progress = servers.states.iter().flat_map(|state| &state.consumer.jobs);
    let held = properties::stored(servers)
        .chain(in_progress.map(|(job, _)| job.number))
        .chain(servers.states[QUEUE.index()].queue.in_transit.at(now));
    let at_least_once = config.ack_after_work;
    let promise = Promise { at_least_once, at_most_once: !at_least_once, in_order: false };
    (properties::tally(servers, held.collect()), promise)
}
