//! Explains to learners what has just happened: one event, in one plain sentence.

use std::rc::Rc;

use crate::sim::contract::session::Session;
use crate::sim::description::action::{Action, Target};
use crate::sim::description::info::{Importance, Info, MarkKind};
use crate::sim::machine::trace::{Event, EventKind, Note};
use crate::types::{MILLISECOND, NodeNames, Time};

/// Marked events closer together than this belong to one burst.
const BURST: Time = 50 * MILLISECOND;

/// At most this many marked events of a burst are compared.
const COMPARED: usize = 64;

/// Returns the event that best explains the current position of a run: the most important one of
/// the latest burst of marked events. If no event is marked, returns the last one with a note of
/// the protocol.
pub fn latest(session: &mut dyn Session) -> Option<Rc<Event>> {
    let (step, info) = (session.step_count(), session.info());
    let marks = session.marks().iter().rev();
    let mut marks = marks.filter(|mark| mark.step <= step && mark.kind != MarkKind::Client);
    let Some(last) = marks.next() else {
        let before = (step.saturating_sub(COMPARED as u64)..=step).rev();
        return before.filter_map(|step| session.event(step)).find(|event| !event.notes.is_empty());
    };
    let before = marks.take_while(|mark| mark.at + BURST >= last.at).take(COMPARED);
    let steps: Vec<u64> = std::iter::once(last).chain(before).map(|mark| mark.step).collect();
    let events = steps.into_iter().filter_map(|step| session.event(step));
    events.max_by_key(|event| (importance(event, info), event.step))
}

/// Returns the sentence for an event: the rule that it broke, or else the most important thing that
/// the protocol reported. `None` if the protocol reported nothing.
pub fn sentence(event: &Event, info: &Info) -> Option<String> {
    let broken = event.broke.first().and_then(|&place| info.properties.get(place as usize));
    if let Some(broken) = broken {
        return Some(format!("{} is violated. The rule is: {}", broken.title, broken.statement));
    }
    Some(main_note(event, info)?.plain.clone())
}

/// Returns the sentence for a step on the way to something, with its importance: what the protocol
/// reported, or else the fault. `None` for all other events.
pub fn step(event: &Event, info: &Info, names: NodeNames) -> Option<(Importance, String)> {
    if let Some(note) = main_note(event, info) {
        return Some((note_importance(note, info)?, note.plain.clone()));
    }
    match &event.kind {
        EventKind::Action { action, no_effect: None } => {
            Some((Importance::Turn, fault(action, names)?))
        }
        _ => None,
    }
}

/// Describes a fault of nodes or of the whole network, and its end. `None` for other actions.
pub fn fault(action: &Action, names: NodeNames) -> Option<String> {
    let name = |target: &Target| match target {
        Target::Node(node) => names.name(*node),
        Target::All => "every server".to_string(),
        Target::Role(role) => format!("the {role}"),
    };
    let list = |side: &[Target]| match side.len() {
        ..=6 => side.iter().map(name).collect::<Vec<_>>().join(", "),
        count => format!("{} and {} other nodes", name(&side[0]), count - 1),
    };
    let text = match action {
        Action::Crash(target) => {
            format!("{} crashes. Only what is on its disk remains.", name(target))
        }
        Action::Restart(target) => format!("{} restarts from its disk.", name(target)),
        Action::Pause { target, .. } => format!("{} pauses.", name(target)),
        Action::Resume(target) => format!("{} continues.", name(target)),
        Action::Partition(sides) if sides.len() == 2 => {
            format!("The network splits: {} cannot reach {}.", list(&sides[0]), list(&sides[1]))
        }
        _ => return None,
    };
    Some(capitalized(text))
}

/// Begins a sentence with a capital letter, unless it begins with the name of a node, such as `n1`.
pub fn capitalized(mut text: String) -> String {
    if !text[1..].starts_with(|letter: char| letter.is_ascii_digit()) {
        text[..1].make_ascii_uppercase();
    }
    text
}

/// Returns the most important thing that the protocol reported.
pub fn main_note<'a>(event: &'a Event, info: &Info) -> Option<&'a Note> {
    // The first of several equally important notes led to the others.
    event.notes.iter().rev().max_by_key(|note| note_importance(note, info))
}

/// How much an event matters. A broken rule comes before everything that a protocol reports.
fn importance(event: &Event, info: &Info) -> (bool, Option<Importance>) {
    let notes = event.notes.iter().filter_map(|note| note_importance(note, info));
    (!event.broke.is_empty(), notes.max())
}

fn note_importance(note: &Note, info: &Info) -> Option<Importance> {
    info.notes.iter().find(|known| known.id == note.id).map(|known| known.importance)
}
