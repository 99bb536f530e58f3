//! Cards, messages and pictures.

use super::broker::{Broker, Session};
use super::clients::Subscriber;
use super::connection::Phase;
use super::hop::Hop;
use super::info::INFO;
use super::publication::Publication;
use super::topics::USUAL_TOPICS;
use super::{BROKER, PUBLISHER, Packet, PubSub, State, Subscription, Timer, properties};
use crate::display::{durable, field, node_view};
use interleave_blocks::deliveries::{Numbers, Promise, Tally};
use interleave_blocks::phrases::counted;
use interleave_model::spec::Shortcut;
use interleave_model::types::{NodeNames, Time};
use interleave_model::view::{Card, CardLine, Field, Icon, MessageView, NodeView, Tone, Value};
use interleave_sim::protocol::Servers;

pub fn node(state: &State) -> NodeView {
    let State { publisher, broker, subscriber, .. } = state;
    match state.me {
        PUBLISHER => {
            let fields = vec![
                durable("published", publisher.published.len()),
                durable("unacknowledged", publisher.hop.queue.len() as u64),
                connections(&publisher.hop),
            ];
            node_view(&INFO.roles[0], counted(publisher.published.len(), "message"), fields)
        }
        BROKER => {
            let each = |count: fn(&Session) -> u64| {
                let sessions = broker.sessions.iter();
                Value::PerNode(sessions.map(|it| (it.hop.peer(), count(it) as i64)).collect())
            };
            let connected = hops(broker).filter(|hop| hop.connection.is_open());
            let fields = vec![
                durable("arrived", broker.arrived.len()),
                durable("ids", broker.intake.ids.len() as u64),
                durable("filters", each(|it| it.subscription.filters.len() as u64)),
                durable("queued", each(|it| it.hop.queue.len() as u64)),
                durable("dropped", each(|it| it.dropped.len())),
                field("connected", Value::Nodes(connected.map(Hop::peer).collect())),
            ];
            node_view(&INFO.roles[1], counted(broker.arrived.len(), "message"), fields)
        }
        _ => {
            let mut fields = Vec::from(subscriber.consumed.fields());
            fields.push(durable("topics", filters(&subscriber.subscription)));
            fields.push(durable("ids", subscriber.hop.ids.len() as u64));
            fields.push(connections(&subscriber.hop));
            node_view(&INFO.roles[2], counted(subscriber.consumed.seen().len(), "message"), fields)
        }
    }
}

/// How many connections a client has opened.
fn connections(hop: &Hop) -> Field {
    durable("connections", hop.connection.number)
}

fn hops(broker: &Broker) -> impl Iterator<Item = &Hop> {
    std::iter::once(&broker.intake).chain(broker.sessions.iter().map(|session| &session.hop))
}

pub fn message(packet: &Packet) -> MessageView {
    let identifier = |id: u64| Field { paper: "Packet Identifier", ..field("id", id) };
    let fields = match packet {
        Packet::Subscribe(subscription) => vec![field("topics", filters(subscription))],
        Packet::ConnAck { has_session } => {
            vec![Field {
                paper: "Session Present",
                ..field("has_session", Value::Bool(*has_session))
            }]
        }
        Packet::SubAck { .. }
        | Packet::Connect { .. }
        | Packet::PingReq
        | Packet::PingResp
        | Packet::Probe
        | Packet::ProbeAck
        | Packet::Reset => Vec::new(),
        Packet::Publish(Publication { id, topic, level }) => {
            vec![identifier(*id), field("topic", topic.clone()), field("qos", *level as u64)]
        }
        Packet::PubAck { id }
        | Packet::PubRec { id }
        | Packet::PubRel { id }
        | Packet::PubComp { id } => vec![identifier(*id)],
    };
    let refusal = matches!(packet, Packet::Reset);
    MessageView { refusal, ..packet.info().view(words(packet), fields) }
}

pub fn words(packet: &Packet) -> String {
    match packet {
        Packet::Subscribe(subscription) => match &subscription.filters[..] {
            [filter] => format!("send me {filter}"),
            filters => format!("send me {}", counted(filters.len() as u64, "topic")),
        },
        Packet::SubAck { .. } => "subscribed".to_string(),
        Packet::Publish(Publication { id, topic, .. }) => format!("{topic} {id}"),
        Packet::PubAck { id } => format!("got {id}"),
        Packet::PubRec { id } => format!("got {id}, noted"),
        Packet::PubRel { id } => format!("forget {id}"),
        Packet::PubComp { id } => format!("forgot {id}"),
        Packet::Connect { .. } => "connect".to_string(),
        Packet::ConnAck { .. } => "connected".to_string(),
        Packet::PingReq => "ping".to_string(),
        Packet::PingResp => "pong".to_string(),
        Packet::Probe => "still there?".to_string(),
        Packet::ProbeAck => "still here".to_string(),
        Packet::Reset => "connection closed".to_string(),
    }
}

