//! A lecturer's own course: chapters with lessons of the site and lessons of its own, in one text.
//!
//! `docs/reference/lesson-format.md` describes the format.

#[doc(hidden)]
pub mod edition;
pub mod link;
pub mod outline;

use std::ops::Range;
use std::rc::Rc;

use xxhash_rust::xxh64::xxh64;

use self::edition::Edition;
pub use self::outline::TITLE;
use self::outline::{Item, Kind, Outline, value_of, without_bullet};
use super::language::{ENGLISH, Language};
use super::problem::{Problem, by_line};
use super::read::{self, BYTES_MAX, normalized};
use super::{FullLesson, own};
use interleave_check::turns::finish;
use interleave_scenario::diagnostic::{nearest, quote, words_of};
use interleave_scenario::link::lesson_id;

/// The course with which an author begins.
pub const TEMPLATE: &str =
    "---\ncourse: My course\n---\n\n## First chapter\n\nlesson: what-is-a-distributed-system\n";

/// The maximum number of lessons in a course.
pub const LESSONS_MAX: usize = 200;

/// The key of the front matter for the author.
pub const AUTHOR: &str = "author";
/// The key for the language.
pub const LANGUAGE: &str = "lang";

/// The id and the text of each lesson of the site: `library::TEXTS`, which the page loads on demand.
pub type Texts = &'static [(&'static str, &'static str)];

/// A course.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Course {
    /// A name that comes from its text.
    pub id: String,
    /// The title.
    pub title: String,
    /// Who has put it together; may be empty.
    pub author: String,
    /// The language of its own texts, and its words for the frames of all its lessons.
    pub language: Language,
    /// Its lessons, in order. One of the site has its id there, so progress counts in both places.
    pub lessons: Vec<Rc<FullLesson>>,
    /// Its contents, in order.
    pub sections: Vec<Section>,
    /// The problems that show without playing it, and do not keep it from opening.
    pub advice: Vec<Problem>,
    /// Which tasks our lessons have in it.
    #[doc(hidden)]
    pub edition: Edition,
    /// For each lesson, how and in which lines the file gives it.
    items: Vec<(Kind, Range<usize>)>,
}

/// A part of a course's contents.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub enum Section {
    /// The title of a chapter.
    Chapter(String),
    /// A text, as HTML.
    Text(String),
    /// A lesson, by its index.
    Lesson(usize),
}

impl Section {
    /// The index of its lesson, if it is one.
    pub fn lesson(&self) -> Option<usize> {
        match self {
            Section::Lesson(index) => Some(*index),
            _ => None,
        }
    }
}

/// Returns true if a text is meant as a course, even one with errors.
pub fn is_course(text: &str) -> bool {
    let lines = text.trim_start_matches('\u{feff}').split(['\n', '\r']).map(str::trim);
    let mut lines = lines.filter(|line| !line.is_empty()).peekable();
    let is_opened = lines.next_if(|line| read::is_rule(line)).is_some();
    let head =
        || lines.clone().take_while(|it| it.contains(':') || (is_opened && read::is_comment(it)));
    let has = |key| head().any(|line| value_of(line, key).is_some());
    let lists = |line: &str| {
        value_of(without_bullet(line), "lesson").is_some_and(|id| !id.contains(' '))
            || line.strip_prefix("```").is_some_and(|it| it.trim_start_matches('`') == "lesson")
    };
    // With `title:` in place of `course:`, it is told from a lesson by what it lists.
    !has("about") && (has(TITLE) || (has("title") && lines.clone().any(lists)))
}

/// Reads a course. Returns all that is wrong with its text if it cannot be shown. It does not play the
/// lessons: see [`Course::review`].
pub fn read(text: &str, texts: Texts) -> Result<Course, Vec<Problem>> {
    Reading::of(text, texts).opened()
}

/// As much of a course as can be read, so that a review finds all errors at once.
#[doc(hidden)]
pub struct Reading {
    /// The course. Its advice has the errors too.
    pub course: Course,
    /// True if an error keeps it from opening. As on its own, a lesson may open with an error that
    /// only keeps it from being shared.
    pub is_refused: bool,
}

