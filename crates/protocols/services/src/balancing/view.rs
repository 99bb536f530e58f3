//! Cards, fields, and what a tap on the balancer offers.

use super::super::picking::Backend;
use super::super::picking::Policy;
use super::balancer::Balancer;
use super::{BALANCER, Balancing, Call, FIRST_SERVER, Msg, Node};
use crate::server::{Server, field, letter, millis};
use crate::users;
use interleave_model::sort::SortShort;
use interleave_model::spec::Shortcut;
use interleave_model::types::{MILLISECOND, NodeId, NodeNames, SECOND, Time};
use interleave_model::view::{
    Board, Card, CardLine, Chip, Field, Icon, MessageView, NodeView, Remark, Tone, Value,
};
use interleave_sim::load::Slowdown;
use interleave_sim::protocol::Servers;
use interleave_sim::truth::Truth;

/// From this wait for bandwidth on, a link counts as full.
const NOTABLE_WAIT: Time = 100 * MILLISECOND;

pub fn node(node: &Node) -> NodeView {
    let (role, letter, tone, fields) = match node {
        Node::Users(users) => ("entrance", 'U', Tone::Client, vec![field("open", users.open())]),
        Node::Balancer(balancer) => ("proxy", 'B', Tone::Leading, balancer_fields(balancer)),
        Node::Server(server) => ("backend", 'S', Tone::Following, server.fields()),
    };
    let (headline, panels, quorums) = (String::new(), Vec::new(), Vec::new());
    NodeView { role, letter, tone, generation: None, headline, fields, panels, quorums }
}

fn balancer_fields(balancer: &Balancer) -> Vec<Field> {
    let each = |of: fn(&Backend) -> i64| {
        Value::PerNode(balancer.backends.iter().map(|it| (it.node, of(it))).collect())
    };
    vec![
        Field { durable: true, ..field("policy", balancer.policy.word()) },
        Field { durable: true, ..field("weight", each(|it| it.weight.into())) },
        Field { paper: "current_weight", ..field("credit", each(|it| it.credit)) },
        field("connections", each(|it| it.connections.into())),
        field("sent", each(|it| it.sent as i64)),
    ]
}

pub fn message(msg: &Msg) -> MessageView {
    let (Msg::Call(Call { request, .. }) | Msg::Answer { request } | Msg::Error { request }) = *msg;
    let mut fields = vec![field("request", request)];
    if let Msg::Call(call) = msg {
        fields.push(field("key", call.key));
    }
    let view = msg.info().view(format!("request {request}"), fields);
    MessageView { refusal: matches!(msg, Msg::Error { .. }), ..view }
}

pub fn card(node: NodeId, servers: &Servers<'_, Balancing>) -> Card {
    let balancer = balancer(servers);
    match (&servers.states[node.index()].0, balancer.backend(node)) {
        (Node::Users(_), _) => users::card(),
        (_, None) => balancer_card(balancer, servers.names),
        (_, Some(Backend { weight: 0, .. })) => Card::new(Icon::Server, "drained", Tone::Neutral),
        (_, Some(Backend { weight, .. })) if balancer.policy == Policy::Weighted => {
            Card::new(Icon::Server, format!("weight {weight}"), Tone::Following)
        }
        _ => Card::new(Icon::Server, "", Tone::Following),
    }
}

/// The policy, and on request the last two choices.
fn balancer_card(balancer: &Balancer, names: NodeNames) -> Card {
    let card = Card::new(Icon::Balancer, "", Tone::Leading)
        .about("policy")
        .value(Chip::new(balancer.policy.title(), Tone::Leading));
    let Some([(one, one_open), (other, other_open)]) = *balancer.compared else { return card };
    let name = |node: NodeId| letter(node, FIRST_SERVER, names).unwrap_or_else(|| names.name(node));
    let (one, other) = (name(one), name(other));
    let line = |text: String| CardLine::Text(text, Tone::Neutral);
    card.on_request("compared", line(format!("picked {one}, {other}")))
        .on_request("counts", line(format!("open: {one_open} vs {other_open}")))
}

