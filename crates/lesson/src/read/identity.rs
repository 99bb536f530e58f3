//! The lines `id` and `shared` of the front matter, by which a corrected lesson stays the same lesson.

use super::front::Front;
use super::tidy::{is_margin, tidy};
use super::{ID, KEYS, SHARED, normalized};
use crate::version::Version;

/// What the id of an own lesson begins with. No id of the site has a dot.
pub const OWN: &str = "own.";
/// The same for one that got its id from its place in a course.
pub const IN_COURSE: &str = "course.";

/// The maximum length of the value of `id`.
const ID_MAX: usize = 64;

/// Returns the id of a lesson, given the value of its `id` line.
pub fn read_id(value: &str) -> Result<String, String> {
    let (prefix, name) = value.strip_prefix(IN_COURSE).map_or((OWN, value), |it| (IN_COURSE, it));
    let is_allowed = |it: char| it.is_ascii_alphanumeric() || it == '-' || it == '_';
    match (1..=ID_MAX).contains(&name.len()) && name.chars().all(is_allowed) {
        true => Ok(format!("{prefix}{name}")),
        false => Err(format!("`{ID}` needs 1 to {ID_MAX} letters, digits, `-` or `_`")),
    }
}

/// Returns a lesson's file with this id, if there is one, and these versions in place of its own.
pub fn with_identity(text: &str, id: Option<&str>, shared: &[Version]) -> String {
    let tidied = tidy(text, &mut Vec::new());
    let Some(front) = Front::split(&tidied, KEYS, &mut Vec::new()) else { return text.into() };
    let is_old = |number: usize| {
        front.entries.iter().any(|it| it.line == number && [ID, SHARED].contains(&it.key))
    };
    let id = id.map(|id| format!("{ID}: {}", id.strip_prefix(OWN).unwrap_or(id)));
    let new =
        Vec::from_iter(id.into_iter().chain(shared.iter().map(|it| format!("{SHARED}: {it}"))));

    let mut file = String::new();
    for (number, line) in (1..).zip(normalized(text).split_inclusive('\n')) {
        if number + 1 == front.body_line {
            let margin = &line[..line.len() - line.trim_start_matches(is_margin).len()];
            file.extend(new.iter().flat_map(|entry| [margin, entry, "\n"]));
        }
        if !is_old(number) {
            file.push_str(line);
        }
    }
    file
}
