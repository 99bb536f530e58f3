//! Reads a lesson from its Markdown file.
//!
//! Front matter between lines of `---` has `key: value` lines. Every heading of the second level
//! begins a step. Fenced blocks say what the stage does and what the reader is asked: `scenario`,
//! `stage`, `predict`, `exercise`, `explore`; `words` translates the frame. `js start` and
//! `js solution` hold code for the nodes. Everything else is text.
//!
//! Nothing is left out silently, and reading goes on after an error, so that the author gets all of
//! them at once.
//!
//! A file is refused only if it has no meaning, or exceeds a limit on size. No new rule stops a
//! stored lesson from opening: a rule of style gives advice, and a misspelt block an error that only
//! keeps the lesson from being shared.

mod beats;
mod blocks;
mod code;
mod entries;
mod fence;
mod front;
mod identity;
mod markup;
mod private;
mod problem;
mod scenario;
mod steps;
mod text;
mod tidy;

use self::entries::{Entry, hint};
pub(crate) use self::entries::{entries, is_comment};
pub(crate) use self::fence::{Fence, Kind as BlockKind, split_info};
use self::front::{Front, list};
#[doc(hidden)]
pub use self::front::{is_rule, scalar};
pub(crate) use self::identity::with_identity;
pub(crate) use self::private::{prose_without_comments, without_private_parts};
pub use self::scenario::needs_library;
use self::tidy::is_margin;
pub(crate) use self::tidy::printable;
use self::tidy::tidy;
use super::language::Language;
use super::problem::{Problem, by_line, refusal};
use super::{FullLesson, Lesson, Next, Step};
use interleave_catalog::{self as catalog, Family};
use interleave_scenario::diagnostic::nearest;

#[doc(hidden)]
pub use self::blocks::{BEATS_MAX, CHECKS_MAX, PARTS_MAX};

/// The maximum size of a lesson's file, in bytes. A link holds less.
pub const BYTES_MAX: usize = 1 << 20;

/// The maximum number of steps. Each has a copy of its scenario.
pub const STEPS_MAX: usize = 500;

/// The number of lines that the editor numbers and marks.
pub const LINES_MAX: usize = 2_000;

/// The maximum number of problems of a file that are reported.
#[doc(hidden)]
pub const PROBLEMS_MAX: usize = 200;

/// The keys of the front matter. The first [`NEEDED`] ones must be there.
/// In an author's own lesson, `next` is accepted, but ignored.
const KEYS: &[&str] = &[
    "title",
    "question",
    "topic",
    "about",
    "description",
    "minutes",
    "search",
    "author",
    "lang",
    "next",
    ID,
    SHARED,
];
const NEEDED: usize = 5;

/// The key that names an own lesson through its corrections.
const ID: &str = "id";
/// The key of a version that was shared.
const SHARED: &str = "shared";

/// Returns true if a text is meant as a lesson, even one with errors. Other Markdown is not.
pub fn is_lesson(text: &str) -> bool {
    let lines = || text.split(['\n', '\r']);
    let is_fence = |line: &&str| line.starts_with("```") || line.starts_with("~~~");
    let trimmed = lines().map(|line| line.trim_matches(is_margin));
    // A chat puts a fence around all of it.
    let mut rest = trimmed.filter(|line| !line.is_empty()).skip_while(is_fence);
    let has_key = |line: &str, key: &str| {
        line.split_once([':', '：']).is_some_and(|(it, _)| it.trim().eq_ignore_ascii_case(key))
    };
    // A manual has no front matter of its own, but may quote a lesson.
    let has = |start: &&str| lines().any(|line| line.starts_with(start));
    rest.next().is_some_and(|line| is_rule(line) || has_key(line, "title"))
        && (["about:", "question:", "```scenario"].iter().any(has)
            || rest.take_while(|line| !is_rule(line)).any(|line| has_key(line, "about")))
}

/// Returns a file's text with `\n` at the ends of its lines, and without a byte order mark.
pub fn normalized(text: &str) -> String {
    text.trim_start_matches(BOM).replace("\r\n", "\n").replace('\r', "\n")
}

const BOM: char = '\u{feff}';

/// Like [`read_full`], for the part that a [`Lesson`] holds. It refuses a file if that part would
/// run or be judged otherwise.
#[doc(hidden)]
pub fn read(id: &str, text: &str) -> Result<Lesson, String> {
    read_full(id, text)?.into_released().map_err(|it| refusal(&it, "read_full").to_string())
}

