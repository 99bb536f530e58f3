//! Released names for what the standard library does. The page does not use them.

#![deprecated(note = "use `{:.1}`, `f64::clamp` and `str::parse`")]
#![allow(deprecated, reason = "the items refer to each other")]

use std::fmt;

/// A length in CSS pixels, written with at most one digit after the point.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Px(pub f64);

impl fmt::Display for Px {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", (self.0 * 10.0).round() / 10.0)
    }
}

/// Limits a number to a range.
pub fn between(value: f64, least: f64, most: f64) -> f64 {
    value.max(least).min(most)
}

/// Parses a number such as `12` or `0.25`.
pub fn read(text: &str) -> Option<f64> {
    text.parse().ok().filter(|number: &f64| number.is_finite() && *number >= 0.0)
}
