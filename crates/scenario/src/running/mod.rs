//! Runs a scenario to its end, judges its expectations, and prints its trace.

pub mod fact;
#[doc(hidden)]
pub mod idle;
pub mod run;
pub mod trace;
