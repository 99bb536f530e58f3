//! What the stage shows: a card for each server, the overlap of quorums, and the words on messages.

use super::view::{newest, text};
use super::{Copy, Msg, QuorumStore, State, Written};
use crate::stamps::seconds;
use interleave_blocks::copies::{Overlap, chip, first_keys};
use interleave_model::types::{NodeId, NodeNames};
use interleave_model::view::{Card, CardLine, Chip, Icon, Remark, Tone};
use interleave_sim::protocol::Servers;

fn overlap<'a>(servers: &Servers<'a, QuorumStore>) -> Overlap<'a> {
    Overlap::of(servers.states.iter().map(|state| &*state.journal.recent))
}

/// The values of a copy, unless it has none.
fn values(copy: &Copy) -> Option<String> {
    copy.values.iter().any(|(_, written)| written.value.is_some()).then(|| text(copy))
}

/// A server's copies, that of the last write first, and the quorums that it belongs to.
pub(super) fn card(engine: &QuorumStore, node: NodeId, servers: &Servers<'_, QuorumStore>) -> Card {
    let (state, overlap) = (&servers.states[node.index()], overlap(servers));
    let stores = |key: &&str| state.copies.contains_key(*key) || engine.homes(key).contains(&node);
    let own = state.copies.keys().map(|key| &**key);
    let copy = |key: &str| {
        let copy = state.copy(key);
        let is_current = copy.values == newest(engine, servers, key).values;
        let mut chip = chip(key, values(&copy).as_deref(), is_current);
        if is_current && copy.values.len() > 1 {
            chip.tone = Tone::Trying;
        }
        chip
    };
    let keys = first_keys(overlap.key.filter(stores).into_iter().chain(own));
    let copies: Vec<Chip> = keys.into_iter().map(copy).collect();

    let card = if let Some((home, _)) = state.hints.first() {
        let card = Card::new(Icon::Store, "stand-in", Tone::Trying);
        card.detail(format!("for {}", servers.names.name(*home)))
    } else if copies.iter().any(|copy| copy.tone == Tone::Suspect) {
        Card::new(Icon::Store, "behind", Tone::Suspect)
    } else {
        Card::new(Icon::Store, "replica", Tone::Following)
    };
    let mut card = card.about("value");
    if let Some(key) = overlap.key.filter(|_| !engine.siblings) {
        card = with_stamps(card, state, key);
    }
    let card = match overlap.key {
        _ if !copies.is_empty() => copies.into_iter().fold(card, Card::value),
        Some(_) => card.text("for other keys", Tone::Neutral),
        None => card.text("no data yet", Tone::Neutral),
    };
    match overlap.membership(node) {
        Some(membership) => card.about("member").text(membership, Tone::Neutral),
        None => card,
    }
}

/// Offers the value of a key with its timestamp, and the server's own last write if that has lost.
fn with_stamps(mut card: Card, state: &State, key: &str) -> Card {
    let stamped = |written: &Written| {
        let value = written.value.as_deref().unwrap_or("deleted");
        format!("{value}, stamp {}", seconds(written.at as i64))
    };
    let copy = state.copy(key);
    let Some((_, kept)) = copy.values.first() else { return card };
    card = card.on_request("stamp", CardLine::Value(Chip::new(stamped(kept), Tone::Settled)));
    match &state.journal.last.0 {
        Some((written, own)) if **written == *key && own.at < kept.at => {
            let chip = Chip::new(format!("{}: dropped", stamped(own)), Tone::Violated);
            card.on_request("dropped", CardLine::Value(chip))
        }
        _ => card,
    }
}

/// Whether the last write and read overlap, or else whether they must.
pub(super) fn remark(engine: &QuorumStore, servers: &Servers<'_, QuorumStore>) -> Remark {
    overlap(servers).remark(servers.names).unwrap_or_else(|| {
        let (sum, copies) = (engine.read + engine.write, engine.copies);
        let (detail, tone) = match sum > copies {
            true => (format!("is more than N = {copies}"), Tone::Settled),
            false => (format!("is not more than N = {copies}"), Tone::Suspect),
        };
        Remark::new(format!("R + W = {sum}"), detail, tone)
    })
}

/// What a message says.
pub(super) fn words(msg: &Msg, names: NodeNames) -> String {
    match msg {
        Msg::Store(_, key, _, Some(home)) => format!("keep {key} for {}", names.name(*home)),
        Msg::Store(_, key, copy, None) => match values(copy) {
            Some(values) => format!("store {key} = {values}"),
            None => format!("delete {key}"),
        },
        Msg::Stored(_) => "stored".to_string(),
        Msg::Fetch(_, key) => format!("your {key}?"),
        Msg::Found(_, copy) => format!("found {}", values(copy).as_deref().unwrap_or("nothing")),
        Msg::Compare(_, hashes) if hashes.len() == 1 => "same hash?".to_string(),
        Msg::Compare(_, hashes) => format!("same {} hashes?", hashes.len()),
        Msg::Exchange(copies, ..) => match &copies[..] {
            [] => "send your copies".to_string(),
            [(key, _)] => format!("my copy of {key}"),
            copies => format!("my {} copies", copies.len()),
        },
    }
}
