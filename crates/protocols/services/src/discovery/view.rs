//! Cards, fields and the words on messages.

use super::client::Client;
use super::registry::{Entry, Registry};
use super::{CLIENT, Discovery, FIRST_INSTANCE, Msg, Node, REGISTRY};
use crate::server::{field, millis};
use crate::users;
use interleave_blocks::phrases::counted;
use interleave_model::sort::SortShort;
use interleave_model::types::{NodeId, NodeNames};
use interleave_model::view::{
    Board, Card, CardLine, Chip, Field, Icon, MessageView, NodeView, Tone, Value,
};
use interleave_sim::meter::Metric;
use interleave_sim::protocol::Servers;
use interleave_sim::truth::Truth;

pub fn node(protocol: &Discovery, node: &Node) -> NodeView {
    let (role, letter, tone, fields) = match node {
        Node::Client(client) => ("caller", 'C', Tone::Client, client_fields(protocol, client)),
        Node::Registry(it) => ("directory", 'R', Tone::Leading, registry_fields(protocol, it)),
        Node::Instance(instance) => {
            let broken =
                Field { durable: true, ..field("broken", Value::Bool(instance.is_broken)) };
            let own = vec![broken, field("left", Value::Bool(instance.has_left))];
            ("instance", 'I', Tone::Following, [own, instance.server.fields()].concat())
        }
    };
    let (headline, panels, quorums) = (String::new(), Vec::new(), Vec::new());
    NodeView { role, letter, tone, generation: None, headline, fields, panels, quorums }
}

fn client_fields(protocol: &Discovery, client: &Client) -> Vec<Field> {
    let ejected = client.list.iter().copied().filter(|&it| client.is_ejected(it)).collect();
    vec![
        field("list", Value::Nodes(client.list.clone())),
        field("ejected", Value::Nodes(ejected)),
        field("panic_mode", Value::Bool(client.panics(protocol))),
        field("open", client.users.open()),
    ]
}

fn registry_fields(protocol: &Discovery, registry: &Registry) -> Vec<Field> {
    let entries = || registry.entries.iter();
    let healthy = entries().filter(|(_, entry)| entry.is_healthy(protocol));
    let failed = entries().map(|(&instance, entry)| (instance, entry.failed.into()));
    vec![
        field("list", Value::Nodes(healthy.map(|(&instance, _)| instance).collect())),
        field("leases", Value::Nodes(registry.entries.keys().copied().collect())),
        field("failed_probes", Value::PerNode(failed.collect())),
    ]
}

pub fn message(msg: &Msg, names: NodeNames) -> MessageView {
    let fields = match msg {
        Msg::Register | Msg::Deregister => Vec::new(),
        Msg::Probe { round } => vec![field("round", *round)],
        Msg::Health { round, is_well } => {
            vec![field("round", *round), field("well", Value::Bool(*is_well))]
        }
        Msg::Lookup { number } => vec![field("number", *number)],
        Msg::List { number, instances } => {
            vec![field("number", *number), field("instances", Value::Nodes(instances.clone()))]
        }
        Msg::Call { request } | Msg::Answer { request } | Msg::Error { request } => {
            vec![field("request", *request)]
        }
    };
    let summary = match msg {
        Msg::List { instances, .. } => Value::Nodes(instances.clone()).show(names),
        _ => words(msg),
    };
    let refusal = matches!(msg, Msg::Error { .. } | Msg::Health { is_well: false, .. });
    MessageView { refusal, ..msg.info().view(summary, fields) }
}

pub fn words(msg: &Msg) -> String {
    match msg {
        Msg::Register => "I am here".to_string(),
        Msg::Deregister => "I am leaving".to_string(),
        Msg::Probe { .. } => "healthy?".to_string(),
        Msg::Health { is_well: true, .. } => "I am well".to_string(),
        Msg::Health { is_well: false, .. } => "I am broken".to_string(),
        Msg::Lookup { .. } => "who is there?".to_string(),
        Msg::List { instances, .. } => counted(instances.len() as u64, "instance"),
        Msg::Call { request } => format!("request {request}"),
        Msg::Answer { request } => format!("answer {request}"),
        Msg::Error { request } => format!("error for {request}"),
    }
}

