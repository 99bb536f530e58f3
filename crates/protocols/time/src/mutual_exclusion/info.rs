//! The static description of the protocol: parameters, flaws, roles, properties and notes.

use std::ops::RangeInclusive;

use super::{Kind, Timer};
use interleave_model::types::{MILLISECOND, SECOND, Time};
use interleave_model::view::Tone;
use interleave_sim::info::*;

/// The bounds of the times among the parameters.
const TIMES: RangeInclusive<Time> = MILLISECOND..=600 * SECOND;

/// The tables that the rest of the program reads.
pub(super) static INFO: Info = Info {
    id: "mutual_exclusion",
    title: "Mutual exclusion",
    summary: "Processes take turns with a shared resource, in the order of their requests.",
    reference: "Lamport 1978, Ordering the Events Totally",
    revision: 3,
    servers: Count { default: 3, min: 2, max: 9 },
    clients: Count { default: 0, min: 0, max: 0 },
    params: Param::INFOS,
    flaws: Flaw::INFOS,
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
    clocks: Clock::INFOS,
    properties: Property::INFOS,
    authority: Some((Note::Taken.id(), Note::Released.id())),
    notes: Note::INFOS,
};

interleave_sim::notes! {
    pub(super) enum Note {
        /// A process takes the resource.
        Taken = "taken" {
            importance: Turn,
            text: "under its request of time {0}",
            plain: "{node} acquires the resource.",
            mark: Leadership,
        },
        /// A process releases the resource.
        Released = "released" {
            importance: Step,
            text: "",
            plain: "{node} releases the resource.",
        },
        /// A process that has already asked receives another command to ask.
        AskedAlready = "asked_already" {
            importance: Detail,
            text: "one request at a time",
            plain: "{node} has already asked for the resource.",
        },
        /// A process that does not have the resource receives a command to release it.
        NothingToRelease = "nothing_to_release" {
            importance: Detail,
            text: "it does not have the resource",
            plain: "{node} does not have the resource, so it has nothing to release.",
        },
        /// A process adds the request of another one to its queue.
        Queued = "queued" {
            importance: Detail,
            text: "{0}, time {1}",
            plain: "{node} adds the request from {0} with timestamp {1} to its queue.",
        },
        /// A process removes the request of another one from its queue.
        Dequeued = "dequeued" {
            importance: Detail,
            text: "{0}",
            plain: "{0} has finished, so {node} removes its request from the queue.",
        },
        /// A process is first in its queue, but has not heard from all others.
        Awaits = "awaits" {
            importance: Detail,
            text: "{0}",
            plain: "{node} is first in its queue, but an earlier request may still be on its way.",
        },
    }
}

interleave_sim::clocks! {
    pub(super) enum Clock {
        /// Total order
        Total = "total" { form: Timestamp, complete: false },
    }
}

interleave_sim::params! {
    pub(super) struct Param {
        /// Whether processes ask for the resource by themselves, or only when they are told to.
        SPONTANEOUS: Flag = "spontaneous" { default: true },
        /// How long a process waits before it asks for the resource again.
        WANT: Range = "want" { default: (100 * MILLISECOND, 500 * MILLISECOND), bounds: TIMES },
        /// How long a process uses the resource.
        HOLD: Range = "hold" { default: (60 * MILLISECOND, 120 * MILLISECOND), bounds: TIMES },
        /// How long to wait for an acknowledgement before resending a message.
        AGAIN: Duration = "again" {
            default: 300 * MILLISECOND,
            bounds: 10 * MILLISECOND..=60 * SECOND,
        },
    }
}

interleave_sim::flaws! {
    pub(super) enum Flaw {
        /// A process takes the resource as soon as its own queue says that it is first.
        AnswersNotAwaited = "answers_not_awaited" {
            source: "Lamport 1978, rule 5 (ii)",
            caught_by: [Property::MutualExclusion, Property::GrantedInOrder],
        },
        /// A process tells the others that it has finished as soon as it starts to use the
        /// resource.
        ReleasedEarly = "released_early" {
            source: "Lamport 1978, rule 3",
            caught_by: [Property::MutualExclusion],
        },
        /// Messages are handled as they arrive, even if they have overtaken others.
        Overtaking = "overtaking" {
            source: "Lamport 1978: messages are received in the order in which they are sent",
            caught_by: [Property::MutualExclusion, Property::GrantedInOrder],
        },
        /// A process forgets its request queue in a crash.
        QueueForgotten = "queue_forgotten" {
            source: "Lamport 1978, rule 2: a request stays in the queue until its release",
            caught_by: [Property::MutualExclusion, Property::GrantedInOrder],
        },
    }
}

interleave_sim::properties! {
    pub(super) enum Property {
        /// At most one process has the resource at any time.
        MutualExclusion = "mutual_exclusion" {
            kind: Always,
            title: "Mutual exclusion",
            source: "Lamport 1978, condition I",
        },
        /// Requests are granted in the order of their timestamps. So if one request happened before
        /// another, it is granted first.
        GrantedInOrder = "granted_in_order" {
            kind: Always,
            title: "Granted in order",
            source: "Lamport 1978, condition II",
        },
        /// A process that had to wait for another one gets the resource.
        GrantedLater = "granted_later" {
            kind: Sometimes,
            title: "Granted after waiting",
            source: "Lamport 1978, condition III",
        },
    }
}

/// The parameters that readers change beside the stage.
pub(super) const KNOBS: &[Knob] = &[
    Knob {
        param: Param::HOLD.name,
        label: "Time with the resource",
        stops: &["20ms..40ms", "60ms..120ms", "300ms..500ms"],
    },
    Knob { param: Param::SPONTANEOUS.name, label: "Processes ask by themselves", stops: &[] },
    Knob {
        param: Param::WANT.name,
        label: "Time between requests",
        stops: &["20ms..100ms", "100ms..500ms", "500ms..2s"],
    },
];
