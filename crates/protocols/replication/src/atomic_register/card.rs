//! What the stage shows: a card for each server, the overlap of majorities, and the words on messages.

use super::{AtomicRegister, Copy, Msg, Operation, show};
use interleave_blocks::copies::{Overlap, chip, first_keys};
use interleave_blocks::quorum::majority;
use interleave_model::types::NodeId;
use interleave_model::view::{Card, CardLine, Chip, Icon, Remark, Tone};
use interleave_sim::protocol::Servers;

fn overlap<'a>(servers: &Servers<'a, AtomicRegister>) -> Overlap<'a> {
    Overlap::of(servers.states.iter().map(|state| &*state.recent))
}

/// A server's copies, that of the last write first, and its part in an operation.
pub(super) fn card(node: NodeId, servers: &Servers<'_, AtomicRegister>) -> Card {
    let (state, overlap) = (&servers.states[node.index()], overlap(servers));
    let keys = first_keys(overlap.key.into_iter().chain(state.copies.keys().map(|key| &**key)));
    let copy = |key: &&str| {
        let Copy { version, value } = state.copy(key);
        let is_current = servers.states.iter().all(|other| other.copy(key).version <= version);
        chip(key, value.as_deref(), is_current)
    };
    let copies: Vec<Chip> = keys.iter().map(copy).collect();

    let mut card = match copies.iter().any(|copy| copy.tone == Tone::Suspect) {
        true => Card::new(Icon::Store, "behind", Tone::Suspect),
        false => Card::new(Icon::Store, "replica", Tone::Following),
    };
    if let Some(key) = keys.first() {
        let version = format!("version {}", show(state.copy(key).version));
        card = card.on_request("version", CardLine::Text(version, Tone::Neutral));
    }
    card = card.about("value");
    card = match keys[..] {
        [] => card.text("no data yet", Tone::Neutral),
        [key] => card.detail(format!("version {}", show(state.copy(key).version))),
        _ => card,
    };
    card = copies.into_iter().fold(card, Card::value);

    match (state.running.first(), overlap.membership(node)) {
        (Some(operation), _) => card.about("round").text(round(operation), Tone::Trying),
        (None, Some(membership)) => card.about("member").text(membership, Tone::Neutral),
        (None, None) => card,
    }
}

fn round(operation: &Operation) -> &'static str {
    match (operation.storing, &operation.write) {
        (false, _) => "round 1: asks",
        (true, Some(_)) => "round 2: stores",
        (true, None) => "round 2: writes back",
    }
}

/// Where the last write and read overlap, or else why they will.
pub(super) fn remark(servers: &Servers<'_, AtomicRegister>) -> Remark {
    overlap(servers).remark(servers.names).unwrap_or_else(|| {
        let all = servers.names.servers;
        let text = format!("majority: {} of {all}", majority(all));
        Remark::new(text, "any two majorities overlap", Tone::Neutral)
    })
}

/// What a message says.
pub(super) fn words(msg: &Msg) -> String {
    match msg {
        Msg::Ask(_, key) => format!("latest {key}?"),
        Msg::Latest(_, Copy { value: None, .. }) => "I have no value".to_string(),
        Msg::Latest(_, Copy { value: Some(value), version }) => {
            format!("{value}, version {}", show(*version))
        }
        Msg::Store(_, key, Copy { value: Some(value), .. }) => format!("store {key} = {value}"),
        Msg::Store(_, key, Copy { value: None, .. }) => format!("store: no {key}"),
        Msg::Stored(_) => "stored".to_string(),
    }
}
