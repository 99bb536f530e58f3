//! How messages are shown.

use super::keys::{Entry, Key};
use super::membership::Membership;
use super::state::Msg;
use super::view::owner;
use interleave_blocks::phrases::counted;
use interleave_blocks::placement::Server;
use interleave_blocks::quorum::{bit, nodes};
use interleave_model::types::{NodeId, NodeNames};
use interleave_model::view::{Chip, Field, MessageView, Tone, Value};

/// A message names at most this many of its keys.
const NAMED_MAX: usize = 2;

/// What a message says on the stage.
pub(super) fn words(msg: &Msg) -> String {
    match msg {
        Msg::Report(report) if report.number == 0 => "my disk is empty".into(),
        Msg::Report(report) if !report.done => "alive, moving keys".into(),
        Msg::Report(report) if !report.intent.member => "alive, wants no keys".into(),
        Msg::Report(_) => "alive".into(),
        Msg::Membership(new) if new.quiet() => format!("ring {}: keys moved", new.number),
        Msg::Membership(new) => format!("ring {}: move keys", new.number),
        Msg::Replicate { key, entry, .. } => match &entry.value {
            Some(value) => format!("store {} = {value}", key.name),
            None => format!("store {} as absent", key.name),
        },
        Msg::Stored { key, .. } => format!("stored {}", key.name),
        Msg::Transfer { entries, .. } => format!("take {}", keys(entries)),
        Msg::Transferred { arrived, .. } => format!("got {}", counted(*arrived, "key")),
    }
}

/// The names of a few keys, or the number of many.
fn keys(entries: &[(Key, Entry)]) -> String {
    if !(1..=NAMED_MAX).contains(&entries.len()) {
        return counted(entries.len() as u64, "key");
    }
    Vec::from_iter(entries.iter().map(|(key, _)| &*key.name)).join(" ")
}

/// The keys that a message carries, in the colour of their receiver.
pub(super) fn token(msg: &Msg, to: NodeId) -> Option<Chip> {
    let text = match msg {
        Msg::Replicate { key, .. } => key.name.to_string(),
        Msg::Transfer { entries, .. } => keys(entries),
        _ => return None,
    };
    Some(Chip::new(text, Tone::Neutral).wearing(owner(to)))
}

/// A message for the inspector.
pub(super) fn view(msg: &Msg, names: NodeNames) -> MessageView {
    let field = |name, paper, value| Field { name, paper, value, durable: false };
    let count = |number: u64| Value::Int(number as i64);
    let under = |number| field("membership", "configuration", count(number));
    let (summary, fields) = match msg {
        Msg::Report(report) => {
            let done = if report.done { "nothing to hand over" } else { "handing over" };
            let intent = if report.intent.member { "on the ring" } else { "off the ring" };
            let fields = vec![
                under(report.number),
                field("done", "handed over", Value::Bool(report.done)),
                field("member", "wants to be on the ring", Value::Bool(report.intent.member)),
                field("weight", "weight", count(u64::from(report.intent.weight))),
            ];
            (format!("{}: {done}, wants to be {intent}", report.number), fields)
        }
        Msg::Membership(membership) => describe_membership(membership, names),
        Msg::Replicate { number, key, entry } => {
            let value = entry.value.as_ref();
            let text = value.map_or("absent".to_string(), |value| format!("= {value}"));
            let value = value.map_or(Value::None, |value| Value::Text(value.clone()));
            let fields = vec![
                under(*number),
                field("key", "key", Value::Text(key.name.clone())),
                field("value", "value", value),
                field("version", "version", count(entry.version.1)),
            ];
            (format!("{} {text}", key.name), fields)
        }
        Msg::Stored { number, key, version } => {
            let fields = vec![
                under(*number),
                field("key", "key", Value::Text(key.name.clone())),
                field("version", "version", count(version.1)),
            ];
            (key.name.to_string(), fields)
        }
        Msg::Transfer { number, first, entries } => {
            let keys: Vec<&str> = entries.iter().map(|(key, _)| &*key.name).collect();
            let fields = vec![
                under(*number),
                field("first", "keys that came before", count(*first)),
                field("keys", "keys", Value::text(keys.join(" "))),
            ];
            (format!("{} keys", entries.len()), fields)
        }
        Msg::Transferred { number, arrived } => {
            let fields =
                vec![under(*number), field("arrived", "keys that arrived", count(*arrived))];
            (format!("{arrived} keys"), fields)
        }
    };
    msg.info().view(summary, fields)
}

/// Describes a membership.
fn describe_membership(membership: &Membership, names: NodeNames) -> (String, Vec<Field>) {
    let field = |name, paper, value| Field { name, paper, value, durable: false };
    let ids = |servers: &[Server]| servers.iter().fold(0, |bits, it| bits | bit(NodeId(it.id)));
    let list = |servers: &[Server]| Value::Nodes(nodes(ids(servers)));
    let (owners, next) = (list(&membership.owners), list(&membership.next));
    let gone = membership.gone.iter().map(|id| NodeId(*id)).collect();
    let summary = match membership.quiet() {
        true => format!("{}: {}", membership.number, next.show(names)),
        false => format!("{}: keys move to {}", membership.number, next.show(names)),
    };
    let fields = vec![
        field("membership", "configuration", Value::Int(membership.number as i64)),
        field("owners", "servers whose copies count", owners),
        field("gone", "owners given up", Value::Nodes(gone)),
        field("next", "servers that are to own the keys", next),
    ];
    (summary, fields)
}
