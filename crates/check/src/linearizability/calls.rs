//! The calls of one part of a service, and how much of each a search has to respect.

/// A call that happened or may have. The other modules name it by its place in its part.
#[derive(Clone, Copy)]
pub(super) struct Call {
    /// Its place in the history.
    pub place: usize,
    /// The rank of its call.
    pub called: usize,
    /// The rank of its answer, or [`NEVER`].
    pub returned: usize,
}

/// The rank of an answer that did not come.
pub(super) const NEVER: usize = usize::MAX;

/// What a search demands of a call. Each weight allows all orders that the later ones allow.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Weight {
    /// It is treated as unanswered: it takes effect at any time after it was called, or never.
    Open,
    /// It takes effect before its answer, or never. What it answered is ignored.
    Bounded,
    /// It takes effect before its answer, and gives that answer.
    Counted,
}

/// A call as one search sees it.
#[derive(Clone, Copy)]
pub(super) struct Weighted {
    /// Its place in its part.
    pub call: usize,
    pub weight: Weight,
}
