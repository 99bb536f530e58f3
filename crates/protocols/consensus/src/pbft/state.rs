//! The state of a replica, and the contents of the messages that it keeps.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use super::conduct::Conduct;
use super::proxy::Proxy;
use interleave_blocks::quorum::bit;
use interleave_blocks::sessions::{Command, Machine};
use interleave_model::spec::KeyValueOp;
use interleave_model::types::NodeId;
use interleave_sim::chunks::Chunks;
use interleave_sim::declare::Unhashed;
use interleave_sim::protocol::Request;

/// The executed requests, from sequence number 1 on. Copies share their common parts.
pub type Log = Chunks<Command>;

/// The state of one server.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub enum State {
    /// A replica of the store.
    Replica(Box<Replica>),
    /// The clients' library.
    Proxy(Proxy),
}

/// The state of a replica.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Replica {
    pub(super) me: NodeId,
    pub(super) conduct: Conduct,
    /// What this liar has lately confirmed: the view, the sequence number and the receiver.
    pub(super) echoed: BTreeSet<(u64, u64, NodeId)>,
    pub(super) view: u64,
    /// False from its view change until the new view begins.
    pub(super) is_active: bool,
    /// The sequence numbers that are not executed yet.
    pub(super) slots: BTreeMap<u64, Slot>,
    pub(super) log: Log,
    pub(super) machine: Rc<Machine>,
    /// The first and the latest request of each client that it knows and has not executed, the oldest
    /// first.
    pub(super) pending: Vec<Rc<Request<KeyValueOp>>>,
    /// The latest view change of each replica.
    pub(super) changes: BTreeMap<NodeId, Rc<ViewChange>>,
    /// The message with which its last active view began.
    pub(super) new_view: Option<Rc<NewView>>,
    /// True while the view timer runs.
    pub(super) is_timing: bool,
    /// How many numbers it had executed when that timer was set.
    pub(super) timed_from: Unhashed<u64>,
    /// How often it has given a busy primary more time for its oldest request.
    pub(super) reprieves: Unhashed<u32>,
    /// How often the timer has fired since a request was last executed in an active view.
    pub(super) timeouts: u32,
    /// The last checkpoint that each other replica has reported, unless that is 0.
    pub(super) checkpoints: BTreeMap<NodeId, u64>,
    /// The last checkpoint that a quorum has reported.
    pub(super) stable: u64,
    /// The numbers up to this one were executed before its view began.
    pub(super) floor: u64,
    /// How many numbers it had executed at its last two status messages.
    pub(super) reported: [u64; 2],
    /// True if it is the primary, and requests wait for room in its window.
    pub(super) is_throttled: bool,
}

/// Executed requests with consecutive numbers, each with its commit certificate.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Executed {
    /// The number before the first one.
    pub after: u64,
    /// The requests.
    pub commands: Rc<[Command]>,
}

impl Executed {
    /// The last number.
    pub(super) fn end(&self) -> u64 {
        self.after + self.commands.len() as u64
    }
}

/// A request with its place: the contents of a pre-prepare, a prepare or a commit.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Proposal {
    /// The view.
    pub view: u64,
    /// The sequence number.
    pub sequence: u64,
    /// The request; a no-op is the paper's null request.
    pub command: Command,
}

/// What a replica knows about one sequence number.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Slot {
    /// The first pre-prepare of the latest view.
    pub offered: Option<Proposal>,
    /// The last view in which the replica has accepted a pre-prepare.
    pub accepted_in: Option<u64>,
    pub prepares: Votes,
    /// The proposal of the latest view for which it has a prepared certificate.
    pub prepared: Option<Proposal>,
    pub commits: Votes,
    pub committed: Option<Command>,
}

/// For each proposal, the replicas that have voted for it, a bit for each.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Votes(Vec<(Proposal, u64)>);

/// A replica's request for a new view.
#[derive(Debug, Hash)]
#[doc(hidden)]
pub struct ViewChange {
    /// The view that it asks for.
    pub view: u64,
    /// What it has executed after its stable checkpoint.
    pub executed: Executed,
    /// The later proposals for which it has prepared certificates (the paper's P).
    pub prepared: Vec<Proposal>,
}

impl ViewChange {
    /// The number of commands in it.
    pub(super) fn items(&self) -> usize {
        self.executed.commands.len() + self.prepared.len()
    }
}

