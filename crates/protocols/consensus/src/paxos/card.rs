//! What the stage shows: a card for each node, the chosen value, and the words on messages.

use super::state::{Phase, Proposal, State};
use super::{Msg, Paxos, Timer};
use interleave_model::types::NodeId;
use interleave_model::view::{Card, CardLine, Chip, Icon, Remark, Tone};
use interleave_sim::protocol::Servers;

/// An acceptor's accepted value and promise, and then what the node has learned or wants.
pub(super) fn card(paxos: &Paxos, state: &State) -> Card {
    let is_acceptor = paxos.roles.accepts(state.me);
    let mut card = role(paxos, state);
    if is_acceptor {
        card = with_acceptor(card, state).essential();
        // The promise names the ballot too, so a small card can do without it.
        card.pins.detail = false;
    }
    let goal = match state.phase {
        Phase::Idle => None,
        Phase::Prepare => state.client_value.as_ref().map(|value| format!("wants {value}")),
        Phase::Accept => state.proposed.as_ref().map(|value| format!("proposes {value}")),
    };
    let learned = state.learned.as_ref().map(|value| format!("learned {value}"));
    let headline = learned.map(|text| Chip::new(text, Tone::Settled));
    let headline = headline.or(goal.map(|text| Chip::new(text, card.tone)));
    match headline {
        Some(chip) => card.about("value").value(chip),
        None if is_acceptor => card,
        None => card.about("value").text("knows no value", Tone::Neutral),
    }
}

/// Adds the two things that an acceptor stores.
fn with_acceptor(mut card: Card, state: &State) -> Card {
    let promise = match state.promised.is_none() {
        true => "no promise".to_string(),
        false => format!("promised {}", state.promised),
    };

    let accepted = match &state.accepted {
        Some(proposal) => CardLine::Named("accepted".into(), vec![chip(proposal)]),
        None => CardLine::Text("no value yet".into(), Tone::Neutral),
    };
    card.push("accepted", accepted);
    with_earlier(card, state).about("promise").text(promise, Tone::Neutral)
}

/// Offers a value that the acceptor has accepted and no longer holds. It still counts for its ballot.
fn with_earlier(card: Card, state: &State) -> Card {
    let present = state.accepted.as_ref().map(|proposal| &proposal.value);
    let mut values = state.journal.0.iter().filter_map(|(_, value)| value.as_ref());
    let Some(earlier) = values.rfind(|value| Some(*value) != present) else { return card };
    card.on_request("earlier", CardLine::Text(format!("had accepted {earlier}"), Tone::Suspect))
}

/// A value with its ballot, in its colour. Neighbouring letters and digits get different ones.
fn chip(Proposal { ballot, value }: &Proposal) -> Chip {
    let sum: u64 = value.bytes().map(u64::from).sum();
    Chip::new(&**value, Tone::Neutral)
        .wearing(1 + (sum + 6) % 7)
        .stamped("ballot", ballot.to_string())
}

/// The proposal that a message carries.
pub(super) fn token(msg: &Msg, _to: NodeId) -> Option<Chip> {
    match msg {
        Msg::Accept(proposal) | Msg::Accepted(proposal) => Some(chip(proposal)),
        Msg::Promise { accepted, .. } => accepted.as_ref().map(chip),
        Msg::Prepare(_) | Msg::Nack { .. } | Msg::Inquire => None,
    }
}

fn role(paxos: &Paxos, state: &State) -> Card {
    let proposer = |role, tone| {
        let card = Card::new(Icon::Server, role, tone);
        card.detail(format!("ballot {}", state.ballot)).timer(Timer::Retry.id())
    };
    match state.phase {
        Phase::Idle if paxos.roles.accepts(state.me) => {
            Card::new(Icon::Server, "acceptor", Tone::Following)
        }
        Phase::Idle if paxos.roles.are_given && paxos.roles.proposes(state.me) => {
            Card::new(Icon::Server, "proposer", Tone::Following)
        }
        Phase::Idle if paxos.roles.learns(state.me) => {
            Card::new(Icon::Watcher, "learner", Tone::Settled)
        }
        Phase::Idle => Card::new(Icon::Server, "spare", Tone::Neutral),
        _ if state.overtaken => proposer("backs off", Tone::Suspect),
        Phase::Prepare => proposer("proposer", Tone::Trying),
        Phase::Accept => proposer("proposer", Tone::Leading),
    }
}

/// The values that a quorum has accepted in one ballot, as in the ladder of ballots.
pub(super) fn remark(paxos: &Paxos, servers: &Servers<'_, Paxos>) -> Option<Remark> {
    let acceptances = || servers.states.iter().flat_map(|state| state.journal.0.iter());
    let needed = paxos.quorums.phase2 as usize;
    let quorum = paxos.quorums.word();
    let mut chosen = acceptances()
        .filter(|(_, value)| value.is_some())
        .filter(|acceptance| acceptances().filter(|other| other == acceptance).count() >= needed)
        .filter_map(|(ballot, value)| Some((ballot, value.as_ref()?)));

    let Some((ballot, value)) = chosen.next() else { return shared_ballot(servers) };
    if let Some((_, other)) = chosen.find(|(_, other)| *other != value) {
        let text = match chosen.any(|(_, third)| third != value && third != other) {
            true => format!("{value}, {other} and more are chosen"),
            false => format!("{value} and {other} are chosen"),
        };
        return Some(Remark::new(text, format!("each by a {quorum}"), Tone::Violated));
    }
    let detail = match servers.states.iter().any(|state| state.learned.is_some()) {
        true => format!("a {quorum} accepted it in ballot {ballot}"),
        false if paxos.remembers => "no server knows it yet".to_string(),
        false => "no server knows it now".to_string(),
    };
    Some(Remark::new(format!("{value} is chosen"), detail, Tone::Settled))
}

/// Warns of a plain ballot that two proposers have started. Neither of them can know that.
fn shared_ballot(servers: &Servers<'_, Paxos>) -> Option<Remark> {
    let used = || servers.states.iter().map(|it| it.claims.used).filter(|it| it.is_plain());
    let ballot = used().find(|ballot| used().filter(|other| other == ballot).count() > 1)?;
    let text = format!("two proposers use ballot {ballot}");
    Some(Remark::new(text, "each acceptor refuses the second", Tone::Suspect))
}

/// What a message says.
pub(super) fn words(msg: &Msg) -> String {
    match msg {
        Msg::Prepare(ballot) => format!("promise ballot {ballot}?"),
        Msg::Promise { ballot, accepted: None } => format!("I promise {ballot}"),
        Msg::Promise { accepted: Some(Proposal { ballot, value }), .. } => {
            format!("I have {value} from {ballot}")
        }
        Msg::Accept(Proposal { ballot, value }) => format!("accept {value} in {ballot}?"),
        Msg::Accepted(proposal) => format!("accepted {}", proposal.value),
        Msg::Nack { promised, .. } => format!("no, I promised {promised}"),
        Msg::Inquire => "what is chosen?".to_string(),
    }
}
