//! The state of one server, and what survives a crash.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::history::{History, Transaction, Zxid};
use interleave_blocks::pacing::Pieces;
use interleave_blocks::quorum::bit;
use interleave_blocks::sessions::{Machine, Requests};
use interleave_model::spec::KeyValue;
use interleave_model::types::NodeId;
use interleave_sim::declare::Unhashed;

/// The state of one server.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct State {
    pub(super) me: NodeId,
    /// Durable: the last epoch that the server has promised (the paper's f.p).
    pub(super) accepted_epoch: u64,
    /// Durable: the epoch of the last leader whose history it has stored (f.a).
    pub(super) current_epoch: u64,
    /// Durable: the transactions that it has accepted.
    pub(super) history: History,
    /// With the flaw `ack_before_disk`: the older epoch and history that the disk still has.
    pub(super) on_disk: Option<(u64, History)>,
    /// The round of its last election.
    pub(super) round: u64,
    /// The candidate for which it votes, or has voted.
    pub(super) vote: Candidate,
    pub(super) role: Role,
    /// How many transactions of the history it has delivered.
    pub(super) delivered: u64,
    /// The store and the sessions after these transactions.
    pub(super) machine: Rc<Machine>,
    /// The epoch and the end of the pieces of a leader's history that it has in memory. They outlast a
    /// timeout, so that a long transfer goes on where it has stopped.
    pub(super) fetched: Option<(u64, Zxid)>,
    /// How many transactions it had delivered before a crash, for pictures.
    pub(super) recalled: Unhashed<u64>,
    /// The transactions that it gave up when it last adopted a history, for pictures.
    pub(super) discarded: Unhashed<Rc<[Rc<Transaction>]>>,
}

/// A server with its rank. The better candidate is the greater one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[doc(hidden)]
pub struct Candidate {
    /// Its current epoch.
    pub epoch: u64,
    /// The end of its history.
    pub zxid: Zxid,
    /// The server.
    pub id: NodeId,
}

/// The role of a voter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub enum Stance {
    /// It takes part in an election.
    Looking,
    /// It follows its candidate.
    Following,
    /// It has won its election.
    Leading,
}

/// The three phases that follow an election.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Phase {
    Discovery,
    Synchronization,
    Broadcast,
}

/// A role, with the volatile state that only this role has.
#[derive(Clone, Debug, Hash)]
pub(super) enum Role {
    Looking(Election),
    Following(Follower),
    Leading(Leader),
}

#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Election {
    /// The best vote of each other server in this round.
    pub votes: BTreeMap<NodeId, Candidate>,
    /// True while a majority shares the server's vote, and it waits for a better candidate.
    pub is_finalizing: bool,
    /// The promised epochs of servers that have finished the election earlier, and follow this one.
    pub infos: BTreeMap<NodeId, u64>,
}

#[derive(Clone, Debug, Hash)]
pub(super) struct Follower {
    pub leader: NodeId,
    pub step: Step,
    /// Proposals that have overtaken an earlier message, by their counter.
    pub early: BTreeMap<u64, Rc<Transaction>>,
    /// The highest commit that the leader has announced.
    pub committed: Zxid,
}

/// How far a follower has got with its leader. After the first step, the leader's epoch is the
/// follower's accepted epoch.
#[derive(Clone, Debug, Hash)]
pub(super) enum Step {
    /// It waits for `NewEpoch`.
    Connected,
    /// It waits for `NewLeader`. The leader's history ended at `known`, and it has `received` the pieces up to that.
    Promised { is_promise: bool, known: Zxid, received: Zxid },
    /// It writes this history to disk.
    Writing(History),
    /// It waits for `UpToDate`.
    Stored,
    /// It takes part in the broadcast.
    Active,
}

#[derive(Clone, Debug, Hash)]
pub(super) struct Leader {
    pub phase: Phase,
    /// The epoch that each follower had promised when it connected.
    pub infos: BTreeMap<NodeId, u64>,
    /// The new epoch, as soon as a majority has connected.
    pub epoch: Option<u64>,
    /// The servers that have promised the epoch to this leader, a bit for each.
    pub promises: u64,
    /// The other servers that wait for the history, each with the end of its own.
    pub waiting: BTreeMap<NodeId, Zxid>,
    /// The latest history that they have reported, with the rank of its owner.
    pub latest: (Candidate, History),
    /// The followers that were sent a history, and so get all later proposals.
    pub links: BTreeMap<NodeId, Link>,
    /// The servers that were heard since the last check.
    pub heard: u64,
    /// The counter of the last committed transaction.
    pub committed: u64,
    /// The counter of the last proposal before the previous heartbeat.
    pub overdue: u64,
    /// The store after all proposals, committed or not.
    pub store: Rc<KeyValue>,
    pub requests: Requests,
}

