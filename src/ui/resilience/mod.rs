//! Goals, and the two questions about them: the breaking point, and single faults.

mod dialog;
mod goal_form;
mod goals;
mod results;
mod task;

use std::rc::Rc;

use web_sys::DedicatedWorkerGlobalScope;
use yew::prelude::*;

use self::dialog::Asking;
pub use self::goals::Goals;
use crate::on_demand::{Part, part};
use crate::player::panes::Dialog;
use crate::player::shell::Shell;
use crate::ui::components::button::SmallButton;
use crate::ui::components::loading::{Need, use_part};
use crate::ui::hooks::worker::{self, Task};
use crate::ui::state::store::{Command, View, use_store};
use interleave_analysis::resilience::{Question, Request};

/// The code of the questions, which few visits need.
#[derive(Clone, Copy)]
struct Functions {
    render: fn(View, Question) -> Html,
    serve: fn(DedicatedWorkerGlobalScope),
}

static PART: Part<Functions> = part!(
    resilience,
    Functions,
    Functions {
        render: |view, question| html! { <Asking key={question as usize} {view} {question} /> },
        serve: worker::serve::<Request>,
    }
);

/// Returns true if a worker was started for a question.
pub fn is_question(scope: &DedicatedWorkerGlobalScope) -> bool {
    scope.name().starts_with(Request::NAME)
}

/// Answers the question in a worker.
pub async fn serve(scope: DedicatedWorkerGlobalScope) {
    PART.load().await;
    match PART.get() {
        Some(functions) => (functions.serve)(scope),
        // The page then does the work itself.
        None => drop(scope.post_message(&"".into())),
    }
}

/// The buttons that ask the questions.
#[component]
pub fn Questions() -> Html {
    let store = use_store();
    let ask = |dialog| store.on(Command::Dialog(Some(dialog)));
    html! {
        <>
            <SmallButton id="ask-breaking-point" onclick={ask(Dialog::BreakingPoint)}>
                {"Find the breaking point"}
            </SmallButton>
            <SmallButton id="ask-single-faults" onclick={ask(Dialog::SingleFaults)}>
                {"Try each single fault"}
            </SmallButton>
        </>
    }
}

/// Properties of [`Answer`].
#[derive(Properties, PartialEq)]
pub struct AnswerProps {
    /// The run.
    pub view: View,
    /// The state of the page.
    pub shell: Rc<Shell>,
    /// What is asked.
    pub question: Question,
}

/// The contents of a question's dialog, once they are loaded.
#[component]
pub fn Answer(props: &AnswerProps) -> Html {
    let store = use_store();
    let is_loading = use_part(&store, &props.shell, &PART, Need::Now);
    match PART.get() {
        Some(functions) => (functions.render)(props.view.clone(), props.question),
        None if is_loading => html! { <p class="doc" role="status">{"Loading…"}</p> },
        None => html! { <p role="alert">{"Could not load this part of the page."}</p> },
    }
}
