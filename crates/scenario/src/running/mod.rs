//! Runs a scenario to its end, judges its expectations, and prints its trace.

mod answers;
#[doc(hidden)]
pub mod collapse;
mod compare;
mod conclusion;
pub mod fact;
#[doc(hidden)]
pub mod idle;
pub mod run;
pub mod trace;
