//! The state of one node: proposer, acceptor and learner.

use std::hash::{Hash, Hasher};
use std::rc::Rc;

use super::ballot::Ballot;
use interleave_model::types::NodeId;

/// A proposed value.
#[doc(hidden)]
pub type Text = Rc<str>;

/// How many ballots of an acceptor are kept for the picture.
const JOURNAL_MAX: usize = 24;

/// A proposal: a value with its number.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Proposal {
    /// Its number.
    pub ballot: Ballot,
    /// Its value.
    pub value: Text,
}

/// The phase of a proposer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub enum Phase {
    /// No ballot in progress.
    Idle,
    /// Phase 1: it waits for promises.
    Prepare,
    /// Phase 2: it has proposed a value and waits for acceptances.
    Accept,
}

/// The state of one node.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct State {
    /// The node itself.
    pub me: NodeId,
    /// Acceptor, stable: the promised ballot.
    pub promised: Ballot,
    /// Acceptor, stable: the accepted proposal of the highest ballot.
    pub accepted: Option<Proposal>,
    /// Proposer, stable: the highest round that it has used or seen.
    pub round: u32,
    /// Proposer, volatile: its phase.
    pub phase: Phase,
    /// Proposer, volatile: its ballot.
    pub ballot: Ballot,
    /// Proposer, volatile: the value that a client or a command asked it to propose.
    pub client_value: Option<Text>,
    /// Proposer, volatile: the value that it has proposed in its ballot.
    pub proposed: Option<Text>,
    /// Proposer, volatile: the nodes that have promised, a bit for each.
    pub promises: u64,
    /// Proposer, volatile: the highest-numbered proposal in the promises.
    pub highest: Option<Proposal>,
    /// Proposer, volatile: true if it has seen a higher ballot and backs off.
    pub overtaken: bool,
    /// Proposer, volatile: the requests to be answered when a value is chosen.
    pub waiting: Vec<(NodeId, u64)>,
    /// Learner, volatile: the last proposal that each node is known to have accepted.
    pub heard: Vec<Option<Proposal>>,
    /// Learner, volatile: the chosen value, if known.
    pub learned: Option<Text>,
    /// Learner, volatile: how often it asked.
    pub asked: u32,
    /// The acceptor's history, for the picture.
    pub journal: Journal,
    /// Stable: what keeps the ballots of commands unique.
    pub claims: Claims,
}

/// The ballots that proposers have claimed.
#[derive(Clone, Copy, Debug, Default)]
#[doc(hidden)]
pub struct Claims {
    /// Proposer: the highest ballot that it has started.
    pub used: Ballot,
    /// Acceptor: the last plain ballot that it has promised, and its proposer.
    pub promised: Option<(Ballot, NodeId)>,
}

/// Only plain ballots count, so that a run without any keeps its digest.
impl Hash for Claims {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        if self.used.is_plain() || self.promised.is_some() {
            let (ballot, proposer) = self.promised.unwrap_or((Ballot::default(), NodeId(0)));
            (self.used, ballot, proposer).hash(hasher);
        }
    }
}

/// The last ballots of an acceptor and the values that it accepted, oldest first.
///
/// An acceptor itself only needs the last acceptance. No handler reads this, so it is not part of
/// the state's hash.
#[derive(Clone, Debug, Default)]
#[doc(hidden)]
pub struct Journal(pub Rc<Vec<(Ballot, Option<Text>)>>);

impl Hash for Journal {
    fn hash<H: Hasher>(&self, _hasher: &mut H) {}
}

