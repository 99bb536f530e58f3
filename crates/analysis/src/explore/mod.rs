//! Exhaustive search: visits every reachable state of a model, the nearest first.
//!
//! [`Search`] works on any [`Model`] of states and actions. [`schedules::Schedules`] makes a model
//! of a scenario: the protocol engine under every order of deliveries, timeouts, requests and
//! faults within given bounds. A run that violates a property becomes a scenario without a clock.
//! [`Gaps`] says which runs within the bounds such a search has left out.
//!
//! [`counterexample`] looks for such a scenario by search and by random faults.
//!
//! Nothing here starts a thread: [`Search::expand`] only reads, so the command line calls it on all
//! processors, and the page calls [`Search::advance`] in slices.

pub mod counterexample;
mod gaps;
mod model;
pub mod schedules;
mod script;
mod search;
mod seen;
mod timing;

pub use gaps::{Gap, Gaps};
pub use model::{Model, Progress};
pub use search::{End, Expansion, Limits, Search};
