//! Lessons that are not part of the site: a lecturer's own, which for its readers is a stranger's.

use super::problem::{Problem, refusal};
use super::read::{Reading, normalized};
use super::{FullLesson, Lesson, id};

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
    let mut reading = Reading::of(&id::of_text(&normalized(markdown)), markdown);
    reading.lesson.lesson.next = None;
    reading
}

/// The same for a lesson in the course with this title. Here the id comes from the two titles.
pub(crate) fn reading_in(course: &str, markdown: &str) -> Reading {
    let mut reading = reading(markdown);
    let lesson = &mut reading.lesson.lesson;
    if !lesson.has_id {
        lesson.id = id::of_titles(course, &lesson.title);
    }
    reading
}
