//! The task of a step: a prediction, an exercise, or suggestions.

use yew::prelude::*;

use super::progress::{Progress, ProgressAction};
use super::raw;
use crate::lesson::{Answers, Exercise, Prediction, Suggestion, Task};
use crate::player::command::Presentation;
use crate::types::Time;
use crate::ui::hooks::browser;
use crate::ui::hooks::scroll::{self, Edge};
use crate::ui::state::store::{Command, Store, use_store};

/// Properties of [`TaskView`].
#[derive(Properties, PartialEq)]
pub struct TaskViewProps {
    /// The reader's progress.
    pub progress: Progress,
    /// Changes it.
    pub dispatch: Callback<ProgressAction>,
}

/// The task of the present step.
#[component]
pub fn TaskView(props: &TaskViewProps) -> Html {
    let TaskViewProps { progress, dispatch } = props;
    let store = use_store();
    match &progress.current().task {
        Task::Read => Html::default(),
        Task::Predict(prediction) => {
            let (progress, dispatch) = (progress.clone(), dispatch.clone());
            html! { <Predict prediction={prediction.clone()} {progress} {dispatch} /> }
        }
        Task::Exercise(exercise) => {
            let (progress, dispatch) = (progress.clone(), dispatch.clone());
            html! { <Try exercise={exercise.clone()} {progress} {dispatch} /> }
        }
        Task::Explore(suggestions) => html! {
            <div class="task" role="group" aria-label="Try it">
                {actions(&store, suggestions)}
                <p>
                    <button type="button" class="small"
                        onclick={store.on(Command::Present(Presentation::of(progress.current())))}>
                        {"Start again"}
                    </button>
                </p>
            </div>
        },
    }
}

/// Actions as buttons. The run continues after them, so that the reader sees the effect.
fn actions(store: &Store, suggestions: &[Suggestion]) -> Html {
    let buttons = suggestions.iter().map(|suggestion| {
        let (store, action) = (store.clone(), suggestion.action.clone());
        let onclick = move |_: MouseEvent| store.try_action(&action);
        html! {
            <button type="button" class="choice act" {onclick}>{suggestion.text.clone()}</button>
        }
    });
    buttons.collect()
}

#[derive(Properties, PartialEq)]
struct PredictProps {
    prediction: Prediction,
    progress: Progress,
    dispatch: Callback<ProgressAction>,
}

/// A question, the answers to choose from, and the result once the run has decided.
#[component]
fn Predict(props: &PredictProps) -> Html {
    let PredictProps { prediction, progress, dispatch } = props;
    let store = use_store();
    let decided = progress.right.as_ref();
    let answered = progress.answer.is_some();
    let until = prediction.until;
    {
        // The run continues automatically as soon as there is an answer.
        let (store, step) = (store.clone(), progress.current().clone());
        use_effect_with(answered, move |answered| {
            if *answered {
                let on = Presentation { play_to: Some(until), ..Presentation::of(&step) };
                store.send(Command::Present(on));
            }
        });
    }
    use_effect_with(decided.is_some(), |decided| {
        if let Some(result) = browser::first(".task [role=status]").filter(|_| *decided) {
            // Scroll to its end, which is above the button for the next step.
            scroll::align(&result, Edge::Bottom);
        }
    });
    let watch = |at| {
        let (store, step) = (store.clone(), progress.current().clone());
        move |_: MouseEvent| {
            let on = Presentation { at, play_to: Some(until), ..Presentation::of(&step) };
            store.send(Command::Present(on));
        }
    };
    let names = store.read(|player| player.session().names());
    let server = |place: usize| names.servers().nth(place).map(|node| names.name(node));
    let (kind, answers): (_, Vec<String>) = match &prediction.answers {
        Answers::Choices(choices) => {
            ("choices", choices.iter().map(|choice| choice.text.clone()).collect())
        }
        Answers::Server(_) => ("servers", names.servers().map(|node| names.name(node)).collect()),
    };
    let result = decided.zip(progress.verdict()).map(|(right, verdict)| {
        let named = right.iter().filter_map(|place| server(*place)).collect::<Vec<_>>().join(", ");
        match (&prediction.answers, verdict) {
            (_, true) => "Correct.".to_string(),
            (Answers::Server(_), false) => format!("Not quite: it was {named}."),
            (Answers::Choices(_), false) => "Not quite.".to_string(),
        }
    });
    html! {
        <div class="task predict" role="group" aria-label="Predict">
            <p class="kind">{"Predict"}</p>
            <p class="question">{raw(&prediction.question)}</p>
            <div class={kind} role="group" aria-label="Answers">
                for (place, text) in answers.into_iter().enumerate() {
                    <button type="button" class={classes!("choice", mark(progress, place))}
                        aria-pressed={(progress.answer == Some(place)).to_string()}
                        disabled={answered}
                        onclick={dispatch.reform(move |_| ProgressAction::Answer(place))}>
                        {text}
                    </button>
                }
            </div>
            <div role="status">
                if let Some(result) = result {
                    <p class={if progress.verdict() == Some(true) { "right" } else { "wrong" }}>
                        <strong>{result}</strong>
                    </p>
                    <p>{raw(&prediction.why)}</p>
                } else if answered {
                    <p>{"Watch the run: it decides."}</p>
                }
            </div>
            if decided.is_some() {
                <button type="button" class="small" onclick={watch(progress.current().at)}>
                    {"Watch again"}
                </button>
            } else if answered {
                <button type="button" class="small" onclick={watch(until)}>
                    {"Show the result now"}
                </button>
            }
        </div>
    }
}

