//! The static description of the protocol: parameters, flaws, roles, properties and notes.

use std::ops::RangeInclusive;

use super::{Msg, Timer};
use crate::sim::info::Importance::{Detail, Step, Turn};
use crate::sim::info::*;
use crate::types::{MILLISECOND, SECOND, Time};
use crate::view::Tone;

/// The bounds of the times among the parameters.
const TIMES: RangeInclusive<Time> = MILLISECOND..=600 * SECOND;

const CHUBBY: &str = "Burrows 2006, section 2.4: sequencers";
pub(super) const KLEPPMANN: &str = "Kleppmann 2016: making the lock safe with fencing";
pub(super) const LEASES: &str = "Gray and Cheriton 1989, section 2";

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
        ParamInfo::duration(
            "lease",
            300 * MILLISECOND,
            TIMES,
            "How long a worker may keep the lock.",
        ),
        ParamInfo::range(
            "work",
            (40 * MILLISECOND, 80 * MILLISECOND),
            TIMES,
            "How long a worker needs between reading and writing.",
        ),
        ParamInfo::duration(
            "again",
            150 * MILLISECOND,
            TIMES,
            "How long to wait for an answer before repeating a request.",
        ),
        ParamInfo::flag(
            "spontaneous",
            true,
            "Whether workers update the file by themselves, or only when they are told to.",
        ),
        ParamInfo::range(
            "rest",
            (50 * MILLISECOND, 300 * MILLISECOND),
            TIMES,
            "How long a worker rests between two updates.",
        ),
        ParamInfo::flag(
            "clock_checked",
            false,
            "Whether a worker checks its clock before it writes, and gives up if its lease has \
             expired.",
        ),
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
        RoleInfo::new(
            "service",
            "services",
            Tone::Neutral,
            "Grants the lock, each time with a higher token.",
        ),
        RoleInfo::new(
            "storage",
            "storages",
            Tone::Neutral,
            "Stores the file, and refuses a token if it has seen a newer one.",
        ),
        RoleInfo::new("holder", "holders", Tone::Leading, "Believes that it has the lock."),
        RoleInfo::new("waiter", "waiters", Tone::Trying, "Waits for the lock."),
        RoleInfo::new("worker", "workers", Tone::Following, "Does not need the lock now."),
    ],
    messages: Msg::INFOS,
    timers: Timer::INFOS,
    commands: &[CommandInfo {
        id: "update",
        args: &[],
        doc: "Takes the lock and updates the file.",
    }],
    stage: &[StagePart::Graph, StagePart::Picture("writes at the storage")],
    clocks: &[],
    properties: &[
        PropertyInfo::always(
            "no_lost_update",
            "No lost update",
            "Every update is based on the one before it.",
            KLEPPMANN,
        ),
        PropertyInfo::always(
            "tokens_rise",
            "Tokens rise",
            "Every lease has a higher token than all leases before it.",
            CHUBBY,
        ),
        PropertyInfo::always(
            "lease_kept",
            "A lease is kept",
            "No other worker gets the lock until its holder has given it up or the lease has \
             expired.",
            LEASES,
        ),
        PropertyInfo::sometimes(
            "two_believe",
            "Two workers believe that they have the lock",
            "Two workers believe at the same time that they have the lock.",
            KLEPPMANN,
        ),
        PropertyInfo::sometimes(
            "old_token_refused",
            "An old token is refused",
            "The storage refuses a write because it has seen a higher token.",
            KLEPPMANN,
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
            "{node} learns that another worker has had the lock since, so it gives up this \
             update.",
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
        NoteInfo::new(
            "queued",
            Detail,
            "A worker asks for a lock that is taken.",
            "{0} behind {1}",
            "{1} has the lock, so {0} must wait for its turn.",
        ),
        NoteInfo::new(
            "freed",
            Detail,
            "The holder of the lock has released it.",
            "{0}, token {1}",
            "{0} has released the lock.",
        ),
        NoteInfo::new(
            "token_seen",
            Detail,
            "The storage learns of a newer token from a read.",
            "{0}, token {1}",
            "{node} has seen token {1} of {0}, and refuses older tokens from now on.",
        ),
        NoteInfo::new(
            "tokens_resumed",
            Detail,
            "The lock service starts with a token on its disk.",
            "after token {0}",
            "{node} finds token {0} on its disk, so its next token will be higher.",
        ),
        NoteInfo::new(
            "lease_resumed",
            Detail,
            "The lock service restarts with a lease on its disk.",
            "{0}, token {1}",
            "{node} finds the lease of {0} on its disk, and lets it run its full time again.",
        ),
    ],
};

/// The parameters that readers change beside the stage.
pub(super) const KNOBS: &[Knob] = &[
    Knob {
        param: "lease",
        label: "Length of a lease",
        stops: &["100ms", "200ms", "300ms", "600ms", "1s"],
    },
    Knob {
        param: "work",
        label: "Time between read and write",
        stops: &["40ms..80ms", "200ms..250ms", "400ms..500ms"],
    },
    Knob { param: "clock_checked", label: "Workers check their clocks", stops: &[] },
];
