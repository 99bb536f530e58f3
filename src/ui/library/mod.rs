//! The library: the scenarios that come with the page, grouped by protocol, and recorded logs.

mod workloads;

use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use super::components::button::SmallButton;
use super::hooks::browser;
use super::state::store::{Command, use_store};
use crate::formats::recorded::{RECORDED, Recorded};
use crate::player::panes::Dialog;
use crate::protocols::{LISTINGS, Listing};
use crate::scenario::VERSION;
use crate::scenario::design::EMPTY;
use crate::scenario::free_play;
use crate::scenario::library::{self, LibraryEntry, Summary};

fn all_rows() -> Vec<Rc<Summary>> {
    library::all().iter().filter_map(LibraryEntry::summary).map(Rc::new).collect()
}

/// Returns whether `text` contains every word of `search`.
fn fits(search: &str, text: &str) -> bool {
    let text = text.to_ascii_lowercase();
    search.to_ascii_lowercase().split_whitespace().all(|word| text.contains(word))
}

/// Properties of [`Library`].
#[derive(Properties, PartialEq)]
pub struct LibraryProps {
    /// Whether logs of other systems can be opened as well.
    pub edit: bool,
    /// Opens a recorded log.
    pub on_log: Callback<&'static Recorded>,
}

/// The dialog.
#[component]
pub fn Library(props: &LibraryProps) -> Html {
    let search = use_state(String::new);
    // The index in the catalog of the only protocol that is listed.
    let only = use_state(|| None::<usize>);
    let rows = use_memo((), |()| all_rows());
    let listed = LISTINGS.iter().enumerate();
    let listed = listed.filter(|(place, _)| only.is_none_or(|only| only == *place));
    let mut groups: Vec<(&Listing, Vec<Rc<Summary>>)> = listed
        .filter_map(|(_, listing)| Some((listing, fitting(&rows, &search, listing)?)))
        .collect();
    let store = use_store();
    if let Some(own) = groups.iter().position(|(listing, _)| listing.id == store.scene().info.id) {
        groups[..=own].rotate_right(1);
    }
    let workloads = workloads::section(&store, |text| only.is_none() && fits(&search, text));
    let count = match groups.iter().map(|(_, rows)| rows.len()).sum() {
        0 if workloads.is_some() => "Only your own code matches.".to_string(),
        0 => "No scenario matches.".to_string(),
        1 => "One scenario.".to_string(),
        more => format!("{more} scenarios."),
    };
    let on_search = {
        let search = search.setter();
        move |event: InputEvent| {
            search.set(event.target_unchecked_into::<HtmlInputElement>().value());
        }
    };
    let on_only = {
        let only = only.setter();
        move |event: Event| {
            only.set(event.target_unchecked_into::<HtmlSelectElement>().value().parse().ok());
        }
    };
    html! {
        <>
            <div class="ask finder">
                <label>
                    {"Search"}
                    <input type="search" id="library-search" autocomplete="off"
                        value={(*search).clone()} oninput={on_search} onkeydown={on_arrow_key} />
                </label>
                <label>
                    {"Protocol"}
                    <select id="library-only" onchange={on_only}>
                        <option value="" selected={only.is_none()}>{"All"}</option>
                        for (place, listing) in LISTINGS.iter().enumerate() {
                            <option value={place.to_string()} selected={*only == Some(place)}>
                                {listing.title}
                            </option>
                        }
                    </select>
                </label>
                <span class="doc" role="status">{count}</span>
            </div>
            <div class="actions" role="group" aria-label="Free play">
                <b>{"Free play"}</b>
                for play in &free_play::ALL {
                    <SmallButton onclick={store.on(Command::OpenText(play.text.to_string()))}>
                        {play.subject}
                    </SmallButton>
                }
            </div>
            <div class="shelves" onkeydown={on_arrow_key}>
                for (listing, rows) in groups {
                    <Group key={listing.id} id={listing.id} {rows} />
                }
                {workloads}
                if only.is_none() && props.edit {
                    <Logs key="logs" search={(*search).clone()} on_log={props.on_log.clone()} />
                }
            </div>
        </>
    }
}

/// Returns the scenarios of a protocol that match the search. `None` if neither they nor the
/// protocol match.
fn fitting(rows: &[Rc<Summary>], search: &str, listing: &Listing) -> Option<Vec<Rc<Summary>>> {
    let protocol = format!("{} {} {}", listing.title, listing.family.title(), listing.summary);
    let fit = |row: &&Rc<Summary>| {
        let text = format!("{protocol} {} {} {}", row.title, row.about, row.id);
        row.protocol == listing.id && fits(search, &text)
    };
    let found: Vec<_> = rows.iter().filter(fit).cloned().collect();
    (!found.is_empty() || fits(search, &protocol)).then_some(found)
}

