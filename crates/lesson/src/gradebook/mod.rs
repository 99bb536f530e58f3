//! The table of a class: a row for every hand-in, graded or with the reason why not.
//!
//! The work is done in short steps, so that the page can react between them.

mod class;
mod part;
mod replay;
mod row;
mod senders;
mod table;
mod version;

use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

pub use self::class::Share;
use self::part::Part;
pub use self::replay::Replay;
use self::row::{Coverage, Sheet};
pub use self::row::{Mark, Row};
use self::senders::Senders;
pub use self::table::Columns;
use self::version::{Graded, Version};
use super::editions::Kept;
use super::hand_in::{self, Found, HandIn};
use super::inbox::Delivery;
use super::results::{Record, Results};
use super::{FullLesson, Step};
use interleave_scenario::link::is_link;

/// The hand-ins for a lesson or a course.
pub struct Gradebook {
    parts: Vec<Part>,
    columns: Vec<Column>,
    rows: Vec<Row>,
    /// The rows whose links are not read yet.
    waiting: VecDeque<(Row, Result<Found, String>)>,
    /// The row that is being graded, with its link.
    current: Option<(Row, HandIn)>,
    /// For the text of each link, its place in `equals`.
    links: BTreeMap<String, usize>,
    /// The rows that have each link.
    equals: Vec<Vec<usize>>,
    senders: Senders,
}

/// A task.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Column {
    /// Its lesson, among those that have tasks.
    pub lesson: usize,
    /// Its step, from 0.
    pub step: usize,
}

impl Gradebook {
    /// An empty table for a lesson, or for the lessons of a course. Their engines must be loaded.
    pub fn new(lessons: &[Rc<FullLesson>]) -> Result<Gradebook, String> {
        Gradebook::with_first_seed(lessons, None)
    }

    /// The same with another first seed for every code task, and so with runs that no student has seen.
    pub fn with_first_seed(
        lessons: &[Rc<FullLesson>],
        first_seed: Option<u64>,
    ) -> Result<Gradebook, String> {
        let mut parts = Vec::new();
        for lesson in lessons.iter().filter(|lesson| lesson.tasks().next().is_some()) {
            parts.push(Part::new(lesson, first_seed)?);
        }
        if parts.is_empty() {
            let what = if lessons.len() == 1 { "lesson" } else { "course" };
            return Err(format!("the {what} has no prediction and no exercise to grade"));
        }
        Ok(Gradebook {
            columns: columns_of(&parts),
            parts,
            rows: Vec::new(),
            waiting: VecDeque::new(),
            current: None,
            links: BTreeMap::new(),
            equals: Vec::new(),
            senders: Senders::default(),
        })
    }

    /// The lessons that have tasks.
    pub fn lessons(&self) -> impl ExactSizeIterator<Item = &FullLesson> {
        self.parts.iter().map(|part| &*part.shown().lesson)
    }

    /// The tasks. If all rows have one of our lessons in other editions, they are those of the newest.
    pub fn columns(&self) -> &[Column] {
        &self.columns
    }

    /// The step of a task.
    pub fn task(&self, column: usize) -> &Step {
        let Column { lesson, step } = self.columns[column];
        &self.parts[lesson].shown().lesson.steps[step]
    }

    /// The version that the student of a row saw in a column.
    fn version(&self, row: &Row, column: usize) -> &Version {
        let lesson = self.columns[column].lesson;
        let part = &self.parts[lesson];
        row.sheet(lesson).map_or(part.shown(), |sheet| &part.versions[sheet.version])
    }

    /// The finished rows, in the order of their arrival.
    pub fn rows(&self) -> &[Row] {
        &self.rows
    }

    /// The number of hand-ins, including those that wait for their rows.
    pub fn received(&self) -> usize {
        self.rows.len() + self.waiting.len() + usize::from(self.current.is_some())
    }

    /// Takes what a student has sent. Each link in it will get a row, and so will the lack of one.
    pub fn receive(&mut self, delivery: Delivery) {
        let Delivery { file, identity, platform_id, doubts, texts, mut problems, .. } = delivery;
        let Delivery { is_archived, is_list, .. } = delivery;
        let found = hand_in::find(&texts);
        let mut row = Row { file, identity, platform_id, is_archived, ..Row::default() };
        row.is_doubted = !doubts.is_empty();
        row.remarks.clone_from(&doubts);
        if found.is_empty() {
            let why = problems.pop().unwrap_or_else(|| lack_of_link(&texts, &row).to_string());
            row.remarks.extend(problems);
            return self.waiting.push_back((row, Err(why)));
        }
        row.remarks.extend(problems);
        let has_several = found.len() > 1;
        for mut link in found {
            // Only in a list can the words before a link be a student's name.
            if !has_several && (link.times == 1 || link.introductions.len() == 1) {
                link.introductions.clear();
            }
            if is_list && row.identity.is_empty() {
                self.waiting
                    .extend(std::iter::repeat_n((row.clone(), Ok(link.single())), link.times));
                continue;
            }
            self.waiting.push_back((row.clone(), Ok(link)));
            // One row is enough for the problems of a delivery, but a doubt is about every row.
            row.remarks.clone_from(&doubts);
        }
    }

