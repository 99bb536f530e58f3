//! The result of judging a history by one model.

use std::collections::BTreeSet;

/// The verdict for one model.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Finding {
    /// The history satisfies it.
    Satisfied,
    /// These calls violate it.
    Violated(Conflict),
    /// The work limit was reached.
    Undecided,
    /// The history neither proves nor refutes it, for this reason.
    Open(&'static str),
}

/// Calls that contradict each other.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Conflict {
    /// The read at which the contradiction shows.
    pub read: usize,
    /// All calls that it needs, including that read.
    pub calls: BTreeSet<usize>,
}

impl Conflict {
    /// The conflict of a read that is wrong by itself.
    pub fn of(read: usize) -> Conflict {
        Conflict { read, calls: [read].into() }
    }
}