impl Reading {
    /// Reads any text.
    pub fn of(text: &str, texts: Texts) -> Reading {
        if text.len() > BYTES_MAX {
            let (size, most) = (text.len(), BYTES_MAX >> 20);
            let message = format!("the file has {size} bytes; a course has at most {most} MiB");
            return Reading::refused(Problem::error(1, message));
        }
        let mut problems = Vec::new();
        let text = read::printable(&normalized(text), &mut problems);
        let outline = Outline::read(&text, &mut problems);
        let id = format!("course.{:016x}", xxh64(text.trim_end().as_bytes(), 0));
        let mut course = Course { id, ..Course::default() };
        course.read_head(&outline, &mut problems);

        let is_lesson = |item: &&Item| matches!(item.kind, Kind::Ours | Kind::Own);
        if let Some(item) = outline.items.iter().filter(is_lesson).nth(LESSONS_MAX) {
            let message = format!("a course has at most {LESSONS_MAX} lessons");
            return Reading::refused(Problem::error(item.line, message));
        }
        if !outline.items.iter().any(|item| is_lesson(&item)) {
            let message = "a course needs a lesson: a line `lesson: ID`, or a block ````lesson";
            problems.push(Problem::error(1, message));
        }
        for item in &outline.items {
            course.add(item, texts, &mut problems);
        }
        problems.extend(course.edition.advice());

        let is_refused = problems.iter().any(|problem| problem.is_error);
        course.advice = course.with_advice(problems);
        Reading { course, is_refused }
    }

    /// Nothing but an error.
    pub fn refused(error: Problem) -> Reading {
        Reading { course: Course { advice: vec![error], ..Course::default() }, is_refused: true }
    }

    /// Returns the course, or its problems if it does not open.
    pub fn opened(self) -> Result<Course, Vec<Problem>> {
        if self.is_refused { Err(self.course.advice) } else { Ok(self.course) }
    }
}

impl Course {
    /// Returns true if the lesson at that index is written in the course, and is not one of the site.
    pub fn is_own(&self, lesson: usize) -> bool {
        self.items.get(lesson).is_some_and(|(kind, _)| *kind == Kind::Own)
    }

    /// Returns a problem of a lesson with its line in the course's file.
    pub fn locate(&self, lesson: usize, problem: Problem) -> Problem {
        match self.items.get(lesson) {
            Some((Kind::Own, lines)) => shifted(problem, lines.start),
            Some((_, lines)) => Problem { line: lines.start, ..problem },
            None => problem,
        }
    }

    /// Returns the lesson and its step that stand at a line of the course's file, as indices.
    pub fn step_at(&self, line: usize) -> Option<(usize, usize)> {
        let lesson = self.items.iter().position(|(_, lines)| lines.contains(&line))?;
        let inside = line + 1 - self.items[lesson].1.start;
        let step = self.lessons[lesson].steps.iter().rposition(|step| step.line <= inside);
        Some((lesson, step.unwrap_or(0)))
    }

    /// The steps of its own lessons, as the indices of lesson and step. Ours are played by tests.
    pub fn own_steps(&self) -> impl Iterator<Item = (usize, usize)> {
        let own = self.lessons.iter().enumerate().filter(|(place, _)| self.is_own(*place));
        own.flat_map(|(place, lesson)| (0..lesson.steps.len()).map(move |step| (place, step)))
    }

    /// Plays one of those steps, and returns its errors and advice.
    pub fn review_step(&self, (lesson, step): (usize, usize)) -> Vec<Problem> {
        let problems = self.lessons[lesson].review_step(step).into_iter();
        problems.map(|problem| self.locate(lesson, problem)).collect()
    }

    /// The same with the tests of a code task: see [`FullLesson::review_in_turns`].
    pub async fn review_in_turns(&self, (lesson, step): (usize, usize)) -> Vec<Problem> {
        let problems = self.lessons[lesson].review_in_turns(step).await.into_iter();
        problems.map(|problem| self.locate(lesson, problem)).collect()
    }

    /// Returns the problems of its steps together with its advice, by line.
    pub fn with_advice(&self, problems: Vec<Problem>) -> Vec<Problem> {
        by_line([self.advice.clone(), problems].concat())
    }

    /// Plays its own lessons, and returns all errors and advice.
    pub fn review(&self) -> Vec<Problem> {
        let steps = self.own_steps().flat_map(|step| finish(self.review_in_turns(step)));
        self.with_advice(steps.collect())
    }

