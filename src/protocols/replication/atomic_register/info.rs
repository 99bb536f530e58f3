//! The static description of the protocol: parameters, flaws, roles, messages, properties and notes.

use super::{Msg, Timer};
use crate::protocols::blocks::quorum::SERVERS_MAX;
use crate::sim::info::Importance::Step;
use crate::sim::info::*;
use crate::view::Tone;

/// The tables that the rest of the program reads.
pub(super) static INFO: Info = Info {
    id: "atomic_register",
    title: "Atomic register (ABD)",
    summary: "Without a leader, servers ask majorities, so that several copies behave like a single one.",
    reference: "Attiya, Bar-Noy and Dolev, Sharing Memory Robustly in Message-Passing Systems, 1995",
    revision: 2,
    servers: Count { default: 3, min: 1, max: SERVERS_MAX as u32 },
    clients: Count { default: 2, min: 0, max: 8 },
    params: &[],
    flaws: &[
        FlawInfo {
            id: "no_write_back",
            doc: "A read returns a value without storing it on a majority first.",
            source: "Attiya et al. 1995, section 3: the reader announces the value to a majority",
            caught_by: &["majority_stored", "atomic"],
        },
        FlawInfo {
            id: "version_not_asked",
            doc: "A write does not ask a majority for the latest version.",
            source: "Lynch and Shvartsman 1997: a writer first queries a quorum for the latest tag",
            caught_by: &["atomic"],
        },
    ],
    roles: &[RoleInfo::new(
        "replica",
        "replicas",
        Tone::Following,
        "Has a copy of every value, and handles reads and writes for its clients.",
    )],
    messages: Msg::INFOS,
    timers: Timer::INFOS,
    commands: &[],
    stage: &[StagePart::Graph, StagePart::Picture("answers"), StagePart::Picture("copies")],
    clocks: &[],
    properties: &[
        PropertyInfo::always(
            "atomic",
            "Atomic",
            "Every operation sees the version of each operation on the key that \
                        ended before it began, or a later one. A write creates a later one.",
            "Lynch and Shvartsman 1997, lemma on tags",
        ),
        PropertyInfo::always(
            "majority_stored",
            "Stored on a majority",
            "When an operation ends, a majority has stored its version or a later one.",
            "Attiya et al. 1995, section 3",
        ),
        PropertyInfo::sometimes(
            "write_done",
            "A write is done",
            "A majority has stored a client's write.",
            "Attiya et al. 1995",
        ),
        PropertyInfo::sometimes(
            "read_done",
            "A read is done",
            "A client's read is answered.",
            "Attiya et al. 1995",
        ),
    ],
    authority: None,
    notes: &[
        NoteInfo::new(
            "version_taken",
            Step,
            "A write has found out the latest version and gets the next one.",
            "version {0}",
            "{node} has asked a majority for the latest version, so its write becomes version {0}.",
        ),
        NoteInfo::new(
            "written_back",
            Step,
            "A read stores what it has found before it answers.",
            "version {0}",
            "{node} has found version {0}. A majority must store this version before {node} answers.",
        ),
        NoteInfo::new(
            "stored",
            Step,
            "A server stores a newer version.",
            "{0}, version {1}",
            "{node} stores version {1} of {0}.",
        ),
        NoteInfo::new(
            "request_ignored",
            Step,
            "A request arrives twice, or after a later one of its client.",
            "request {1} of {0}",
            "{node} ignores request {1} of {0}, because it has already seen that request or a later one.",
        ),
    ],
};
