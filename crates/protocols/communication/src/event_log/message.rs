//! Messages and timers.

use super::super::display::verbatim;
use super::super::log_producer::{Attempt, Record, field};
use super::node_of;
use interleave_blocks::phrases::counted;
use interleave_model::view::{MessageView, Value};

interleave_sim::messages! {
    /// The messages between nodes.
    #[derive(Clone, Debug, Hash)]
    #[doc(hidden)]
    pub enum Msg {
        /// Asks a partition to append a record.
        Produce(Attempt),
        /// The record is in the log.
        Produced(Attempt) as reply,
        /// The record does not follow the last one of the log, so it was not appended.
        OutOfOrder(Attempt) as reply,
        /// Asks for the records from an offset on. The answer waits until there are some.
        Fetch { offset: u64 },
        /// The records from an offset on, and the end of the log.
        Records { offset: u64, records: Vec<Record>, end: u64 } as reply,
        /// A consumer has given up its partitions, and asks for a place in the next generation.
        JoinGroup { request: u64 },
        /// A member's partitions in a generation, each with its saved offset.
        Assignment { request: u64, membership: Membership, offsets: Vec<(u32, u64)> } as reply,
        /// A member is still running.
        Heartbeat { generation: u64 },
        /// The generation is ending or over, so the consumer must join again.
        Rejoin { generation: u64 } as reply,
        /// Asks the coordinator to save the offset of the next record to be read.
        OffsetCommit(Commit),
        /// Says whether the offset was saved. It is refused if the generation is over.
        OffsetSaved { request: u64, is_saved: bool } as reply,
        /// A member has taken too long for its batch, and gives up its place.
        LeaveGroup { generation: u64 },
    }
}

interleave_sim::timers! {
    pub enum Timer {
        /// A record has no acknowledgement, so the producer sends it again.
        Resend = "resend",
        /// A consumer's fetch has no answer, so it asks again.
        Poll = "poll",
        /// A consumer has handled a record.
        Work = "work",
        /// A consumer sends a heartbeat, and repeats its open request to the coordinator.
        Heartbeat = "heartbeat",
        /// The coordinator removes a member that was silent for too long.
        Session = "session",
        /// The coordinator begins the next generation with the members that have joined.
        Rebalance = "rebalance",
        /// A consumer has not finished its batch in time, so it leaves its group.
        PollInterval = "poll_interval",
    }
}

/// The generation to which a consumer belongs.
#[derive(Clone, Copy, Debug, Hash)]
#[doc(hidden)]
pub struct Membership {
    pub generation: u64,
    /// How many replays preceded it. Only properties read this.
    pub replays: u64,
}

/// A request to save an offset.
#[derive(Clone, Copy, Debug, Hash)]
#[doc(hidden)]
pub struct Commit {
    pub request: u64,
    pub generation: u64,
    pub partition: u32,
    pub offset: u64,
}

impl Msg {
    pub(super) fn words(&self) -> String {
        match self {
            Msg::Produce(Attempt { record, .. }) => format!("append {}", verbatim(&record.key)),
            Msg::Produced(_) => "appended".to_string(),
            Msg::OutOfOrder(_) => "out of order".to_string(),
            Msg::Fetch { offset } => format!("read from {offset}"),
            Msg::Records { offset, records, .. } => match records.len() as u64 {
                1 => format!("here is {offset}"),
                count => format!("here are {offset} to {}", offset + count - 1),
            },
            Msg::JoinGroup { .. } => "let me join".to_string(),
            Msg::Assignment { offsets, .. } => {
                format!("take {}", counted(offsets.len() as u64, "partition"))
            }
            Msg::Heartbeat { .. } => "still here".to_string(),
            Msg::LeaveGroup { .. } => "too slow, I leave".to_string(),
            Msg::Rejoin { .. } => "join again".to_string(),
            Msg::OffsetCommit(commit) => format!("save offset {}", commit.offset),
            Msg::OffsetSaved { is_saved: true, .. } => "saved".to_string(),
            Msg::OffsetSaved { is_saved: false, .. } => "no: old generation".to_string(),
        }
    }

    pub(super) fn view(&self) -> MessageView {
        let generation = |number: u64| field("generation", "generation_id", number);
        let request = |number: u64| field("request", "correlation_id", number);
        let fields = match self {
            Msg::Produce(it) | Msg::Produced(it) | Msg::OutOfOrder(it) => it.fields(),
            Msg::Fetch { offset } => vec![field("offset", "fetch_offset", *offset)],
            Msg::Records { offset, records, end } => vec![
                field("offset", "base_offset", *offset),
                field("records", "records", records.len() as u64),
                field("end", "high_watermark", *end),
            ],
            Msg::JoinGroup { request: number } | Msg::OffsetSaved { request: number, .. } => {
                vec![request(*number)]
            }
            Msg::Assignment { membership, offsets, .. } => {
                let offsets = offsets.iter().map(|&(it, offset)| (node_of(it), offset as i64));
                let offsets = field("offsets", "assignment", Value::PerNode(offsets.collect()));
                vec![generation(membership.generation), offsets]
            }
            Msg::Heartbeat { generation: number }
            | Msg::Rejoin { generation: number }
            | Msg::LeaveGroup { generation: number } => {
                vec![generation(*number)]
            }
            Msg::OffsetCommit(commit) => vec![
                request(commit.request),
                generation(commit.generation),
                field("partition", "partition_index", node_of(commit.partition)),
                field("offset", "committed_offset", commit.offset),
            ],
        };
        let refusal = matches!(self, Msg::OutOfOrder(_) | Msg::OffsetSaved { is_saved: false, .. });
        MessageView { refusal, ..self.info().view(self.words(), fields) }
    }
}
