//! Requests from the embedding page.

use std::rc::Rc;

use js_sys::Array;
use wasm_bindgen::{JsCast, JsValue};

use super::message::{Refusal, bad, get, limited, object, short, whole};
use super::updates::{Watched, broken, state_of};
use super::{API, Host};
use crate::lesson::judge::Condition;
use crate::player::command::{Highlight, WATCH_ONLY};
use crate::player::limits::{LONGEST_LINE, MAX_LIST_LEN, MAX_SEEK_EVENTS, MAX_STEP_EVENTS};
use crate::player::query::{self, Kind, SPEED};
use crate::player::scene::Selection;
use crate::player::source;
use crate::scenario::limits::{MAX_TEXT, MAX_TIME};
use crate::scenario::link::MAX_LINK;
use crate::types::{NodeId, NodeNames};
use crate::ui::hooks::browser;
use crate::ui::state::store::Command;

/// The topics of a subscription, which is a set of bits in this order.
const TOPICS: [&str; 3] = ["state", "event", "check"];

/// The value of an answer, or `None` if it has already been sent.
pub(super) type Answer = Result<Option<JsValue>, Refusal>;

impl Host {
    pub(super) fn respond(self: &Rc<Host>, data: &JsValue, id: JsValue) {
        match self.apply(data, &id) {
            Ok(None) => {}
            Ok(Some(value)) => {
                self.post("ack", &[("id", id), ("value", value)]);
            }
            Err(refusal) => self.refuse(id, refusal),
        }
    }

    pub(super) fn refuse(&self, id: JsValue, (code, msg): Refusal) {
        self.post("error", &[("id", id), ("code", code.into()), ("msg", msg.into())]);
    }

    /// Checks a request, and executes it if the frame allows that.
    fn apply(self: &Rc<Host>, data: &JsValue, id: &JsValue) -> Answer {
        if get(data, "v").as_f64() != Some(1.0) {
            return Err(("version", "this page supports version 1".to_string()));
        }
        let Some(kind) = short(&get(data, "type")) else {
            return Err(bad("type", "a word"));
        };
        if kind == "hello" {
            let origin = self.target();
            self.send_ready(id, &origin);
            self.sent.borrow_mut().height = 0.0;
            self.send_height();
            return Ok(None);
        }
        let Some(api) = API.get() else {
            return Err(("off", "the address of the frame must say `api=1`".to_string()));
        };
        (api.execute)(self, &kind, data)
    }

    pub(super) fn execute(self: &Rc<Host>, kind: &str, data: &JsValue) -> Answer {
        match kind {
            "play" => self.play(true),
            "pause" => self.play(false),
            "step" => self.step(data)?,
            "seek" => self.seek(data)?,
            "load" => self.load(data)?,
            "set" => self.set(data)?,
            "act" => self.act(data)?,
            "highlight" => self.highlight(data)?,
            "watch" => return self.watch(data).map(Some),
            "subscribe" => self.subscribe(data)?,
            "get" => return self.answer(data).map(Some),
            other => {
                let kind: String = other.chars().take(40).collect();
                return Err(("unknown-type", format!("there is no message type `{kind}`")));
            }
        }
        Ok(Some(JsValue::UNDEFINED))
    }

    pub(super) fn play(&self, on: bool) {
        let playing = self.store.read(|player| player.playing());
        match (on, playing) {
            (true, false) => self.store.send(Command::Toggle),
            (false, true) => self.store.send(Command::Pause),
            _ => {}
        }
    }

    fn step(&self, data: &JsValue) -> Result<(), Refusal> {
        let count = match get(data, "n") {
            none if none.is_undefined() => Some(1.0),
            given => whole(&given, -f64::from(MAX_STEP_EVENTS), f64::from(MAX_STEP_EVENTS)),
        };
        let count = count.ok_or_else(|| bad("n", "a whole number from -1000 to 1000"))?;
        self.store.send(Command::Step(count as i64));
        Ok(())
    }

