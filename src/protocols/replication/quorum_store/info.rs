//! The static description of the protocol: parameters, flaws, roles, messages, properties and notes.

use super::{Msg, Timer};
use crate::protocols::blocks::quorum::SERVERS_MAX;
use crate::sim::info::Importance::{Detail, Step, Turn};
use crate::sim::info::*;
use crate::types::{MILLISECOND, SECOND};
use crate::view::Tone;

/// The tables that the rest of the program reads.
pub(super) static INFO: Info = Info {
    id: "quorum_store",
    title: "Leaderless quorums (Dynamo)",
    summary: "Any server accepts writes, and a few copies are enough. The store is available, but reads may be old.",
    reference: "DeCandia et al., Dynamo: Amazon's Highly Available Key-value Store, SOSP 2007",
    revision: 2,
    servers: Count { default: 5, min: 1, max: SERVERS_MAX as u32 },
    clients: Count { default: 2, min: 0, max: 8 },
    params: PARAMS,
    flaws: &[
        FlawInfo {
            id: "version_per_server",
            doc: "A write replaces all values that its server has seen, even if its client has not read them.",
            source: "Preguiça et al. 2010, section 3: version vectors with an entry for each server",
            caught_by: &["no_lost_update", "no_false_conflict"],
        },
        FlawInfo {
            id: "hint_forgotten",
            doc: "A stand-in deletes its copy as soon as it has sent it, without waiting for an answer.",
            source: "DeCandia et al. 2007, section 4.6: it deletes the object once the transfer succeeds",
            caught_by: &["hint_kept"],
        },
        FlawInfo {
            id: "context_forgotten",
            doc: "A client remembers what it has read only for the key that it used last.",
            source: "DeCandia et al. 2007, section 4.4: a write passes the context of an earlier read of its key",
            caught_by: &["no_false_conflict"],
        },
        FlawInfo {
            id: "duplicate_accepted",
            doc: "A server takes a late or duplicate request for a new one.",
            source: "Ongaro 2014, section 6.3: servers filter requests by their serial numbers",
            caught_by: &["written_once", "no_false_conflict", "latest_write_read"],
        },
        FlawInfo {
            id: "quorum_not_awaited",
            doc: "A server acknowledges a write as soon as it has stored it, without waiting for W copies.",
            source: "DeCandia et al. 2007, section 4.5: the coordinator waits for W − 1 other nodes",
            caught_by: &["latest_write_read"],
        },
        FlawInfo {
            id: "counter_forgotten",
            doc: "After a crash, a server numbers its writes from 1 again.",
            source: "Preguiça et al. 2010: a dot names one write",
            caught_by: &["no_false_conflict", "no_lost_update"],
        },
    ],
    roles: &[RoleInfo::new(
        "replica",
        "replicas",
        Tone::Following,
        "Stores copies, and handles reads and writes for clients.",
    )],
    messages: Msg::INFOS,
    timers: Timer::INFOS,
    commands: &[],
    stage: &[
        StagePart::Graph,
        StagePart::Picture("answers"),
        StagePart::Picture("copies"),
        StagePart::Picture("hash trees"),
    ],
    clocks: &[],
    properties: PROPERTIES,
    authority: None,
    notes: NOTES,
};

const PARAMS: &[ParamInfo] = &[
    ParamInfo::count(
        "copies",
        3,
        1..=SERVERS_MAX as u64,
        "N: how many servers store each key. If there are fewer servers, all of them do.",
    ),
    ParamInfo::count(
        "write",
        2,
        1..=SERVERS_MAX as u64,
        "W: how many copies must be stored before a write is answered. A value above N counts as N.",
    ),
    ParamInfo::count(
        "read",
        2,
        1..=SERVERS_MAX as u64,
        "R: how many copies must be read before a read is answered. A value above N counts as N.",
    ),
    ParamInfo::choice(
        "conflicts",
        &["siblings", "last_writer_wins"],
        "Whether all concurrent writes are kept, or only the one with the latest timestamp.",
    ),
    ParamInfo::flag(
        "sloppy",
        false,
        "Whether other servers stand in for those that do not answer.",
    ),
    ParamInfo::flag("read_repair", true, "Whether reads update old copies that they find."),
    ParamInfo::choice(
        "ask",
        &["all", "enough"],
        "Whether a read asks all copies, or only as many as it needs, chosen at random.",
    ),
    ParamInfo::duration(
        "anti_entropy",
        200 * MILLISECOND,
        10 * MILLISECOND..=3_600 * SECOND,
        "How often a server compares its copies with those of another one, and hands over hints.",
    ),
];

const SOURCE: &str = "DeCandia et al. 2007";

