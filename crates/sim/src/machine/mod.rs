//! The simulated world without the types of a protocol: time, timers, links, load and the trace.

pub(super) mod arrivals;
pub(super) mod causality;
pub(super) mod clock;
pub mod core;
pub(super) mod gauge;
pub(super) mod journal;
pub(super) mod keyed;
#[doc(hidden)]
pub mod kinds;
pub(super) mod mailbox;
pub mod meter;
pub(super) mod network;
pub(super) mod queue;
pub mod quiet;
pub(super) mod repeats;
pub mod reach;
pub mod status;
#[doc(hidden)]
pub mod stream;
pub mod trace;
pub mod truth;
pub(super) mod users;
pub(super) mod wire;
pub(super) mod world;
