//! The stage: cards, the words on messages, and the reader's choices.

use super::round::{Conclusion, Fallback, Tally, Vote, sign};
use super::state::{Body, Phase, Process, Scheduler, Stage};
use super::{BenOr, Order};
use interleave_blocks::reliable::Wire;
use interleave_model::spec::Shortcut;
use interleave_model::types::{NodeId, NodeNames};
use interleave_model::view::{Card, Chip, Icon, Tone};

/// Writes votes in their order: `0 1 ?`.
pub(super) fn signs(votes: impl Iterator<Item = Vote>) -> String {
    votes.map(sign).collect::<Vec<_>>().join(" ")
}

pub(super) fn process(protocol: &BenOr, process: &Process) -> Card {
    let Stage { round, phase } = process.stage.unwrap_or_default();
    let (role, estimate) = (format!("round {round}"), sign(Some(process.estimate)));
    let card = match process.decision {
        Some(_) => Card::new(Icon::Server, role, Tone::Settled)
            .about("value")
            .value(Chip::new(format!("decided {estimate}"), Tone::Settled)),
        None => Card::new(Icon::Server, role, Tone::Following)
            .about("value")
            .value(Chip::tentative(format!("estimate {estimate}"))),
    };
    let card = card.about("heard");
    let Some(hand) = process.shown.hand else {
        return card.text(format!("waits for {} reports", protocol.round.awaited()), Tone::Neutral);
    };

    let consequence = match (process.shown.rounds.back(), phase) {
        (Some((_, Conclusion::Decide(_), _)), _) => "so it decides".to_string(),
        _ if process.decision.is_some() => return card.text("told by another", Tone::Neutral),
        (None, _) | (_, Phase::Proposal) => {
            format!("so it proposes {}", sign(process.shown.proposal))
        }
        (Some((_, Conclusion::Adopt(_), _)), _) => format!("so it adopts {estimate}"),
        (Some((_, Conclusion::FallBack(_), _)), _) => format!("falls back to {estimate}"),
        (Some((_, Conclusion::Toss, _)), _) => format!("its coin says {estimate}"),
    };
    let has_reports = consequence.starts_with("so it proposes");
    let what = if has_reports { "reports" } else { "proposals" };
    card.text(format!("{what}: {}", signs(hand.votes())), Tone::Neutral)
        .about("outcome")
        .text(consequence, Tone::Neutral)
}

pub(super) fn scheduler(protocol: &BenOr, scheduler: &Scheduler, names: NodeNames) -> Card {
    let card = Card::new(
        Icon::Hub,
        if protocol.order == Order::Reader { "you" } else { "" },
        Tone::Leading,
    )
    .about("pending");
    if scheduler.has_lost {
        return card.text("has lost", Tone::Neutral);
    }
    let what = match scheduler.stage.phase {
        Phase::Report => "reports",
        Phase::Proposal => "proposals",
    };
    let card = match scheduler.votes() {
        [] => card.text(format!("awaits {what}"), Tone::Neutral),
        votes => {
            let held = signs(votes.iter().map(|(_, vote)| *vote));
            card.value(Chip::new(format!("{what} {held}"), Tone::Leading))
        }
    };
    let card = card.about("plan");
    match (protocol.order, protocol.round.fallback) {
        (Order::Reader, _) if protocol.hands(scheduler).is_empty() => card,
        (Order::Reader, _) => card
            .text(format!("tap to serve {}", names.name(NodeId(scheduler.served))), Tone::Trying),
        (_, Fallback::Coin) => card.text("cannot foresee coins", Tone::Neutral),
        _ => card.text("looks ahead", Tone::Neutral),
    }
}

/// A button for each hand that the next process can get.
pub(super) fn choices(protocol: &BenOr, scheduler: &Scheduler, names: NodeNames) -> Vec<Shortcut> {
    let to = names.name(NodeId(scheduler.served));
    let choice = |hand: Tally| {
        let word: String = hand.votes().map(sign).collect();
        Shortcut::new(&format!("{to} hears {} first", signs(hand.votes())), &format!("pass {word}"))
    };
    protocol.hands(scheduler).into_iter().map(choice).collect()
}

pub(super) fn message_words(wire: &Wire<Body>) -> String {
    let packet = match wire {
        Wire::Data(packet) => packet,
        Wire::Receipt(heard) => return format!("received up to {heard}"),
    };
    match &packet.body {
        Body::Vote(Stage { phase: Phase::Report, .. }, vote) => format!("I have {}", sign(*vote)),
        Body::Vote(Stage { phase: Phase::Proposal, .. }, vote) => {
            format!("I propose {}", sign(*vote))
        }
        Body::Delivery(_, votes) => {
            format!("in order: {}", signs(votes.iter().map(|(_, vote)| *vote)))
        }
        Body::Decision(value) => format!("decided {}", sign(Some(*value))),
    }
}