pub fn card(protocol: &Discovery, node: NodeId, servers: &Servers<'_, Discovery>) -> Card {
    match &servers.states[node.index()].0 {
        Node::Client(client) => {
            let role = if client.panics(protocol) { "panic mode" } else { "" };
            let entries =
                client.list.iter().map(|&it| (it, client.is_ejected(it).then_some("ejected")));
            with_list(Card::new(Icon::Person, role, Tone::Client), entries, servers)
        }
        Node::Registry(registry) => {
            let entries = registry.entries.iter();
            let entries = entries.map(|(&it, entry)| {
                let why = if entry.is_new { "not ready" } else { "unhealthy" };
                (it, (!entry.is_healthy(protocol)).then_some(why))
            });
            with_list(Card::new(Icon::Watcher, "lists", Tone::Leading), entries, servers)
        }
        Node::Instance(instance) => match (instance.is_broken, instance.has_left) {
            (true, _) => Card::new(Icon::Server, "broken", Tone::Suspect),
            (false, true) => Card::new(Icon::Server, "has left", Tone::Neutral),
            (false, false) => Card::new(Icon::Server, "", Tone::Following),
        },
    }
}

/// Adds a list of instances, each with the reason why it is not used, if there is one. Entries that
/// the node is wrong about come first, so that a small card shows them.
fn with_list<'a>(
    card: Card,
    entries: impl Iterator<Item = (NodeId, Option<&'a str>)>,
    servers: &Servers<'_, Discovery>,
) -> Card {
    let chip = |(instance, excluded): (NodeId, Option<&str>)| {
        let name = servers.names.name(instance);
        match (excluded, &servers.states[instance.index()].0) {
            (Some(why), _) => Chip::tentative(format!("{name} {why}")),
            _ if !servers.up[instance.index()] => Chip::new(format!("{name} dead"), Tone::Violated),
            (_, Node::Instance(it)) if it.is_broken => {
                Chip::new(format!("{name} broken"), Tone::Violated)
            }
            _ => Chip::new(name, Tone::Settled),
        }
    };
    let mut chips: Vec<Chip> = entries.map(chip).collect();
    chips.sort_short_by_key(|chip| chip.tone == Tone::Settled);
    let card = card.about("list");
    if chips.is_empty() { card.text("empty list", Tone::Suspect) } else { card.set(chips) }
}

/// Adds the links, the load, how busy each instance is, and the registry's wait.
pub fn add_load(
    protocol: &Discovery,
    board: &mut Board,
    servers: &Servers<'_, Discovery>,
    truth: Truth<'_>,
) {
    let instances = servers.names.servers().skip(FIRST_INSTANCE.index());
    let spokes = instances.flat_map(|instance| [(CLIENT, instance), (REGISTRY, instance)]);
    board.links = Some(spokes.chain([(CLIENT, REGISTRY)]).collect());

    for (node, card) in servers.names.servers().zip(&mut board.cards) {
        match &servers.states[node.index()].0 {
            Node::Client(_) => *card = with_attempts(protocol, card.clone(), truth),
            Node::Registry(registry) if truth.monotonic(node) < registry.silent_until => {
                *card = card.clone().about("silence").text("gives no list yet", Tone::Suspect);
            }
            Node::Registry(_) => {}
            Node::Instance(instance) => {
                *card = instance.server.with_usage(card.clone(), truth);
                if let Node::Registry(registry) = &servers.states[REGISTRY.index()].0 {
                    *card = with_entry(protocol, card.clone(), registry.entries.get(&node), truth);
                }
            }
        }
    }
}

/// Adds the load to the client's card, and offers its timeout and its second attempts.
fn with_attempts(protocol: &Discovery, card: Card, truth: Truth<'_>) -> Card {
    let repeated = truth.total(Metric::Attempts).saturating_sub(truth.total(Metric::Arrived));
    let timeout = format!("waits {}", millis(protocol.timeout_us));
    users::with_load(card, truth)
        .on_request("timeout", CardLine::Text(timeout, Tone::Neutral))
        .on_request("repeated", CardLine::Text(format!("{repeated} repeated"), Tone::Neutral))
}

/// Offers what the registry knows of an instance: the rest of its lease, and its health checks.
fn with_entry(protocol: &Discovery, card: Card, entry: Option<&Entry>, truth: Truth<'_>) -> Card {
    let lease = match entry.map(|it| it.expires_at.saturating_sub(truth.monotonic(REGISTRY))) {
        Some(left) => CardLine::Text(format!("lease {}", millis(left)), Tone::Neutral),
        None => CardLine::Text("no lease".to_string(), Tone::Suspect),
    };
    let (checks, tone) = match entry.filter(|_| protocol.depth.is_some()) {
        Some(Entry { failed: 1.., .. }) => ("check failed", Tone::Suspect),
        Some(Entry { is_new: false, .. }) => ("check passed", Tone::Settled),
        _ => ("not checked", Tone::Neutral),
    };
    card.on_request("lease", lease).on_request("checks", CardLine::Text(checks.to_string(), tone))
}
