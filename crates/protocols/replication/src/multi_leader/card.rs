//! What the stage shows: a card for each site, and the words on messages.
//!
//! A site has four lists, which a card shows only on request. Otherwise it tells who did what.

use super::view::text;
use super::{Edit, Items, Msg, ORDERS, State, union};
use crate::stamps::seconds;
use interleave_model::spec::Shortcut;
use interleave_model::view::{Card, CardLine, Chip, Icon, Tone};

/// The items that a tap offers to add.
const GROCERIES: [&str; 6] = ["milk", "bread", "eggs", "tea", "rice", "jam"];

/// The last edit at a site, and what the site has not resolved yet.
pub(super) fn card(state: &State) -> Card {
    let mut card = with_lists(Card::new(Icon::Store, "site", Tone::Leading), state).about("edit");
    if state.me == ORDERS {
        card = card.detail("orders edits");
    }

    card = match state.journal.edits.last() {
        Some((true, item)) => card.value(Chip::new(format!("added {item}"), Tone::Neutral)),
        Some((false, item)) => card.value(Chip::new(format!("removed {item}"), Tone::Neutral)),
        None => card.text("no edit here yet", Tone::Neutral),
    };
    card = card.about("unconfirmed");
    card = match state.shared.open.len() {
        0 => card,
        1 => card.text("1 edit unconfirmed", Tone::Trying),
        open => card.text(format!("{open} edits unconfirmed"), Tone::Trying),
    };
    match state.lists.siblings.values.len() {
        0 | 1 => card,
        lists => card.about("conflict").text(format!("{lists} sibling lists"), Tone::Trying),
    }
}

/// Offers the list of each strategy, with the timestamp or the version vector that goes with it.
fn with_lists(mut card: Card, state: &State) -> Card {
    let value = |words: String, tone: Tone| CardLine::Value(Chip::new(words, tone));
    let note = |words: String| CardLine::Text(words, Tone::Neutral);
    let (((at, _), latest), siblings) = (&state.lists.latest, &state.lists.siblings);
    card = card
        .on_request("latest", value(list(latest), Tone::Neutral))
        .on_request("stamp", note(format!("timestamp {}", seconds(*at as i64))));
    for (nth, (_, items)) in siblings.values.iter().enumerate() {
        let line = match siblings.values.len() {
            1 => value(list(items), Tone::Neutral),
            _ => value(format!("sibling {}: {}", nth + 1, text(items)), Tone::Trying),
        };
        card = card.on_request("lists", line);
    }
    let merged = match state.lists.merged.values.len() {
        0 | 1 => list(&union(&state.lists.merged)),
        _ => format!("merged: {}", text(&union(&state.lists.merged))),
    };
    card.on_request("vector", note(format!("vector {}", siblings.seen.show())))
        .on_request("merged", value(merged, Tone::Neutral))
        .on_request("transformed", value(numbered(&state.shared.items), Tone::Neutral))
}

fn list(items: &Items) -> String {
    if items.is_empty() { "empty list".to_string() } else { format!("list: {}", text(items)) }
}

/// A list with the places that edits refer to. A row must not end between a place and its item.
fn numbered(items: &Items) -> String {
    let places = items.iter().enumerate().map(|(nth, item)| format!("{}.\u{a0}{item}", nth + 1));
    if items.is_empty() { list(items) } else { places.collect::<Vec<String>>().join(", ") }
}

/// Offers to add an item and to remove one. Sites begin with different items, so that they conflict.
pub(super) fn shortcuts(state: &State) -> Vec<Shortcut> {
    let items = &state.shared.items;
    let mut groceries = GROCERIES.iter().cycle().skip(state.me.index()).take(GROCERIES.len());
    let new = groceries.find(|new| items.iter().all(|item| **item != ***new));
    let add = new.map(|item| Shortcut::new(&format!("Add {item}"), &format!("add {item}")));

    // Other items might need quotes in a command.
    let old = items.iter().rfind(|item| item.chars().all(char::is_alphanumeric));
    let remove =
        old.map(|item| Shortcut::new(&format!("Remove {item}"), &format!("remove {item}")));
    add.into_iter().chain(remove).collect()
}

/// What a message says.
pub(super) fn words(msg: &Msg) -> String {
    match msg {
        Msg::Lists(_) => "my whole list".to_string(),
        Msg::Edit(packet) => match (&packet.body.edit, packet.body.backlog.len()) {
            (Edit::Insert(place, item), 0) => format!("insert {item} at place {}", place + 1),
            (Edit::Remove(place), 0) => format!("remove place {}", place + 1),
            (Edit::Nothing, 0) => "empty edit".to_string(),
            (_, more) => format!("{} edits", more + 1),
        },
        Msg::Receipt(_) => "received".to_string(),
    }
}
