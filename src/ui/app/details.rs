//! *Details*: the switch between the simple laboratory and all of its tools.

use yew::prelude::*;

use crate::player::query::Query;
use crate::player::storage::Setting;
use crate::ui::hooks::{browser, storage};
use crate::ui::state::store::{Command, use_store};

/// The choice applies to the whole laboratory, and not to a figure in another page.
fn is_remembered(query: &Query) -> bool {
    !query.embed && !browser::is_framed()
}

/// Returns true if the reader has left *Details* open.
pub fn were_open(query: &Query) -> bool {
    is_remembered(query)
        && storage::read(|keeper| keeper.setting(Setting::Details)).as_deref() == Some("1")
}

/// Properties of [`DetailsButton`].
#[derive(Properties, PartialEq)]
pub struct DetailsButtonProps {
    /// Whether the details are shown.
    pub open: bool,
}

/// The button.
#[component]
pub fn DetailsButton(&DetailsButtonProps { open }: &DetailsButtonProps) -> Html {
    let store = use_store();
    let onclick = move |_| {
        if is_remembered(&store.query()) {
            storage::write(|keeper| keeper.set(Setting::Details, if open { "0" } else { "1" }));
        }
        store.send(Command::Details(!open));
    };
    html! {
        <button type="button" id="details" class="chip" aria-expanded={open.to_string()} {onclick}>
            {"Details"}
        </button>
    }
}
