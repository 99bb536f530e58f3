//! A lesson next to the stage, one step at a time. The engine checks predictions and exercises.

mod beats;
mod blank;
mod bookmark;
mod code;
pub mod course;
mod hand_in;
pub mod summary;
pub mod loading;
mod nav;
mod platform;
mod replayed;
mod result;
mod speech;
mod task;
mod visit;
mod way;

use std::rc::Rc;

use yew::prelude::*;
use yew::virtual_dom::AttrValue;

use self::hand_in::HandIn;
use self::replayed::use_replay;
use self::result::RESULT;
use self::speech::{fill, label, say};
use self::visit::{Moment, Visit};
use self::way::WAY;
use super::hooks::scroll::{self, Edge};
use super::hooks::{browser, storage};
use super::state::store::{View, use_store};
use crate::lesson::FullLesson;
use crate::lesson::attempt::Verdict;
use crate::lesson::beat::Phase;
use crate::lesson::language::words;
use crate::lesson::progress::Outcome;
use crate::player::scene::Selection;
use crate::player::storage::Setting;

/// Returns the lesson that the document carries, if it is the page of one. The course continues there.
pub fn of_document() -> Option<FullLesson> {
    let lesson = FullLesson::from_json(&browser::text_of("lesson")?)?;
    storage::write(|keeper| keeper.set(Setting::LastLesson, &lesson.id));
    Some(lesson)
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
    let (editor, chosen_keys) = (code::use_editor(&visit), blank::use_keys(&visit));

    let progress = visit.progress();
    let (lesson, step, place) = (progress.full_lesson(), progress.step(), progress.place());
    let (language, way) = (&lesson.language, WAY.with_borrow(Clone::clone));
    let go = |step: usize| visit.on(move |visit| visit.go(step));
    let reopened = use_memo(progress.results().answered(), |_| bookmark::reopened(lesson));
    let text = html! { <div class="lesson-body">{raw(&step.html)}</div> };
    let (state, phase) = (progress.task(), visit.phase());
    let is_answered = state.answer.is_some() || matches!(state.verdict, Verdict::Solved(_));
    let class = classes!(
        "lesson",
        is_answered.then_some("answered"),
        step.blank().map(|_| "problem"),
        visit.is_told().then_some(if phase == Phase::Open {
            "told asking"
        } else {
            "told telling"
        }),
    );
    let is_at_end = progress.is_last() && !visit.has_next_page();
    // Practice is for the reader alone. A course has one form for all its lessons.
    let is_handed_in = lesson.round().is_none() && way.is_none();
    let pane = html! {
        <section {class} aria-label={label(language, words::LESSON)} data-engines={visit.has_engines().then_some("")}
            lang={language.tag().to_string()} dir={language.direction()}>
            {nav::head(&visit, way.as_ref())}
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
                if visit.is_told() {
                    {beats::view(progress.direction().beats(), phase)}
                } else if progress.task().answer.is_none() {
                    {text}
                } else if !step.html.is_empty() {
                    // After an answer the run moves on, and the text describes an earlier picture.
                    <details class="lesson-before">
                        <summary>{say(language, words::BEFORE)}</summary>
                        {text}
                    </details>
                }
                if phase == Phase::Open {
                    <div key={place}>{task::view(&visit)}</div>
                }
                if is_at_end && is_handed_in && !progress.results().records.is_empty() {
                    {hand_in_form(&visit)}
                }
            </div>
            {nav::foot(&visit, way, props.view.playing)}
            {chosen_keys}
        </section>
    };
    html! { <>{pane}{editor}</> }
}

fn hand_in_form(visit: &Rc<Visit>) -> Html {
    let progress = visit.progress();
    let (lesson, results) = (progress.full_lesson(), progress.results());
    let (signer, clearer) = (visit.clone(), visit.clone());
    let onname = move |name| signer.change(|progress| progress.sign(name));
    let onclear = move |()| clearer.clear();
    html! {
        <HandIn language={lesson.language.clone()} title={lesson.title.clone()} lessons={vec![lesson.clone()]}
            name={results.name.clone()} score={results.score()} tasks={results.records.len()}
            fragment={crate::lesson::hand_in::of_lesson(lesson, results)} {onname} {onclear} />
    }
}

/// Returns the visit to the lesson, and keeps it in step with the run.
#[hook]
fn use_visit(props: &LessonPaneProps) -> Rc<Visit> {
    let LessonPaneProps { lesson, step, view, selection, onoutcome } = props;
    let (store, redraw) = (use_store(), use_force_update());
    // A lesson that is being edited stays at its step and its page.
    let place = use_mut_ref(|| {
        let moment = Moment::of_tab(&lesson.id);
        let step = bookmark::step(lesson, moment.as_ref().map(|moment| moment.step));
        (step, moment.filter(|moment| moment.step == step).map_or(0, |moment| moment.page))
    });
    let visit = use_memo((lesson.clone(), *step), |(lesson, step)| {
        let (before, page) = *place.borrow();
        let visit = Visit::new(store, lesson.clone(), step.unwrap_or(before), redraw);
        visit.open_at(if step.is_none_or(|step| step == before) { page } else { 0 });
        visit
    });
    *place.borrow_mut() = (visit.progress().place(), visit.page.get());

    let begun = visit.clone();
    use_effect_with((lesson.clone(), *step), move |_| {
        begun.begin();
        let listener = storage::watch(move || begun.refresh());
        move || drop(listener)
    });
    let observer = visit.clone();
    use_effect_with((view.clone(), *selection), move |_| observer.observe());
    let saver = visit.clone();
    use_effect(move || saver.save_moment());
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
    let (is_told, is_telling) = (visit.is_told(), visit.phase() != Phase::Open);
    use_effect_with((visit.turns.get(), is_telling), move |&(turns, is_telling)| {
        // A beat is announced, so the focus can stay on the button that has led to it.
        let is_paging = is_telling && browser::first(".lesson-nav :focus").is_some();
        if (turns > 0 || !is_draft) && !is_paging {
            browser::focus_in_place("lesson-step");
        }
        if let Some(pane) = browser::first(".lesson").filter(|_| turns > 0) {
            pane.set_scroll_top(0);
        }
        if let Some(head) = browser::first(".lesson-head").filter(|_| turns > 0 && !is_told) {
            scroll::align(&head, Edge::Top);
        }
    });
    use_effect_with(visit.phase(), |_| {
        if let Some(beat) = browser::first(".beats > .beat") {
            // The form for handing in follows the last beat.
            scroll::align(
                &browser::first(".lesson .hand-in").unwrap_or(beat.clone()),
                Edge::Bottom,
            );
            scroll::back_to(&beat);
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
        let Some(result) = browser::element(RESULT).filter(|_| has_result || hints > 0) else {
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
            browser::focus_in_place(RESULT);
        }
    });
}

/// HTML that the reader of lessons has made, which lets no markup of the author through.
fn raw(html: &str) -> Html {
    Html::from_html_unchecked(AttrValue::from(html.to_string()))
}