/// Returns the lesson that a file holds. The error names the line, and what was expected there.
///
/// The file may be a stranger's: the lesson's HTML has only text, plain formatting and links.
pub fn read_full(id: &str, text: &str) -> Result<FullLesson, String> {
    Reading::of(id, text).opened().map_err(|error| error.to_string())
}

/// Lets the code tasks of an early edition keep the marks that they gave then.
fn mark_lenient_tasks(lesson: &mut FullLesson) {
    const LENIENT: &[&str] = include!(concat!(env!("OUT_DIR"), "/lenient.rs"));
    if lesson.steps.iter().any(Step::has_code_task) && LENIENT.contains(&&*lesson.fingerprint()) {
        lesson.lesson.steps.iter_mut().for_each(|step| step.is_lenient = step.has_code_task());
    }
}

/// As much of a lesson as its file gives.
#[doc(hidden)]
pub struct Reading {
    /// The lesson, whose advice has every problem of the file. Its review plays what is intact.
    pub lesson: FullLesson,
    /// The first error that keeps it from opening.
    pub refusal: Option<Problem>,
}

impl Reading {
    /// Reads a file to its end, whatever errors it has.
    pub fn of(id: &str, text: &str) -> Reading {
        let mut lesson = FullLesson::new(Lesson { id: id.to_string(), ..Lesson::default() });
        let mut problems = Vec::new();
        let remarks = fill(&mut lesson, text, &mut problems).unwrap_or_default();
        let errors = problems.iter().filter(|problem| problem.is_error);
        let refusal = errors.min_by_key(|error| error.line).cloned();
        problems.extend(remarks);
        lesson.advice = at_most(problems);
        mark_lenient_tasks(&mut lesson);
        Reading { lesson, refusal }
    }

    /// Returns the lesson, or why it does not open.
    pub fn opened(self) -> Result<FullLesson, Problem> {
        self.refusal.map_or(Ok(self.lesson), Err)
    }
}

/// Reads a file into an empty lesson. Every error among the `problems` keeps it from opening. Returns
/// further problems that do not, if the file has a body.
fn fill(full: &mut FullLesson, text: &str, problems: &mut Vec<Problem>) -> Option<Vec<Problem>> {
    if text.len() > BYTES_MAX {
        let (size, most) = (text.len(), BYTES_MAX >> 20);
        let message = format!("the file has {size} bytes; a lesson has at most {most} MiB");
        problems.push(Problem::error(1, message));
        return None;
    }
    let text = tidy(text, problems);
    let front = Front::split(&text, KEYS, problems)?;
    for entry in &front.entries {
        problems.extend(set(full, entry).err().map(|error| Problem::error(entry.line, error)));
    }
    for key in &KEYS[..NEEDED] {
        problems.extend(match front.entries.iter().find(|entry| entry.key == *key) {
            None => Some(Problem::error(front.line, format!("the front matter has no `{key}`"))),
            Some(it) if it.value.is_empty() => {
                Some(Problem::error(it.line, format!("`{key}` is empty")))
            }
            Some(_) => None,
        });
    }

    // After an error in `about`, the glossary of any family will do.
    let family = catalog::listing(&full.about).map_or(Family::Consensus, |it| it.family);
    let body = steps::read(&front, &full.lesson.title, family, &mut full.language);
    problems.extend(body.refusals);
    if body.steps.is_empty() {
        problems.push(Problem::error(front.body_line, "a lesson needs a step: a heading `## …`"));
    }
    for draft in body.steps {
        full.lesson.steps.push(draft.step);
        full.directions.push(draft.direction);
        full.source.0.push(draft.lines);
    }
    Some(body.remarks)
}

/// Takes a line of the front matter.
fn set(full: &mut FullLesson, entry: &Entry) -> Result<(), String> {
    let (lesson, value) = (&mut full.lesson, entry.value.clone());
    match entry.key {
        "title" => lesson.title = value,
        "question" => lesson.question = value,
        ID => (lesson.id, lesson.has_id) = (crate::id::read(&entry.words())?, true),
        SHARED => lesson.shared.push(entry.words().parse()?),
        "topic" => lesson.topic = value,
        "description" => lesson.description = value,
        "search" => lesson.search = list(&value),
        // `library::all` knows the question.
        "next" => lesson.next = Some(Next { id: value, question: String::new() }),
        "author" => full.author = list(&value).join(", "),
        "lang" => full.language.set_tag(&entry.words())?,
        "minutes" => {
            lesson.minutes = entry.words().parse().map_err(|_| "`minutes` needs a whole number")?;
        }
        _ => {
            lesson.about = entry.words().to_ascii_lowercase();
            if !value.is_empty() && catalog::listing(&lesson.about).is_none() {
                let known = Vec::from_iter(catalog::listings().map(|it| it.id));
                let hint = hint(nearest(&lesson.about, &known));
                return Err(format!("`about` needs the id of a protocol{hint}"));
            }
        }
    }
    Ok(())
}