#[derive(Properties, PartialEq)]
struct GroupProps {
    id: &'static str,
    rows: Vec<Rc<Summary>>,
}

/// A protocol with its scenarios.
#[component]
fn Group(props: &GroupProps) -> Html {
    let GroupProps { id, rows } = props;
    let store = use_store();
    let Some(listing) = crate::protocols::listing(id) else { return Html::default() };
    let current = store.read(|player| player.source().scenario.library);
    let open_empty = {
        let store = store.clone();
        move |_| store.send(Command::OpenText(empty_text(listing)))
    };
    html! {
        <section data-protocol={listing.id} aria-label={listing.title}>
            <header>
                <h3>{listing.title}</h3>
                <span class="detail">{listing.family.title()}</span>
                <SmallButton label={format!("Empty scenario of {}", listing.title)}
                    title="The protocol with its defaults, a new seed and no interventions"
                    onclick={open_empty}>
                    {"Empty scenario"}
                </SmallButton>
            </header>
            <p>{listing.summary}</p>
            <p class="doc">{listing.reference}</p>
            <ul class="library">
                for row in rows {
                    <li key={row.id}>
                        <button type="button" data-scenario={row.id}
                            aria-current={(current == Some(row.id)).to_string()}
                            onclick={store.on(Command::OpenLibrary(row.id.to_string()))}>
                            <span class="title">
                                {&row.title}
                                if row.flawed {
                                    <span class="detail">{"broken on purpose"}</span>
                                }
                            </span>
                            <span class="about">{&row.about}</span>
                        </button>
                    </li>
                }
            </ul>
        </section>
    }
}

#[derive(Properties, PartialEq)]
struct LogsProps {
    search: String,
    on_log: Callback<&'static Recorded>,
}

/// Recorded logs of other systems, and a button to open another log.
#[component]
fn Logs(props: &LogsProps) -> Html {
    const ABOUT: &str = "Logs with vector clocks (ShiViz, GoVector) as space-time diagrams";
    let store = use_store();
    let fitting: Vec<_> = RECORDED
        .iter()
        .filter(|log| fits(&props.search, &format!("{ABOUT} {} {}", log.title, log.about)))
        .collect();
    if fitting.is_empty() {
        return Html::default();
    }
    let open = |log| props.on_log.reform(move |_| log);
    html! {
        <section aria-label="Logs of other systems">
            <header>
                <h3>{"Logs of other systems"}</h3>
                <SmallButton id="open-log" onclick={store.on(Command::Dialog(Some(Dialog::Import)))}>
                    {"Open a log…"}
                </SmallButton>
            </header>
            <p>{ABOUT}{"."}</p>
            <ul class="library">
                for log in fitting {
                    <li>
                        <button type="button" onclick={open(log)}>
                            <span class="title">{log.title}</span>
                            <span class="about">{log.about}</span>
                        </button>
                    </li>
                }
            </ul>
        </section>
    }
}

/// Returns a scenario of the protocol with its defaults and a random seed.
fn empty_text(listing: &Listing) -> String {
    let seed = getrandom::u32().unwrap_or(1) % 9_999 + 1;
    if listing.is_composed {
        let untitled = EMPTY.split_inclusive('\n').filter(|line| !line.starts_with("title"));
        return format!("{}seed {seed}\n", String::from_iter(untitled));
    }
    let clients = match listing.clients.max {
        0 => String::new(),
        _ => format!(" clients={}", listing.clients.default),
    };
    // Servers may have to find each other first.
    let load = match listing.first_rate {
        0 => String::new(),
        rate => format!("at 300ms load {rate}/s\n"),
    };
    format!(
        "interleave {VERSION}\n{} nodes={}{clients}\nseed {seed}\n{load}",
        listing.id, listing.servers.default
    )
}

/// Moves the focus through the scenarios with the arrow keys. The search field is above the first one.
fn on_arrow_key(event: KeyboardEvent) {
    let Some(document) = browser::document() else { return };
    let Ok(list) = document.query_selector_all(".library button") else { return };
    let count = list.length();
    let element = |at| list.get(at).and_then(|node| node.dyn_into::<Element>().ok());
    let focused = event.target_dyn_into::<Element>();
    let here = (0..count).find(|at| element(*at) == focused);
    let next = match (event.key().as_str(), here) {
        ("ArrowDown", Some(at)) => at + 1,
        ("ArrowDown", None) => 0,
        ("ArrowUp", Some(0)) => return browser::focus("library-search"),
        ("ArrowUp", Some(at)) => at - 1,
        ("Home", Some(_)) => 0,
        ("End", Some(_)) => count - 1,
        _ => return,
    };
    if let Some(next) = element(next) {
        event.prevent_default();
        browser::focus_element(&next);
    }
}
