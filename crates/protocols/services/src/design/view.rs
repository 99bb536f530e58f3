//! Nodes and messages in the inspector, and what messages say on the stage.

use super::super::server::field;
use super::info::Role;
use super::machine::{Machine, Own};
use super::messages::{Ask, Msg, Receipt};
use super::node::Node;
use super::plan::Plan;
use super::service::Duty;
use interleave_blocks::phrases::counted;
use interleave_design::{Access, Kind};
use interleave_model::view::{Field, MessageView, NodeView, Value};
use interleave_sim::meter::Meter;
use interleave_sim::truth::Truth;

pub fn role(node: &Node) -> Role {
    match (node, node.own()) {
        (Node::Control(_), _) => Role::Controller,
        (_, None) => Role::Absent,
        (_, Some(Own::Users(_))) => Role::Entrance,
        (_, Some(Own::Balancer(_))) => Role::Balancer,
        (_, Some(Own::Service(replica))) => match replica.duty {
            Duty::Absent => Role::Absent,
            Duty::Starting => Role::Starting,
            Duty::Ready => Role::Backend,
        },
        (_, Some(Own::Cache(_))) => Role::Cache,
        (_, Some(Own::Database(database))) if database.is_primary => Role::Primary,
        (_, Some(Own::Database(_))) => Role::Replica,
        (_, Some(Own::Queue(_))) => Role::Broker,
    }
}

pub fn node(node: &Node, plan: &Plan) -> NodeView {
    let (headline, fields) = match node {
        Node::Machine(machine) => (format!("{} open", machine.jobs.len()), fields(machine, plan)),
        Node::Control(control) => {
            let directory = &control.directory;
            let fields = vec![
                durable("failovers", control.failovers),
                durable("absent", Value::Nodes(directory.absent.iter().collect())),
                durable("starting", Value::Nodes(directory.starting.iter().collect())),
            ];
            (String::new(), fields)
        }
        Node::Unused => Default::default(),
    };
    let info = role(node).info();
    let letter = info.id.chars().next().unwrap_or(' ').to_ascii_uppercase();
    let generation = node.database().map(|database| database.store.epoch);
    let (role, tone, panels, quorums) = (info.id, info.tone, Vec::new(), Vec::new());
    NodeView { role, letter, tone, generation, headline, fields, panels, quorums }
}

fn durable(name: &'static str, value: impl Into<Value>) -> Field {
    Field { durable: true, ..field(name, value) }
}

fn number(request: Option<u64>) -> Value {
    request.map_or(Value::None, Value::from)
}

fn fields(machine: &Machine, plan: &Plan) -> Vec<Field> {
    let (Machine { jobs, caller, .. }, part) = (machine, plan.part(machine.part.into()));
    let mut fields = match &machine.own {
        Own::Users(users) => vec![
            durable("machines", plan.blueprint.machines()),
            durable("slowest", number(users.slowest.map(|(_, request)| request))),
            durable("last_failed", number(users.last_failed)),
        ],
        Own::Balancer(_) | Own::Service(_) => Vec::new(),
        Own::Cache(cache) => vec![
            field("keys", cache.keys()),
            field("hits", cache.hits),
            field("misses", cache.misses),
            field("hit_percent", 100 * cache.hits / (cache.hits + cache.misses).max(1)),
            field("coalesced", cache.coalesced),
            field("evictions", cache.evictions),
        ],
        Own::Database(database) => {
            vec![
                durable("epoch", database.store.epoch),
                durable("writes", database.store.position),
                field("unapplied", database.unapplied()),
            ]
        }
        Own::Queue(queue) => vec![
            durable("messages", queue.held()),
            durable("handled", queue.handled),
            durable("redelivered", queue.redelivered),
            durable("dead_letters", queue.dead_letters),
            durable("dead_by_chance", queue.dead_by_chance),
        ],
    };
    if part.workers.is_some() {
        let (busy, waiting) = (jobs.station.running().len(), jobs.station.waiting().len());
        fields.extend([field("busy", busy as u64), field("waiting", waiting as u64)]);
    }
    fields.extend([
        field("received", jobs.received),
        field("refused", jobs.refused + caller.refused),
    ]);
    if part.kind != Kind::Database {
        let backends = caller.routes.backends().iter();
        let open = backends.map(|it| (it.node, it.connections.into())).collect();
        fields.extend([
            field("retries", caller.retries),
            field("unnoticed", caller.unnoticed),
            field("open_calls", Value::PerNode(open)),
            field("avoided", Value::Nodes(caller.routes.down.iter().collect())),
        ]);
    }
    fields
}

