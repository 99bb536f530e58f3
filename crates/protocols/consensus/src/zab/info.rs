//! The static description of the protocol: parameters, flaws, roles, properties and notes.

use super::{Msg, Timer};
use interleave_blocks::quorum::SERVERS_MAX;
use interleave_blocks::sessions::machine::{
    DUPLICATE_REQUEST_SUPPRESSED, REQUEST_PENDING, REQUEST_REDIRECTED, WAITING_REDIRECTED,
};
use interleave_model::types::{MILLISECOND, SECOND};
use interleave_model::view::Tone;
use interleave_sim::info::*;

pub(super) static INFO: Info = Info {
    id: "zab",
    title: "Zab",
    summary: "ZooKeeper's servers agree on whole histories, so each leader's changes keep their order.",
    reference: "Junqueira, Reed and Serafini, Zab, DSN 2011",
    revision: 5,
    servers: Count { default: 3, min: 1, max: SERVERS_MAX as u32 },
    clients: Count { default: 1, min: 0, max: 8 },
    params: Param::INFOS,
    flaws: Flaw::INFOS,
    roles: ROLES,
    messages: Msg::INFOS,
    timers: Timer::INFOS,
    commands: &[],
    stage: &[
        StagePart::Graph,
        StagePart::Rows(LogWords { place: "position", settled: "committed" }),
    ],
    clocks: &[],
    properties: Property::INFOS,
    authority: Some((Note::BecameLeader.id(), Note::SteppedDown.id())),
    notes: Note::INFOS,
};

interleave_sim::params! {
    pub(super) struct Param {
        /// How long a follower waits for its leader, and a leader for a majority.
        TIMEOUT: Duration = "timeout" {
            default: 250 * MILLISECOND,
            bounds: MILLISECOND..=60 * SECOND,
        },
        /// How often a leader sends a heartbeat, and a server repeats an unanswered message.
        HEARTBEAT: Duration = "heartbeat" {
            default: 50 * MILLISECOND,
            bounds: MILLISECOND..=60 * SECOND,
        },
        /// How long a server waits for a better candidate after a majority has agreed.
        FINALIZE: Duration = "finalize" {
            default: 30 * MILLISECOND,
            bounds: MILLISECOND..=60 * SECOND,
        },
        /// How long a follower needs to write the history of a new leader to disk.
        DISK: Duration = "disk" { default: 20 * MILLISECOND, bounds: MILLISECOND..=60 * SECOND },
    }
}

pub(super) const KNOBS: &[Knob] = &[
    Knob { param: Param::TIMEOUT.name, label: "Timeout", stops: &["40ms", "100ms", "250ms", "1s"] },
    Knob {
        param: Param::DISK.name,
        label: "Time to write a history",
        stops: &["1ms", "20ms", "80ms", "400ms"],
    },
];

interleave_sim::flaws! {
    pub(super) enum Flaw {
        /// A follower acknowledges a new leader's history before it is on disk.
        AckBeforeDisk = "ack_before_disk" {
            source: "ZOOKEEPER-3911; Junqueira et al. 2011, synchronization",
            caught_by: [Property::LeaderCompleteness, Property::TotalOrder],
        },
        /// A follower stores the new leader's epoch first, and its history later.
        EpochBeforeHistory = "epoch_before_history" {
            source: "ZOOKEEPER-4643; Junqueira et al. 2011: epoch and history change atomically",
            caught_by: [Property::LeaderCompleteness, Property::TotalOrder],
        },
        /// Histories are compared by their last zxid alone, without the current epoch.
        RankByZxid = "rank_by_zxid" {
            source: "ZOOKEEPER-1082; Junqueira et al. 2011, discovery",
            caught_by: [Property::LeaderCompleteness, Property::TotalOrder],
        },
        /// A follower keeps transactions that its new leader does not have.
        NoTruncation = "no_truncation" {
            source: "ZOOKEEPER-1154; Junqueira et al. 2011, synchronization",
            caught_by: [Property::TotalOrder, Property::PrimaryOrder, Property::LeaderCompleteness],
        },
        /// After a crash, a server takes the epoch of its last transaction for its promise.
        EpochForgotten = "epoch_forgotten" {
            source: "ZOOKEEPER-335; Junqueira et al. 2011: the promised epoch is persistent",
            caught_by: [
                Property::OneLeaderPerEpoch,
                Property::LeaderCompleteness,
                Property::TotalOrder,
            ],
        },
    }
}

