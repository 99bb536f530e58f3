//! The stage: each shard's interval against the true time, and its last write.

use super::state::{Msg, State, Timer};
use super::{MASTER, TrueTime};
use crate::physical::{Reading, lead, written};
use interleave_model::view::{Board, Card, CardLine, Chip, Icon, Tone};
use interleave_sim::protocol::Servers;
use interleave_sim::truth::Truth;

/// The data of a shard. [`add_truth`] adds its clock.
pub(super) fn card(state: &State) -> Card {
    if state.me == MASTER {
        return Card::new(Icon::Clock, "", Tone::Leading);
    }
    if let Some(write) = state.disk.hidden.front() {
        let text = format!("{} at {}", write.request.op.short(), written(write.timestamp));
        let card = Card::new(Icon::Store, "waits", Tone::Trying).about("write");
        return card.value(Chip::tentative(text)).timer(Timer::CommitWait.id());
    }
    let card = Card::new(Icon::Store, "", Tone::Following);
    match &state.shown.commit {
        Some((write, waited)) => {
            let text = format!("{} at {}", write.request.op.short(), written(write.timestamp));
            let wait = format!("waited {}", written(*waited as Reading));
            let card = card.about("write").value(Chip::new(text, Tone::Settled));
            let card = card.on_request("wait", CardLine::Text(wait, Tone::Neutral));
            // Only a read moves the shard's timestamp beyond that of its last write.
            if state.disk.last_timestamp <= write.timestamp {
                return card;
            }
            let read = format!("read at {}", written(state.disk.last_timestamp));
            card.on_request("read", CardLine::Text(read, Tone::Neutral))
        }
        None => card,
    }
}

pub(super) fn add_truth(
    protocol: &TrueTime,
    board: &mut Board,
    servers: &Servers<'_, TrueTime>,
    truth: Truth<'_>,
) {
    let time = truth.now() as Reading;
    for (card, state) in board.cards.iter_mut().zip(servers.states) {
        let clock = truth.clock(state.me);
        let mut add =
            |topic: &'static str, text, tone| card.push(topic, CardLine::Text(text, tone));
        if state.me == MASTER {
            add("reading", format!("reads {}", written(clock)), Tone::Neutral);
            match lead(clock - time) {
                Some(lead) => add("error", lead, Tone::Violated),
                None => add("error", "true time".to_string(), Tone::Settled),
            }
        } else if let Some(now) = protocol.now(state, clock) {
            add(
                "interval",
                format!("{} ± {}", written(now.middle()), written(now.radius())),
                Tone::Neutral,
            );
            let error = lead(now.middle() - time).unwrap_or_else(|| "on time".to_string());
            match now.contains(time) {
                true => add("error", error, Tone::Neutral),
                false => add("error", format!("{error}: outside"), Tone::Violated),
            }
            for (end, time) in [("earliest", now.earliest), ("latest", now.latest)] {
                let line = CardLine::Text(format!("{end} {}", written(time)), Tone::Neutral);
                card.offer("ends", line);
            }
        } else {
            add("interval", "time unknown".to_string(), Tone::Suspect);
        }
    }
}

pub(super) fn message_words(msg: &Msg) -> String {
    match msg {
        Msg::Poll { .. } => "what time is it?".to_string(),
        Msg::Tick { time, .. } => format!("it is {}", written(*time)),
        Msg::ReadAt(read) => format!("{} as of {}?", read.key, written(read.timestamp)),
        Msg::Version { read, value } => {
            format!("{} was {}", read.key, value.as_deref().unwrap_or("absent"))
        }
    }
}
