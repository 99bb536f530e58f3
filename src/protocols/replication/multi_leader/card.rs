//! What the stage shows: a card for each site, and the words on messages.
//!
//! A site has four lists, which only the table of strategies can show. A card tells who did what.

use super::{Edit, Msg, ORDERS, State};
use crate::service::Shortcut;
use crate::view::{Card, Chip, Icon, Tone};

/// The items that a tap offers to add.
const GROCERIES: [&str; 6] = ["milk", "bread", "eggs", "tea", "rice", "jam"];

/// The last edit at a site, and what the site has not resolved yet.
pub(super) fn card(state: &State) -> Card {
    let mut card = Card::new(Icon::Store, "site", Tone::Leading);
    if state.me == ORDERS {
        card = card.detail("orders edits");
    }

    card = match state.journal.edits.last() {
        Some((true, item)) => card.value(Chip::new(format!("added {item}"), Tone::Neutral)),
        Some((false, item)) => card.value(Chip::new(format!("removed {item}"), Tone::Neutral)),
        None => card.text("no own edit", Tone::Neutral),
    };
    card = match state.shared.open.len() {
        0 => card,
        1 => card.text("1 edit unconfirmed", Tone::Trying),
        open => card.text(format!("{open} edits unconfirmed"), Tone::Trying),
    };
    match state.lists.siblings.values.len() {
        0 | 1 => card,
        lists => card.text(format!("{lists} sibling lists"), Tone::Trying),
    }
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
            (Edit::Insert(place, item), 0) => format!("insert {item} at {}", place + 1),
            (Edit::Remove(place), 0) => format!("remove place {}", place + 1),
            (Edit::Nothing, 0) => "empty edit".to_string(),
            (_, more) => format!("{} edits", more + 1),
        },
        Msg::Receipt(_) => "received".to_string(),
    }
}
