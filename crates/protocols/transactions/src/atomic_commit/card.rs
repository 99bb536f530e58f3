//! The cards: what the coordinator has decided, and what each participant has promised and locked.

use super::state::{Coordinated, Id, Joined, Outcome, Phase, Proposal, Stage, State};
use super::view::ended;
use super::{AtomicCommit, COORDINATOR, Timer, Variant, verb};
use crate::bank_words;
use interleave_model::spec::{Account, BankOp};
use interleave_model::view::{Card, CardLine, Chip, Icon, Tone};
use interleave_sim::protocol::Servers;

type All<'a> = Servers<'a, AtomicCommit>;

/// The coordinator, with its oldest open transaction or else with its latest decision.
pub fn coordinator(protocol: &AtomicCommit, servers: &All<'_>) -> Card {
    let state = &servers.states[COORDINATOR.index()];
    let card = Card::new(Icon::Hub, "", Tone::Leading).about("decision");
    if let Some(led) = state.led.first() {
        let (chip, progress) = progress(state, led, servers.names.servers);
        let card = with_grounds(card, state, led.task.id);
        let card = card.value(chip).about("progress").text(progress, Tone::Neutral);
        return card.timer(Timer::Timeout.id()).about("purpose").text(
            format!("T{}: {}", led.task.id, bank_words::purpose(&led.task.op)),
            Tone::Neutral,
        );
    }

    let Some(id) = servers.states.iter().filter_map(|state| latest(state)).max() else {
        return card.text("no transaction", Tone::Neutral);
    };
    let Some(outcome) = state.live.outcome(id) else {
        return card
            .value(Chip::new("no decision", Tone::Suspect))
            .text("in its log", Tone::Neutral);
    };
    let card = with_grounds(card, state, id).value(decided(outcome.commit));
    match protocol.variant {
        Variant::TwoPhase | Variant::PresumedAbort => {
            card.about("progress").text(format!("has forgotten T{id}"), Tone::Neutral)
        }
        Variant::ThreePhase | Variant::Consensus => card,
    }
}

/// Offers what a commit rests on: the votes, and the record on the coordinator's disk.
fn with_grounds(card: Card, state: &State, id: Id) -> Card {
    let is_announced = state.disk.decided.iter().any(|it| it.task.id == id && it.commit);
    if !is_announced && !state.disk.outcome(id).is_some_and(|outcome| outcome.commit) {
        return card;
    }

    let line = |text: &str| CardLine::Text(text.into(), Tone::Neutral);
    card.on_request("grounds", line("all voted yes"))
        .on_request("grounds", line("“commit” is on disk"))
}

/// The transaction that a server is busy with, or else the one that ended there last.
fn latest(state: &State) -> Option<Id> {
    let open = state.joined.last().map(|joined| joined.task.id);
    open.or(state.live.ended.last().copied())
}

fn decided(commit: bool) -> Chip {
    Chip::new(ended(commit), if commit { Tone::Settled } else { Tone::Neutral })
}

/// The phase of a transaction, and the answers that its coordinator has in this phase.
fn progress(state: &State, led: &Coordinated, servers: u32) -> (Chip, String) {
    let (id, all) = (led.task.id, led.task.peers.count_ones());
    let answered = |what| format!("{} of {all} {what}", led.answered.count_ones());
    match led.phase {
        Phase::Working => (Chip::tentative("undecided"), answered("locked")),
        Phase::Voting => (Chip::tentative("undecided"), answered("voted yes")),
        Phase::PreCommitting => (Chip::tentative("pre-commit"), answered("are ready")),
        Phase::Proposing => match state.proposals.iter().find(|it| it.task.id == id) {
            Some(proposal) => proposed(proposal, servers),
            None => (Chip::tentative("undecided"), "waits for a majority".to_string()),
        },
        Phase::Announcing(commit) => {
            let decision = state.live.decided.iter().find(|decided| decided.task.id == id);
            let missing = decision.map_or(0, |decided| decided.to.count_ones());
            (decided(commit), format!("{} of {all} are done", all - missing))
        }
        Phase::Recovering => {
            (Chip::new("no decision", Tone::Suspect), "must ask the others".into())
        }
    }
}

fn proposed(proposal: &Proposal, servers: u32) -> (Chip, String) {
    let (answered, what) = match proposal.accepted {
        Some(accepted) => (accepted, "accepted"),
        None => (proposal.promised, "promised"),
    };
    let chip = Chip::tentative(format!("{}?", verb(proposal.commit)));
    (chip, format!("{} of {servers} {what}", answered.count_ones()))
}

