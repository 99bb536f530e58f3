//! The static description of the protocol: parameters, flaws, roles, messages, properties and notes.

use crate::sim::info::Importance::{Detail, Step, Turn};
use crate::sim::info::*;
use crate::types::{MILLISECOND, SECOND, Time};
use crate::view::Tone;

const fn duration(name: &'static str, default: Time, doc: &'static str) -> ParamInfo {
    let default = default * MILLISECOND;
    let kind = ParamKind::Duration { default, min: MILLISECOND, max: 600 * SECOND };
    ParamInfo { name, doc, kind }
}

const fn range(name: &'static str, default: (Time, Time), doc: &'static str) -> ParamInfo {
    let default = (default.0 * MILLISECOND, default.1 * MILLISECOND);
    let kind = ParamKind::Range { default, min: MILLISECOND, max: 600 * SECOND };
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

const CHUBBY: &str = "Burrows 2006, section 2.4: sequencers";
const KLEPPMANN: &str = "Kleppmann 2016: making the lock safe with fencing";

/// The tables that the rest of the program reads.
pub(super) static INFO: Info = Info {
    id: "locks",
    title: "Locks and fencing",
    summary: "Workers share a lock that expires, and the storage refuses workers with an old token.",
    reference: "Gray and Cheriton, Leases, SOSP 1989; Burrows, Chubby, OSDI 2006; Kleppmann 2016",
    revision: 2,
    servers: Count { default: 4, min: 3, max: 9 },
    clients: Count { default: 0, min: 0, max: 0 },
    params: &[
        duration("lease", 300, "How long a worker may keep the lock."),
        range("work", (40, 80), "How long a worker needs between reading and writing."),
        duration("again", 150, "How long to wait for an answer before repeating a request."),
        ParamInfo {
            name: "spontaneous",
            doc: "Whether workers update the file by themselves, or only when they are told to.",
            kind: ParamKind::Flag { default: true },
        },
        range("rest", (50, 300), "How long a worker rests between two updates."),
        ParamInfo {
            name: "clock_checked",
            doc: "Whether a worker checks its clock before it writes, and gives up if its lease has expired.",
            kind: ParamKind::Flag { default: false },
        },
    ],
    flaws: &[
        FlawInfo {
            id: "tokens_ignored",
            doc: "The storage accepts every write and ignores its token.",
            source: KLEPPMANN,
            caught_by: &["no_lost_update"],
        },
        FlawInfo {
            id: "reads_unfenced",
            doc: "The storage learns of new tokens only from writes, not from reads.",
            source: KLEPPMANN,
            caught_by: &["no_lost_update"],
        },
        FlawInfo {
            id: "tokens_repeat",
            doc: "The lock service counts its tokens from 1 again after a crash.",
            source: CHUBBY,
            caught_by: &["tokens_rise"],
        },
        FlawInfo {
            id: "lease_forgotten",
            doc: "After a crash, the lock service has forgotten that a worker has the lock.",
            source: "Gray and Cheriton 1989, section 2: a server honours the leases that it granted",
            caught_by: &["lease_kept"],
        },
    ],
    roles: &[
        RoleInfo {
            id: "service",
            plural: "services",
            tone: Tone::Neutral,
            doc: "Grants the lock, each time with a higher token.",
        },
        RoleInfo {
            id: "storage",
            plural: "storages",
            tone: Tone::Neutral,
            doc: "Stores the file, and refuses a token if it has seen a newer one.",
        },
        RoleInfo {
            id: "holder",
            plural: "holders",
            tone: Tone::Leading,
            doc: "Believes that it has the lock.",
        },
        RoleInfo {
            id: "waiter",
            plural: "waiters",
            tone: Tone::Trying,
            doc: "Waits for the lock.",
        },
        RoleInfo {
            id: "worker",
            plural: "workers",
            tone: Tone::Following,
            doc: "Does not need the lock now.",
        },
    ],
    messages: &[
        message("Acquire", false, "Please give me the lock."),
        message("Granted", true, "You have the lock for this time, with this token."),
        message("Release", false, "I no longer need the lock."),
        message("Read", false, "What does the file say?"),
        message("Content", true, "The file says this."),
        message("Write", false, "Change the file."),
        message("Written", true, "The file is changed."),
        message("Refused", true, "I have seen a higher token than yours."),
    ],
    timers: &[
        TimerInfo { id: "lease", doc: "The lease has expired." },
        TimerInfo { id: "work", doc: "A worker has finished its work and wants to write." },
        TimerInfo { id: "again", doc: "A request is repeated." },
        TimerInfo { id: "rest", doc: "A worker begins its next update." },
    ],
    commands: &[CommandInfo {
        id: "update",
        args: &[],
        doc: "Takes the lock and updates the file.",
    }],
    stage: &[StagePart::SpaceTime, StagePart::Picture("writes at the storage")],
    clocks: &[],
    properties: &[
        property(
            "no_lost_update",
            "No lost update",
            "Every update is based on the one before it.",
            KLEPPMANN,
            PropertyKind::Always,
        ),
        property(
            "tokens_rise",
            "Tokens rise",
            "Every lease has a higher token than all leases before it.",
            CHUBBY,
            PropertyKind::Always,
        ),
        property(
            "lease_kept",
            "A lease is kept",
            "No other worker gets the lock until its holder has given it up or the lease has expired.",
            "Gray and Cheriton 1989, section 2",
            PropertyKind::Always,
        ),
        property(
            "two_believe",
            "Two workers believe that they have the lock",
            "Two workers believe at the same time that they have the lock.",
            KLEPPMANN,
            PropertyKind::Sometimes,
        ),
        property(
            "old_token_refused",
            "An old token is refused",
            "The storage refuses a write because it has seen a higher token.",
            KLEPPMANN,
            PropertyKind::Sometimes,
        ),
    ],
    authority: Some(("locked", "unlocked")),
    notes: &[
        NoteInfo::new(
            "granted",
            Step,
            "The lock service grants the lock.",
            "{0}, token {1}",
            "{node} grants the lock to {0}, with token {1}.",
        ),
        NoteInfo::new(
            "lease_over",
            Turn,
            "A lease ends before its holder has released the lock.",
            "{0}, token {1}",
            "{node} takes the lock back, because {0} has not released it in time.",
        )
        .marked(MarkKind::Decision),
        NoteInfo::new(
            "locked",
            Step,
            "A worker has the lock.",
            "token {0}",
            "{node} has the lock, with token {0}.",
        )
        .marked(MarkKind::Leadership),
        NoteInfo::new(
            "unlocked",
            Detail,
            "A worker gives up the lock.",
            "token {0}",
            "{node} no longer uses the lock.",
        ),
        NoteInfo::new(
            "written",
            Step,
            "The storage accepts a write.",
            "{0} writes {1}, token {2}",
            "{node} writes the value {1} for {0}.",
        ),
        NoteInfo::new(
            "refused",
            Turn,
            "The storage refuses an old token.",
            "{0}: token {1} after {2}",
            "{node} refuses {0}, because it has seen token {2}, which is newer than {1}.",
        )
        .marked(MarkKind::Decision),
        NoteInfo::new(
            "fenced_off",
            Step,
            "A worker learns that its token is old.",
            "token {0} after {1}",
            "{node} learns that another worker has had the lock since, so it gives up this update.",
        ),
        NoteInfo::new(
            "too_late",
            Step,
            "A worker notices that its lease has expired.",
            "token {0}",
            "{node} checks its clock. Its lease has expired, so it does not write.",
        ),
        NoteInfo::new(
            "busy",
            Detail,
            "A worker receives a command to update before it has finished the last update.",
            "one update at a time",
            "{node} is still busy with its last update.",
        ),
        NoteInfo::new(
            "no_worker",
            Detail,
            "A server that is not a worker receives a command to update the file.",
            "it is not a worker",
            "Only workers update the file, and {node} is not a worker.",
        ),
    ],
};
