//! The examples from which users start their own code.

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::protocols::{Listing, WORKLOADS};
use crate::ui::components::loading::FAILED;
use crate::ui::state::store::{Command, Store};

const TITLE: &str = "Your own code";
const ABOUT: &str = "Write a protocol in JavaScript, and let the simulator try to break it. \
    A Maelstrom solution in Go or Rust runs too: drop its .wasm file onto the page.";

/// The section of those whose description fits the search.
pub fn section(store: &Store, fits: impl Fn(&str) -> bool) -> Option<Html> {
    let is_found = |it: &&Listing| fits(&format!("{TITLE} JavaScript {} {}", it.title, it.summary));
    let found = Vec::from_iter(WORKLOADS.iter().filter(is_found));
    let onclick = |listing| {
        let store = store.clone();
        move |_| spawn_local(open(store.clone(), listing))
    };
    (!found.is_empty()).then(|| {
        html! {
            <section key="code" aria-label={TITLE}>
                <header><h3>{TITLE}</h3></header>
                <p>{ABOUT}</p>
                <ul class="library">
                    for listing in found {
                        <li>
                            <button type="button" onclick={onclick(listing)}>
                                <span class="title">{listing.title}</span>
                                <span class="about">{listing.summary}</span>
                            </button>
                        </li>
                    }
                </ul>
            </section>
        }
    })
}

/// Opens an example, which comes with its engine.
async fn open(store: Store, listing: &'static Listing) {
    let load_id = store.next_load_id();
    store.send(Command::Dialog(None));
    store.send(Command::Notify("Loading the JavaScript interpreter…".to_string(), false));
    listing.load().await;
    if store.is_latest_load(load_id) {
        store.send(match listing.entry().and_then(|entry| entry.workload) {
            Some(workload) => Command::OpenText(workload.example.to_string()),
            None => Command::Notify(FAILED.to_string(), true),
        });
    }
}
