//! The project's search without the rest of the project, so that this compiles within a minute.

// The included files use the kernel under this name.
extern crate self as interleave_sim;

pub mod explore;
pub mod sim;

pub use sim::rng;
