//! Lessons that are not part of the site: a lecturer's own, which for its readers is a stranger's.

use xxhash_rust::xxh64::xxh64;

use super::problem::{Problem, refusal};
use super::read::{IN_COURSE, OWN, Reading, normalized};
use super::{FullLesson, Lesson};

/// The lesson with which an author begins.
pub const TEMPLATE: &str = include_str!("template.md");

/// Like [`read_full`], for the part that a [`Lesson`] holds.
#[doc(hidden)]
pub fn read(markdown: &str) -> Result<Lesson, Problem> {
    read_full(markdown)?.into_released().map_err(|it| refusal(&it, "own::read_full"))
}

/// Reads such a lesson. Unless its file gives an id, that comes from its text. It leads to no next
/// lesson.
pub fn read_full(markdown: &str) -> Result<FullLesson, Problem> {
    reading(markdown).opened()
}

/// Like [`read_full`], with every error of the file, by line.
pub fn read_all(markdown: &str) -> Result<FullLesson, Vec<Problem>> {
    let Reading { lesson, refusal } = reading(markdown);
    match refusal {
        None => Ok(lesson),
        Some(_) => Err(lesson.advice.into_iter().filter(|problem| problem.is_error).collect()),
    }
}

/// Like [`read_full`], with as much of the lesson as can be read.
#[doc(hidden)]
pub fn reading(markdown: &str) -> Reading {
    let id = format!("{OWN}{:016x}", xxh64(normalized(markdown).trim_end().as_bytes(), 0));
    let mut reading = Reading::of(&id, markdown);
    reading.lesson.lesson.next = None;
    reading
}

/// The same for a lesson in the course with this title. Here the id comes from the two titles.
pub(crate) fn reading_in(course: &str, markdown: &str) -> Reading {
    let mut reading = reading(markdown);
    let lesson = &mut reading.lesson.lesson;
    if !lesson.has_id {
        let titles = format!("{course}\n{}", lesson.title);
        lesson.id = format!("{IN_COURSE}{:016x}", xxh64(titles.as_bytes(), 0));
    }
    reading
}

/// Returns true for the id of such a lesson.
pub fn is_id(id: &str) -> bool {
    id.strip_prefix(OWN).or(id.strip_prefix(IN_COURSE)).is_some_and(|name| !name.contains('.'))
}

/// Makes the id of a new lesson. It is shorter than one that [`is_derived`].
pub(crate) fn new_id(origin: &str, seed: u64) -> String {
    format!("{OWN}{:012x}", xxh64(origin.as_bytes(), seed) >> 16)
}

/// Returns true for an id that came from the text or the titles of a lesson, as its file gave none.
pub(crate) fn is_derived(id: &str) -> bool {
    let name = id.split_once('.').map_or("", |(_, name)| name);
    name.len() == 16 && u64::from_str_radix(name, 16).is_ok()
}
