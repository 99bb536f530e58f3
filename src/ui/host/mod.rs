//! The `postMessage` interface for embedding pages, version 1.
//! `docs/reference/embed-reference.md` describes it.
//!
//! Only messages from the embedding page are accepted. Each field is checked, and its length
//! limited, before anything is copied. Answers are sent only to the origin of the embedding page;
//! until it is known, the page sends only `ready`.

mod message;
mod requests;
mod updates;

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::spawn_local;
use web_sys::{KeyboardEvent, MessageEvent, Window};

use self::message::{get, limited, post_to, short};
use self::requests::Answer;
use self::updates::{Sent, Watched};
use super::hooks::{browser, sandbox};
use super::state::store::{Command, Store, loading};
use crate::lesson::progress::Outcome;
use crate::on_demand::{Part, part};
use crate::player::scene::Scene;
use crate::scenario::limits::MAX_TEXT;

thread_local! {
    static HOST: RefCell<Option<Rc<Host>>> = const { RefCell::new(None) };
}

struct Host {
    store: Store,
    origin: RefCell<Option<String>>,
    wants: Cell<u8>,
    watched: RefCell<Watched>,
    sent: RefCell<Sent>,
}

/// The functions that only a frame needs.
#[derive(Clone, Copy)]
struct Interface {
    start: fn(),
    listen: fn(&Store),
    changed: fn(&Rc<Host>, &Scene),
}

static INTERFACE: Part<Interface> = part!(
    host,
    Interface,
    Interface {
        start: sandbox::watch_links,
        listen,
        changed: |host, scene| {
            if let Some(api) = API.get() {
                (api.send_updates)(host, scene);
            }
            host.send_height();
        },
    }
);

/// The functions that only a frame with `api=1` needs.
#[derive(Clone, Copy)]
struct Api {
    execute: fn(&Rc<Host>, &str, &JsValue) -> Answer,
    send_updates: fn(&Rc<Host>, &Scene),
}

static API: Part<Api> =
    part!(host_api, Api, Api { execute: Host::execute, send_updates: Host::send_updates });

/// Starts to load the interface at once. The result says whether it has arrived.
pub fn load(has_api: bool) -> impl Future<Output = bool> {
    INTERFACE.prefetch();
    if has_api {
        API.prefetch();
    }
    async move {
        if has_api {
            API.load().await;
        }
        INTERFACE.load().await;
        INTERFACE.get().inspect(|interface| (interface.start)()).is_some()
    }
}

/// Starts listening to the embedding page. Only a frame has loaded the interface, and a figure works
/// without it.
pub fn attach(store: &Store) {
    match INTERFACE.get().filter(|_| !store.query().api || API.get().is_some()) {
        Some(interface) => (interface.listen)(store),
        None if browser::is_framed() && store.query().api => {
            let why = "This figure could not connect to the page around it. Load the page again.";
            store.send(Command::Notify(why.to_string(), true));
        }
        None => {}
    }
}

fn listen(store: &Store) {
    let host = Rc::new(Host {
        store: store.clone(),
        origin: RefCell::new(None),
        wants: Cell::new(1),
        watched: RefCell::default(),
        sent: RefCell::default(),
    });
    HOST.with(|place| *place.borrow_mut() = Some(host.clone()));
    let Some(window) = browser::window() else { return };
    let listener = host.clone();
    gloo_events::EventListener::new(&window, "message", move |event| {
        if let Some(event) = event.dyn_ref::<MessageEvent>() {
            listener.on_message(event);
        }
    })
    .forget();
    let query = store.query();
    if query.api || query.autosize {
        host.send_ready(&JsValue::UNDEFINED, "*");
    }
}

/// Sends what has changed, if the embedding page wants to know it.
pub fn changed(scene: &Scene) {
    if let Some((host, interface)) = HOST.with(|host| host.borrow().clone()).zip(INTERFACE.get()) {
        (interface.changed)(&host, scene);
    }
}

/// Sends the outcome of a lesson's task, so that the embedding page can count it.
pub fn report(outcome: Outcome) {
    let Some(host) = HOST.with(|host| host.borrow().clone()) else { return };
    if host.store.query().api {
        let (answer, text) = outcome.answer.unzip();
        let fields = [
            ("lesson", outcome.lesson.into()),
            ("step", outcome.step.into()),
            ("task", outcome.task.into()),
            ("right", outcome.right.into()),
            ("answer", answer.map_or(JsValue::NULL, JsValue::from)),
            ("answerText", text.map_or(JsValue::NULL, JsValue::from)),
            ("attempts", outcome.attempts.into()),
            ("hints", outcome.hints.into()),
            ("shown", outcome.shown.into()),
        ];
        host.post("outcome", &fields);
    }
}

