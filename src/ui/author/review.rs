//! Reviews the author's text while it is typed.

use std::cell::Cell;
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::reader::{read, read_course};
use crate::lesson::FullLesson;
use crate::lesson::course::{self, Course};
use crate::lesson::read::Reading;
use crate::lesson::review::Problem;
use crate::ui::hooks::turns::in_turns;

/// A review begins when typing has paused for this many milliseconds.
const PAUSE_MS: u32 = 300;

/// The result for one version of the text.
#[derive(Default, PartialEq)]
pub struct Review {
    /// That version.
    pub text: AttrValue,
    /// The lesson, if it can be shown.
    pub lesson: Option<Rc<FullLesson>>,
    /// The course, if the text is one and can be shown.
    pub course: Option<Rc<Course>>,
    /// Its errors and advice, by line.
    pub problems: Vec<Problem>,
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
            (0, 0) => "No errors: every claim holds in its run.".to_string(),
            (0, _) => "No errors, but some advice.".to_string(),
            (1, _) => format!("1 error.{waits}"),
            (errors, _) => format!("{errors} errors.{waits}"),
        }
    }
}

/// Returns the last finished review, which may be of an earlier text. `onreadable` gets each text
/// that can be shown, before its steps are played.
#[hook]
pub fn use_review(text: AttrValue, is_course: bool, onreadable: Callback<AttrValue>) -> Rc<Review> {
    let last = use_state(Rc::<Review>::default);
    let setter = last.setter();
    use_effect_with(text, move |text| {
        let is_outdated = Rc::new(Cell::new(false));
        let work = {
            let (text, is_outdated) = (text.clone(), is_outdated.clone());
            async move {
                let review = match is_course {
                    true => review_course(text, &onreadable, &is_outdated).await,
                    false => review(text, &onreadable, &is_outdated).await,
                };
                if let Some(review) = review {
                    setter.set(Rc::new(review));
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

/// Plays one step at a time, and lets the page react in between. `None` once the text is outdated.
async fn review(
    text: AttrValue,
    onreadable: &Callback<AttrValue>,
    is_outdated: &Cell<bool>,
) -> Option<Review> {
    let Reading { lesson, refusal } = read(&text).await;
    if is_outdated.get() {
        return None;
    }
    if refusal.is_none() {
        onreadable.emit(text.clone());
    }

    let mut problems = Vec::new();
    for step in 0..lesson.steps.len() {
        problems.extend(in_turns(lesson.review_in_turns(step), is_outdated).await?);
    }
    let problems = lesson.with_advice(problems);
    let lesson = refusal.is_none().then(|| Rc::new(lesson));
    Some(Review { text, lesson, course: None, problems })
}

/// The same for a course. Only its own lessons are played.
async fn review_course(
    text: AttrValue,
    onreadable: &Callback<AttrValue>,
    is_outdated: &Cell<bool>,
) -> Option<Review> {
    let course::Reading { course, is_refused } = read_course(&text).await;
    if is_outdated.get() {
        return None;
    }
    if !is_refused {
        onreadable.emit(text.clone());
    }

    let mut problems = Vec::new();
    for step in course.own_steps() {
        problems.extend(in_turns(course.review_in_turns(step), is_outdated).await?);
    }
    let problems = course.with_advice(problems);
    Some(Review { text, lesson: None, course: (!is_refused).then(|| Rc::new(course)), problems })
}
