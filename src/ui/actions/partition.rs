//! The dialog in which the sides of a partition are chosen.

use yew::prelude::*;

use super::close_and;
use crate::player::form::{FormCommand, Subject};
use crate::player::panes::Dialog;
use crate::sim::action::{Action, Direction, Target};
use crate::types::{NodeId, NodeNames};
use crate::ui::components::button::SmallButton;
use crate::ui::state::store::{Command, use_store};

/// Properties of [`Partition`].
#[derive(Properties, PartialEq)]
pub struct PartitionProps {
    /// The nodes of the run.
    pub names: NodeNames,
}

/// One check box for each server: it stands on the first side or on the second. With a single server,
/// the clients have check boxes too.
#[component]
pub fn Partition(props: &PartitionProps) -> Html {
    let PartitionProps { names } = props;
    let store = use_store();
    let nodes = || names.all().filter(|node| names.servers == 1 || !names.is_client(*node));
    let cast = &store.scene().cast;
    let first = use_state(|| (0..(names.servers / 2).max(1)).map(NodeId).collect::<Vec<_>>());
    let (inside, outside): (Vec<NodeId>, Vec<NodeId>) =
        nodes().partition(|node| first.contains(node));
    let disabled = inside.is_empty() || outside.is_empty();
    let targets = |side: &[NodeId]| side.iter().copied().map(Target::Node).collect::<Vec<_>>();
    let cut = Command::Act(Action::Partition(vec![targets(&inside), targets(&outside)]));
    let pairs = inside.iter().flat_map(|one| outside.iter().map(move |other| (*one, *other)));
    let hold = Command::ActAll(
        pairs
            .map(|(a, b)| Action::Hold(Target::Node(a), Target::Node(b), Direction::BothWays))
            .collect(),
    );
    let toggle = |node: NodeId| {
        let first = first.clone();
        move |_: Event| {
            let mut side = (*first).clone();
            match side.iter().position(|other| *other == node) {
                Some(place) => drop(side.remove(place)),
                None => side.push(node),
            }
            first.set(side);
        }
    };
    html! {
        <>
            <fieldset class="sides">
                <legend>{"Nodes on the first side; the others are on the second"}</legend>
                for node in nodes() {
                    <label>
                        <input type="checkbox" checked={first.contains(&node)}
                            onchange={toggle(node)} />
                        {cast.name(node).to_string()}
                    </label>
                }
            </fieldset>
            <p class="doc">
                {format!("{} and {}: ", inside.len(), outside.len())}
                {"messages reach only nodes on the same side until the network heals."}
            </p>
            <div class="actions">
                <SmallButton primary={true} {disabled} onclick={close_and(&store, cut)}>
                    {"Partition"}
                </SmallButton>
                <SmallButton {disabled} onclick={close_and(&store, hold)}
                    title="Messages between the sides wait until the network heals.">
                    {"Hold between the sides"}
                </SmallButton>
                <SmallButton onclick={store.on(Command::Form(FormCommand::Open(Subject::Sides)))}>
                    {"Type the sides of a partition…"}
                </SmallButton>
                <SmallButton onclick={store.on(Command::Dialog(Some(Dialog::Act)))}>
                    {"Back"}
                </SmallButton>
            </div>
        </>
    }
}
