//! Messages to the embedding page.

use std::rc::Rc;

use js_sys::Array;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::HtmlElement;

use super::Host;
use super::message::post_to;
use crate::lesson::judge::Condition;
use crate::player::frame::LESSON_HEIGHT;
use crate::player::limits::EVENTS_AT_ONCE;
use crate::player::scene::Scene;
use crate::types::NodeNames;
use crate::ui::hooks::browser;
use crate::ui::state::store::Store;

/// The capabilities that `ready` lists. These words are stable within a version.
const CAPS: [&str; 17] = [
    "play",
    "pause",
    "step",
    "seek",
    "seek:simTime",
    "seek:caption",
    "load",
    "set",
    "act",
    "highlight",
    "watch",
    "get:state",
    "get:link",
    "subscribe",
    "resize",
    "leave",
    "key",
];
/// The least time between two `state` messages while the run plays, in milliseconds.
const STATE_EVERY_MS: f64 = 100.0;
/// A decrease of the page's height by less than this is not reported, so that the embedding page
/// does not jump with each line of text.
const SLACK_PX: f64 = 48.0;

/// The last values sent to the embedding page.
#[derive(Default)]
pub struct Sent {
    pub playing: bool,
    pub step: u64,
    pub at_ms: f64,
    pub waits: bool,
    pub broken: Vec<bool>,
    pub height: f64,
}

/// Conditions that the embedding page watches. They apply to runs of one protocol with these nodes.
#[derive(Default)]
pub struct Watched {
    pub conditions: Vec<(String, Condition)>,
    /// Whether each holds at the present position.
    pub holds: Vec<bool>,
    of: Option<(&'static str, NodeNames)>,
}

impl Watched {
    /// Watches conditions that were parsed for the current run.
    pub fn new(store: &Store, conditions: Vec<(String, Condition)>) -> Watched {
        let of = store.read(|player| (player.session().info().id, player.session().names()));
        let holds = vec![false; conditions.len()];
        let mut watched = Watched { conditions, holds, of: Some(of) };
        watched.judge(store);
        watched
    }

    /// Evaluates every condition, unless the page now shows another run.
    fn judge(&mut self, store: &Store) {
        store.read(|player| {
            let session = player.session();
            let same = self.of == Some((session.info().id, session.names()));
            for (place, (_, condition)) in self.conditions.iter().enumerate() {
                self.holds[place] = same && condition.holds(session);
            }
        });
    }
}

impl Host {
    /// Sends the capabilities of this version.
    pub(super) fn send_ready(&self, id: &JsValue, origin: &str) {
        let caps: Array = CAPS.iter().map(|cap| JsValue::from_str(cap)).collect();
        let app = concat!("Interleave ", env!("CARGO_PKG_VERSION"));
        // Until the embedding page has sent a message, it learns nothing about the scenario.
        let known = self.origin.borrow().is_some();
        let title = known.then(|| JsValue::from(self.store.model().scene.title.to_string()));
        let fields = [
            ("id", id.clone()),
            ("api", 1.into()),
            ("app", app.into()),
            ("title", title.unwrap_or(JsValue::UNDEFINED)),
            ("caps", caps.into()),
        ];
        post_to(origin, "ready", &fields);
    }

    /// Sends what the embedding page has subscribed to.
    pub(super) fn send_updates(self: &Rc<Host>, scene: &Scene) {
        if self.origin.borrow().is_none() {
            return;
        }
        let wants = self.wants.get();
        if wants & 2 != 0 {
            self.send_events(scene);
        }
        if wants & 4 != 0 {
            self.send_checks(scene);
        }
        self.send_conditions(scene);
        if wants & 1 != 0 {
            self.send_state(scene);
        }
        self.sent.borrow_mut().step = scene.step;
    }

    /// Sends the state: at once when play starts or stops, and not too often otherwise.
    fn send_state(self: &Rc<Host>, scene: &Scene) {
        let now = browser::now_ms();
        let mut sent = self.sent.borrow_mut();
        let wait = sent.at_ms + STATE_EVERY_MS - now;
        if sent.playing == scene.playing && wait > 0.0 {
            if !std::mem::replace(&mut sent.waits, true) {
                let host = self.clone();
                browser::later(wait, move || {
                    host.sent.borrow_mut().waits = false;
                    host.send_state(&host.store.model().scene);
                });
            }
            return;
        }
        sent.playing = scene.playing;
        sent.at_ms = now;
        drop(sent);
        self.post("state", &state_of(scene));
    }

