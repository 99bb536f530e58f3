//! The verbs under the stage.

use yew::prelude::*;

use crate::ui::state::store::{Command, View, use_store};

/// Properties of [`Verbs`].
#[derive(Properties, PartialEq)]
pub struct VerbsProps {
    /// The run.
    pub view: View,
}

/// A button for each verb. One that has nothing to do keeps its place and the focus.
#[component]
pub fn Verbs(_: &VerbsProps) -> Html {
    let store = use_store();
    let verbs = store.read(|run| run.verbs());
    html! {
        <div class="verbs" role="group" aria-label="Try this">
            for (index, verb) in verbs.into_iter().enumerate() {
                <button type="button" title={verb.doc} onclick={store.on(Command::Verb(index))}
                    aria-disabled={verb.action.is_none().then_some("true")}>
                    {verb.label}<span>{" "}{verb.object}</span>
                </button>
            }
        </div>
    }
}
