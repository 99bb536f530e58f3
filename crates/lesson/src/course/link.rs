//! Links that carry a whole course: `#/c/1.<payload>`, packed as the link of a lesson is.

use super::is_course;
use crate::link::explain;
use crate::read::is_lesson;
use interleave_scenario::link::packed;
use interleave_scenario::parse::protocols_in;

/// The beginning of such a link. `static/boot.js` knows it too.
pub const PREFIX: &str = "#/c/";

/// Writes a link to a course's text: the fragment from its `#`.
pub fn encode(text: &str) -> Result<String, String> {
    packed::encode(PREFIX, text).map_err(|error| explain(error, "course"))
}

/// Returns the fragment of the first such link in a text, with whatever follows it. Courses, lessons
/// and scenarios only mention links, so nothing is found in them.
pub fn find(text: &str) -> Option<String> {
    let rest = packed::find(text, PREFIX)?;
    let only_mentions = is_course(text) || is_lesson(text) || !protocols_in(text).is_empty();
    (!only_mentions).then(|| format!("{PREFIX}{rest}"))
}

/// Returns the text of the first such link in a text, or why it is damaged. `None` if the text has no
/// such link.
pub fn decode(text: &str) -> Option<Result<String, String>> {
    Some(packed::decode(&find(text)?[PREFIX.len()..]).map_err(|error| explain(error, "course")))
}
