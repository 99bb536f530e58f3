//! The static description of the protocol: parameters, flaws, roles, messages, properties and notes.

use super::{Msg, Timer};
use crate::sim::info::Importance::{Detail, Step, Turn};
use crate::sim::info::*;
use crate::types::{MILLISECOND, SECOND};
use crate::view::Tone;

/// The tables that the rest of the program reads.
pub(super) static INFO: Info = Info {
    id: "primary_replica",
    title: "Primary and replicas",
    summary: "One server accepts all writes, and the others copy them, sooner or later.",
    reference: "Kleppmann, Designing Data-Intensive Applications, 2017, chapter 5",
    revision: 2,
    servers: Count { default: 3, min: 2, max: 9 },
    clients: Count { default: 2, min: 0, max: 8 },
    params: PARAMS,
    flaws: FLAWS,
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
    properties: PROPERTIES,
    authority: Some(("became_primary", "stepped_down")),
    notes: NOTES,
};

const PARAMS: &[ParamInfo] = &[
    ParamInfo::choice(
        "replication",
        &["asynchronous", "semi_synchronous", "synchronous"],
        "When a write is acknowledged: at once, when some replicas have it, or all.",
    ),
    ParamInfo::count(
        "confirmations",
        0,
        0..=8,
        "How many replicas have to confirm a write if replication is semi-synchronous. 0 stands for \
              half of them.",
    ),
    ParamInfo::choice(
        "reads",
        &["primary", "any", "sticky", "token"],
        "Which server answers reads: the primary, each server in turn, always the same one, or any server \
              that is recent enough for the client's token.",
    ),
    ParamInfo::choice(
        "failover",
        &["automatic", "manual"],
        "Whether a replica takes over by itself or is promoted by an operator.",
    ),
    ParamInfo::duration(
        "heartbeat",
        100 * MILLISECOND,
        10 * MILLISECOND..=60 * SECOND,
        "How often the primary sends a heartbeat.",
    ),
    ParamInfo::range(
        "patience",
        (400 * MILLISECOND, 800 * MILLISECOND),
        10 * MILLISECOND..=60 * SECOND,
        "How long a replica waits for the primary before it tries to take over: a random time in this range.",
    ),
];

const FLAWS: &[FlawInfo] = &[
    FlawInfo {
        id: "no_fencing",
        doc: "A replica that follows a new primary still accepts writes from the old one.",
        source: "Kleppmann 2017, chapter 5, Handling Node Outages: the old leader must step down",
        caught_by: &["acknowledged_kept", "same_log"],
    },
    FlawInfo {
        id: "lagging_promoted",
        doc: "A replica becomes the primary without fetching the writes that it lacks.",
        source: "Kleppmann 2017, chapter 5: the best candidate has the most up-to-date data",
        caught_by: &["acknowledged_kept"],
    },
    FlawInfo {
        id: "applied_out_of_order",
        doc: "A replica stores writes as they arrive, even if an earlier one is missing.",
        source: "Kleppmann 2017, chapter 5: followers apply writes in the order of the leader",
        caught_by: &["same_log"],
    },
    FlawInfo {
        id: "agreed_twice",
        doc: "A replica agrees to a second candidate for the same epoch.",
        source: "Kleppmann 2017, chapter 5, Handling Node Outages: two leaders are a split brain",
        caught_by: &["one_primary", "same_log", "acknowledged_kept"],
    },
];

const SOURCE: &str = "Kleppmann 2017, chapter 5";

const PROPERTIES: &[PropertyInfo] = &[
    PropertyInfo::always("one_primary", "One primary", "An epoch has at most one primary.", SOURCE),
    PropertyInfo::always(
        "same_log",
        "Same log",
        "Entries with the same epoch and number are the same write on every server.",
        SOURCE,
    ),
    PropertyInfo::always(
        "acknowledged_kept",
        "Acknowledged writes are kept",
        "If every majority contains a server with the acknowledged writes, every new primary has them \
         all.",
        SOURCE,
    ),
    PropertyInfo::sometimes(
        "write_acknowledged",
        "A write is acknowledged",
        "A client's write takes effect.",
        SOURCE,
    ),
    PropertyInfo::sometimes(
        "taken_over",
        "A replica takes over",
        "A replica becomes the primary.",
        SOURCE,
    ),
    PropertyInfo::sometimes(
        "write_lost",
        "An acknowledged write is lost",
        "If too few replicas had to confirm it, a new primary lacks an acknowledged write.",
        SOURCE,
    ),
    PropertyInfo::sometimes(
        "old_end_dropped",
        "Entries are dropped",
        "A server drops entries that the new primary does not have.",
        SOURCE,
    ),
];

