//! The state of a server, and the messages.

use std::rc::Rc;

use super::disks::Disk;
use super::keys::{Entry, Key, Keys, Version};
use super::membership::{Layout, Membership};
use interleave_blocks::pacing::{Budget, RoundTrips, Sent, Timeouts};
use interleave_model::spec::{KeyValueOp, KeyValueOut};
use interleave_model::types::{NodeId, Time};
use interleave_sim::chunks::Chunks;
use interleave_sim::declare::Unhashed;
use interleave_sim::protocol::Request;

/// The state of a server.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct State {
    /// The server itself.
    pub me: NodeId,
    /// Stable: its disk.
    pub disk: Disk,
    /// Stable: the latest membership that it has heard of.
    pub layout: Layout,
    /// Stable: its keys.
    pub keys: Keys,
    /// Stable: the intent that commands have set.
    pub intent: Intent,
    /// Requests that wait until every holder of the key has answered.
    pub pending: Vec<Pending>,
    /// Volatile: how many of them it may repeat.
    pub budget: Budget,
    /// Volatile: how long they take.
    pub round_trips: RoundTrips,
    /// Keys that it has to hand over.
    pub outboxes: Vec<Outbox>,
    /// What the manager knows of the other servers. Only the manager has entries.
    pub peers: Vec<Peer>,
    /// Data for panels and properties only.
    pub journal: Unhashed<Journal>,
}

/// Whether a server wants to be on the ring, and with what weight.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Intent {
    /// Whether it wants to hold keys.
    pub member: bool,
    /// How many, compared with the others.
    pub weight: u32,
}

/// A request that was performed but not yet answered.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Pending {
    /// The client's request.
    pub request: Request<KeyValueOp>,
    /// The key.
    pub key: Key,
    /// The version that every holder has to store first.
    pub version: Version,
    /// The answer for the client.
    pub answer: KeyValueOut,
    /// The holders that have not stored it yet: a bit for each server.
    pub missing: u64,
    /// Whether it was already waiting when the timer last went off.
    pub waited: bool,
    /// When its entry was last sent.
    pub sent: Sent,
    /// For how long its client has been silent.
    pub timeouts: Timeouts,
}

/// Keys that this server hands over to another one.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Outbox {
    /// The receiver.
    pub to: NodeId,
    /// All keys, in order.
    pub keys: Rc<[Key]>,
    /// How many have arrived.
    pub arrived: u64,
    /// Whether the present chunk was already sent when the timer last went off.
    pub waited: bool,
}

/// What the manager knows of a server.
#[derive(Clone, Copy, Debug, Default, Hash)]
#[doc(hidden)]
pub struct Peer {
    /// The number of reports that it has missed in a row.
    pub missed: u64,
    /// Its last report; none since the manager started.
    pub report: Option<Report>,
}

/// What a server reports about itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Report {
    /// The number of the membership that it knows.
    pub number: u64,
    /// Whether it has handed over all keys that it has to under that membership.
    pub done: bool,
    /// Its intent.
    pub intent: Intent,
    /// Its disk.
    pub disk: Disk,
}

interleave_sim::messages! {
    /// The messages between servers.
    #[derive(Clone, Debug, Hash)]
    #[doc(hidden)]
    pub enum Msg {
        /// I know this membership, and I have handed over my keys or not.
        Report(Report),
        /// These servers are on the ring now.
        Membership(Membership),
        /// Store this entry.
        Replicate {
            /// The sender's membership.
            number: u64,
            /// The key.
            key: Key,
            /// What to store.
            entry: Entry,
        },
        /// It is stored.
        Stored {
            /// The sender's membership.
            number: u64,
            /// The key.
            key: Key,
            /// The version of the entry that was sent.
            version: Version,
        } as reply,
        /// Store these keys.
        Transfer {
            /// The sender's membership.
            number: u64,
            /// How many keys were sent before.
            first: u64,
            /// The keys with their entries.
            entries: Rc<[(Key, Entry)]>,
        },
        /// They have arrived.
        Transferred {
            /// The sender's membership.
            number: u64,
            /// How many keys have arrived.
            arrived: u64,
        } as reply,
    }
}

/// What has happened, for panels and properties only. No handler reads it, so it is not part of a
/// state's hash.
#[derive(Clone, Debug, Default)]
#[doc(hidden)]
pub struct Journal {
    /// Every entry that a client was told of.
    pub acknowledged: Chunks<(Key, Version)>,
    /// How many keys were dropped.
    pub dropped: u64,
    /// For each membership under which keys were handed over, its number and their number.
    pub moved: Rc<Vec<(u64, u64)>>,
    /// Every membership under which keys had to move, as the manager announced it.
    pub changes: Rc<Vec<Membership>>,
    /// The latest request that the server performed.
    pub lookup: Option<Lookup>,
}

/// A request that reached the owner of its key.
#[derive(Clone, Debug)]
#[doc(hidden)]
pub struct Lookup {
    /// The time on the server's clock.
    pub at: Time,
    /// The client.
    pub client: NodeId,
    /// The key.
    pub key: Key,
}

impl Msg {
    /// The membership that sender and receiver must share; `None` for messages about memberships.
    pub fn number(&self) -> Option<u64> {
        match self {
            Msg::Report(_) | Msg::Membership(_) => None,
            Msg::Replicate { number, .. }
            | Msg::Stored { number, .. }
            | Msg::Transfer { number, .. }
            | Msg::Transferred { number, .. } => Some(*number),
        }
    }
}

impl Journal {
    /// Counts keys that were handed over under a membership.
    pub fn moved(&mut self, number: u64, count: u64) {
        let moved = Rc::make_mut(&mut self.moved);
        match moved.last_mut().filter(|(last, _)| *last == number) {
            Some((_, sum)) => *sum += count,
            None => moved.push((number, count)),
        }
    }
}

impl State {
    /// The number of its membership.
    pub fn number(&self) -> u64 {
        self.layout.membership.number
    }

    /// Whether it has lost its disk, and has no membership yet that knows of this.
    pub fn has_new_disk(&self) -> bool {
        self.layout.membership.disks.of(self.me) != self.disk
    }

    /// The number of keys that it has sent or will send, and that have not arrived.
    pub fn to_hand_over(&self) -> u64 {
        self.outboxes.iter().map(|outbox| outbox.keys.len() as u64 - outbox.arrived).sum()
    }

    /// Its report.
    pub fn report(&self) -> Report {
        let (intent, disk) = (self.intent, self.disk);
        Report { number: self.number(), done: self.outboxes.is_empty(), intent, disk }
    }
}
