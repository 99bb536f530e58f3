//! The static description of the protocol: parameters, flaws, roles, messages, properties and notes.

use crate::sim::info::Importance::{Detail, Step, Turn};
use crate::sim::info::*;
use crate::types::{MILLISECOND, SECOND, Time};
use crate::view::Tone;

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
        RoleInfo { id: "holder", plural: "holders", tone: Tone::Leading, doc: "Has the resource." },
        RoleInfo {
            id: "requester",
            plural: "requesters",
            tone: Tone::Trying,
            doc: "Has asked for the resource and waits.",
        },
        RoleInfo {
            id: "bystander",
            plural: "bystanders",
            tone: Tone::Following,
            doc: "Does not want the resource, but answers requests for it.",
        },
    ],
    messages: &[
        MessageInfo {
            id: "RequestResource",
            reply: false,
            doc: "Its sender wants the resource; the timestamp says when it asked.",
        },
        MessageInfo {
            id: "Acknowledge",
            reply: true,
            doc: "The request is in the sender's queue. Its own later requests come after it.",
        },
        MessageInfo {
            id: "ReleaseResource",
            reply: false,
            doc: "Its sender has finished with the resource.",
        },
        MessageInfo {
            id: "Receipt",
            reply: true,
            doc: "All messages up to this number have arrived.",
        },
    ],
    timers: &[
        TimerInfo { id: "want", doc: "The process asks for the resource by itself." },
        TimerInfo { id: "hold", doc: "The process has finished with the resource." },
        TimerInfo { id: "again", doc: "Messages without an acknowledgement are sent again." },
    ],
    commands: &[
        CommandInfo { id: "lock", args: &[], doc: "Asks for the resource." },
        CommandInfo { id: "release", args: &[], doc: "Releases the resource." },
    ],
    // The messages that the channels add carry no timestamp.
    stage: &[StagePart::SpaceTime, StagePart::Picture("request queues")],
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
    ],
};

const fn range(name: &'static str, default: (Time, Time), doc: &'static str) -> ParamInfo {
    let default = (default.0 * MILLISECOND, default.1 * MILLISECOND);
    let kind = ParamKind::Range { default, min: MILLISECOND, max: 600 * SECOND };
    ParamInfo { name, doc, kind }
}

const PARAMS: &[ParamInfo] = &[
    ParamInfo {
        name: "spontaneous",
        doc: "Whether processes ask for the resource by themselves, or only when they are told to.",
        kind: ParamKind::Flag { default: true },
    },
    range("want", (100, 500), "How long a process waits before it asks for the resource again."),
    range("hold", (60, 120), "How long a process uses the resource."),
    ParamInfo {
        name: "again",
        doc: "How long to wait for an acknowledgement before resending a message.",
        kind: ParamKind::Duration {
            default: 300 * MILLISECOND,
            min: 10 * MILLISECOND,
            max: 60 * SECOND,
        },
    },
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
        doc: "A process tells the others that it has finished as soon as it starts to use the resource.",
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
    PropertyInfo {
        id: "mutual_exclusion",
        title: "Mutual exclusion",
        statement: "At most one process has the resource at any time.",
        source: "Lamport 1978, condition I",
        kind: PropertyKind::Always,
    },
    PropertyInfo {
        id: "granted_in_order",
        title: "Granted in order",
        statement: "Requests are granted in the order of their timestamps. So if one request happened \
                    before another, it is granted first.",
        source: "Lamport 1978, condition II",
        kind: PropertyKind::Always,
    },
    PropertyInfo {
        id: "granted_later",
        title: "Granted after waiting",
        statement: "A process that had to wait for another one gets the resource.",
        source: "Lamport 1978, condition III",
        kind: PropertyKind::Sometimes,
    },
];