fn filters(subscription: &Subscription) -> String {
    match subscription.filters.is_empty() {
        true => "none".to_string(),
        false => subscription.filters.join(" "),
    }
}

pub fn card(config: &PubSub, state: &State, names: NodeNames) -> Card {
    match state.me {
        PUBLISHER => {
            let level = format!("QoS {}", config.level as u64);
            let published = format!("{} published", state.publisher.published.len());
            let card = Card::new(Icon::Person, level, Tone::Client)
                .about("published")
                .text(published, Tone::Neutral);
            match state.publisher.hop.queue.len() {
                0 => card,
                open => card
                    .about("unconfirmed")
                    .text(format!("{open} unconfirmed"), Tone::Trying)
                    .timer(Timer::Resend.id()),
            }
        }
        BROKER => with_sessions(broker_card(&state.broker), config, &state.broker, names),
        _ => subscriber_card(&state.subscriber),
    }
}

fn broker_card(broker: &Broker) -> Card {
    let queued: usize = broker.sessions.iter().map(|session| session.hop.queue.len()).sum();
    let is_offline =
        |hop: &&Hop| hop.connection.phase == Phase::Closed && hop.connection.number > 0;
    let role = match hops(broker).filter(is_offline).count() {
        0 => String::new(),
        offline => format!("{offline} offline"),
    };
    let card = Card::new(Icon::Queue, role, Tone::Leading).about("queue").queue(queued as u32, 0);
    let card = with_ids(card.timer(Timer::Resend.id()), &broker.intake);
    match broker.sessions.iter().map(|session| session.dropped.len()).sum::<u64>() {
        0 => card,
        dropped => card.about("dropped").text(format!("{dropped} dropped"), Tone::Suspect),
    }
}

/// Offers the length of each subscriber's queue, and its limit.
fn with_sessions(mut card: Card, config: &PubSub, broker: &Broker, names: NodeNames) -> Card {
    for Session { hop, .. } in broker.sessions.iter().take(Card::LINES_MAX) {
        let text = format!("holds {} for {}", hop.queue.len(), names.name(hop.peer()));
        let tone = if hop.queue.is_empty() { Tone::Neutral } else { Tone::Trying };
        card = card.on_request("sessions", CardLine::Text(text, tone));
    }
    card.on_request("room", CardLine::Text(format!("queue limit: {}", config.queue), Tone::Neutral))
}

fn subscriber_card(subscriber: &Subscriber) -> Card {
    let role = if subscriber.hop.connection.phase == Phase::Opening { "connects" } else { "" };
    let card = Card::new(Icon::Server, role, Tone::Following)
        .on_request("got", subscriber.consumed.told("got", "got nothing"));
    let card = match subscriber.consumed.last() {
        Some(_) => card.about("received").sequence(subscriber.consumed.chips()),
        None => card,
    };
    let wanted = match subscriber.subscription.filters.is_empty() {
        true => "wants nothing".to_string(),
        false => format!("wants {}", subscriber.subscription.filters.join(", ")),
    };
    with_ids(card.about("wants").text(wanted, Tone::Neutral), &subscriber.hop)
}

fn with_ids(card: Card, hop: &Hop) -> Card {
    match hop.ids.last() {
        Some(id) => card.about("ids").text(format!("remembers {id}"), Tone::Trying),
        None => card,
    }
}

pub fn shortcuts(state: &State) -> Vec<Shortcut> {
    let filters = &state.subscriber.subscription.filters;
    let shortcut = |topic: &str| {
        let (label, command) = match state.me {
            PUBLISHER => ("Publish", "publish"),
            BROKER => return None,
            _ if filters.iter().any(|filter| **filter == *topic) => ("Leave", "unsubscribe"),
            _ => ("Subscribe to", "subscribe"),
        };
        Some(Shortcut::new(&format!("{label} {topic}"), &format!("{command} {topic}")))
    };
    USUAL_TOPICS.into_iter().filter_map(shortcut).collect()
}

/// Counts for all subscribers together. A message that never reached the broker counts once.
pub fn deliveries(config: &PubSub, servers: &Servers<'_, PubSub>, now: Time) -> (Tally, Promise) {
    let publisher = &servers.states[PUBLISHER.index()].publisher;
    let broker = &servers.states[BROKER.index()].broker;
    let held = |hop: &Hop, mut held: Numbers| {
        for id in hop.queued().chain(hop.in_transit.at(now)) {
            held.insert(id);
        }
        held
    };

    let first_hop =
        Tally::of(&publisher.published, &held(&publisher.hop, broker.arrived.clone()), &[]);
    let tally = broker.sessions.iter().fold(first_hop, |tally, session| {
        let consumed = properties::consumed(servers, session);
        tally.plus(Tally::of(
            &session.matched,
            &held(&session.hop, Numbers::default()),
            &[consumed],
        ))
    });
    let mut promise = properties::promise(config);
    promise.at_least_once &= broker.sessions.iter().all(|session| session.dropped.is_empty());
    (tally, promise)
}
