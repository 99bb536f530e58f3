//! Deterministic building blocks: random numbers, digests, and lists that are cheap to copy.

pub mod chunks;
pub mod digest;
#[doc(hidden)]
pub mod quantity;
pub mod rng;
