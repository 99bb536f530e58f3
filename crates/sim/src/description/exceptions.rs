//! The cases in which a protocol does not promise progress, in words for its users.

use super::demand::Demand;
use super::info::{ParamValue, Params};

/// What the trials of progress do not demand of a protocol. A run that meets such a case says so.
#[derive(Clone, Copy)]
#[doc(hidden)]
#[non_exhaustive]
pub struct Exceptions {
    /// Describes a setting with which even a run without faults repeats, refuses or suspects. Unlike
    /// those of a warning, it does not keep the servers from recovering. Without a load, the rate is 0.
    pub caution: fn(&Params, Demand) -> Option<String>,
    /// Says why `Protocol::is_beyond_repair` can hold, and what helps.
    pub beyond_repair: Option<&'static str>,
    /// The round trips of a request, if its client cannot repeat it.
    pub round_trips: u64,
    /// Why it can stay overloaded at a rate that it has served, although requests are not repeated.
    pub overload: Option<Overload>,
}

/// The name of a parameter, and the value that ends an overload.
type Cure = fn(&Params) -> (&'static str, ParamValue);

/// A reason for an overload that sustains itself.
#[derive(Clone, Copy)]
#[doc(hidden)]
pub struct Overload {
    /// The note without which a run cannot have this reason.
    pub note: &'static str,
    pub why: &'static str,
    pub cure: Cure,
}

impl Exceptions {
    /// No exception.
    pub const NONE: Exceptions =
        Exceptions { caution: |_, _| None, beyond_repair: None, round_trips: 1, overload: None };

    /// Sets the field of this name.
    pub const fn caution(self, caution: fn(&Params, Demand) -> Option<String>) -> Exceptions {
        Exceptions { caution, ..self }
    }

    /// Sets the field of this name.
    pub const fn beyond_repair(self, why: &'static str) -> Exceptions {
        Exceptions { beyond_repair: Some(why), ..self }
    }

    /// Sets the field of this name.
    pub const fn round_trips(self, round_trips: u64) -> Exceptions {
        Exceptions { round_trips, ..self }
    }

    /// Sets the field of this name.
    pub const fn overload(self, note: &'static str, why: &'static str, cure: Cure) -> Exceptions {
        Exceptions { overload: Some(Overload { note, why, cure }), ..self }
    }
}
