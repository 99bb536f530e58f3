//! Input of the event filter.

use web_sys::{Event, HtmlInputElement, HtmlSelectElement, InputEvent, KeyboardEvent};
use yew::TargetCast;

use crate::player::analysis::{Filter, Request};
use crate::player::scene::Scene;
use crate::sim::navigate::Kind;
use crate::types::NodeId;
use crate::ui::state::store::{Command, Store};

fn change(store: &Store, change: impl FnOnce(&mut Filter)) {
    let mut filter = store.page().analysis.filter.clone();
    change(&mut filter);
    store.send(Command::Analysis(Request::Filter(filter)));
}

/// Searches for the text of the field.
pub fn on_text(store: &Store, event: &InputEvent) {
    let field: HtmlInputElement = event.target_unchecked_into();
    change(store, |filter| filter.text = field.value().into());
}

/// Searches for events at the chosen node; the first entry stands for all nodes.
pub fn on_node(store: &Store, event: &Event) {
    let list: HtmlSelectElement = event.target_unchecked_into();
    let node = u32::try_from(list.selected_index() - 1).ok().map(NodeId);
    change(store, |filter| filter.node = node);
}

/// Searches for events of the chosen kind; the first entry stands for all kinds.
pub fn on_kind(store: &Store, event: &Event) {
    let list: HtmlSelectElement = event.target_unchecked_into();
    let scene = store.model().scene;
    let mut kinds = kinds(&scene).into_iter().flat_map(|(_, kinds)| kinds);
    let place = usize::try_from(list.selected_index() - 1).ok();
    let kind = place.and_then(|place| kinds.nth(place)).unwrap_or(Kind::Any);
    change(store, |filter| filter.kind = kind);
}

/// Enter goes to the next match, Shift+Enter to the previous one.
pub fn on_key(store: &Store, event: &KeyboardEvent) {
    if event.key() != "Enter" {
        return;
    }
    event.prevent_default();
    let (before, after) = neighbours(store, store.model().scene.step);
    if let Some(step) = if event.shift_key() { before } else { after } {
        store.send(Command::Seek(step));
    }
}

/// Returns the last match before a step and the first one after it.
pub fn neighbours(store: &Store, step: u64) -> (Option<u64>, Option<u64>) {
    store.read(|run| {
        let before = run.found().partition_point(|found| *found < step);
        let after = run.found().partition_point(|found| *found <= step);
        (before.checked_sub(1).map(|at| run.found()[at]), run.found().get(after).copied())
    })
}

/// Every kind of event but [`Kind::Any`], in groups.
pub fn kinds(scene: &Scene) -> [(&'static str, Vec<Kind>); 4] {
    let info = scene.info;
    let mut incidents = vec![Kind::Violation, Kind::Fault];
    if scene.names.all().count() > 1 || !info.messages.is_empty() {
        incidents.push(Kind::Lost);
    }
    let mut messages: Vec<Kind> = info.messages.iter().map(|kind| Kind::Message(kind.id)).collect();
    let mut timers: Vec<Kind> = info.timers.iter().map(|timer| Kind::Timer(timer.id)).collect();
    if scene.names.clients > 0 {
        incidents.push(Kind::Request);
        messages.extend([Kind::Message("Request"), Kind::Message("Reply")]);
        timers.extend([Kind::Timer("timeout"), Kind::Timer("backoff")]);
    }
    let notes = info.notes.iter().map(|note| Kind::Note(note.id));
    let notes = std::iter::once(Kind::Note("")).chain(notes).collect();
    [
        ("Incidents", incidents),
        ("Received messages", messages),
        ("Timers", timers),
        ("Notes", notes),
    ]
}
