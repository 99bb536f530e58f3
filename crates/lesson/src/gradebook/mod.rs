//! The table of a class: a row for every hand-in, graded or with the reason why not.
//!
//! The work is done in short steps, so that the page can react between them.

mod class;
mod replay;
mod table;

use std::collections::{BTreeMap, VecDeque};
use std::ops::Range;
use std::rc::Rc;

pub use self::class::Share;
pub use self::replay::Replay;
use super::grade::{OTHER_VERSION, Replays};
use super::hand_in::{self, Found, HandIn, Repeats};
use super::inbox::Delivery;
use super::results::{Record, Results};
use super::revisions::Engine;
use super::{FullLesson, Step};
use interleave_scenario::link::is_link;

/// The hand-ins for a lesson or a course.
pub struct Gradebook {
    parts: Vec<Part>,
    columns: Vec<Column>,
    rows: Vec<Row>,
    /// The rows whose links are not read yet.
    waiting: VecDeque<(Row, Result<Found, String>)>,
    /// The row that is being graded, with its link and the next part.
    current: Option<(Row, HandIn, usize)>,
    /// For the text of each link, its place in `equals`.
    links: BTreeMap<String, usize>,
    /// The rows that have each link.
    equals: Vec<Vec<usize>>,
}

/// A lesson that has tasks.
struct Part {
    lesson: Rc<FullLesson>,
    fingerprint: String,
    /// The column of its first task.
    first: usize,
    /// The engine of each task, once the lesson is graded.
    engines: Option<Vec<Option<Engine>>>,
    replays: Replays,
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
    remarks: Vec<String>,
    /// The columns of the lessons that its link has in another version.
    outdated: Vec<Range<usize>>,
    /// The place of its link in `equals`.
    link: Option<usize>,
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
        self.is_graded.then(|| self.marks.iter().flatten().filter(|mark| mark.is_right).count())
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

    fn remark(&mut self, text: String) {
        if !self.remarks.contains(&text) {
            self.remarks.push(text);
        }
    }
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
        let (mut parts, mut columns) = (Vec::new(), Vec::new());
        for lesson in lessons.iter().filter(|lesson| lesson.tasks().next().is_some()) {
            lesson.check_interpreter()?;
            let (fingerprint, first) = (lesson.fingerprint(), columns.len());
            columns.extend(lesson.tasks().map(|step| Column { lesson: parts.len(), step }));
            let (lesson, replays) = (lesson.clone(), Replays::new(lesson, first_seed));
            parts.push(Part { lesson, fingerprint, first, engines: None, replays });
        }
        if parts.is_empty() {
            let what = if lessons.len() == 1 { "lesson" } else { "course" };
            return Err(format!("the {what} has no prediction and no exercise to grade"));
        }
        Ok(Gradebook {
            parts,
            columns,
            rows: Vec::new(),
            waiting: VecDeque::new(),
            current: None,
            links: BTreeMap::new(),
            equals: Vec::new(),
        })
    }

    /// The lessons that have tasks.
    pub fn lessons(&self) -> impl ExactSizeIterator<Item = &FullLesson> {
        self.parts.iter().map(|part| &*part.lesson)
    }

    /// The tasks.
    pub fn columns(&self) -> &[Column] {
        &self.columns
    }

    /// The step of a task.
    pub fn task(&self, column: usize) -> &Step {
        let Column { lesson, step } = self.columns[column];
        &self.parts[lesson].lesson.steps[step]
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
        let Delivery { file, identity, texts, problems } = delivery;
        // One sender repeats a link by quoting it. A list without senders may be that of a class.
        let repeats = if identity.is_empty() { Repeats::Keep } else { Repeats::Join };
        let found = hand_in::find(&texts, repeats);
        let mut row = Row { file, identity, remarks: problems, ..Row::default() };
        if found.is_empty() {
            let why = row.remarks.pop().unwrap_or_else(|| lack_of_link(&texts, &row).to_string());
            return self.waiting.push_back((row, Err(why)));
        }
        for link in found {
            self.waiting.push_back((row.clone(), Ok(link)));
            // Problems are about the whole delivery, and one row is enough for them.
            row.remarks.clear();
        }
    }

    /// Reads one link, tests its code for a turn, or grades one lesson of it. Returns false if nothing
    /// was left to do.
    pub fn step(&mut self) -> bool {
        match self.current.take() {
            Some((row, hand_in, next)) if next == self.parts.len() => self.finish(row, &hand_in),
            Some((mut row, hand_in, next)) => {
                let is_course = self.parts.len() > 1;
                let is_tested = !self.parts[next].test_code(&hand_in);
                if is_tested {
                    self.parts[next].grade(&mut row, &hand_in, is_course);
                }
                self.current = Some((row, hand_in, next + usize::from(is_tested)));
            }
            None => match self.waiting.pop_front() {
                Some((row, link)) => self.begin(row, link),
                None => return false,
            },
        }
        true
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
        Vec::from_iter(row.remarks.iter().cloned().chain(equality)).join("; ")
    }

    fn begin(&mut self, mut row: Row, link: Result<Found, String>) {
        row.marks = vec![None; self.columns.len()];
        match link.and_then(|link| self.read(&mut row, &link)) {
            Ok(hand_in) => self.current = Some((row, hand_in, 0)),
            Err(why) => {
                row.remarks.push(why);
                self.rows.push(row);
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

        let place = *self.links.entry(json).or_insert(self.equals.len());
        if place == self.equals.len() {
            self.equals.push(Vec::new());
        }
        self.equals[place].push(self.rows.len());
        row.link = Some(place);
        Ok(hand_in)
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
                    row.remark(format!("the link’s course lacks “{}”", part.lesson.title));
                }
                for other in others.iter().filter(|other| other.answered() > 0) {
                    row.remark(format!("“{}” is not in this course", other.title));
                }
            }
        }
        self.rows.push(row);
    }
}

