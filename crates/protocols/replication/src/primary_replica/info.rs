//! The static description of the protocol: parameters, flaws, roles, messages, properties and notes.

use super::{Msg, Reads, Replication, Timer};
use interleave_blocks::sessions::machine::{
    DUPLICATE_REQUEST_SUPPRESSED, REQUEST_PENDING, REQUEST_REDIRECTED, WAITING_REDIRECTED,
};
use interleave_model::types::{MILLISECOND, SECOND};
use interleave_model::view::Tone;
use interleave_sim::info::*;

/// The tables that the rest of the program reads.
pub(super) static INFO: Info = Info {
    id: "primary_replica",
    title: "Primary and replicas",
    summary: "One server accepts all writes, and the others copy them, sooner or later.",
    reference: "Kleppmann, Designing Data-Intensive Applications, 2017, chapter 5",
    revision: 4,
    servers: Count { default: 3, min: 2, max: 9 },
    clients: Count { default: 2, min: 0, max: 8 },
    params: Param::INFOS,
    flaws: Flaw::INFOS,
    roles: &[
        RoleInfo::new(
            "primary",
            "primaries",
            Tone::Leading,
            "Accepts all writes and sends them to the replicas.",
        ),
        RoleInfo::new(
            "candidate",
            "candidates",
            Tone::Trying,
            "Asks the others to make it the primary.",
        ),
        RoleInfo::new("replica", "replicas", Tone::Following, "Copies the writes of the primary."),
    ],
    messages: Msg::INFOS,
    timers: Timer::INFOS,
    commands: &[CommandInfo {
        id: "promote",
        args: &[],
        doc: "Makes the server the primary, if a majority agrees. In a pair, it also takes over if the other server stays silent.",
    }],
    stage: &[
        StagePart::Graph,
        StagePart::Rows(LogWords { place: "index", settled: "known to be acknowledged" }),
        StagePart::Picture("what a read finds"),
    ],
    clocks: &[],
    properties: Property::INFOS,
    authority: Some((Note::BecamePrimary.id(), Note::SteppedDown.id())),
    notes: Note::INFOS,
};

interleave_sim::params! {
    pub(super) struct Param {
        /// When a write is acknowledged: at once, when some replicas have it, or all.
        REPLICATION: Choice<Replication> = "replication" {
            "asynchronous" => Replication::Asynchronous,
            "semi_synchronous" => Replication::SemiSynchronous,
            "synchronous" => Replication::Synchronous,
        },
        /// How many replicas have to confirm a write if replication is semi-synchronous. 0 stands
        /// for half of them.
        CONFIRMATIONS: Count = "confirmations" { default: 0, bounds: 0..=8 },
        /// Which server answers reads: the primary, each server in turn, always the same one, or
        /// any server that is recent enough for the client's token.
        READS: Choice<Reads> = "reads" {
            "primary" => Reads::Primary,
            "any" => Reads::Any,
            "sticky" => Reads::Sticky,
            "token" => Reads::Token,
        },
        /// Whether a replica takes over by itself or is promoted by an operator.
        AUTOMATIC_FAILOVER: Choice<bool> = "failover" { "automatic" => true, "manual" => false },
        /// How often the primary sends a heartbeat.
        HEARTBEAT: Duration = "heartbeat" {
            default: 100 * MILLISECOND,
            bounds: 10 * MILLISECOND..=60 * SECOND,
        },
        /// How long a replica waits for the primary before it tries to take over: a random time in
        /// this range.
        PATIENCE: Range = "patience" {
            default: (400 * MILLISECOND, 800 * MILLISECOND),
            bounds: 10 * MILLISECOND..=60 * SECOND,
        },
    }
}

