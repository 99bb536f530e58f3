//! The static description: parameters, flaws, properties, notes, rules and knobs.

use super::super::display::WRONG_NODE;
use super::super::log_producer::SEND;
use super::Acks;
use super::message::{Msg, Timer};
use interleave_model::types::{MILLISECOND, SECOND};
use interleave_model::view::Tone;
use interleave_sim::info::*;
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

/// The title of the panel with all logs.
pub const LOGS: &str = "logs";

const REPLICATION: &str = "Kafka documentation, Design: Replication";

pub const INFO: Info = Info {
    id: "in_sync_replicas",
    title: "In-sync replicas (Kafka)",
    summary: "Followers copy a leader's log. A record commits when all in-sync replicas have it, and \
              only they may become the leader.",
    reference: "Apache Kafka, Design: Replication; KIP-101, KIP-279, KIP-966",
    revision: 3,
    servers: Count { default: 6, min: 4, max: 8 },
    clients: Count { default: 0, min: 0, max: 0 },
    params: Param::INFOS,
    flaws: Flaw::INFOS,
    roles: &[
        RoleInfo::new("writer", "writers", Tone::Client, "The producer of the records."),
        RoleInfo::new(
            "manager",
            "managers",
            Tone::Neutral,
            "The controller: chooses the leader, and keeps the set of in-sync replicas.",
        ),
        RoleInfo::new("reader", "readers", Tone::Client, "The consumer of committed records."),
        RoleInfo::new("leader", "leaders", Tone::Leading, "The broker that appends records."),
        RoleInfo::new("follower", "followers", Tone::Following, "A broker that copies the log."),
    ],
    messages: Msg::INFOS,
    timers: Timer::INFOS,
    commands: &[SEND],
    stage: &[StagePart::Graph, StagePart::Picture(LOGS)],
    clocks: &[],
    properties: Property::INFOS,
    authority: Some((Note::Leads.id(), Note::Deposed.id())),
    notes: Note::INFOS,
};

interleave_sim::params! {
    pub(super) struct Param {
        /// Whether the producer waits for all in-sync replicas, for the leader alone, or not at
        /// all.
        ACKS: Choice<Acks> = "acks" { "all" => Acks::All, "1" => Acks::Leader, "0" => Acks::None },
        /// With fewer in-sync replicas, nothing is committed. At most all brokers, the nodes from
        /// n4 on, are needed. Kafka's default is 1.
        MIN_IN_SYNC: Count = "min_in_sync" { default: 2, bounds: 1..=5 },
        /// Whether a replica that is out of sync may become the leader.
        UNCLEAN: Flag = "unclean" { default: false },
        /// Whether the leader checks the producer's sequence numbers. It needs `acks=all`.
        IDEMPOTENCE: Flag = "idempotence" { default: true },
        /// The time between two heartbeats of a broker.
        HEARTBEAT: Duration = "heartbeat" {
            default: 150 * MILLISECOND,
            bounds: 10 * MILLISECOND..=10 * SECOND,
        },
        /// After this much silence, the controller gives up a broker.
        SESSION: Duration = "session" {
            default: 400 * MILLISECOND,
            bounds: 10 * MILLISECOND..=60 * SECOND,
        },
        /// A follower that needs longer to catch up is out of sync. Kafka's default is 30 s.
        LAG: Duration = "lag" {
            default: 500 * MILLISECOND,
            bounds: 10 * MILLISECOND..=60 * SECOND,
        },
        /// After this time without an answer, a record or a fetch is sent again.
        RETRY: Duration = "retry" {
            default: 300 * MILLISECOND,
            bounds: 10 * MILLISECOND..=30 * SECOND,
        },
        /// The time between two writes to disk. Unless it is 0, a crash is a power cut that loses
        /// the newer records.
        FLUSH: Duration = "flush" { default: 0, bounds: 0..=30 * SECOND },
    }
}

interleave_sim::flaws! {
    pub(super) enum Flaw {
        /// A new follower cuts its log at its own high watermark, and compares no epochs.
        TruncateToWatermark = "truncate_to_watermark" {
            source: "KIP-101",
            caught_by: [Property::AcknowledgedKept, Property::ReadsKept, Property::LogsAgree],
        },
        /// A follower cuts its log at the first offset that the leader names, and asks no further.
        TruncateOnce = "truncate_once" {
            source: "KIP-279",
            caught_by: [Property::LogsAgree],
        },
        /// The leader stops waiting for a slow follower before the controller has agreed.
        ShrinkAlone = "shrink_alone" {
            source: "KIP-497",
            caught_by: [Property::AcknowledgedKept, Property::ReadsKept],
        },
        /// The leader gives the consumer records that are not committed.
        ReadAboveWatermark = "read_above_watermark" {
            source: REPLICATION,
            caught_by: [Property::ReadsKept],
        },
        /// The leader appends a record without looking at its sequence number.
        SequenceUnchecked = "sequence_unchecked" {
            source: "KIP-98",
            caught_by: [Property::OnceInOrder],
        },
        /// Kafka without KIP-966: the last in-sync replica stays in sync and leads again, even if it
        /// has lost its disk.
        NoEligibleReplicas = "no_eligible_replicas" {
            source: "KIP-966",
            caught_by: [Property::AcknowledgedKept, Property::ReadsKept],
        },
    }
}

