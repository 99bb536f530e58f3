//! The filter of the list: by text, node and kind, with buttons for the previous and next match.

use yew::prelude::*;

use super::input;
use crate::player::analysis::{Filter, Request};
use crate::player::describe;
use crate::sim::navigate::Kind;
use crate::ui::components::button::IconButton;
use crate::ui::state::store::{Command, Store, View, use_store};

/// Properties of [`FilterBar`].
#[derive(Properties, PartialEq)]
pub struct FilterBarProps {
    /// The run.
    pub view: View,
    /// The filter.
    pub filter: Filter,
    /// The number of matches so far.
    pub found: usize,
    /// The number of events searched so far.
    pub searched: u64,
}

/// The filter. While it excludes events, it also shows the number of matches.
#[component]
pub fn FilterBar(props: &FilterBarProps) -> Html {
    let FilterBarProps { view, filter, .. } = props;
    let store = use_store();
    let oninput = use_callback(store.clone(), |event, store| input::on_text(store, &event));
    let onkeydown = use_callback(store.clone(), |event, store| input::on_key(store, &event));
    let on_node = use_callback(store.clone(), |event, store| input::on_node(store, &event));
    let on_kind = use_callback(store.clone(), |event, store| input::on_kind(store, &event));
    let option = |kind: Kind| {
        html! {
            <option selected={kind == filter.kind}>{describe::kind(kind, view.info)}</option>
        }
    };
    html! {
        <div class="event-filter" role="search" aria-label="Filter events">
            <input type="search" id="find-text" aria-label="Text" placeholder="Search events"
                value={filter.text.clone()} {oninput} {onkeydown} />
            <select id="find-node" aria-label="Node" onchange={on_node}>
                <option selected={filter.node.is_none()}>{"All nodes"}</option>
                for node in view.names.all() {
                    <option selected={filter.node == Some(node)}>{view.teller.name(node)}</option>
                }
            </select>
            <select id="find-kind" aria-label="Kind" onchange={on_kind}>
                {option(Kind::Any)}
                for (label, kinds) in input::kinds(view) {
                    <optgroup {label}>
                        for kind in kinds {
                            {option(kind)}
                        }
                    </optgroup>
                }
            </select>
            if filter.on() {
                {matches(&store, props)}
            }
        </div>
    }
}

/// The number of matches, the progress of the search, and buttons for the next and previous match.
fn matches(store: &Store, props: &FilterBarProps) -> Html {
    let FilterBarProps { view, found, searched, .. } = props;
    let searched = (*searched).min(view.head);
    let (before, after) = input::neighbours(store, view.step);
    let go = |step: Option<u64>| store.on(Command::Seek(step.unwrap_or(view.step)));
    html! {
        <div class="matches">
            <span id="matches">{format!("{found} of {searched}")}</span>
            if searched < view.head && !view.playing {
                <progress aria-label="Search progress" max={view.head.to_string()}
                    value={searched.to_string()} />
            }
            <IconButton icon="up" label="Previous match" disabled={before.is_none()}
                onclick={go(before)} />
            <IconButton icon="down" label="Next match" disabled={after.is_none()}
                onclick={go(after)} />
            <button type="button" class="link"
                onclick={store.on(Command::Analysis(Request::Filter(Filter::default())))}>
                {"Show all"}
            </button>
        </div>
    }
}
