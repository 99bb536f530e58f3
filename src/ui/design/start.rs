//! The dialog *New*: an empty design, or one of the library as a starting point.

use yew::prelude::*;

use super::last;
use crate::player::design::EMPTY;
use crate::scenario::library;
use crate::ui::state::store::{Command, use_store};

/// The beginning of the ids of the library's starting points.
const STARTERS: &str = "design-start-";

/// The list of starting points.
#[component]
pub fn Start() -> Html {
    let store = use_store();
    let choice = |title: String, about: String, command: Command| {
        html! {
            <li>
                <button type="button" onclick={store.on(command)}>
                    <b>{title}</b>
                    <span>{about}</span>
                </button>
            </li>
        }
    };
    let about =
        "Only the users. Add balancers, services, caches, databases and queues, and connect them.";
    let starters = library::all().iter().filter(|entry| entry.id.starts_with(STARTERS));
    let starters = starters.filter_map(library::LibraryEntry::summary);
    html! {
        <>
            <style>{include_str!("start.css")}</style>
            <ul class="design-starts">
                {choice("Empty design".into(), about.into(), Command::OpenText(EMPTY.into()))}
                if let Some(text) = last::text() {
                    {choice("Your last design".into(), "As you left it in this browser.".into(),
                        Command::OpenText(text))}
                }
                for it in starters {
                    {choice(it.title, it.about, Command::OpenLibrary(it.id.into()))}
                }
            </ul>
        </>
    }
}