interleave_sim::properties! {
    pub(super) enum Property {
        /// With `acks=all` and clean elections, every later leader has each acknowledged record, as
        /// long as fewer than `min_in_sync` brokers at a time have lost data.
        AcknowledgedKept = "acknowledged_kept" {
            kind: Always,
            title: "Acknowledged records are kept",
            source: REPLICATION,
        },
        /// With clean elections, the consumer never has to go back, as long as fewer than
        /// `min_in_sync` brokers at a time have lost data.
        ReadsKept = "reads_kept" {
            kind: Always,
            title: "Records that were read are kept",
            source: REPLICATION,
        },
        /// Once the leader has accepted a follower's fetch, the follower's log is a prefix of its
        /// own.
        LogsAgree = "logs_agree" {
            kind: Always,
            title: "Logs agree",
            source: "KIP-101, KIP-279",
        },
        /// With `idempotence`, as long as acknowledged records are kept, the consumer reads each
        /// record once and in the order of its key.
        OnceInOrder = "once_in_order" {
            kind: Always,
            title: "Once and in order",
            source: "KIP-98",
        },
        /// A record is read.
        RecordRead = "record_read" {
            kind: Sometimes,
            title: "Record read",
            source: REPLICATION,
        },
        /// The latest leader lacks a confirmed record.
        RecordLost = "record_lost" {
            kind: Sometimes,
            title: "Record lost",
            source: REPLICATION,
        },
    }
}

interleave_sim::notes! {
    pub(super) enum Note {
        /// The leader appended a record.
        Appended = "appended" {
            importance: Detail,
            text: "record {0} at offset {1}",
            plain: "{node} appends record {0} at offset {1}.",
        },
        /// The high watermark moved.
        Committed = "committed" {
            importance: Detail,
            text: "watermark {0}",
            plain: "All in-sync replicas have reached offset {0}, so {node} advances the high \
                    watermark to that offset.",
        },
        /// The producer got an acknowledgement.
        Acknowledged = "acknowledged" {
            importance: Detail,
            text: "record {0} acknowledged",
            plain: "{node} is told that record {0} is stored.",
        },
        /// The producer repeated a record.
        Resent = "resent" {
            importance: Detail,
            text: "record {0} again",
            plain: "{node} has received no acknowledgement for record {0}, so it sends the record \
                    again.",
        },
        /// The leader recognized a retry.
        Recognized = "recognized" {
            importance: Step,
            text: "record {0} is known",
            plain: "{node} sees from the sequence number that it already has record {0}, and does \
                    not append it again.",
        },
        /// The leader refused a record.
        TooFew = "too_few" {
            importance: Step,
            text: "{0} in sync, {1} needed",
            plain: "{node} refuses the record: the number of in-sync replicas is {0}, and the \
                    minimum is {1}.",
        },
        /// The producer refused a record.
        BufferFull = "buffer_full" {
            importance: Step,
            text: "buffer is full",
            plain: "Too many records are waiting for an acknowledgement, so {node} refuses a new \
                    record.",
        },
        /// The producer began its sequence numbers anew.
        NewProducerEpoch = "new_producer_epoch" {
            importance: Turn,
            text: "new producer epoch",
            plain: "The leader is missing an acknowledged record, so {node} restarts its sequence \
                    numbers.",
        },
        /// A follower did not catch up in time.
        Lagging = "lagging" {
            importance: Step,
            text: "{0} lags",
            plain: "{0} has not caught up in time, so {node} wants it removed from the in-sync \
                    replicas.",
        },
        /// The controller granted the leader's request.
        InSyncChanged = "in_sync_changed" {
            importance: Turn,
            text: "in sync: {0}",
            plain: "{node} agrees with the leader on the in-sync replicas: {0}.",
        },
        /// A broker's session ended.
        Expired = "expired" {
            importance: Turn,
            text: "session of {0} expired",
            plain: "{0} was silent for too long, so it no longer counts as in sync.",
        },
        /// A broker reported a possible loss of records.
        Distrusted = "distrusted" {
            importance: Turn,
            text: "{0} may have lost records",
            plain: "{0} may have lost records, so it must catch up before it counts as in sync.",
        },
        /// The controller chose a leader that has all committed records.
        Elected = "elected" {
            importance: Turn,
            text: "{0} leads epoch {1}",
            plain: "{node} makes {0} the leader of epoch {1}, because {0} was in sync.",
        },
        /// The controller chose a leader that was out of sync.
        ElectedUnclean = "elected_unclean" {
            importance: Turn,
            text: "{0} leads epoch {1}, unclean",
            plain: "No in-sync replica is left, so {0} leads epoch {1}. It may be missing \
                    committed records.",
        },
        /// The controller found no broker that may lead.
        Leaderless = "leaderless" {
            importance: Turn,
            text: "no leader",
            plain: "No running broker is guaranteed to have all committed records, so the \
                    partition has no leader.",
        },
        /// A broker began to lead.
        Leads = "leads" {
            importance: Step,
            text: "leads epoch {0}",
            plain: "{node} becomes the leader of epoch {0}.",
            mark: Leadership,
        },
        /// A leader learned that its epoch is over.
        Deposed = "deposed" {
            importance: Step,
            text: "its epoch is over",
            plain: "{node} learns that its epoch is over.",
        },
        /// A follower cut its log.
        Truncated = "truncated" {
            importance: Turn,
            text: "from {0} to {1}",
            plain: "{node} truncates its log from length {0} to length {1}, to match the leader's \
                    log.",
        },
        /// The consumer had read records that the leader lacks.
        Retracted = "retracted" {
            importance: Turn,
            text: "back to offset {0}",
            plain: "{node} has read records that the leader does not have, so it goes back to \
                    offset {0}.",
        },
        WrongNode = WRONG_NODE,
    }
}

