//! Numbers as sentences have them.

use crate::exchange::metrics;
use crate::scenario::units;
use crate::types::Time;

/// Writes `2,400 requests a second`.
pub fn show_rate(rate: u32) -> String {
    match rate {
        1 => "1 request a second".to_string(),
        ..1_000 => format!("{rate} requests a second"),
        _ => format!("{},{:03} requests a second", rate / 1_000, rate % 1_000),
    }
}

/// Writes `840 ms`, with three significant digits.
pub fn show_time(time: Time) -> String {
    spaced(&metrics::show_time(time))
}

/// Writes parts per million as `0.41 %`. It cuts off after three digits, so a share below a goal's bound
/// does not read as that bound.
pub fn show_share(ppm: u64) -> String {
    let unit = 10u64.pow(ppm.checked_ilog10().unwrap_or(0).saturating_sub(2));
    spaced(&units::show_share((ppm / unit * unit) as u32))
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
