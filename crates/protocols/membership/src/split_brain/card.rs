//! What the stage shows: the cards of the three servers, and the words on their messages.

use super::arbiter::{Change, Config};
use super::server::{Role, Server};
use super::{ARBITER, Arbiter, Msg, SplitBrain, State, Timer, view};
use interleave_blocks::phrases::counted;
use interleave_model::types::{NodeId, NodeNames};
use interleave_model::view::{Card, CardLine, Chip, Icon, Remark, Tone};
use interleave_sim::protocol::Servers;

pub(super) fn name(protocol: &SplitBrain, node: NodeId) -> Option<String> {
    match protocol.arbiter {
        Arbiter::Witness if node == ARBITER => Some("Witness".to_string()),
        Arbiter::Stonith if node == ARBITER => Some("Power switch".to_string()),
        Arbiter::Witness | Arbiter::Stonith | Arbiter::Quorum => None,
    }
}

pub(super) fn card(protocol: &SplitBrain, node: NodeId, servers: &Servers<'_, SplitBrain>) -> Card {
    match &*servers.states[node.index()] {
        State::Server(server) => {
            let card = one_server(server, is_split(servers));
            match belief(protocol, server, servers.names) {
                Some(line) => card.on_request("belief", line),
                None => card,
            }
        }
        State::Arbiter(config) => third(protocol.arbiter, config, servers.names),
    }
}

fn one_server(server: &Server, is_split: bool) -> Card {
    let (role, _, tone) = view::role(server.role);
    let finished = format!("{} finished", counted(server.finished, "write"));
    let mut card = Card::new(Icon::Store, role, tone)
        .about("writes")
        .value(Chip::new(finished, if is_split { Tone::Violated } else { Tone::Settled }))
        .timer(Timer::Silence.id());
    let stored = format!("has {}", counted(server.log.len(), "write"));
    card = card.on_request("stored", CardLine::Value(Chip::new(stored, Tone::Neutral)));
    if server.log.len() > server.finished {
        card = card
            .about("unfinished")
            .value(Chip::tentative(format!("{} unfinished", server.log.len() - server.finished)));
    }

    match (server.change, server.role) {
        (Some(Change::Alone), _) => card.about("mode").text("asks to go on alone", Tone::Trying),
        (Some(Change::Both), _) => card.about("mode").text("asks to pair up again", Tone::Trying),
        (None, Role::Alone) => card.about("mode").text("writes alone", Tone::Neutral),
        (None, Role::Outdated) => card.about("mode").text("may lack writes", Tone::Suspect),
        (None, Role::Active | Role::Standby) => card,
    }
}

/// What a server believes about the other one after a timeout, unless a witness decides.
fn belief(protocol: &SplitBrain, server: &Server, names: NodeNames) -> Option<CardLine> {
    if protocol.arbiter == Arbiter::Stonith && server.change == Some(Change::Alone) {
        return Some(CardLine::Text("waits for the switch".to_string(), Tone::Trying));
    }
    if server.role != Role::Alone {
        return None;
    }

    let other = names.name(server.other());
    let (text, tone) = match protocol.arbiter {
        _ if protocol.no_arbiter => (format!("thinks {other} crashed"), Tone::Suspect),
        Arbiter::Stonith if protocol.order_not_awaited => {
            (format!("assumes {other} is off"), Tone::Suspect)
        }
        Arbiter::Stonith => (format!("knows {other} is off"), Tone::Neutral),
        Arbiter::Witness | Arbiter::Quorum => return None,
    };
    Some(CardLine::Text(text, tone))
}

fn third(arbiter: Arbiter, config: &Config, names: NodeNames) -> Card {
    let card = |icon, role| Card::new(icon, role, Tone::Neutral).about("vote");
    match arbiter {
        Arbiter::Quorum => card(Icon::Server, "unused").text("has no vote", Tone::Neutral),
        Arbiter::Stonith => card(Icon::Hub, "").text("can turn either off", Tone::Neutral),
        Arbiter::Witness => {
            let vote = Chip::new(format!("votes for {}", names.name(config.active)), Tone::Neutral);
            let needs = match config.alone {
                true => format!("{} may write alone", names.name(config.active)),
                false => "writes need 2 copies".to_string(),
            };
            card(Icon::Watcher, "").value(vote).about("mode").text(needs, Tone::Neutral)
        }
    }
}

/// The two servers with files.
fn pair<'a>(servers: &Servers<'a, SplitBrain>) -> Option<[&'a Server; 2]> {
    match (&*servers.states[0], &*servers.states[1]) {
        (State::Server(one), State::Server(other)) => Some([one, other]),
        _ => None,
    }
}

/// Returns true if the two servers have finished different writes at the same place.
fn is_split(servers: &Servers<'_, SplitBrain>) -> bool {
    pair(servers).is_some_and(|[one, other]| {
        let place = one.log.first_difference(&other.log);
        place.is_some_and(|place| place < one.finished.min(other.finished))
    })
}

/// Points out that two servers write.
pub(super) fn remark(servers: &Servers<'_, SplitBrain>) -> Option<Remark> {
    let both_write = pair(servers)?.into_iter().all(Server::writes);
    both_write.then(|| Remark::new("Both are active", "each accepts writes", Tone::Suspect))
}

pub(super) fn words(msg: &Msg, names: NodeNames) -> String {
    match msg {
        Msg::Copy(copy) => format!("copy {}", counted(copy.log.len(), "write")),
        Msg::Copied(_, writes) => format!("I have {}", counted(*writes, "write")),
        Msg::Hello(hello) => format!("back with {}", counted(hello.count, "write")),
        Msg::Ask(_, Some(Change::Alone)) => "may I go on alone?".to_string(),
        Msg::Ask(_, Some(Change::Both)) => "pair us up again".to_string(),
        Msg::Ask(_, None) => "who is active?".to_string(),
        Msg::Config(Config { active, alone, .. }) => {
            format!("{} is active{}", names.name(*active), if *alone { ", alone" } else { "" })
        }
        Msg::SwitchOff(_, target) => format!("turn off {}", names.name(target.0)),
        Msg::Off(_, target) => format!("{} is off", names.name(target.0)),
    }
}
