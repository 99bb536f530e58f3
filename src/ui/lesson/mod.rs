//! A lesson next to the stage, one step at a time. The engine checks predictions and exercises.

mod bookmark;
mod progress;
mod task;

use std::rc::Rc;

use yew::prelude::*;
use yew::virtual_dom::AttrValue;

pub use self::progress::Outcome;
use self::progress::{Progress, ProgressAction};
use self::task::TaskView;
use super::hooks::browser;
use super::hooks::scroll::{self, Edge};
use super::state::store::{Command, Store, View, use_store};
use crate::lesson::judge::Condition;
use crate::lesson::{Answers, Lesson, Task};
use crate::player::command::Presentation;
use crate::player::scene::Selection;
use crate::scenario::parse::protocols_in;

/// Returns the lesson that the document carries, if it is the page of one.
pub fn of_document() -> Option<Lesson> {
    let text = browser::text_of("lesson")?;
    serde_json::from_str(&text).ok()
}

/// Properties of [`LessonPane`].
#[derive(Properties, PartialEq)]
pub struct LessonPaneProps {
    /// The lesson.
    pub lesson: Rc<Lesson>,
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
    let LessonPaneProps { lesson, view, selection, onoutcome } = props;
    let store = use_store();
    let progress = use_reducer(|| Progress::new(lesson.clone(), bookmark::step(&lesson.id)));
    let step = progress.current().clone();
    let begun = use_mut_ref(|| false);
    {
        let (store, id, last) = (store.clone(), lesson.id.clone(), progress.last());
        use_effect_with((progress.step, step.clone()), move |(place, step)| {
            // The summary shows the run as the reader left it.
            let summary = last && step.task == Task::Read && step.play_to.is_none();
            let first = !begun.replace(true);
            if first || !summary {
                store.send(Command::Present(Presentation::of(step)));
            }
            browser::focus_in_place("lesson-step");
            if let Some(head) = browser::first(".lesson-head").filter(|_| !first) {
                scroll::align(&head, Edge::Top);
            }
            bookmark::save(&id, *place, last);
        });
    }
    {
        let (store, progress) = (store.clone(), progress.clone());
        let position = (view.clone(), *selection, progress.answer);
        use_effect_with(position, move |(view, selection, _)| {
            if let Some(found) = judge(&store, &progress, view, *selection) {
                if found == ProgressAction::Done {
                    // The exercise is solved at this position.
                    store.send(Command::Pause);
                }
                progress.dispatch(found);
            }
        });
    }
    {
        let onoutcome = onoutcome.clone();
        use_effect_with(progress.outcome(), move |outcome| {
            if let Some(outcome) = outcome {
                onoutcome.emit(outcome.clone());
            }
        });
    }
    let go = |step: usize| {
        let progress = progress.clone();
        Callback::from(move |_: MouseEvent| progress.dispatch(ProgressAction::Go(step)))
    };
    let count = lesson.steps.len();
    html! {
        <section class="lesson" aria-label="Lesson">
            <header class="lesson-head">
                <h1>{lesson.title.clone()}</h1>
                <span>{format!("{} of {count}", progress.step + 1)}</span>
            </header>
            <ol class="lesson-steps" aria-label="Steps">
                for (place, known) in lesson.steps.iter().enumerate() {
                    <li class={classes!((place < progress.step).then_some("done"))}>
                        <button type="button" onclick={go(place)} title={known.title.clone()}
                            aria-label={format!("Step {} of {count}: {}", place + 1, known.title)}
                            aria-current={(place == progress.step).then_some("step")} />
                    </li>
                }
            </ol>
            <div id="lesson-step" tabindex="-1">
                <h2>{step.title.clone()}</h2>
                <div class="lesson-body">{raw(&step.html)}</div>
                <TaskView progress={(*progress).clone()} dispatch={
                    let progress = progress.clone();
                    Callback::from(move |action| progress.dispatch(action))
                } />
            </div>
            <nav class="lesson-nav" aria-label="Lesson">
                if progress.step > 0 {
                    <button type="button" id="lesson-back" class="small"
                        onclick={go(progress.step - 1)}>{"Back"}</button>
                }
                if !progress.last() {
                    <button type="button" id="lesson-next"
                        class={if progress.complete() { "primary" } else { "small" }}
                        onclick={go(progress.step + 1)}>
                        {if progress.complete() { "Next" } else { "Skip" }}
                    </button>
                } else if let Some(next) = &lesson.next {
                    <a class="primary" href={format!("lessons/{}/", next.id)}>
                        <small>{"Next question"}</small>
                        <span>{next.question.clone()}</span>
                    </a>
                } else {
                    <a class="primary" href="./#lessons">{"All lessons"}</a>
                }
            </nav>
        </section>
    }
}

/// HTML of the lesson's own file, made when the site was built.
pub(super) fn raw(html: &str) -> Html {
    Html::from_html_unchecked(AttrValue::from(html.to_string()))
}

/// Returns the decisions of the run since the last call.
fn judge(
    store: &Store,
    progress: &Progress,
    view: &View,
    selection: Option<Selection>,
) -> Option<ProgressAction> {
    let step = progress.current();
    if protocols_in(&step.scenario).iter().all(|listing| listing.id != view.info.id) {
        // The engine of this step is still loading, and the present run belongs to the previous step.
        return None;
    }
    match &step.task {
        Task::Predict(prediction) if progress.right.is_none() => {
            let chosen = match (&prediction.answers, selection) {
                (Answers::Server(_), Some(Selection::Node(node)))
                    if !view.names.is_client(node) && progress.answer.is_none() =>
                {
                    Some(ProgressAction::Answer(node.index()))
                }
                _ => None,
            };
            // A run without further events has also decided the prediction.
            let over = view.now >= prediction.until || !view.more;
            let decided = progress.answer.is_some() && over;
            chosen.or_else(|| {
                let right = decided.then(|| {
                    store.read(|player| prediction.right(&step.scenario, player.session()))
                });
                right?.ok().map(ProgressAction::Decide)
            })
        }
        Task::Exercise(exercise) if !progress.done => {
            let condition = Condition::read(&step.scenario, &exercise.done_when).ok()?;
            store.read(|player| condition.holds(player.session())).then_some(ProgressAction::Done)
        }
        _ => None,
    }
}
