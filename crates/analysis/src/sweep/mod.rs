//! Runs a scenario over values of its rate or its parameters and over several seeds, and compares what
//! users get.
//!
//! A value changes the scenario's text, so the parser checks it, and every run of a sweep is a scenario
//! that can be opened. Runs are independent: the caller decides where and in which order they happen.

mod figures;
mod plan;
mod report;

pub use figures::{FIGURES, Figure, measure};
pub use plan::{Plan, Request};
pub use report::Report;
#[cfg(target_arch = "wasm32")]
pub use {figures::Figures, plan::proposed_rates, plan::settings};

#[doc(hidden)]
pub use plan::{MAX_REQUESTS, MAX_RUNS};
