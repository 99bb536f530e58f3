//! What stands for TCP's order: the packets of a peer are handled once, and never out of order.
//!
//! A packet waits for those that it has overtaken, but not forever. One that comes later still is
//! ignored, and so counts as lost.

use std::collections::BTreeMap;

use super::info::Note;
use super::publication::Publication;
use super::{Msg, Packet, PubSub, Timer};
use interleave_model::types::{MILLISECOND, NodeId, Time};
use interleave_sim::protocol::Cx;

/// A packet waits between one and two such periods for a gap to close.
const GAP_WAIT: Time = 300 * MILLISECOND;

#[derive(Clone, Debug, Default, Hash)]
#[doc(hidden)]
pub struct Inbox {
    /// The serial number of the last packet that was handled.
    handled: u64,
    /// The packets behind a gap. The timer runs while there are any.
    early: BTreeMap<u64, Packet>,
    /// The last packet that had arrived when the timer was set.
    timed: u64,
}

impl Inbox {
    /// Returns the packets that can now be handled.
    pub fn accept(&mut self, peer: NodeId, msg: Msg, cx: &mut Cx<'_, PubSub>) -> Vec<Packet> {
        let Msg { serial, packet, .. } = msg;
        if serial <= self.handled {
            if let Packet::Publish(Publication { id, .. }) = packet
                && serial < self.handled
            {
                cx.report(Note::Overtaken, || [id.into()]);
            }
            return Vec::new();
        }

        let is_timer_set = !self.early.is_empty();
        self.early.insert(serial, packet);
        let ready = self.release(self.handled);
        match is_timer_set {
            true if self.early.is_empty() => cx.cancel_timer_for(Timer::Gap, peer.0.into()),
            true => {}
            false => self.set_timer(peer, cx),
        }
        ready
    }

    /// Gives up the gaps that have had their time, and returns the packets behind them.
    pub fn on_timeout(&mut self, peer: NodeId, cx: &mut Cx<'_, PubSub>) -> Vec<Packet> {
        let ready = self.release(self.timed);
        self.set_timer(peer, cx);
        ready
    }

    /// Takes the packets up to a serial number, and those that follow without a gap.
    fn release(&mut self, through: u64) -> Vec<Packet> {
        let mut ready = Vec::new();
        while let Some(first) = self.early.first_entry()
            && *first.key() <= through.max(self.handled + 1)
        {
            self.handled = *first.key();
            ready.push(first.remove());
        }
        ready
    }

    fn set_timer(&mut self, peer: NodeId, cx: &mut Cx<'_, PubSub>) {
        if let Some((&last, _)) = self.early.last_key_value() {
            self.timed = last;
            cx.set_timer_for(Timer::Gap, peer.0.into(), GAP_WAIT);
        }
    }
}
