//! A row of the table.

use std::ops::Range;

use crate::results::Record;

/// A hand-in.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Row {
    /// Where it was found.
    pub file: String,
    /// Who has sent it according to the export; empty if that does not say.
    pub identity: String,
    /// The name that the student has entered.
    pub name: String,
    /// The result in each column; `None` without an answer.
    pub marks: Vec<Option<Mark>>,
    /// False if a remark says why there is no score.
    pub is_graded: bool,
    /// The student's id on the platform; empty if the export has none.
    pub(super) platform_id: String,
    /// True if it was in an archive.
    pub(super) is_archived: bool,
    /// True if a remark says why its identity is missing or may be wrong.
    pub(super) is_doubted: bool,
    pub(super) remarks: Vec<String>,
    /// What its link has for each lesson.
    pub(super) coverage: Vec<Coverage>,
    /// The number of tasks in the versions that the student saw.
    pub(super) tasks: usize,
    /// The columns of the lessons that its link has in an unknown version.
    pub(super) outdated: Vec<Range<usize>>,
    /// The place of its link in `equals`.
    pub(super) link: Option<usize>,
}

/// What a link has for a lesson.
#[derive(Clone, Debug, PartialEq)]
pub enum Coverage {
    Missing,
    UnknownVersion,
    Graded(Sheet),
}

/// A student's marks in one lesson.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Sheet {
    /// The version that the student saw, by its place in its part.
    pub version: usize,
    /// The result in each task of that version.
    pub marks: Vec<Option<Mark>>,
}

/// A student's result in a task.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Mark {
    /// The verdict of the replay.
    pub is_right: bool,
    /// What the link says.
    pub record: Record,
}

impl Row {
    /// The number of tasks that are right, if the hand-in is graded.
    pub fn score(&self) -> Option<usize> {
        self.is_graded.then(|| self.all_marks().filter(|mark| mark.is_right).count())
    }

    /// The number of tasks that its student was given.
    #[doc(hidden)]
    pub fn tasks(&self) -> usize {
        self.tasks
    }

    /// Returns true if a task is not graded, because the link has its lesson in another version.
    pub fn is_outdated(&self, column: usize) -> bool {
        self.outdated.iter().any(|columns| columns.contains(&column))
    }

    /// Returns true if its score leaves out such a lesson.
    pub fn is_graded_in_part(&self) -> bool {
        self.is_graded && !self.outdated.is_empty()
    }

    /// The best name for its student that there is; empty if there is none.
    pub fn student(&self) -> &str {
        let names = [&self.identity, &self.name, &self.file];
        names.into_iter().map(|name| name.trim()).find(|name| !name.is_empty()).unwrap_or("")
    }

    /// Its marks in a lesson.
    pub(super) fn sheet(&self, lesson: usize) -> Option<&Sheet> {
        match self.coverage.get(lesson)? {
            Coverage::Graded(sheet) => Some(sheet),
            Coverage::Missing | Coverage::UnknownVersion => None,
        }
    }

    /// Its marks, including those without a column.
    fn all_marks(&self) -> impl Iterator<Item = &Mark> {
        let sheets = (0..self.coverage.len()).filter_map(|lesson| self.sheet(lesson));
        sheets.flat_map(|sheet| sheet.marks.iter().flatten())
    }

    pub(super) fn remark(&mut self, text: String) {
        if !self.remarks.contains(&text) {
            self.remarks.push(text);
        }
    }
}
