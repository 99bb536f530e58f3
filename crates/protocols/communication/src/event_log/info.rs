//! The static description: parameters, flaws, properties, notes, rules and knobs.

use super::super::display::WRONG_NODE;
use super::super::log_producer::SEND;
use super::assignor::Assignor;
use super::message::{Msg, Timer};
use interleave_model::types::{MILLISECOND, SECOND};
use interleave_model::view::Tone;
use interleave_sim::info::*;
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

/// The title of the panel with the lag of each group.
pub const LAG: &str = "lag";

const SEMANTICS: &str = "Kafka documentation, Message Delivery Semantics";
const GROUPS: &str = "Kafka documentation, KafkaConsumer: Consumer Groups and Topic Subscriptions";
const PARTITIONS: &str = "Kafka documentation, Main Concepts and Terminology";

pub const INFO: Info = Info {
    id: "event_log",
    title: "Event log (Kafka)",
    summary: "A log is split into partitions by key. A group of consumers shares them, and saves \
              how far it has read.",
    reference: "Kreps, Narkhede and Rao, Kafka, NetDB 2011, §3",
    revision: 2,
    servers: Count { default: 6, min: 4, max: 18 },
    clients: Count { default: 0, min: 0, max: 0 },
    params: Param::INFOS,
    flaws: Flaw::INFOS,
    roles: &[
        RoleInfo::new("writer", "writers", Tone::Client, "The producer of the records."),
        RoleInfo::new(
            "manager",
            "managers",
            Tone::Neutral,
            "The coordinator: keeps the members and the saved offsets of each group.",
        ),
        RoleInfo::new("broker", "brokers", Tone::Neutral, "Stores one partition."),
        RoleInfo::new("consumer", "consumers", Tone::Following, "Reads and handles records."),
    ],
    messages: Msg::INFOS,
    timers: Timer::INFOS,
    commands: &[
        SEND,
        CommandInfo {
            id: "replay",
            args: &[ArgInfo { name: "records", kind: ArgKind::Number { min: 1, max: 1_000_000 } }],
            doc: "The coordinator moves every saved offset back by this many records.",
        },
    ],
    stage: &[StagePart::Graph, StagePart::Counts(LAG)],
    clocks: &[],
    properties: Property::INFOS,
    authority: None,
    notes: Note::INFOS,
};

interleave_sim::flaws! {
    pub(super) enum Flaw {
        /// The coordinator saves the offset of a consumer whose generation is over.
        OldGenerationCommits = "old_generation_commits" {
            source: "Kafka protocol, OffsetCommit: ILLEGAL_GENERATION",
            caught_by: [Property::OffsetsAdvance, Property::AtMostOnce],
        },
        /// A consumer's commit also covers the next batch, which it has only fetched.
        CommitFetched = "commit_fetched" {
            source: "Kafka documentation, KafkaConsumer: Manual Offset Control",
            caught_by: [Property::AtLeastOnce, Property::OffsetsAdvance],
        },
        /// The producer sends its records to the partitions in turn, without regard to keys.
        KeyIgnored = "key_ignored" {
            source: PARTITIONS,
            caught_by: [Property::KeyOrder],
        },
    }
}

interleave_sim::params! {
    pub(super) struct Param {
        /// The partitions of a topic. They are the nodes from n3 on; all later nodes are consumers.
        PARTITIONS: Count = "partitions" { default: 2, bounds: 1..=6 },
        /// The number of topics. Records go to them in turn.
        TOPICS: Count = "topics" { default: 1, bounds: 1..=2 },
        /// The number of groups. Consumers belong to them in turn.
        GROUPS: Count = "groups" { default: 1, bounds: 1..=2 },
        /// Whether a consumer saves its offset after or before it handles a batch.
        COMMIT_FIRST: Choice<bool> = "commit" { "after" => false, "before" => true },
        /// Whether members get consecutive partitions of each topic, or all partitions in turn.
        ASSIGNOR: Choice<Assignor> = "assignor" {
            "range" => Assignor::Range,
            "round_robin" => Assignor::RoundRobin,
        },
        /// The most records that a consumer handles per commit.
        BATCH: Count = "batch" { default: 3, bounds: 1..=20 },
        /// How long a consumer needs for one record.
        WORK: Duration = "work" { default: 40 * MILLISECOND, bounds: MILLISECOND..=SECOND },
        /// The time between two heartbeats of a consumer. Kafka's default is 3 s.
        HEARTBEAT: Duration = "heartbeat" {
            default: 100 * MILLISECOND,
            bounds: 10 * MILLISECOND..=10 * SECOND,
        },
        /// After this much silence, a consumer is removed from its group. Kafka's default is 45 s.
        SESSION: Duration = "session" {
            default: 400 * MILLISECOND,
            bounds: 10 * MILLISECOND..=60 * SECOND,
        },
        /// How long a consumer may take for a batch before it leaves its group, and how long a
        /// rebalance waits for it: `max.poll.interval.ms`.
        REBALANCE: Duration = "rebalance" {
            default: SECOND,
            bounds: 10 * MILLISECOND..=60 * SECOND,
        },
        /// After this time without an answer, a record or a fetch is sent again.
        RETRY: Duration = "retry" {
            default: 500 * MILLISECOND,
            bounds: 10 * MILLISECOND..=30 * SECOND,
        },
    }
}

