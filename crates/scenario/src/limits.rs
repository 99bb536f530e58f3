//! How large a scenario may be. Checked before anything runs, so that no text, however hostile,
//! hangs or allocates without bound.

use interleave_model::types::{MILLISECOND, SECOND, Time};

/// The maximum size of a text, in bytes.
pub const MAX_TEXT: usize = 64 * 1024;

/// The maximum number of nodes, including clients.
pub const MAX_NODES: u32 = 64;

/// The maximum number of actions.
pub const MAX_ACTIONS: usize = 2_000;

/// The maximum number of `say` lines, and of `expect` lines.
pub const MAX_REMARKS: usize = 500;

/// The maximum length of a word or a quoted text, in characters.
pub const MAX_STRING: u32 = 200;

/// The longest name of a node or a region, in letters. A card has no room for more.
#[doc(hidden)]
pub const MAX_NAME: usize = 16;

/// The maximum number of `ask` lines.
#[doc(hidden)]
pub const MAX_QUESTIONS: usize = 12;

/// The longest time that a scenario may name: the latest `until`.
pub const MAX_TIME: Time = 4 * 3_600 * SECOND;

/// The maximum number of events of a run on the command line (`check`, `run`).
pub const MAX_EVENTS: u64 = 5_000_000;

/// How many faults of a text are reported.
pub const MAX_DIAGNOSTICS: usize = 50;

/// The default end of a run if the text names no later time.
pub const DEFAULT_UNTIL: Time = 5 * SECOND;

/// How long a run goes on after the last time that the text names, if it has no `until`.
pub const AFTER_LAST: Time = SECOND;

/// In the mode without a clock: how much later each action line is than the one before.
pub const MANUAL_STEP: Time = 10 * MILLISECOND;

/// How fast a clock may drift, in millionths.
pub const MAX_DRIFT_PPM: i32 = 500_000;