impl Journal {
    /// Records that the acceptor has promised a ballot or accepted a value.
    fn note(&mut self, ballot: Ballot, value: Option<Text>) {
        let known = Rc::make_mut(&mut self.0);
        // With a flaw, a ballot can have two values. Both count.
        let is_same = |old: &Option<Text>| old.is_none() || value.is_none() || *old == value;
        match known.iter_mut().find(|(other, old)| *other == ballot && is_same(old)) {
            Some((_, old)) => *old = value.or(old.take()),
            None => known.push((ballot, value)),
        }
        if known.len() > JOURNAL_MAX {
            // The picture must not forget that a value is chosen. So old promises go first, and the
            // first acceptance of each value goes last.
            let is_repeated = |at: &usize| known[..*at].iter().any(|it| it.1 == known[*at].1);
            let promise = (0..JOURNAL_MAX / 2).find(|at| known[*at].1.is_none());
            let at = promise.or_else(|| (0..JOURNAL_MAX / 2).find(is_repeated));
            known.remove(at.unwrap_or(0));
        }
    }
}

/// What the `given` lines say about one node.
#[derive(Clone, Debug, Default)]
pub(super) struct Given {
    /// `None` if no line states or implies it.
    pub promised: Option<Ballot>,
    pub accepted: Ballot,
    pub value: String,
    /// The first word of each line.
    pub topics: Vec<String>,
}

impl Given {
    /// The promise with which the node starts.
    pub fn promise(&self) -> Ballot {
        self.promised.unwrap_or(self.accepted)
    }

    pub fn proposal(&self) -> Option<Proposal> {
        let ballot = self.accepted;
        (!ballot.is_none()).then(|| Proposal { ballot, value: self.value.as_str().into() })
    }
}

impl Ballot {
    /// The ballot of a proposal, or the default if there is no proposal.
    pub(super) fn of(proposal: &Option<Proposal>) -> Ballot {
        proposal.as_ref().map_or(Ballot::default(), |proposal| proposal.ballot)
    }
}

impl State {
    /// Returns the state of a node that has never run.
    pub fn new(me: NodeId, servers: u32) -> State {
        State {
            me,
            promised: Ballot::default(),
            accepted: None,
            round: 0,
            phase: Phase::Idle,
            ballot: Ballot::default(),
            client_value: None,
            proposed: None,
            promises: 0,
            highest: None,
            overtaken: false,
            waiting: Vec::new(),
            heard: vec![None; servers as usize],
            learned: None,
            asked: 0,
            journal: Journal::default(),
            claims: Claims::default(),
        }
    }

    /// Returns the state after a crash: only what is on stable storage.
    pub fn after_crash(&self) -> State {
        State {
            promised: self.promised,
            accepted: self.accepted.clone(),
            round: self.round,
            journal: self.journal.clone(),
            claims: self.claims,
            ..State::new(self.me, self.heard.len() as u32)
        }
    }

    /// Returns true if the acceptor has promised this ballot to another proposer.
    pub fn is_taken(&self, ballot: Ballot, proposer: NodeId) -> bool {
        self.claims.promised.is_some_and(|(promised, to)| promised == ballot && to != proposer)
    }

    /// Returns true if the acceptor would answer that proposer with a promise.
    pub fn can_promise(&self, ballot: Ballot, proposer: NodeId) -> bool {
        if ballot == self.promised {
            return Ballot::of(&self.accepted) < ballot && !self.is_taken(ballot, proposer);
        }
        ballot > self.promised
    }

    /// The acceptor promises a ballot.
    pub fn promise(&mut self, ballot: Ballot) {
        self.promised = ballot;
        self.journal.note(ballot, None);
    }

    /// The acceptor accepts a proposal.
    pub fn accept(&mut self, proposal: Proposal) {
        self.promised = proposal.ballot;
        self.journal.note(proposal.ballot, Some(proposal.value.clone()));
        self.accepted = Some(proposal);
    }

    /// The nodes that are known to have accepted at that ballot, a bit for each.
    pub fn acceptances(&self, ballot: Ballot) -> u64 {
        let heard = self.heard.iter().enumerate();
        let at = heard.filter(|(_, heard)| Ballot::of(heard) == ballot && !ballot.is_none());
        at.fold(0, |bits, (node, _)| bits | 1 << node)
    }
}

/// The ballot of a proposal, or the lowest one if there is no proposal.
pub fn ballot_of(proposal: &Option<Proposal>) -> interleave_blocks::ballot::Ballot {
    Ballot::of(proposal).dotted()
}
