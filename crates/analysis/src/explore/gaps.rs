//! What a search leaves out, even if it runs until it finds no further state.
//!
//! The kernel notices a call of `Cx::clock`, and a call of `Cx::choose` with several outcomes. A
//! timer of random length is no gap, because timers fire in any order.

use std::sync::atomic::{AtomicU8, Ordering};

use serde::{Deserialize, Serialize};

/// A reason why runs within the bounds were not searched.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Gap {
    /// A handler has read its clock. Each order of events was tried at one choice of times.
    Clocks,
    /// A handler or a client has made a random choice. One outcome was followed.
    Chance,
    /// The check of progress has reached its limit of events in some state.
    Recovery,
    /// The scenario has load, which needs a clock. None of its requests arrived.
    Load,
    /// The scenario has more crashes, losses, duplicates or timeouts than the bounds allow.
    Faults,
    /// The scenario lets messages overtake later on, and the search has kept their order.
    Order,
}

impl Gap {
    const ALL: [Gap; 6] =
        [Gap::Clocks, Gap::Chance, Gap::Recovery, Gap::Load, Gap::Faults, Gap::Order];

    /// The word in JSON.
    pub fn id(self) -> &'static str {
        match self {
            Gap::Clocks => "clocks",
            Gap::Chance => "chance",
            Gap::Recovery => "recovery",
            Gap::Load => "load",
            Gap::Faults => "faults",
            Gap::Order => "order",
        }
    }

    /// A sentence that says what was not searched.
    pub fn sentence(self) -> &'static str {
        match self {
            Gap::Clocks => {
                "The servers read their clocks, and the search does not try every time or a wrong clock."
            }
            Gap::Chance => {
                "The nodes make random choices, and the search follows only one outcome of each."
            }
            Gap::Recovery => {
                "In some states, the recovery took too many events to be followed to its end."
            }
            Gap::Load => "A rate needs a clock, so the search has none of the requests of `load`.",
            Gap::Faults => {
                "The scenario has more crashes, losses, duplicates or timeouts than the bounds allow."
            }
            Gap::Order => {
                "The scenario lets messages overtake later on, but the search keeps their order."
            }
        }
    }

    fn bit(self) -> u8 {
        1 << self as u8
    }
}

/// The gaps of a search.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Gaps(u8);

impl Gaps {
    /// Returns true if the search has left nothing out.
    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// The gaps, in the order of their declaration.
    pub fn iter(self) -> impl Iterator<Item = Gap> {
        Gap::ALL.into_iter().filter(move |gap| self.0 & gap.bit() != 0)
    }
}

/// Collects the gaps that the threads of a search notice.
#[derive(Default)]
pub(super) struct GapRecorder(AtomicU8);

impl GapRecorder {
    pub fn record(&self, gap: Gap) {
        // Most states repeat a known gap. Reading first keeps the cache line shared.
        if self.0.load(Ordering::Relaxed) & gap.bit() == 0 {
            self.0.fetch_or(gap.bit(), Ordering::Relaxed);
        }
    }

    pub fn gaps(&self) -> Gaps {
        Gaps(self.0.load(Ordering::Relaxed))
    }
}
