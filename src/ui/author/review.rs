//! Reviews the author's text while it is typed.
//!
//! Testing the code of its tasks may take minutes. So that comes last, and sharing does not wait for it.

use std::cell::Cell;
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::reader::{read, read_course};
use crate::check::turns::Work;
use crate::lesson::FullLesson;
use crate::lesson::course::{self, Course};
use crate::lesson::read::Reading;
use crate::lesson::review::Problem;
use crate::lesson::sharing::StudentCopy;
use crate::ui::hooks::turns::in_turns;
use interleave_model::sort::SortShort;

/// A review begins when typing has paused for this many milliseconds.
const PAUSE_MS: u32 = 300;

/// The result for one version of the text.
#[derive(Clone, Default, PartialEq)]
pub struct Review {
    /// That version.
    pub text: AttrValue,
    /// The lesson, if it can be shown.
    pub lesson: Option<Rc<FullLesson>>,
    /// The course, if the text is one and can be shown.
    pub course: Option<Rc<Course>>,
    /// Its errors and advice, by line.
    pub problems: Vec<Problem>,
    /// The task whose code is being tested: `“Echo” (1 of 2)`.
    testing: Option<String>,
}

impl Review {
    /// The number of errors.
    pub fn errors(&self) -> usize {
        self.problems.iter().filter(|problem| problem.is_error).count()
    }

    /// Says how the review has ended, or that the first one of the author's `text` is under way.
    pub fn summary(&self, text: &str) -> String {
        let is_shown = self.lesson.is_some() || self.course.is_some();
        let waits = if is_shown { "" } else { " The preview waits until it is corrected." };
        match (self.errors(), self.problems.len()) {
            _ if self.text.is_empty() && !text.is_empty() => "Playing the lesson…".to_string(),
            (0, _) if let Some(task) = &self.testing => format!("Testing the code of {task}…"),
            (0, 0) => "No errors: every claim holds in its run.".to_string(),
            (0, _) => "No errors, but some advice.".to_string(),
            (1, _) => format!("1 error.{waits}"),
            (errors, _) => format!("{errors} errors.{waits}"),
        }
    }
}

/// Returns the last review, which may be of an earlier text. `onreadable` gets the students' copy
/// of each text that can be shown, before its steps are played.
#[hook]
pub fn use_review(text: AttrValue, is_course: bool, onreadable: Callback<AttrValue>) -> Rc<Review> {
    let last = use_state(Rc::<Review>::default);
    let setter = last.setter();
    use_effect_with(text, move |text| {
        let is_outdated = Rc::new(Cell::new(false));
        let work = {
            let (text, is_outdated) = (text.clone(), is_outdated.clone());
            async move {
                let played = match is_course {
                    true => review_course(text, &onreadable, &is_outdated).await,
                    false => review(text, &onreadable, &is_outdated).await,
                };
                if let Some((review, tasks)) = played {
                    test_code(review, tasks, &setter, &is_outdated).await;
                }
            }
        };
        let timeout = Timeout::new(PAUSE_MS, || spawn_local(work));
        move || {
            is_outdated.set(true);
            drop(timeout);
        }
    });
    (*last).clone()
}

/// A code task: its title, and the work that finds its errors.
type Test = (String, Work<Vec<Problem>>);

/// Plays one step at a time, and lets the page react in between. `None` once the text is outdated.
async fn review(
    text: AttrValue,
    onreadable: &Callback<AttrValue>,
    is_outdated: &Cell<bool>,
) -> Option<(Review, Vec<Test>)> {
    let Reading { lesson, refusal } = read(&text).await;
    if is_outdated.get() {
        return None;
    }
    if refusal.is_none() {
        onreadable.emit(StudentCopy::of(&text).text.into());
    }

    let (lesson, mut problems, mut tests) = (Rc::new(lesson), Vec::new(), Vec::new());
    for step in 0..lesson.steps.len() {
        let found = in_turns(async { lesson.review_step(step) }, is_outdated).await?;
        tests.extend(test_of(&lesson, step, &found, |problem| problem));
        problems.extend(found);
    }
    let problems = lesson.with_advice(problems);
    let lesson = refusal.is_none().then_some(lesson);
    Some((Review { text, lesson, problems, ..Review::default() }, tests))
}

/// The same for a course. Only its own lessons are played.
async fn review_course(
    text: AttrValue,
    onreadable: &Callback<AttrValue>,
    is_outdated: &Cell<bool>,
) -> Option<(Review, Vec<Test>)> {
    let course::Reading { course, is_refused } = read_course(&text).await;
    if is_outdated.get() {
        return None;
    }
    if !is_refused {
        onreadable.emit(StudentCopy::of(&text).text.into());
    }

    let (course, mut problems, mut tests) = (Rc::new(course), Vec::new(), Vec::new());
    for (lesson, step) in course.own_steps() {
        let found = in_turns(async { course.review_step((lesson, step)) }, is_outdated).await?;
        let whole = course.clone();
        let locate = move |problem| whole.locate(lesson, problem);
        tests.extend(test_of(&course.lessons[lesson], step, &found, locate));
        problems.extend(found);
    }
    let problems = course.with_advice(problems);
    let course = (!is_refused).then_some(course);
    Some((Review { text, course, problems, ..Review::default() }, tests))
}

/// Returns the test of a step that has a code task, and no error so far.
fn test_of(
    lesson: &Rc<FullLesson>,
    step: usize,
    found: &[Problem],
    locate: impl Fn(Problem) -> Problem + 'static,
) -> Option<Test> {
    if !lesson.steps[step].has_code_task() || found.iter().any(|problem| problem.is_error) {
        return None;
    }
    let (title, lesson) = (lesson.steps[step].title.clone(), lesson.clone());
    let work = async move {
        let errors = lesson.with_code_tested(step, Vec::new(), &Cell::default()).await;
        errors.into_iter().map(locate).collect()
    };
    Some((title, Box::pin(work)))
}

/// Shows a review at once, and again after each test.
async fn test_code(
    mut review: Review,
    tests: Vec<Test>,
    shown: &UseStateSetter<Rc<Review>>,
    is_outdated: &Cell<bool>,
) {
    let count = tests.len();
    for (number, (title, work)) in (1..).zip(tests) {
        let testing = Some(format!("“{title}” ({number} of {count})"));
        shown.set(Rc::new(Review { testing, ..review.clone() }));
        let Some(errors) = in_turns(work, is_outdated).await else { return };
        review.problems.extend(errors);
        review.problems.sort_short_by_key(|problem| problem.line);
    }
    shown.set(Rc::new(review));
}
