//! Time and order: logical clocks, ordered broadcast and mutual exclusion.

// Each line adds a protocol to the catalog, in this order.
pub mod clocks;
pub mod mutual_exclusion;
pub mod broadcast;

#[doc(hidden)]
#[deprecated = "moved to `blocks::clocks`"]
pub use super::blocks::clocks::{hybrid, lamport, vector};
