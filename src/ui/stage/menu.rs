//! The context menu: what can be done to a node, a link or a message.

use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use crate::draw::fixed;
use crate::draw::network::Layout;
use crate::ui::hooks::browser;
use crate::ui::state::choices::{Choice, choices};
use crate::ui::state::scene::{Scene, Selection};
use crate::ui::state::shell::Shell;
use crate::ui::state::stage::StageCommand;
use crate::ui::state::store::{Command, Store, View, use_store};

/// Properties of [`Menu`].
#[derive(Properties, PartialEq)]
pub struct MenuProps {
    /// The run.
    pub view: View,
    /// The state of the page, which includes the open menu.
    pub shell: Rc<Shell>,
    /// The positions of the nodes.
    pub layout: Layout,
}

/// The context menu, if it is open. It gets the focus once it is there.
#[component]
pub fn Menu(props: &MenuProps) -> Html {
    let store = use_store();
    let MenuProps { view, shell, layout } = props;
    let Some(context) = &shell.context else { return Html::default() };
    let list = list(view, shell, context.what);
    let title = view.describe(context.what);
    let height = 44.0 + list.len() as f64 * 32.0;
    let left = fixed(context.x.min(layout.width - 208.0).max(4.0));
    let top = fixed(context.y.min(layout.height - height).max(4.0));
    let hint = match () {
        () if view.locked => "This page is read-only.",
        () if list.is_empty() => "This message has arrived, so you can no longer change it.",
        () => "",
    };
    let onkeydown = {
        let store = store.clone();
        Callback::from(move |event: KeyboardEvent| on_arrow_key(&store, &event))
    };
    html! {
        <div class="context" role="menu" aria-label={title.clone()} {onkeydown}
            style={format!("left:{left}px;top:{top}px")}>
            <p aria-hidden="true">{title}</p>
            for (nth, choice) in list.into_iter().enumerate() {
                <button type="button" role="menuitem" tabindex="-1" id={format!("context-{nth}")}
                    title={choice.doc} onclick={store.on(choice.command)}>
                    <span>{choice.label}</span>
                    if let Some(key) = choice.key {
                        <kbd>{key}</kbd>
                    }
                </button>
            }
            if !hint.is_empty() {
                <p>{hint}</p>
            }
        </div>
    }
}

fn list(view: &Scene, shell: &Shell, what: Selection) -> Vec<Choice> {
    let mut list = choices(view, what);
    if let Selection::Node(node) = what
        && shell.stage.moved(node)
    {
        list.push(Choice {
            label: "Put it back".to_string(),
            doc: "Moves the node back to its place in the layout.",
            key: None,
            command: Command::Stage(StageCommand::ResetPosition(node)),
        });
    }
    list
}

/// The arrow keys cycle through the items. Closing the menu restores the focus.
fn on_arrow_key(store: &Store, event: &KeyboardEvent) {
    let model = store.model();
    let Some(context) = &model.shell.context else { return };
    let here = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let here = here.map(|element| element.id()).unwrap_or_default();
    let at = here.strip_prefix("context-").and_then(|id| id.parse::<usize>().ok()).unwrap_or(0);
    let count = list(&model.scene, &model.shell, context.what).len().max(1);
    let next = match event.key().as_str() {
        "ArrowDown" => Some((at + 1) % count),
        "ArrowUp" => Some((at + count - 1) % count),
        "Escape" | "Tab" => None,
        _ => return,
    };
    event.prevent_default();
    event.stop_propagation();
    if let Some(next) = next {
        return browser::focus(&format!("context-{next}"));
    }
    store.send(Command::Context(None));
    if let Selection::Node(node) = context.what {
        browser::focus(&format!("focus-{}", model.scene.name(node)));
    }
}
