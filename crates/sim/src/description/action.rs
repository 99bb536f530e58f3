//! The actions of users and scenarios on a run, with their times.
//!
//! An action has a [`Moment`], a time and a slot. Several events may share a microsecond, and a
//! user may act between two of them. The slot counts the events of that microsecond before the
//! action, so that a replay finds the same position. A text contains it only if it is not zero.

use super::load::{Inbox, Load, Slowdown};
use interleave_model::sort::Key;
use interleave_model::types::{MessageName, NodeId, Time};

/// When an action happens: at a time, after that many events of the same microsecond.
///
/// With `slot` 0 the action comes before every event of its microsecond. It is larger only if a
/// user acted between two events of the same microsecond. The replay then acts at the same
/// position.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Moment {
    /// Virtual time.
    pub at: Time,
    /// How many events of that microsecond come first.
    pub slot: u32,
}

impl Moment {
    /// The moment as a key to sort by.
    pub fn key(self) -> Key {
        [self.at, u64::from(self.slot), 0]
    }
}

/// An action with its moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scheduled {
    /// The virtual time.
    pub moment: Moment,
    /// The action.
    pub action: Action,
    /// True if the user took the action during this run, false if the scenario contains it. An
    /// action in the past discards the recorded future, but not the actions of the scenario.
    pub recorded: bool,
}

/// One node or several, selected by name or by their role at the time of the action.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Target {
    /// A single node.
    Node(NodeId),
    /// Every server.
    All,
    /// The nodes in that role (`RoleInfo::id` or its plural), group or region: the word of the
    /// scenario.
    Role(String),
}

/// The direction of a change on a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Direction {
    /// From the first to the second.
    OneWay,
    /// Both directions.
    BothWays,
}

/// A message, selected by name or as the oldest one in flight that matches.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MessageRef {
    /// By name: `n1#17`.
    Named(MessageName),
    /// The oldest in flight from one node to another, of that kind if one is given.
    Oldest {
        /// The sender.
        from: NodeId,
        /// The receiver.
        to: NodeId,
        /// One of `Info::messages`, or `Request`, `Reply`.
        kind: Option<String>,
    },
}

/// A change of network conditions, on one link or on all. `None` leaves a setting as it is.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LinkChange {
    /// How long messages take.
    pub delay: Option<Delay>,
    /// The loss rate, in parts per million.
    pub loss_ppm: Option<u32>,
    /// The duplication rate, in parts per million.
    pub duplicate_ppm: Option<u32>,
    /// Whether messages arrive in the order in which they were sent.
    pub fifo: Option<bool>,
}

/// How long messages take.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Delay {
    /// Anything from `lo` to `hi`, all equally likely.
    Uniform {
        /// The minimum.
        lo: Time,
        /// The maximum.
        hi: Time,
    },
    /// `base` plus an exponentially distributed part: a long tail. Written `5ms+exp(10ms)`.
    Tail {
        /// The minimum.
        base: Time,
        /// The mean of the additional delay, which is capped at twenty times the mean.
        mean: Time,
    },
}

/// An action on a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// A client sends a request: the words of the operation as the service reads them, `put x 1`.
    Request {
        /// The client.
        client: NodeId,
        /// The words of the operation.
        op: Vec<String>,
    },
    /// A server executes a command: the words of one of `Info::commands`, `send n2`.
    Command {
        /// The servers that execute it.
        target: Target,
        /// The words of the command.
        words: Vec<String>,
    },
    /// Nodes crash: their volatile state is lost, and so are messages to them.
    Crash(Target),
    /// Crashed nodes start again from stable storage.
    Restart(Target),
    /// Nodes stop for a while (a long garbage collection): timers and messages wait.
    Pause {
        /// The nodes to pause.
        target: Target,
        /// For how long; `None`: until they are resumed.
        length: Option<Time>,
    },
    /// Paused nodes resume.
    Resume(Target),
    /// Messages reach only nodes on the same side. Nodes that are not listed reach all others.
    Partition(Vec<Vec<Target>>),
    /// One node is cut off from all others.
    Isolate(Target),
    /// A link is cut: messages on it are lost, and so are those sent later.
    Cut(Target, Target, Direction),
    /// A link holds its messages back until it is released.
    Hold(Target, Target, Direction),
    /// A held link delivers its messages; a cut link works again.
    Release(Target, Target, Direction),
    /// Every cut and every hold ends.
    Heal,
    /// The conditions on a link change.
    Link(Target, Target, Direction, LinkChange),
    /// The conditions on every link change.
    Network(LinkChange),
    /// One message is lost.
    Drop(MessageRef),
    /// One message is duplicated. The network chooses the delay of the copy.
    Duplicate(MessageRef),
    /// One message takes longer by that time.
    Delay(MessageRef, Time),
    /// One message arrives now.
    Deliver(MessageRef),
    /// A timer fires now.
    Fire {
        /// The nodes whose timer fires.
        target: Target,
        /// One of `Info::timers`, or a client's `timeout`.
        timer: String,
    },
    /// Sets a node's clock or its drift.
    Clock {
        /// The nodes whose clock changes.
        target: Target,
        /// The clock's offset from the true time, in microseconds.
        offset_us: Option<i64>,
        /// The drift, in parts per million.
        drift_ppm: Option<i32>,
    },
    /// A rule for messages that match, from now until `until`.
    Rule(Rule),
    /// Servers that were absent start for the first time.
    Start(Target),
    /// Servers lose their disks, and restart with nothing.
    Wipe(Target),
    /// Servers need more time for their work, or the usual time again.
    Slow(Target, Slowdown),
    /// Servers take their messages one at a time, from a bounded queue.
    Serve(Target, Inbox),
    /// Limits the bytes a second on some links, or on every link. 0 removes the limit.
    Bandwidth(Option<(Target, Target, Direction)>, u64),
    /// The arrivals of requests change.
    Load(Load),
}

impl Action {
    /// Returns true if the action has the same meaning for another protocol with the same nodes: it
    /// names nodes and links, but no message, kind of message or timer.
    pub fn is_for_every_run(&self) -> bool {
        match self {
            Action::Drop(_)
            | Action::Duplicate(_)
            | Action::Delay(..)
            | Action::Deliver(_)
            | Action::Fire { .. } => false,
            Action::Rule(rule) => rule.kind.is_none(),
            _ => true,
        }
    }
}

/// `from 1s to 2s drop n1 > n2 AppendEntries`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rule {
    /// The time at which the rule ends.
    pub until: Time,
    /// What happens to matching messages when they are sent.
    pub effect: RuleEffect,
    /// The senders.
    pub from: Target,
    /// The receivers.
    pub to: Target,
    /// One of `Info::messages`, or `Request`, `Reply`; `None`: any.
    pub kind: Option<String>,
}

/// What a rule does to a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RuleEffect {
    /// Lost.
    Drop,
    /// Sent twice.
    Duplicate,
    /// Delayed by that time.
    Delay(Time),
}
