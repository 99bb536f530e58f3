//! Limits that only the page enforces. They stand here because the test that writes
//! `docs/reference/limits.md` cannot read the page's own code, which builds only for WebAssembly.

use interleave_sim::memory;

/// The maximum length of a short field of a message to a frame, in characters.
pub const SHORT_FIELD: u32 = 100;

/// The longest action, condition or note in such a message, in characters.
pub const LONGEST_LINE: u32 = 200;

/// The longest list in such a message.
pub const MAX_LIST_LEN: u32 = 16;

/// The maximum number of events that `step` goes forward or back.
pub const MAX_STEP_EVENTS: u16 = 1_000;

/// The maximum number of events that `seek` computes beyond the known ones.
pub const MAX_SEEK_EVENTS: u64 = 100_000;

/// The maximum number of events that a frame sends at once. Of more, it sends only the last ones.
pub const EVENTS_AT_ONCE: u64 = 64;

/// The memory that the page may have in use while it checks a history.
pub const HISTORY_MEMORY: usize = memory::BUDGET * 3 / 2;
