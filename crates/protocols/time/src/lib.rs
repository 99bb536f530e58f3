//! Time and order: logical and physical clocks, ordered broadcast, mutual exclusion and snapshots.

pub mod clocks;
pub mod mutual_exclusion;
pub mod broadcast;
pub mod chandy_lamport;
pub mod ntp;
pub mod true_time;

// The order of the catalog.
interleave_entry::family!(
    Time:
    clocks::Clocks,
    mutual_exclusion::MutualExclusion,
    broadcast::Broadcast,
    chandy_lamport::ChandyLamport,
    ntp::Ntp,
    true_time::TrueTime,
);

mod physical;

#[doc(hidden)]
#[deprecated = "moved to `blocks::clocks`"]
pub use interleave_blocks::clocks::{hybrid, lamport, vector};
