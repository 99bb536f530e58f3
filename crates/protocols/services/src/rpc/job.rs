//! Jobs, their calls and attempts, and what the properties learn about them.

use super::config::Target;
use interleave_model::types::{NodeId, Time};
use interleave_sim::declare::Unhashed;

/// Names an attempt at the node that makes it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct AttemptId {
    /// The number of the job.
    pub job: u64,
    /// The index of the call in the job.
    pub call: u8,
    /// How many attempts of that call came before.
    pub number: u8,
}

impl AttemptId {
    /// The key of its timers.
    pub(super) fn key(self) -> u64 {
        self.job << 16 | u64::from(self.call) << 8 | u64::from(self.number)
    }

    pub(super) fn of_key(key: u64) -> AttemptId {
        AttemptId { job: key >> 16, call: (key >> 8) as u8, number: key as u8 }
    }
}

/// Why a call has failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Failure {
    /// No answer came in time.
    TimedOut,
    /// The server has shed it, or its queue was full.
    Overloaded,
    /// It was beyond the server's rate limit.
    Limited,
    /// The caller's breaker or bulkhead did not let it pass.
    Blocked,
    /// The server needed a call of its own, which failed.
    Dependency,
    /// The server itself waits for it, so the call graph has a cycle.
    Loop,
}

/// Who waits for a job.
#[derive(Clone, Copy, Debug, Hash)]
pub(super) enum Origin {
    /// The user of that arrival.
    User(u64),
    /// Another node.
    Caller(NodeId, AttemptId),
}

/// What a node is asked to do.
#[derive(Clone, Copy, Debug, Hash)]
pub(super) struct Order {
    pub origin: Origin,
    pub arrived_at: Time,
    /// The true time of its arrival, for the metrics.
    pub truly_at: Unhashed<Time>,
    /// The fields of the message `Call`.
    pub sent_at: Time,
    pub timeout: Time,
    pub travel: Time,
    pub margin: Time,
    pub age: Time,
    pub path: u32,
    pub is_last: Unhashed<bool>,
}

impl Order {
    /// The request of a user.
    pub fn of_user(request: u64, now: Time) -> Order {
        let (origin, truly_at) = (Origin::User(request), Unhashed(0));
        Order {
            origin,
            arrived_at: now,
            truly_at,
            sent_at: 0,
            timeout: 0,
            travel: 0,
            margin: 0,
            age: 0,
            path: 0,
            is_last: Unhashed(true),
        }
    }

    /// The `echo` of a reply that leaves now.
    pub fn echo(&self, now: Time) -> Time {
        self.sent_at + (now - self.arrived_at)
    }

    /// The time that is left until the answer must leave; `None` for a user's request.
    pub fn left(&self, now: Time) -> Option<Time> {
        let deadline = self.arrived_at + self.timeout.saturating_sub(self.travel);
        matches!(self.origin, Origin::Caller(..)).then(|| deadline.saturating_sub(now))
    }

    /// How long the user's attempt has been inside of nodes.
    pub fn age(&self, now: Time) -> Time {
        match self.origin {
            Origin::User(_) => 0,
            Origin::Caller(..) => self.age + (now - self.arrived_at),
        }
    }
}

/// An order that the node is working on.
#[derive(Clone, Debug, Hash)]
pub(super) struct Job {
    pub number: u64,
    pub order: Order,
    pub started_at: Time,
    /// How many stages have begun.
    pub stages: u32,
    pub calls: Vec<Call>,
    /// How many calls it waits for.
    pub missing: u32,
    /// The failure of a call that it cannot do without.
    pub failure: Option<Failure>,
}

impl Job {
    pub fn new(number: u64, order: Order, started_at: Time) -> Job {
        Job { number, order, started_at, stages: 0, calls: Vec::new(), missing: 0, failure: None }
    }

    pub fn call(&mut self, index: u8) -> &mut Call {
        &mut self.calls[usize::from(index)]
    }

    /// The name of a call's next attempt.
    pub fn next_attempt(&self, call: u8) -> AttemptId {
        AttemptId { job: self.number, call, number: self.calls[usize::from(call)].sent }
    }
}

/// A call of a job.
#[derive(Clone, Debug, Hash)]
pub(super) struct Call {
    /// Its callee is that of the latest attempt.
    pub target: Target,
    /// The index of the stage that it belongs to.
    pub stage: u32,
    /// The servers for which it holds a permit: its callee, and that of an attempt before a hedge.
    pub permits: Vec<NodeId>,
    /// The callee of each attempt so far.
    pub tried: Vec<NodeId>,
    /// `None` while it is open.
    pub result: Option<Result<(), Failure>>,
    /// How many attempts were sent, and how many of them were retries.
    pub sent: u8,
    pub retries: u8,
    /// The attempts that it waits for.
    pub open: Vec<Attempt>,
}

/// An attempt without an outcome.
#[derive(Clone, Copy, Debug, Hash)]
pub(super) struct Attempt {
    pub id: AttemptId,
    pub callee: NodeId,
    /// The epoch of the breaker that let it pass.
    pub epoch: u64,
    /// How many attempts the node had sent before it.
    pub serial: u64,
}

/// What a node has done in its latest event. Only properties read it.
#[derive(Clone, Copy, Debug, Hash)]
pub enum Deed {
    /// It has sent an attempt.
    Sent { is_first: bool },
    /// An attempt has ended, before which the node had sent `serial` others.
    Ended { serial: u64, succeeded: bool },
    /// It has accepted a call.
    Admitted,
    /// A worker has taken a job of this age.
    Started { age: Time },
    /// It has answered, and so many calls of that job were neither answered nor dispensable.
    Answered { lacking: u32 },
    /// Its bulkhead for a server has refused a call, while so many were open.
    Blocked { callee: NodeId, open: u32 },
}
