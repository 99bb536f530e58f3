//! The companion of [`Lesson`].

use std::ops::Deref;

use serde::Deserialize;

use super::direction::Direction;
use super::language::Language;
use super::lines::Source;
use super::problem::Problem;
use super::{Lesson, Task};
use interleave_scenario::Unsupported;

/// A lesson, as [`read_full`](crate::read::read_full) reads it from a file.
///
/// Besides the fields below, it has its [`steps`](crate::Step) by dereferencing, and the keys of the
/// file's head: `id`, `title`, `question`, `topic`, `about`, `minutes`, `description`, `search` and
/// `next`. A field about single steps is a list in their order.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct FullLesson {
    /// The part that every release knows.
    #[doc(hidden)]
    pub lesson: Lesson,
    /// The problems of the file that show without playing it: rules of style, and errors such as a
    /// misspelt block, with which it still opens.
    pub advice: Vec<Problem>,
    /// What each step says about its picture.
    pub directions: Vec<Direction>,
    /// Who has written it; may be empty.
    pub author: String,
    /// Its language, and its words for the frame around its text.
    pub language: Language,
    /// Where its file has the parts of each step.
    pub(super) source: Source,
}

/// The keys that a page holds besides those of a [`Lesson`].
#[derive(Deserialize)]
struct Further {
    #[serde(default)]
    directions: Vec<Direction>,
    #[serde(default)]
    author: String,
    #[serde(default)]
    language: Language,
}

impl FullLesson {
    /// A lesson with nothing beyond its released part.
    pub(super) fn new(lesson: Lesson) -> FullLesson {
        let directions = vec![Direction::default(); lesson.steps.len()];
        let (advice, author, language, source) = Default::default();
        FullLesson { lesson, advice, directions, author, language, source }
    }

    /// What a step says about its picture.
    pub fn direction(&self, step: usize) -> Direction {
        self.directions.get(step).cloned().unwrap_or_default()
    }

    /// Returns false for a recap that shows nothing new: a last step that continues the one before it.
    pub(super) fn has_picture(&self, place: usize) -> bool {
        let Some([before, step]) = place.checked_sub(1).map(|before| &self.steps[before..]) else {
            return true;
        };
        step.task != Task::Read
            || step.play_to.is_some()
            || !step.facts.is_empty()
            || !self.direction(place).is_empty()
            || (&step.scenario, step.at) != (&before.scenario, before.ends_at())
    }

    /// Returns the part that a [`Lesson`] holds, unless that part would run or be judged otherwise.
    #[doc(hidden)]
    pub fn into_released(self) -> Result<Lesson, Unsupported> {
        // Without `..`: a field that changes a run or a verdict must give an error here whenever it
        // is used.
        let FullLesson { lesson, advice: _, directions: _, author: _, language: _, source: _ } =
            self;
        Ok(lesson)
    }

    /// Returns what readers need, as the page of a lesson holds it. The object has the keys of a
    /// `Lesson`; a field for readers adds an optional key.
    pub fn to_json(&self) -> String {
        let FullLesson { lesson, advice: _, directions, author, language, source: _ } = self;
        let mut json = serde_json::to_string(lesson).unwrap_or_default();
        let mut add = |key: &str, value: serde_json::Result<String>| {
            json.pop();
            json.extend([",\"", key, "\":", &value.unwrap_or_default(), "}"]);
        };
        if directions.iter().any(|direction| !direction.is_empty()) {
            add("directions", serde_json::to_string(directions));
        }
        if !author.is_empty() {
            add("author", serde_json::to_string(author));
        }
        if *language != Language::default() {
            add("language", serde_json::to_string(language));
        }
        json
    }

    /// Reads the JSON that this or an earlier release has written.
    pub fn from_json(json: &str) -> Option<FullLesson> {
        let Further { mut directions, author, language } = serde_json::from_str(json).ok()?;
        let lesson: Lesson = serde_json::from_str(json).ok()?;
        directions.resize_with(lesson.steps.len(), Direction::default);
        Some(FullLesson { directions, author, language, ..FullLesson::new(lesson) })
    }
}

impl Deref for FullLesson {
    type Target = Lesson;

    fn deref(&self) -> &Lesson {
        &self.lesson
    }
}
