//! What the stage shows: the cards of the members, and the words on their messages.

use super::{Msg, Probe, Status, Swim, Timer, view};
use interleave_blocks::phrases::listed;
use interleave_model::types::{NodeId, NodeNames};
use interleave_model::view::{Card, CardLine, Chip, Icon, Tone};
use interleave_sim::protocol::Servers;

/// A member's opinion of the others, and its present probe.
pub(super) fn card(node: NodeId, servers: &Servers<'_, Swim>) -> Card {
    let (state, names) = (&servers.states[node.index()], servers.names);
    let (role, _, tone) = view::role(state);
    let mut card =
        Card::new(Icon::Server, role, tone).about("opinion").timer(Timer::Suspicion.id());
    if !servers.up[node.index()] {
        return card.about("probing").text("answers no probe", Tone::Neutral);
    }
    if state.incarnation > 0 {
        card = card.detail(format!("incarnation {}", state.incarnation));
    }
    let objections = match state.incarnation {
        0 => CardLine::Text("has not objected".to_string(), Tone::Neutral),
        _ => CardLine::Text("was suspected, objected".to_string(), Tone::Settled),
    };
    card = card.on_request("objections", objections);
    if let Some((helper, target)) = *state.journal.helped {
        let helped = format!("{} reached {} for me", names.name(helper), names.name(target));
        card = card.on_request("helper", CardLine::Text(helped, Tone::Settled));
    }

    let [suspects, dead] = [Status::Suspect, Status::Dead].map(|status| state.considers(status));
    if !suspects.is_empty() {
        let suspects = listed(&suspects, "member", names);
        card = card.value(Chip::new(format!("suspects {suspects}"), Tone::Suspect));
    }
    if !dead.is_empty() {
        let dead = listed(&dead, "member", names);
        card = card.value(Chip::new(format!("thinks {dead} dead"), Tone::Down));
    }
    if card.lines.is_empty() {
        card = card.value(Chip::new("trusts all", Tone::Neutral));
    }

    let Some(probe) = state.probe else { return card };
    let target = names.name(probe.target);
    match probe {
        Probe { answered: true, .. } => {
            card.about("probing").text(format!("reached {target}"), Tone::Neutral)
        }
        Probe { asked: None, .. } => {
            card.about("probing").text(format!("probes {target}"), Tone::Neutral)
        }
        Probe { .. } => {
            card.about("probing").text(format!("no answer from {target}"), Tone::Suspect)
        }
    }
}

/// A probe or an answer names the first claim that travels with it, with its incarnation unless that is 0.
pub(super) fn words(msg: &Msg, names: NodeNames) -> String {
    let (what, plain, claims) = match msg {
        Msg::Ping(_, claims) => ("probe", "are you there?", claims),
        Msg::Ack(_, claims) => ("answer", "answer: alive", claims),
        Msg::PingReq(_, target, _) => return format!("probe {} for me", names.name(*target)),
    };
    match claims.first() {
        Some(claim) => {
            let said = format!("{what} + {} {}", names.name(claim.about), claim.status.word());
            if claim.incarnation == 0 { said } else { format!("{said} ({})", claim.incarnation) }
        }
        None => plain.to_string(),
    }
}
