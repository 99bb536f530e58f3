//! How nodes and their messages are shown.

use super::super::cures::Phase;
use super::super::server::field;
use super::super::users::{self, USERS};
use super::{Failure, Msg, Node};
use interleave_model::types::{NodeId, Span};
use interleave_model::view::{Card, Chip, Field, MessageView, NodeView, Tone, Value};
use interleave_sim::info::RoleInfo;
use interleave_sim::load::{Slowdown, decimal};
use interleave_sim::meter::Metric;
use interleave_sim::truth::Truth;

/// The roles of the nodes.
pub const ROLES: &[RoleInfo] = &[
    RoleInfo::new(
        "entrance",
        "entrances",
        Tone::Client,
        "Stands for all users, and sends their requests.",
    ),
    RoleInfo::new(
        "backend",
        "backends",
        Tone::Following,
        "Serves calls with a limited number of workers.",
    ),
];

/// A node in the inspector.
pub fn node(node: &Node) -> NodeView {
    let (calls, policy) = (&node.calls, &node.service.policy);
    let mut fields = vec![
        field("busy", node.busy()),
        field("waiting", node.waiting.len() as u64),
        field("received", node.received),
        field("refused", node.refused),
        field("dropped", node.dropped),
        field("attempts", calls.attempts),
        field("retries", calls.retries),
        field("wasted", calls.wasted),
    ];
    let peers = || calls.peers.iter().map(|(callee, peer)| (*callee, peer));
    if node.me != USERS && !node.service.stages.is_empty() {
        let open = peers().map(|(callee, peer)| (callee, peer.open.into()));
        fields.push(field("open_calls", Value::PerNode(open.collect())));
        fields.extend([field("hedges", calls.hedges), field("fallbacks", calls.fallbacks)]);
    }
    if policy.bulkhead.is_some() {
        let taken = peers().map(|(callee, peer)| (callee, peer.bulkhead.taken().into()));
        fields.push(field("permits_taken", Value::PerNode(taken.collect())));
    }
    if policy.budget {
        let tenths = peers().map(|(callee, peer)| (callee, peer.budget.tenths().into()));
        fields.push(field("token_tenths", Value::PerNode(tenths.collect())));
    }
    if policy.breaker.is_some() {
        fields.push(field("breaker_open_for", Value::Nodes(broken_off(node).collect())));
    }

    let (RoleInfo { id: role, tone, .. }, letter) = match node.me {
        USERS => (&ROLES[0], 'U'),
        _ => (&ROLES[1], 'S'),
    };
    let headline = format!("{} open", node.jobs.len() + node.waiting.len());
    let (panels, quorums) = (Vec::new(), Vec::new());
    NodeView { role, letter, tone: *tone, generation: None, headline, fields, panels, quorums }
}

/// The users' card. Once a steady load has had errors, it says how much of it is answered now.
pub fn users(truth: Truth<'_>) -> Card {
    let mut card = users::card();
    card.order = &["rate", "failed", "answered", "typical", "slowest", "cure", "retries"];
    if truth.rate() == 0 || truth.total(Metric::Errors) == 0 {
        return users::with_load(card, truth);
    }
    let mut card = users::with_rate(card, truth).on_request("failed", users::failed(truth));
    card.push("answered", users::answered(truth));
    card
}

/// How many calls have failed and wait for their next attempt.
pub fn backing_off(node: &Node) -> usize {
    let calls = node.jobs.values().flat_map(|job| &job.calls);
    calls.filter(|call| call.result.is_none() && call.open.is_empty()).count()
}

/// How many retries a caller has sent.
pub fn retries(node: &Node) -> u64 {
    node.calls.retries
}

/// How many hedges a caller has sent, and how many attempts besides those.
pub fn hedges(node: &Node) -> (u64, u64) {
    (node.calls.hedges, node.calls.attempts.saturating_sub(node.calls.hedges))
}

/// The servers whose breakers are not closed.
pub fn broken_off(node: &Node) -> impl Iterator<Item = NodeId> {
    let peers = node.calls.peers.iter();
    peers.filter(|(_, peer)| peer.breaker.phase() != Phase::Closed).map(|(callee, _)| *callee)
}

