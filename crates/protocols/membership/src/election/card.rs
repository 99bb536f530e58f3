//! What the stage shows: the cards of the servers, and the words on their messages.

use super::{Election, Msg, Phase, State, Timer, view};
use interleave_blocks::phrases::listed;
use interleave_model::spec::Shortcut;
use interleave_model::types::{NodeId, NodeNames};
use interleave_model::view::{Card, CardLine, Chip, Icon, Remark, Tone};
use interleave_sim::protocol::Servers;

pub(super) fn card(protocol: &Election, node: NodeId, servers: &Servers<'_, Election>) -> Card {
    let (state, names) = (&servers.states[node.index()], servers.names);
    let (role, _, tone) = view::role(state);
    let number_tone = if tone == Tone::Leading { tone } else { Tone::Neutral };
    let number = Chip::new(format!("number {}", state.number), number_tone);
    let card = Card::new(Icon::Server, role, tone).about("number").value(number);
    if !servers.up[node.index()] {
        return card;
    }

    let result = match (state.leads(), protocol.ring) {
        (true, true) => Some((format!("got {} back", state.number), Tone::Leading)),
        (true, false) => Some(("got no answer".to_string(), Tone::Leading)),
        (false, false) if state.answered => Some(("got an answer".to_string(), Tone::Neutral)),
        (false, _) => None,
    };
    let card = match result {
        Some((text, tone)) => card.on_request("result", CardLine::Text(text, tone)),
        None => card,
    };

    let (doing, timer) = match (state.phase, state.leader) {
        (Phase::Asks, _) => ("asks higher numbers".to_string(), Timer::Answer),
        (Phase::Waits, _) => ("waits for a winner".to_string(), Timer::Leader),
        (Phase::Quiet, None) => ("knows no leader".to_string(), Timer::Leader),
        (Phase::Quiet, Some(_)) if state.leads() => ("won the election".to_string(), Timer::Leader),
        (Phase::Quiet, Some(leader)) => {
            (format!("follows {}", names.name(leader.server)), Timer::Leader)
        }
    };
    let card = card.about("doing").text(doing, Tone::Neutral).timer(timer.id());

    // The drawing links neighbours, so a card names the next server only if that is another one.
    let is_rerouted = protocol.ring && state.next.0 != (node.0 + 1) % names.servers;
    match is_rerouted {
        true => {
            card.about("route").text(format!("sends to {}", names.name(state.next)), Tone::Neutral)
        }
        false => card,
    }
}

/// Points out that several servers lead.
pub(super) fn remark(servers: &Servers<'_, Election>) -> Option<Remark> {
    let leaders = servers.states.iter().filter(|state| state.leads());
    let leaders: Vec<NodeId> = leaders.map(|state| state.me).collect();
    (leaders.len() > 1).then(|| {
        let detail = format!("{} lead at once", listed(&leaders, "server", servers.names));
        Remark::new(format!("{} leaders", leaders.len()), detail, Tone::Suspect)
    })
}

pub(super) fn words(msg: &Msg) -> String {
    match msg {
        Msg::Election => "any higher number?".to_string(),
        Msg::Answer => "yes, I take over".to_string(),
        Msg::Coordinator(rank) => format!("I lead: number {}", rank.number),
        Msg::Candidate(rank, _) => format!("candidate {}", rank.number),
        Msg::Elected(rank, _) => format!("{} has won", rank.number),
        Msg::Alive(_) => "I still lead".to_string(),
    }
}

/// In a ring, a server can also skip the next one, to close the ring after a crash.
pub(super) fn shortcuts(protocol: &Election, state: &State, names: NodeNames) -> Vec<Shortcut> {
    let mut shortcuts = vec![Shortcut::new("Start an election", "elect")];
    let after_next = NodeId((state.next.0 + 1) % names.servers);
    if protocol.ring && after_next != state.me {
        let label = format!("Skip {}", names.name(state.next));
        shortcuts.push(Shortcut::new(&label, &format!("next {}", names.name(after_next))));
    }
    shortcuts
}
