//! The static description of the protocol: parameters, flaws, roles, properties and notes.

use std::ops::RangeInclusive;

use super::{Kind, Timer};
use interleave_model::types::{MILLISECOND, SECOND, Time};
use interleave_model::view::Tone;
use interleave_sim::info::*;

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
    params: Param::INFOS,
    flaws: Flaw::INFOS,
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
    properties: Property::INFOS,
    authority: None,
    notes: Note::INFOS,
};

interleave_sim::params! {
    pub(super) struct Param {
        /// Suspects a server after a fixed timeout, or when φ reaches a threshold.
        ACCRUAL: Choice<bool> = "detector" { "timeout" => false, "phi" => true },
        /// The time between two heartbeats of a server.
        INTERVAL: Duration = "interval" { default: 100 * MILLISECOND, bounds: TIMES },
        /// With a fixed timeout: how long a server may be silent before it is suspected.
        TIMEOUT: Duration = "timeout" { default: 250 * MILLISECOND, bounds: TIMES },
        /// The φ at which a server is suspected. At 8, only one in 100 million gaps is that long.
        THRESHOLD: Count = "threshold" { default: 8, bounds: 1..=100 },
        /// The number of gaps between heartbeats from which φ is computed.
        WINDOW: Count = "window" { default: 40, bounds: 2..=1_000 },
        /// The smallest standard deviation of the gaps that φ assumes.
        DEVIATION: Duration = "deviation" { default: 25 * MILLISECOND, bounds: TIMES },
    }
}

interleave_sim::flaws! {
    pub(super) enum Flaw {
        /// A server that was suspected once stays suspected, even if it sends heartbeats.
        NeverForgiven = "never_forgiven" {
            source: "Chandra and Toueg 1996, section 2: a detector can correct its mistakes",
            caught_by: [Property::HeardIsTrusted],
        },
        /// A heartbeat that arrives late or twice counts as a sign of life.
        OldHeartbeatsCount = "old_heartbeats_count" {
            source: "Hayashibara et al. 2004: heartbeats carry sequence numbers",
            caught_by: [Property::SilenceNoticed],
        },
        /// The monitor compares the time written in the heartbeat with its own clock.
        SenderClock = "sender_clock" {
            source: "Hayashibara et al. 2004: arrival times are those of the monitor",
            caught_by: [Property::SuspectedAfterSilence, Property::SilenceNoticed],
        },
    }
}

interleave_sim::properties! {
    pub(super) enum Property {
        /// A server that has been silent for as long as the detector allows is suspected.
        SilenceNoticed = "silence_noticed" {
            kind: Always,
            title: "Silence is noticed",
            source: "Chandra and Toueg 1996, strong completeness",
        },
        /// A server becomes suspected only after it has been silent for as long as the detector
        /// allows.
        SuspectedAfterSilence = "suspected_after_silence" {
            kind: Always,
            title: "Only silent servers are suspected",
            source: "Hayashibara et al. 2004",
        },
        /// When a new heartbeat of a server arrives, the server is trusted again.
        HeardIsTrusted = "heard_is_trusted" {
            kind: Always,
            title: "A heartbeat ends the suspicion",
            source: "Chandra and Toueg 1996, eventual accuracy",
        },
        /// The monitor suspects a server that has crashed.
        CrashNoticed = "crash_noticed" {
            kind: Sometimes,
            title: "A crash is noticed",
            source: "Chandra and Toueg 1996, strong completeness",
        },
        /// The monitor suspects a server that is running.
        Mistaken = "mistaken" {
            kind: Sometimes,
            title: "A false suspicion",
            source: "Chandra and Toueg 1996, section 2",
        },
    }
}

interleave_sim::notes! {
    pub(super) enum Note {
        /// A server has been silent for too long.
        Suspected = "suspected" {
            importance: Turn,
            text: "{0} after {1}",
            plain: "{0} has been silent for {1}, so {node} suspects that it has crashed.",
            mark: Decision,
        },
        /// A suspected server turns out to be running.
        Mistake = "mistake" {
            importance: Turn,
            text: "{0} is running",
            plain: "A heartbeat from {0} arrives. {node} was wrong to suspect it.",
            mark: Decision,
        },
        /// A server has restarted after a crash.
        Back = "back" {
            importance: Step,
            text: "{0}",
            plain: "{0} has restarted, so {node} trusts it again.",
        },
        /// A heartbeat arrives after a newer one, or twice.
        OldHeartbeat = "old_heartbeat" {
            importance: Detail,
            text: "from {0}",
            plain: "{node} has already received a newer heartbeat from {0}, so this one proves \
                    nothing.",
        },
    }
}

/// The parameters that readers change beside the stage.
pub(super) const KNOBS: &[Knob] = &[
    Knob { param: Param::ACCRUAL.name, label: "Detector", stops: &[] },
    Knob {
        param: Param::TIMEOUT.name,
        label: "Fixed timeout",
        stops: &["120ms", "150ms", "250ms", "400ms", "800ms"],
    },
    Knob {
        param: Param::THRESHOLD.name,
        label: "Threshold of φ",
        stops: &["1", "2", "4", "8", "12", "16"],
    },
];