    fn send_events(&self, scene: &Scene) {
        let from = self.sent.borrow().step;
        let from = from.max(scene.step.saturating_sub(EVENTS_AT_ONCE));
        for step in from + 1..=scene.step {
            let event = self.store.read(|player| player.event(step));
            let Some(event) = event else { continue };
            let node = event.node.map(|node| scene.name(node));
            self.post(
                "event",
                &[
                    ("step", (step as f64).into()),
                    ("simTimeUs", (event.at as f64).into()),
                    ("node", node.map_or(JsValue::NULL, JsValue::from)),
                    ("cause", event.cause.map_or(JsValue::NULL, |cause| (cause as f64).into())),
                    ("text", scene.teller.sentence(&event).into()),
                ],
            );
        }
    }

    fn send_checks(&self, scene: &Scene) {
        let now = broken(scene);
        let before = std::mem::replace(&mut self.sent.borrow_mut().broken, now.clone());
        for (place, property) in scene.info.properties.iter().enumerate() {
            let (Some(now), before) = (now.get(place), before.get(place)) else { continue };
            if Some(now) != before {
                self.post("check", &[("name", property.id.into()), ("ok", (!now).into())]);
            }
        }
    }

    /// Sends which watched conditions have begun or ceased to hold.
    fn send_conditions(&self, scene: &Scene) {
        let mut watched = self.watched.borrow_mut();
        let was = watched.holds.clone();
        watched.judge(&self.store);
        for (place, (text, _)) in watched.conditions.iter().enumerate() {
            if was[place] != watched.holds[place] {
                self.post(
                    "condition",
                    &[
                        ("condition", text.as_str().into()),
                        ("holds", watched.holds[place].into()),
                        ("step", (scene.step as f64).into()),
                        ("simTimeUs", (scene.now as f64).into()),
                    ],
                );
            }
        }
    }

    /// Sends the height that the page needs. It depends only on the width, so that an embedding
    /// page which adapts its frame does not change it again.
    pub(super) fn send_height(&self) {
        if !self.store.query().autosize || self.origin.borrow().is_none() {
            return;
        }
        let Some(height) = self.height() else { return };
        let sent = self.sent.borrow().height;
        if height > sent || height + SLACK_PX < sent {
            self.sent.borrow_mut().height = height;
            self.post("resize", &[("height", height.into())]);
        }
    }

    fn height(&self) -> Option<f64> {
        // The text of a lesson scrolls, so its frame stays the same from step to step.
        if browser::root_attribute_is("data-place", "lesson") {
            return Some(LESSON_HEIGHT.into());
        }
        let width = browser::first(":root")?.client_width();
        // In a narrow frame, two runs stand below each other.
        let least = if self.store.scene().beside.is_some() { 560.0 } else { 240.0 };
        let mut height = (f64::from(width) * 0.5625).clamp(least, 560.0);
        for part in [".top", ".frame-head", ".outlook", ".knobs", ".control-bar", ".side"] {
            let part = browser::first(part).and_then(|part| part.dyn_into::<HtmlElement>().ok());
            // Elements beside the stage do not add to the height.
            if let Some(part) = part.filter(|part| part.offset_left() == 0) {
                height += f64::from(part.offset_height());
            }
        }
        Some(height.ceil())
    }
}

/// The fields of a `state` message.
pub fn state_of(scene: &Scene) -> [(&'static str, JsValue); 8] {
    [
        ("status", if scene.playing { "playing" } else { "paused" }.into()),
        ("step", (scene.step as f64).into()),
        ("steps", (scene.head as f64).into()),
        ("simTime", (scene.now as f64 / 1e6).into()),
        ("simTimeUs", (scene.now as f64).into()),
        ("speed", scene.speed.into()),
        ("caption", (scene.captions.shown as f64).into()),
        ("captions", (scene.captions.count as f64).into()),
    ]
}

/// Returns which properties are violated.
pub fn broken(scene: &Scene) -> Vec<bool> {
    scene.verdicts.iter().map(|verdict| verdict.broken()).collect()
}
