//! What the stage shows: a card for each server, and the words on messages.

use super::log::Log;
use super::state::{Role, State};
use super::{Msg, PrimaryReplica, Ship, Timer};
use interleave_blocks::copies::{chip, first_keys};
use interleave_blocks::logs::rivals;
use interleave_blocks::sessions::Command;
use interleave_model::sort::SortShort;
use interleave_model::spec::{KeyValueOp, Shortcut};
use interleave_model::types::NodeId;
use interleave_model::view::{Card, CardLine, Chip, Icon, Remark, Tone};
use interleave_sim::protocol::Servers;

/// The number of entries at the end of a log that a card considers.
const TAIL: u64 = 8;

/// What a read would find of the keys that were written last, and what the server waits for.
pub(super) fn card(node: NodeId, servers: &Servers<'_, PrimaryReplica>) -> Card {
    let state = &*servers.states[node.index()];
    let primaries = servers.states.iter().filter(|state| state.is_primary());
    let newest = primaries.max_by_key(|state| state.epoch).map_or(state, |newest| newest);

    let keys = first_keys(last_keys(&newest.log).chain(last_keys(&state.log)));
    let copy = |key: &str| {
        let value = state.machine.store.get(key);
        chip(key, value, value == newest.machine.store.get(key))
    };
    let mut copies: Vec<Chip> = keys.into_iter().map(copy).collect();
    // A small card has room for one copy, which should be the stale one.
    copies.sort_short_by_key(|copy| copy.tone != Tone::Suspect);
    let is_behind = copies.first().is_some_and(|copy| copy.tone == Tone::Suspect);

    let (role, tone) = match state.role {
        Role::Primary if state.epoch < newest.epoch => ("old primary", Tone::Leading),
        Role::Primary => ("primary", Tone::Leading),
        Role::Candidate => ("candidate", Tone::Trying),
        Role::Replica if is_behind => ("behind", Tone::Suspect),
        Role::Replica => ("replica", Tone::Following),
    };
    let mut card = Card::new(Icon::Store, role, tone).about("value");
    let version = format!("version {}", state.applied);
    card = card.on_request("version", CardLine::Text(version, Tone::Neutral));
    if let Some(read) = state.reads.first() {
        let token = format!("read waits for version\u{a0}{}", read.seen.1);
        card = card.on_request("token", CardLine::Text(token, Tone::Trying));
    }
    // Epochs matter from the first failover on.
    if servers.states.iter().any(|state| state.epoch > 1) {
        card = card.detail(format!("epoch {}", state.epoch));
    }
    if !state.is_primary() {
        card = card.timer(Timer::Patience.id());
    }
    if copies.is_empty() {
        card = card.text("no data yet", Tone::Neutral);
    }
    waiting(copies.into_iter().fold(card, Card::value), state)
}

/// Adds the reads that wait for newer data, or else the writes that are not applied yet.
fn waiting(mut card: Card, state: &State) -> Card {
    if !state.reads.is_empty() {
        return card.about("waiting").text("a read waits", Tone::Trying);
    }
    let last = state.log.len();
    let open = state.log.range(state.applied.max(last.saturating_sub(TAIL)), last);
    let writes = open.filter(|entry| entry.command != Command::NoOp);
    let chips: Vec<Chip> = writes.map(|entry| Chip::tentative(entry.command.short())).collect();
    if !chips.is_empty() {
        let name = if state.is_primary() { "pending" } else { "copy" };
        card.push("pending", CardLine::Named(name.to_string(), chips));
    }
    card
}

/// The keys of the last writes in a log, the newest first.
fn last_keys(log: &Log) -> impl Iterator<Item = &str> {
    let numbers = log.len().saturating_sub(TAIL) + 1..=log.len();
    numbers.rev().filter_map(|number| {
        let Command::Client(request) = &log.get(number)?.command else { return None };
        let (KeyValueOp::Get(key)
        | KeyValueOp::Put(key, _)
        | KeyValueOp::Append(key, _)
        | KeyValueOp::Cas(key, ..)
        | KeyValueOp::Delete(key)) = &request.op;
        Some(&**key)
    })
}

/// Points out that several running servers act as the primary.
pub(super) fn remark(servers: &Servers<'_, PrimaryReplica>) -> Option<Remark> {
    let running = servers.states.iter().filter(|state| servers.up[state.me.index()]);
    let epochs: Vec<u64> = running.filter(|it| it.is_primary()).map(|it| it.epoch).collect();
    rivals("primaries", "epoch", &epochs)
}

/// An operator can promote any server but a primary.
pub(super) fn shortcuts(state: &State) -> Vec<Shortcut> {
    Vec::from_iter((!state.is_primary()).then(|| Shortcut::new("Promote", "promote")))
}

/// What a message says.
pub(super) fn words(msg: &Msg) -> String {
    match msg {
        Msg::Ship(Ship { entries, .. }) => match &entries[..] {
            [] => "heartbeat".to_string(),
            [entry] => format!("copy {}", entry.command.short()),
            entries => format!("copy {} entries", entries.len()),
        },
        Msg::Confirm { upto: 0, .. } => "ok".to_string(),
        Msg::Confirm { upto, .. } => format!("confirms write {upto}"),
        Msg::Diverged { .. } => "I lack earlier writes".to_string(),
        Msg::TakeOver { epoch, .. } => format!("may I lead epoch {epoch}?"),
        Msg::Agree { more: None, .. } => "agreed".to_string(),
        Msg::Agree { more: Some(more), .. } if more.is_partial => "first take these".to_string(),
        Msg::Agree { more: Some(_), .. } => "agreed, take my log".to_string(),
        Msg::Outdated { epoch } => format!("epoch {epoch} has begun"),
    }
}