/// What a caller does about the failures of one server; `None` if it does nothing.
pub fn retry_chip(node: &Node, callee: NodeId) -> Option<Chip> {
    let (peer, policy) =
        (node.calls.peers.get(&callee).cloned().unwrap_or_default(), &node.service.policy);
    let tokens = decimal(peer.budget.tenths().into(), 10);
    let (text, tone) = match peer.breaker.phase() {
        Phase::Open(_) => ("breaker open".to_string(), Tone::Suspect),
        Phase::HalfOpen(_) => ("breaker half open".to_string(), Tone::Trying),
        Phase::Closed if policy.budget => {
            let tone = if peer.budget.allows() { Tone::Settled } else { Tone::Suspect };
            (format!("{tokens} of 10 tokens"), tone)
        }
        Phase::Closed if policy.breaker.is_some() => ("breaker closed".to_string(), Tone::Settled),
        Phase::Closed if policy.retries == 0 => return None,
        Phase::Closed => (format!("retries: {}", node.calls.retries), Tone::Neutral),
    };
    Some(Chip::new(text, tone))
}

/// How many calls a server has refused, and how many it has dropped at their deadlines.
pub fn turned_away(node: &Node) -> (u64, u64) {
    (node.refused, node.dropped)
}

/// How many answers a caller has got when it no longer waited for them.
pub fn wasted(node: &Node) -> u64 {
    node.calls.wasted
}

/// How many calls wait at a server, and how many of them it cannot serve within their timeouts at
/// its present speed.
pub fn queue(node: &Node, truth: Truth<'_>) -> (u32, u32) {
    let time = truth.slowdown(node.me).stretch(node.service.time, Slowdown::NONE);
    let (now, workers) = (truth.monotonic(node.me), u64::from(node.service.workers));
    let mut ahead = 0;
    let late = node.waiting.iter().filter(|order| {
        let is_late = now + (ahead / workers + 1) * time > order.arrived_at + order.timeout;
        // A call that is dropped delays no other.
        ahead += u64::from(!(is_late && node.service.policy.deadlines));
        is_late
    });
    (node.waiting.len() as u32, late.count() as u32)
}

/// A message in the inspector. Only with `deadlines` does a call tell its timeout.
pub fn message(msg: &Msg, deadlines: bool) -> MessageView {
    let (Msg::Call { attempt, .. } | Msg::Answer { attempt, .. } | Msg::Error { attempt, .. }) =
        *msg;
    let number = u32::from(attempt.number) + 1;
    let mut summary = format!("job {}, attempt {number}", attempt.job);
    let mut fields = vec![
        field("job", attempt.job),
        field("call", u32::from(attempt.call) + 1),
        field("attempt", number),
    ];
    match *msg {
        Msg::Call { timeout, .. } if deadlines => {
            summary += &format!(", within {}", Span(timeout));
            fields.push(Field {
                paper: "grpc-timeout",
                ..field("timeout", Value::Duration(timeout))
            });
        }
        Msg::Error { .. } => fields.push(field("error", words(msg))),
        Msg::Call { .. } | Msg::Answer { .. } => {}
    }
    MessageView { refusal: matches!(msg, Msg::Error { .. }), ..msg.info().view(summary, fields) }
}

/// A message on the stage.
pub fn words(msg: &Msg) -> String {
    match *msg {
        Msg::Call { attempt, .. } if attempt.number == 0 => format!("request #{}", attempt.job),
        Msg::Call { attempt, .. } => format!("#{} again", attempt.job),
        Msg::Answer { attempt, .. } => format!("answer #{}", attempt.job),
        Msg::Error { failure: Failure::Overloaded, .. } => "too busy".to_string(),
        Msg::Error { failure: Failure::Limited, .. } => "over the limit".to_string(),
        Msg::Error { failure: Failure::Loop, .. } => "loop detected".to_string(),
        Msg::Error { .. } => "a call failed".to_string(),
    }
}
