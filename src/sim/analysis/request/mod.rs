//! One request of a load as a trace: where it went, and what it waited for.
//!
//! A [`Pick`] finds its number, and a [`Follower`] repeats its part of the run and builds the
//! [`RequestTrace`].

mod trace;
mod words;
mod rows;
mod follower;
mod pick;

pub use crate::sim::machine::journal::Wait;
pub(crate) use crate::sim::machine::journal::{Visit, Waypoint};
pub use follower::Follower;
pub use pick::Pick;
pub use trace::{Phase, Remark, RequestTrace, Row, Share};
pub(crate) use words::duration;
