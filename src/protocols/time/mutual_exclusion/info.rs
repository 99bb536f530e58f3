//! The static description of the protocol: parameters, flaws, roles, properties and notes.

use std::ops::RangeInclusive;

use super::{Kind, Timer};
use crate::sim::info::Importance::{Detail, Step, Turn};
use crate::sim::info::*;
use crate::types::{MILLISECOND, SECOND, Time};
use crate::view::Tone;

/// The bounds of the times among the parameters.
const TIMES: RangeInclusive<Time> = MILLISECOND..=600 * SECOND;

/// The tables that the rest of the program reads.
pub(super) static INFO: Info = Info {
    id: "mutual_exclusion",
    title: "Mutual exclusion",
    summary: "Processes take turns with a shared resource, in the order of their requests.",
    reference: "Lamport 1978, Ordering the Events Totally",
    revision: 2,
    servers: Count { default: 3, min: 2, max: 9 },
    clients: Count { default: 0, min: 0, max: 0 },
    params: PARAMS,
    flaws: FLAWS,
    roles: &[
        RoleInfo::new("holder", "holders", Tone::Leading, "Has the resource."),
        RoleInfo::new(
            "requester",
            "requesters",
            Tone::Trying,
            "Has asked for the resource and waits.",
        ),
        RoleInfo::new(
            "bystander",
            "bystanders",
            Tone::Following,
            "Does not want the resource, but answers requests for it.",
        ),
    ],
    messages: Kind::INFOS,
    timers: Timer::INFOS,
    commands: &[
        CommandInfo { id: "lock", args: &[], doc: "Asks for the resource." },
        CommandInfo { id: "release", args: &[], doc: "Releases the resource." },
    ],
    stage: &[StagePart::Graph, StagePart::SpaceTime, StagePart::Picture("request queues")],
    // The messages that the channels add carry no timestamp.
    clocks: &[ClockInfo {
        id: "total",
        title: "Total order",
        form: ClockForm::Timestamp,
        complete: false,
    }],
    properties: PROPERTIES,
    authority: Some(("taken", "released")),
    notes: &[
        NoteInfo::new(
            "taken",
            Turn,
            "A process takes the resource.",
            "under its request of time {0}",
            "{node} takes the resource.",
        )
        .marked(MarkKind::Leadership),
        NoteInfo::new(
            "released",
            Step,
            "A process releases the resource.",
            "",
            "{node} releases the resource.",
        ),
        NoteInfo::new(
            "asked_already",
            Detail,
            "A process that has already asked receives another command to ask.",
            "one request at a time",
            "{node} has already asked for the resource.",
        ),
        NoteInfo::new(
            "nothing_to_release",
            Detail,
            "A process that does not have the resource receives a command to release it.",
            "it does not have the resource",
            "{node} does not have the resource, so it has nothing to release.",
        ),
        NoteInfo::new(
            "queued",
            Detail,
            "A process adds the request of another one to its queue.",
            "{0}, time {1}",
            "{node} adds the request of {0} with time {1} to its queue.",
        ),
        NoteInfo::new(
            "dequeued",
            Detail,
            "A process removes the request of another one from its queue.",
            "{0}",
            "{0} has finished, so {node} removes its request from the queue.",
        ),
        NoteInfo::new(
            "awaits",
            Detail,
            "A process is first in its queue, but has not heard from all others.",
            "{0}",
            "{node} is first in its queue, but an earlier request may still be on its way.",
        ),
    ],
};

const PARAMS: &[ParamInfo] = &[
    ParamInfo::flag(
        "spontaneous",
        true,
        "Whether processes ask for the resource by themselves, or only when they are told to.",
    ),
    ParamInfo::range(
        "want",
        (100 * MILLISECOND, 500 * MILLISECOND),
        TIMES,
        "How long a process waits before it asks for the resource again.",
    ),
    ParamInfo::range(
        "hold",
        (60 * MILLISECOND, 120 * MILLISECOND),
        TIMES,
        "How long a process uses the resource.",
    ),
    ParamInfo::duration(
        "again",
        300 * MILLISECOND,
        10 * MILLISECOND..=60 * SECOND,
        "How long to wait for an acknowledgement before resending a message.",
    ),
];

const FLAWS: &[FlawInfo] = &[
    FlawInfo {
        id: "answers_not_awaited",
        doc: "A process takes the resource as soon as its own queue says that it is first.",
        source: "Lamport 1978, rule 5 (ii)",
        caught_by: &["mutual_exclusion", "granted_in_order"],
    },
    FlawInfo {
        id: "released_early",
        doc: "A process tells the others that it has finished as soon as it starts to use the \
             resource.",
        source: "Lamport 1978, rule 3",
        caught_by: &["mutual_exclusion"],
    },
    FlawInfo {
        id: "overtaking",
        doc: "Messages are handled as they arrive, even if they have overtaken others.",
        source: "Lamport 1978: messages are received in the order in which they are sent",
        caught_by: &["mutual_exclusion", "granted_in_order"],
    },
    FlawInfo {
        id: "queue_forgotten",
        doc: "A process forgets its request queue in a crash.",
        source: "Lamport 1978, rule 2: a request stays in the queue until its release",
        caught_by: &["mutual_exclusion", "granted_in_order"],
    },
];

const PROPERTIES: &[PropertyInfo] = &[
    PropertyInfo::always(
        "mutual_exclusion",
        "Mutual exclusion",
        "At most one process has the resource at any time.",
        "Lamport 1978, condition I",
    ),
    PropertyInfo::always(
        "granted_in_order",
        "Granted in order",
        "Requests are granted in the order of their timestamps. So if one request happened \
         before another, it is granted first.",
        "Lamport 1978, condition II",
    ),
    PropertyInfo::sometimes(
        "granted_later",
        "Granted after waiting",
        "A process that had to wait for another one gets the resource.",
        "Lamport 1978, condition III",
    ),
];

/// The parameters that readers change beside the stage.
pub(super) const KNOBS: &[Knob] = &[
    Knob {
        param: "hold",
        label: "Time with the resource",
        stops: &["20ms..40ms", "60ms..120ms", "300ms..500ms"],
    },
    Knob { param: "spontaneous", label: "Processes ask by themselves", stops: &[] },
    Knob {
        param: "want",
        label: "Time between requests",
        stops: &["20ms..100ms", "100ms..500ms", "500ms..2s"],
    },
];
