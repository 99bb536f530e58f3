//! The checkers of Maelstrom's workloads.
//!
//! They see only the clients' calls, as these begin and end. So a violation belongs to the answer that
//! proves it, and nothing inside a node can deceive them.

mod commits;
mod counter;
mod echo;
mod kafka;
mod key_value;
mod register;
mod set;
mod shared_map;
mod subset_sum;
mod transactions;
mod unique_ids;

pub use counter::CounterChecker;
pub use echo::EchoChecker;
pub use kafka::KafkaChecker;
pub use key_value::KeyValueChecker;
pub use set::SetChecker;
pub use subset_sum::RANGES_MAX;
pub use transactions::{IsolationModel, TransactionChecker};
pub use unique_ids::UniqueIdsChecker;

use interleave_model::types::Time;

/// Judges the calls of one service. A client has one call at a time. A call that gets neither an answer
/// nor a refusal may take effect at any later time, or never.
pub trait Checker: Clone + 'static {
    type Op;
    type Out;

    /// A client sends a request.
    fn begin(&mut self, _call: &Call<'_, Self::Op>) {}

    /// The server says that the request has no effect.
    fn refuse(&mut self, _call: &Call<'_, Self::Op>) -> Result<(), Anomaly> {
        Ok(())
    }

    /// The client gets an answer.
    fn answer(&mut self, call: &Call<'_, Self::Op>, out: &Self::Out) -> Result<(), Anomaly>;

    /// For each update, how long after it began a read still missed it; empty if that is not measured.
    fn lags(&self) -> Vec<Time> {
        Vec::new()
    }

    /// The same as Jepsen's `set-full` has it: from when a client first knew of the update, and only for
    /// the updates that the latest read has.
    fn stable_latencies(&self) -> Vec<Time> {
        Vec::new()
    }

    /// What was acknowledged but is in no answer so far, in a few words. Only logs have that.
    fn unseen(&self) -> Option<String> {
        None
    }
}

/// A call at its beginning or at its end.
pub struct Call<'a, Op> {
    pub client: &'a str,
    pub server: &'a str,
    pub op: &'a Op,
    pub called_at: Time,
    pub now: Time,
    /// What was acknowledged by this time has had its time to reach every node. `None` if faults have
    /// left no such time.
    pub settled: Option<Time>,
}

/// What is wrong with an answer. The texts are sentences without a final stop.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Anomaly {
    /// No right service gives it at any time.
    Wrong(String),
    /// It lacks an update that has had its time to spread.
    Lost(String),
    /// It belongs to another request.
    Misfit,
    /// It cannot be judged, for this reason.
    Undecided(&'static str),
}

impl<Op> Call<'_, Op> {
    /// The word before `after` in a finding, unless updates had no time to spread.
    fn long(&self) -> &'static str {
        if self.settled < Some(self.called_at) { "long " } else { "" }
    }

    fn has_settled(&self, at: Time) -> bool {
        self.settled.is_some_and(|settled| at <= settled)
    }
}

#[cfg(test)]
mod tests;