/// Marks the right answers, and a wrong one that was chosen.
fn mark(progress: &Progress, place: usize) -> Option<&'static str> {
    let right = progress.right.as_ref()?.contains(&place);
    match (right, progress.answer == Some(place)) {
        (true, _) => Some("right"),
        (false, true) => Some("wrong"),
        (false, false) => None,
    }
}

#[derive(Properties, PartialEq)]
struct TryProps {
    exercise: Exercise,
    progress: Progress,
    dispatch: Callback<ProgressAction>,
}

/// A goal, with hints on request. The engine notices when it is reached.
#[component]
fn Try(props: &TryProps) -> Html {
    let TryProps { exercise, progress, dispatch } = props;
    let store = use_store();
    let begin = Command::Present(Presentation::of(progress.current()));
    let solve = {
        // The solution is a scenario of its own, which the reader watches.
        let (store, step) = (store.clone(), progress.current().clone());
        let solution = exercise.solution.join("\n");
        move |_: MouseEvent| {
            let scenario = format!("{}\n{solution}\n", step.scenario.trim_end()).into();
            let on = Presentation { scenario, play_to: Some(Time::MAX), ..Presentation::of(&step) };
            store.send(Command::Present(on));
        }
    };
    let shown = progress.hints.min(exercise.hints.len());
    html! {
        <div class="task exercise" role="group" aria-label="Exercise">
            <p class="kind">{"Try it"}</p>
            <p class="question">{raw(&exercise.goal)}</p>
            if !progress.done {
                {actions(&store, &exercise.actions)}
            }
            <div role="status">
                if progress.done {
                    <p class="right"><strong>{"Done."}</strong></p>
                    <p>{raw(&exercise.why)}</p>
                } else {
                    for hint in &exercise.hints[..shown] {
                        <p class="hint">{raw(hint)}</p>
                    }
                }
            </div>
            if !progress.done {
                <p class="more">
                    if shown < exercise.hints.len() {
                        <button type="button" class="small" id="lesson-hint"
                            onclick={dispatch.reform(|_| ProgressAction::Hint)}>
                            {"Give me a hint"}
                        </button>
                    } else {
                        <button type="button" class="small" id="lesson-solution" onclick={solve}>
                            {"Show me how"}
                        </button>
                    }
                    <button type="button" class="small" onclick={store.on(begin)}>
                        {"Start again"}
                    </button>
                </p>
            }
        </div>
    }
}