interleave_sim::flaws! {
    pub(super) enum Flaw {
        /// A replica that follows a new primary still accepts writes from the old one.
        NoFencing = "no_fencing" {
            source: "Kleppmann 2017, chapter 5, Handling Node Outages: the old leader must step \
                     down",
            caught_by: [Property::AcknowledgedKept, Property::SameLog],
        },
        /// A replica becomes the primary without fetching the writes that it lacks.
        LaggingPromoted = "lagging_promoted" {
            source: "Kleppmann 2017, chapter 5: the best candidate has the most up-to-date data",
            caught_by: [Property::AcknowledgedKept],
        },
        /// A replica stores writes as they arrive, even if an earlier one is missing.
        AppliedOutOfOrder = "applied_out_of_order" {
            source: "Kleppmann 2017, chapter 5: followers apply writes in the order of the leader",
            caught_by: [Property::SameLog],
        },
        /// A replica agrees to a second candidate for the same epoch.
        AgreedTwice = "agreed_twice" {
            source: "Kleppmann 2017, chapter 5, Handling Node Outages: two leaders are a split \
                     brain",
            caught_by: [Property::OnePrimary, Property::SameLog, Property::AcknowledgedKept],
        },
    }
}

const SOURCE: &str = "Kleppmann 2017, chapter 5";

interleave_sim::properties! {
    pub(super) enum Property {
        /// An epoch has at most one primary.
        OnePrimary = "one_primary" {
            kind: Always,
            title: "One primary",
            source: SOURCE,
        },
        /// Entries with the same epoch and number are the same write on every server.
        SameLog = "same_log" {
            kind: Always,
            title: "Same log",
            source: SOURCE,
        },
        /// If every majority contains a server with the acknowledged writes, every new primary has
        /// them all.
        AcknowledgedKept = "acknowledged_kept" {
            kind: Always,
            title: "Acknowledged writes are kept",
            source: SOURCE,
        },
        /// A client's write takes effect.
        WriteAcknowledged = "write_acknowledged" {
            kind: Sometimes,
            title: "A write is acknowledged",
            source: SOURCE,
        },
        /// A replica becomes the primary.
        TakenOver = "taken_over" {
            kind: Sometimes,
            title: "A replica takes over",
            source: SOURCE,
        },
        /// If too few replicas had to confirm it, a new primary lacks an acknowledged write.
        WriteLost = "write_lost" {
            kind: Sometimes,
            title: "An acknowledged write is lost",
            source: SOURCE,
        },
        /// A server drops entries that the new primary does not have.
        OldEndDropped = "old_end_dropped" {
            kind: Sometimes,
            title: "Entries are dropped",
            source: SOURCE,
        },
    }
}