    /// Reads the front matter, and the words, which hold for every lesson wherever they stand.
    fn read_head(&mut self, outline: &Outline, problems: &mut Vec<Problem>) {
        let first = outline.head.first().map_or(1, |(number, _)| *number);
        let head: String = outline.head.iter().flat_map(|(_, line)| [line, "\n"]).collect();
        let keys = &[TITLE, AUTHOR, LANGUAGE, edition::KEY];
        for entry in read::entries(&head, first, keys, problems).all {
            let value = read::scalar(&entry.value);
            match entry.key {
                TITLE => self.title = value,
                AUTHOR => self.author = value,
                _ if value.is_empty() => {}
                edition::KEY => problems.extend(self.edition.set(&value, entry.line)),
                _ => {
                    let fault = self.language.set_tag(&value).err();
                    problems.extend(fault.map(|why| Problem::error(entry.line, why)));
                }
            }
        }
        if self.title.is_empty() {
            problems.push(Problem::error(1, "the course has no title: `course: …`"));
        }

        for item in outline.items.iter().filter(|item| item.kind == Kind::Words) {
            problems.extend(read::read_words(&item.text, item.line, &mut self.language));
        }
    }

    fn add(&mut self, item: &Item, texts: Texts, problems: &mut Vec<Problem>) {
        let in_file = |problem| shifted(problem, item.line);
        let mut lesson = match item.kind {
            Kind::Words => return,
            Kind::Chapter if item.text.is_empty() => {
                return problems.push(Problem::error(item.line, "this chapter has no title"));
            }
            Kind::Chapter => return self.sections.push(Section::Chapter(item.text.clone())),
            Kind::Text => {
                problems.extend(near_misses(item, texts));
                return self.sections.push(Section::Text(read::prose(&item.text)));
            }
            Kind::Ours => match ours(&item.text, texts, &mut self.edition) {
                Ok(lesson) => lesson,
                Err(why) => return problems.push(Problem::error(item.line, why)),
            },
            Kind::Own => {
                let read::Reading { lesson, refusal } = own::reading_in(&self.title, &item.text);
                problems.extend(refusal.map(in_file));
                self.advice.extend(lesson.advice.iter().cloned().map(in_file));
                lesson
            }
        };
        if let Some(first) = self.lessons.iter().position(|known| known.id == lesson.id) {
            let (title, line) = (quote(&lesson.title), self.items[first].1.start);
            let message = match item.kind {
                Kind::Own if lesson.has_id => {
                    format!(
                        "the lesson at line {line} has the same `id`; remove one of the two ids"
                    )
                }
                Kind::Own => format!("an earlier lesson has the title {title} too"),
                _ => format!("this lesson is already at line {line}"),
            };
            return problems.push(Problem::error(item.line, message));
        }

        lesson.language.inherit(&self.language);
        self.sections.push(Section::Lesson(self.lessons.len()));
        self.items.push((item.kind, item.lines()));
        self.lessons.push(Rc::new(lesson));
    }
}

/// Returns a problem of a text that begins at the line `first` of a file.
fn shifted(problem: Problem, first: usize) -> Problem {
    Problem { line: first + problem.line.saturating_sub(1), ..problem }
}

/// Returns the id in what an author may write for a lesson of the site: the id, or its address.
pub fn id_in(name: &str) -> String {
    let name = name.trim_matches(['`', '<', '>']);
    let page = name.rsplit_once("lessons/").and_then(|(_, rest)| rest.split(['/', '?']).next());
    lesson_id(name).unwrap_or_else(|| page.unwrap_or(name).to_lowercase())
}

/// Reads a lesson of the site.
fn ours(name: &str, texts: Texts, edition: &mut Edition) -> Result<FullLesson, String> {
    let id = id_in(name);
    let Some((_, text)) = texts.iter().find(|(known, _)| *known == id) else {
        let advice = match nearest(&id, &words_of(texts, |(id, _)| id)) {
            Some(meant) => format!("did you mean `{meant}`?"),
            None => "put the text of a lesson of your own between the lines ````lesson and ````"
                .to_string(),
        };
        return Err(format!("the site has no lesson {}; {advice}", quote(name)));
    };
    let mut lesson = edition.apply(read::read_full(&id, text)?)?;
    lesson.lesson.next = None;
    lesson.language.set_tag(ENGLISH)?;
    Ok(lesson)
}

/// Advice for the lines of a text that look as if they should name a lesson.
fn near_misses(item: &Item, texts: Texts) -> impl Iterator<Item = Problem> {
    let lines = (item.line..).zip(item.text.lines()).filter(|_| !item.text.contains("<!--"));
    lines.filter_map(move |(number, line)| {
        let last = without_bullet(line).rsplit([' ', ':']).next()?;
        let (id, _) = texts.iter().find(|(id, _)| id.contains('-') && *id == last)?;
        let message =
            format!("this line is shown as text; to add the lesson, write `lesson: {id}`");
        Some(Problem::advice(number, message))
    })
}
