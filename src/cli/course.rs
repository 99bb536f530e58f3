//! Courses as arguments of commands.

use std::path::Path;

use serde_json::{Value, json};

use super::input::{self, Loaded};
use super::lesson::Depth;
use super::progress::Progress;
use super::{Out, lesson};
use crate::lesson::course::{self, Course, Reading, link};
use crate::lesson::library::TEXTS;
use crate::lesson::review::Problem;

/// A course whose own lessons were played.
pub struct Checked {
    /// Its errors and advice.
    pub(super) played: lesson::Checked,
    /// The number of its lessons; `None` if it cannot be read.
    lessons: Option<usize>,
}

/// Reads a course. Prints all errors but the last, which it returns.
pub fn read(word: &str, text: &str) -> Result<Course, String> {
    course::read(text, TEXTS).map_err(|problems| errors(word, &problems))
}

/// Loads a course from a file or a link. `None` if the argument names something else.
pub fn load(word: &str) -> Option<Result<Course, String>> {
    if !Path::new(word).is_file() {
        return link::decode(word).map(|text| read(word, &text?));
    }
    match input::load_any(word) {
        Ok(Loaded::Course(text)) => Some(read(word, &text)),
        _ => None,
    }
}

/// Reads a course, and plays its own lessons.
pub fn check(text: &str, depth: Depth, progress: &Progress) -> Checked {
    let Reading { course, is_refused } = Reading::of(text, TEXTS);
    let mut problems = Vec::new();
    for (place, step) in course.own_steps() {
        let found = lesson::review_step(&course.lessons[place], step, depth, progress);
        problems.extend(found.into_iter().map(|problem| course.locate(place, problem)));
    }
    let problems = course.with_advice(problems);
    let lessons = (!is_refused).then_some(course.lessons.len());
    Checked { played: lesson::Checked { problems, steps: None }, lessons }
}

/// Returns the link of a course that has no errors. Prints all errors but the last, which it returns.
pub fn link(word: &str, text: &str) -> Result<String, String> {
    match check(text, Depth::Steps, &Progress::spinner()) {
        checked if checked.passed() => link::encode(&lesson::for_students(text))
            .map_err(|error| format!("{}: {error}", lesson::name(word))),
        checked => Err(errors(word, &checked.played.problems)),
    }
}

fn errors(word: &str, problems: &[Problem]) -> String {
    let errors = problems.iter().filter(|problem| problem.is_error);
    input::last_of(errors.map(|error| format!("{}: {error}", lesson::name(word))).collect())
}

impl Checked {
    /// Returns true if it has no errors.
    pub fn passed(&self) -> bool {
        self.played.passed()
    }

    /// Prints its problems, and whether it has passed.
    pub fn print(&self, name: &str, out: &mut Out) {
        self.played.print(name, out);
        if let Some(count) = self.lessons.filter(|_| self.passed()) {
            let lessons = if count == 1 { "lesson" } else { "lessons" };
            out.line(format!("{}: passed; a course of {count} {lessons}", lesson::name(name)));
        }
    }

    /// The same as JSON.
    pub fn as_json(&self, name: &str) -> Value {
        let mut report = self.played.as_json(name);
        report["course_lessons"] = json!(self.lessons);
        report
    }
}
