//! The way from a message to the user's code.

use yew::prelude::*;

use crate::player::panes::Tab;
use crate::player::scene::Selection;
use crate::types::MessageName;
use crate::ui::hooks::browser;
use crate::ui::state::store::{Command, Store};

/// A button that shows the line which has sent a message, if the page has that line.
pub fn source_line(store: &Store, message: MessageName, class: &'static str) -> Option<Html> {
    let line = store.read(|run| run.session().source_line(message))?;
    let has_editor = store.page().tabs().contains(&Tab::Code);
    let store = store.clone();
    let onclick = move |_| {
        store.send(Command::Tab(Tab::Code));
        store.send(Command::Select(Some(Selection::Message(message))));
        browser::focus("tab-code");
    };
    has_editor.then(|| {
        html! {
            <button type="button" {class} title="Show the code that sent this message" {onclick}>
                {format!("line {line}")}
            </button>
        }
    })
}