const NOTES: &[NoteInfo] = &[
    NoteInfo::new(
        "write_taken",
        Step,
        "The primary adds a client's write to its log.",
        "{0} as entry {1}",
        "{node} is the primary, so it adds the write to its log, as entry {1}.",
    ),
    NoteInfo::new(
        "acknowledged",
        Turn,
        "Enough replicas have a write: it takes effect, and the client is answered.",
        "up to {0}, confirmations: {1}",
        "{node} acknowledges entry {0}. The number of replicas that had to confirm it is {1}.",
    )
    .marked(MarkKind::Decision),
    NoteInfo::new(
        "writes_copied",
        Step,
        "A replica stores writes of the primary.",
        "up to {0}",
        "{node} copies what the primary has sent, up to entry {0}.",
    ),
    NoteInfo::new(
        "earlier_writes_missing",
        Step,
        "A replica lacks an earlier write than those that it receives.",
        "no entry {0} of the primary",
        "{node} does not have the primary's entry {0}, so it cannot add what follows.",
    ),
    NoteInfo::new(
        "went_back",
        Detail,
        "The primary sends a replica all writes after the last one that both have.",
        "{0} agrees up to {1}",
        "The logs of {node} and {0} agree up to entry {1}, so {node} sends all later entries.",
    ),
    NoteInfo::new(
        "writes_discarded",
        Turn,
        "A server drops writes that the new primary does not have.",
        "{0} to {1}",
        "{node} drops its entries {0} to {1}, because the new primary does not have them.",
    ),
    NoteInfo::new(
        "read_answered",
        Step,
        "A server answers a read from its own data.",
        "{0}, with the data up to {1}",
        "{node} answers {0} from its own copy, which has the writes up to {1}.",
    ),
    NoteInfo::new(
        "read_waits",
        Step,
        "A read waits until the replica has what the client has already seen.",
        "{0} has seen {1}",
        "{node} delays its answer to {0}, because {0} has already seen write {1} elsewhere.",
    ),
    NoteInfo::new(
        "takes_over",
        Turn,
        "A replica tries to become the primary of a new epoch.",
        "epoch {0}",
        "{node} asks to become the primary of epoch {0}. It stays a candidate until a majority agrees: more than half of all servers.",
    ),
    NoteInfo::new(
        "agreed",
        Step,
        "A server agrees to a new primary, and will refuse older ones.",
        "{0} in epoch {1}",
        "{node} agrees to {0} as the new primary, and will refuse any older one.",
    ),
    NoteInfo::new(
        "missing_writes_fetched",
        Step,
        "A candidate copies missing writes from another server.",
        "{0} has a log of length {1}",
        "{node} lacks writes that {0} has, so it copies them before it takes over.",
    ),
    NoteInfo::new(
        "became_primary",
        Turn,
        "Enough servers have agreed, so the replica is now the primary.",
        "epoch {0}, with {1} servers",
        "{node} is the primary of epoch {0}, because enough servers agree.",
    )
    .marked(MarkKind::Leadership),
    NoteInfo::new(
        "stepped_down",
        Turn,
        "A primary hears of a later epoch and becomes a replica.",
        "epoch {0}",
        "{node} hears of epoch {0}, so it is no longer the primary.",
    ),
    NoteInfo::new(
        "old_primary_refused",
        Step,
        "A primary of an earlier epoch is refused.",
        "{0} of epoch {1}: it is {2}",
        "{node} refuses the old primary {0}, because epoch {2} has begun.",
    ),
    NoteInfo::new(
        "request_redirected",
        Step,
        "A client asks a replica for something that only the primary can do.",
        "{0} {1}",
        "{node} is not the primary, so {0} has to ask another server.",
    ),
    NoteInfo::new(
        "request_pending",
        Detail,
        "A client repeats a write that is in the log already.",
        "request {0} of {1} is in the log already",
        "{node} already has this write of {1} in its log, so it does not add it again.",
    ),
    NoteInfo::new(
        "duplicate_request_suppressed",
        Step,
        "A client's write has taken effect already, or a later one has.",
        "{0}",
        "{node} has already executed this write of {1}, so it does not execute it again.",
    ),
    NoteInfo::new(
        "waiting_redirected",
        Step,
        "An old primary sends its waiting clients elsewhere.",
        "{0} asks elsewhere for its request {1}",
        "{node} is no longer the primary, so {0} has to ask another server.",
    ),
    NoteInfo::new(
        "promoted_alone",
        Turn,
        "The other server of a pair stays silent, so the promoted replica takes over without it.",
        "the other server is silent",
        "{node} gets no answer from the other server. It takes over alone, because an operator has promoted it.",
    ),
];

pub(super) const KNOBS: &[Knob] = &[
    Knob { param: "replication", label: "Replication", stops: &[] },
    Knob { param: "reads", label: "Reads go to", stops: &[] },
    Knob { param: "failover", label: "Failover", stops: &[] },
];
