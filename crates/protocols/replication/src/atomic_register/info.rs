//! The static description of the protocol: parameters, flaws, roles, messages, properties and notes.

use super::{Msg, Timer};
use interleave_blocks::quorum::SERVERS_MAX;
use interleave_model::view::Tone;
use interleave_sim::info::*;

/// The tables that the rest of the program reads.
pub(super) static INFO: Info = Info {
    id: "atomic_register",
    title: "Atomic register (ABD)",
    summary: "Without a leader, servers ask majorities, so that several copies behave like a single one.",
    reference: "Attiya, Bar-Noy and Dolev, Sharing Memory Robustly in Message-Passing Systems, 1995",
    revision: 5,
    servers: Count { default: 3, min: 1, max: SERVERS_MAX as u32 },
    clients: Count { default: 2, min: 0, max: 8 },
    params: &[],
    flaws: Flaw::INFOS,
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
    properties: Property::INFOS,
    authority: None,
    notes: Note::INFOS,
};

interleave_sim::flaws! {
    pub(super) enum Flaw {
        /// A read returns a value without storing it on a majority first.
        NoWriteBack = "no_write_back" {
            source: "Attiya et al. 1995: the reader announces the value to a majority",
            caught_by: [Property::MajorityStored, Property::Atomic],
        },
        /// A write does not ask a majority for the latest version.
        VersionNotAsked = "version_not_asked" {
            source: "Lynch and Shvartsman 1997: a writer first queries a quorum for the latest tag",
            caught_by: [Property::Atomic],
        },
    }
}

interleave_sim::properties! {
    pub(super) enum Property {
        /// Every operation sees the version of each operation on the key that ended before it
        /// began, or a later one. A write creates a later one.
        Atomic = "atomic" {
            kind: Always,
            title: "Atomic",
            source: "Lynch and Shvartsman 1997, lemma on tags",
        },
        /// When an operation ends, a majority has stored its version or a later one.
        MajorityStored = "majority_stored" {
            kind: Always,
            title: "Stored on a majority",
            source: "Attiya et al. 1995",
        },
        /// A majority has stored a client's write.
        WriteDone = "write_done" {
            kind: Sometimes,
            title: "A write is done",
            source: "Attiya et al. 1995",
        },
        /// A client's read is answered.
        ReadDone = "read_done" {
            kind: Sometimes,
            title: "A read is done",
            source: "Attiya et al. 1995",
        },
    }
}

interleave_sim::notes! {
    pub(super) enum Note {
        /// A write has found out the latest version and gets the next one.
        VersionTaken = "version_taken" {
            importance: Step,
            text: "version {0}",
            plain: "{node} has asked {1} for the latest version, so its write becomes \
                    version {0}.",
        },
        /// A read stores what it has found before it answers.
        WrittenBack = "written_back" {
            importance: Step,
            text: "version {0}",
            plain: "{node} has found version {0}. A majority must store this version before {node} \
                    answers.",
        },
        /// A server stores a newer version.
        Stored = "stored" {
            importance: Step,
            text: "{0}, version {1}",
            plain: "{node} stores version {1} of {0}.",
        },
        /// A request arrives twice, or after a later one of its client.
        RequestIgnored = "request_ignored" {
            importance: Step,
            text: "request {1} of {0}",
            plain: "{node} ignores request {1} from {0}, because it has already seen that request \
                    or a later one.",
        },
    }
}
