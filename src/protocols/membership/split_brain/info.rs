//! The static description of the protocol: parameters, flaws, roles, messages, properties and notes.

use crate::sim::info::Importance::{Detail, Step, Turn};
use crate::sim::info::*;
use crate::types::{MILLISECOND, SECOND, Time};
use crate::view::Tone;

const fn duration(name: &'static str, default: Time, doc: &'static str) -> ParamInfo {
    let default = default * MILLISECOND;
    let kind = ParamKind::Duration { default, min: 5 * MILLISECOND, max: 60 * SECOND };
    ParamInfo { name, doc, kind }
}

const fn property(
    id: &'static str,
    title: &'static str,
    statement: &'static str,
    source: &'static str,
    kind: PropertyKind,
) -> PropertyInfo {
    PropertyInfo { id, title, statement, source, kind }
}

const fn message(id: &'static str, reply: bool, doc: &'static str) -> MessageInfo {
    MessageInfo { id, reply, doc }
}

const FENCING: &str = "Pacemaker Explained, Fencing";

/// The tables that the rest of the program reads.
pub(super) static INFO: Info = Info {
    id: "split_brain",
    title: "Split brain",
    summary: "Two servers store the same files. Which one may continue if they cannot reach each other?",
    reference: "Pacemaker Explained, Fencing; Lamport, Malkhi, Zhou, Vertical Paxos, PODC 2009",
    revision: 2,
    servers: Count { default: 3, min: 3, max: 3 },
    clients: Count { default: 0, min: 0, max: 0 },
    params: &[
        ParamInfo {
            name: "arbiter",
            doc: "What decides which server may continue alone: a witness or a power switch. With `quorum`, neither may.",
            kind: ParamKind::Choice { words: &["witness", "stonith", "quorum"] },
        },
        duration("write", 100, "The time between two writes of the active server."),
        duration("beat", 50, "How long to wait for an answer before resending a message."),
        duration(
            "silence",
            250,
            "How long a server may be silent before the other one assumes that it has crashed.",
        ),
    ],
    flaws: &[
        FlawInfo {
            id: "no_arbiter",
            doc: "A server that does not hear from the other one continues alone without asking.",
            source: FENCING,
            caught_by: &["one_history"],
        },
        FlawInfo {
            id: "order_not_awaited",
            doc: "A server orders the switch to cut the other one's power, and continues before that is done.",
            source: "GitHub, Downtime last Saturday, 26 December 2012",
            caught_by: &["one_history"],
        },
        FlawInfo {
            id: "restart_trusted",
            doc: "A server that restarts trusts its old files, and may take over with them.",
            source: "Corosync, votequorum: wait_for_all",
            caught_by: &["one_history"],
        },
    ],
    roles: &[
        RoleInfo {
            id: "active",
            plural: "all_active",
            tone: Tone::Leading,
            doc: "Accepts writes, alone or together with the standby.",
        },
        RoleInfo {
            id: "standby",
            plural: "standbys",
            tone: Tone::Following,
            doc: "Copies the active server, and can replace it.",
        },
        RoleInfo {
            id: "outdated",
            plural: "all_outdated",
            tone: Tone::Suspect,
            doc: "May lack writes, and must copy them from the other server first.",
        },
        RoleInfo {
            id: "witness",
            plural: "witnesses",
            tone: Tone::Neutral,
            doc: "Has a vote, but no files.",
        },
        RoleInfo {
            id: "switch",
            plural: "switches",
            tone: Tone::Neutral,
            doc: "Can cut the power of both servers.",
        },
        RoleInfo {
            id: "unused",
            plural: "all_unused",
            tone: Tone::Neutral,
            doc: "Is not used: the two servers decide by themselves.",
        },
    ],
    messages: &[
        message("Copy", false, "These are all my writes."),
        message("Copied", true, "I have all writes up to this one."),
        message("Hello", false, "I have restarted. Do you have more writes?"),
        message("Ask", false, "May I continue alone? Or: the other server is back."),
        message("Config", true, "These servers may continue."),
        message("SwitchOff", false, "Cut the power of the other server."),
        message("Off", true, "It is off."),
    ],
    timers: &[
        TimerInfo { id: "write", doc: "The active server makes its next write." },
        TimerInfo { id: "beat", doc: "Messages that may have been lost are sent again." },
        TimerInfo { id: "silence", doc: "The other server has been silent for too long." },
    ],
    commands: &[],
    stage: &[
        StagePart::Rows(LogWords { place: "index", settled: "finished" }),
        StagePart::Picture("who wrote what"),
    ],
    clocks: &[],
    properties: &[
        property(
            "one_history",
            "One history",
            "No two servers finish different writes at the same place.",
            "DRBD User's Guide, Split brain",
            PropertyKind::Always,
        ),
        property(
            "taken_over",
            "The standby takes over",
            "A server continues alone after the active one has failed.",
            FENCING,
            PropertyKind::Sometimes,
        ),
        property(
            "back_in_step",
            "Up to date again",
            "An outdated server has copied the missing writes and can take over again.",
            "DRBD User's Guide, resynchronization",
            PropertyKind::Sometimes,
        ),
        property(
            "two_active",
            "Two active servers",
            "Both servers accept writes, but only one of them can finish any.",
            "Lamport, Malkhi, Zhou 2009",
            PropertyKind::Sometimes,
        ),
    ],
    authority: Some(("active", "gives_way")),
    notes: &[
        NoteInfo::new(
            "silent",
            Turn,
            "A server has not heard from the other one for too long.",
            "{0}",
            "{node} no longer hears from {0}. It cannot know whether {0} or only the link has failed.",
        ),
        NoteInfo::new(
            "alone",
            Turn,
            "A server continues alone.",
            "epoch {0}",
            "{node} continues alone. It no longer needs the other server to finish a write.",
        )
        .marked(MarkKind::Leadership),
        NoteInfo::new(
            "active",
            Turn,
            "A server is active, and needs the other one to finish a write.",
            "epoch {0}",
            "{node} is active. A write is finished when both servers have it.",
        )
        .marked(MarkKind::Leadership),
        NoteInfo::new(
            "gives_way",
            Turn,
            "A server stops writing, because the other one is active.",
            "",
            "{node} learns that the other server is active, and stops writing.",
        )
        .marked(MarkKind::Leadership),
        NoteInfo::new(
            "back_in_step",
            Step,
            "A server has copied all writes that it lacked.",
            "",
            "{node} has the whole history again, so it can replace the active server.",
        ),
        NoteInfo::new(
            "vote",
            Turn,
            "The witness decides.",
            "for {0}",
            "{node} gives its vote to {0}, which asked first.",
        )
        .marked(MarkKind::Decision),
        NoteInfo::new(
            "switched_off",
            Turn,
            "The power of a server is cut.",
            "{0}, ordered by {1}",
            "{node} cuts the power of {0}, because {1} has ordered it.",
        )
        .marked(MarkKind::Fault),
        NoteInfo::new(
            "two_active",
            Detail,
            "Two active servers meet.",
            "{0}",
            "{0} is active as well, and has its own history. {node} ignores it.",
        ),
    ],
};
