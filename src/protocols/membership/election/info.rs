//! The static description of the protocol: parameters, flaws, roles, properties and notes.

use std::ops::RangeInclusive;

use super::{Msg, Timer};
use crate::sim::info::Importance::{Detail, Step, Turn};
use crate::sim::info::*;
use crate::types::{MILLISECOND, SECOND, Time};
use crate::view::Tone;

/// The bounds of the times among the parameters.
const TIMES: RangeInclusive<Time> = MILLISECOND..=60 * SECOND;

pub(super) const BULLY: &str = "Garcia-Molina 1982, section IV";
pub(super) const RING: &str = "Chang and Roberts 1979";

/// The tables that the rest of the program reads.
pub(super) static INFO: Info = Info {
    id: "election",
    title: "Leader election",
    summary: "The running server with the highest number becomes the leader: by the bully algorithm, or in a ring.",
    reference: "Garcia-Molina 1982; Chang and Roberts 1979",
    revision: 2,
    servers: Count { default: 5, min: 2, max: 16 },
    clients: Count { default: 0, min: 0, max: 0 },
    params: &[
        ParamInfo::choice(
            "algorithm",
            &["bully", "ring"],
            "Whether servers ask all higher numbers (bully), or only the next server in a ring.",
        ),
        ParamInfo::choice(
            "numbers",
            &["ascending", "descending"],
            "Whether the numbers of the servers rise or fall from n1 on.",
        ),
        ParamInfo::duration(
            "alive",
            100 * MILLISECOND,
            TIMES,
            "How often the leader tells the others that it is running.",
        ),
        ParamInfo::duration(
            "silence",
            300 * MILLISECOND,
            TIMES,
            "How long a server waits for a sign of the leader before it starts an election.",
        ),
        ParamInfo::duration(
            "answer",
            60 * MILLISECOND,
            TIMES,
            "Bully: how long a server waits for an answer from higher numbers.",
        ),
    ],
    flaws: &[
        FlawInfo {
            id: "answer_ignored",
            doc: "Bully: a server leads even if a higher number has answered.",
            source: BULLY,
            caught_by: &["answer_respected"],
        },
        FlawInfo {
            id: "answer_only",
            doc: "Bully: a server answers an election, but does not start one itself.",
            source: BULLY,
            caught_by: &["answer_takes_over"],
        },
        FlawInfo {
            id: "lower_accepted",
            doc: "A server follows any server that claims to lead, even one with a lower number.",
            source: BULLY,
            caught_by: &["higher_leads"],
        },
        FlawInfo {
            id: "smaller_passed_on",
            doc: "Ring: a server passes on every number, even those that are lower than its own.",
            source: RING,
            caught_by: &["highest_wins"],
        },
    ],
    roles: &[
        RoleInfo::new(
            "leader",
            "leaders",
            Tone::Leading,
            "Has won an election, and tells the others that it is running.",
        ),
        RoleInfo::new("candidate", "candidates", Tone::Trying, "Takes part in an election."),
        RoleInfo::new(
            "follower",
            "followers",
            Tone::Following,
            "Follows the leader, or waits for one.",
        ),
    ],
    messages: Msg::INFOS,
    timers: Timer::INFOS,
    commands: &[
        CommandInfo { id: "elect", args: &[], doc: "Starts an election." },
        CommandInfo {
            id: "next",
            args: &[ArgInfo { name: "server", kind: ArgKind::Other }],
            doc: "Ring: sends to that server from now on. This closes the ring after a crash.",
        },
    ],
    stage: &[
        StagePart::Graph,
        StagePart::Picture("messages of elections"),
        StagePart::Counts("cost of elections"),
        StagePart::Picture("ring"),
    ],
    clocks: &[],
    properties: &[
        PropertyInfo::always(
            "higher_leads",
            "A higher number leads",
            "A server follows only a leader with a higher number than its own.",
            BULLY,
        ),
        PropertyInfo::always(
            "answer_respected",
            "An answer is respected",
            "A server does not lead if a higher number has answered its election.",
            BULLY,
        ),
        PropertyInfo::always(
            "answer_takes_over",
            "A server that answers takes over",
            "A server that answers an election starts one itself, unless it leads.",
            BULLY,
        ),
        PropertyInfo::always(
            "highest_wins",
            "The highest number wins",
            "In a ring, the winner has the highest number of all servers that have seen its \
             number.",
            RING,
        ),
        PropertyInfo::sometimes(
            "elected",
            "A leader is elected",
            "All running servers follow the same leader.",
            BULLY,
        ),
        PropertyInfo::sometimes(
            "two_leaders",
            "Two leaders",
            "Two running servers lead at the same time.",
            "Garcia-Molina 1982, section III: without bounds on delays, none can be sure",
        ),
    ],
    authority: Some(("leads", "deposed")),
    notes: &[
        NoteInfo::new(
            "leads",
            Turn,
            "A server has won an election.",
            "number {0}",
            "{node} has the highest number of all servers that took part, so it leads.",
        )
        .marked(MarkKind::Leadership),
        NoteInfo::new(
            "deposed",
            Turn,
            "A leader stops leading.",
            "",
            "{node} no longer leads, because there is a new election.",
        )
        .marked(MarkKind::Leadership),
        NoteInfo::new(
            "leader_silent",
            Turn,
            "A server has not heard from the leader for too long.",
            "",
            "{node} has not heard from the leader for too long.",
        ),
        NoteInfo::new(
            "election",
            Step,
            "A server starts an election.",
            "",
            "{node} starts an election.",
        ),
        NoteInfo::new(
            "answered",
            Step,
            "A server with a higher number takes over.",
            "by {0}",
            "{0} has a higher number and takes over, so {node} waits.",
        ),
        NoteInfo::new(
            "follows",
            Step,
            "A server learns who leads.",
            "{0}",
            "{node} hears that {0} leads.",
        ),
        NoteInfo::new(
            "contested",
            Step,
            "A server with a higher number objects to the leader.",
            "{0} has number {1}",
            "{0} says that it leads, but {node} has a higher number.",
        ),
        NoteInfo::new(
            "stopped",
            Step,
            "A number has met a higher one in the ring.",
            "{0} by {1}",
            "{node} stops number {0}, because its own number {1} is higher.",
        ),
        NoteInfo::new(
            "orphan",
            Detail,
            "A number has travelled around the ring, but its server has left.",
            "number {0}",
            "Number {0} has passed {node} before. Its server has left the ring, so {node} stops \
             it.",
        ),
        NoteInfo::new(
            "passed_on",
            Detail,
            "A number travels on in the ring.",
            "{0}, its own is {1}",
            "{node} has number {1}, and passes number {0} on.",
        ),
    ],
};

/// The parameters that readers change beside the stage.
pub(super) const KNOBS: &[Knob] = &[
    Knob { param: "algorithm", label: "Algorithm", stops: &[] },
    Knob { param: "numbers", label: "Order of the numbers", stops: &[] },
    Knob {
        param: "silence",
        label: "Wait for a silent leader",
        stops: &["150ms", "300ms", "600ms", "1s"],
    },
];
