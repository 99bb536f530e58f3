//! The static description of the protocol: parameters, flaws, roles, messages, properties and notes.

use super::{Kind, Timer};
use crate::sim::info::Importance::Step;
use crate::sim::info::*;
use crate::types::{MILLISECOND, SECOND};
use crate::view::Tone;

/// The tables that the rest of the program reads.
pub(super) static INFO: Info = Info {
    id: "clocks",
    title: "Logical clocks",
    summary: "Lamport, vector and hybrid clocks give times to the same events: which happened before which?",
    reference: "Lamport 1978; Mattern 1989; Kulkarni et al. 2014",
    revision: 1,
    servers: Count { default: 3, min: 2, max: 9 },
    clients: Count { default: 0, min: 0, max: 0 },
    params: &[
        ParamInfo::flag(
            "spontaneous",
            true,
            "Whether processes act by themselves, or only when they are told to.",
        ),
        ParamInfo::range(
            "every",
            (100 * MILLISECOND, 600 * MILLISECOND),
            MILLISECOND..=60 * SECOND,
            "How long a process waits before it acts by itself: a random time in this range.",
        ),
    ],
    flaws: FLAWS,
    roles: &[RoleInfo::new(
        "process",
        "processes",
        Tone::Following,
        "Has events one after the other: steps, and messages that it sends or receives.",
    )],
    messages: Kind::INFOS,
    timers: Timer::INFOS,
    commands: &[
        CommandInfo { id: "step", args: &[], doc: "Has an event without a message." },
        CommandInfo {
            id: "send",
            args: &[ArgInfo { name: "to", kind: ArgKind::Other }],
            doc: "Sends a message to another process, with its timestamps.",
        },
        CommandInfo {
            id: "send_all",
            args: &[],
            doc: "Sends a message to every other process, in one event.",
        },
    ],
    stage: &[
        StagePart::SpaceTime,
        StagePart::Picture("last events, in the total order"),
        StagePart::Picture("last event of each, compared"),
    ],
    clocks: &[
        clock("lamport", "Lamport clock", ClockForm::Counter),
        clock("vector", "Vector clock", ClockForm::Vector),
        clock("hybrid", "Hybrid logical clock", ClockForm::Hybrid),
    ],
    properties: PROPERTIES,
    authority: None,
    notes: &[
        NoteInfo::new(
            "set_forward",
            Step,
            "A message has a later Lamport time than the receiver's clock, which is set forward.",
            "it was {0}, the message says {1}",
            "The message was sent at time {1}, so the clock of {node} has to move past it.",
        ),
        NoteInfo::new(
            "physical_behind",
            Step,
            "A process has heard of a later time than its physical clock shows.",
            "by {0}, so the hybrid clock counts: {1}",
            "{node} has heard of a later time than its own clock shows, so its hybrid clock uses the counter.",
        ),
    ],
};

pub(super) const KNOBS: &[Knob] = &[
    Knob { param: "spontaneous", label: "Processes act by themselves", stops: &[] },
    Knob {
        param: "every",
        label: "Time between events",
        stops: &["20ms..120ms", "100ms..600ms", "500ms..2s"],
    },
];

const fn clock(id: &'static str, title: &'static str, form: ClockForm) -> ClockInfo {
    ClockInfo { id, title, form, complete: true }
}

const FLAWS: &[FlawInfo] = &[
    FlawInfo {
        id: "receive_without_max",
        doc: "A receiver adds 1 to its Lamport clock but ignores the message's time.",
        source: "Lamport 1978, IR2 (b)",
        caught_by: &["clock_condition"],
    },
    FlawInfo {
        id: "timestamp_not_carried",
        doc: "Messages carry no timestamps, so receivers cannot take them into account.",
        source: "Lamport 1978, IR2 (a)",
        caught_by: &["clock_condition", "vector_condition", "hybrid_condition"],
    },
    FlawInfo {
        id: "physical_part_only",
        doc: "Hybrid time is the latest physical time that the process knows, without a counter.",
        source: "Kulkarni et al. 2014, Figure 5: c.j",
        caught_by: &["hybrid_condition"],
    },
    FlawInfo {
        id: "clock_forgotten",
        doc: "A process forgets its clocks in a crash and starts again at zero.",
        source: "Lamport 1978, C1: its events are one sequence, whatever happens between them",
        caught_by: &["clock_condition", "vector_condition", "hybrid_condition"],
    },
    FlawInfo {
        id: "physical_time_ignored",
        doc: "A receiver sets its hybrid clock without looking at its physical clock.",
        source: "Kulkarni et al. 2014, Figure 5: pt.j in the receive rule",
        caught_by: &["hybrid_physical"],
    },
    FlawInfo {
        id: "counter_in_time",
        doc: "A hybrid clock has no separate counter: it counts events by adding to the physical part.",
        source: "Kulkarni et al. 2014, section 3: the naive algorithm",
        caught_by: &["hybrid_bounded"],
    },
];

const PROPERTIES: &[PropertyInfo] = &[
    PropertyInfo::always(
        "clock_condition",
        "Clock condition",
        "If a happened before b, the Lamport time of a is less than that of b.",
        "Lamport 1978, Clock Condition",
    ),
    PropertyInfo::always(
        "vector_condition",
        "Vector condition",
        "V(a) < V(b) if and only if a happened before b: V(b) counts the events of each process up \
         to b in its causal past.",
        "Mattern 1989; Fidge 1988",
    ),
    PropertyInfo::always(
        "hybrid_condition",
        "Hybrid clock condition",
        "If a happened before b, the hybrid time of a is less than that of b.",
        "Kulkarni et al. 2014, Theorem 1",
    ),
    PropertyInfo::always(
        "hybrid_physical",
        "Never behind physical time",
        "The hybrid time of an event is never earlier than the physical clock of its process.",
        "Kulkarni et al. 2014, Theorem 2",
    ),
    PropertyInfo::always(
        "hybrid_bounded",
        "Hybrid time is bounded",
        "Its physical part is what some clock said in the event's past, so that it is at most as \
         far from true time as the clocks are; its counter is at most the number of events before \
         it that had the same physical part.",
        "Kulkarni et al. 2014, Theorems 3 and 4",
    ),
    PropertyInfo::sometimes(
        "converse_false",
        "The converse is false",
        "An event has a smaller Lamport time than another one but did not happen before it.",
        "Lamport 1978, after the Clock Condition",
    ),
];
