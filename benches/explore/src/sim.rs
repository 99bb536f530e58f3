//! What the search needs of the kernel.

#[path = "../../../src/sim/basics/digest.rs"]
pub mod digest;
#[path = "../../../src/sim/basics/rng.rs"]
pub mod rng;
