//! The two cards.

use super::super::rpc::{Node, view};

use super::SERVER;
use interleave_model::types::SECOND;
use interleave_model::view::{Card, CardLine, Chip, Icon, Tone};
use interleave_sim::load::{Slowdown, decimal};
use interleave_sim::truth::Truth;

/// The users: their load, their failures, and what they do about those.
pub fn users(node: &Node, truth: Truth<'_>) -> Card {
    let backoff = format!("{} wait to retry", view::backing_off(node));
    let card = view::users(truth).on_request("backoff", CardLine::Text(backoff, Tone::Neutral));
    let retries = Chip::new(format!("retries: {}", view::retries(node)), Tone::Neutral);
    let policy = &node.service().policy;
    match view::retry_chip(node, SERVER) {
        Some(chip) if policy.budget || policy.breaker.is_some() => {
            card.about("cure").value(chip).on_request("retries", CardLine::Value(retries))
        }
        Some(chip) => card.about("retries").value(chip),
        None => card.on_request("retries", CardLine::Value(retries)),
    }
}

/// The server: its queue, its capacity, and the calls that were of no use.
pub fn server(node: &Node, users: &Node, truth: Truth<'_>) -> Card {
    let (waiting, late) = view::queue(node, truth);
    let (role, tone) = match (late, node.busy()) {
        (1.., _) => ("overloaded", Tone::Suspect),
        (0, 0) => ("idle", Tone::Following),
        (0, _) => ("busy", Tone::Following),
    };

    let service = node.service();
    let time = truth.slowdown(SERVER).stretch(service.time, Slowdown::NONE);
    let capacity = match 10 * SECOND * u64::from(service.workers) / time {
        0 => "under 0.1".to_string(),
        tenths @ 1..100 => decimal(tenths, 10),
        tenths => (tenths / 10).to_string(),
    };
    let card = Card::new(Icon::Server, role, tone)
        .about("queue")
        .queue(waiting, late)
        .about("capacity")
        .text(format!("can do {capacity} a second"), Tone::Neutral)
        .about("waste");

    let ((refused, dropped), wasted) = (view::turned_away(node), view::wasted(users));
    match wasted.max(refused).max(dropped) {
        0 => card.text("no work wasted", Tone::Settled),
        most if most == wasted => card.text(format!("{wasted} answered too late"), Tone::Suspect),
        most if most == dropped => card.text(format!("{dropped} dropped unserved"), Tone::Neutral),
        _ => card.text(format!("{refused} refused at once"), Tone::Neutral),
    }
}
