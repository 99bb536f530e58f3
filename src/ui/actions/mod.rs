//! Interventions: suggested actions, the dialog with all of them, and forms for exact values.

pub mod form;
pub mod partition;
mod request;
pub mod suggestions;

use yew::prelude::*;

use self::request::Request;
use super::components::button::SmallButton;
use super::state::choices::{Choice, choices, suggestions};
use super::state::form::{FormCommand, Subject};
use super::state::panes::Dialog;
use super::state::scene::Selection;
use super::state::store::{Command, Store, View, use_store};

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

/// The dialog with everything that can be done to the run.
#[component]
pub fn Actions(props: &ActionsProps) -> Html {
    let ActionsProps { view } = props;
    let store = use_store();
    let button = |choice: Choice, node: &str| {
        let label = (!node.is_empty()).then(|| format!("{} {node}", choice.label));
        html! {
            <SmallButton title={choice.doc} label={label.map(AttrValue::from)}
                onclick={close_and(&store, choice.command)}>
                {choice.label}
            </SmallButton>
        }
    };
    let form = |subject| store.on(Command::Form(FormCommand::Open(subject)));
    // Client requests have their own form.
    let is_request = |choice: &Choice| {
        matches!(choice.command, Command::Form(FormCommand::Open(Subject::Request(..))))
    };
    let of_node = |node| {
        let choices = choices(view, Selection::Node(node)).into_iter();
        choices.filter(|choice| !is_request(choice))
    };
    let asks = view.names.clients > 0 && !view.service.ops.is_empty();
    html! {
        <>
            <section>
                <h3>{"Now"}</h3>
                <div class="actions">
                    for choice in suggestions(view) {
                        {button(choice, "")}
                    }
                    <SmallButton onclick={store.on(Command::Dialog(Some(Dialog::Partition)))}>
                        {"Choose the sides of a partition…"}
                    </SmallButton>
                    <SmallButton onclick={form(Subject::Run)}>{"Change the run…"}</SmallButton>
                    <SmallButton onclick={store.on(Command::Dialog(Some(Dialog::Find)))}>
                        {"Find a counterexample…"}
                    </SmallButton>
                    <SmallButton onclick={form(Subject::Network)}>
                        {"Network conditions…"}
                    </SmallButton>
                    <SmallButton onclick={form(Subject::Sides)}>
                        {"Type the sides of a partition…"}
                    </SmallButton>
                </div>
            </section>
            if asks {
                <section>
                    <h3>{"A client asks"}</h3>
                    <Request view={view.clone()} />
                </section>
            }
            <section>
                <h3>{"Nodes"}</h3>
                <table class="act-nodes">
                    <tbody>
                        for snapshot in &view.nodes {
                            <tr key={snapshot.name.clone()}>
                                <th scope="row">{&snapshot.name}</th>
                                <td class="actions">
                                    for choice in of_node(snapshot.id) {
                                        {button(choice, &snapshot.name)}
                                    }
                                </td>
                            </tr>
                        }
                    </tbody>
                </table>
            </section>
            <p class="empty">
                {"Links and messages: select them on the stage, or with the keys L and M."}
            </p>
        </>
    }
}
