//! The controls that lie over the stage of a run.

use std::rc::Rc;

use yew::prelude::*;

use super::roster::Roster;
use super::typing::TextFields;
use crate::draw::network::Layout;
use crate::player::passage::Sequel;
use crate::player::shell::Shell;
use crate::player::stage::Camera;
use crate::ui::components::menu::{Menu, is_offered};
use crate::ui::state::store::{View, use_store};

/// Properties of [`Overlay`].
#[derive(Properties, PartialEq)]
pub struct OverlayProps {
    /// The run.
    pub view: View,
    /// The state of the page.
    pub shell: Rc<Shell>,
    /// The positions of the nodes.
    pub layout: Layout,
    /// The part of the layout in view.
    pub camera: Camera,
    /// The index of the run, if there are two.
    pub lane: usize,
}

/// Buttons for nodes that the pictures do not show, text fields, and the open menu.
#[component]
pub fn Overlay(props: &OverlayProps) -> Html {
    let OverlayProps { view, shell, layout, camera, lane } = props;
    let active = use_store().lane() == *lane;
    let (offered, has_graph) = (is_offered(&shell.query), layout.names.servers > 0);
    // Where a lesson only asks to watch, the picture needs the room.
    let only_watches = view.passage.as_ref().is_some_and(|it| it.sequel == Sequel::None);
    html! {
        <>
            if offered && !has_graph && !only_watches {
                <Roster view={view.clone()} lane={*lane} {active}
                    open={shell.context.map(|context| context.what)} />
            }
            if offered && has_graph && active {
                <TextFields view={view.clone()} shell={shell.clone()} layout={layout.clone()}
                    camera={*camera} />
            }
            if active {
                <Menu view={view.clone()} shell={shell.clone()} {has_graph} />
            }
        </>
    }
}
