//! The state of a peer, and its messages and timers.

use std::collections::BTreeMap;

use interleave_model::types::{NodeId, Time};
use interleave_sim::declare::Unhashed;

/// One peer.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct State {
    pub me: NodeId,
    pub standing: Standing,
    /// The next peers clockwise, as far as it knows. Empty if it is alone.
    pub successors: Vec<NodeId>,
    /// True if those are all other peers, so that the peer itself comes next.
    pub wraps: bool,
    pub predecessor: Option<NodeId>,
    /// Finger `nth` is the first peer at least 2^`nth` steps away.
    pub fingers: Vec<Option<NodeId>>,
    /// The finger that is refreshed next.
    pub next_finger: u32,
    /// The successor that has still to answer a stabilization.
    pub awaited: Option<NodeId>,
    /// Its open lookups, by their numbers.
    pub lookups: BTreeMap<u64, Lookup>,
    /// For the central index: the peers, each with the rounds since it has registered.
    pub registered: BTreeMap<NodeId, u32>,
    pub record: Record,
}

/// Whether a peer is on the ring.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub enum Standing {
    Outside,
    Joining,
    Member,
}

/// What outlasts a crash: a counter, and what properties and pictures read.
#[derive(Clone, Debug, Default, Hash)]
#[doc(hidden)]
pub struct Record {
    /// The number of its latest lookup. A real peer would draw a nonce for each.
    pub begun: u64,
    /// The latest lookup that has ended, with its number and its result.
    pub resolved: Option<(u64, u32, NodeId)>,
    /// A bit for each successor that it has given up.
    pub suspected: u64,
    /// How often it had to guess a successor, because its list was used up.
    pub guesses: u64,
    /// True if it has started a ring of its own.
    pub has_created: bool,
    /// The number of its user's lookups that were answered.
    pub answered: u64,
    /// The latest of those, with its result.
    pub shown: Unhashed<Option<(Lookup, NodeId)>>,
}

/// A search for the successor of a key.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Lookup {
    pub key: u32,
    pub purpose: Purpose,
    /// The peers that have been asked since it last began anew, in order.
    pub path: Vec<NodeId>,
    /// The peer whose answer is due.
    pub asked: Option<NodeId>,
    /// A bit for each peer that did not answer.
    pub avoid: u64,
    pub began_at: Unhashed<Time>,
}

/// Why a peer looks up a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub enum Purpose {
    User,
    Join,
    Finger(u32),
}

/// What a peer can say about a key.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub enum Hop {
    /// The first of these peers is the key's successor, and the others follow it.
    Found(Vec<NodeId>),
    /// This peer is closer to the key.
    Closer(NodeId),
    /// All closer peers that it knows are to be avoided.
    Stuck,
}

interleave_sim::messages! {
    /// The messages between peers.
    #[derive(Clone, Debug, Hash)]
    #[doc(hidden)]
    pub enum Msg {
        /// Which peer has this key, or is closer to it?
        FindSuccessor { number: u64, key: u32, avoid: u64 },
        /// The key's successor, or the closest peer before the key that I know.
        NextHop { number: u64, hop: Hop } as reply,
        /// Who are your predecessor and your successors?
        GetNeighbours,
        /// My predecessor and my successors.
        Neighbours { predecessor: Option<NodeId>, successors: Vec<NodeId> } as reply,
        /// I may be your predecessor.
        Notify,
        /// To the central index: I am still running.
        Register,
    }
}

interleave_sim::timers! {
    pub enum Timer {
        /// The peer checks its successor and refreshes a finger.
        Stabilize = "stabilize",
        /// The successor has not answered in time.
        Successor = "successor",
        /// The predecessor has been silent for too long.
        Predecessor = "predecessor",
        /// A step of a lookup has no answer.
        Lookup = "lookup",
    }
}

impl State {
    pub fn is_member(&self) -> bool {
        self.standing == Standing::Member
    }

    /// The next peer clockwise. A peer that is alone is its own successor.
    pub fn successor(&self) -> NodeId {
        self.successors.first().copied().unwrap_or(self.me)
    }

    /// Its successor list for other peers, who would miss it on a small ring. Never empty.
    pub fn shared_list(&self) -> Vec<NodeId> {
        let own = (self.wraps || self.successors.is_empty()).then_some(self.me);
        self.successors.iter().copied().chain(own).collect()
    }

    /// The open lookups of its user, the oldest first.
    pub fn user_lookups(&self) -> impl Iterator<Item = &Lookup> {
        self.lookups.values().filter(|lookup| lookup.purpose == Purpose::User)
    }
}