    /// Goes to an event, to a time, or to the moment when a caption appears.
    fn seek(&self, data: &JsValue) -> Result<(), Refusal> {
        let [step, time, caption] = ["step", "simTime", "caption"].map(|name| get(data, name));
        let given = [&step, &time, &caption].iter().filter(|value| !value.is_undefined()).count();
        if given != 1 {
            return Err(bad("seek", "one of step, simTime and caption"));
        }
        let command = if !time.is_undefined() {
            let most = MAX_TIME as f64 / 1e6;
            let time = time.as_f64().filter(|time| (0.0..=most).contains(time));
            let time = time.ok_or_else(|| bad("simTime", "seconds of the run"))?;
            Command::SeekTime((time * 1e6).round() as u64)
        } else if !caption.is_undefined() {
            let says = self.store.model().scene.captions.all.clone();
            let number = whole(&caption, 1.0, says.len() as f64);
            let number = number.ok_or_else(|| bad("caption", "the number of a caption, from 1"))?;
            Command::SeekTime(says[number as usize - 1].0)
        } else {
            let step = whole(&step, 0.0, 1e9);
            let step = step.ok_or_else(|| bad("step", "a whole number from 0"))? as u64;
            let most = self.store.read(|player| player.session().head()) + MAX_SEEK_EVENTS;
            Command::Seek(step.min(most))
        };
        self.store.send(command);
        Ok(())
    }

    fn load(&self, data: &JsValue) -> Result<(), Refusal> {
        let (link, scenario) = (get(data, "link"), get(data, "scenario"));
        let by_link = scenario.is_undefined();
        if link.is_undefined() == by_link {
            return Err(bad("link", "a text, or else `scenario` a text, not both"));
        }
        let (given, most) = if by_link { (link, MAX_LINK) } else { (scenario, MAX_TEXT) };
        let text = limited(&given, most as u32);
        let text = text.ok_or_else(|| bad("link or scenario", "a text within the limit"))?;
        let (opened, command) = match by_link {
            true => (source::open_fragment(&text), Command::OpenFragment(text)),
            false => (source::open_text(&text), Command::OpenText(text)),
        };
        if let Err(broken) = opened {
            let why = broken.problems.first().map(|line| line.to_string()).unwrap_or_default();
            return Err(("bad-scenario", why));
        }
        self.store.send(command);
        Ok(())
    }

    fn set(&self, data: &JsValue) -> Result<(), Refusal> {
        let [speed, theme, lang, light] =
            ["speed", "theme", "lang", "highlight"].map(|name| get(data, name));
        if [&speed, &theme, &lang, &light].iter().all(|value| value.is_undefined()) {
            return Err(bad("set", "speed, theme, lang or highlight"));
        }
        let Kind::Number(least, most) = SPEED else { return Ok(()) };
        let speed = match speed.as_f64() {
            Some(speed) if speed >= least && speed <= most => Some(speed),
            None if speed.is_undefined() => None,
            _ => return Err(bad("speed", "a number from 0.01 to 100")),
        };
        let theme = match short(&theme) {
            None if theme.is_undefined() => None,
            word => {
                let theme = word.and_then(|word| query::theme(&word));
                Some(theme.ok_or_else(|| bad("theme", "auto, light or dark"))?)
            }
        };
        let names = self.store.model().scene.names;
        let selection = match short(&light) {
            None if light.is_undefined() => None,
            None if light.is_null() => Some(None),
            word => {
                let found = word.and_then(|word| selection(&word, names));
                Some(Some(found.ok_or_else(|| bad("highlight", "n1, n1-n2 or null"))?))
            }
        };
        if let Some(speed) = speed {
            self.store.send(Command::Speed(speed));
        }
        if let Some(theme) = theme {
            browser::set_root_attribute("data-theme", theme);
            self.store.repaint();
        }
        if let Some(lang) = short(&lang) {
            browser::set_root_attribute("lang", &query::language(&lang));
        }
        if let Some(selection) = selection {
            self.store.send(Command::Select(selection));
        }
        Ok(())
    }

    /// Takes an action in the format of a scenario: `crash leader`.
    fn act(&self, data: &JsValue) -> Result<(), Refusal> {
        if !self.store.query().edit {
            return Err(("locked", WATCH_ONLY.to_string()));
        }
        let action = limited(&get(data, "action"), LONGEST_LINE);
        let action = action.ok_or_else(|| bad("action", "an action as in a scenario"))?;
        self.store.take_action(&action).map_err(|why| ("bad-action", why))
    }

