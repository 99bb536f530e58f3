//! An action of the script that has changed nothing.

use interleave_model::types::Time;

/// An action that was impossible or refused, or that found nothing to act on.
#[doc(hidden)]
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct IdleAction {
    /// Its index in the script.
    pub place: usize,
    /// Its time.
    pub at: Time,
    /// The reason, without a final stop.
    pub why: String,
    /// The notes with which servers have refused it, if it is a command.
    pub notes: Vec<&'static str>,
}