/// Adds the load to the users' card, and to that of each server its queue and its share.
pub fn add_load(
    protocol: &Balancing,
    board: &mut Board,
    servers: &Servers<'_, Balancing>,
    truth: Truth<'_>,
) {
    for (node, card) in servers.names.servers().zip(&mut board.cards) {
        match &servers.states[node.index()].0 {
            Node::Users(_) => *card = users::with_load(card.clone(), truth),
            Node::Balancer(_) => *card = with_own_work(card.clone(), truth),
            Node::Server(server) => {
                let service_us = truth.slowdown(node).stretch(protocol.service_us, Slowdown::NONE);
                let late = late(server, service_us, truth.now());
                let queue = card.clone().about("queue").queue(server.waiting().len() as u32, late);
                let open = balancer(servers).backend(node).map_or(0, |it| it.connections);
                let capacity = format!("can do {}/s", SECOND / service_us.max(1));
                *card = server
                    .with_usage(queue, truth)
                    .about("got")
                    .text(share(balancer(servers), node), Tone::Neutral)
                    .on_request(
                        "open_requests",
                        CardLine::Text(format!("{open} open"), Tone::Neutral),
                    )
                    .on_request("capacity", CardLine::Text(capacity, Tone::Neutral));
            }
        }
    }
    board.remark = full_link(servers.names, truth);
}

/// Offers the balancer's queue and how busy it is, if messages cost it time.
fn with_own_work(card: Card, truth: Truth<'_>) -> Card {
    let Some(usage) = truth.recent_usage(BALANCER) else { return card };
    let busy = format!("{} % busy", usage.busy_permille / 10);
    card.on_request("busy", CardLine::Text(busy, Tone::Neutral))
        .on_request("queue", CardLine::Queue { waiting: usage.queue, late: 0 })
}

/// Names the link on which messages wait for bandwidth, a queue that no card shows.
fn full_link(names: NodeNames, truth: Truth<'_>) -> Option<Remark> {
    let ([from, to], wait) = truth.longest_backlog()?;
    let messages = truth.in_flight(from, to);
    let name = |node: NodeId| match node {
        users::USERS => "Users".to_string(),
        BALANCER => "Balancer".to_string(),
        _ => letter(node, FIRST_SERVER, names).unwrap_or_else(|| names.name(node)),
    };
    (messages > 1 && wait >= NOTABLE_WAIT).then(|| {
        let detail = format!("from {} to {}, for up to {}", name(from), name(to), millis(wait));
        Remark::new(format!("{messages} messages wait on the link"), detail, Tone::Suspect)
    })
}

/// How many waiting requests will end after their users have left, if each takes the mean time.
fn late(server: &Server<Call>, service_us: Time, now: Time) -> u32 {
    let places = server.waiting().zip(1..);
    places.filter(|(call, place)| now + place * service_us > *call.wanted_until).count() as u32
}

/// How many requests a server has got, and with weights its credit.
fn share(balancer: &Balancer, node: NodeId) -> String {
    match balancer.backend(node) {
        Some(it) if balancer.policy == Policy::Weighted => {
            format!("got {}, credit {}", it.sent, it.credit)
        }
        backend => format!("got {}", backend.map_or(0, |it| it.sent)),
    }
}

pub fn shortcuts(balancer: &Balancer, names: NodeNames) -> Vec<Shortcut> {
    // The policies that avoid a slow server come first.
    let mut policies: Vec<Policy> =
        Policy::ALL.into_iter().filter(|it| *it != balancer.policy).collect();
    policies.sort_short_by_key(|it| !matches!(it, Policy::LeastConnections | Policy::TwoChoices));
    let switches = policies.into_iter().map(|policy| {
        Shortcut::new(&format!("Use {}", policy.title()), &format!("use {}", policy.word()))
    });
    let weights = balancer.backends.iter().map(|&Backend { node, weight, .. }| {
        let id = names.name(node);
        let name = letter(node, FIRST_SERVER, names).unwrap_or_else(|| id.clone());
        let (verb, weight) = if weight == 0 { ("Enable", 1) } else { ("Drain", 0) };
        Shortcut::new(&format!("{verb} {name}"), &format!("weigh {id} {weight}"))
    });
    switches.chain(weights).collect()
}

fn balancer<'a>(servers: &Servers<'a, Balancing>) -> &'a Balancer {
    match &servers.states[BALANCER.index()].0 {
        Node::Balancer(balancer) => balancer,
        _ => unreachable!("a node keeps its job"),
    }
}
