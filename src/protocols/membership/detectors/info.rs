//! The static description of the protocol: parameters, flaws, roles, messages, properties and notes.

use crate::sim::info::Importance::{Detail, Step, Turn};
use crate::sim::info::*;
use crate::types::{MILLISECOND, SECOND, Time};
use crate::view::Tone;

const fn duration(name: &'static str, default: Time, doc: &'static str) -> ParamInfo {
    let default = default * MILLISECOND;
    let kind = ParamKind::Duration { default, min: MILLISECOND, max: 60 * SECOND };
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
        ParamInfo {
            name: "detector",
            doc: "Suspects a server after a fixed timeout, or when φ reaches a threshold.",
            kind: ParamKind::Choice { words: &["timeout", "phi"] },
        },
        duration("interval", 100, "The time between two heartbeats of a server."),
        duration(
            "timeout",
            250,
            "With a fixed timeout: how long a server may be silent before it is suspected.",
        ),
        ParamInfo {
            name: "threshold",
            doc: "The φ at which a server is suspected. At 8, only one in 100 million gaps is that long.",
            kind: ParamKind::Count { default: 8, min: 1, max: 100 },
        },
        ParamInfo {
            name: "window",
            doc: "The number of gaps between heartbeats from which φ is computed.",
            kind: ParamKind::Count { default: 40, min: 2, max: 1_000 },
        },
        duration("deviation", 25, "The smallest standard deviation of the gaps that φ assumes."),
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
        RoleInfo {
            id: "monitor",
            plural: "monitors",
            tone: Tone::Neutral,
            doc: "Receives heartbeats and decides which servers to suspect.",
        },
        RoleInfo {
            id: "sender",
            plural: "senders",
            tone: Tone::Following,
            doc: "Sends heartbeats to the monitor.",
        },
    ],
    messages: &[MessageInfo { id: "Heartbeat", reply: false, doc: "Its sender is running." }],
    timers: &[
        TimerInfo { id: "beat", doc: "The next heartbeat is due." },
        TimerInfo { id: "silence", doc: "A server has been silent for too long." },
    ],
    commands: &[],
    stage: &[
        StagePart::Picture("suspicion"),
        StagePart::Graph,
        StagePart::Picture("gaps between heartbeats"),
        StagePart::Picture("mistakes and delay"),
    ],
    clocks: &[],
    properties: &[
        property(
            "silence_noticed",
            "Silence is noticed",
            "A server that has been silent for as long as the detector allows is suspected.",
            "Chandra and Toueg 1996, strong completeness",
            PropertyKind::Always,
        ),
        property(
            "suspected_after_silence",
            "Only silent servers are suspected",
            "A server becomes suspected only after it has been silent for as long as the detector allows.",
            "Hayashibara et al. 2004, section 3",
            PropertyKind::Always,
        ),
        property(
            "heard_is_trusted",
            "A heartbeat ends the suspicion",
            "When a new heartbeat of a server arrives, the server is trusted again.",
            "Chandra and Toueg 1996, eventual accuracy",
            PropertyKind::Always,
        ),
        property(
            "crash_noticed",
            "A crash is noticed",
            "The monitor suspects a server that has crashed.",
            "Chandra and Toueg 1996, strong completeness",
            PropertyKind::Sometimes,
        ),
        property(
            "mistaken",
            "A false suspicion",
            "The monitor suspects a server that is running.",
            "Chandra and Toueg 1996, section 2",
            PropertyKind::Sometimes,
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
