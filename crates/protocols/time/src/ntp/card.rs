//! The stage: each clock against the true time.

use super::Ntp;
use super::state::{Msg, Outcome, Selection, State, Timer};
use crate::physical::{Reading, lead, written};
use interleave_model::types::NodeId;
use interleave_model::view::{Board, Card, CardLine, Chip, Icon, Remark, Tone};
use interleave_sim::protocol::Servers;
use interleave_sim::truth::Truth;

/// What the nodes themselves know. [`add_truth`] puts the error of the clock above it.
pub(super) fn card(ntp: &Ntp, node: NodeId, servers: &Servers<'_, Ntp>) -> Card {
    if ntp.is_source(node) {
        let is_outvoted = servers.states.iter().any(|host| outvotes(ntp, host, node));
        let card = match is_outvoted {
            true => Card::new(Icon::Clock, "outvoted", Tone::Suspect),
            false => Card::new(Icon::Clock, "", Tone::Leading),
        };
        let selections = servers.states.iter().filter_map(|host| host.selection.as_ref());
        let last = selections.max_by_key(|selection| selection.true_time);
        return match last.and_then(|last| last.intervals.iter().find(|(from, _)| *from == node)) {
            Some((_, time)) => {
                let text = format!("{} ± {}", written(time.middle()), written(time.radius()));
                card.on_request("interval", CardLine::Text(text, Tone::Neutral))
            }
            None => card,
        };
    }
    let state = &servers.states[node.index()];
    let card = Card::new(Icon::Server, "", Tone::Following).timer(Timer::Poll.id());
    if state.begun.is_some() || state.measured.is_some() {
        return card;
    }
    let card = card.about("sync");
    match state.selection.as_ref().map(|selection| selection.outcome) {
        None => card.text("not synchronized", Tone::Neutral),
        Some(Outcome::NoMajority) if ntp.sources == 1 => card.text("no answer", Tone::Suspect),
        Some(Outcome::NoMajority) => card.text("no majority", Tone::Suspect),
        Some(Outcome::Refused) => card.text("offset too large", Tone::Suspect),
        Some(Outcome::Corrected { bound, .. }) => {
            card.text(format!("measured ± {}", written(bound)), Tone::Neutral)
        }
    }
}

/// Returns true if a host has left out the last answer of a source.
pub(super) fn outvotes(ntp: &Ntp, host: &State, source: NodeId) -> bool {
    let Some(Selection { intervals, outcome: Outcome::Corrected { agreed, .. }, .. }) =
        &host.selection
    else {
        return false;
    };
    let disagrees = intervals.iter().any(|(from, time)| *from == source && !time.overlaps(*agreed));
    disagrees && !ntp.sources_averaged
}

pub(super) fn add_truth(board: &mut Board, servers: &Servers<'_, Ntp>, truth: Truth<'_>) {
    for (card, state) in board.cards.iter_mut().zip(servers.states) {
        let now = state.read_truly(truth);
        let error = match lead(now.error()) {
            Some(lead) => Chip::new(lead, Tone::Trying),
            None => Chip::new("on time", Tone::Settled),
        };
        card.push_front("error", CardLine::Value(error));
        if state.wall.pending(now.monotonic) != 0 {
            card.role = "slewing".to_string();
        }

        if let Some([t1, t2, t3, t4]) = state.exchange.map(|exchange| exchange.true_stamps) {
            for (way, took) in [("question", t2 - t1), ("answer", t4 - t3)] {
                let line = CardLine::Text(format!("{way}: {}", written(took)), Tone::Neutral);
                card.offer("ways", line);
            }
        }

        let mut add =
            |topic: &'static str, text, tone| card.push(topic, CardLine::Text(text, tone));
        match state.begun.map(|begun| now.since(begun)).or(state.measured) {
            Some(measured) => {
                let tone = if measured.wall < 0 { Tone::Violated } else { Tone::Neutral };
                add("stopwatch", format!("wall clock: {}", written(measured.wall)), tone);
                add(
                    "stopwatch",
                    format!("monotonic: {}", written(measured.monotonic)),
                    Tone::Neutral,
                );
                card.role = if state.begun.is_some() { "timing" } else { "timed" }.to_string();
            }
            None => add("reading", format!("reads {}", written(now.wall)), Tone::Neutral),
        }
    }
    board.remark = Some(Remark::new(written(truth.now() as Reading), "true time", Tone::Neutral));
}

pub(super) fn message_words(msg: &Msg) -> String {
    match msg {
        Msg::Poll(_) => "what time is it?".to_string(),
        Msg::Answer(answer) => format!("it is {}", written(answer.t3)),
    }
}
