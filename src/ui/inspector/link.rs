//! A link: both directions, each with its network conditions and its traffic.

use yew::prelude::*;

use super::{Header, actions, node_button, table};
use crate::player::choices::{choices, this_way};
use crate::player::scene::{Scene, Selection};
use crate::scenario::units::{show_delay, show_share};
use crate::sim::session::LinkSnapshot;
use crate::types::NodeId;
use crate::ui::state::store::{Store, View, use_store};

/// Properties of [`LinkDetails`].
#[derive(Properties, PartialEq)]
pub struct LinkDetailsProps {
    /// The run.
    pub view: View,
    /// One end, with the lower number.
    pub a: NodeId,
    /// The other end.
    pub b: NodeId,
}

/// The details of a link.
#[component]
pub fn LinkDetails(props: &LinkDetailsProps) -> Html {
    let LinkDetailsProps { view, a, b } = props;
    let (a, b) = (*a, *b);
    let store = use_store();
    let Some(pair) = view.link(a, b) else { return Html::default() };
    html! {
        <article class="inspect" data-inspect={format!("{}-{}", view.name(a), view.name(b))}>
            <Header kind="link">
                {node_button(&store, view, a)}{" – "}{node_button(&store, view, b)}
            </Header>
            {actions(&store, choices(view, Selection::Link(a, b)))}
            {direction(&store, view, (a, b), &pair.there)}
            {direction(&store, view, (b, a), &pair.back)}
        </article>
    }
}

fn direction(
    store: &Store,
    view: &Scene,
    (from, to): (NodeId, NodeId),
    link: &LinkSnapshot,
) -> Html {
    let conditions = &link.conditions;
    let state = match (link.cut, link.held) {
        (true, _) => "cut: messages are lost",
        (_, true) => "held: messages wait",
        _ => "open",
    };
    let order = if conditions.fifo { "as sent" } else { "any" };
    html! {
        <>
            <h3>{format!("{} → {}", view.teller.name(from), view.teller.name(to))}</h3>
            if !view.locked {
                {actions(store, this_way(view, from, to, link))}
            }
            {table([
                ("state", html! { state }),
                ("delay", html! { show_delay(conditions.delay) }),
                ("loss", html! { show_share(conditions.loss_ppm) }),
                ("duplicates", html! { show_share(conditions.duplicate_ppm) }),
                ("order", html! { order }),
                ("in flight", html! { link.in_flight }),
                ("sent", html! { link.sent }),
                ("lost", html! { link.lost }),
            ])}
        </>
    }
}