    /// Marks nodes and links, each with a note if it has one.
    fn highlight(&self, data: &JsValue) -> Result<(), Refusal> {
        let names = self.store.model().scene.names;
        let things = list(data, "things", MAX_LIST_LEN)?.into_iter().map(|thing| {
            let what = short(&get(&thing, "what")).and_then(|what| selection(&what, names));
            let what = what.ok_or_else(|| bad("what", "n1 or n1-n2"))?;
            let note = get(&thing, "note");
            let text = limited(&note, LONGEST_LINE).filter(|_| !note.is_undefined());
            if text.is_none() && !note.is_undefined() {
                return Err(bad("note", "a text of at most 200 characters"));
            }
            Ok(Highlight { what, note: text.unwrap_or_default().into() })
        });
        self.store.send(Command::Highlight(things.collect::<Result<_, _>>()?));
        Ok(())
    }

    /// Watches conditions in the format of `expect at …`. Returns whether each holds now.
    fn watch(&self, data: &JsValue) -> Result<JsValue, Refusal> {
        let scenario = self.store.read(|player| player.text());
        let read = |given: JsValue| {
            let text = limited(&given, LONGEST_LINE).filter(|text| !text.contains('\n'));
            let text = text.ok_or_else(|| bad("conditions", "a list of conditions"))?;
            match Condition::read(&scenario, &text) {
                Ok(condition) => Ok((text, condition)),
                Err(why) => Err(("bad-value", why)),
            }
        };
        let conditions = list(data, "conditions", MAX_LIST_LEN)?.into_iter().map(read);
        let watched = Watched::new(&self.store, conditions.collect::<Result<_, _>>()?);
        let now: Array = watched.holds.iter().map(|holds| JsValue::from(*holds)).collect();
        *self.watched.borrow_mut() = watched;
        Ok(now.into())
    }

    fn subscribe(&self, data: &JsValue) -> Result<(), Refusal> {
        let wrong = || bad("events", "a list of state, event, check");
        let mut wants = 0;
        for topic in list(data, "events", MAX_LIST_LEN)? {
            let topic = short(&topic).ok_or_else(wrong)?;
            let place = TOPICS.iter().position(|known| *known == topic).ok_or_else(wrong)?;
            wants |= 1 << place;
        }
        let scene = self.store.model().scene;
        let mut sent = self.sent.borrow_mut();
        sent.step = scene.step;
        sent.broken = broken(&scene);
        self.wants.set(wants);
        Ok(())
    }

    fn answer(&self, data: &JsValue) -> Result<JsValue, Refusal> {
        match short(&get(data, "what")).as_deref() {
            Some("state") => Ok(object(&state_of(&self.store.model().scene)).into()),
            Some("link") => match self.store.read(|player| player.share(true)) {
                Ok(shared) => Ok(format!("{}{}", browser::base(), shared.fragment).into()),
                Err(why) => Err(("no-link", why)),
            },
            _ => Err(bad("what", "state or link")),
        }
    }
}

/// Parses `n3`, or `n1-n2` for a link.
fn selection(word: &str, names: NodeNames) -> Option<Selection> {
    let node = |name: &str| names.all().find(|node| names.name(*node) == name);
    let sorted = |a: NodeId, b: NodeId| if a < b { (a, b) } else { (b, a) };
    match word.split_once('-') {
        None => node(word).map(Selection::Node),
        Some((a, b)) => {
            let (a, b) = sorted(node(a)?, node(b)?);
            (a != b).then_some(Selection::Link(a, b))
        }
    }
}

/// Returns a list of a message.
fn list(data: &JsValue, name: &str, most: u32) -> Result<Vec<JsValue>, Refusal> {
    let list = get(data, name).dyn_into::<Array>().ok().filter(|list| list.length() <= most);
    let list = list.ok_or_else(|| bad(name, &format!("a list of at most {most}")))?;
    Ok(list.iter().collect())
}
