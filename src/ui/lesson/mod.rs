//! A lesson next to the stage, one step at a time. The engine checks predictions and exercises.

mod bookmark;
mod code;
pub mod course;
mod hand_in;
pub mod summary;
pub mod loading;
mod platform;
mod replayed;
mod speech;
mod task;
mod visit;
mod way;

use std::rc::Rc;

use yew::prelude::*;
use yew::virtual_dom::AttrValue;

use self::hand_in::HandIn;
use self::replayed::use_replay;
use self::speech::{fill, label, say};
use self::visit::Visit;
use self::way::{Place, WAY, Way};
use super::hooks::browser;
use super::hooks::scroll::{self, Edge};
use super::state::store::{View, use_store};
use crate::lesson::FullLesson;
use crate::lesson::attempt::Verdict;
use crate::lesson::language::words;
use crate::lesson::progress::{Outcome, Progress};
use crate::player::scene::Selection;

/// Returns the lesson that the document carries, if it is the page of one.
pub fn of_document() -> Option<FullLesson> {
    FullLesson::from_json(&browser::text_of("lesson")?)
}

/// Properties of [`LessonPane`].
#[derive(Clone, Properties, PartialEq)]
pub struct LessonPaneProps {
    /// The lesson. If its id is empty, it is a draft: nothing is stored, and the focus stays.
    pub lesson: Rc<FullLesson>,
    /// The step to show, from 0, instead of the one at which the reader was.
    #[prop_or_default]
    pub step: Option<usize>,
    /// The run beside it.
    pub view: View,
    /// The selection on the stage.
    pub selection: Option<Selection>,
    /// Called for every task that the reader has done.
    pub onoutcome: Callback<Outcome>,
}

/// The text of the present step with its task, and the lesson's navigation.
#[component]
pub fn LessonPane(props: &LessonPaneProps) -> Html {
    let lesson = &props.lesson;
    // In a SCORM package, a lesson is one attempt. A course has made all its lessons one.
    use_memo((), |()| {
        WAY.with_borrow(Option::is_none).then(|| bookmark::cover(std::slice::from_ref(lesson)))
    });
    match use_replay(std::slice::from_ref(lesson), &lesson.language) {
        Some(status) => html! { <section class="lesson">{status}</section> },
        None => html! { <Pane ..props.clone() /> },
    }
}

#[component]
fn Pane(props: &LessonPaneProps) -> Html {
    let visit = use_visit(props);
    use_attention(&visit);
    let editor = code::use_editor(&visit);

    let progress = visit.progress();
    let (lesson, step, place) = (progress.full_lesson(), progress.step(), progress.place());
    let (language, way) = (&lesson.language, WAY.with_borrow(Clone::clone));
    let go = |step: usize| visit.on(move |visit| visit.go(step));
    let reopened = use_memo(progress.results().answered(), |_| bookmark::reopened(lesson));
    let count = lesson.steps.len().to_string();
    let text = html! { <div class="lesson-body">{raw(&step.html)}</div> };
    let (awaits_play, state) = (visit.awaits_play(), progress.task());
    let is_answered = state.answer.is_some() || matches!(state.verdict, Verdict::Solved(_));
    let may_go_on = progress.is_complete() && !awaits_play;
    let is_done = |other: usize| {
        let mut records = progress.results().records.iter();
        other < place && records.all(|record| record.step != other || record.is_answered())
    };
    let pane = html! {
        <section class={classes!("lesson", is_answered.then_some("answered"))}
            aria-label={label(language, words::LESSON)} data-engines={visit.has_engines().then_some("")}
            lang={language.tag().to_string()} dir={language.direction()}>
            <header class="lesson-head">
                <h1>{language.with_ids_isolated(&lesson.title)}</h1>
                if let Some(Way { go, .. }) = way {
                    <button type="button" id="lesson-contents" class="link"
                        onclick={move |_| go(Place::Contents)}>{say(language, words::CONTENTS)}</button>
                }
                <span>{fill(language, words::PLACE, &[&(place + 1).to_string(), &count])}</span>
            </header>
            <ol class="lesson-steps" aria-label={label(language, words::STEPS)}>
                for (other, known) in lesson.steps.iter().enumerate() {
                    <li class={classes!(is_done(other).then_some("done"))}>
                        <button type="button" onclick={go(other)} title={known.title.clone()}
                            aria-label={language.fill(words::STEP, &[&(other + 1).to_string(), &count, &known.title])}
                            aria-current={(other == place).then_some("step")} />
                    </li>
                }
            </ol>
            <div id="lesson-step" tabindex="-1">
                if place == 0 && !lesson.author.is_empty() {
                    <p class="lesson-author">{fill(language, words::BY, &[&lesson.author])}</p>
                }
                if !reopened.is_empty() {
                    <p id="reopened" class="remark" role="note">
                        {say(language, words::REOPENED)}
                        for &other in reopened.iter() {
                            {" "}
                            <button type="button" class="link" onclick={go(other)}>
                                {language.fill(words::QUOTED, &[&lesson.steps[other].title])}
                            </button>
                        }
                    </p>
                }
                <h2>{language.with_ids_isolated(&step.title)}</h2>
                // After an answer the run moves on, and the text describes an earlier picture.
                if progress.task().answer.is_none() {
                    {text}
                } else if !step.html.is_empty() {
                    <details class="lesson-before">
                        <summary>{say(language, words::BEFORE)}</summary>
                        {text}
                    </details>
                }
                {task::view(&visit)}
                // A course has one form for all its lessons.
                if progress.is_last() && !progress.results().records.is_empty() && way.is_none() {
                    {hand_in_form(&visit)}
                }
            </div>
            <nav class="lesson-nav" aria-label={label(language, words::LESSON)}>
                if place > 0 {
                    <button type="button" id="lesson-back" class="small"
                        onclick={go(place - 1)}>{say(language, words::BACK)}</button>
                }
                if awaits_play {
                    <button type="button" id="lesson-play" class="primary" onclick={visit.on(Visit::play)}
                        disabled={!visit.is_ready()}>
                        {say(language, if props.view.playing { words::TO_THE_END } else { words::PLAY })}
                    </button>
                }
                if !progress.is_last() {
                    <button type="button" id="lesson-next"
                        class={if may_go_on { "primary" } else { "small" }} onclick={go(place + 1)}>
                        {say(language, if may_go_on { words::NEXT } else { words::SKIP })}
                    </button>
                } else {
                    {onward(lesson, way)}
                }
            </nav>
        </section>
    };
    html! { <>{pane}{editor}</> }
}