interleave_sim::properties! {
    pub(super) enum Property {
        /// With `commit=after`, a group skips no record.
        AtLeastOnce = "at_least_once" {
            kind: Always,
            title: "At least once",
            source: SEMANTICS,
        },
        /// With `commit=before`, a group handles a record again only after a replay.
        AtMostOnce = "at_most_once" {
            kind: Always,
            title: "At most once",
            source: SEMANTICS,
        },
        /// With `commit=after`, a group first handles the records of a key in the order of sending.
        KeyOrder = "key_order" {
            kind: Always,
            title: "Order within a key",
            source: PARTITIONS,
        },
        /// Only a replay moves a saved offset back.
        OffsetsAdvance = "offsets_advance" {
            kind: Always,
            title: "Offsets advance",
            source: GROUPS,
        },
        /// A record is handled.
        RecordHandled = "record_handled" {
            kind: Sometimes,
            title: "Record handled",
            source: SEMANTICS,
        },
        /// A group handles a record twice without a replay.
        RecordRepeated = "record_repeated" {
            kind: Sometimes,
            title: "Record repeated",
            source: SEMANTICS,
        },
        /// A group skips a record for good.
        RecordLost = "record_lost" {
            kind: Sometimes,
            title: "Record lost",
            source: SEMANTICS,
        },
    }
}

interleave_sim::notes! {
    pub(super) enum Note {
        /// The producer chose the partition of a record.
        Routed = "routed" {
            importance: Detail,
            text: "key {0} to {1}",
            plain: "{node} sends a record with the key “{0}” to {1}.",
        },
        /// The producer repeated a record.
        Resent = "resent" {
            importance: Detail,
            text: "record {0} again",
            plain: "{node} has received no acknowledgement for record {0}, so it sends the record \
                    again.",
        },
        /// The producer refused a record.
        BufferFull = "buffer_full" {
            importance: Step,
            text: "buffer for {0} is full",
            plain: "Too many records are waiting to be sent to {0}, so {node} refuses a new \
                    record.",
        },
        /// A partition appended a record.
        Appended = "appended" {
            importance: Detail,
            text: "key {0} at offset {1}",
            plain: "{node} appends a record with the key “{0}” at offset {1}.",
        },
        /// A consumer handled a record.
        Handled = "handled" {
            importance: Detail,
            text: "offset {0} of {1}",
            plain: "{node} has processed the record at offset {0} of {1}.",
        },
        /// A consumer asked to save its offset.
        Committing = "committing" {
            importance: Detail,
            text: "commits {0} for {1}",
            plain: "{node} asks to save offset {0} for {1}.",
        },
        /// The coordinator saved an offset.
        Saved = "saved" {
            importance: Detail,
            text: "saved {0} for {1}",
            plain: "{node} saves offset {0} for {1}. The partition's next owner would resume from \
                    there.",
        },
        /// The coordinator refused a commit.
        Fenced = "fenced" {
            importance: Turn,
            text: "refused {0} of generation {1}",
            plain: "{node} refuses the offset from {0}, whose membership in generation {1} has \
                    ended.",
        },
        /// A consumer joined for the next generation.
        Joined = "joined" {
            importance: Step,
            text: "{0} joins",
            plain: "{0} has asked to join the group, and waits for the next generation.",
        },
        /// A consumer gave up its partitions.
        Rejoined = "rejoined" {
            importance: Step,
            text: "joins again",
            plain: "{node} learns that the group is rebalancing. It gives up its partitions and \
                    rejoins.",
        },
        /// A member's session ended.
        Expired = "expired" {
            importance: Turn,
            text: "session of {0} expired",
            plain: "{0} was silent for too long, so {node} removes it from the group.",
        },
        /// A consumer left its group, because its batch took too long.
        PollOverdue = "poll_overdue" {
            importance: Turn,
            text: "no poll for {0}, leaves",
            plain: "{node} has not finished its batch within {0}, so it leaves the group.",
        },
        /// The coordinator removed a member that had left.
        Left = "left" {
            importance: Step,
            text: "{0} has left",
            plain: "{0} has left the group, so {node} revokes its partitions.",
        },
        /// A member did not join again in time.
        TooSlow = "too_slow" {
            importance: Turn,
            text: "{0} missed the rebalance",
            plain: "{0} has not rejoined in time, so the group continues without it.",
        },
        /// A new generation began.
        Assigned = "assigned" {
            importance: Turn,
            text: "generation {0}, members: {1}",
            plain: "{node} begins generation {0}, and divides the partitions among a group of {1}.",
            mark: Leadership,
        },
        /// A consumer took over a partition.
        Resumed = "resumed" {
            importance: Step,
            text: "reads {0} from {1}",
            plain: "{node} now owns {0}, and reads from the saved offset {1}.",
        },
        /// The saved offsets were moved back.
        Replayed = "replayed" {
            importance: Turn,
            text: "offsets back by {0}",
            plain: "{node} moves every saved offset back by up to {0}, so these records are read \
                    again.",
        },
        WrongNode = WRONG_NODE,
    }
}

