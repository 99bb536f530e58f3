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

const BULLY: &str = "Garcia-Molina 1982, section IV";
const RING: &str = "Chang and Roberts 1979";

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
        ParamInfo {
            name: "algorithm",
            doc: "Whether servers ask all higher numbers (bully), or only the next server in a ring.",
            kind: ParamKind::Choice { words: &["bully", "ring"] },
        },
        ParamInfo {
            name: "numbers",
            doc: "Whether the numbers of the servers rise or fall from n1 on.",
            kind: ParamKind::Choice { words: &["ascending", "descending"] },
        },
        duration("alive", 100, "How often the leader tells the others that it is running."),
        duration(
            "silence",
            300,
            "How long a server waits for a sign of the leader before it starts an election.",
        ),
        duration("answer", 60, "Bully: how long a server waits for an answer from higher numbers."),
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
        RoleInfo {
            id: "leader",
            plural: "leaders",
            tone: Tone::Leading,
            doc: "Has won an election, and tells the others that it is running.",
        },
        RoleInfo {
            id: "candidate",
            plural: "candidates",
            tone: Tone::Trying,
            doc: "Takes part in an election.",
        },
        RoleInfo {
            id: "follower",
            plural: "followers",
            tone: Tone::Following,
            doc: "Follows the leader, or waits for one.",
        },
    ],
    messages: &[
        MessageInfo {
            id: "Election",
            reply: false,
            doc: "Is a server with a higher number running?",
        },
        MessageInfo { id: "Answer", reply: true, doc: "Yes. I take over." },
        MessageInfo { id: "Coordinator", reply: false, doc: "I lead." },
        MessageInfo {
            id: "Candidate",
            reply: false,
            doc: "This number takes part in the election.",
        },
        MessageInfo { id: "Elected", reply: false, doc: "This number has won." },
        MessageInfo { id: "Alive", reply: false, doc: "The leader is running." },
    ],
    timers: &[
        TimerInfo { id: "leader", doc: "The server has not heard from a leader for too long." },
        TimerInfo { id: "answer", doc: "No higher number has answered." },
        TimerInfo { id: "alive", doc: "The leader tells the others that it is running." },
    ],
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
        property(
            "higher_leads",
            "A higher number leads",
            "A server follows only a leader with a higher number than its own.",
            BULLY,
            PropertyKind::Always,
        ),
        property(
            "answer_respected",
            "An answer is respected",
            "A server does not lead if a higher number has answered its election.",
            BULLY,
            PropertyKind::Always,
        ),
        property(
            "answer_takes_over",
            "A server that answers takes over",
            "A server that answers an election starts one itself, unless it leads.",
            BULLY,
            PropertyKind::Always,
        ),
        property(
            "highest_wins",
            "The highest number wins",
            "In a ring, the winner has the highest number of all servers that have seen its number.",
            RING,
            PropertyKind::Always,
        ),
        property(
            "elected",
            "A leader is elected",
            "All running servers follow the same leader.",
            BULLY,
            PropertyKind::Sometimes,
        ),
        property(
            "two_leaders",
            "Two leaders",
            "Two running servers lead at the same time.",
            "Garcia-Molina 1982, section III: without bounds on delays, none can be sure",
            PropertyKind::Sometimes,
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
            "Number {0} has passed {node} before. Its server has left the ring, so {node} stops it.",
        ),
    ],
};