impl Part {
    /// Returns true for results in any version of this lesson.
    fn knows(&self, results: &Results) -> bool {
        results.fingerprint == self.fingerprint || results.title == self.lesson.title
    }

    /// Returns the results of a link that fit this lesson best.
    fn results_in<'a>(&self, hand_in: &'a HandIn) -> Option<&'a Results> {
        let known = hand_in.lessons.iter().filter(|results| self.knows(results));
        known.min_by_key(|it| (it.fingerprint != self.fingerprint, it.title != self.lesson.title))
    }

    /// See [`Replays::test_code`].
    fn test_code(&mut self, hand_in: &HandIn) -> bool {
        let results = self.results_in(hand_in).filter(|it| it.fingerprint == self.fingerprint);
        results.is_some_and(|results| self.replays.test_code(results))
    }

    /// Enters the marks and remarks of this lesson into a row.
    fn grade(&mut self, row: &mut Row, hand_in: &HandIn, is_course: bool) {
        let lesson = self.lesson.clone();
        let about = |text: &str| match is_course {
            true => format!("in “{}”, {text}", lesson.title),
            false => text.to_string(),
        };
        let Some(results) = self.results_in(hand_in) else { return };
        if results.fingerprint != self.fingerprint {
            row.outdated.push(self.first..self.first + lesson.tasks().count());
            return row.remark(about(OTHER_VERSION));
        }

        row.is_graded = true;
        // The empty cells of a course say enough about a lesson that was not begun.
        if is_course && results.answered() == 0 {
            return;
        }
        let grade = self.replays.grade(&lesson, results);
        row.remarks.extend(grade.remarks.iter().map(|remark| about(remark)));

        let engines = || lesson.tasks().map(|step| Engine::of(&lesson.steps[step])).collect();
        let engines = self.engines.get_or_insert_with(engines);
        for (task, (step, is_right)) in lesson.tasks().zip(grade.marks).enumerate() {
            let Some((record, is_right)) = results.answer_in(step).zip(is_right) else { continue };
            let doubt = match &hand_in.revisions {
                Some(theirs) => engines[task].and_then(|engine| engine.difference(theirs)),
                // Only a changed verdict betrays the engine of a link that does not name it.
                None => (record.right != is_right).then(|| {
                    about(&format!(
                        "in step {}, the student’s page has judged otherwise, perhaps with an \
                         older revision of the engine",
                        step + 1
                    ))
                }),
            };
            doubt.into_iter().for_each(|doubt| row.remark(doubt));
            row.marks[self.first + task] = Some(Mark { is_right, record: record.clone() });
        }
    }
}

/// Says what some texts have in place of a result link.
fn lack_of_link(texts: &[String], row: &Row) -> &'static str {
    if texts.iter().any(|text| is_link(text) || super::link::find(text).is_some()) {
        "this is a link to a scenario or a lesson, and not a result link"
    } else if texts.iter().any(|text| text.contains(super::course::link::PREFIX)) {
        "this is a link to a course, and not a result link"
    } else if row.identity.is_empty() {
        "there is no result link in this file"
    } else {
        "there is no result link in this hand-in"
    }
}