/// The stale reads of all nodes, and the age of a queue's oldest message.
pub fn true_fields(node: &Node, truth: Truth<'_>) -> Vec<Field> {
    match node.own() {
        Some(Own::Users(_)) => {
            let (count, last) = truth.meter().map_or((0, None), Meter::stale_reads);
            vec![durable("stale_reads", count), durable("last_stale", number(last))]
        }
        Some(Own::Queue(queue)) => {
            let age = queue.oldest().map_or(0, |since| truth.now() - since);
            vec![durable("oldest", Value::Duration(age))]
        }
        _ => Vec::new(),
    }
}

pub fn message(msg: &Msg, plan: &Plan) -> MessageView {
    let of_ask = |ask: &Ask| {
        let kind = &plan.blueprint.requests[usize::from(ask.request)].name;
        vec![field("request", ask.number), field("kind", kind.as_str()), field("key", ask.key)]
    };
    let fields = match msg {
        Msg::Call { ask, .. } | Msg::Fill { ask, .. } => of_ask(ask),
        Msg::Replicate(batch) => vec![field("epoch", batch.epoch), field("after", batch.after)],
        Msg::Snapshot { store, .. } => {
            vec![field("epoch", store.epoch), field("writes", store.position)]
        }
        Msg::Orders(directory) => vec![field("version", directory.version)],
        _ => Vec::new(),
    };
    let (info, refusal) = (msg.info(), matches!(msg, Msg::Error { .. }));
    MessageView {
        kind: info.id,
        reply: info.reply,
        refusal,
        generation: None,
        summary: words(msg),
        fields,
    }
}

pub fn words(msg: &Msg) -> String {
    match msg {
        Msg::Call { ask, .. } => {
            let verb = match (ask.access, ask.beside) {
                (Access::Read, 0) => "read",
                (Access::Write, 0) => "write",
                (Access::Read, _) => "look up",
                (Access::Write, _) => "forget",
            };
            format!("{verb} key {}", ask.key)
        }
        Msg::Answer { receipts, .. } => match receipts.first() {
            Some(Receipt::Read { version: 0, .. }) => "first version".to_string(),
            Some(Receipt::Read { version, .. } | Receipt::Missed { version, .. }) => {
                format!("version {version}")
            }
            Some(Receipt::Wrote { .. }) => "written".to_string(),
            Some(Receipt::Queued { .. }) => "queued".to_string(),
            None => "done".to_string(),
        },
        Msg::Miss { .. } => "miss".to_string(),
        Msg::Error { why, .. } => why.words().to_string(),
        Msg::Fill { ask, value: Some(_), .. } => format!("store key {}", ask.key),
        Msg::Fill { ask, .. } => format!("key {} not fetched", ask.key),
        Msg::Probe => "are you there?".to_string(),
        Msg::Alive => "I am here".to_string(),
        Msg::Replicate(batch) => format!("writes up to {}", batch.end()),
        Msg::Snapshot { rows, .. } => counted(*rows as u64, "row"),
        Msg::Replicated { position, .. } => format!("have up to {position}"),
        Msg::Compare { position, .. } => format!("have up to {position}?"),
        Msg::Behind { .. } => "I lack writes".to_string(),
        Msg::Report(_) => "status".to_string(),
        Msg::Orders(_) => "new roles".to_string(),
    }
}
