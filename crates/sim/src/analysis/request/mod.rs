//! One request of a load as a trace: where it went, and what it waited for.
//!
//! A [`Pick`] finds its number, and a [`Tracer`] repeats its part of the run and builds the
//! [`RequestTrace`].

mod trace;
mod words;
mod rows;
mod tracer;
mod pick;

pub use crate::machine::journal::Wait;
#[doc(hidden)]
pub use crate::machine::journal::{Visit, Waypoint};
pub use pick::Pick;
pub use trace::{Phase, Remark, RequestTrace, Row, Share};
pub use tracer::Tracer;
#[doc(hidden)]
pub use words::duration;

#[doc(hidden)]
pub use tracer::MOST_EVENTS;