/// A participant, with its accounts and the transaction that has locked them.
pub fn participant(state: &State, servers: &All<'_>) -> Card {
    let count = servers.names.servers;
    let holder = state.joined.iter().find(|joined| joined.stage != Stage::Waiting);
    let last = last_outcome(state);
    let task = holder.map(|joined| &joined.task).or(last.map(|outcome| &outcome.task));

    let (role, tone) = match (holder, last) {
        _ if state.is_blocked() => ("blocked", Tone::Suspect),
        (Some(joined), _) if joined.poll.is_some() || !state.proposals.is_empty() => {
            ("takes over", Tone::Leading)
        }
        (Some(joined), _) => {
            match state.live.acceptors.get(joined.task.id).and_then(|it| it.accepted) {
                Some((_, true)) => ("has “commit”", Tone::Trying),
                Some((_, false)) => ("has “abort”", Tone::Trying),
                None => stage(joined.stage),
            }
        }
        (None, Some(outcome)) if is_disputed(outcome.task.id, servers) => {
            (ended(outcome.commit), Tone::Violated)
        }
        (None, Some(outcome)) => (ended(outcome.commit), Tone::Following),
        (None, None) => ("", Tone::Following),
    };

    let latest = task.map(|task| &task.op);
    let accounts = bank_words::featured(state.me, count, latest, !is_about_money(servers));
    let chip = |account: Account| {
        let tone = if state.lock(account, count).is_some() { Tone::Trying } else { Tone::Settled };
        Chip::new(bank_words::balance(account, state.live.balance(account)), tone)
    };
    let card = bank_words::with_balances(
        Card::new(Icon::Store, role, tone),
        accounts.into_iter().map(chip),
    );
    match holder {
        Some(joined) => with_lock(card, state, joined, servers),
        None if last.is_some() => {
            card.on_request("unlocked", CardLine::Text("lock released".into(), Tone::Neutral))
        }
        None => card,
    }
}

/// Returns true if there are transactions, and none of the open or latest ones is an order.
fn is_about_money(servers: &All<'_>) -> bool {
    let tasks = servers.states.iter().flat_map(|state| {
        let open = state.led.iter().map(|led| &led.task);
        let open = open.chain(state.joined.iter().map(|joined| &joined.task));
        open.chain(last_outcome(state).map(|outcome| &outcome.task))
    });
    let mut tasks = tasks.peekable();
    tasks.peek().is_some() && tasks.all(|task| !matches!(task.op, BankOp::Order(_)))
}

fn last_outcome(state: &State) -> Option<&Outcome> {
    state.live.outcome(*state.live.ended.last()?)
}

fn stage(stage: Stage) -> (&'static str, Tone) {
    match stage {
        Stage::Waiting | Stage::Working => ("not voted", Tone::Following),
        Stage::Prepared => ("voted yes", Tone::Trying),
        Stage::PreCommitted => ("pre-committed", Tone::Trying),
    }
}

/// Returns true if the servers have decided differently on a transaction.
fn is_disputed(id: Id, servers: &All<'_>) -> bool {
    let outcomes = || servers.states.iter().filter_map(|state| state.live.outcome(id));
    outcomes().any(|outcome| outcome.commit) && outcomes().any(|outcome| !outcome.commit)
}

/// Adds the change that the holder of the locks will make if it commits, and who waits for it.
fn with_lock(mut card: Card, state: &State, holder: &Joined, servers: &All<'_>) -> Card {
    let names = servers.names;
    if let Some(&(account, change)) = holder.task.changes(state.me, names.servers).first() {
        card = card
            .about("lock")
            .value(Chip::tentative(format!("locked: {}", bank_words::change(account, change))));
    }
    if holder.stage >= Stage::Prepared {
        card = card.timer(Timer::Timeout.id());
    }
    if state.disk.prepared.iter().any(|task| task.id == holder.task.id) {
        card = card.on_request("saved", CardLine::Text("saved to disk".into(), Tone::Neutral));
    }

    let card = card.about("waits");
    let queued = state.joined.iter().find(|joined| joined.stage == Stage::Waiting);
    match (queued, state.readers.first()) {
        (Some(queued), _) => {
            card.text(format!("T{} waits for T{}", queued.task.id, holder.task.id), Tone::Suspect)
        }
        (None, Some(reader)) => {
            card.text(format!("{} has to wait", names.name(reader.client)), Tone::Suspect)
        }
        (None, None) if state.is_blocked() => card.text("has voted yes", Tone::Neutral),
        (None, None) => card,
    }
}
