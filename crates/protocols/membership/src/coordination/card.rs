//! What the stage shows: the cards of the service and clients, and the words on their messages.

use super::client::{Client, Step};
use super::service::ServiceState;
use super::{Coordination, Ephemeral, Msg, SERVICE, State, view};
use interleave_blocks::phrases::counted;
use interleave_model::spec::Shortcut;
use interleave_model::types::NodeId;
use interleave_model::view::{Card, CardLine, Chip, Icon, Tone};
use interleave_sim::protocol::Servers;

/// Clients have letters, so that `n2` is not mistaken for node 2.
pub(super) fn name(node: NodeId) -> Option<String> {
    Some(match node {
        SERVICE => "Service".to_string(),
        _ => format!("Client {}", ('A'..='Z').nth(node.index() - 1)?),
    })
}

pub(super) fn card(node: NodeId, servers: &Servers<'_, Coordination>) -> Card {
    let nodes = match &*servers.states[SERVICE.index()] {
        State::ServiceState(keeper) => keeper.nodes.as_slice(),
        State::Client(_) => &[],
    };
    match &*servers.states[node.index()] {
        State::ServiceState(keeper) => service(keeper),
        State::Client(client) => one_client(client, nodes, servers.up[node.index()]),
    }
}

fn service(keeper: &ServiceState) -> Card {
    let chip = |(place, node): (usize, &Ephemeral)| {
        let tone = match keeper.sessions.iter().any(|session| session.id == node.session) {
            false => Tone::Violated,
            true if place == 0 => Tone::Leading,
            true => Tone::Neutral,
        };
        Chip::new(format!("node {}", node.number), tone)
    };
    let card = Card::new(Icon::Hub, "", Tone::Neutral).about("nodes");
    let numbers = keeper.nodes.iter().map(|node| node.number.to_string()).collect::<Vec<_>>();
    let queue = if numbers.is_empty() { "empty".to_string() } else { numbers.join(" ") };
    let card = card.on_request("queue", CardLine::Text(format!("queue: {queue}"), Tone::Neutral));
    let card = match keeper.nodes.is_empty() {
        true => card.text("no nodes", Tone::Neutral),
        false => card.set(keeper.nodes.iter().enumerate().map(chip)),
    };

    let card = card
        .about("sessions")
        .text(counted(keeper.sessions.len() as u64, "open session"), Tone::Neutral);
    match keeper.journal.deletions {
        0 => card,
        _ => card
            .about("woken")
            .text(format!("woke {}", counted(keeper.journal.latest, "client")), Tone::Trying),
    }
}

/// `nodes` are those of the service, which shows what a client does not know yet.
fn one_client(client: &Client, nodes: &[Ephemeral], is_up: bool) -> Card {
    let (role, _, tone) = view::role(client);
    let card = Card::new(Icon::Server, role, tone).about("own_node");
    let exists = |number| nodes.iter().any(|node| node.number == number);
    let own_tone = if client.step == Step::Leads { Tone::Leading } else { Tone::Neutral };
    let belief = match client.step {
        Step::Leads if exists(client.node) => CardLine::Text("leads".into(), Tone::Leading),
        Step::Leads => CardLine::Text("thinks it leads".into(), Tone::Suspect),
        _ => CardLine::Text("does not lead".into(), Tone::Neutral),
    };
    let card = card.on_request("belief", belief);
    let card = match client.node {
        0 if !is_up => return card.text("forgot its node", Tone::Neutral),
        0 if client.step == Step::Connects => return card.text("opens a session", Tone::Neutral),
        0 => return card.text("asks for a node", Tone::Neutral),
        own if exists(own) => card.value(Chip::new(format!("has node {own}"), own_tone)),
        own => card.value(Chip::new(format!("lost node {own}"), Tone::Suspect)),
    };

    match client.step {
        Step::Waits(node) if exists(node) => {
            card.about("watch").text(format!("watches node {node}"), Tone::Neutral)
        }
        Step::Waits(node) => {
            card.about("watch").text(format!("node {node} is gone"), Tone::Suspect)
        }
        Step::Lists | Step::Looks(_) => {
            card.about("watch").text("looks for its place", Tone::Neutral)
        }
        Step::Connects | Step::Creates | Step::Leads | Step::Resigns => card,
    }
}

pub(super) fn words(msg: &Msg) -> String {
    match msg {
        Msg::Connect(_) => "open a session".to_string(),
        Msg::Connected(_, session) => format!("session {session} is open"),
        Msg::Ping(_) => "still here".to_string(),
        Msg::Pong(_) => "noted".to_string(),
        Msg::Create(_) => "create my node".to_string(),
        Msg::Created(_, node) => format!("you have node {node}"),
        Msg::Children(_) => "which nodes exist?".to_string(),
        Msg::Nodes(_, nodes) => match nodes.first() {
            Some(first) => format!("node {} is first", first.number),
            None => "no nodes".to_string(),
        },
        Msg::Exists(_, node) => format!("watch node {node}"),
        Msg::Found(_, node, true) => format!("node {node} exists"),
        Msg::Found(_, node, false) => format!("there is no node {node}"),
        Msg::Delete(_, node) => format!("delete node {node}"),
        Msg::Deleted(_, node) => format!("deleted node {node}"),
        Msg::Event(_, node) => format!("node {node} is gone"),
        Msg::Expired(_) => "session has ended".to_string(),
    }
}

pub(super) fn shortcuts(state: &State) -> Vec<Shortcut> {
    let leads = matches!(state, State::Client(client) if client.step == Step::Leads);
    Vec::from_iter(leads.then(|| Shortcut::new("Release the lock", "release")))
}
