//! Keeps the tasks of our lessons as they were when a course was set.

use super::{Course, TEMPLATE};
use crate::problem::Problem;
use crate::{FullLesson, editions};
use interleave_scenario::diagnostic::quote;

/// The key of the front matter that names the edition.
pub const KEY: &str = "edition";

/// The course with which an author begins, in the latest edition.
pub fn template() -> String {
    TEMPLATE.replacen("\n---\n", &format!("\n{KEY}: {}\n---\n", editions::latest()), 1)
}

/// Which tasks a course has.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Edition {
    number: u32,
    /// Its lessons that have other tasks on the site today.
    pub outdated: Vec<&'static editions::Kept>,
    /// The edition with the tasks of today, if some lesson is outdated.
    pub update: Option<u32>,
}

impl Default for Edition {
    fn default() -> Edition {
        Edition { number: editions::UNNAMED, outdated: Vec::new(), update: None }
    }
}

impl Edition {
    /// Reads the value of the key.
    pub(super) fn set(&mut self, value: &str, line: usize) -> Option<Problem> {
        let latest = editions::latest();
        let Some(number) = value.parse().ok().filter(|number| *number > 0) else {
            let message = format!("`{KEY}` is {}; expected 1 to {latest}", quote(value));
            return Some(Problem::error(line, message));
        };
        self.number = number;
        let message = format!(
            "this site has the editions 1 to {latest}, so it shows its lessons as they are today"
        );
        (number > latest).then(|| Problem::advice(line, message))
    }

    /// Returns one of today's lessons with the tasks of this edition. While its tasks are the same, it
    /// has today's text, with all corrections.
    pub(super) fn apply(&mut self, today: FullLesson) -> Result<FullLesson, String> {
        let Some(kept) = editions::in_edition(&today.id, self.number) else { return Ok(today) };
        if self.number > editions::latest() || kept.fingerprint == today.fingerprint() {
            return Ok(today);
        }
        self.outdated.push(kept);
        self.update = self.update.max(Some(editions::of_today(&today)));
        kept.lesson()
    }

    /// Says how to get newer tasks, if there are any.
    pub(super) fn advice(&self) -> Option<Problem> {
        let (number, update, count) = (self.number, self.update?, self.outdated.len());
        let message = format!(
            "the course keeps the tasks of edition {number}, and the site has newer ones for \
             {count} of its lessons; for those, write `{KEY}: {update}` into the front matter"
        );
        Some(Problem::advice(1, message))
    }
}

impl Course {
    /// Returns the version of one of our lessons that it has in place of today's.
    #[doc(hidden)]
    pub fn kept(&self, id: &str) -> Option<&'static editions::Kept> {
        self.edition.outdated.iter().copied().find(|kept| kept.id == id)
    }
}
