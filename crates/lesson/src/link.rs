//! Links that carry a whole lesson: `#/l/1.<payload>`.
//!
//! The payload is that of a scenario's link ([`interleave_scenario::link`]), with the Markdown file as
//! its text and 0 as its revision. So it survives the same changes by mail programs and chats.

use super::read::is_lesson;
use interleave_scenario::limits::MAX_TEXT;
use interleave_scenario::link::{LinkError, MAX_LINK, packed};
use interleave_scenario::parse::protocols_in;

/// The beginning of such a link. `static/boot.js` knows it too.
pub const PREFIX: &str = "#/l/";

/// Writes a link to a lesson's Markdown: the fragment from its `#`.
pub fn encode(markdown: &str) -> Result<String, String> {
    packed::encode(PREFIX, markdown).map_err(|error| explain(error, "lesson"))
}

/// Returns the fragment of the first such link in a text, with whatever follows it. Lessons and
/// scenarios only mention links, so nothing is found in them.
pub fn find(text: &str) -> Option<String> {
    let rest = packed::find(text, PREFIX)?;
    (!is_lesson(text) && protocols_in(text).is_empty()).then(|| format!("{PREFIX}{rest}"))
}

/// Returns the Markdown of the first such link in a text, or why it is damaged. `None` if the text
/// has no such link.
pub fn decode(text: &str) -> Option<Result<String, String>> {
    Some(packed::decode(&find(text)?[PREFIX.len()..]).map_err(|error| explain(error, "lesson")))
}

/// Says why a link to a `lesson` or a `course` cannot be made or read.
pub(super) fn explain(error: LinkError, what: &str) -> String {
    match error {
        LinkError::TooLarge => format!(
            "the {what} is too long for a link: a link has at most {} KiB, its {what} {} KiB; \
             share it as a file",
            MAX_LINK / 1024,
            MAX_TEXT / 1024
        ),
        other => other.to_string(),
    }
}
