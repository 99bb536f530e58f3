//! Numbers as sentences have them.

use crate::formats::metrics;
pub use interleave_design::show_share;
use interleave_model::types::Time;

/// Writes `2,400 requests a second`.
pub fn show_rate(rate: u32) -> String {
    match rate {
        1 => "1 request a second".to_string(),
        _ => format!("{} requests a second", show_count(rate.into())),
    }
}

/// Writes `2,400`.
pub fn show_count(count: u64) -> String {
    match count {
        ..1_000 => count.to_string(),
        _ => format!("{},{:03}", show_count(count / 1_000), count % 1_000),
    }
}

/// Writes `840 ms`, with three significant digits.
pub fn show_time(time: Time) -> String {
    spaced(&metrics::show_time(time))
}

/// Writes tenths of a per cent as `97 %`.
pub fn show_busy(permille: u32) -> String {
    format!("{} %", (permille + 5) / 10)
}

/// Puts a space between a number and its unit.
pub fn spaced(word: &str) -> String {
    let unit = word.trim_start_matches(|it: char| it.is_ascii_digit() || it == '.');
    format!("{} {unit}", &word[..word.len() - unit.len()])
}
