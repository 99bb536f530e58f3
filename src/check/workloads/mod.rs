//! The checkers of Maelstrom's workloads.
//!
//! They see only the clients' calls, as these begin and end. So a violation belongs to the answer that
//! proves it, and nothing inside a node can deceive them.

mod broadcast;
mod counter;
mod echo;
mod key_value;
mod unique_ids;

pub use broadcast::BroadcastChecker;
pub use counter::CounterChecker;
pub use echo::EchoChecker;
pub use key_value::KeyValueChecker;
pub use unique_ids::UniqueIdsChecker;

use crate::service::Service;
use crate::types::Time;

/// Judges the calls of one service. A client has one call at a time. A call that gets neither an answer
/// nor a refusal may take effect at any later time, or never.
pub trait Checker<S: Service>: Clone + Default + 'static {
    /// A client sends a request.
    fn begin(&mut self, _call: &Call<'_, S>) {}

    /// The server says that the request has no effect.
    fn refuse(&mut self, _call: &Call<'_, S>) {}

    /// The client gets an answer.
    fn answer(&mut self, call: &Call<'_, S>, out: &S::Out) -> Result<(), Anomaly>;

    /// For each update, how long after it began a read still missed it; empty if that is not measured.
    fn lags(&self) -> Vec<Time> {
        Vec::new()
    }
}

/// A call at its beginning or at its end.
pub struct Call<'a, S: Service> {
    pub client: &'a str,
    pub server: &'a str,
    pub op: &'a S::Op,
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
    /// The history has become too large to judge.
    Undecided,
}

impl<S: Service> Call<'_, S> {
    /// The anomaly of an answer that belongs to another kind of request.
    fn misfit(&self) -> Anomaly {
        let (server, client, op) = (self.server, self.client, S::print_op(self.op));
        Anomaly::Wrong(format!("{server} answers {client}'s {op} as if it were another request"))
    }

    fn has_settled(&self, at: Time) -> bool {
        self.settled.is_some_and(|settled| at <= settled)
    }
}

#[cfg(test)]
mod tests;
