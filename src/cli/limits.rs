//! The limits of the commands, for the test that writes `docs/reference/limits.md`.

pub use super::history::{
    CHECKING_MEMORY, LIMITS as HISTORY_SEARCH, MAX_BYTES as HISTORY_BYTES, READING_MEMORY,
};
pub use super::import::{LIMITS as LOG, MAX_BYTES as LOG_BYTES};
pub use crate::animation::FRAMES as GIF_FRAMES;
pub use crate::maelstrom::{
    DOTS as REPORT_EVENTS, FOLDS as REPORT_FOLDS, LOG_LINES as REPORT_LOG_LINES, ROWS as FOLD_ROWS,
};
