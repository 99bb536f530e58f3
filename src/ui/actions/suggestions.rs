//! Suggested actions.

use yew::prelude::*;

use crate::player::panes::Dialog;
use crate::player::suggestions::suggestions;
use crate::ui::state::store::{Command, View, use_store};

/// Further suggestions are in the dialog only.
const MAX_SUGGESTIONS: usize = 2;

/// Properties of [`Suggestions`].
#[derive(Properties, PartialEq)]
pub struct SuggestionsProps {
    /// The run.
    pub view: View,
    /// Whether the user can reach all actions. If not, only one is suggested.
    pub full: bool,
    /// What the author of the embedding page suggests instead: names and actions.
    pub chosen: Vec<(String, String)>,
}

/// The suggested actions, the most instructive first.
#[component]
pub fn Suggestions(props: &SuggestionsProps) -> Html {
    let SuggestionsProps { view, full, chosen } = props;
    let store = use_store();
    let own = store.read(|run| suggestions(view, run.session()));
    let own = own.into_iter().take(match (chosen.is_empty(), full) {
        (false, _) => 0,
        (true, true) => MAX_SUGGESTIONS,
        (true, false) => 1,
    });
    let chosen = chosen.iter().map(|(name, action)| {
        let (store, action) = (store.clone(), action.clone());
        let onclick = move |_: MouseEvent| store.try_action(&action);
        html! { <button type="button" class="chip" {onclick}>{name}</button> }
    });
    html! {
        <div class="try" role="group" aria-label="Try this">
            {for chosen}
            for choice in own {
                <button type="button" key={choice.label.clone()} title={choice.doc} class="chip"
                    onclick={store.on(choice.command)}>
                    {choice.label}
                </button>
            }
            if *full {
                <button type="button" class="chip more" id="more"
                    onclick={store.on(Command::Dialog(Some(Dialog::Act)))}>
                    {"More actions…"}
                </button>
            }
        </div>
    }
}
