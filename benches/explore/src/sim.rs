//! What the search needs of the kernel.

#[path = "../../../crates/sim/src/basics/digest.rs"]
pub mod digest;
#[path = "../../../crates/sim/src/basics/rng.rs"]
pub mod rng;
