//! The state of a branch, and the messages.

use super::OPENING;
use interleave_blocks::channel::Packet;
use interleave_blocks::reliable::{Reliable, Wire};
use interleave_model::types::NodeId;
use interleave_sim::chunks::Chunks;

/// A message of the algorithm.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub enum Body {
    /// Money.
    Transfer(Transfer),
    /// The marker of the snapshot with this number.
    Marker(u64),
}

/// Money on its way.
#[derive(Clone, Copy, Debug, Hash)]
#[doc(hidden)]
pub struct Transfer {
    pub(super) amount: u64,
    /// The last snapshot that its sender had recorded. It is only for the properties.
    pub(super) sent_after: u64,
}

interleave_sim::messages! {
    /// The kinds of message, as users know them.
    pub(super) enum Kind {
        /// Money that has left one branch for another.
        Transfer,
        /// Its sender has recorded its balance. Earlier transfers on this channel are before the cut.
        Marker,
        /// All messages up to this number have arrived.
        Receipt as reply,
    }
}

impl Kind {
    pub(super) fn of(wire: &Wire<Body>) -> Kind {
        match wire {
            Wire::Data(Packet { body: Body::Transfer(_), .. }) => Kind::Transfer,
            Wire::Data(Packet { body: Body::Marker(_), .. }) => Kind::Marker,
            Wire::Receipt(_) => Kind::Receipt,
        }
    }
}

interleave_sim::timers! {
    pub(super) enum Timer {
        /// A customer sends money to another branch.
        Customer = "customer",
        /// Messages without a receipt are sent again.
        Again = "again",
        /// The branch confirms what it has received.
        Receipt = "receipt",
    }
}

/// A branch. All of it is on stable storage.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct State {
    pub(super) me: NodeId,
    pub(super) balance: u64,
    /// The branch's parts of all snapshots, from number 1.
    pub(super) recordings: Chunks<Recording>,
    /// The number of the last marker from each branch.
    pub(super) markers: Vec<u64>,
    pub(super) channels: Reliable<Body>,
    /// The first balance, for the properties.
    pub(super) opening: u64,
    /// The first transfer that has overtaken a marker and arrived before the cut, for the properties.
    pub(super) overtaker: Option<(NodeId, Transfer)>,
}

/// A branch's part of one snapshot.
#[derive(Clone, Debug, Hash)]
pub(super) struct Recording {
    pub balance: u64,
    /// The states of the incoming channels: each transfer with its sender.
    pub in_flight: Vec<(NodeId, u64)>,
}

impl Recording {
    /// The money on all incoming channels.
    pub fn money_in_flight(&self) -> u64 {
        self.in_flight.iter().map(|(_, amount)| amount).sum()
    }
}

impl State {
    pub(super) fn new(me: NodeId, branches: u32, channels: Reliable<Body>) -> State {
        State {
            me,
            balance: OPENING,
            recordings: Chunks::new(),
            markers: vec![0; branches as usize],
            channels,
            opening: OPENING,
            overtaker: None,
        }
    }

    /// The number of the last snapshot for which the branch has recorded its balance.
    pub(super) fn recorded(&self) -> u64 {
        self.recordings.len()
    }

    /// The number of the last snapshot of which the branch has all markers.
    pub(super) fn finished(&self) -> u64 {
        self.incoming().map(|(_, marker)| marker).min().unwrap_or(0)
    }

    pub(super) fn is_recording(&self) -> bool {
        self.finished() < self.recorded()
    }

    /// The branches whose marker for the last recorded snapshot is still to come.
    pub(super) fn awaited(&self) -> Vec<NodeId> {
        let open = self.incoming().filter(|(_, marker)| *marker < self.recorded());
        open.map(|(from, _)| from).collect()
    }

    /// The branch's part of a snapshot.
    pub(super) fn recording(&self, number: u64) -> Option<&Recording> {
        self.recordings.get(number.checked_sub(1)?)
    }

    fn incoming(&self) -> impl Iterator<Item = (NodeId, u64)> {
        (0..).map(NodeId).zip(self.markers.iter().copied()).filter(|(from, _)| *from != self.me)
    }
}
