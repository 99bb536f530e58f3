//! The ids of own lessons. An author's file gives one, or it is derived from the lesson.

use xxhash_rust::xxh64::xxh64;

/// What the id of an own lesson begins with. No id of the site has a dot.
const OWN: &str = "own.";
/// The same for one that got its id from its place in a course.
const IN_COURSE: &str = "course.";

/// The maximum length of the value of an `id` line.
const VALUE_MAX: usize = 64;

/// Returns true for the id of an own lesson.
pub fn is_own(id: &str) -> bool {
    id.strip_prefix(OWN).or(id.strip_prefix(IN_COURSE)).is_some_and(|name| !name.contains('.'))
}

/// Derives the id of a lesson on its own.
pub(crate) fn of_text(markdown: &str) -> String {
    format!("{OWN}{:016x}", xxh64(markdown.trim_end().as_bytes(), 0))
}

/// Derives the id of a lesson in a course.
pub(crate) fn of_titles(course: &str, lesson: &str) -> String {
    format!("{IN_COURSE}{:016x}", xxh64(format!("{course}\n{lesson}").as_bytes(), 0))
}

/// Returns true for an id that one of those two has made.
pub fn is_derived(id: &str) -> bool {
    is_hash(id, 16)
}

/// Makes the id of a new lesson. It is shorter than a derived one.
pub(crate) fn new(origin: &str, seed: u64) -> String {
    format!("{OWN}{:012x}", xxh64(origin.as_bytes(), seed) >> 16)
}

/// Returns true for such an id.
pub(crate) fn is_new(id: &str) -> bool {
    is_hash(id, 12)
}

fn is_hash(id: &str, digits: usize) -> bool {
    let name = id.split_once('.').map_or("", |(_, name)| name);
    name.len() == digits && u64::from_str_radix(name, 16).is_ok()
}

/// Returns the id that the value of an `id` line gives.
pub(crate) fn read(value: &str) -> Result<String, String> {
    let (prefix, name) = value.strip_prefix(IN_COURSE).map_or((OWN, value), |it| (IN_COURSE, it));
    let is_allowed = |it: char| it.is_ascii_alphanumeric() || it == '-' || it == '_';
    match (1..=VALUE_MAX).contains(&name.len()) && name.chars().all(is_allowed) {
        true => Ok(format!("{prefix}{name}")),
        false => Err(format!("`id` needs 1 to {VALUE_MAX} letters, digits, `-` or `_`")),
    }
}

/// Returns the value of the line that gives an id.
pub(crate) fn write(id: &str) -> &str {
    id.strip_prefix(OWN).unwrap_or(id)
}
