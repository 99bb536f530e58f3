//! The simulated world without the types of a protocol: time, timers, links and the trace.

pub(super) mod causality;
pub(super) mod clock;
pub mod core;
pub(super) mod network;
pub(super) mod queue;
pub mod status;
pub mod trace;
pub(super) mod world;