const ROLES: &[RoleInfo] = &[
    RoleInfo::new(
        "leader",
        "leaders",
        Tone::Leading,
        "Has synchronized a majority, and broadcasts transactions.",
    ),
    RoleInfo::new(
        "elected",
        "elected_servers",
        Tone::Trying,
        "The prospective leader: it has won an election, but may not broadcast yet.",
    ),
    RoleInfo::new(
        "follower",
        "followers",
        Tone::Following,
        "Takes over the history of a leader, and then stores its proposals.",
    ),
    RoleInfo::new("looking", "looking_servers", Tone::Neutral, "Has no leader, and votes."),
];

interleave_sim::properties! {
    pub(super) enum Property {
        /// All servers deliver the same transactions in the same order.
        TotalOrder = "total_order" {
            kind: Always,
            title: "Total order",
            source: "Junqueira et al. 2011: agreement and total order",
        },
        /// A transaction is delivered after exactly those on which its leader computed it.
        PrimaryOrder = "primary_order" {
            kind: Always,
            title: "Primary order",
            source: "Junqueira et al. 2011: primary order, primary integrity",
        },
        /// A leader has every transaction of earlier epochs that was committed, unless disks are
        /// lost.
        LeaderCompleteness = "leader_completeness" {
            kind: Always,
            title: "Leader completeness",
            source: "Junqueira et al. 2011, discovery",
        },
        /// At most one leader is ever established in an epoch.
        OneLeaderPerEpoch = "one_leader_per_epoch" {
            kind: Always,
            title: "One leader per epoch",
            source: "Junqueira et al. 2011, discovery",
        },
        /// Some server finishes synchronization and leads.
        LeaderEstablished = "leader_established" {
            kind: Sometimes,
            title: "A leader is established",
            source: "Junqueira et al. 2011, synchronization",
        },
        /// A second epoch has a leader as well.
        LeaderReplaced = "leader_replaced" {
            kind: Sometimes,
            title: "A leader is replaced",
            source: "Junqueira et al. 2011",
        },
        /// The result of a client's request takes effect.
        TransactionDelivered = "transaction_delivered" {
            kind: Sometimes,
            title: "A transaction is delivered",
            source: "Junqueira et al. 2011, broadcast",
        },
        /// A later leader commits a proposal that its own leader did not commit.
        ProposalCarriedOver = "proposal_carried_over" {
            kind: Sometimes,
            title: "A proposal is carried over",
            source: "Junqueira et al. 2011, synchronization",
        },
    }
}

