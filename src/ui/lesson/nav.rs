//! The ways through a lesson: its head with the list of steps, and the row of *Back* and *Continue*.

use std::rc::Rc;

use yew::prelude::*;

use super::speech::{fill, label, say};
use super::task;
use super::visit::Visit;
use super::way::{Place, Way};
use crate::lesson::FullLesson;
use crate::lesson::beat::Phase;
use crate::lesson::language::words;
use crate::lesson::library::PATHS;
use crate::lesson::practice::{Form, PREFIX};
use crate::ui::hooks::browser;

/// The title, the reader's place, and a way to every step.
pub fn head(visit: &Rc<Visit>, way: Option<&Way>) -> Html {
    let progress = visit.progress();
    let (lesson, place) = (progress.full_lesson(), progress.place());
    let (language, count) = (&lesson.language, lesson.steps.len().to_string());
    let name = |step: usize| {
        language.fill(words::STEP, &[&(step + 1).to_string(), &count, &lesson.steps[step].title])
    };
    let state = |other: usize| match progress
        .results()
        .records
        .iter()
        .find(|record| record.step == other)
    {
        _ if other >= place => None,
        Some(record) if !record.is_answered() => None,
        Some(record) if !record.right => Some("done missed"),
        _ => Some("done"),
    };
    let chooser = visit.clone();
    let onchange = move |event: Event| {
        if let Ok(step) = browser::event_value(&event).parse() {
            chooser.go(step);
        }
    };
    html! {
        <>
            <header class="lesson-head">
                <h1>{language.with_ids_isolated(&lesson.title)}</h1>
                if let Some(&Way { go, .. }) = way {
                    <button type="button" id="lesson-contents" class="link"
                        onclick={move |_| go(Place::Contents)}>{say(language, words::CONTENTS)}</button>
                }
                <span>
                    {fill(language, words::PLACE, &[&(place + 1).to_string(), &count])}
                    // On a phone, the bars below are too small for a finger.
                    if visit.is_told() {
                        <select key={place} aria-label={label(language, words::STEPS)} {onchange}>
                            for step in 0..lesson.steps.len() {
                                <option value={step.to_string()} selected={step == place}>{name(step)}</option>
                            }
                        </select>
                    }
                </span>
            </header>
            <ol class="lesson-steps" aria-label={label(language, words::STEPS)}>
                for (other, known) in lesson.steps.iter().enumerate() {
                    <li class={classes!(state(other))}>
                        <button type="button" onclick={visit.on(move |visit| visit.go(other))}
                            title={known.title.clone()} aria-label={name(other)}
                            aria-current={(other == place).then_some("step")} />
                    </li>
                }
            </ol>
        </>
    }
}

/// The row at the foot of the pane.
pub fn foot(visit: &Rc<Visit>, way: Option<Way>, is_playing: bool) -> Html {
    let progress = visit.progress();
    let language = &progress.full_lesson().language;
    let awaits_play = visit.awaits_play();
    // One element goes through all pages, so that a finger or the focus can stay on it.
    let (id, word) = match visit.phase() {
        Phase::Beat(_) if visit.has_next_page() => ("lesson-play", words::CONTINUE),
        Phase::Beat(_) => ("lesson-next", words::CONTINUE),
        _ if !progress.is_complete() || awaits_play => ("lesson-next", words::SKIP),
        _ if visit.is_told() => ("lesson-next", words::CONTINUE),
        _ => ("lesson-next", words::NEXT),
    };
    let blank = progress.step().blank().filter(|_| visit.phase() == Phase::Open);
    let awaits_check = progress.task().answer.is_none()
        && blank.is_some_and(|blank| !matches!(blank.form, Form::One(_)));
    let is_quiet = word == words::SKIP || awaits_check;
    html! {
        <nav class="lesson-nav" aria-label={label(language, words::LESSON)}>
            if visit.has_page_before() {
                <button type="button" id="lesson-back" class="small"
                    onclick={visit.on_press(false, Visit::back)}>{say(language, words::BACK)}</button>
            }
            if awaits_play {
                <button type="button" id="lesson-play" class="primary" onclick={visit.on(Visit::play)}
                    disabled={!visit.is_ready()}>
                    {say(language, if is_playing { words::TO_THE_END } else { words::PLAY })}
                </button>
            }
            if visit.is_told() {
                <span class="tools">{tools(visit)}</span>
            }
            if visit.has_next_page() || !progress.is_last() {
                <button type="button" {id}
                    onclick={visit.on_press(is_quiet && visit.is_told(), Visit::forward)}
                    class={if is_quiet { "small" } else { "primary" }}>
                    {say(language, word)}
                </button>
            } else if !awaits_check {
                {onward(progress.full_lesson(), way, is_quiet)}
            }
            if awaits_check {
                // No problem has an empty answer, so a second tap on *Continue* hands in none.
                <button type="button" id="lesson-check" class="primary"
                    disabled={!visit.is_ready() || visit.entered.get() == 0}
                    onclick={visit.on_press(true, |visit| visit.answer(visit.entered.get()))}>
                    {say(language, words::CHECK)}
                </button>
            }
        </nav>
    }
}

/// The further buttons of the present page.
fn tools(visit: &Rc<Visit>) -> Html {
    let (Phase::Beat(beat), progress) = (visit.phase(), visit.progress()) else {
        return task::tools(visit);
    };
    let subject = PATHS.iter().find(|(_, id)| *id == progress.lesson().id).map(|(it, _)| it);
    html! {
        if let Some(subject) = subject.filter(|_| progress.is_last() && !visit.has_next_page()) {
            // Only the lessons of the site have a subject, and they are in English.
            <a class="small needs-site" href={format!("./{PREFIX}{subject}")}>{"Practice"}</a>
        } else if !progress.direction().span(progress.step(), beat).is_empty() {
            <button type="button" class="small" onclick={visit.on(Visit::present)}>
                {say(&progress.full_lesson().language, words::WATCH_AGAIN)}
            </button>
        }
    }
}

/// The way on from the last step.
fn onward(lesson: &FullLesson, way: Option<Way>, is_quiet: bool) -> Html {
    let language = &lesson.language;
    if let Some(round) = lesson.round() {
        // A double tap on the button that was here before must not leave the round.
        let onclick = |event: MouseEvent| {
            if event.detail() == 2 {
                event.prevent_default();
            }
        };
        return html! {
            <a class={if is_quiet { "small" } else { "primary" }} {onclick}
                href={browser::base() + &round.next().address()}>
                {say(language, words::MORE_PROBLEMS)}
            </a>
        };
    }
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
