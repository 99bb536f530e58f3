//! Writes a run as JSON lines: one object for each event.
//!
//! `docs/reference/trace-formats.md` has every field. Fields are only ever added.

use super::walk::{Walk, Window};
use interleave_model::types::{MessageName, NodeId, NodeNames};
use interleave_scenario::action::print_action;
use interleave_scenario::trace;
use interleave_sim::session::Session;
use interleave_sim::trace::{Event, EventKind};

/// Writes the events of the runs, one run after the other.
pub fn write(runs: &[(&str, &dyn Session)], window: Window, line: &mut dyn FnMut(&str)) {
    for (title, run) in runs {
        let title = (runs.len() > 1).then_some(*title);
        for step in Walk::new(*run, window) {
            line(&event(*run, title, &step.event));
        }
    }
}

/// Returns an event as an object. `title` names the run if there are two.
pub fn event(run: &dyn Session, title: Option<&str>, event: &Event) -> String {
    let (names, info) = (run.names(), run.info());
    let node = event.node.map(|node| names.name(node));
    let mut object = Object::default();
    if let Some(title) = title {
        object.text("run", title);
    }
    object.raw("step", event.step);
    object.raw("at_us", event.at);
    object.maybe("node", node.as_deref());
    what(&mut object, event, names);
    object.text("text", &trace::what(event, names));
    object.number("cause", event.cause);
    object.raw("lamport", event.lamport);
    let clock = names.all().zip(&event.vector).filter(|(_, count)| **count > 0);
    let mut vector = Object::default();
    clock.for_each(|(node, count)| vector.raw(&names.name(node), count));
    object.raw("vector", vector.end());
    let sent = event.sent.iter().map(|sent| {
        let mut object = Object::default();
        message(&mut object, (sent.message, sent.kind), (sent.message.from, sent.to), names);
        object.number("due_us", sent.due_at);
        object.maybe("lost", sent.lost.map(|why| why.text()));
        object.end()
    });
    object.list("sent", sent);
    let notes = event.notes.iter().map(|note| {
        let mut object = Object::default();
        object.text("id", note.id);
        object.text("text", &note.text);
        object.end()
    });
    object.list("notes", notes);
    let mut stamps = Object::default();
    for stamp in &event.stamps {
        let value: Vec<String> = stamp.value.iter().map(ToString::to_string).collect();
        stamps.raw(stamp.clock, format!("[{}]", value.join(",")));
    }
    object.raw("stamps", stamps.end());
    let property = |place: &u32| quoted(info.properties[*place as usize].id);
    object.list("reached", event.reached.iter().map(property));
    object.list("broke", event.broke.iter().map(property));
    object.end()
}

/// Adds the kind of an event and the fields of that kind.
fn what(object: &mut Object, event: &Event, names: NodeNames) {
    let to = event.node.unwrap_or(NodeId(0));
    match &event.kind {
        EventKind::Receive { message: name, kind, summary } => {
            object.text("kind", "receive");
            message(object, (*name, *kind), (name.from, to), names);
            object.text("summary", summary);
        }
        EventKind::Missed { message: name, kind } => {
            object.text("kind", "missed");
            message(object, (*name, *kind), (name.from, to), names);
        }
        EventKind::Timer(timer) => {
            object.text("kind", "timer");
            object.text("timer", timer);
        }
        EventKind::Wake => object.text("kind", "wake"),
        EventKind::Action { action, no_effect } => {
            object.text("kind", "action");
            object.text("action", &print_action(action, names));
            object.maybe("no_effect", no_effect.as_deref());
        }
    }
}

fn message(
    object: &mut Object,
    (name, kind): (MessageName, &str),
    (from, to): (NodeId, NodeId),
    names: NodeNames,
) {
    object.text("message", &name.text(names));
    object.text("message_kind", kind);
    object.text("from", &names.name(from));
    object.text("to", &names.name(to));
}

/// A JSON object under construction.
#[derive(Default)]
pub(super) struct Object(String);

impl Object {
    /// Adds a field whose value is already JSON.
    pub(super) fn raw(&mut self, name: &str, value: impl ToString) {
        self.0.push(if self.0.is_empty() { '{' } else { ',' });
        self.0.push_str(&quoted(name));
        self.0.push(':');
        self.0.push_str(&value.to_string());
    }

    pub(super) fn number(&mut self, name: &str, value: Option<u64>) {
        self.raw(name, value.map_or("null".to_string(), |number| number.to_string()));
    }

    fn text(&mut self, name: &str, value: &str) {
        self.raw(name, quoted(value));
    }

    fn maybe(&mut self, name: &str, value: Option<&str>) {
        self.raw(name, value.map_or("null".to_string(), quoted));
    }

    pub(super) fn list(&mut self, name: &str, items: impl Iterator<Item = String>) {
        self.raw(name, format!("[{}]", items.collect::<Vec<_>>().join(",")));
    }

    pub(super) fn end(mut self) -> String {
        self.0.push_str(if self.0.is_empty() { "{}" } else { "}" });
        self.0
    }
}

/// Quotes a JSON string.
fn quoted(text: &str) -> String {
    let mut out = "\"".to_string();
    for letter in text.chars() {
        match letter {
            '"' | '\\' => out.extend(['\\', letter]),
            letter if letter < ' ' => out.push_str(&format!("\\u{:04x}", letter as u32)),
            letter => out.push(letter),
        }
    }
    out.push('"');
    out
}
