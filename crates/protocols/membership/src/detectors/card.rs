//! What the stage shows: the cards of the monitor and of the servers that it watches.

use super::{Detectors, MONITOR, State, Timer};
use interleave_blocks::phrases::{counted, listed};
use interleave_model::types::{MILLISECOND, NodeId, NodeNames, Span, Time};
use interleave_model::view::{Board, Card, CardLine, Chip, Icon, Tone};
use interleave_sim::protocol::Servers;

pub(super) fn name(node: NodeId) -> Option<String> {
    (node == MONITOR).then(|| "Monitor".to_string())
}

/// The card of a server shows what the monitor thinks of it.
pub(super) fn card(protocol: &Detectors, node: NodeId, servers: &Servers<'_, Detectors>) -> Card {
    let state = &servers.states[MONITOR.index()];
    if node == MONITOR {
        return monitor(protocol, state, servers.names);
    }

    let card = |tone| Card::new(Icon::Server, "sender", tone).about("opinion");
    let Some(watched) = state.watched.get(node.index()) else {
        return card(Tone::Following).text("not watched", Tone::Neutral);
    };
    let card = match (watched.suspected, servers.up[node.index()]) {
        (false, true) => card(Tone::Following).value(Chip::new("trusted", Tone::Settled)),
        (false, false) => card(Tone::Following).value(Chip::new("still trusted", Tone::Neutral)),
        (true, true) => card(Tone::Suspect).value(Chip::new("wrongly suspected", Tone::Suspect)),
        (true, false) => card(Tone::Suspect).value(Chip::new("suspected", Tone::Suspect)),
    };
    let restarts = servers.states[node.index()].starts.saturating_sub(1);
    let restarts = CardLine::Text(counted(restarts.into(), "restart"), Tone::Neutral);
    let card = card.on_request("restarts", restarts);
    let patience = protocol.patience(&watched.arrivals) / MILLISECOND * MILLISECOND;
    card.about("patience").text(format!("may be silent {}", Span(patience)), Tone::Neutral)
}

/// Offers for each server how long the monitor has not heard from it, by the monitor's `clock`.
pub(super) fn offer_silences(board: &mut Board, monitor: &State, clock: Time) {
    for (card, watched) in board.cards.iter_mut().zip(&monitor.watched).skip(1) {
        let Some(latest) = watched.arrivals.latest else { continue };
        let text = format!("silent {} ms", clock.saturating_sub(latest) / MILLISECOND);
        let tone = if watched.suspected { Tone::Suspect } else { Tone::Neutral };
        card.offer("silence", CardLine::Text(text, tone));
    }
}

fn monitor(protocol: &Detectors, state: &State, names: NodeNames) -> Card {
    let card = Card::new(Icon::Watcher, "", Tone::Neutral).detail(match protocol.accrual {
        true => format!("threshold φ = {}", protocol.threshold),
        false => format!("timeout {}", Span(protocol.timeout_us)),
    });
    if state.watched.is_empty() {
        return card.about("opinion").text("watches no server", Tone::Neutral);
    }

    let suspected = |node: &NodeId| state.watched[node.index()].suspected;
    let suspects: Vec<NodeId> = names.servers().filter(suspected).collect();
    let opinion = match suspects.is_empty() {
        true => Chip::new("trusts all", Tone::Settled),
        false => {
            Chip::new(format!("suspects {}", listed(&suspects, "server", names)), Tone::Suspect)
        }
    };
    let card = match state.journal.mistaken {
        Some(node) => {
            let text = format!("wrongly suspected {}", names.name(node));
            card.on_request("mistaken", CardLine::Text(text, Tone::Suspect))
        }
        None => card,
    };
    let mistakes = counted(state.mistakes, "known mistake");
    card.about("opinion")
        .value(opinion)
        .about("mistakes")
        .text(mistakes, Tone::Neutral)
        .timer(Timer::Silence.id())
}