    /// Reads one link, tests its code for a turn, or grades one lesson of it. Returns false if nothing
    /// was left to do.
    pub fn step(&mut self) -> bool {
        match self.current.take() {
            Some((row, hand_in)) if row.coverage.len() == self.parts.len() => {
                self.finish(row, &hand_in)
            }
            Some((mut row, hand_in)) => {
                let coverage = self.grade_next_lesson(&mut row, &hand_in);
                row.coverage.extend(coverage);
                self.current = Some((row, hand_in));
            }
            None => match self.waiting.pop_front() {
                Some((row, link)) => self.begin(row, link),
                None => return false,
            },
        }
        true
    }

    /// The lesson that the next step will read. The page loads it and its engines before that.
    #[doc(hidden)]
    pub fn next_needs(&self) -> Option<&'static Kept> {
        let (row, hand_in) = self.current.as_ref()?;
        self.parts.get(row.coverage.len())?.lacks(hand_in)
    }

    /// What the lecturer should know about a row, in clauses with semicolons between them.
    pub fn remark(&self, place: usize) -> String {
        let row = &self.rows[place];
        let equals = row.link.map_or(&[][..], |link| &self.equals[link]);
        let other = equals.iter().find(|other| **other != place).and_then(|it| self.rows.get(*it));
        let equality = other.map(|other| {
            let count = format!("the same link is in {} rows", equals.len());
            match (&other.identity, &other.file) {
                (who, _) if !who.is_empty() && *who != row.identity => {
                    format!("{count}, also in that of {who}")
                }
                (_, file) if !file.is_empty() && *file != row.file => {
                    format!("{count}, also in that of {file}")
                }
                _ => count,
            }
        });
        let mut remarks = row.remarks.clone();
        for (lesson, part) in self.parts.iter().enumerate() {
            for (title, is_right) in row.sheet(lesson).into_iter().flat_map(|it| part.arrange(it).1)
            {
                let verdict = if is_right { "right" } else { "wrong" };
                remarks.push(format!("“{title}” has no column, and counts as {verdict}"));
            }
        }
        remarks.extend(equality);
        remarks.extend(self.senders.remarks(row));
        remarks.join("; ")
    }

    fn begin(&mut self, mut row: Row, link: Result<Found, String>) {
        match link.and_then(|link| self.read(&mut row, &link)) {
            Ok(hand_in) => self.current = Some((row, hand_in)),
            Err(why) => {
                row.remarks.push(why);
                self.add(row);
            }
        }
    }

    fn read(&mut self, row: &mut Row, link: &Found) -> Result<HandIn, String> {
        let json = link.json()?;
        let hand_in = hand_in::read(&json)?;
        row.name.clone_from(&hand_in.name);
        if link.times > 1 {
            row.remarks.push(format!("the hand-in has this link {} times", link.times));
        }
        // In a list of a class, these are the students of the row.
        if !link.introductions.is_empty() {
            row.remarks.push(format!("it stands after “{}”", link.introductions.join("”, “")));
        }

        let place = *self.links.entry(json).or_insert(self.equals.len());
        if place == self.equals.len() {
            self.equals.push(Vec::new());
        }
        self.equals[place].push(self.rows.len());
        row.link = Some(place);
        Ok(hand_in)
    }

    /// Returns `None` while the code in that lesson is being tested.
    fn grade_next_lesson(&mut self, row: &mut Row, hand_in: &HandIn) -> Option<Coverage> {
        let is_course = self.parts.len() > 1;
        let part = &mut self.parts[row.coverage.len()];
        let within = if is_course { format!("in “{}”, ", part.title()) } else { String::new() };
        let Some(results) = part.results_in(hand_in) else { return Some(Coverage::Missing) };
        let (carried, left) = part.carried(results).unzip();
        let results = carried.as_ref().unwrap_or(results);
        let version = match part.version_of(results) {
            Ok(version) => version,
            Err(why) => {
                row.remark(within + &why);
                return Some(Coverage::UnknownVersion);
            }
        };
        if part.versions[version].replays.test_code(results) {
            return None;
        }

        let Graded { marks, mut remarks, engine_remarks } =
            part.versions[version].grade(results, hand_in.revisions.as_ref());
        row.is_graded = true;
        if let Some(edition) = part.edition(version).filter(|_| version > 0) {
            remarks.insert(0, format!("the student had the tasks of edition {edition}"));
        }
        row.remarks.extend(left.iter().flatten().map(|it| within.clone() + &changed_task(it)));
        // The empty cells of a course say enough about a lesson that was not begun.
        if !is_course || results.answered() > 0 {
            row.remarks.extend(remarks.iter().map(|remark| format!("{within}{remark}")));
        }
        engine_remarks.into_iter().for_each(|remark| row.remark(remark));
        Some(Coverage::Graded(Sheet { version, marks }))
    }

    /// Adds a row whose lessons are graded, and says what its link and the table do not share.
    fn finish(&mut self, mut row: Row, hand_in: &HandIn) {
        let is_known = |results: &&Results| self.parts.iter().any(|part| part.knows(results));
        let (known, others): (Vec<&Results>, Vec<_>) = hand_in.lessons.iter().partition(is_known);
        match (&hand_in.course, &known[..], &others[..]) {
            (Some(title), [], _) => {
                row.remark(format!("the link is from another course, “{title}”"))
            }
            (None, _, [other]) => {
                row.remark(format!("the link is from another lesson, “{}”", other.title));
            }
            _ if self.parts.len() == 1 => {}
            (None, [only], _) => row.remark(format!("the link covers only “{}”", only.title)),
            _ => {
                let lacks = |part: &&Part| !known.iter().any(|results| part.knows(results));
                for part in self.parts.iter().filter(lacks) {
                    row.remark(format!("the link’s course lacks “{}”", part.title()));
                }
                for other in others.iter().filter(|other| other.answered() > 0) {
                    row.remark(format!("“{}” is not in this course", other.title));
                }
            }
        }
        self.add(row);
    }

    fn add(&mut self, mut row: Row) {
        let mut has_new_columns = false;
        for (lesson, part) in self.parts.iter_mut().enumerate() {
            has_new_columns |= row.sheet(lesson).is_some_and(|sheet| part.note_seen(sheet.version));
        }
        if has_new_columns {
            self.columns = columns_of(&self.parts);
            self.rows.iter_mut().for_each(|row| arrange(&self.parts, row));
        }
        arrange(&self.parts, &mut row);
        self.senders.add(&row);
        self.rows.push(row);
    }
}

