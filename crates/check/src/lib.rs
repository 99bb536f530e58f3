//! Checks what clients saw against what the service promises.
//!
//! A checker gets a history (which client called what and when, and the answers) and a
//! [`Service`](interleave_model::spec::Service), the sequential specification. It depends on neither the
//! protocol nor the kernel, so it can judge recorded histories as well as simulated ones. In
//! reading order: the history; linearizability of single operations, and its explanation; weaker
//! models of reads and writes; isolation of transactions; the judgement that they share.
//!
//! A checker reports only proven violations. Where a history does not say which write a read has
//! seen, or which version came first, it assumes the most favourable possibility.
//!
//! `Protocol::promise` names the model that a run promises, which a parameter may choose. The page,
//! fuzzing and `expect history` get a `Judgement` from either checker. Each service says by a
//! constant which of the two it needs, so that no engine of the page contains the other one.

mod bits;
mod explain;
mod history;
pub mod isolation;
mod judgement;
#[doc(hidden)]
pub mod key;
mod linearizability;
pub mod registers;
#[cfg(test)]
mod rng;
mod search;
pub mod turns;
#[doc(hidden)]
pub mod workloads;

pub use explain::explain;
#[doc(hidden)]
pub use explain::{headline, listed};
pub use history::{History, Interval, Outcome, UntypedCall, UntypedHistory};
pub use judgement::Judgement;
pub use linearizability::{
    Conflict, Effect, Limits, Undecided, Verdict, linearizability, linearizability_in_turns,
};
#[doc(hidden)]
pub use linearizability::{Decision, Refutation, decide};

#[doc(hidden)]
#[deprecated = "renamed to `UntypedHistory`"]
pub use history::UntypedHistory as Account;

#[doc(hidden)]
#[deprecated = "renamed to `UntypedCall`"]
pub type Bare = UntypedCall;

mod moved {
    use super::Judgement;
    use super::isolation::{History, Report};
    use interleave_model::spec::Consistency;

    #[doc(hidden)]
    #[deprecated = "use `Judgement::of_transactions`"]
    pub fn judgement(history: &History, report: &Report, promise: Consistency) -> Judgement {
        Judgement::of_transactions(history, report, promise)
    }
}

#[cfg(test)]
mod tests;
