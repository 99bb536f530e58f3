//! The static description of the protocol: parameters, flaws, roles, properties and notes.

use std::ops::RangeInclusive;

use super::{Msg, Timer};
use crate::sim::info::Importance::{Detail, Step, Turn};
use crate::sim::info::*;
use crate::types::{MILLISECOND, SECOND, Time};
use crate::view::Tone;

/// The bounds of the times among the parameters.
const TIMES: RangeInclusive<Time> = 5 * MILLISECOND..=60 * SECOND;

pub(super) const FENCING: &str = "Pacemaker Explained, Fencing";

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
        ParamInfo::choice(
            "arbiter",
            &["witness", "stonith", "quorum"],
            "What decides which server may continue alone: a witness or a power switch. With \
             `quorum`, neither may.",
        ),
        ParamInfo::duration(
            "write",
            100 * MILLISECOND,
            TIMES,
            "The time between two writes of the active server.",
        ),
        ParamInfo::duration(
            "beat",
            50 * MILLISECOND,
            TIMES,
            "How long to wait for an answer before resending a message.",
        ),
        ParamInfo::duration(
            "silence",
            250 * MILLISECOND,
            TIMES,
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
            doc: "A server orders the switch to cut the other one's power, and continues before that \
             is done.",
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
        RoleInfo::new(
            "active",
            "all_active",
            Tone::Leading,
            "Accepts writes, alone or together with the standby.",
        ),
        RoleInfo::new(
            "standby",
            "standbys",
            Tone::Following,
            "Copies the active server, and can replace it.",
        ),
        RoleInfo::new(
            "outdated",
            "all_outdated",
            Tone::Suspect,
            "May lack writes, and must copy them from the other server first.",
        ),
        RoleInfo::new("witness", "witnesses", Tone::Neutral, "Has a vote, but no files."),
        RoleInfo::new("switch", "switches", Tone::Neutral, "Can cut the power of both servers."),
        RoleInfo::new(
            "unused",
            "all_unused",
            Tone::Neutral,
            "Is not used: the two servers decide by themselves.",
        ),
    ],
    messages: Msg::INFOS,
    timers: Timer::INFOS,
    commands: &[],
    stage: &[
        StagePart::Graph,
        StagePart::Picture("who wrote what"),
        StagePart::Rows(LogWords { place: "index", settled: "finished" }),
    ],
    clocks: &[],
    properties: &[
        PropertyInfo::always(
            "one_history",
            "One history",
            "No two servers finish different writes at the same place.",
            "DRBD User's Guide, Split brain",
        ),
        PropertyInfo::sometimes(
            "taken_over",
            "The standby takes over",
            "A server continues alone after the active one has failed.",
            FENCING,
        ),
        PropertyInfo::sometimes(
            "back_in_step",
            "Up to date again",
            "An outdated server has copied the missing writes and can take over again.",
            "DRBD User's Guide, resynchronization",
        ),
        PropertyInfo::sometimes(
            "two_active",
            "Two active servers",
            "Both servers accept writes, but only one of them can finish any.",
            "Lamport, Malkhi, Zhou 2009",
        ),
    ],
    authority: Some(("active", "gives_way")),
    notes: &[
        NoteInfo::new(
            "silent",
            Turn,
            "A server has not heard from the other one for too long.",
            "{0}",
            "{node} no longer hears from {0}. It cannot know whether {0} or only the link has \
             failed.",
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
        NoteInfo::new(
            "not_alone_yet",
            Detail,
            "A server does not continue alone merely because of a timeout.",
            "{0} may be running",
            "{0} may still be running, so {node} must not decide by itself to continue alone.",
        ),
        NoteInfo::new(
            "write_finished",
            Detail,
            "Both servers have a write.",
            "up to write {0}",
            "Both servers have write {0}, so {node} finishes it.",
        ),
    ],
};

/// The parameters that readers change beside the stage.
pub(super) const KNOBS: &[Knob] = &[
    Knob { param: "arbiter", label: "What decides", stops: &[] },
    Knob {
        param: "silence",
        label: "Wait for a silent server",
        stops: &["100ms", "250ms", "500ms", "1s"],
    },
];
