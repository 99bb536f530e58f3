//! The static description of the protocol: parameters, flaws, roles, properties and notes.

use std::ops::RangeInclusive;

use super::{Kind, Timer};
use crate::sim::info::Importance::{Detail, Step, Turn};
use crate::sim::info::*;
use crate::types::{MILLISECOND, SECOND, Time};
use crate::view::Tone;

/// The bounds of the times among the parameters.
const TIMES: RangeInclusive<Time> = MILLISECOND..=60 * SECOND;

/// The tables that the rest of the program reads.
pub(super) static INFO: Info = Info {
    id: "detectors",
    title: "Failure detectors",
    summary: "A monitor decides from heartbeats which servers have crashed, and is sometimes wrong.",
    reference: "Hayashibara et al., The φ Accrual Failure Detector, SRDS 2004",
    revision: 2,
    servers: Count { default: 4, min: 2, max: 9 },
    clients: Count { default: 0, min: 0, max: 0 },
    params: &[
        ParamInfo::choice(
            "detector",
            &["timeout", "phi"],
            "Suspects a server after a fixed timeout, or when φ reaches a threshold.",
        ),
        ParamInfo::duration(
            "interval",
            100 * MILLISECOND,
            TIMES,
            "The time between two heartbeats of a server.",
        ),
        ParamInfo::duration(
            "timeout",
            250 * MILLISECOND,
            TIMES,
            "With a fixed timeout: how long a server may be silent before it is suspected.",
        ),
        ParamInfo::count(
            "threshold",
            8,
            1..=100,
            "The φ at which a server is suspected. At 8, only one in 100 million gaps is that \
             long.",
        ),
        ParamInfo::count(
            "window",
            40,
            2..=1_000,
            "The number of gaps between heartbeats from which φ is computed.",
        ),
        ParamInfo::duration(
            "deviation",
            25 * MILLISECOND,
            TIMES,
            "The smallest standard deviation of the gaps that φ assumes.",
        ),
    ],
    flaws: &[
        FlawInfo {
            id: "never_forgiven",
            doc: "A server that was suspected once stays suspected, even if it sends heartbeats.",
            source: "Chandra and Toueg 1996, section 2: a detector can correct its mistakes",
            caught_by: &["heard_is_trusted"],
        },
        FlawInfo {
            id: "old_heartbeats_count",
            doc: "A heartbeat that arrives late or twice counts as a sign of life.",
            source: "Hayashibara et al. 2004, section 5: heartbeats carry sequence numbers",
            caught_by: &["silence_noticed"],
        },
        FlawInfo {
            id: "sender_clock",
            doc: "The monitor compares the time written in the heartbeat with its own clock.",
            source: "Hayashibara et al. 2004, section 5: arrival times are those of the monitor",
            caught_by: &["suspected_after_silence", "silence_noticed"],
        },
    ],
    roles: &[
        RoleInfo::new(
            "monitor",
            "monitors",
            Tone::Neutral,
            "Receives heartbeats and decides which servers to suspect.",
        ),
        RoleInfo::new("sender", "senders", Tone::Following, "Sends heartbeats to the monitor."),
    ],
    messages: Kind::INFOS,
    timers: Timer::INFOS,
    commands: &[],
    stage: &[
        StagePart::Graph,
        StagePart::Picture("suspicion"),
        StagePart::Picture("gaps between heartbeats"),
        StagePart::Picture("mistakes and delay"),
    ],
    clocks: &[],
    properties: &[
        PropertyInfo::always(
            "silence_noticed",
            "Silence is noticed",
            "A server that has been silent for as long as the detector allows is suspected.",
            "Chandra and Toueg 1996, strong completeness",
        ),
        PropertyInfo::always(
            "suspected_after_silence",
            "Only silent servers are suspected",
            "A server becomes suspected only after it has been silent for as long as the detector \
             allows.",
            "Hayashibara et al. 2004, section 3",
        ),
        PropertyInfo::always(
            "heard_is_trusted",
            "A heartbeat ends the suspicion",
            "When a new heartbeat of a server arrives, the server is trusted again.",
            "Chandra and Toueg 1996, eventual accuracy",
        ),
        PropertyInfo::sometimes(
            "crash_noticed",
            "A crash is noticed",
            "The monitor suspects a server that has crashed.",
            "Chandra and Toueg 1996, strong completeness",
        ),
        PropertyInfo::sometimes(
            "mistaken",
            "A false suspicion",
            "The monitor suspects a server that is running.",
            "Chandra and Toueg 1996, section 2",
        ),
    ],
    authority: None,
    notes: &[
        NoteInfo::new(
            "suspected",
            Turn,
            "A server has been silent for too long.",
            "{0} after {1}",
            "{0} has been silent for {1}, so {node} suspects that it has crashed.",
        )
        .marked(MarkKind::Decision),
        NoteInfo::new(
            "mistake",
            Turn,
            "A suspected server turns out to be running.",
            "{0} is running",
            "A heartbeat from {0} arrives. {node} was wrong to suspect it.",
        )
        .marked(MarkKind::Decision),
        NoteInfo::new(
            "back",
            Step,
            "A server has restarted after a crash.",
            "{0}",
            "{0} has restarted, so {node} trusts it again.",
        ),
        NoteInfo::new(
            "old_heartbeat",
            Detail,
            "A heartbeat arrives after a newer one, or twice.",
            "from {0}",
            "{node} has already received a newer heartbeat from {0}, so this one proves nothing.",
        ),
    ],
};

/// The parameters that readers change beside the stage.
pub(super) const KNOBS: &[Knob] = &[
    Knob { param: "detector", label: "Detector", stops: &[] },
    Knob {
        param: "timeout",
        label: "Fixed timeout",
        stops: &["120ms", "150ms", "250ms", "400ms", "800ms"],
    },
    Knob { param: "threshold", label: "Threshold of φ", stops: &["1", "2", "4", "8", "12", "16"] },
];
