//! The form with which a client sends an operation of its service.

use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use crate::sim::action::Action;
use crate::types::NodeId;
use crate::ui::state::store::{Command, View, use_store};

/// The initial values of an operation's fields.
const EXAMPLES: [&str; 2] = ["x", "1"];

/// Properties of [`Request`].
#[derive(Properties, PartialEq)]
pub struct RequestProps {
    /// The run.
    pub view: View,
}

/// A client, an operation, and its arguments.
#[component]
pub fn Request(props: &RequestProps) -> Html {
    let RequestProps { view } = props;
    let store = use_store();
    let ops = view.service.ops;
    let client = use_state(|| view.names.servers);
    // An operation with two arguments most likely writes something.
    let op = use_state(|| ops.iter().position(|op| op.args.len() == 2).unwrap_or(0));
    let args = use_state(|| EXAMPLES.map(str::to_string).to_vec());
    let Some(chosen) = ops.get(*op) else { return Html::default() };
    let choose_client = {
        let client = client.setter();
        move |event: Event| {
            let list: HtmlSelectElement = event.target_unchecked_into();
            client.set(list.value().parse().unwrap_or_default());
        }
    };
    let choose_op = {
        let op = op.setter();
        move |event: Event| {
            let list: HtmlSelectElement = event.target_unchecked_into();
            op.set(list.value().parse().unwrap_or_default());
        }
    };
    let fill = |place: usize| {
        let args = args.clone();
        move |event: InputEvent| {
            let mut words = (*args).clone();
            words.resize(words.len().max(place + 1), String::new());
            words[place] = event.target_unchecked_into::<HtmlInputElement>().value();
            args.set(words);
        }
    };
    let value = |place: usize| args.get(place).cloned().unwrap_or_default();
    let onsubmit = {
        let (store, client) = (store.clone(), NodeId(*client));
        let words = (0..chosen.args.len()).map(value);
        let op: Vec<String> = std::iter::once(chosen.name.to_string()).chain(words).collect();
        move |event: SubmitEvent| {
            event.prevent_default();
            store.send(Command::Dialog(None));
            store.send(Command::Act(Action::Request { client, op: op.clone() }));
        }
    };
    html! {
        <>
            <form class="ask" {onsubmit}>
                <label>
                    {"who"}
                    <select onchange={choose_client}>
                        for node in view.names.clients() {
                            <option value={node.0.to_string()} selected={node.0 == *client}>
                                {view.name(node)}
                            </option>
                        }
                    </select>
                </label>
                <label>
                    {"what"}
                    <select id="ask-op" onchange={choose_op}>
                        for (place, known) in ops.iter().enumerate() {
                            <option value={place.to_string()} selected={place == *op}>
                                {known.name}
                            </option>
                        }
                    </select>
                </label>
                <span class="args">
                    for (place, arg) in chosen.args.iter().enumerate() {
                        <label>
                            {*arg}
                            <input type="text" required={true} maxlength="60" size="6"
                                autocomplete="off" pattern="[^\\s]+" title="A word without spaces"
                                value={value(place)} oninput={fill(place)} />
                        </label>
                    }
                </span>
                <button type="submit" class="small primary">{"Send"}</button>
            </form>
            <p class="doc">{chosen.doc}</p>
        </>
    }
}
