//! Ranges and messages in words.

use super::map::{Place, Scheme, Span};
use super::messages::{Change, Move, Msg, Ticket};
use super::{FIRST_SHARD, Sharding};
use interleave_blocks::phrases::counted;
use interleave_model::spec::{KeyValue, Records, RecordsOp, Service};
use interleave_model::types::{NodeId, NodeNames};
use interleave_model::view::{Field, MessageView, Value};

/// The lowest text that sorts after all words that begin with `z`.
const AFTER_Z: &str = "{";

/// The name of a shard.
pub fn letter(shard: NodeId) -> char {
    char::from(b'A' + (shard.0 - FIRST_SHARD.0) as u8)
}

impl Sharding {
    /// A range in a few characters: `a–h`, `kale to <pea`, `5461–10922`.
    ///
    /// The end of a key range does not belong to it. An end of one letter is written as the letter
    /// before it, as on the spine of an encyclopedia. The first and the last range are open: they
    /// also have the keys that sort before `a` and after `z`.
    pub(super) fn label(&self, Span { from, to }: &Span) -> String {
        match self.scheme {
            Scheme::Hash => format!("{}–{}", from.bucket, to.bucket - 1),
            Scheme::Directory if from.bucket == to.bucket => from.key.to_string(),
            Scheme::Directory => "assigned keys".to_string(),
            Scheme::Range => {
                let first = if from.key.is_empty() { "a" } else { &from.key };
                match to.key.as_bytes() {
                    _ if *to == Place::end() && first >= AFTER_Z => format!("from {first}"),
                    _ if *to == Place::end() => format!("{first}–z"),
                    _ if from.key.is_empty() && &*to.key <= first => format!("<{}", to.key),
                    [letter @ b'b'..=b'z'] if first.len() == 1 => {
                        format!("{first}–{}", char::from(letter - 1))
                    }
                    _ => format!("{first} to <{}", to.key),
                }
            }
        }
    }

    /// What a message says on the stage.
    pub(super) fn words(&self, msg: &Msg, names: NodeNames) -> String {
        let keys = |count: usize| counted(count as u64, "key");
        match msg {
            Msg::Execute { op, .. } => KeyValue::print_op(op),
            Msg::Executed { out, .. } => format!("result: {}", KeyValue::print_out(out)),
            Msg::Obsolete { .. } => "an old request".into(),
            Msg::Search { query, .. } => Records::print_op(&RecordsOp::Query(query.clone())),
            Msg::Matches { rows, .. } => format!("found {}", keys(rows.len())),
            Msg::WrongShard { .. } => "not my key".into(),
            Msg::GetMap => "which map?".into(),
            Msg::CurrentMap { map } => format!("map {}", map.version),
            Msg::Locate { key, .. } => format!("where is {key}?"),
            Msg::Location { place, shard, .. } => {
                format!("{} is on {}", place.key, names.name(*shard))
            }
            Msg::Migrate { job } => format!("move it to {}", names.name(job.to)),
            Msg::Migrated { .. } => "move done".into(),
            Msg::Copy { rows, .. } => match &**rows {
                [(place, _)] => format!("copy {}", place.key),
                rows => format!("copy {}", keys(rows.len())),
            },
            Msg::Copied { receipt, .. } => format!("stored {}", keys(receipt.len())),
            Msg::HandOver { .. } => "it is yours".into(),
            Msg::TookOver { .. } => "I own it".into(),
            Msg::Index { place, change: Change { value, present, .. } } => {
                format!("{} is {}{value}", place.key, if *present { "" } else { "not " })
            }
            Msg::Indexed { place, .. } => format!("indexed {}", place.key),
        }
    }

    /// A message for the inspector.
    pub(super) fn describe(&self, msg: &Msg, names: NodeNames) -> MessageView {
        let field = |name, value: Value| Field { name, paper: name, value, durable: false };
        let request = |Ticket { client, number }: &Ticket| {
            vec![field("client", (*client).into()), field("number", (*number).into())]
        };
        let moved = |job: &Move| {
            vec![field("move", job.number.into()), field("range", self.label(&job.span).into())]
        };
        let fields = match msg {
            Msg::Execute { ticket, .. }
            | Msg::Executed { ticket, .. }
            | Msg::Obsolete { ticket }
            | Msg::Search { ticket, .. }
            | Msg::Matches { ticket, .. }
            | Msg::WrongShard { ticket }
            | Msg::Locate { ticket, .. }
            | Msg::Location { ticket, .. } => request(ticket),
            Msg::GetMap => Vec::new(),
            Msg::CurrentMap { map } => vec![field("version", map.version.into())],
            Msg::Migrate { job } => moved(job),
            Msg::Copy { job, rows } | Msg::HandOver { job, rows } => {
                let keys: Vec<&str> = rows.iter().map(|(place, _)| &*place.key).collect();
                [moved(job), vec![field("keys", keys.join(" ").into())]].concat()
            }
            Msg::Migrated { number } | Msg::Copied { number, .. } | Msg::TookOver { number } => {
                vec![field("move", (*number).into())]
            }
            Msg::Index { change, .. } | Msg::Indexed { change, .. } => {
                vec![field("version", change.version.into())]
            }
        };
        let refusal = matches!(msg, Msg::WrongShard { .. } | Msg::Obsolete { .. });
        MessageView { refusal, ..msg.info().view(self.words(msg, names), fields) }
    }
}
