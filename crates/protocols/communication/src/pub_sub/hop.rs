//! One end of a hop between a client and the broker: the three levels of MQTT 3.1.1, §4.3.

use std::collections::{BTreeSet, VecDeque};

use super::connection::{Connection, Phase, Request};
use super::info::Note;
use super::publication::{Level, Publication};
use super::{Packet, PubSub};
use crate::display::InTransit;
use interleave_model::types::NodeId;
use interleave_sim::load::Fate;
use interleave_sim::protocol::Cx;

/// What a node knows of its exchange with one peer.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Hop {
    pub connection: Connection,
    /// The messages for the peer, each with the user's request that it stands for. The first one is
    /// in flight.
    pub queue: VecDeque<(Publication, Option<u64>)>,
    /// True if the first message was sent, on this connection or an earlier one.
    is_sent: bool,
    /// True if the peer has answered the first message with `PubRec`.
    is_released: bool,
    /// The messages of level 2 from the peer that it has not released.
    pub ids: BTreeSet<u64>,
    /// For the properties: the last message whose exchange has ended with an acknowledgement,
    /// and the number of such exchanges.
    pub last_acknowledged: Option<u64>,
    pub acknowledged: u64,
    pub in_transit: InTransit,
}

impl Hop {
    pub fn new(connection: Connection) -> Hop {
        Hop {
            connection,
            queue: VecDeque::new(),
            is_sent: false,
            is_released: false,
            ids: BTreeSet::new(),
            last_acknowledged: None,
            acknowledged: 0,
            in_transit: InTransit::default(),
        }
    }

    pub fn peer(&self) -> NodeId {
        self.connection.peer
    }

    /// Forgets the session.
    pub fn clear(&mut self) {
        *self = Hop::new(self.connection.clone());
    }

    /// The numbers of the messages in the queue.
    pub fn queued(&self) -> impl Iterator<Item = u64> {
        self.queue.iter().map(|(publication, _)| publication.id)
    }

    /// Sends a message, or queues it until there is a connection and the earlier ones are
    /// acknowledged. Level 0 has no queue, so without a connection it loses the message.
    pub fn publish(&mut self, message: Publication, arrival: Option<u64>, cx: &mut Cx<'_, PubSub>) {
        if message.level == Level::Zero {
            if self.connection.phase != Phase::Closed {
                self.in_transit.push(message.id, cx.true_time());
                self.connection.send(Packet::Publish(message), cx);
            }
            if let Some(arrival) = arrival {
                cx.finish(arrival, Fate::Answered);
            }
            return;
        }
        self.queue.push_back((message, arrival));
        if self.queue.len() == 1 && self.connection.is_open() {
            self.send_first(cx);
        }
    }

    /// Continues on a new connection. Only here is a packet sent again (MQTT 3.1.1, §4.4).
    pub fn resume(&mut self, config: &PubSub, cx: &mut Cx<'_, PubSub>) {
        self.connection.phase = Phase::Open;
        if let Some(id) = self.queued().next().filter(|_| self.is_sent) {
            cx.report(Note::Resent, || [id.into(), self.peer().into()]);
        }
        self.is_released &= !config.publish_after_release;
        self.send_first(cx);
    }

    /// Moves an unacknowledged message behind the others, unless the peer is known to have it.
    pub fn postpone_first(&mut self) {
        if self.is_sent && !self.is_released && self.queue.len() > 1 {
            self.queue.rotate_left(1);
            self.is_sent = false;
        }
    }

    /// Handles a packet of a message's exchange. Returns the message if it is to be passed on.
    pub fn on_packet(
        &mut self,
        config: &PubSub,
        packet: Packet,
        cx: &mut Cx<'_, PubSub>,
    ) -> Option<Publication> {
        let first = self.queued().next();
        match packet {
            Packet::Publish(message) => return self.on_publish(config, message, cx),
            Packet::PubRec { id } if first == Some(id) => {
                self.is_released = true;
                self.send_first(cx);
            }
            Packet::PubRel { id } => {
                self.ids.remove(&id);
                self.connection.send(Packet::PubComp { id }, cx);
            }
            Packet::PubAck { id } | Packet::PubComp { id } if first == Some(id) => {
                self.complete(cx)
            }
            _ => {}
        }
        None
    }

    fn on_publish(
        &mut self,
        config: &PubSub,
        message: Publication,
        cx: &mut Cx<'_, PubSub>,
    ) -> Option<Publication> {
        let id = message.id;
        match message.level {
            Level::Zero => {}
            Level::One => self.connection.send(Packet::PubAck { id }, cx),
            Level::Two => {
                self.connection.send(Packet::PubRec { id }, cx);
                if !config.id_forgotten && !self.ids.insert(id) {
                    cx.report(Note::Recognized, || [id.into()]);
                    return None;
                }
            }
        }
        Some(message)
    }

    fn send_first(&mut self, cx: &mut Cx<'_, PubSub>) {
        self.is_sent = !self.queue.is_empty();
        let packet = match self.queue.front() {
            Some((first, _)) if self.is_released => Packet::PubRel { id: first.id },
            Some((first, _)) => Packet::Publish(first.clone()),
            None => return self.connection.on_answer(Request::Message, cx),
        };
        self.connection.request(Request::Message, packet, cx);
    }

    fn complete(&mut self, cx: &mut Cx<'_, PubSub>) {
        let Some((message, arrival)) = self.queue.pop_front() else { return };
        if let Some(arrival) = arrival {
            cx.finish(arrival, Fate::Answered);
        }
        self.last_acknowledged = Some(message.id);
        self.acknowledged += 1;
        self.is_released = false;
        self.send_first(cx);
    }
}