/// A follower asks once in each heartbeat. After so many times, the piece that it waits for counts as lost.
const ASKS_PER_PIECE: u8 = 3;

/// What a leader knows of a follower.
#[derive(Clone, Copy, Debug, Default, Hash)]
pub(super) struct Link {
    /// The last counter that the follower has stored; `None` until it has stored the history.
    pub stored: Option<u64>,
    /// True if it has answered since the last heartbeat.
    pub has_answered: bool,
    /// True if it has stored more since then.
    pub has_advanced: bool,
    /// While it is far behind: the end of the piece that was sent last, and how often the follower has
    /// shown since then that it lacks it.
    pub piece: Option<(Zxid, u8)>,
    /// The size of such pieces.
    pub pieces: Pieces,
}

impl State {
    pub(super) fn new(me: NodeId) -> State {
        State {
            me,
            accepted_epoch: 0,
            current_epoch: 0,
            history: History::default(),
            on_disk: None,
            round: 0,
            vote: Candidate { epoch: 0, zxid: Zxid::default(), id: me },
            role: Role::Looking(Election::default()),
            delivered: 0,
            machine: Rc::default(),
            fetched: None,
            recalled: Unhashed(0),
            discarded: Unhashed(Rc::default()),
        }
    }

    pub(super) fn after_crash(&self) -> State {
        let (current_epoch, history) =
            self.on_disk.clone().unwrap_or_else(|| (self.current_epoch, self.history.clone()));
        let recalled = Unhashed(self.settled());
        let accepted_epoch = self.accepted_epoch;
        State { accepted_epoch, current_epoch, history, recalled, ..State::new(self.me) }
    }

    /// How many transactions the server knows to be committed, or knew before a crash.
    pub(super) fn settled(&self) -> u64 {
        self.delivered.max(*self.recalled)
    }

    /// The server's phase; `None` during an election.
    pub(super) fn phase(&self) -> Option<Phase> {
        match &self.role {
            Role::Looking(_) => None,
            Role::Leading(leader) => Some(leader.phase),
            Role::Following(follower) => Some(match follower.step {
                Step::Connected | Step::Promised { .. } => Phase::Discovery,
                Step::Writing(_) | Step::Stored => Phase::Synchronization,
                Step::Active => Phase::Broadcast,
            }),
        }
    }

    /// Returns true for an established leader: one that has finished synchronization.
    pub(super) fn is_established(&self) -> bool {
        matches!(self.role, Role::Leading(Leader { phase: Phase::Broadcast, .. }))
    }

    /// The server that this one follows, or itself if it leads.
    pub(super) fn leader(&self) -> Option<NodeId> {
        match &self.role {
            Role::Looking(_) => None,
            Role::Following(follower) => Some(follower.leader),
            Role::Leading(_) => Some(self.me),
        }
    }
}

impl Election {
    /// The servers that share the vote of `me`, including it.
    pub fn supporters(&self, me: NodeId, vote: Candidate) -> u64 {
        let same = self.votes.iter().filter(|(_, other)| **other == vote);
        same.fold(bit(me), |servers, (&voter, _)| servers | bit(voter))
    }
}

impl Link {
    /// Returns true if the follower may be sent a large piece after `received`, which then ends at `end`.
    /// Only one is on its way. It counts as lost when the follower has asked for it several more times.
    pub fn takes_piece(&mut self, received: Zxid, end: Zxid) -> bool {
        if let Some((sent, asked)) = &mut self.piece
            && received < *sent
        {
            if *asked < ASKS_PER_PIECE {
                *asked += 1;
                return false;
            }
            self.pieces.lose();
        }
        self.piece = Some((end, 0));
        true
    }
}

impl Leader {
    /// The servers that have stored the history and all proposals up to a counter, including `me`.
    pub fn holders(&self, me: NodeId, counter: u64) -> u64 {
        let links = self.links.iter().filter(|(_, link)| link.stored >= Some(counter));
        links.fold(bit(me), |servers, (&follower, _)| servers | bit(follower))
    }
}
