//! What the adversary needs of a run. The fuzzer provides it, and so does the test of a program.

use interleave_entry::Aim;
use interleave_model::types::Time;
use interleave_sim::action::Action;
use interleave_sim::run::Run;

#[doc(hidden)]
pub trait Arena {
    fn run(&self) -> &Run;

    /// Lets time pass until the next event has happened. Returns false if it has reached `end` instead,
    /// or if the run is over.
    fn advance(&mut self, end: Time) -> bool;

    /// Does nothing once the run is over.
    fn act(&mut self, action: Action);

    /// Returns true if the run has failed, or has had enough.
    fn is_over(&self) -> bool;

    /// Counts an operation, and returns its number for the workload.
    fn count(&mut self, aim: Aim) -> u64;
}
