//! Reliable [`Channels`] that send their own packets and receipts, for engines whose every message
//! uses them.
//!
//! A receipt is delayed, as in TCP, and is left out if a message carries the acknowledgement first.
//! So a run without losses shows little but the messages of the algorithm.

use std::collections::BTreeSet;

use super::channel::{Channels, Packet};
use super::warnings::unless_longer;
use interleave_model::types::{NodeId, Time};
use interleave_sim::protocol::{Cx, Protocol, TimerTag};

/// A receipt is delayed by the time until a resend, divided by this.
const RECEIPTS_PER_RESEND: Time = 3;

/// What travels on a channel.
#[derive(Clone, Debug, Hash)]
pub enum Wire<M> {
    /// A message of the algorithm.
    Data(Packet<M>),
    /// All messages up to this number have arrived.
    Receipt(u64),
}

/// The timers of an engine that its channels use.
#[derive(Clone, Copy, Debug, Hash)]
pub struct Timers {
    /// The timer on which the engine calls [`Reliable::resend`].
    pub resend: TimerTag,
    /// The timer on which it calls [`Reliable::send_receipts`].
    pub receipt: TimerTag,
    /// The time between two resends.
    pub again: Time,
}

/// The channels between a node and all others. They belong on stable storage.
#[derive(Clone, Debug, Hash)]
pub struct Reliable<M> {
    channels: Channels<M>,
    /// The nodes whose last messages are not acknowledged yet.
    owed: BTreeSet<NodeId>,
    timers: Timers,
}

impl<M: Clone> Reliable<M> {
    /// Returns the channels between `nodes` nodes.
    pub fn new(nodes: u32, timers: Timers) -> Reliable<M> {
        Reliable { channels: Channels::new(nodes), owed: BTreeSet::new(), timers }
    }

    /// Returns the state after a crash.
    pub fn crashed(&self) -> Reliable<M> {
        Reliable { channels: self.channels.clone().crashed(), owed: BTreeSet::new(), ..*self }
    }

    /// Sends a message, and keeps it until it is acknowledged.
    pub fn send<P: Protocol<Msg = Wire<M>>>(&mut self, to: NodeId, body: M, cx: &mut Cx<'_, P>) {
        cx.send(to, Wire::Data(self.channels.send(to, body)));
        self.owed.remove(&to);
        self.set_timer(cx);
    }

    /// Returns the messages to handle now, each only once. With `in_order`, they come in the order
    /// of their sending.
    pub fn receive<P: Protocol<Msg = Wire<M>>>(
        &mut self,
        (from, wire): (NodeId, Wire<M>),
        in_order: bool,
        cx: &mut Cx<'_, P>,
    ) -> Vec<M> {
        let bodies = match wire {
            Wire::Data(packet) => {
                if self.owed.is_empty() {
                    let delay = self.timers.again / RECEIPTS_PER_RESEND;
                    cx.set_timer(self.timers.receipt, delay, delay);
                }
                self.owed.insert(from);
                self.channels.receive(from, packet, in_order).bodies
            }
            Wire::Receipt(heard) => {
                self.channels.acknowledged(from, heard);
                Vec::new()
            }
        };
        self.set_timer(cx);
        bodies
    }

    /// Sends the receipts that no message has carried.
    pub fn send_receipts<P: Protocol<Msg = Wire<M>>>(&mut self, cx: &mut Cx<'_, P>) {
        for to in std::mem::take(&mut self.owed) {
            cx.send(to, Wire::Receipt(self.channels.heard(to)));
        }
    }

    /// Sends the messages again whose receipts are overdue.
    pub fn resend<P: Protocol<Msg = Wire<M>>>(&mut self, cx: &mut Cx<'_, P>) {
        for (to, packet) in self.channels.again(|to| cx.is_congested(to)) {
            cx.send(to, Wire::Data(packet));
        }
        self.set_timer(cx);
    }

    /// Runs the resend timer while a message is not acknowledged. An engine calls this on a restart.
    pub fn set_timer<P: Protocol>(&mut self, cx: &mut Cx<'_, P>) {
        self.channels.keep_sending(self.timers.resend, self.timers.again, cx);
    }
}

/// Returns a warning if the parameter `again` is too short for receipts to arrive in time.
pub fn warning(again: Time, round_trip: Time) -> Option<String> {
    let needed =
        ("a round trip plus the delay of a receipt", round_trip + again / RECEIPTS_PER_RESEND);
    unless_longer(("again", again), needed, "messages are sent again although none is lost")
}
