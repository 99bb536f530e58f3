//! Parsers for the values that several commands take.

use crate::protocols::{self, Entry};
use crate::scenario::diagnostic::{nearest, one_of, quote};

/// The help for an argument that names a scenario.
pub const SCENARIO: &str = "A scenario: a file, `-` for standard input, a name from `interleave \
                            list`, a link, or a picture from `interleave draw`";

/// Parses a whole number.
pub fn number(word: &str) -> Result<u64, &'static str> {
    word.parse().map_err(|_| "this is not a whole number")
}

/// Parses a number that must not be zero: an empty search would report success without checking
/// anything.
pub fn positive(word: &str) -> Result<u64, &'static str> {
    match number(word)? {
        0 => Err("this option needs at least 1"),
        number => Ok(number),
    }
}

/// The ids of all protocols.
pub fn protocol_ids() -> Vec<&'static str> {
    protocols::listings().map(|listing| listing.id).collect()
}

/// Finds a protocol. `others` are further words that the command accepts in its place.
pub fn protocol(word: &str, others: &[&'static str]) -> Result<&'static Entry, String> {
    protocols::find(word).ok_or_else(|| {
        let known = [&protocol_ids(), others].concat();
        with_nearest(format!("there is no protocol {}", quote(word)), word, &known, &one_of(&known))
    })
}

/// Adds to a message the known word that was probably meant, or else what was expected.
pub fn with_nearest(message: String, word: &str, known: &[&str], expected: &str) -> String {
    match nearest(word, known) {
        Some(word) => format!("{message}; did you mean `{word}`?"),
        None => format!("{message}; expected {expected}"),
    }
}