/// Passes an unused key to the embedding page, which does not receive it while a frame has the
/// focus. Escape, PageUp and PageDown mean that the user wants to leave the frame.
pub fn forward_key(event: &KeyboardEvent) {
    let Some(host) = HOST.with(|host| host.borrow().clone()) else { return };
    let key = event.key();
    if let Some(deck) = deck().filter(|_| key == "Escape") {
        let _ = deck.focus();
    }
    let way = match &*key {
        "Escape" | "PageUp" => Some("up"),
        "PageDown" => Some("down"),
        _ => None,
    };
    let fields = [
        ("dir", way.map_or(JsValue::UNDEFINED, JsValue::from)),
        ("key", key.into()),
        ("code", event.code().into()),
        ("keyCode", event.key_code().into()),
        ("shiftKey", event.shift_key().into()),
    ];
    host.post(if way.is_some() { "leave" } else { "key" }, &fields);
}

/// Hands the keys back to the slides around the page, and turns one. In reveal.js the page does that
/// itself; any other page gets the key.
pub fn turn_slide(event: &KeyboardEvent, forward: bool) {
    let Some(deck) = deck() else { return forward_key(event) };
    let method = if forward { "next" } else { "prev" };
    let _ = deck.focus();
    let _ = deck.post_message(&format!(r#"{{"method":"{method}","args":[]}}"#).into(), "*");
}

/// The embedding page, if it has told `boot.js` that this frame is on a slide of reveal.js.
fn deck() -> Option<Window> {
    browser::window()?.parent().ok()?.filter(|_| browser::root_attribute_is("data-slide", "1"))
}

impl Host {
    fn on_message(self: &Rc<Host>, event: &MessageEvent) {
        let parent = browser::window().and_then(|window| window.parent().ok().flatten());
        let (Some(parent), Some(source)) = (parent, event.source()) else { return };
        if JsValue::from(source) != JsValue::from(parent) {
            return;
        }
        let data = event.data();
        if let Some(word) = short(&data) {
            // The message that reveal.js sends to the frames of a slide.
            let query = self.store.query();
            let moves = query.autoplay == Some(true) && !self.store.model().shell.reduced_motion;
            match word.as_str() {
                "slide:start" if moves => self.play(true),
                "slide:stop" => self.play(false),
                _ => {}
            }
            return;
        }
        if !data.is_object() || short(&get(&data, "ns")).as_deref() != Some("interleave") {
            return;
        }
        *self.origin.borrow_mut() = Some(event.origin());
        let id = get(&data, "id");
        let id = match short(&id) {
            Some(_) => id,
            None if id.as_f64().is_some() => id,
            None => JsValue::UNDEFINED,
        };
        if short(&get(&data, "type")).as_deref() != Some("load") {
            return self.respond(&data, id);
        }
        let given = |name| limited(&get(&data, name), MAX_TEXT as u32).unwrap_or_default();
        let (link, text) = (given("link"), given("scenario"));
        let (host, turn) = (self.clone(), self.store.next_load_id());
        spawn_local(async move {
            let loaded = loading::load_for_link(&link).await && loading::load_for_text(&text).await;
            if !host.store.is_latest_load(turn) {
                let why = "something else was opened while the engine was loading";
                host.refuse(id, ("replaced", why.to_string()));
            } else if !loaded {
                host.refuse(
                    id,
                    ("not-loaded", "the engine of the protocol did not load".to_string()),
                );
            } else {
                host.respond(&data, id);
            }
        });
    }

    /// Returns the origin that answers go to. A page with an opaque origin can only be reached by `*`.
    fn target(&self) -> String {
        match self.origin.borrow().as_deref() {
            Some("null") | None => "*".to_string(),
            Some(origin) => origin.to_string(),
        }
    }

    /// Sends a message, unless the embedding page has not said anything yet.
    fn post(&self, kind: &str, fields: &[(&str, JsValue)]) {
        if self.origin.borrow().is_some() {
            post_to(&self.target(), kind, fields);
        }
    }
}
