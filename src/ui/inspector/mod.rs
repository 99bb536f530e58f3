//! The inspector: everything about the selected node, link or message, why an event happened, or an
//! overview if nothing is selected.

mod link;
mod message;
mod node;
mod overview;
mod region;
mod why;

use std::rc::Rc;

use yew::prelude::*;

use crate::player::analysis::Why;
use crate::player::choices::Choice;
use crate::player::describe;
use crate::player::scene::{Scene, Selection};
use crate::types::NodeId;
use crate::ui::components::button::IconButton;
use crate::ui::components::icons::DurableMark;
use crate::ui::state::store::{Command, Store, View, use_store};
use crate::view::Field;
use link::LinkDetails;
use message::MessageDetails;
use node::NodeDetails;
use overview::Overview;
use why::Explanation;

/// Properties of [`Inspector`].
#[derive(Properties, PartialEq)]
pub struct InspectorProps {
    /// The run.
    pub view: View,
    /// The selection.
    pub selection: Option<Selection>,
    /// The event that is explained, instead of the selection.
    pub why: Option<Rc<Why>>,
}

/// The inspector.
#[component]
pub fn Inspector(props: &InspectorProps) -> Html {
    let InspectorProps { view, selection, why } = props;
    let (store, view) = (use_store(), view.clone());
    if let Some(why) = why {
        return html! { <Explanation {view} why={why.clone()} /> };
    }
    match *selection {
        None => html! { <Overview {view} /> },
        Some(Selection::Node(node)) => html! { <NodeDetails {view} {node} /> },
        Some(Selection::Link(a, b)) => html! { <LinkDetails {view} {a} {b} /> },
        Some(Selection::Message(name)) => html! { <MessageDetails {view} {name} /> },
        Some(Selection::Region(place)) => region::details(&store, &view, place),
    }
}

#[derive(Properties, PartialEq)]
struct HeaderProps {
    /// What kind of thing is selected.
    kind: String,
    /// Its name.
    children: Html,
}

/// The head of the details, with the button that clears the selection.
#[component]
fn Header(props: &HeaderProps) -> Html {
    let store = use_store();
    html! {
        <header class="head">
            <h2>{props.children.clone()}</h2>
            <span class="kind">{&props.kind}</span>
            <IconButton icon="close" label="Clear selection"
                onclick={store.on(Command::Select(None))} />
        </header>
    }
}

/// Buttons for the actions on the selection.
fn actions(store: &Store, choices: Vec<Choice>) -> Html {
    if choices.is_empty() {
        return Html::default();
    }
    html! {
        <div class="actions" role="group" aria-label="Actions">
            for Choice { label, doc, key, command } in choices {
                <button type="button" class="small" key={label.clone()} title={doc}
                    aria-keyshortcuts={key} onclick={store.on(command)}>
                    {label}
                    if let Some(key) = key {
                        <kbd aria-hidden="true">{key}</kbd>
                    }
                </button>
            }
        </div>
    }
}

/// A button that selects a node.
fn node_button(store: &Store, view: &Scene, node: NodeId) -> Html {
    html! {
        <button type="button" class="link"
            onclick={store.on(Command::Select(Some(Selection::Node(node))))}>
            {view.teller.name(node)}
        </button>
    }
}

/// A table with a name and a value in each row.
fn table(rows: impl IntoIterator<Item = (&'static str, Html)>) -> Html {
    html! {
        <table class="fields">
            <tbody>
                for (name, value) in rows {
                    <tr><th scope="row">{name}</th><td>{value}</td></tr>
                }
            </tbody>
        </table>
    }
}

/// Fields by the names of the paper. `before` holds the fields before the present event, and
/// `lights` what to highlight on the stage for those that have changed.
fn fields(now: &[Field], before: &[Field], lights: Option<&str>, view: &Scene) -> Html {
    let show = |field: &Field| view.teller.retell(&field.value.show(view.names));
    let rows = now.iter().map(|field| {
        let old = before.iter().find(|old| old.name == field.name);
        (field, old.filter(|old| old.value != field.value))
    });
    html! {
        <table class="fields">
            <tbody>
                for (field, old) in rows {
                    <tr key={field.name} data-field={field.name}
                        class={old.map(|_| "changed")}
                        data-lights={old.and(lights).map(str::to_string)}>
                        <th scope="row" title={field.name}>
                            {describe::words(field.paper)}
                            if field.durable {
                                <DurableMark />
                            }
                        </th>
                        <td>
                            {show(field)}
                            if let Some(old) = old {
                                {was(show(old))}
                            }
                        </td>
                    </tr>
                }
            </tbody>
        </table>
    }
}

/// A value before the present event.
fn was(text: String) -> Html {
    html! { <del><span class="sr">{"before: "}</span>{text}</del> }
}