const PROPERTIES: &[PropertyInfo] = &[
    PropertyInfo::always(
        "no_lost_update",
        "No lost update",
        "If siblings are kept, only a write whose client has read or written a value can replace it.",
        "Preguiça et al. 2010, section 2",
    ),
    PropertyInfo::always(
        "hint_kept",
        "Hints are kept",
        "A copy that counted towards a write's quorum is not lost: it stays with the stand-in until its own server has it.",
        "DeCandia et al. 2007, section 4.6",
    ),
    PropertyInfo::sometimes(
        "siblings_seen",
        "Siblings",
        "Concurrent writes leave several values of a key.",
        SOURCE,
    ),
    PropertyInfo::sometimes(
        "hint_handed_over",
        "A hint is handed over",
        "A server gets a write that another one has kept for it.",
        SOURCE,
    ),
    PropertyInfo::sometimes(
        "write_dropped",
        "A write is dropped",
        "With `last_writer_wins`, a write disappears although no client had read it.",
        SOURCE,
    ),
    PropertyInfo::always(
        "no_false_conflict",
        "No false conflict",
        "If siblings are kept, a write replaces the values that its client has read or written before.",
        "DeCandia et al. 2007, section 4.4",
    ),
    PropertyInfo::always(
        "written_once",
        "Written once",
        "A request becomes at most one write, and never after a later write of its client to that key.",
        "Ongaro 2014, section 6.3",
    ),
    PropertyInfo::always(
        "latest_write_read",
        "Reads find the latest write",
        "With strict quorums and R + W > N, a read finds every write that was acknowledged before it began, or a newer one.",
        "DeCandia et al. 2007, section 4.5",
    ),
];

const NOTES: &[NoteInfo] = &[
    NoteInfo::new(
        "copy_updated",
        Detail,
        "A server learns something new about a key.",
        "{0}",
        "{node} updates its copy of {0}.",
    ),
    NoteInfo::new(
        "siblings_left",
        Turn,
        "Two writes were concurrent, so the server keeps both values.",
        "{0} has {1} values",
        "{node} keeps {1} values of {0}, because neither writer had seen the other's value.",
    )
    .marked(MarkKind::Decision),
    NoteInfo::new(
        "siblings_read",
        Step,
        "A client reads several values, and its next write replaces them.",
        "{0} reads {1} values",
        "{node} gives {0} all {1} values. The client's next write will replace them.",
    ),
    NoteInfo::new(
        "stands_in",
        Turn,
        "A server keeps a write for another one that does not answer.",
        "for {0}: {1}",
        "{node} stands in for {0} and keeps its copy of {1} for now.",
    ),
    NoteInfo::new(
        "handed_over",
        Turn,
        "A stand-in has handed a write over.",
        "to {0}: {1}",
        "{node} has handed {1} over to {0}, so it can drop its own copy.",
    ),
    NoteInfo::new(
        "read_repaired",
        Step,
        "A read has found an old copy, which is brought up to date.",
        "{0}: {1}",
        "{node} has seen that {0} has an old copy of {1}, and sends it the new one.",
    ),
    NoteInfo::new(
        "ranges_differ",
        Step,
        "Two servers have found where their copies differ.",
        "{0}, differing ranges: {1}",
        "{node} and {0} have compared hashes and found differences in {1} of their key ranges.",
    ),
    NoteInfo::new(
        "request_ignored",
        Step,
        "A request arrives twice, or after a later one of its client.",
        "request {1} of {0}",
        "{node} ignores request {1} of {0}, because it has already seen that request or a later one.",
    ),
    NoteInfo::new(
        "quorum_missing",
        Step,
        "Too few servers have answered after several attempts, so the coordinator stops asking.",
        "for {0}, answers: {1}",
        "{node} stops asking for {0}, because too few servers answer. Only late answers can still complete the request.",
    ),
    NoteInfo::new(
        "write_numbered",
        Detail,
        "A write gets its name: the coordinator and a number.",
        "write {1} of {0}",
        "{node} takes this as its write number {1} of {0}.",
    ),
    NoteInfo::new(
        "write_answered",
        Step,
        "Enough copies are stored, so the coordinator answers.",
        "stored on {1}",
        "{node} tells {0} that the write is done, because it is stored on {1}.",
    ),
    NoteInfo::new(
        "read_answered",
        Step,
        "Enough copies are read, so the coordinator answers.",
        "read from {1}",
        "{node} answers {0} with the newest value on {1}.",
    ),
    NoteInfo::new(
        "stand_in_asked",
        Detail,
        "A server does not answer, so the coordinator asks the next one on the ring.",
        "{0} for {1}",
        "{1} does not answer, so {node} asks {0} instead.",
    ),
];

pub(super) const KNOBS: &[Knob] = &[
    Knob { param: "write", label: "Write quorum W", stops: &["1", "2", "3", "4", "5"] },
    Knob { param: "read", label: "Read quorum R", stops: &["1", "2", "3", "4", "5"] },
    Knob { param: "sloppy", label: "Stand-ins for silent servers", stops: &[] },
];