interleave_sim::notes! {
    pub(super) enum Note {
        /// The primary adds a client's write to its log.
        WriteTaken = "write_taken" {
            importance: Step,
            text: "{0} as entry {1}",
            plain: "{node} is the primary, so it adds the write to its log, as entry {1}.",
        },
        /// Enough replicas have a write: it takes effect, and the client is answered.
        Acknowledged = "acknowledged" {
            importance: Turn,
            text: "up to {0}, confirmations: {1}",
            plain: "{node} acknowledges entry {0}. It needed confirmation from {1} of the \
                    replicas.",
            mark: Decision,
        },
        /// A replica stores writes of the primary.
        WritesCopied = "writes_copied" {
            importance: Step,
            text: "up to {0}",
            plain: "{node} copies the primary's entries, up to entry {0}.",
        },
        /// A replica lacks an earlier write than those that it receives.
        EarlierWritesMissing = "earlier_writes_missing" {
            importance: Step,
            text: "no entry {0} of the primary",
            plain: "{node} does not have the primary's entry {0}, so it cannot add the entries \
                    after it.",
        },
        /// The primary sends a replica all writes after the last one that both have.
        WentBack = "went_back" {
            importance: Detail,
            text: "{0} agrees up to {1}",
            plain: "The logs of {node} and {0} agree up to entry {1}, so {node} sends all later \
                    entries.",
        },
        /// A server drops writes that the new primary does not have.
        WritesDiscarded = "writes_discarded" {
            importance: Turn,
            text: "{0} to {1}",
            plain: "{node} drops its entries {0} to {1}, because the new primary does not have \
                    them.",
        },
        /// A server answers a read from its own data.
        ReadAnswered = "read_answered" {
            importance: Step,
            text: "{0}, with the data up to {1}",
            plain: "{node} answers {0} from its own copy, which includes the writes up to entry \
                    {1}.",
        },
        /// A read waits until the replica has what the client has already seen.
        ReadWaits = "read_waits" {
            importance: Step,
            text: "{0} has seen {1}",
            plain: "{node} delays its answer to {0}, because {0} has already seen write {1} \
                    elsewhere.",
        },
        /// A replica tries to become the primary of a new epoch.
        TakesOver = "takes_over" {
            importance: Turn,
            text: "epoch {0}",
            plain: "{node} asks to become the primary of epoch {0}. It remains a candidate until \
                    {1}.",
        },
        /// A server agrees to a new primary, and will refuse older ones.
        Agreed = "agreed" {
            importance: Step,
            text: "{0} in epoch {1}",
            plain: "{node} accepts {0} as the new primary, and will refuse any older primary.",
        },
        /// A candidate copies missing writes from another server.
        MissingWritesFetched = "missing_writes_fetched" {
            importance: Step,
            text: "{0} has a log of length {1}",
            plain: "{node} is missing writes that {0} has, so it copies them before it takes over.",
        },
        /// Enough servers have agreed, so the replica is now the primary.
        BecamePrimary = "became_primary" {
            importance: Turn,
            text: "epoch {0}, with {1} servers",
            plain: "{node} is the primary of epoch {0}, because enough servers agree.",
            mark: Leadership,
        },
        /// A primary hears of a later epoch and becomes a replica.
        SteppedDown = "stepped_down" {
            importance: Turn,
            text: "epoch {0}",
            plain: "{node} hears of epoch {0}, so it is no longer the primary.",
        },
        /// A primary of an earlier epoch is refused.
        OldPrimaryRefused = "old_primary_refused" {
            importance: Step,
            text: "{0} of epoch {1}: it is {2}",
            plain: "{node} refuses the old primary {0}, because epoch {2} has begun.",
        },
        /// A client asks a replica for something that only the primary can do.
        RequestRedirected = REQUEST_REDIRECTED {
            importance: Step,
            text: "{0} {1}",
            plain: "{node} is not the primary, so {0} has to ask another server.",
        },
        /// A client repeats a write that is in the log already.
        RequestPending = REQUEST_PENDING {
            importance: Detail,
            text: "request {0} of {1} is in the log already",
            plain: "{node} already has this write from {1} in its log, so it does not add it \
                    again.",
        },
        /// A client's write has taken effect already, or a later one has.
        DuplicateRequestSuppressed = DUPLICATE_REQUEST_SUPPRESSED {
            importance: Step,
            text: "{0}",
            plain: "{node} has already executed this write from {1}, so it does not execute it \
                    again.",
        },
        /// An old primary sends its waiting clients elsewhere.
        WaitingRedirected = WAITING_REDIRECTED {
            importance: Step,
            text: "{0} asks elsewhere for its request {1}",
            plain: "{node} is no longer the primary, so {0} has to ask another server.",
        },
        /// The other server of a pair stays silent, so the promoted replica takes over without it.
        PromotedAlone = "promoted_alone" {
            importance: Turn,
            text: "the other server is silent",
            plain: "{node} gets no answer from the other server. It takes over alone, because an \
                    operator has promoted it.",
        },
    }
}

pub(super) const KNOBS: &[Knob] = &[
    Knob { param: Param::REPLICATION.name, label: "Replication", stops: &[] },
    Knob { param: Param::READS.name, label: "Reads go to", stops: &[] },
    Knob { param: Param::AUTOMATIC_FAILOVER.name, label: "Failover", stops: &[] },
];
