//! Clocks and timestamps on the cards of engines in which the last writer wins.

use interleave_model::types::MILLISECOND;
use interleave_model::view::{CardLine, Chip, Tone};

/// A reading of a clock, cut to a tenth of a second: `5.1 s`.
pub(super) fn seconds(clock: i64) -> String {
    let tenths = clock.unsigned_abs() / (100 * MILLISECOND);
    let sign = if clock < 0 && tenths > 0 { "−" } else { "" };
    format!("{sign}{}.{} s", tenths / 10, tenths % 10)
}

/// What a node's clock reads.
pub(super) fn clock_line(clock: i64) -> CardLine {
    CardLine::Value(Chip::new(format!("clock: {}", seconds(clock)), Tone::Neutral))
}
