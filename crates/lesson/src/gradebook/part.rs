//! A lesson of the table, in all the versions that its students saw.

use std::cmp::Reverse;
use std::mem::discriminant;
use std::rc::Rc;

use super::row::{Mark, Sheet};
use super::version::Version;
use crate::editions::{self, Kept};
use crate::grade::OTHER_VERSION;
use crate::hand_in::HandIn;
use crate::results::{Record, Results};
use crate::revisions::Engine;
use crate::{FullLesson, id};

/// A lesson that has tasks.
pub struct Part {
    /// Its id. The file of one of our lessons is recognized by its tasks.
    id: String,
    /// The lecturer's version, and then those that links have asked for.
    pub versions: Vec<Version>,
    /// The version whose tasks are the columns, once a row has one.
    shown: Option<usize>,
    first_seed: Option<u64>,
}

impl Part {
    pub fn new(lesson: &Rc<FullLesson>, first_seed: Option<u64>) -> Result<Part, String> {
        let given = Version::new(lesson.clone(), first_seed)?;
        let id = editions::find(&given.fingerprint).map_or(&*lesson.id, |kept| kept.id).to_string();
        Ok(Part { id, versions: vec![given], shown: None, first_seed })
    }

    /// The title of the lecturer's version.
    pub fn title(&self) -> &str {
        &self.versions[0].lesson.title
    }

    /// The version whose tasks are the columns.
    pub fn shown(&self) -> &Version {
        &self.versions[self.shown.unwrap_or(0)]
    }

    /// Notes that a student saw a version. The columns are those of the lecturer's, or without such a
    /// student those of the newest. Returns true if they change.
    pub fn note_seen(&mut self, version: usize) -> bool {
        let before = self.shown.unwrap_or(0);
        let rank = |place: usize| (place == 0, self.edition(place));
        if self.shown.is_some() && rank(version) <= rank(before) {
            return false;
        }
        self.shown = Some(version);
        version != before
    }

    /// The first edition that has a version.
    pub fn edition(&self, version: usize) -> Option<u32> {
        editions::find(&self.versions[version].fingerprint).map(|kept| kept.edition)
    }

    /// Returns true for results in any version of this lesson.
    pub fn knows(&self, results: &Results) -> bool {
        self.place_of(results).is_some()
            || results.title == self.title()
            || self.kept(results).is_some()
            || self.is_own(results)
    }

    /// Returns true for results in some version of the lecturer's own lesson.
    fn is_own(&self, results: &Results) -> bool {
        let lesson = &self.versions[0].lesson;
        id::is_own(&lesson.id) && results.belongs_to(lesson)
    }

    /// Returns the results in another version of an own lesson as results in the lecturer's, and those
    /// whose tasks have changed. `None` if that is not needed, or if no task is known to be the same.
    pub fn carried(&self, results: &Results) -> Option<(Results, Vec<Record>)> {
        let lesson = &self.versions[0].lesson;
        if self.place_of(results).is_some() || self.kept(results).is_some() {
            return None;
        }
        let theirs = results.clone().identified(lesson);
        let is_known = theirs.has_keys() || theirs.records.is_empty() && self.is_own(results);
        let (carried, left) = is_known.then(|| theirs.carry(lesson))?;
        (carried.answered() > 0 || self.is_own(results)).then_some((carried, left))
    }

    /// Returns the results of a link that fit this lesson best.
    pub fn results_in<'a>(&self, hand_in: &'a HandIn) -> Option<&'a Results> {
        let known = hand_in.lessons.iter().filter(|results| self.knows(results));
        known.min_by_key(|it| {
            let (is_given, is_kept) = (self.place_of(it) == Some(0), self.kept(it).is_some());
            let has_id = !it.id.is_empty() && it.id == self.versions[0].lesson.id;
            Reverse((has_id, is_given, is_kept, it.title == self.title()))
        })
    }

    /// Returns the kept version that a link needs, unless it is read already.
    pub fn lacks(&self, hand_in: &HandIn) -> Option<&'static Kept> {
        self.kept(self.results_in(hand_in).filter(|it| self.place_of(it).is_none())?)
    }

    /// Returns the place of the version that some results are from, or why they cannot be graded.
    pub fn version_of(&mut self, results: &Results) -> Result<usize, String> {
        if let Some(place) = self.place_of(results) {
            return Ok(place);
        }
        let lesson = self.kept(results).ok_or(OTHER_VERSION)?.lesson()?;
        let version = Version::new(Rc::new(lesson), self.first_seed)?;
        if version.tasks().any(|step| Engine::of(step).is_none()) {
            return Err("an engine did not load; load the page again".to_string());
        }
        self.versions.push(version);
        Ok(self.versions.len() - 1)
    }

    /// Returns the marks of a sheet for each column, and the tasks with marks that have no column. A task
    /// of another version has the column with its title.
    pub fn arrange(&self, sheet: &Sheet) -> (Vec<Option<Mark>>, Vec<(&str, bool)>) {
        let mut unused = Vec::from_iter(self.versions[sheet.version].tasks().zip(&sheet.marks));
        let mut marks = Vec::new();
        for column in self.shown().tasks() {
            let place = unused.iter().position(|(step, _)| {
                step.title == column.title && discriminant(&step.task) == discriminant(&column.task)
            });
            marks.push(place.and_then(|place| unused.remove(place).1.clone()));
        }
        let others = unused.into_iter();
        (
            marks,
            others.filter_map(|(step, it)| Some((&*step.title, it.as_ref()?.is_right))).collect(),
        )
    }

    fn place_of(&self, results: &Results) -> Option<usize> {
        self.versions.iter().position(|version| version.fingerprint == results.fingerprint)
    }

    fn kept(&self, results: &Results) -> Option<&'static Kept> {
        editions::ALL.iter().rfind(|it| it.id == self.id && it.fingerprint == results.fingerprint)
    }
}
