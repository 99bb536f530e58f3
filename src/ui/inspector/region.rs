//! A region: its nodes, and how far away the other regions are.

use yew::prelude::*;

use super::{Header, actions, node_button};
use crate::player::choices::choices;
use crate::player::panes::Dialog;
use crate::player::scene::Selection;
use crate::scenario::units::show_delay;
use crate::ui::components::button::SmallButton;
use crate::ui::state::store::{Command, Store, View};

/// The details of the region with an index.
pub fn details(store: &Store, view: &View, place: usize) -> Html {
    let Some(region) = view.regions.get(place) else { return Html::default() };
    html! {
        <article class="inspect" data-inspect={region.name.clone()}>
            <Header kind="region">{&region.name}</Header>
            {actions(store, choices(view, Selection::Region(place)))}
            if !view.locked {
                <p class="row">
                    <SmallButton onclick={store.on(Command::Dialog(Some(Dialog::Regions)))}>
                        {"Change the regions…"}
                    </SmallButton>
                </p>
            }
            <table class="fields">
                <tbody>
                    <tr>
                        <th scope="row">{"nodes"}</th>
                        <td>
                            for node in &region.nodes {
                                {node_button(store, view, *node)}{" "}
                            }
                        </td>
                    </tr>
                    for other in view.regions.iter().filter(|other| *other != region) {
                        <tr>
                            <th scope="row">{format!("one way to {}", other.name)}</th>
                            <td>{show_delay(region.delay_to(other))}</td>
                        </tr>
                    }
                </tbody>
            </table>
        </article>
    }
}
