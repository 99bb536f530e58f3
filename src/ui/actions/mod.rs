//! Interventions: the dialog with the actions on the whole run, and forms for exact values.

pub mod form;
pub mod partition;

use yew::prelude::*;

use super::components::button::SmallButton;
use super::components::find_button::find_button;
use super::state::store::{Command, Store, View, use_store};
use crate::player::form::{FormCommand, Subject};
use crate::player::panes::Dialog;

/// Returns a callback that closes the dialog and then sends a command.
fn close_and(store: &Store, command: Command) -> Callback<MouseEvent> {
    let store = store.clone();
    Callback::from(move |_| {
        // A form takes the place of this dialog.
        if !matches!(command, Command::Form(_)) {
            store.send(Command::Dialog(None));
        }
        store.send(command.clone());
    })
}

/// Properties of [`Actions`].
#[derive(Properties, PartialEq)]
pub struct ActionsProps {
    /// The run.
    pub view: View,
}

/// The dialog with the actions on the whole run. Nodes, links and messages have menus of their own.
#[component]
pub fn Actions(props: &ActionsProps) -> Html {
    let ActionsProps { view } = props;
    let store = use_store();
    let dialog = |dialog| store.on(Command::Dialog(Some(dialog)));
    let form = |subject| store.on(Command::Form(FormCommand::Open(subject)));
    html! {
        <>
            <section>
                <h3>{"The network"}</h3>
                <div class="actions">
                    if view.nodes.len() > 1 {
                        <SmallButton onclick={dialog(Dialog::Partition)}>
                            {"Choose the sides of a partition…"}
                        </SmallButton>
                        <SmallButton onclick={form(Subject::Sides)}>
                            {"Type the sides of a partition…"}
                        </SmallButton>
                    }
                    <SmallButton onclick={form(Subject::Network)}>
                        {"Network conditions…"}
                    </SmallButton>
                    <SmallButton onclick={dialog(Dialog::Regions)}>{"Regions…"}</SmallButton>
                </div>
            </section>
            <section>
                <h3>{"The run"}</h3>
                <div class="actions">
                    <SmallButton onclick={form(Subject::Run)}>{"Change the run…"}</SmallButton>
                    {find_button(&store)}
                    if store.read(|player| player.takes_load()) {
                        <SmallButton onclick={dialog(Dialog::Load)}>{"Measure the load…"}</SmallButton>
                        <SmallButton onclick={dialog(Dialog::BreakingPoint)}>
                            {"Find the breaking point…"}
                        </SmallButton>
                        <SmallButton onclick={dialog(Dialog::SingleFaults)}>
                            {"Try each single fault…"}
                        </SmallButton>
                        <SmallButton onclick={form(Subject::Load)}>{"Ramp or spike…"}</SmallButton>
                    }
                </div>
            </section>
            <p class="empty">
                {"To act on a node, a link or a message, click or tap it on the stage."}
            </p>
        </>
    }
}
