//! The cards, and their places by the call graph.

use std::rc::Rc;

use super::super::rpc::{Node, Stage, view};
use super::super::users::USERS;
use super::{GATEWAY, Microservices};
use interleave_model::types::{NodeId, NodeNames, Span};
use interleave_model::view::{Arrangement, Board, Card, CardLine, Chip, Icon, Tone};
use interleave_sim::load::Slowdown;
use interleave_sim::protocol::Servers;
use interleave_sim::truth::Truth;

/// Puts the cards on the board.
pub fn fill(board: &mut Board, servers: &Servers<'_, Microservices>, truth: Truth<'_>) {
    let card = |node: &Rc<Node>| match node.me() {
        USERS => view::users(truth),
        me => {
            with_bulkhead(service(node, servers.names, truth), &servers.states[GATEWAY.index()], me)
        }
    };
    board.cards = servers.states.iter().map(card).collect();
    board.arrangement = Arrangement::Tiers(tiers(servers.states));

    let calls =
        |node: &Rc<Node>| Vec::from_iter(node.service().targets().map(|it| (node.me(), it.callee)));
    board.links = Some(servers.states.iter().flat_map(calls).collect());
}

/// A service: its workers, what they wait for, and its queue.
fn service(node: &Node, names: NodeNames, truth: Truth<'_>) -> Card {
    let (busy, workers) = (node.busy(), node.service().workers);
    let (waiting, late) = view::queue(node, truth);
    let time = truth.slowdown(node.me()).stretch(node.service().time, Slowdown::NONE);
    let is_gateway = node.me() == GATEWAY && !node.service().stages.is_empty();
    let icon = if is_gateway { Icon::Balancer } else { Icon::Server };
    let (role, tone, load) = match waiting {
        0 => ("", Tone::Following, Tone::Neutral),
        _ => ("full", Tone::Suspect, Tone::Suspect),
    };
    let card = Card::new(icon, role, tone)
        .about("workers")
        .value(Chip::new(format!("{busy} of {workers} busy"), load));

    let works = CardLine::Text(format!("works {}", Span(time)), Tone::Neutral);
    let held =
        match (view::broken_off(node).next(), node.open_calls().max_by_key(|(_, open)| *open)) {
            (Some(callee), _) => {
                Some(("breaker", format!("{}: breaker open", names.name(callee)), Tone::Suspect))
            }
            (_, Some((callee, open @ 2..))) if fans_out(node, callee) => {
                Some(("held", format!("{open} calls to {}", names.name(callee)), load))
            }
            (_, Some((callee, open @ 1..))) => {
                Some(("held", format!("{open} held by {}", names.name(callee)), load))
            }
            _ => None,
        };
    let mut card = with_rare_delays(card, node);
    match held {
        Some((topic, text, tone)) => {
            card = card.about(topic).text(text, tone).on_request("time", works);
        }
        None => card.push("time", works),
    }
    if waiting > 0 || node.me() == GATEWAY {
        card.about("queue").queue(waiting, late)
    } else {
        card
    }
}

/// Offers how often a service has a hiccup, and how many of its calls it has hedged.
fn with_rare_delays(mut card: Card, node: &Node) -> Card {
    let service = node.service();
    if service.one_in > 0 {
        let text = format!("1 in {} takes {}", service.one_in, Span(service.hiccup));
        card = card.on_request("hiccups", CardLine::Text(text, Tone::Neutral));
    }
    if !service.stages.is_empty() {
        let (hedges, calls) = view::hedges(node);
        let text = format!("{hedges} of {calls} repeated");
        card = card.on_request("hedges", CardLine::Text(text, Tone::Neutral));
    }
    card
}

/// Offers how much of the gateway's bulkhead for a service is taken, in a long and a short form.
fn with_bulkhead(card: Card, gateway: &Node, callee: NodeId) -> Card {
    let service = gateway.service();
    if service.targets().all(|target| target.callee != callee) {
        return card;
    }
    let open = gateway.open_calls().find(|(it, _)| *it == callee).map_or(0, |(_, open)| open);
    let (long, short, tone) = match service.policy.bulkhead {
        Some(limit) => (
            format!("bulkhead: {open} of {limit}"),
            format!("holds {open} of {limit}"),
            if open >= limit { Tone::Suspect } else { Tone::Neutral },
        ),
        None => (format!("no bulkhead: holds {open}"), format!("holds {open}"), Tone::Neutral),
    };
    card.on_request("bulkhead", CardLine::Value(Chip::new(long, tone)))
        .on_request("holds", CardLine::Value(Chip::new(short, tone)))
}

/// Returns true if one worker can have several open calls to that service.
fn fans_out(node: &Node, callee: NodeId) -> bool {
    let calls = |stage: &Stage| -> u32 {
        let targets = stage.targets().iter().filter(|target| target.callee == callee);
        targets.map(|target| u32::from(target.times)).sum()
    };
    node.service().stages.iter().any(|stage| calls(stage) > 1)
}

/// Puts each service one tier below the lowest of its callers. One without a caller stands beside
/// the gateway. A call that closes a cycle does not count.
fn tiers(nodes: &[Rc<Node>]) -> Vec<Vec<NodeId>> {
    let (mut seen, mut callees_first) = (vec![false; nodes.len()], Vec::new());
    nodes.iter().for_each(|node| visit(nodes, node.me(), &mut seen, &mut callees_first));

    let mut depths: Vec<usize> = nodes.iter().map(|node| usize::from(node.me() != USERS)).collect();
    for (place, caller) in callees_first.iter().enumerate().rev() {
        let callees = nodes[caller.index()].service().targets().map(|target| target.callee);
        for callee in callees.filter(|callee| callees_first[..place].contains(callee)) {
            depths[callee.index()] = depths[callee.index()].max(depths[caller.index()] + 1);
        }
    }

    let mut tiers = Vec::new();
    for (node, depth) in nodes.iter().zip(depths) {
        tiers.resize(tiers.len().max(depth + 1), Vec::new());
        tiers[depth].push(node.me());
    }
    tiers
}

/// Appends the services that a node calls, and then the node, unless they have been seen.
fn visit(nodes: &[Rc<Node>], node: NodeId, seen: &mut [bool], order: &mut Vec<NodeId>) {
    if std::mem::replace(&mut seen[node.index()], true) {
        return;
    }
    for target in nodes[node.index()].service().targets() {
        visit(nodes, target.callee, seen, order);
    }
    order.push(node);
}
