//! What a node does with a job, and which cures it uses.

use super::super::cures::{Backoff, BreakerRule};
use interleave_model::types::{NodeId, Time};
use interleave_sim::declare::Unhashed;

/// The work of a node.
#[derive(Clone, Debug, Default, Hash)]
pub struct Service {
    /// The service time of a job, without its calls.
    pub time: Time,
    /// True if that is only the mean of an exponential distribution. It never changes in a run.
    pub is_exponential: Unhashed<bool>,
    /// The service time of a rare job, such as one that meets a garbage collection.
    pub hiccup: Time,
    /// One in so many jobs has a hiccup; 0 if none has.
    pub one_in: u32,
    /// How many jobs run at once.
    pub workers: u32,
    /// How many jobs can wait.
    pub queue: u32,
    /// The calls of a job. A stage begins when the one before it has ended.
    pub stages: Vec<Stage>,
    /// Its cures.
    pub policy: Policy,
}

impl Service {
    /// The users, who call one server.
    pub fn users(callee: NodeId, policy: Policy) -> Service {
        Service {
            stages: vec![Stage::All(vec![Target::once(callee)])],
            policy,
            ..Service::default()
        }
    }

    /// The targets of all stages.
    pub fn targets(&self) -> impl Iterator<Item = &Target> {
        self.stages.iter().flat_map(Stage::targets)
    }
}

/// Calls that a job makes at the same time.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Stage {
    /// To all of these targets.
    All(Vec<Target>),
    /// To one of these replicas, at random.
    Any(Vec<Target>),
}

impl Stage {
    /// The targets.
    pub fn targets(&self) -> &[Target] {
        let (Stage::All(targets) | Stage::Any(targets)) = self;
        targets
    }
}

/// A server that a stage calls.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Target {
    /// The server.
    pub callee: NodeId,
    /// How many calls it gets in parallel, as so many shards would.
    pub times: u8,
    /// True if the job can do without the answer.
    pub optional: bool,
}

impl Target {
    /// A single call that must succeed.
    pub fn once(callee: NodeId) -> Target {
        Target { callee, times: 1, optional: false }
    }
}

/// The timeout of a node's calls, and the cures that are switched on.
#[derive(Clone, Copy, Debug, Default, Hash)]
pub struct Policy {
    /// How long the node waits for an attempt.
    pub timeout: Time,
    /// How often it repeats a call that has failed.
    pub retries: u8,
    /// How long it waits before that.
    pub backoff: Option<Backoff>,
    /// True if retries and hedges need tokens.
    pub budget: bool,
    /// The rule of its circuit breakers.
    pub breaker: Option<BreakerRule>,
    /// The most open calls to one server.
    pub bulkhead: Option<u32>,
    /// After this time without an answer, it sends a second attempt and waits for both.
    pub hedge: Option<Time>,
    /// True if it drops jobs that cannot end in time, and limits its calls to the time that is left.
    pub deadlines: bool,
    /// The most calls that it takes in a second.
    pub rate_limit: Option<u32>,
    /// It sheds a call that would wait in the queue for longer than this.
    pub shed_after: Option<Time>,
    /// The rules that are switched off.
    pub flaws: Flaws,
}

/// The flaws. The engines that offer them describe them under the same names.
#[derive(Clone, Copy, Debug, Default, Hash)]
pub struct Flaws {
    pub error_swallowed: bool,
    pub budget_per_request: bool,
    pub breaker_ignores_timeouts: bool,
    pub deadline_checked_once: bool,
    pub deadline_not_passed_on: bool,
    pub tokens_pile_up: bool,
    pub retries_not_shed: bool,
    pub permit_leaked: bool,
    pub answers_counted: bool,
}
