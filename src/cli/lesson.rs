//! Lessons as arguments of commands.

use std::cell::Cell;
use std::path::Path;
use std::pin::pin;
use std::task::Poll;

use serde_json::{Value, json};

use super::input::{self, Loaded};
use super::progress::Progress;
use super::{Out, Verdict, remark};
use crate::check::turns::turn;
use crate::lesson::code::CodeTask;
use crate::lesson::read::{BYTES_MAX, Reading, is_lesson, read_full};
use crate::lesson::review::Problem;
use crate::lesson::sharing::StudentCopy;
use crate::lesson::{FullLesson, course, library, link, own};
use crate::protocols::blocks::phrases::counted;
use crate::scenario::diagnostic::{nearest, quote, words_of};
use crate::scenario::encoding;
use crate::scenario::link::lesson_id;

/// How much of a lesson is checked.
#[derive(Clone, Copy, PartialEq)]
pub enum Depth {
    /// Its steps are played.
    Steps,
    /// The code of its tasks is tested too, which may take minutes.
    Code,
}

/// A lesson that was played.
pub struct Checked {
    /// Its errors and advice.
    pub problems: Vec<Problem>,
    /// The number of its steps; `None` if it cannot be read.
    pub steps: Option<usize>,
}

/// Loads a lesson from a file, standard input, a link or the course.
pub fn load(word: &str) -> Result<FullLesson, String> {
    if word != "-" && !Path::new(word).exists() && !is_packed(word) {
        let id = lesson_id(word).unwrap_or_else(|| word.to_string());
        return read_full(&id, of_course(&id)?);
    }
    match input::load_any(word).map_err(input::last_of)? {
        Loaded::Lesson(text) => own::read_all(&text).map_err(|errors| {
            input::last_of(errors.iter().map(|it| format!("{}: {it}", name(word))).collect())
        }),
        Loaded::Scenario(_) => Err(format!("{word}: this is a scenario; expected a lesson")),
        Loaded::Course(_) => Err(format!("{}: this is a course; expected a lesson", name(word))),
    }
}

/// Returns the Markdown of a lesson of the course.
pub fn of_course(id: &str) -> Result<&'static str, String> {
    let found = library::TEXTS.iter().find(|(known, _)| *known == id);
    found.map(|(_, text)| *text).ok_or_else(|| {
        let nearest = nearest(id, &words_of(library::TEXTS, |(id, _)| id));
        let hint = nearest.map(|id| format!("; did you mean `{id}`?")).unwrap_or_default();
        format!("there is no lesson {}{hint}", quote(id))
    })
}

/// Returns what messages call an argument. A link is too long for that.
pub fn name(word: &str) -> &str {
    if is_packed(word) { "the link" } else { word }
}

/// Returns true for a link that carries a lesson or a course.
pub fn is_packed(word: &str) -> bool {
    link::find(word).or_else(|| course::link::find(word)).is_some()
}

/// Returns true for a file of a folder that is meant as a lesson or a course.
pub fn is_file(path: &Path) -> bool {
    let name = path.file_name().unwrap_or_default().to_string_lossy().to_ascii_lowercase();
    let start = || input::read_start(&path.to_string_lossy(), BYTES_MAX);
    name.ends_with(".md")
        && name != "readme.md"
        && start().is_ok_and(|bytes| {
            let text = encoding::decode_lossy(&bytes);
            is_lesson(&text) || course::is_course(&text)
        })
}

/// Reads and plays a lesson.
pub fn check(markdown: &str, depth: Depth, progress: &Progress) -> Checked {
    let Reading { lesson, refusal } = own::reading(markdown);
    let steps =
        (0..lesson.steps.len()).flat_map(|step| review_step(&lesson, step, depth, progress));
    let problems = lesson.with_advice(steps.collect());
    Checked { problems, steps: refusal.is_none().then_some(lesson.steps.len()) }
}

/// The same for one step.
pub fn review_step(
    lesson: &FullLesson,
    place: usize,
    depth: Depth,
    progress: &Progress,
) -> Vec<Problem> {
    let step = &lesson.steps[place];
    let (title, task) = (quote(&step.title), CodeTask::of(step));
    if task.is_some() {
        progress.log_without_terminal();
    }
    progress.describe(|| format!("Playing {title}"));
    let problems = lesson.review_step(place);
    let Some(task) = task.filter(|_| depth == Depth::Code) else { return problems };

    let runs = Cell::default();
    let mut work = pin!(lesson.with_code_tested(place, problems, &runs));
    loop {
        if let Poll::Ready(problems) = turn(work.as_mut()) {
            return problems;
        }
        let runs = runs.get();
        if let Some(stage) = task.plan.stages.get(runs.survived) {
            progress.describe(|| format!("Testing {title}: {}, run {}", stage.id(), runs.runs));
        }
    }
}

/// Returns the link of a lesson that has no errors. Prints all errors but the last, which it returns.
pub fn link(word: &str, markdown: &str) -> Result<String, String> {
    let named = |error: &String| format!("{}: {error}", name(word));
    match check(markdown, Depth::Steps, &Progress::spinner()).lines(true) {
        errors if errors.is_empty() => {
            link::encode(&for_students(markdown)).map_err(|error| named(&error))
        }
        errors => Err(input::last_of(errors.iter().map(named).collect())),
    }
}

/// Returns what students get of a lesson or a course, and prints what its author should know of that.
pub fn for_students(text: &str) -> String {
    let copy = StudentCopy::of(text);
    copy.warnings().iter().for_each(|warning| remark(&format!("warning: {warning}")));
    copy.text
}

impl Checked {
    /// Returns true if it has no errors, and none of its checks is undecided.
    pub fn passed(&self) -> bool {
        self.verdict() == Verdict::Good
    }

    pub(super) fn verdict(&self) -> Verdict {
        let of_problem = |problem: &Problem| match problem {
            Problem { is_error: true, .. } => Verdict::Bad,
            Problem { is_undecided: true, .. } => Verdict::Undecided,
            _ => Verdict::Good,
        };
        self.problems.iter().map(of_problem).max().unwrap_or(Verdict::Good)
    }

    /// Prints its problems, and whether it has passed.
    pub fn print(&self, name: &str, out: &mut Out) {
        let name = self::name(name);
        for problem in &self.problems {
            out.line(format!("{name}: {problem}"));
        }
        if let Some(steps) = self.steps.filter(|_| self.passed()) {
            out.line(format!("{name}: passed; a lesson of {}", counted(steps as u64, "step")));
        }
    }

    /// The same as JSON.
    pub fn as_json(&self, name: &str) -> Value {
        json!({
            "name": name,
            "passed": self.passed(),
            "failures": self.lines(true),
            "advice": self.lines(false),
            "lesson_steps": self.steps,
        })
    }

    fn lines(&self, errors: bool) -> Vec<String> {
        let problems = self.problems.iter().filter(|problem| problem.is_error == errors);
        problems.map(|problem| format!("line {}: {}", problem.line, problem.message)).collect()
    }
}