interleave_sim::notes! {
    pub(super) enum Note {
        /// A server without a leader begins a round of the election.
        ElectionStarted = "election_started" {
            importance: Step,
            text: "round {0}, last zxid {1}",
            plain: "{node} has no leader, so it votes for itself.",
        },
        /// A server hears of a better candidate, or of a later round.
        VoteChanged = "vote_changed" {
            importance: Step,
            text: "for {0}: epoch {1}, last zxid {2}",
            plain: "{node} votes for {0}, the best candidate that it knows of.",
        },
        /// A majority votes for this server.
        Elected = "elected" {
            importance: Turn,
            text: "prospective leader",
            plain: "{node} has won the election. It must synchronize a majority before it can \
                    lead.",
        },
        /// A server connects to the winner of an election.
        LeaderRecognized = "leader_recognized" {
            importance: Step,
            text: "follows {0}",
            plain: "{node} follows {0}, which has won the election.",
        },
        /// The prospective leader chooses an epoch later than any that a majority has promised.
        EpochProposed = "epoch_proposed" {
            importance: Step,
            text: "epoch {0}",
            plain: "{node} proposes the new epoch {0} and asks its followers for promises.",
        },
        /// A follower promises to accept nothing from earlier epochs.
        EpochPromised = "epoch_promised" {
            importance: Step,
            text: "epoch {0} to {1}",
            plain: "{node} promises {1} that it will ignore all epochs before {0}, and reports its \
                    history.",
        },
        /// The prospective leader takes the latest history of a majority.
        HistorySelected = "history_selected" {
            importance: Step,
            text: "that of {0}, up to {1}",
            plain: "{0} has the most recent history among a majority, so the new epoch starts from \
                    that history.",
        },
        /// A follower replaces its history by that of its leader.
        HistoryStored = "history_stored" {
            importance: Step,
            text: "epoch {0}, up to {1}",
            plain: "{node} now has the initial history for epoch {0}.",
        },
        /// A follower drops transactions that its new leader does not have.
        HistoryTruncated = "history_truncated" {
            importance: Turn,
            text: "transactions dropped: {0}",
            plain: "{node} drops the transactions that its new leader does not have.",
        },
        /// A majority has stored the leader's history, so broadcast begins.
        BecameLeader = "became_leader" {
            importance: Turn,
            text: "leads epoch {0}",
            plain: "A majority has stored the history from {node}, so {node} leads epoch {0}.",
            mark: Leadership,
        },
        /// A follower has not heard from its leader for too long.
        LeaderLost = "leader_lost" {
            importance: Turn,
            text: "gives up {0}",
            plain: "{node} has not heard from {0} for too long, so it starts an election.",
        },
        /// A leader has not heard from a majority for too long.
        MajorityLost = "majority_lost" {
            importance: Step,
            text: "too few followers",
            plain: "Too few followers answer {node}, so it starts an election.",
        },
        /// A leader gives up its epoch.
        SteppedDown = "stepped_down" {
            importance: Turn,
            text: "no longer leads epoch {0}",
            plain: "{node} no longer leads epoch {0}.",
        },
        /// A client asks a server that does not lead.
        RequestRedirected = REQUEST_REDIRECTED {
            importance: Step,
            text: "{0} {1}",
            plain: "{node} is not the leader, so {0} has to ask another server.",
        },
        /// The leader executes a request and proposes the result.
        RequestProposed = "request_proposed" {
            importance: Step,
            text: "{2} as {0} for {1}",
            plain: "{node} executes the request from {1}, and proposes the result as transaction \
                    {0}.",
        },
        /// A client repeats a request that is proposed but not committed.
        RequestPending = REQUEST_PENDING {
            importance: Detail,
            text: "request {0} of {1} is in the history already",
            plain: "{node} is already working on this request from {1}, so it does not propose it \
                    again.",
        },
        /// A client repeats a request that has been delivered.
        DuplicateRequestSuppressed = DUPLICATE_REQUEST_SUPPRESSED {
            importance: Step,
            text: "{0}",
            plain: "{node} has already executed this request from {1}, so it does not execute it \
                    again.",
        },
        /// A server that no longer leads sends its waiting clients to another server.
        WaitingRedirected = WAITING_REDIRECTED {
            importance: Step,
            text: "{0} asks elsewhere for its request {1}",
            plain: "{node} is no longer the leader, so {0} has to ask another server.",
        },
        /// A proposal arrives before an earlier one.
        ProposalHeld = "proposal_held" {
            importance: Step,
            text: "{0} waits",
            plain: "{node} holds back transaction {0} until it has all earlier ones.",
        },
        /// A follower lacks proposals, so the leader sends them again.
        ProposalRepeated = "proposal_repeated" {
            importance: Detail,
            text: "to {0}",
            plain: "{0} is missing proposals, so {node} sends them again.",
        },
        /// A follower stores proposals in their order.
        Accepted = "accepted" {
            importance: Step,
            text: "up to {0}",
            plain: "{node} stores transaction {0} and tells the leader.",
        },
        /// A majority has stored a proposal.
        Committed = "committed" {
            importance: Turn,
            text: "up to {0}",
            plain: "A majority has stored transaction {0}, so {node} commits it.",
            mark: Decision,
        },
        /// A server applies committed transactions in their order.
        Delivered = "delivered" {
            importance: Detail,
            text: "up to {0}",
            plain: "{node} applies the committed transactions up to {0}.",
        },
    }
}
