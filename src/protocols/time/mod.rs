//! Time and order: logical clocks, ordered broadcast and mutual exclusion.

pub mod broadcast;
pub mod clocks;
pub mod mutual_exclusion;

#[doc(hidden)]
#[deprecated = "moved to `blocks::clocks`"]
pub use super::blocks::clocks::{hybrid, lamport, vector};
