//! The cards: how far the orchestrator has come, and what each service has done to its accounts.

use super::state::{Entry, Outgoing, State, StepOutcome, Task};
use super::view::{in_words, too_much};
use super::{Msg, ORCHESTRATOR, Saga};
use crate::bank_words;
use interleave_model::spec::Account;
use interleave_model::view::{Card, CardLine, Chip, Icon, Tone};
use interleave_sim::protocol::Servers;

/// The first server, with its oldest unanswered step or else with its latest saga.
pub fn orchestrator(protocol: &Saga, servers: &Servers<'_, Saga>) -> Card {
    let state = &servers.states[ORCHESTRATOR.index()];
    let card = Card::new(Icon::Hub, "", Tone::Leading).about("progress");
    let purpose = |task: &Task| bank_words::purpose(&task.op);

    if let Some(Outgoing {
        msg: msg @ (Msg::Do(task, step) | Msg::Undo(task, step)),
        attempts,
        ..
    }) = state.outbox.first().filter(|_| !protocol.choreographed)
    {
        let chip = match msg {
            Msg::Undo(..) => Chip::new(format!("undo step {}", step + 1), Tone::Suspect),
            _ => Chip::new(format!("step {} of {}", step + 1, task.steps.len()), Tone::Trying),
        };
        let card = card.value(chip).about("purpose").text(purpose(task), Tone::Neutral);
        return match attempts {
            1 => card,
            _ => {
                card.about("attempts").text(format!("no answer: attempt {attempts}"), Tone::Suspect)
            }
        };
    }

    let Some(Entry { task, completed, .. }) = state.sagas.latest().next() else {
        return match servers.states.iter().any(|service| service.touched.is_some()) {
            true => card.value(Chip::new("log is lost", Tone::Violated)),
            false => card.text("no saga yet", Tone::Neutral),
        };
    };
    let chip = match completed {
        None => Chip::new("running", Tone::Trying),
        Some(true) => Chip::new("completed", Tone::Settled),
        Some(false) => Chip::new("undone", Tone::Neutral),
    };
    card.value(chip).about("purpose").text(purpose(task), Tone::Neutral)
}

/// A service, which on request also says what it does about duplicates.
pub fn service(protocol: &Saga, state: &State) -> Card {
    let card = latest_step(state, protocol.servers);
    let outcome = state.touched.as_deref().and_then(|task| state.outcome(task.id));
    let (text, tone) = match (*state.got_duplicate, protocol.compensation_repeated) {
        (true, true) if outcome == Some(StepOutcome::Undone) => ("undone again", Tone::Violated),
        (true, _) => ("duplicate ignored", Tone::Neutral),
        (false, true) => ("no duplicate check", Tone::Suspect),
        (false, false) => return card,
    };
    card.on_request("duplicates", CardLine::Text(text.into(), tone))
}

/// The accounts of a service and its latest step.
fn latest_step(state: &State, servers: u32) -> Card {
    let task = state.touched.as_deref();
    let accounts = bank_words::featured(state.me, servers, task.map(|task| &task.op), true);
    let chips = accounts.iter().map(|&account| {
        let tone = if state.surplus(account) == 0 { Tone::Settled } else { Tone::Violated };
        Chip::new(bank_words::balance(account, state.balance(account)), tone)
    });
    let card = |role, tone| bank_words::with_balances(Card::new(Icon::Store, role, tone), chips);
    let Some((task, outcome)) = task.and_then(|task| Some((task, state.outcome(task.id)?))) else {
        return card("", Tone::Following);
    };

    let (role, tone) = match outcome {
        StepOutcome::Done => ("step done", Tone::Following),
        StepOutcome::Refused(_) => ("refused", Tone::Suspect),
        StepOutcome::Undone => ("undone", Tone::Following),
    };
    if let Some(&wrong) = accounts.iter().find(|account| state.surplus(**account) != 0) {
        let card = card(role, Tone::Violated).about("change");
        return card.text(too_much(wrong, state.surplus(wrong)), Tone::Violated);
    }

    // Of a refused step, the change that was not possible.
    let is_telling = |own: Account| !matches!(outcome, StepOutcome::Refused(short) if short != own);
    let change = task.changes(state.me, servers).into_iter().find(|(own, _)| is_telling(*own));
    let card = card(role, tone).about("change");
    match change {
        Some((account, change)) => card.text(in_words(account, change, outcome), Tone::Neutral),
        None => card,
    }
}
