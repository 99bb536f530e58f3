//! Messages and timers.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use super::super::log_producer::{Attempt, field};
use super::FIRST_BROKER;
use super::log::{End, Entry};
use interleave_model::types::{NodeId, NodeNames};
use interleave_model::view::{Field, MessageView, Value};

pub type Brokers = BTreeSet<NodeId>;

interleave_sim::messages! {
    /// The messages between nodes.
    #[derive(Clone, Debug, Hash)]
    #[doc(hidden)]
    pub enum Msg {
        /// Asks the leader of an epoch to append a record.
        Produce { epoch: u64, attempt: Attempt },
        /// The record is on as many brokers as `acks` demands.
        Produced(Attempt) as reply,
        /// The record does not follow the last one of the log, so it was not appended.
        OutOfOrder(Attempt) as reply,
        /// Fewer than `min_in_sync` replicas are in sync, so the record was not appended.
        TooFewReplicas(Attempt) as reply,
        /// Asks for the records after the end of the sender's log. The answer waits for news.
        Fetch(Fetch),
        /// The next records, and the high watermark.
        Records { fetch: Fetch, entries: Vec<Entry>, watermark: u64 } as reply,
        /// The logs differ. The leader names its latest epoch that they may share, and its end.
        Diverging { fetch: Fetch, end: End } as reply,
        /// A broker is running. It says whether it may have lost records.
        Heartbeat { broker_epoch: u64, is_damaged: bool, version: Option<u64> },
        /// The leader asks the controller to change the set of in-sync replicas.
        AlterPartition { version: u64, in_sync: Brokers },
        /// A client asks whether there is a newer leader.
        FindLeader { epoch: u64 },
        /// The controller's view: the leader, its epoch and the in-sync replicas.
        Metadata(Rc<Metadata>) as reply,
    }
}

interleave_sim::timers! {
    pub enum Timer {
        /// A record has no acknowledgement, so the producer sends it again.
        Resend = "resend",
        /// A fetch has no answer, so the follower or the consumer asks again.
        Poll = "poll",
        /// A broker sends a heartbeat.
        Heartbeat = "heartbeat",
        /// The controller gives up a broker that was silent for too long.
        Session = "session",
        /// A follower has not caught up in time.
        Lag = "lag",
        /// A broker's operating system writes the log to disk.
        Flush = "flush",
    }
}

/// A request for records. The answer repeats it.
#[derive(Clone, Copy, Debug, Hash)]
#[doc(hidden)]
pub struct Fetch {
    pub leader_epoch: u64,
    pub end: End,
    /// The follower's high watermark and broker epoch. The consumer sends 0.
    pub watermark: u64,
    pub broker_epoch: u64,
}

/// What the controller has decided.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Metadata {
    /// Grows with every change.
    pub version: u64,
    pub leader_epoch: u64,
    pub leader: Option<NodeId>,
    pub in_sync: Brokers,
    pub alive: Brokers,
    /// The latest start of each broker that the controller knows.
    pub broker_epochs: BTreeMap<NodeId, u64>,
}

impl Metadata {
    /// What all nodes know at the start of a run.
    pub(super) fn first(brokers: impl Iterator<Item = NodeId>) -> Rc<Metadata> {
        let all: Brokers = brokers.collect();
        Rc::new(Metadata {
            version: 0,
            leader_epoch: 0,
            leader: Some(FIRST_BROKER),
            broker_epochs: all.iter().map(|&broker| (broker, 0)).collect(),
            in_sync: all.clone(),
            alive: all,
        })
    }

    pub(super) fn fields(&self) -> Vec<Field> {
        vec![
            field("leader", "leader", self.leader.map_or(Value::None, Value::Node)),
            field("epoch", "leaderEpoch", self.leader_epoch),
            field("in_sync", "isr", listed(&self.in_sync)),
            field("version", "partitionEpoch", self.version),
        ]
    }
}

pub fn listed(brokers: &Brokers) -> Value {
    Value::Nodes(brokers.iter().copied().collect())
}

impl Msg {
    pub(super) fn words(&self, names: NodeNames) -> String {
        match self {
            Msg::Produce { attempt, .. } => format!("append {}", attempt.record.number),
            Msg::Produced(attempt) => format!("{} is stored", attempt.record.number),
            Msg::OutOfOrder(_) => "out of order".to_string(),
            Msg::TooFewReplicas(_) => "too few replicas".to_string(),
            Msg::Fetch(fetch) => format!("more? I have {}", fetch.end.offset),
            Msg::Records { entries, watermark, .. } => match &entries[..] {
                [] => format!("watermark is {watermark}"),
                [entry] => format!("here is {}", entry.record.number),
                _ => format!("here are {} records", entries.len()),
            },
            Msg::Diverging { end, .. } => format!("keep at most {}", end.offset),
            Msg::Heartbeat { .. } => "still here".to_string(),
            Msg::AlterPartition { in_sync, .. } => format!("make it {} in sync", in_sync.len()),
            Msg::FindLeader { .. } => "who leads?".to_string(),
            Msg::Metadata(metadata) => match metadata.leader {
                Some(leader) => format!("{} leads", names.name(leader)),
                None => "no leader".to_string(),
            },
        }
    }

    pub(super) fn view(&self, names: NodeNames) -> MessageView {
        let end_fields = |end: &End| {
            let epoch = end.epoch.map_or(Value::None, Value::from);
            vec![field("offset", "offset", end.offset), field("last_epoch", "epoch", epoch)]
        };
        let fields = match self {
            Msg::Produce { attempt, .. }
            | Msg::Produced(attempt)
            | Msg::OutOfOrder(attempt)
            | Msg::TooFewReplicas(attempt) => attempt.fields(),
            Msg::Fetch(Fetch { end, .. }) | Msg::Diverging { end, .. } => end_fields(end),
            Msg::Records { fetch, entries, watermark } => vec![
                field("offset", "base_offset", fetch.end.offset),
                field("records", "records", entries.len() as u64),
                field("watermark", "high_watermark", *watermark),
            ],
            Msg::Heartbeat { broker_epoch, is_damaged, .. } => vec![
                field("broker_epoch", "brokerEpoch", *broker_epoch),
                field("damaged", "unclean shutdown", Value::Bool(*is_damaged)),
            ],
            Msg::AlterPartition { version, in_sync } => vec![
                field("version", "partitionEpoch", *version),
                field("in_sync", "newIsr", listed(in_sync)),
            ],
            Msg::FindLeader { epoch } => vec![field("epoch", "leaderEpoch", *epoch)],
            Msg::Metadata(metadata) => metadata.fields(),
        };
        let refusal =
            matches!(self, Msg::OutOfOrder(_) | Msg::TooFewReplicas(_) | Msg::Diverging { .. });
        MessageView { refusal, ..self.info().view(self.words(names), fields) }
    }
}
