//! The model of a space-time diagram (Lamport 1978, figure 1): time along one axis, a lane for each
//! host, messages as arrows between the lanes.
//!
//! This module contains no colours or shapes; `draw::spacetime` draws the diagram. In
//! reading order: traces, and runs as traces; the part of a trace in view, and the positions of its
//! events; the causal order.
//!
//! A run and the log of another system are both traces, so one diagram serves all. Only the kernel
//! decides what caused what: the diagram compares vector times, and a test walks along lanes and
//! messages to confirm the result.
//!
//! By default the axis measures events. Busy moments are stretched and quiet ones shortened, so
//! that every event has room for its timestamps.

pub mod run;
pub mod trace;

pub mod camera;
pub mod window;

pub mod cone;
pub mod picture;

mod compat;
