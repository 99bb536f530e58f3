//! The state of one server, which is proposer, acceptor and learner (§2.5), and what survives a crash.

use std::hash::{Hash, Hasher};
use std::rc::Rc;

use super::ledger::{Ledger, Proposal, Slot};
use interleave_blocks::ballot::Ballot;
use interleave_blocks::pacing::PIECE;
use interleave_blocks::sessions::{Command, Journal, Machine, Requests};
use interleave_model::spec::KeyValueOp;
use interleave_model::types::{NodeId, Time};
use interleave_sim::protocol::Request;

/// A learner writes the chosen values to stable storage after every so many slots.
pub(super) const CHECKPOINT: Slot = PIECE / 2;

/// The role of a server. Every server is also an acceptor and a learner.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub enum Role {
    /// Proposes nothing. The initial role.
    Follower,
    /// In phase 1 of a ballot of its own.
    Candidate,
    /// Has finished phase 1: the distinguished proposer and learner.
    Leader,
}

/// The state of one server.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct State {
    /// The server itself.
    pub me: NodeId,
    /// Durable, acceptor: the promised ballot; the server accepts nothing of a lower one. For a
    /// candidate or leader this is its own ballot.
    pub promised: Ballot,
    /// Durable, acceptor: the accepted proposal of the highest ballot in each slot.
    pub accepted: Ledger,
    /// Durable, proposer: the round of the highest ballot that the server has used itself.
    pub round: u32,
    /// Volatile: the role.
    pub role: Role,
    /// Volatile: the leader of the promised ballot, if known; clients are redirected to it.
    pub leader: Option<NodeId>,
    /// Learner: the known chosen proposals. They are durable up to the last checkpoint.
    pub learned: Ledger,
    /// Volatile, learner: every slot up to this one is known to be chosen.
    pub chosen: Slot,
    /// Volatile: the last slot that was applied to the state machine.
    pub applied: Slot,
    /// The values that were learned before the last crash, for display.
    pub recalled: Recalled,
    /// Volatile: the state machine and its sessions, rebuilt from what is chosen after a crash.
    pub machine: Rc<Machine>,
    /// Volatile: for each applied slot, whether its command took effect.
    pub journal: Journal,
    /// Volatile, candidates and leaders: the servers that have promised the ballot, a bit for each.
    pub promises: u64,
    /// Volatile, candidates and leaders: the first slot that phase 1 covers.
    pub first: Slot,
    /// Volatile, candidates and leaders: for each slot from `first` on, the reported proposal of
    /// the highest ballot. The leader proposes these values again and then removes them.
    pub reported: Vec<Option<Proposal>>,
    /// Volatile, leaders: the next slot to be proposed.
    pub next_slot: Slot,
    /// Volatile, leaders: slots that are proposed but not known to be chosen, in order.
    pub open: Vec<Open>,
    /// Volatile, leaders: requests that wait for a slot in the window.
    pub queue: Vec<Rc<Request<KeyValueOp>>>,
    /// Volatile, leaders: the requests in progress.
    pub requests: Requests,
    /// Volatile, leaders: about how many slots were chosen under load in the longest election timeout.
    pub pace: u64,
    /// Volatile, learner: the first slot of the batch that it waits for while it is far behind, and when it
    /// may ask again, on its monotonic clock.
    pub fetching: Option<(Slot, Time)>,
    /// The requests from clients, for the properties.
    pub intake: Intake,
}

/// The slots that a server knew to be chosen before its crash. The server has forgotten them, but
/// they are still chosen. Only pictures read this, so it is not part of the state's hash.
#[derive(Clone, Debug, Default)]
#[doc(hidden)]
pub struct Recalled(pub Ledger);

impl Hash for Recalled {
    fn hash<H: Hasher>(&self, _hasher: &mut H) {}
}

/// A slot in phase 2.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Open {
    /// The slot number.
    pub slot: Slot,
    /// The proposed command.
    pub command: Command,
    /// The servers that have accepted it, a bit for each.
    pub accepted: u64,
    /// True if it has been open for a whole heartbeat. Then a message was probably lost, and it is
    /// resent.
    pub overdue: bool,
}

/// The requests that a server has taken from clients: their number and the last one. This is input
/// and not state, so it is not part of the state's hash.
#[derive(Clone, Debug, Default)]
#[doc(hidden)]
pub struct Intake {
    /// How many since the server started.
    pub count: u64,
    /// The last.
    pub last: Option<Rc<Request<KeyValueOp>>>,
}

impl Hash for Intake {
    fn hash<H: Hasher>(&self, _hasher: &mut H) {}
}

impl State {
    /// Returns the state of a server that has never run.
    pub fn new(me: NodeId) -> State {
        State::restored(me, Ballot::default(), Ledger::default(), 0)
    }

    /// Returns the state of a server that starts with this stable storage.
    pub fn restored(me: NodeId, promised: Ballot, accepted: Ledger, round: u32) -> State {
        State {
            me,
            promised,
            accepted,
            round,
            role: Role::Follower,
            leader: None,
            learned: Ledger::default(),
            chosen: 0,
            applied: 0,
            recalled: Recalled::default(),
            machine: Rc::default(),
            journal: Journal::default(),
            promises: 0,
            first: 1,
            reported: Vec::new(),
            next_slot: 1,
            open: Vec::new(),
            queue: Vec::new(),
            requests: Requests::default(),
            pace: 0,
            fetching: None,
            intake: Intake::default(),
        }
    }

    /// Returns the state after a crash: the promise and the accepted proposals of the acceptor, the
    /// highest round of the proposer (§2.5), and the learner's last checkpoint.
    pub fn after_crash(&self) -> State {
        let mut recalled = self.recalled.clone();
        for &slot in self.learned.written().iter() {
            if let Some(proposal) = self.learned.get(slot) {
                recalled.0.set(slot, proposal.clone());
            }
        }
        let kept = State::restored(self.me, self.promised, self.accepted.clone(), self.round);
        let mut learned = Ledger::default();
        let stored = self.learned.range(1, self.chosen / CHECKPOINT * CHECKPOINT).flatten();
        for (proposal, slot) in stored.zip(1..) {
            learned.set(slot, proposal.clone());
        }
        State { recalled, learned, ..kept }
    }

    /// Returns true if this server is the leader.
    pub fn is_leader(&self) -> bool {
        self.role == Role::Leader
    }
}
