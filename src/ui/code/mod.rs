//! The editor of the user's code, with *Run* and *Try to break it*. The laboratory has it behind a tab,
//! and a lesson beside its stage.
//!
//! The code that runs is part of the scenario's text, so undo, links and the address need nothing from
//! here. What the user types is a draft until it runs.

mod assignment;
mod trial;
mod workbench;

mod editor;
mod output;
mod report;
mod versions;

mod panel;

use std::rc::Rc;

use web_sys::DedicatedWorkerGlobalScope;
use yew::prelude::*;

pub use self::assignment::{Assignment, Mode};
use self::panel::Panel;
use self::trial::Job;
use crate::on_demand::{Part, part};
use crate::player::shell::Shell;
use crate::ui::components::loading::{Need, use_part};
use crate::ui::hooks::worker::{self, Task};
use crate::ui::state::store::{View, use_store};

/// Only a run with code needs these, so they are in a file of their own.
#[derive(Clone, Copy)]
struct Functions {
    render: fn(&CodeProps) -> Html,
    serve: fn(DedicatedWorkerGlobalScope),
}

static PART: Part<Functions> =
    part!(code, Functions, Functions { render, serve: worker::serve::<Job> });

/// Properties of [`Code`].
#[derive(Properties, PartialEq)]
pub struct CodeProps {
    /// The run.
    pub view: View,
    /// The state of the page.
    pub shell: Rc<Shell>,
    /// What the reader may do, unless the page is read-only.
    pub mode: Mode,
}

/// The editor and its results, once they are loaded.
#[component]
pub fn Code(props: &CodeProps) -> Html {
    let store = use_store();
    let is_loading = use_part(&store, &props.shell, &PART, Need::Now);
    match PART.get() {
        Some(functions) => (functions.render)(props),
        None if is_loading => html! { <p class="doc" data-loading="">{"Loading the editor…"}</p> },
        None => html! { <p class="doc">{"Could not load the editor."}</p> },
    }
}

/// Returns true if a worker was started to break some code.
pub fn is_trial(scope: &DedicatedWorkerGlobalScope) -> bool {
    scope.name().starts_with(Job::NAME)
}

/// Tries to break the code in a worker.
pub async fn serve(scope: DedicatedWorkerGlobalScope) {
    PART.load().await;
    match PART.get() {
        Some(functions) => (functions.serve)(scope),
        // The page then does the work itself.
        None => drop(scope.post_message(&"".into())),
    }
}

fn render(CodeProps { view, shell, mode }: &CodeProps) -> Html {
    let mode = if view.locked { Mode::Read } else { mode.clone() };
    html! {
        <>
            <style>{include_str!("layout.css")}{include_str!("panel.css")}</style>
            <Panel view={view.clone()} selection={shell.selection} {mode} />
        </>
    }
}
