//! Other texts in the payload of a scenario's link, each kind behind a prefix of its own.

use super::extract::{self, Kind};
use super::{LinkError, MAX_DELIVERED, Target, encode_text, read_target};

/// Writes a link to a text. `prefix` takes the place of `#/s/`.
pub fn encode(prefix: &str, text: &str) -> Result<String, LinkError> {
    Ok(encode_text(text, 0, None)?.replacen("#/s/", prefix, 1))
}

/// Finds the first link with that prefix in a text, and returns what follows the prefix.
pub fn find(text: &str, prefix: &str) -> Option<String> {
    let text = &text[..text.floor_char_boundary(MAX_DELIVERED)];
    extract::route_among(text, &[(prefix, Kind::Packed)]).map(|route| route.rest)
}

/// Returns the text of a link, given the result of [`find`].
pub fn decode(rest: &str) -> Result<String, LinkError> {
    match read_target(Kind::Packed, rest)? {
        (Target::Text { text, .. }, _) => Ok(text),
        _ => Err(LinkError::NoLink),
    }
}