/// Returns the problems by line. Of too many, it keeps the errors before the advice.
fn at_most(problems: Vec<Problem>) -> Vec<Problem> {
    let (mut kept, advice): (Vec<_>, Vec<_>) =
        by_line(problems).into_iter().partition(|it| it.is_error);
    kept.extend(advice);
    if let Some(line) = kept.get(PROBLEMS_MAX).map(|first| first.line) {
        let more = kept.drain(PROBLEMS_MAX..).count();
        kept.push(Problem::advice(line, format!("{more} more problems are not listed")));
    }
    by_line(kept)
}

/// Reads a `words` block, which begins at the line `first`, and returns its errors.
pub(crate) fn read_words(block: &str, first: usize, language: &mut Language) -> Vec<Problem> {
    let lines = (first..).zip(block.lines());
    let errors =
        lines.filter_map(|(at, line)| Some(Problem::error(at, language.translate(line).err()?)));
    errors.take(PROBLEMS_MAX).collect()
}

/// Returns Markdown without blocks of a lesson as HTML that is safe to show.
pub(crate) fn prose(markdown: &str) -> String {
    let events = text::parse(markdown).into_iter().map(|(event, _)| text::demoted(event));
    markup::html(events, None, None)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Task;

    const HEAD: &str =
        "---\ntitle: T\nquestion: Q?\ntopic: T\nabout: raft\ndescription: D.\nminutes: 5\n---\n";

    #[test]
    fn steps_have_texts_and_tasks_and_go_on_where_the_last_ended() {
        let text = format!(
            "{HEAD}\n```scenario\ninterleave 1\nraft nodes=3\n```\n\n## One\nSome *text*.\n\n```stage\nplay to: 0.2s\n```\n\
             ## Two\n\n```predict\nquestion: Who?\nrun to: 0.5s\nserver: it role leader\nwhy: `n1` did.\n```\n"
        );
        let lesson = read("x", &text).expect("a lesson");
        assert_eq!(lesson.minutes, 5);
        assert_eq!(lesson.steps[0].html.trim(), "<p>Some <em>text</em>.</p>");
        assert_eq!((lesson.steps[0].play_to, lesson.steps[1].at), (Some(200_000), 200_000));
        let Task::Predict(prediction) = &lesson.steps[1].task else { panic!("a prediction") };
        assert_eq!(prediction.why, "<code>n1</code> did.");
        let json = serde_json::to_string(&lesson).expect("JSON");
        assert_eq!(serde_json::from_str::<Lesson>(&json).expect("the same"), lesson);
    }

    #[test]
    fn line_ends_and_a_byte_order_mark_make_no_difference() {
        let text = format!("{HEAD}```scenario\ninterleave 1\nraft\n```\n## One\nText.\n");
        let plain = read("x", &text).expect("a lesson");
        let saved = [text.replace('\n', "\r\n"), text.replace('\n', "\r"), format!("{BOM}{text}")];
        for text in saved {
            assert!(is_lesson(&text));
            assert_eq!(read("x", &text).as_ref(), Ok(&plain));
        }
        let long = format!("{text}{}", "a".repeat(BYTES_MAX));
        assert!(read("x", &long).unwrap_err().contains("at most 1 MiB"));
    }

    #[test]
    fn errors_name_the_line_and_what_was_expected() {
        let cases = [
            ("## One\n", "line 9: there is no ```scenario"),
            (
                "```scenario\ninterleave 1\nraft\n```\n## One\n```stage\nto: 1s\n```\n",
                "line 15: `to` is not known here; expected at",
            ),
            (
                "```scenario\ninterleave 1\nraft\n```\n## One\n```predict\nrun to: 1s\nchoice: A | x\n```\n",
                "line 14: expected at least two",
            ),
        ];
        for (body, message) in cases {
            let error = read("x", &format!("{HEAD}{body}")).unwrap_err();
            assert!(error.starts_with(message), "{error}");
        }
        assert!(read("x", "no front matter").unwrap_err().starts_with("line 1"));
    }
}