pub const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When the leader receives a record",
        source: "KIP-98",
        on: &[Trigger::Message("Produce")],
        rules: &[
            Rule::noted(
                "With acks=all, refuse the record if too few replicas are in sync.",
                &[Note::TooFew.id()],
            ),
            Rule::noted("Recognize a retry by its sequence number.", &[Note::Recognized.id()])
                .flaws(&[Flaw::SequenceUnchecked.id()]),
            Rule::noted(
                "Otherwise append the record, tagged with the leader epoch.",
                &[Note::Appended.id()],
            ),
        ],
    },
    RuleGroup {
        when: "While a broker is the leader",
        source: REPLICATION,
        on: &[Trigger::Any],
        rules: &[
            Rule::sends(
                "Ask the controller to update the set of in-sync replicas: remove lagging \
                 followers, and add followers that have caught up.",
                "AlterPartition",
            ),
            Rule::noted(
                "Find the shortest log among the replicas that are in sync or are keeping up with \
                 the leader. Advance the high watermark to the end of that log.",
                &[Note::Committed.id()],
            )
            .flaws(&[Flaw::ShrinkAlone.id()]),
            Rule::sends(
                "With acks=all, acknowledge a record only once it is below the high watermark.",
                "Produced",
            ),
            Rule::sends(
                "Send all records to the followers, but only committed records to the consumer.",
                "Records",
            )
            .flaws(&[Flaw::ReadAboveWatermark.id()]),
        ],
    },
    RuleGroup {
        when: "When a broker follows a new leader",
        source: "KIP-101, KIP-279",
        on: &[Trigger::Message("Metadata"), Trigger::Message("Diverging")],
        rules: &[
            Rule::sends(
                "Keep your log, and send its length and last epoch to the leader.",
                "Fetch",
            )
            .flaws(&[Flaw::TruncateToWatermark.id()]),
            Rule::noted(
                "If the logs diverge, the leader names an epoch. Find where that epoch ends in \
                 each of the two logs. Truncate your log at the earlier position, and fetch again.",
                &[Note::Truncated.id()],
            )
            .flaws(&[Flaw::TruncateOnce.id()]),
        ],
    },
    RuleGroup {
        when: "When the controller loses a broker",
        source: "KIP-966",
        on: &[Trigger::Timer(Timer::Session.id()), Trigger::Message("Heartbeat")],
        rules: &[
            Rule::noted(
                "Treat a broker as out of sync if it is silent or has lost data.",
                &[Note::Expired.id(), Note::Distrusted.id()],
            ),
            Rule::noted(
                "Elect a replica that has all committed records. A replica that was removed from \
                 the in-sync set still qualifies if the set was too small after that removal.",
                &[Note::Elected.id()],
            )
            .flaws(&[Flaw::NoEligibleReplicas.id()]),
            Rule::noted(
                "If all qualifying replicas are down, wait for one of them to return.",
                &[Note::Leaderless.id()],
            ),
            Rule::noted(
                "With unclean=on, or if no replica qualifies any more, elect a broker that may \
                 lack committed records.",
                &[Note::ElectedUnclean.id()],
            ),
        ],
    },
];

pub const KNOBS: &[Knob] = &[
    Knob { param: Param::ACKS.name, label: "Acknowledgements", stops: &[] },
    Knob { param: Param::MIN_IN_SYNC.name, label: "Minimum in sync", stops: &["1", "2", "3"] },
    Knob { param: Param::UNCLEAN.name, label: "Unclean election", stops: &[] },
];
