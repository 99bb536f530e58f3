//! Tests a program that was written for Maelstrom, the way Maelstrom does.
//!
//! The kernel is the network, the clients and the judge for both kinds of node: a WASI module on the
//! virtual clock, and a process in real time. Either test leaves an ordinary scenario, from which the
//! report is made. That of processes plays back a recording, so it cannot be changed or stored.

mod plan;
mod nemesis;
mod last_polls;
mod driver;
mod children;
mod real_time;
mod verdict;
mod remarks;
mod smaller;
mod report;

pub use driver::{Tested, on_virtual_clock, replay};
pub use plan::{Fault, Plan, Program};
pub use real_time::in_real_time;
pub use remarks::LastLines;
pub use report::{DOTS, Echo, FOLDS, LOG_LINES, ROWS, Story, html};
pub use smaller::smaller;
pub use verdict::{Judgement, Tally};
