//! Runs a scenario to its end, judges its expectations, and prints its trace.

pub mod fact;
pub mod run;
pub mod trace;
