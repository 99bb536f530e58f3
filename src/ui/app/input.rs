//! Input from outside the page's own elements: keys, dropped files, addresses, and whether the page
//! is visible.

use std::cell::Cell;
use std::rc::Rc;

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::Closure;
use web_sys::{
    Document, DragEvent, Element, Event, EventTarget, IntersectionObserver,
    IntersectionObserverEntry, KeyboardEvent,
};
use yew::TargetCast;

use super::{deferred, present};
use crate::player::analysis;
use crate::player::scene::Selection;
use crate::player::stage::StageCommand;
use crate::ui::hooks::{browser, presentation};
use crate::ui::host;
use crate::ui::keys::{self, KeyAction};
use crate::ui::stage::{pointer, selected_by};
use crate::ui::state::store::{Command, Model, Store};

/// Listens to the window and the document until the listeners are dropped.
pub fn listen(store: &Store) -> Vec<EventListener> {
    let Some(window) = browser::window() else { return Vec::new() };
    let Some(document) = browser::document() else { return Vec::new() };
    let mut list = vec![
        on(&document, "mouseover", store, on_hover),
        on(&document, "focusin", store, on_hover),
        on(&document, "keydown", store, on_key),
        on(&document, "dragover", store, on_file),
        on(&document, "drop", store, on_file),
        on(&document, "fullscreenchange", store, |store, _| {
            if !presentation::is_full_screen() {
                store.send(Command::Presenting(false));
            }
        }),
        on(&window, "hashchange", store, |store, _| {
            let fragment = browser::fragment();
            if fragment.len() > 1 {
                store.send(Command::OpenFragment(fragment));
            } else if browser::fragment_names_element() {
                store.restore_address();
            }
        }),
    ];
    let on_screen = Rc::new(Cell::new(true));
    let on_visibility = {
        let (store, document, on_screen) = (store.clone(), document.clone(), on_screen.clone());
        move |_: &Event| store.set_visible(on_screen.get() && !document.hidden())
    };
    list.push(EventListener::new(&document, "visibilitychange", on_visibility));
    watch_scrolling(store, &document, on_screen);
    for preference in
        ["(prefers-color-scheme: dark)", "(prefers-contrast: more)", "(forced-colors: active)"]
    {
        if let Ok(Some(query)) = window.match_media(preference) {
            list.push(on(&query, "change", store, |store, _| store.repaint()));
        }
    }
    list
}

fn on(
    target: &EventTarget,
    name: &'static str,
    store: &Store,
    handler: fn(&Store, &Event),
) -> EventListener {
    let store = store.clone();
    let options = EventListenerOptions::enable_prevent_default();
    EventListener::new_with_options(target, name, options, move |event| handler(&store, event))
}

/// Highlights the nodes and links on the stage that the element under the pointer refers to.
fn on_hover(_: &Store, event: &Event) {
    let element = event.target_dyn_into::<Element>();
    browser::allow_definition(element.as_ref());
    browser::highlight(element.as_ref());
}

/// Opens a file that is dropped onto the page.
fn on_file(store: &Store, event: &Event) {
    let data = event.dyn_ref::<DragEvent>().and_then(|event| event.data_transfer());
    let Some(data) = data.filter(|_| store.query().edit) else { return };
    if !data.types().includes(&"Files".into(), 0) {
        return;
    }
    event.prevent_default();
    if event.type_() == "drop" {
        deferred::open_dropped(store, data.files());
    }
}

/// Stops the animation while a frame, or the cluster of the home page, is scrolled out of sight.
fn watch_scrolling(store: &Store, document: &Document, on_screen: Rc<Cell<bool>>) {
    let frame = document.document_element().filter(|_| browser::is_framed());
    let cluster = document.get_element_by_id("root").filter(|_| crate::ui::home::is_here());
    let Some(root) = cluster.or(frame) else { return };
    let (store, document) = (store.clone(), document.clone());
    let callback = Closure::<dyn FnMut(js_sys::Array)>::new(move |entries: js_sys::Array| {
        let last = entries.pop().dyn_into::<IntersectionObserverEntry>();
        on_screen.set(last.is_ok_and(|entry| entry.is_intersecting()));
        store.set_visible(on_screen.get() && !document.hidden());
    });
    if let Ok(observer) = IntersectionObserver::new(callback.as_ref().unchecked_ref()) {
        observer.observe(&root);
        // The observer lives as long as the page.
        callback.forget();
    }
}

