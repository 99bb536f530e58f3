//! A protocol in the simulated world: its handlers run, and actions take effect.

mod callers;
pub mod cluster;
pub(super) mod disturbances;
pub(super) mod intervene;
mod probe;
pub mod recovery;
pub(super) mod shell;
mod traffic;
pub mod untimed;
