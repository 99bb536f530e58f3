//! The static description: parameters, flaws, properties, notes and rules.

use super::{Msg, Timer};
use crate::users::{ANSWERED, ERROR_SWALLOWED, NO_REQUEST_VANISHES};
use interleave_model::types::{MILLISECOND, SECOND};
use interleave_model::view::Tone;
use interleave_sim::info::*;
use interleave_sim::load_panels::{LATENCY, THROUGHPUT};
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

/// The title of the plot of the throughput over the number of servers.
pub const CURVE: &str = "throughput by number of servers";
/// The title of the throughput with the servers in use.
pub const CAPACITY: &str = "measured throughput";
/// The title of the parts into which the time of a request falls.
pub const TIMES: &str = "time of a request";

const AMDAHL: &str = "Amdahl (1967)";
const USL: &str = "Gunther (2008)";
const SAME_RESULT: &str = "A parallel computation must equal the sequential one";

pub const INFO: Info = Info {
    id: "scaling",
    title: "The limits of scaling",
    summary: "More servers share each request, but serial work and coordination limit the \
              gain.",
    reference: "Amdahl's law (1967); Gunther's Universal Scalability Law (2008)",
    revision: 1,
    servers: Count { default: 6, min: 3, max: 64 },
    clients: Count { default: 0, min: 0, max: 0 },
    params: Param::INFOS,
    flaws: Flaw::INFOS,
    roles: &[
        RoleInfo::new("entrance", "entrances", Tone::Client, "Stands for all users."),
        RoleInfo::new(
            "dispatcher",
            "dispatchers",
            Tone::Leading,
            "Does the serial part, and splits the rest.",
        ),
        RoleInfo::new("worker", "workers", Tone::Following, "Computes a share of each request."),
    ],
    messages: Msg::INFOS,
    timers: Timer::INFOS,
    commands: &[CommandInfo {
        id: "use",
        args: &[ArgInfo { name: "servers", kind: ArgKind::Number { min: 1, max: 62 } }],
        doc: "The coordinator splits new requests among so many servers, and measures them anew.",
    }],
    stage: &[
        StagePart::Graph,
        StagePart::Picture(CURVE),
        StagePart::Counts(CAPACITY),
        StagePart::Picture(THROUGHPUT),
        StagePart::Picture(LATENCY),
    ],
    clocks: &[],
    properties: Property::INFOS,
    authority: None,
    notes: Note::INFOS,
};

interleave_sim::params! {
    pub(super) struct Param {
        /// The work of a request that only the coordinator can do.
        SERIAL: Duration = "serial" { default: 20 * MILLISECOND, bounds: 0..=10 * SECOND },
        /// The work of a request that the servers share.
        PARALLEL: Duration = "parallel" {
            default: 180 * MILLISECOND,
            bounds: MILLISECOND..=60 * SECOND,
        },
        /// The work of a server for each update from another one. With 0, they send no updates.
        COORDINATION: Duration = "coordination" { default: 0, bounds: 0..=SECOND },
        /// How many times as fast the coordinator and the servers work.
        SPEED: Count = "speed" { default: 1, bounds: 1..=100 },
        /// How many requests can wait at the coordinator. It refuses further ones.
        QUEUE: Count = "queue" { default: 5, bounds: 0..=20 },
        /// How long the coordinator waits for the servers. Users wait long enough for a full queue.
        TIMEOUT: Duration = "timeout" {
            default: 500 * MILLISECOND,
            bounds: MILLISECOND..=60 * SECOND,
        },
    }
}

interleave_sim::flaws! {
    pub(super) enum Flaw {
        ErrorSwallowed = ERROR_SWALLOWED,
        /// The coordinator counts the results that arrive, instead of the servers that have sent
        /// one.
        CountsMessages = "counts_messages" {
            source: "Dean and Ghemawat, MapReduce (2004), section 3.3: a second completion is \
                     ignored",
            caught_by: [Property::RightAnswer],
        },
    }
}

interleave_sim::properties! {
    pub(super) enum Property {
        NoRequestVanishes = NO_REQUEST_VANISHES,
        /// Every answer equals the sum that a single server would compute.
        RightAnswer = "right_answer" {
            kind: Always,
            title: "Right answer",
            source: SAME_RESULT,
        },
        Answered = ANSWERED,
    }
}

interleave_sim::notes! {
    pub(super) enum Note {
        /// The number of servers in use has changed.
        Scaled = "scaled" {
            importance: Turn,
            text: "uses {0} of {1}",
            plain: "{node} now uses {0} of its {1} servers.",
        },
        /// The coordinator gave up a request.
        Incomplete = "incomplete" {
            importance: Detail,
            text: "request {0}: {1} of {2} parts",
            plain: "Only {1} of {2} servers have finished request {0} in time, so the request \
                    fails.",
        },
        /// A command asked for too many servers.
        TooFew = "too_few" {
            importance: Step,
            text: "{0} is more than {1}",
            plain: "{node} cannot use {0} servers, because it has only {1}.",
        },
        /// A command went to the wrong node.
        NotCoordinator = "not_coordinator" {
            importance: Step,
            text: "only for the coordinator",
            plain: "Only the coordinator accepts this command, so nothing changes at {node}.",
        },
    }
}

pub const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When a request reaches the coordinator",
        source: AMDAHL,
        on: &[Trigger::Message("Call"), Trigger::Timer(Timer::Serial.id())],
        rules: &[
            Rule::sends(
                "Queue the new request behind the current request. If the queue is full, refuse \
                 the new request.",
                "Error",
            ),
            Rule::sends(
                "Perform the request's serial part. Then divide the remaining work equally among \
                 the servers in use.",
                "Share",
            ),
        ],
    },
    RuleGroup {
        when: "When a server has finished some work",
        source: USL,
        on: &[Trigger::Timer(Timer::Work.id())],
        rules: &[
            Rule::sends(
                "With coordination, send your partial sum to every other server, and process the \
                 sums that they send.",
                "Update",
            ),
            Rule::sends("Then report the partial sum to the coordinator.", "Done"),
        ],
    },
    RuleGroup {
        when: "While the coordinator waits for the servers",
        source: SAME_RESULT,
        on: &[Trigger::Message("Done"), Trigger::Timer(Timer::Deadline.id())],
        rules: &[
            Rule::sends(
                "Add each server's partial sum once, and answer when all partial sums have \
                 arrived.",
                "Answer",
            )
            .flaws(&[Flaw::CountsMessages.id()]),
            Rule::noted(
                "If a partial sum is missing for too long, abandon the request.",
                &[Note::Incomplete.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When an error reaches the users",
        source: ERROR_SWALLOWED.source,
        on: &[Trigger::Message("Error")],
        rules: &[Rule::always("Tell the user that the request has failed.")
            .flaws(&[Flaw::ErrorSwallowed.id()])],
    },
];

pub const KNOBS: &[Knob] = &[
    Knob {
        param: Param::SERIAL.name,
        label: "Serial part",
        stops: &["0ms", "5ms", "10ms", "20ms", "50ms", "100ms"],
    },
    Knob {
        param: Param::COORDINATION.name,
        label: "Cost of an update",
        stops: &["0ms", "1ms", "2ms", "5ms", "11ms", "20ms"],
    },
    Knob { param: Param::SPEED.name, label: "Speed of each machine", stops: &["1", "2", "4", "8"] },
];