/// Handles a key that no element has taken for itself.
fn on_key(store: &Store, event: &Event) {
    let Some(event) = event.dyn_ref::<KeyboardEvent>() else { return };
    if event.default_prevented() || event.is_composing() || event.alt_key() {
        return;
    }
    let ctrl = event.ctrl_key() || event.meta_key();
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    if browser::typing(target.as_ref()) {
        return;
    }
    // On the home page, the run is only one part of the page.
    let inside = target.as_ref().and_then(|element| element.closest("#root").ok().flatten());
    if inside.is_none() && browser::root_attribute_is("data-place", "home") {
        return;
    }
    // A clicker must work wherever the focus is, but a knob keeps its arrows.
    let is_knob = target.as_ref().is_some_and(|it| it.matches(".knob input").unwrap_or(false));
    let is_taken = ctrl || event.shift_key() || is_knob && event.key().starts_with("Arrow");
    if store.page().presenting && !is_taken && present::on_key(store, event) {
        return event.prevent_default();
    }
    let button = target.as_ref().is_some_and(|element| element.tag_name() == "BUTTON");
    if pointer::key(store, event, button) {
        return event.prevent_default();
    }
    let key = event.key();
    if is_native(&key, target.as_ref()) {
        return;
    }
    let model = store.model();
    let binding = keys::find(&key, event.shift_key(), ctrl);
    let binding = binding.filter(|binding| model.shell.keys || !binding.character);
    let focused = target.as_ref().and_then(|element| selected_by(store, element));
    if binding.is_some_and(|binding| perform(store, &model, binding.act, &key, focused)) {
        event.prevent_default();
    } else if !ctrl {
        host::forward_key(event);
    }
}

/// True if the focused element or the browser has a use of its own for the key.
fn is_native(key: &str, target: Option<&Element>) -> bool {
    let inside = |selector: &str| {
        target.is_some_and(|element| element.closest(selector).ok().flatten().is_some())
    };
    let scrolls = || {
        let list = ".events, .panel, pre";
        target.is_some_and(|element| element.matches(list).unwrap_or(false))
    };
    match key {
        "Tab" | "Shift" | "Control" | "Alt" | "AltGraph" | "Meta" | "CapsLock" => true,
        " " | "Enter" => inside("button, summary, a, input, [role=tab], [role=menuitem]"),
        "ArrowLeft" | "ArrowRight" | "Home" | "End" => {
            scrolls() || inside("input, select, [role=tablist]")
        }
        "PageUp" | "PageDown" | "ArrowUp" | "ArrowDown" => scrolls() || browser::scrolls(),
        _ => false,
    }
}

/// Performs the action of a key. Returns false if it does nothing.
fn perform(
    store: &Store,
    model: &Model,
    act: KeyAction,
    key: &str,
    focused: Option<Selection>,
) -> bool {
    match act {
        KeyAction::Send(command) => store.send(command()),
        KeyAction::Choose => {
            let scene = &model.scene;
            let command = keys::choose(scene, focused, key)
                .or_else(|| keys::choose(scene, model.shell.selection, key));
            match command {
                Some(command) => store.send(command),
                None => return false,
            }
        }
        KeyAction::Escape => {
            if browser::hide_definition() || browser::fold(":is(.jumps, .page-menu)[open]") {
                return true;
            } else if model.shell.context.is_some() {
                store.send(Command::Context(None));
            } else if model.shell.notice.is_some() {
                store.send(Command::Dismiss);
            } else if model.shell.analysis.why.is_some() {
                store.send(Command::Analysis(analysis::Request::Why(None)));
            } else if model.shell.selection.is_some() {
                store.send(Command::Select(None));
            } else if model.shell.presenting && !model.shell.query.present {
                store.send(Command::Presenting(false));
            } else {
                return false;
            }
        }
        KeyAction::PassThrough => return false,
        KeyAction::Why => match model.scene.step {
            step if step == 0 || model.shell.query.embed => return false,
            step => store.send(Command::Analysis(analysis::Request::Why(Some(step)))),
        },
        KeyAction::Reveal => {
            let Some(Selection::Node(node)) = model.shell.selection else { return false };
            browser::focus(&format!("focus-{}", model.scene.name(node)));
            store.send(Command::Stage(StageCommand::Reveal(node, true)));
        }
    }
    true
}
