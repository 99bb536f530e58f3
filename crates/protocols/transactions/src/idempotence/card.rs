//! The cards: the balances, keys and outbox of the payment service, and what has been shipped.

use super::view::latest;
use super::{Idempotence, Key, State, Timer, has_twice};
use crate::bank_words;
use interleave_blocks::accounts::is_person;
use interleave_model::spec::Account;
use interleave_model::types::NodeNames;
use interleave_model::view::{Card, CardLine, Chip, Icon, Tone};

/// How many keys or orders a line has at most.
const CHIPS_MAX: usize = 4;

/// The payment service.
pub fn payment(protocol: &Idempotence, state: &State, names: NodeNames) -> Card {
    let payments = latest(state);
    let twice = payments.split_last().and_then(|(last, earlier)| {
        Some((earlier.iter().rfind(|payment| payment.call == last.call)?, last))
    });
    let has_new_key = twice.is_some_and(|(first, second)| first.request != second.request);
    let (card, tone) = match twice.is_some() {
        true => (Card::new(Icon::Store, "paid twice", Tone::Violated), Tone::Violated),
        false => (Card::new(Icon::Store, "", Tone::Leading), Tone::Settled),
    };

    let accounts: Vec<Account> = match payments.last() {
        Some(payment) => payment.op.changes().into_iter().map(|(account, _)| account).collect(),
        None => Account::people().collect(),
    };
    let balance = |account| Chip::new(bank_words::balance(account, state.balance(account)), tone);
    let card = card
        .about("balances")
        .set(accounts.into_iter().filter(|account| is_person(*account)).map(balance));

    let key = |Key { request: (client, number), .. }: &Key| {
        let text = match names.clients {
            1 => format!("key {number}"),
            _ => format!("key {number} of {}", names.name(*client)),
        };
        stored(text, protocol.key_in_memory)
    };
    let (storage, tone) = match protocol.key_in_memory {
        true => ("keys only in memory", Tone::Suspect),
        false => ("keys are on disk", Tone::Neutral),
    };
    let card = card.on_request("storage", CardLine::Text(storage.into(), tone)).about("known_keys");
    let card = match state.keys.len() {
        0 => card.text("knows no key", Tone::Neutral),
        _ if has_new_key => card.text("each try looked new", Tone::Suspect),
        count => card.sequence(state.keys.range(count.saturating_sub(CHIPS_MAX)..).map(key)),
    };

    let place = if protocol.dual_write { "to send" } else { "outbox" };
    let waiting = match state.outbox[..] {
        [] => {
            let nothing = CardLine::Text(format!("{place}: nothing"), Tone::Neutral);
            return card.on_request("to_send", nothing);
        }
        [order] => format!("{place}: order {order}"),
        _ => format!("{place}: {} orders", state.outbox.len()),
    };
    card.about("to_send").value(stored(waiting, protocol.dual_write)).timer(Timer::Relay.id())
}

/// A chip for something on disk or, dashed, for something that a crash would lose.
fn stored(text: String, is_in_memory: bool) -> Chip {
    if is_in_memory { Chip::tentative(text) } else { Chip::new(text, Tone::Neutral) }
}

/// The shipping service. It shows a paid order of the `office` that will never reach it.
pub fn shipping(protocol: &Idempotence, state: &State, office: &State) -> Card {
    let orders = &state.shipped[state.shipped.len().saturating_sub(CHIPS_MAX)..];
    let count = format!("{} shipped", state.books);
    if has_twice(orders) {
        let card = Card::new(Icon::Server, "shipped twice", Tone::Violated);
        return card
            .about("shipped")
            .value(Chip::new(count, Tone::Violated))
            .about("orders")
            .text("for the same order", Tone::Violated);
    }

    let is_known = |order: &u64| {
        office.outbox.contains(order) || state.shipped.iter().rev().any(|known| known == order)
    };
    if let Some(order) = office.orders.last().filter(|order| !is_known(order)) {
        let card = Card::new(Icon::Server, "never told", Tone::Violated);
        let card = card.about("shipped").value(Chip::new(count, Tone::Violated));
        return card.about("orders").text(format!("order {order} is lost"), Tone::Violated);
    }

    let tone = if state.books > 0 { Tone::Settled } else { Tone::Neutral };
    let card =
        Card::new(Icon::Server, "", Tone::Following).about("shipped").value(Chip::new(count, tone));
    let card = card.about("orders");
    match orders.last() {
        None => card,
        Some(_) if protocol.shipped_again => card.text("remembers no order", Tone::Suspect),
        Some(order) => card.text(format!("remembers order {order}"), Tone::Neutral),
    }
}