/// The way on from the last step.
fn onward(lesson: &FullLesson, way: Option<Way>) -> Html {
    let language = &lesson.language;
    match (way, &lesson.next) {
        (Some(Way { next, go }), _) => {
            let (word, place, title) = match next {
                Some((next, title)) => (words::NEXT_LESSON, Place::Lesson(next), Some(title)),
                None => (words::TO_HAND_IN, Place::Result, None),
            };
            html! {
                <button type="button" id="lesson-onward" class="primary" {title}
                    onclick={move |_| go(place)}>{say(language, word)}</button>
            }
        }
        // Only the lessons of the site have a next one, and they are in English.
        (None, Some(next)) => html! {
            <a class="primary needs-site" href={format!("lessons/{}/", next.id)}>
                <small>{"Next question"}</small>
                <span>{next.question.clone()}</span>
            </a>
        },
        (None, None) => html! {
            <a class="primary needs-site" href="./course/">{say(language, words::ALL_LESSONS)}</a>
        },
    }
}

fn hand_in_form(visit: &Rc<Visit>) -> Html {
    let progress = visit.progress();
    let (lesson, results) = (progress.full_lesson(), progress.results());
    let (signer, clearer) = (visit.clone(), visit.clone());
    let onname = move |name| signer.change(|progress| progress.sign(name));
    let onclear = move |()| {
        clearer.change(Progress::clear);
        bookmark::clear(clearer.progress().full_lesson());
        clearer.go(0);
    };
    html! {
        <HandIn language={lesson.language.clone()} title={lesson.title.clone()}
            name={results.name.clone()} score={results.score()} tasks={results.records.len()}
            fragment={crate::lesson::hand_in::of_lesson(lesson, results)} {onname} {onclear} />
    }
}

/// Returns the visit to the lesson, and keeps it in step with the run.
#[hook]
fn use_visit(props: &LessonPaneProps) -> Rc<Visit> {
    let LessonPaneProps { lesson, step, view, selection, onoutcome } = props;
    let (store, redraw) = (use_store(), use_force_update());
    // A lesson that is being edited stays at its step.
    let place = use_mut_ref(|| bookmark::step(&lesson.id));
    let visit = use_memo((lesson.clone(), *step), |(lesson, step)| {
        Visit::new(store, lesson.clone(), step.unwrap_or(*place.borrow()), redraw)
    });
    *place.borrow_mut() = visit.progress().place();

    let begun = visit.clone();
    use_effect_with((lesson.clone(), *step), move |_| begun.begin());
    let observer = visit.clone();
    use_effect_with((view.clone(), *selection), move |_| observer.observe());
    let (reporter, onoutcome) = (visit.clone(), onoutcome.clone());
    let outcome = visit.progress().outcome();
    use_effect_with(outcome, move |outcome| {
        if let Some(outcome) = outcome {
            onoutcome.emit(outcome.clone());
            reporter.report();
        }
    });
    visit
}

/// Brings a new step, a result or a hint into view.
#[hook]
fn use_attention(visit: &Visit) {
    let progress = visit.progress();
    let is_draft = progress.lesson().id.is_empty();
    use_effect_with(visit.turns.get(), move |turns| {
        if *turns > 0 || !is_draft {
            browser::focus_in_place("lesson-step");
        }
        if let Some(head) = browser::first(".lesson-head").filter(|_| *turns > 0) {
            scroll::align(&head, Edge::Top);
        }
    });

    use_effect_with(visit.awaits_play(), |&awaits_play| {
        // The button that has played the step is gone, and a task may have appeared.
        if !awaits_play && browser::unfocused() && browser::has_focus() {
            browser::focus_in_place("lesson-step");
        }
    });
    let state = progress.task();
    // The editor itself says why some code has failed.
    let has_result = if progress.step().has_code_task() {
        matches!(state.verdict, Verdict::Solved(_))
    } else {
        state.right.is_some() || state.verdict != Verdict::Open || task::mistake(visit).is_some()
    };
    use_effect_with((has_result, state.hints), |&(has_result, hints)| {
        let Some(result) = browser::element(task::RESULT).filter(|_| has_result || hints > 0)
        else {
            return;
        };
        // Its end comes to lie above the button for the next step.
        scroll::align(&result, Edge::Bottom);
        // If the explanation is long, the right answer and the verdict come first.
        let answers = browser::first(".predict .choice:is(.right, .wrong)");
        if has_result {
            scroll::back_to(answers.as_ref().unwrap_or(&result));
        }
        // The button that had the focus may be gone.
        if browser::unfocused() {
            browser::focus_in_place(task::RESULT);
        }
    });
}

/// HTML that the reader of lessons has made, which lets no markup of the author through.
fn raw(html: &str) -> Html {
    Html::from_html_unchecked(AttrValue::from(html.to_string()))
}
