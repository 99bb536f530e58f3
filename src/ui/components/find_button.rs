//! The way to a counterexample.

use yew::prelude::*;

use super::button::SmallButton;
use crate::player::panes::{Dialog, Tab};
use crate::ui::hooks::browser;
use crate::ui::state::store::{Command, Store};

/// A button that opens the search. The user's code cannot be searched, so there it leads to the editor.
pub fn find_button(store: &Store) -> Html {
    let shell = store.page();
    let to_editor = {
        let store = store.clone();
        move |_| {
            store.send(Command::Dialog(None));
            store.send(Command::Tab(Tab::Code));
            browser::later(0.0, || browser::focus("code-break"));
        }
    };
    html! {
        if shell.coded == 0 {
            <SmallButton onclick={store.on(Command::Dialog(Some(Dialog::Find)))}>
                {"Find a counterexample…"}
            </SmallButton>
        } else if shell.tabs().contains(&Tab::Code) {
            <SmallButton onclick={to_editor}>{"Try to break the code…"}</SmallButton>
        }
    }
}
