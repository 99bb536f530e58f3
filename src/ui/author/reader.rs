//! A lesson or a course from a link or from a file, as its readers see it.

use std::rc::Rc;

use yew::prelude::*;

use super::files::unpack;
use super::{Show, ShowCourse, mount, set_title, site_lessons};
use crate::lesson::course::{self, Course, Texts, is_course};
use crate::lesson::export::{SOURCE_ID, Source};
use crate::lesson::practice::{self, Round};
use crate::lesson::read::{Reading, needs_library};
use crate::lesson::review::Problem;
use crate::lesson::{FullLesson, editions, own};
use crate::scenario::{library, parse_full};
use crate::ui::hooks::{browser, history};
use crate::ui::state::store::loading;

/// The number of seeds from which a new visitor gets one. Few digits are easy to pass on.
const SEEDS: f64 = 10_000.0;

const PRACTICE: &str = "practice round";

/// Shows the lesson or the course of the address or of the document, or why it does not open.
pub async fn start(fragment: &str, show: Show, show_course: ShowCourse) {
    let is_practice = fragment.starts_with(practice::PREFIX.trim_end_matches('/'));
    let source = if is_practice { round(fragment) } else { source(fragment) };
    let has_course = source.as_ref().is_ok_and(|source| is_course(&source.markdown));
    let what = match has_course || fragment.starts_with(course::link::PREFIX) {
        true => "course",
        false if is_practice => PRACTICE,
        false => "lesson",
    };
    let opened = match source {
        Ok(source) if has_course => open_course(&source.markdown, show_course).await,
        Ok(source) => open_lesson(source, show).await,
        Err(why) => Err(why),
    };
    if let Err(why) = opened {
        set_title(&format!("Cannot open this {what}"));
        mount::<Refusal>(RefusalProps { what, why });
    }
}

/// Returns a round of practice, and puts its seed into the address.
fn round(fragment: &str) -> Result<Source, String> {
    let round = Round::at(fragment, (js_sys::Math::random() * SEEDS) as u64)?;
    browser::replace_entry(&round.address(), &history::state());
    Ok(Source { markdown: round.markdown(), id: Some(round.lesson_id()) })
}

fn source(fragment: &str) -> Result<Source, String> {
    if let Some(markdown) = unpack(fragment) {
        return Ok(Source { markdown: markdown?, id: None });
    }
    let json = browser::text_of(SOURCE_ID).ok_or("the link is too long or garbled")?;
    serde_json::from_str(&json).map_err(|_| "the lesson in this file is garbled".to_string())
}

async fn open_lesson(source: Source, show: Show) -> Result<(), String> {
    let mut lesson = prepare(&source.markdown).await.map_err(|problem| problem.to_string())?;
    match source.id {
        Some(id) => lesson.lesson.id = id,
        None => mark_as_foreign("lesson"),
    }
    set_title(&lesson.title);
    show(Rc::new(lesson), None);
    Ok(())
}

async fn open_course(text: &str, show: ShowCourse) -> Result<(), String> {
    let course = prepare_course(text).await.map_err(|problem| problem.to_string())?;
    mark_as_foreign("course");
    show(Rc::new(course), None);
    Ok(())
}

/// Like [`prepare`], for a course.
pub async fn prepare_course(text: &str) -> Result<Course, Problem> {
    read_course(text).await.opened().map_err(|problems| {
        let first = problems.into_iter().find(|problem| problem.is_error);
        first.unwrap_or_else(|| Problem::error(1, "the course has an error"))
    })
}

/// Like [`read`], for a course. The engines of our lessons come only when a reader opens one.
pub async fn read_course(text: &str) -> course::Reading {
    let texts = site_lessons().await.map_err(|why| Problem::error(1, why));
    let mut reading = match load_library_for(text).await.and(texts) {
        Ok(texts) => read_with_editions(text, texts).await,
        Err(error) => return course::Reading::refused(error),
    };
    let (course, mut errors) = (&mut reading.course, Vec::new());
    for (lesson, step) in course.own_steps() {
        let scenario = &course.lessons[lesson].steps[step].scenario;
        if !loading::load_for_text(scenario).await {
            return course::Reading::refused(not_loaded(1, "the engine of a scenario"));
        }
        if parse_full(scenario).is_err() {
            errors.extend(course.review_step((lesson, step)));
        }
    }
    reading.is_refused |= !errors.is_empty();
    course.advice = course.with_advice(errors);
    reading
}

/// Loads the earlier lessons only for a course that turns out to keep some.
async fn read_with_editions(text: &str, texts: Texts) -> course::Reading {
    let reading = course::Reading::of(text, texts);
    if reading.is_refused && reading.course.edition.update.is_some() && editions::load().await {
        return course::Reading::of(text, texts);
    }
    reading
}

/// Reads a lesson and loads its engines. Returns the first error that prevents showing it.
pub async fn prepare(markdown: &str) -> Result<FullLesson, Problem> {
    read(markdown).await.opened()
}

/// Reads as much of a lesson as it can, and loads its engines. A scenario with an error refuses it.
pub async fn read(markdown: &str) -> Reading {
    let mut loaded = load_library_for(markdown).await;
    let mut reading = own::reading(markdown);
    let Reading { lesson, refusal } = &mut reading;
    let mut scenarios = Vec::from_iter(lesson.steps.iter().enumerate());
    scenarios.dedup_by_key(|(_, step)| step.scenario_line);
    for (place, step) in scenarios {
        if !loading::load_for_text(&step.scenario).await {
            loaded = Err(not_loaded(step.scenario_line, "the engine of this scenario"));
            break;
        }
        if refusal.is_none() && parse_full(&step.scenario).is_err() {
            *refusal = lesson.review_step(place).into_iter().next();
        }
    }
    // The other errors may follow from this one.
    if let Err(error) = loaded {
        lesson.lesson.steps.clear();
        lesson.advice = vec![error.clone()];
        *refusal = Some(error);
    }
    reading
}

/// Loads the library if a lesson or a course names one of its scenarios.
async fn load_library_for(text: &str) -> Result<(), Problem> {
    let is_ready = !needs_library(text) || library::load().await;
    is_ready.then_some(()).ok_or_else(|| not_loaded(1, "the library of scenarios"))
}

fn not_loaded(line: usize, what: &str) -> Problem {
    Problem::error(line, format!("{what} did not load; load the page again"))
}

/// Says above a `lesson` or a `course` that it is not ours. No file can translate this.
pub fn mark_as_foreign(what: &str) {
    if let (Some(root), None) = (browser::element("root"), browser::element("foreign")) {
        let mark = format!(
            "<aside id=\"foreign\" aria-label=\"Origin\">\
             An independent {what}, not checked by Interleave.</aside>"
        );
        let _ = root.insert_adjacent_html("beforebegin", &mark);
    }
}

#[derive(Properties, PartialEq)]
struct RefusalProps {
    what: &'static str,
    why: String,
}

#[component]
fn Refusal(props: &RefusalProps) -> Html {
    html! {
        <main class="card">
            <div role="alert">
                <h1>{format!("Cannot open this {}", props.what)}</h1>
                <p><code>{props.why.clone()}</code></p>
                if props.what == PRACTICE {
                    <p><a href="./">{"Choose a subject on the home page."}</a></p>
                } else {
                    <p>{"Ask its author to send it again, perhaps as a file."}</p>
                }
            </div>
        </main>
    }
}
