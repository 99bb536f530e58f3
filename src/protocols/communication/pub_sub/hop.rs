//! One end of a hop between a client and the broker: the three levels of MQTT 3.1.1, §4.3.

use std::collections::{BTreeSet, VecDeque};

use super::inbox::Inbox;
use super::info::Note;
use super::publication::{Level, Publication};
use super::{Msg, Packet, PubSub, Timer};
use crate::protocols::communication::display::InTransit;
use crate::sim::load::Fate;
use crate::sim::protocol::Cx;
use crate::types::{MILLISECOND, NodeId, Time};

/// How long a node waits for an answer before it sends a packet again.
pub const TIMEOUT: Time = 500 * MILLISECOND;

/// What a node knows of its exchange with one peer.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Hop {
    pub peer: NodeId,
    /// The serial number of the last packet to the peer.
    sent: u64,
    pub inbox: Inbox,
    /// The messages for the peer, each with the user's request that it stands for. The first one is
    /// in flight.
    pub queue: VecDeque<(Publication, Option<u64>)>,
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
    pub fn new(peer: NodeId) -> Hop {
        Hop {
            peer,
            sent: 0,
            inbox: Inbox::default(),
            queue: VecDeque::new(),
            is_released: false,
            ids: BTreeSet::new(),
            last_acknowledged: None,
            acknowledged: 0,
            in_transit: InTransit::default(),
        }
    }

    /// Forgets the session. The serial numbers stay, because they stand for the transport.
    pub fn clear(&mut self) {
        self.inbox.crash();
        let inbox = std::mem::take(&mut self.inbox);
        *self = Hop { sent: self.sent, inbox, ..Hop::new(self.peer) };
    }

    /// The numbers of the messages in the queue.
    pub fn queued(&self) -> impl Iterator<Item = u64> {
        self.queue.iter().map(|(publication, _)| publication.id)
    }

    pub fn send(&mut self, packet: Packet, cx: &mut Cx<'_, PubSub>) {
        self.sent += 1;
        cx.send(self.peer, Msg { serial: self.sent, packet });
    }

    /// Sends a packet that needs an answer, and starts the timer.
    pub fn request(&mut self, packet: Packet, cx: &mut Cx<'_, PubSub>) {
        self.send(packet, cx);
        cx.set_timer_for(Timer::Resend, self.peer.0.into(), TIMEOUT);
    }

    pub fn stop_timer(&self, cx: &mut Cx<'_, PubSub>) {
        cx.cancel_timer_for(Timer::Resend, self.peer.0.into());
    }

    /// Sends a message, or queues it behind those that are not acknowledged.
    pub fn publish(&mut self, message: Publication, arrival: Option<u64>, cx: &mut Cx<'_, PubSub>) {
        if message.level == Level::Zero {
            self.in_transit.push(message.id, cx.true_time());
            self.send(Packet::Publish(message), cx);
            if let Some(arrival) = arrival {
                cx.finish(arrival, Fate::Answered);
            }
            return;
        }
        self.queue.push_back((message, arrival));
        if self.queue.len() == 1 {
            self.send_first(cx);
        }
    }

    /// Repeats the packet that has no answer, if there is one.
    pub fn resend(&mut self, config: &PubSub, cx: &mut Cx<'_, PubSub>) {
        let Some(id) = self.queued().next() else { return };
        cx.report(Note::Resent, || [id.into(), self.peer.into()]);
        self.is_released &= !config.publish_after_release;
        self.send_first(cx);
    }

    /// Moves the first message behind the others, unless the peer is known to have it.
    pub fn postpone_first(&mut self) {
        if !self.is_released && !self.queue.is_empty() {
            self.queue.rotate_left(1);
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
                self.send(Packet::PubComp { id }, cx);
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
            Level::One => self.send(Packet::PubAck { id }, cx),
            Level::Two => {
                self.send(Packet::PubRec { id }, cx);
                if !config.id_forgotten && !self.ids.insert(id) {
                    cx.report(Note::Recognized, || [id.into()]);
                    return None;
                }
            }
        }
        Some(message)
    }

    fn send_first(&mut self, cx: &mut Cx<'_, PubSub>) {
        match self.queue.front() {
            Some((first, _)) if self.is_released => {
                self.request(Packet::PubRel { id: first.id }, cx)
            }
            Some((first, _)) => self.request(Packet::Publish(first.clone()), cx),
            None => self.stop_timer(cx),
        }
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