/// The remark on a result whose task the lecturer's version no longer has.
fn changed_task(record: &Record) -> String {
    let task = match record.title.is_empty() {
        true => format!("the task of the student’s step {}", record.step.saturating_add(1)),
        false => format!("“{}”", record.title),
    };
    let claim = if record.right { "claims" } else { "does not claim" };
    format!("{task} has changed since, and is not graded (the link {claim} the point)")
}

/// The tasks of the versions that are shown.
fn columns_of(parts: &[Part]) -> Vec<Column> {
    let parts = parts.iter().enumerate();
    let of_part = parts.map(|(lesson, part)| (lesson, part.shown().lesson.tasks()));
    of_part.flat_map(|(lesson, steps)| steps.map(move |step| Column { lesson, step })).collect()
}

/// Puts the marks of a row into those columns.
fn arrange(parts: &[Part], row: &mut Row) {
    (row.marks, row.outdated, row.tasks) = (Vec::new(), Vec::new(), 0);
    for (lesson, part) in parts.iter().enumerate() {
        let (first, count) = (row.marks.len(), part.shown().tasks().count());
        let (marks, tasks) = match row.sheet(lesson) {
            Some(sheet) => (part.arrange(sheet).0, sheet.marks.len()),
            None => (vec![None; count], count),
        };
        row.marks.extend(marks);
        row.tasks += tasks;
        if row.coverage.get(lesson) == Some(&Coverage::UnknownVersion) {
            row.outdated.push(first..first + count);
        }
    }
}

/// Says what some texts have in place of a result link.
fn lack_of_link(texts: &[String], row: &Row) -> &'static str {
    if texts.iter().any(|text| is_link(text) || super::link::find(text).is_some()) {
        "this is a link to a scenario or a lesson, and not a result link"
    } else if texts.iter().any(|text| text.contains(super::course::link::PREFIX)) {
        "this is a link to a course, and not a result link"
    } else if row.identity.is_empty() && row.remarks.is_empty() {
        "there is no result link in this file"
    } else {
        "there is no result link in this hand-in"
    }
}
