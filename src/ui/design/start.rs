//! The dialog *New*: an empty design, one of the library as a starting point, or one of the user's.

use yew::prelude::*;

use crate::player::design::EMPTY;
use crate::player::storage::{Document, Kind};
use crate::scenario::library;
use crate::ui::hooks::{browser, storage};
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
    let (own, update) = (own_designs(), use_force_update());
    let has_own = !own.is_empty();
    let delete = move |_| {
        let update = update.clone();
        storage::make_room(|_| own_designs(), Callback::from(move |()| update.force_update()));
    };
    html! {
        <>
            <style>{include_str!("start.css")}</style>
            <ul class="design-starts">
                {choice("Empty design".into(), about.into(), Command::OpenText(EMPTY.into()))}
                for design in own {
                    {choice(design.title.clone(), format!("Your design, {}.", storage::age(&design)),
                        Command::OpenText(design.text))}
                }
                for it in starters {
                    {choice(it.title, it.about, Command::OpenLibrary(it.id.into()))}
                }
            </ul>
            if has_own {
                <div class="actions">
                    <button type="button" class="link" onclick={delete}>{"Delete designs…"}</button>
                </div>
            }
        </>
    }
}

/// The designs that the user has edited, the latest first. A frame belongs to its host, and has none.
pub fn own_designs() -> Vec<Document> {
    match browser::is_framed() {
        true => Vec::new(),
        false => storage::read(|keeper| keeper.documents(&Kind::Design)),
    }
}
