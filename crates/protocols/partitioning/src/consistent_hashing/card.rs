//! The card: how many keys a server holds, and what it is busy with.

use super::MANAGER;
use super::state::State;
use super::view::{owner, standing};
use interleave_blocks::phrases::counted;
use interleave_model::view::{Card, Chip, Icon, Tone};

/// The topics of the lines.
pub(super) const TOPICS: &[&str] = &["keys", "old_ring", "sending"];

/// A server. `latest` is the number of the manager's membership.
pub(super) fn server(state: &State, latest: u64) -> Card {
    let (role, _, tone) = standing(state);
    let mut card = match state.me {
        MANAGER => Card::new(Icon::Store, "manager", Tone::Leading),
        _ => Card::new(Icon::Store, role, tone),
    };
    card = card.wearing(owner(state.me));
    if state.intent.weight > 1 {
        card = card.detail(format!("weight {}", state.intent.weight));
    }

    let held = counted(state.keys.len(), "key");
    card = card.about("keys").value(match state.layout.membership.has(state.me.0) {
        false if !state.keys.is_empty() => Chip::tentative(held),
        _ => Chip::new(held, Tone::Neutral),
    });

    if state.has_new_disk() {
        card = card.about("old_ring").text("empty disk", Tone::Suspect);
    } else if state.number() < latest {
        let text = format!("old ring: v{}, not v{latest}", state.number());
        card = card.about("old_ring").text(text, Tone::Suspect);
    }
    let card = card.about("sending");
    match (state.to_hand_over(), state.pending.first()) {
        (0, None) => card,
        (0, Some(pending)) => card.text(format!("copying {}", pending.key.name), Tone::Trying),
        (left, _) => card.text(format!("{} to send", counted(left, "key")), Tone::Trying),
    }
}