/// The start of a view.
#[derive(Debug, Hash)]
#[doc(hidden)]
pub struct NewView {
    /// The view.
    pub view: u64,
    /// The view changes of a quorum (the paper's V).
    pub changes: Vec<Rc<ViewChange>>,
    /// The proposals that the view keeps from earlier ones, as its primary claims (the paper's O).
    pub kept: Vec<Proposal>,
}

impl NewView {
    /// What the replica has executed that is furthest.
    pub(super) fn executed(&self) -> Option<&Executed> {
        self.changes.iter().map(|change| &change.executed).max_by_key(|executed| executed.end())
    }

    /// The number of commands in it. The view changes share their executed ones.
    pub(super) fn items(&self) -> usize {
        let prepared: usize = self.changes.iter().map(|change| change.prepared.len()).sum();
        self.executed().map_or(0, |executed| executed.commands.len()) + prepared + self.kept.len()
    }
}

impl State {
    pub(super) fn replica(&self) -> Option<&Replica> {
        match self {
            State::Replica(replica) => Some(replica),
            State::Proxy(_) => None,
        }
    }
}

impl Replica {
    pub(super) fn new(me: NodeId) -> Replica {
        Replica {
            me,
            conduct: Conduct::Honest,
            echoed: BTreeSet::new(),
            view: 0,
            is_active: true,
            slots: BTreeMap::new(),
            log: Log::new(),
            machine: Rc::default(),
            pending: Vec::new(),
            changes: BTreeMap::new(),
            new_view: None,
            is_timing: false,
            timed_from: Unhashed(0),
            reprieves: Unhashed(0),
            timeouts: 0,
            checkpoints: BTreeMap::new(),
            stable: 0,
            floor: 0,
            reported: [0; 2],
            is_throttled: false,
        }
    }

    /// Returns true if the replica has never lied.
    pub(super) fn is_honest(&self) -> bool {
        self.conduct == Conduct::Honest
    }

    /// Its request for a view, with what may have been committed before.
    pub(super) fn view_change(&self, view: u64) -> Rc<ViewChange> {
        let prepared = self.slots.values().filter_map(|slot| slot.prepared.clone());
        let prepared = prepared.filter(|_| !self.conduct.hides_certificates()).collect();
        Rc::new(ViewChange { view, executed: self.executed(self.stable, u64::MAX), prepared })
    }

    /// At most `count` of its executed requests after a number.
    pub(super) fn executed(&self, after: u64, count: u64) -> Executed {
        Executed {
            after,
            commands: self.log.range(after, after.saturating_add(count)).cloned().collect(),
        }
    }

    /// How many numbers it has executed between its last two status messages.
    pub(super) fn pace(&self) -> u64 {
        self.reported[1] - self.reported[0]
    }

    /// The slot for a proposal, unless its view is over or its number is executed.
    pub(super) fn slot_for(&mut self, proposal: &Proposal) -> Option<&mut Slot> {
        let is_open =
            proposal.view >= self.view && proposal.sequence > self.log.len().max(self.floor);
        is_open.then(|| self.slots.entry(proposal.sequence).or_default())
    }

    /// The proposals that it has accepted in its view and not executed, with their slots.
    pub(super) fn accepted(&self) -> impl DoubleEndedIterator<Item = (&Proposal, &Slot)> {
        let slots = self.slots.values().filter(|slot| slot.accepted_in == Some(self.view));
        let offers = slots.filter_map(|slot| Some((slot.offered.as_ref()?, slot)));
        offers.filter(|(proposal, _)| proposal.view == self.view)
    }
}

impl Slot {
    /// Records a pre-prepare, unless the slot has one of that view or a later one.
    pub fn offer(&mut self, proposal: Proposal) {
        if self.offered.as_ref().is_none_or(|known| known.view < proposal.view) {
            self.offered = Some(proposal);
        }
    }
}

impl Votes {
    pub fn add(&mut self, proposal: &Proposal, voter: NodeId) {
        match self.0.iter_mut().find(|(known, _)| known == proposal) {
            Some((_, voters)) => *voters |= bit(voter),
            None => self.0.push((proposal.clone(), bit(voter))),
        }
    }

    pub fn of(&self, proposal: &Proposal) -> u64 {
        self.0.iter().find(|(known, _)| known == proposal).map_or(0, |(_, voters)| *voters)
    }

    pub fn forget_before(&mut self, view: u64) {
        self.0.retain(|(proposal, _)| proposal.view >= view);
    }
}
