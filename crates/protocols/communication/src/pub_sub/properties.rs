//! The promises, judged by what was published and what the subscribers have got.

use super::broker::Session;
use super::info::Property;
use super::publication::{Level, Publication};
use super::topics::matches;
use super::{BROKER, PUBLISHER, PubSub};
use interleave_blocks::deliveries::{Consumed, Promise, Tally};
use interleave_blocks::phrases::counted;
use interleave_model::types::NodeId;
use interleave_sim::protocol::Servers;
use interleave_sim::verdict::Verdicts;

/// What has been checked already.
#[derive(Clone, Default, Hash)]
pub struct Checked {
    /// The latest message that has reached the broker.
    routed: Option<u64>,
    /// The broker's number of crashes, and the balance of its sessions.
    suspects: (u64, i64),
}

/// What the two levels promise together, apart from full queues and clean sessions.
pub fn promise(config: &PubSub) -> Promise {
    let second_hop = config.level.min(config.subscriber_level);
    Promise {
        at_least_once: second_hop != Level::Zero,
        at_most_once: config.level != Level::One && second_hop != Level::One,
        in_order: true,
    }
}

/// What the subscriber of a session has got.
pub fn consumed<'a>(servers: &Servers<'a, PubSub>, session: &Session) -> &'a Consumed {
    &servers.states[session.hop.peer().index()].subscriber.consumed
}

pub fn observe(
    config: &PubSub,
    checked: &mut Checked,
    servers: &Servers<'_, PubSub>,
    node: NodeId,
    verdicts: &mut Verdicts,
) {
    let promise = promise(config);
    let consumed = &servers.states[node.index()].subscriber.consumed;
    for (property, is_found, how) in [
        (Property::Delivered, !consumed.seen().is_empty(), ""),
        (Property::InOrder, consumed.reordered() > 0, " after a later one"),
        (Property::AtMostOnce, consumed.repeated() > 0, " twice"),
    ] {
        if is_found {
            let because = || format!("{} has got a message{how}", servers.names.name(node));
            verdicts.report(property, &[node], because);
        }
    }

    for Session { hop, subscription, .. } in &servers.states[BROKER.index()].broker.sessions {
        if subscription.version < servers.states[hop.peer().index()].subscriber.confirmed {
            verdicts.report(Property::SubscriptionKept, &[BROKER, hop.peer()], || {
                format!("n2 has lost the subscription of {}", servers.names.name(hop.peer()))
            });
        }
    }
    if let Some((peer, because)) = misrouted(checked, servers) {
        verdicts.report(Property::SubscriptionKept, &[BROKER, peer], || because);
    }
    let sessions = &servers.states[BROKER.index()].broker.sessions;
    if promise.at_least_once && sessions.iter().any(|session| !session.dropped.is_empty()) {
        let because = match config.is_clean {
            true => "the broker drops the messages of a clean session, or of a full queue",
            false => "a queue was full, so the broker has dropped a message",
        };
        verdicts.allow_breach(Property::AtLeastOnce, because);
    }
    if promise.at_least_once
        && let Some(because) = loss(checked, servers)
    {
        verdicts.report(Property::AtLeastOnce, &[BROKER], || because);
    }
}

/// Compares the routing of a new message with the filters that the subscribers themselves have. One
/// that is just changing its filters may get the message or not.
fn misrouted(checked: &mut Checked, servers: &Servers<'_, PubSub>) -> Option<(NodeId, String)> {
    let broker = &servers.states[BROKER.index()].broker;
    let Publication { id, topic, .. } = broker.latest.as_ref()?;
    if checked.routed.replace(*id) == Some(*id) {
        return None;
    }
    broker.sessions.iter().find_map(|Session { hop, matched, .. }| {
        let subscriber = &servers.states[hop.peer().index()].subscriber;
        let is_wanted = subscriber.subscription.filters.iter().any(|it| matches(it, topic));
        (subscriber.is_subscribed() && is_wanted != matched.contains(*id)).then(|| {
            let name = servers.names.name(hop.peer());
            let because = match is_wanted {
                true => {
                    format!("n2 makes no copy of message {id} for {name}, which wants its topic")
                }
                false => {
                    format!("n2 copies message {id} for {name}, which does not want its topic")
                }
            };
            (hop.peer(), because)
        })
    })
}

/// The matched messages that are not queued, acknowledged or dropped. A loss changes this number,
/// and so does a repeated message.
fn balance(Session { hop, matched, dropped, .. }: &Session) -> i64 {
    matched.len() as i64 - (hop.queue.len() as u64 + hop.acknowledged + dropped.len()) as i64
}

/// Describes a loss. All messages are counted only after a crash, or if the balance has changed.
fn loss(checked: &mut Checked, servers: &Servers<'_, PubSub>) -> Option<String> {
    let broker = &servers.states[BROKER.index()].broker;
    let acknowledged = servers.states[PUBLISHER.index()].publisher.hop.last_acknowledged;
    if let Some(id) = acknowledged.filter(|&id| !broker.arrived.contains(id)) {
        return Some(format!("message {id} counts as acknowledged, but n2 has not got it"));
    }

    let suspects = (broker.crashes, broker.sessions.iter().map(balance).sum());
    let is_suspect = std::mem::replace(&mut checked.suspects, suspects) != suspects;
    broker.sessions.iter().find_map(|session| {
        let (consumed, name) =
            (consumed(servers, session), || servers.names.name(session.hop.peer()));
        if let Some(id) = session.hop.last_acknowledged.filter(|&id| !consumed.seen().contains(id))
        {
            return Some(format!(
                "message {id} counts as acknowledged, but {} has not got it",
                name()
            ));
        }
        if !is_suspect {
            return None;
        }
        let mut explained = session.dropped.clone();
        for id in session.hop.queued() {
            explained.insert(id);
        }
        let lost = Tally::of(&session.matched, &explained, &[consumed]).lost;
        (lost > 0).then(|| format!("n2 has lost {} for {}", counted(lost, "message"), name()))
    })
}

pub fn unrecovered(servers: &Servers<'_, PubSub>) -> Option<String> {
    if let Some(id) = servers.states[PUBLISHER.index()].publisher.hop.queued().next() {
        return Some(format!("n1 still has message {id}"));
    }
    servers.states[BROKER.index()].broker.sessions.iter().find_map(|session| {
        let peer = session.hop.peer();
        let (wanted, name) =
            (&servers.states[peer.index()].subscriber.subscription, servers.names.name(peer));
        if !session.hop.connection.is_open() {
            return Some(format!("n2 has no connection to {name}"));
        }
        if wanted.version != session.subscription.version {
            return Some(format!("n2 does not have the subscription of {name}"));
        }
        Some(format!("n2 still has message {} for {name}", session.hop.queued().next()?))
    })
}