pub const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When a record is written",
        source: PARTITIONS,
        on: &[Trigger::Any],
        rules: &[
            Rule::noted("Producer: choose the partition by hashing the key.", &[Note::Routed.id()])
                .flaws(&[Flaw::KeyIgnored.id()]),
            Rule::noted(
                "Partition: append the record, unless it is a duplicate or has arrived ahead of an \
                 earlier record.",
                &[Note::Appended.id()],
            ),
            Rule::sends("Partition: send a batch to each waiting consumer.", "Records"),
        ],
    },
    RuleGroup {
        when: "When a consumer has a batch",
        source: SEMANTICS,
        on: &[Trigger::Any],
        rules: &[
            Rule::noted("Process the records in order.", &[Note::Handled.id()]),
            Rule::noted(
                "Before or after processing, save the offset of the first record that follows the \
                 batch.",
                &[Note::Committing.id()],
            )
            .flaws(&[Flaw::CommitFetched.id()]),
            Rule::noted("If the batch takes too long, leave the group.", &[Note::PollOverdue.id()]),
        ],
    },
    RuleGroup {
        when: "When the coordinator receives an offset",
        source: GROUPS,
        on: &[Trigger::Message("OffsetCommit")],
        rules: &[
            Rule::noted(
                "Refuse the offset if its sender is not a member of the group's current \
                 generation.",
                &[Note::Fenced.id()],
            )
            .flaws(&[Flaw::OldGenerationCommits.id()]),
            Rule::noted("Otherwise save it.", &[Note::Saved.id()]),
        ],
    },
    RuleGroup {
        when: "When a group changes",
        source: GROUPS,
        on: &[Trigger::Any],
        rules: &[
            Rule::noted(
                "Begin a rebalance if a consumer joins or leaves, if a session expires, or if the \
                 offsets are rewound.",
                &[Note::Joined.id(), Note::Left.id(), Note::Expired.id(), Note::Replayed.id()],
            ),
            Rule::sends("Answer each heartbeat with a request to rejoin.", "Rejoin"),
            Rule::noted(
                "Consumer: finish the batch, give up all partitions and rejoin.",
                &[Note::Rejoined.id()],
            ),
            Rule::noted(
                "When all consumers have rejoined or time runs out, start a new generation and \
                 assign the partitions.",
                &[Note::Assigned.id()],
            ),
            Rule::noted(
                "Consumer: read each partition, starting at the saved offset.",
                &[Note::Resumed.id()],
            ),
        ],
    },
];

pub const KNOBS: &[Knob] = &[
    Knob { param: Param::COMMIT_FIRST.name, label: "Save the offset", stops: &[] },
    Knob {
        param: Param::BATCH.name,
        label: "Records per batch",
        stops: &["1", "2", "3", "5", "10"],
    },
    Knob {
        param: Param::WORK.name,
        label: "Work per record",
        stops: &["10ms", "40ms", "100ms", "200ms"],
    },
];
