//! The nodes and messages as a row of buttons, under a stage whose pictures do not show them.

use web_sys::Element;
use yew::prelude::*;

use crate::player::scene::Selection;
use crate::ui::components::menu;
use crate::ui::state::store::{Command, View, use_store};

/// The number of messages that have a button.
const MESSAGES_MAX: usize = 6;

/// Properties of [`Roster`].
#[derive(Properties, PartialEq)]
pub struct RosterProps {
    /// The run.
    pub view: View,
    /// The index of the run, if there are two.
    pub lane: usize,
    /// True for the selected run.
    pub active: bool,
    /// The subject of the open menu.
    pub open: Option<Selection>,
}

/// A button for each node, for each region and, while the run is paused, for each message. It opens their actions.
#[component]
pub fn Roster(props: &RosterProps) -> Html {
    let RosterProps { view, lane, active, open } = props;
    let store = use_store();
    let cast = &view.cast;
    let button = |what: Selection, key: String, class: &'static str, text: String| {
        let (store, lane) = (store.clone(), *lane);
        let onclick = move |event: MouseEvent| {
            store.send(Command::SelectLane(lane));
            let button: Element = event.target_unchecked_into();
            menu::open_at(&store, what, &button, menu::takes_focus(&event));
        };
        html! {
            <button type="button" key={key.clone()} id={active.then_some(key)} {class}
                aria-expanded={(*active && *open == Some(what)).to_string()}
                aria-haspopup="menu" aria-label={format!("{text}: actions")} {onclick}>
                {text}
            </button>
        }
    };
    let nodes = view.names.clients().chain(view.names.servers()).map(|node| {
        let class = if view.node(node).is_some_and(|it| it.up) { "" } else { "down" };
        let (id, name) = (format!("focus-{}", view.name(node)), cast.name(node).to_string());
        button(Selection::Node(node), id, class, name)
    });
    let regions = view.regions.iter().enumerate().map(|(place, region)| {
        button(Selection::Region(place), format!("region-{place}"), "", region.name.clone())
    });
    let flights = view.flights.iter().take(if view.playing { 0 } else { MESSAGES_MAX });
    let messages = flights.map(|flight| {
        let (from, to) = (cast.name(flight.name.from), cast.name(flight.to));
        let id = format!("message-{}", flight.name.text(view.names));
        button(Selection::Message(flight.name), id, "flight", format!("{from} → {to}"))
    });
    html! {
        <div class="roster" role="group" aria-label="Nodes and messages">
            {for nodes.chain(regions).chain(messages)}
        </div>
    }
}
