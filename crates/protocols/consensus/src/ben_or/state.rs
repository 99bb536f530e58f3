//! The states of processes and of the scheduler, and the messages. Everything is on stable storage.

use std::collections::{BTreeMap, VecDeque};

use super::round::{Bit, Conclusion, Tally, Vote};
use interleave_blocks::reliable::{Reliable, Wire};
use interleave_model::types::NodeId;
use interleave_sim::declare::Unhashed;

/// The halves of a round.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Phase {
    Report,
    Proposal,
}

/// A phase of a round.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[doc(hidden)]
pub struct Stage {
    /// Counted from 1.
    pub(super) round: u64,
    pub(super) phase: Phase,
}

/// The messages of one stage with their senders, in the order of their arrival.
pub(super) type Votes = Vec<(NodeId, Vote)>;

/// A message of the algorithm.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub enum Body {
    /// A report or a proposal, for all processes.
    Vote(Stage, Vote),
    /// Reports or proposals that the scheduler hands on, in the order in which they are heard.
    Delivery(Stage, Votes),
    /// A decision, for all processes.
    Decision(Bit),
}

interleave_sim::messages! {
    /// The kinds of message, as users know them.
    pub(super) enum Kind {
        /// Its sender's estimate in a round.
        Report,
        /// The value that a majority has reported in a round, or “?” if its sender has seen none.
        Proposal,
        /// Reports or proposals, in the order that the scheduler has chosen for their receiver.
        Delivery,
        /// A process has decided this value.
        Decision,
        /// All messages up to this number have arrived.
        Receipt as reply,
    }
}

impl Kind {
    pub(super) fn of(wire: &Wire<Body>) -> Kind {
        let Wire::Data(packet) = wire else { return Kind::Receipt };
        match packet.body {
            Body::Vote(Stage { phase: Phase::Report, .. }, _) => Kind::Report,
            Body::Vote(Stage { phase: Phase::Proposal, .. }, _) => Kind::Proposal,
            Body::Delivery(..) => Kind::Delivery,
            Body::Decision(_) => Kind::Decision,
        }
    }
}

interleave_sim::timers! {
    pub(super) enum Timer {
        /// The scheduler stops waiting for the remaining messages of a phase.
        Patience = "patience",
        /// Messages without a receipt are sent again.
        Again = "again",
        /// The node confirms what it has received.
        Receipt = "receipt",
    }
}

/// One server.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct State {
    pub(super) channels: Reliable<Body>,
    pub(super) job: Job,
}

#[derive(Clone, Debug, Hash)]
pub(super) enum Job {
    Process(Process),
    Scheduler(Scheduler),
}

#[derive(Clone, Debug, Hash)]
pub(super) struct Process {
    pub input: Bit,
    pub estimate: Bit,
    /// The stage whose messages the process waits for. `None` before its first start.
    pub stage: Option<Stage>,
    /// The messages of this stage and of later ones.
    pub inbox: BTreeMap<Stage, Votes>,
    pub decision: Option<Bit>,
    pub shown: Unhashed<Shown>,
}

/// The past of a process, for pictures.
#[derive(Clone, Debug, Default)]
pub(super) struct Shown {
    /// How many reports and proposals have arrived, including those that came too late.
    pub received: u64,
    /// The messages on which the process has acted last.
    pub hand: Option<Tally>,
    pub proposal: Vote,
    /// The last rounds that have ended: number, conclusion, and the estimate after it.
    pub rounds: VecDeque<(u64, Conclusion, Bit)>,
}

#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Scheduler {
    /// The stage whose messages are handed on next.
    pub stage: Stage,
    /// The messages of this stage and of later ones.
    pub held: BTreeMap<Stage, Votes>,
    /// How many processes have got the messages of this stage. They are served in turn.
    pub served: u32,
    /// The estimate that each process has reported last.
    pub estimates: BTreeMap<NodeId, Bit>,
    /// True once `patience` has run out in this stage.
    pub is_impatient: bool,
    /// True once a process has decided.
    pub has_lost: bool,
}

impl Default for Stage {
    fn default() -> Stage {
        Stage { round: 1, phase: Phase::Report }
    }
}

impl Stage {
    pub(super) fn next(self) -> Stage {
        match self.phase {
            Phase::Report => Stage { phase: Phase::Proposal, ..self },
            Phase::Proposal => Stage { round: self.round + 1, phase: Phase::Report },
        }
    }
}

impl State {
    pub(super) fn process(&self) -> Option<&Process> {
        match &self.job {
            Job::Process(process) => Some(process),
            Job::Scheduler(_) => None,
        }
    }
}

impl Process {
    pub fn new(input: Bit) -> Process {
        let (inbox, shown) = (BTreeMap::new(), Unhashed::default());
        Process { input, estimate: input, stage: None, inbox, decision: None, shown }
    }
}

impl Scheduler {
    /// The messages of the present stage.
    pub fn votes(&self) -> &[(NodeId, Vote)] {
        self.held.get(&self.stage).map_or(&[], Vec::as_slice)
    }
}

/// Counts messages.
pub(super) fn tally(votes: &[(NodeId, Vote)]) -> Tally {
    votes.iter().map(|(_, vote)| *vote).collect()
}
