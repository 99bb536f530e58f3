//! The contents of a course, with the reader's results and the form that hands them in.

use std::rc::Rc;

use yew::prelude::*;

use crate::lesson::FullLesson;
use crate::lesson::course::{Course, Section};
use crate::lesson::hand_in;
use crate::lesson::language::{Language, words};
use crate::lesson::results::Results;
use crate::ui::hooks::{browser, storage};
use crate::ui::lesson::hand_in::HandIn;
use crate::ui::lesson::replayed::use_replay;
use crate::ui::lesson::speech::{fill, say};
use crate::ui::lesson::way::Place;
use crate::ui::lesson::{bookmark, raw};

/// Properties of [`Contents`].
#[derive(Clone, Properties, PartialEq)]
pub struct ContentsProps {
    /// The course.
    pub course: Rc<Course>,
    /// The lesson from which the reader comes.
    pub last: Option<usize>,
    /// True if the reader has come to hand in.
    pub hands_in: bool,
    /// Goes to another place.
    pub go: Callback<Place>,
}

/// The page.
#[component]
pub fn Contents(props: &ContentsProps) -> Html {
    match use_replay(&props.course.lessons, &props.course.language) {
        Some(status) => html! { <main class="contents">{status}</main> },
        None => html! { <List ..props.clone() /> },
    }
}

#[component]
fn List(props: &ContentsProps) -> Html {
    let ContentsProps { course, last, hands_in, go } = props;
    let Course { title, author, language, lessons, sections, .. } = &**course;
    let (results, name) = (use_state(|| stored(course)), use_state(bookmark::name));
    let watched = (course.clone(), results.setter(), name.setter());
    use_effect_with(watched, |(course, results, name)| {
        let (course, results, name) = (course.clone(), results.clone(), name.clone());
        let listener = storage::watch(move || {
            results.set(stored(&course));
            name.set(bookmark::name());
        });
        move || drop(listener)
    });
    use_effect_with((*last, *hands_in), |&(last, hands_in)| match last {
        _ if hands_in => browser::focus("hand-in-name"),
        Some(last) => browser::focus(&format!("lesson-{last}")),
        None => {}
    });

    let onname = {
        let name = name.setter();
        move |new: String| {
            bookmark::save_name(&new);
            name.set(new);
        }
    };
    let onclear = {
        let (course, results, name) = (course.clone(), results.setter(), name.setter());
        move |()| {
            course.lessons.iter().for_each(|lesson| bookmark::clear(lesson));
            bookmark::save_name("");
            results.set(course.lessons.iter().map(|lesson| Results::new(lesson)).collect());
            name.set(String::new());
        }
    };

    let open = |lesson: usize| go.reform(move |_| Place::Lesson(lesson));
    let has_begun = results.iter().any(|it| it.finished || it.answered() > 0);
    let unread = results.iter().position(|it| !it.finished);
    let onward = unread.or_else(|| results.iter().position(|it| !is_done(it)));
    let score = results.iter().map(Results::score).sum::<usize>();
    let tasks = results.iter().map(|it| it.records.len()).sum::<usize>();
    let is_list = |one: &Section, next: &Section| {
        matches!((one, next), (Section::Lesson(_), Section::Lesson(_)))
    };
    html! {
        <main class="contents" lang={language.tag().to_string()} dir={language.direction()}>
            <header>
                <div>
                    <h1>{language.with_ids_isolated(title)}</h1>
                    if !author.is_empty() {
                        <p>{fill(language, words::BY, &[author])}</p>
                    }
                </div>
                if let Some(lesson) = onward {
                    <button type="button" id="course-onward" onclick={open(lesson)}>
                        {say(language, if has_begun { words::CONTINUE } else { words::BEGIN })}
                    </button>
                }
            </header>
            for group in sections.chunk_by(is_list) {
                if let Section::Chapter(title) = &group[0] {
                    <h2>{language.with_ids_isolated(title)}</h2>
                } else if let Section::Text(text) = &group[0] {
                    <div class="lesson-body">{raw(text)}</div>
                } else {
                    <ol>
                        for index in group.iter().filter_map(Section::lesson) {
                            <li>
                                <button type="button" id={format!("lesson-{index}")} onclick={open(index)}
                                    class={classes!(is_done(&results[index]).then_some("done"))}>
                                    <b>{index + 1}</b>
                                    {entry(language, &lessons[index], &results[index])}
                                </button>
                            </li>
                        }
                    </ol>
                }
            }
            if tasks > 0 {
                <HandIn language={language.clone()} title={title.clone()} lessons={lessons.clone()} is_course=true name={(*name).clone()}
                    {score} {tasks} fragment={hand_in::of_course(course, &name, &results)}
                    is_open={*hands_in} {onname} {onclear} />
            }
        </main>
    }
}

fn stored(course: &Course) -> Vec<Results> {
    course.lessons.iter().map(|lesson| bookmark::results(lesson)).collect()
}

/// Returns true if the reader has reached the end of a lesson, and has skipped no task.
fn is_done(results: &Results) -> bool {
    results.finished && results.answered() == results.records.len()
}

/// The title of a lesson, its question, and how far the reader is.
fn entry(language: &Language, lesson: &FullLesson, results: &Results) -> Html {
    let own = &lesson.language;
    let in_own_language = |text: &str| {
        html! {
            <bdi lang={own.tag().to_string()} dir={own.direction()}>{own.with_ids_isolated(text)}</bdi>
        }
    };
    let quoted = |step: usize| language.fill(words::QUOTED, &[&lesson.steps[step].title]);
    let reopened = Vec::from_iter(bookmark::reopened(lesson).into_iter().map(quoted));
    let (score, tasks) = (results.score().to_string(), results.records.len().to_string());
    html! {
        <>
            <strong>{in_own_language(&lesson.title)}</strong>
            if reopened.is_empty() {
                <small>{in_own_language(&lesson.question)}</small>
            } else {
                <small class="remark">{say(language, words::REOPENED)}{" "}{reopened.join(", ")}</small>
            }
            <span>
                if is_done(results) {
                    <em>{say(language, words::FINISHED)}</em>{" "}
                }
                if results.answered() > 0 {
                    {fill(language, words::SCORE, &[&score, &tasks])}
                } else if lesson.minutes > 0 && !is_done(results) {
                    {fill(language, words::MINUTES, &[&lesson.minutes.to_string()])}
                }
            </span>
        </>
    }
}
