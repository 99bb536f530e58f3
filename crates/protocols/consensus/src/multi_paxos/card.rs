//! What the stage shows: a card for each server, and the words on messages.

use super::ledger::Slot;
use super::state::{Role, State};
use super::view::{content, last_slot};
use super::{Msg, MultiPaxos, Timer};
use interleave_blocks::logs::{rivals, with_tail};
use interleave_model::view::{Card, Icon, Remark, Tone};
use interleave_sim::protocol::Servers;

/// A server's role, ballot and log.
pub(super) fn card(state: &State) -> Card {
    let ballot = state.promised;
    let (role, tone) = match state.role {
        Role::Leader => ("leader", Tone::Leading),
        Role::Candidate => ("candidate", Tone::Trying),
        Role::Follower => ("follower", Tone::Following),
    };
    let mut card = Card::new(Icon::Store, role, tone);
    if !ballot.is_none() {
        card = card.detail(format!("ballot {ballot}"));
    }
    if !state.is_leader() {
        card = card.timer(Timer::Election.id());
    }

    let card = with_tail(card.about("log"), last_slot(state), &|slot| match content(state, slot) {
        Some((proposal, is_chosen)) => (proposal.command.short(), is_chosen),
        None => ("gap".to_string(), false),
    });
    let card = card.essential().about("waiting");
    match state.queue.len() {
        0 => card,
        count => card.text(format!("{count} waiting for a slot"), Tone::Trying),
    }
}

/// Points out several leaders, or else a choice that no server knows yet.
pub(super) fn remark(paxos: &MultiPaxos, servers: &Servers<'_, MultiPaxos>) -> Option<Remark> {
    let leaders = servers.states.iter().filter(|state| state.is_leader());
    let ballots: Vec<u64> = leaders.map(|state| state.promised.generation()).collect();
    rivals("leaders", "ballot", &ballots).or_else(|| {
        let known = |state: &State| state.learned.last().max(state.recalled.0.last());
        let slot = servers.states.iter().map(|state| known(state)).max()? + 1;
        is_chosen(paxos, slot, servers).then(|| {
            Remark::new(format!("slot {slot} is chosen"), "no server knows it yet", Tone::Settled)
        })
    })
}

/// Returns true if a quorum holds the same proposal in a slot.
fn is_chosen(paxos: &MultiPaxos, slot: Slot, servers: &Servers<'_, MultiPaxos>) -> bool {
    let accepted = || servers.states.iter().filter_map(|state| state.accepted.get(slot));
    let needed = paxos.quorums.phase2 as usize;
    accepted().any(|proposal| accepted().filter(|other| *other == proposal).count() >= needed)
}

/// What a message says.
pub(super) fn words(msg: &Msg) -> String {
    match msg {
        Msg::Prepare(it) => format!("promise {} from slot {}?", it.ballot, it.first),
        Msg::Promise(promise) => match &promise.accepted[..] {
            [] => format!("I promise {}", promise.ballot),
            [(slot, proposal)] => format!("yes, slot {slot} has {}", proposal.command.short()),
            accepted => format!("yes, I report {} slots", accepted.len()),
        },
        Msg::Accept(accept) => format!("slot {}: accept {}?", accept.slot, accept.command.short()),
        Msg::Accepted(accepted) => format!("accepted slot {}", accepted.slot),
        Msg::Nack(nack) => format!("no, I promised {}", nack.promised),
        Msg::Heartbeat(it) if it.chosen > 0 => format!("heartbeat, chosen: {}", it.chosen),
        Msg::Heartbeat(_) => "heartbeat".to_string(),
        Msg::Learn(learn) => format!("I lack slot {}", learn.first),
        Msg::Chosen(chosen) => match &chosen.proposals[..] {
            [proposal] => format!("slot {} is {}", chosen.first, proposal.command.short()),
            proposals => format!("{} chosen commands", proposals.len()),
        },
    }
}
