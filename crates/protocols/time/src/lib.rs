//! Time and order: logical and physical clocks, ordered broadcast, mutual exclusion and snapshots.

// Each line adds a protocol to the catalog, in this order.
pub mod clocks;
pub mod mutual_exclusion;
pub mod broadcast;
pub mod chandy_lamport;
pub mod ntp;
pub mod true_time;

mod physical;

#[doc(hidden)]
#[deprecated = "moved to `blocks::clocks`"]
pub use super::blocks::clocks::{hybrid, lamport, vector};
