//! Shows panels on the page: the drawings of [`crate::draw::panels`] at the available width.

use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, Event, KeyboardEvent, ResizeObserver};
use yew::prelude::*;

use super::components::icons::DurableMark;
use super::figure::Figure;
use super::state::store::{Command, Store, use_store};
use crate::draw::panels;
use crate::player::scene::Selection;
use crate::view::Panel;

/// The maximum height of a panel.
const HEIGHT: f64 = 600.0;

/// The width before the first measurement: that of the side panel.
const WIDTH: f64 = 387.0;

/// Properties of [`PanelView`].
#[derive(Properties, PartialEq)]
pub struct PanelViewProps {
    /// What is shown.
    pub panel: Panel,
}

/// A panel with its title, as wide as its container. Pressing an item of a node selects the node,
/// and pressing a step goes there.
#[component]
pub fn PanelView(props: &PanelViewProps) -> Html {
    let PanelViewProps { panel } = props;
    let store = use_store();
    let frame = use_node_ref();
    let width = use_width(&frame);
    let names = store.read(|player| player.session().names());
    let drawing = panels::panel(panel, names, width, HEIGHT);
    let onclick = {
        let store = store.clone();
        Callback::from(move |event: MouseEvent| {
            press(&store, &event);
        })
    };
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        if matches!(&*event.key(), "Enter" | " ") && press(&store, &event) {
            event.prevent_default();
        }
    });
    html! {
        <section class="picture" data-panel={panel.title()}>
            <h3>
                { panel.title() }
                if panel.durable() {
                    <DurableMark />
                }
            </h3>
            <div ref={frame} {onclick} {onkeydown}>
                <Figure {drawing} {names} />
            </div>
            <details>
                <summary>{ "In words" }</summary>
                <ul class="plain">
                    { for panel.text().into_iter().map(|line| html! { <li>{ line }</li> }) }
                </ul>
            </details>
        </section>
    }
}

/// Goes to the subject of the pressed element. Returns false if it has none.
pub fn press(store: &Store, event: &Event) -> bool {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let word = target
        .and_then(|target| target.closest("[data-select]").ok().flatten())
        .and_then(|element| element.get_attribute("data-select"));
    let command =
        word.as_deref().and_then(|word| word.split_once(':')).and_then(|word| match word {
            ("node", name) => {
                let node = store.read(|player| player.session().names()).find(name)?;
                Some(Command::Select(Some(Selection::Node(node))))
            }
            ("step", step) => Some(Command::Seek(step.parse().ok()?)),
            _ => None,
        });
    match command {
        Some(command) => store.send(command),
        None => return false,
    }
    true
}

/// Returns the width of an element, now and whenever it changes.
#[hook]
pub fn use_width(frame: &NodeRef) -> f64 {
    let width = use_state_eq(|| WIDTH);
    let (measured, found) = (frame.clone(), width.setter());
    use_effect_with((), move |()| {
        let measure = Closure::<dyn FnMut()>::new({
            let measured = measured.clone();
            move || {
                if let Some(element) = measured.cast::<Element>() {
                    found.set(f64::from(element.client_width()).max(1.0));
                }
            }
        });
        let observer = ResizeObserver::new(measure.as_ref().unchecked_ref()).ok();
        if let (Some(observer), Some(element)) = (&observer, measured.cast::<Element>()) {
            observer.observe(&element);
        }
        move || {
            if let Some(observer) = observer {
                observer.disconnect();
            }
            drop(measure);
        }
    });
    *width
}
