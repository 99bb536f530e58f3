//! The question before *Set up* replaces a run by a new exercise.

use interleave_exercise::starter;
use yew::prelude::*;

use crate::ui::components::button::SmallButton;
use crate::ui::state::store::{Command, Store};

/// Returns the body of the dialog, for a run of that protocol.
pub fn question(store: &Store, protocol: &str) -> Html {
    html! {
        <>
            <p>{"An exercise begins with a situation that you enter. It takes the place of this run and your actions in it."}</p>
            <div class="actions">
                if let Some(text) = starter(protocol) {
                    <SmallButton primary={true} onclick={store.on(Command::OpenExercise(text))}>
                        {"Start a new exercise"}
                    </SmallButton>
                }
                <SmallButton onclick={store.on(Command::Dialog(None))}>
                    {"Keep the current run"}
                </SmallButton>
            </div>
        </>
    }
}
