//! Proof that the program contains a checker.
//!
//! Whatever a method of `Session` reaches is part of the page's first download, but the first visit
//! judges nothing. So in the page a session does not reach the checkers by itself: they come with the
//! part of the program that calls `link`. The methods that need them take the value that `link`
//! returns, and those that take none do not exist there. A forgotten `link` does not compile.

/// The checkers of histories are linked.
#[doc(hidden)]
#[derive(Clone, Copy)]
pub struct HistoryChecker(pub(crate) ());

/// The checks of recovery are linked.
#[doc(hidden)]
#[derive(Clone, Copy)]
pub struct RecoveryChecker(pub(crate) ());
