//! What the stage shows: the cards of the processes, and the words on their messages.

use super::{MessageKind, Msg, MutualExclusion, State, Timer, view};
use interleave_blocks::phrases::listed;
use interleave_model::spec::Shortcut;
use interleave_model::types::NodeId;
use interleave_model::view::{Card, CardLine, Chip, Icon, Tone};
use interleave_sim::protocol::Servers;

/// What a process has or waits for, and its queue.
pub(super) fn card(node: NodeId, servers: &Servers<'_, MutualExclusion>) -> Card {
    let (state, names) = (&servers.states[node.index()], servers.names);
    let (role, _, tone) = view::role(state);
    let card = Card::new(Icon::Server, role, tone).timer(Timer::Hold.id()).about("resource");
    let queue: Vec<NodeId> = state.queue.iter().map(|request| request.process).collect();

    let card = match (state.granted, state.own()) {
        (Some(_), _) => {
            let holders = servers.states.iter().filter(|other| other.granted.is_some()).count();
            let tone = if holders > 1 { Tone::Violated } else { Tone::Leading };
            card.value(Chip::new("has the resource", tone))
        }
        (None, Some(own)) => card.value(Chip::tentative(match queue.first() {
            Some(&first) if first != node => format!("waits behind {}", names.name(first)),
            _ => format!("no answer from {}", listed(&state.awaited(own), "other", names)),
        })),
        (None, None) => card.text("does not want it", Tone::Neutral),
    };
    let card = card.about("queue");
    let card = match queue.is_empty() {
        true => card.text("queue is empty", Tone::Neutral),
        false => card.text(format!("queue: {}", listed(&queue, "request", names)), Tone::Neutral),
    };

    let card = match state.granted.map(|request| state.awaited(request)) {
        Some(awaited) if awaited.is_empty() => {
            card.on_request("answers", CardLine::Text("all answered".to_string(), Tone::Settled))
        }
        Some(awaited) => {
            let text = format!("no answer from {}", listed(&awaited, "other", names));
            card.on_request("answers", CardLine::Text(text, Tone::Suspect))
        }
        None => card,
    };

    match state.granted.or(state.own()) {
        Some(request) => {
            card.about("asked_at").text(format!("asked at time {}", request.time), Tone::Neutral)
        }
        None => card,
    }
}

pub(super) fn words(msg: &Msg) -> String {
    let Msg::Stamped(packet) = msg else { return "receipt".to_string() };
    let what = match packet.body.what {
        MessageKind::RequestResource => "I want it",
        MessageKind::Acknowledge => "noted",
        MessageKind::ReleaseResource => "I am done",
    };
    format!("{what}, time {}", packet.body.time)
}

pub(super) fn shortcuts(state: &State) -> Vec<Shortcut> {
    match (state.granted, state.own()) {
        (Some(_), _) => vec![Shortcut::new("Release the resource", "release")],
        (None, Some(_)) => Vec::new(),
        (None, None) => vec![Shortcut::new("Ask for the resource", "lock")],
    }
}
