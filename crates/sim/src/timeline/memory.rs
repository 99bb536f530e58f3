//! The memory budget of all runs together.
//!
//! The program's allocator counts the bytes in use, so that the number includes the states of every
//! protocol. No run's outcome depends on it. It only decides how much of the past is kept, and when
//! a run must end. Without a counting allocator, as in most tests, there is no limit.
//!
//! The runs that the page keeps for undo shrink first. Then a run that needs too much deletes its
//! past, the page keeps only the texts of its undo steps, and finally the run ends with a message.

use std::sync::OnceLock;

use crate::contract::session::Session;

/// How many bytes the program may have in use: 192 MiB on 32-bit targets such as Wasm, and twice as
/// much on 64-bit ones. The browser uses more: its heap is fragmented, and it needs some 180 MB for
/// itself.
pub const BUDGET: usize = (48 << 20) * size_of::<usize>();

/// Above this, everything that can be computed again is forgotten.
pub const SHORT: usize = BUDGET / 4 * 3;

/// The reason reported when a run exceeds the budget.
pub const SPENT: &str = "it needs more memory than a run may use";

static COUNT: OnceLock<fn() -> usize> = OnceLock::new();

/// Sets the function that returns how many bytes are in use. Later calls have no effect.
pub fn count_with(count: fn() -> usize) {
    let _ = COUNT.set(count);
}

/// Returns how many bytes are in use.
pub fn used() -> usize {
    COUNT.get().map_or(0, |count| count())
}

/// Returns true if there is room for another copy of all states. A keyframe shares its states with
/// the run at first, but the run copies each of them at its next change.
pub fn has_room_for_copies() -> bool {
    // Large copies fragment the heap of Wasm, which then grows to twice what is in use.
    used() < BUDGET / if cfg!(target_arch = "wasm32") { 4 } else { 2 }
}

/// Returns true if a run may continue. If memory is short, the run first forgets what it can
/// compute again.
pub fn has_room(session: &mut dyn Session) -> bool {
    make_room(session, BUDGET)
}

/// Lets a run forget its past until at most `most` bytes are in use. Returns false if that is not
/// enough.
pub fn make_room(session: &mut dyn Session, most: usize) -> bool {
    while used() > most {
        if !session.forget_one() {
            return false;
        }
    }
    true
}
