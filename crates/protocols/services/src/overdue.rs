//! Attempts whose late answers count as served requests.
//!
//! A request is worked through when its last call is. If a caller in the middle has stopped waiting for
//! that call, no answer reaches the users, and only this caller learns that the work was done.

use std::collections::BTreeSet;

/// An answer to an attempt before so many later ones is not expected any more.
const KEPT: usize = 20_000;

/// The ids of the attempts that have timed out, and that were the last calls of their requests.
#[derive(Clone, Debug, Default)]
pub struct Overdue(BTreeSet<u64>);

impl Overdue {
    /// Notes that an attempt has timed out.
    pub fn add(&mut self, id: u64) {
        self.0.insert(id);
        if self.0.len() > KEPT {
            self.0.pop_first();
        }
    }

    /// Returns true for the first answer to such an attempt.
    pub fn take(&mut self, id: u64) -> bool {
        self.0.remove(&id)
    }
}
