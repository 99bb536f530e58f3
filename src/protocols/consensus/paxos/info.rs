//! The static description of the protocol: parameters, flaws, roles, messages, properties and notes.

use crate::protocols::blocks::quorum::SERVERS_MAX;
use crate::sim::info::*;
use crate::types::{MILLISECOND, SECOND};
use crate::view::Tone;

/// The tables that the rest of the program reads.
pub(super) static INFO: Info = Info {
    id: "paxos",
    title: "Paxos",
    summary: "Several servers agree on one value, and never change it.",
    reference: "Lamport, Paxos Made Simple, 2001",
    revision: 1,
    servers: Count { default: 5, min: 1, max: SERVERS_MAX as u32 },
    clients: Count { default: 2, min: 0, max: 8 },
    params: PARAMS,
    flaws: FLAWS,
    roles: ROLES,
    messages: MESSAGES,
    timers: &[
        TimerInfo {
            id: "retry",
            doc: "Too few acceptors have answered, or one has refused: the proposer tries a new ballot.",
        },
        TimerInfo { id: "ask", doc: "A learner that knows no chosen value asks a proposer." },
    ],
    commands: &[],
    stage: &[StagePart::Under("ballots"), StagePart::Graph],
    clocks: &[],
    properties: PROPERTIES,
    authority: None,
    notes: NOTES,
};

const fn some(name: &'static str, default: u64, doc: &'static str) -> ParamInfo {
    ParamInfo { name, doc, kind: ParamKind::Count { default, min: 1, max: SERVERS_MAX as u64 } }
}

const fn range(name: &'static str, default: (u64, u64), doc: &'static str) -> ParamInfo {
    let default = (default.0 * MILLISECOND, default.1 * MILLISECOND);
    let kind = ParamKind::Range { default, min: MILLISECOND, max: 60 * SECOND };
    ParamInfo { name, doc, kind }
}

const PARAMS: &[ParamInfo] = &[
    some("proposers", 2, "How many servers propose values: n1 and the next ones."),
    some("acceptors", 9, "How many servers accept values: n1 and the next ones."),
    some("learners", 9, "How many servers learn the result: the last ones."),
    ParamInfo {
        name: "timeout",
        doc: "How long a proposer waits for a majority before it tries a new ballot.",
        kind: ParamKind::Duration {
            default: 200 * MILLISECOND,
            min: MILLISECOND,
            max: 60 * SECOND,
        },
    },
    range(
        "backoff",
        (20, 200),
        "How long a refused proposer waits before it tries again: a random time in this range.",
    ),
    range("ask", (1_000, 2_000), "How long a learner waits for the result before it asks."),
];

const FLAWS: &[FlawInfo] = &[
    FlawInfo {
        id: "promise_forgotten",
        doc: "An acceptor forgets its promise in a crash.",
        source: "§2.2: an acceptor must remember this information even if it fails and restarts",
        caught_by: &["promise_kept", "chosen_for_ever", "agreement"],
    },
    FlawInfo {
        id: "accepted_value_ignored",
        doc: "A proposer proposes its client's value, even if promises report another one.",
        source: "§2.2, P2c: the value of the highest-numbered proposal among the responses",
        caught_by: &["chosen_for_ever", "agreement"],
    },
    FlawInfo {
        id: "quorum_too_small",
        doc: "Half of the acceptors, rounded down, count as a majority.",
        source: "§2.2: any two majorities have at least one acceptor in common",
        caught_by: &["learned_is_chosen", "chosen_for_ever", "agreement"],
    },
    FlawInfo {
        id: "ballot_reused",
        doc: "A proposer forgets in a crash which ballots it has used, and uses them again.",
        source: "§2.5: each proposer remembers the highest-numbered proposal it has tried to issue",
        caught_by: &["ballot_new", "one_value_a_ballot", "chosen_for_ever", "agreement"],
    },
    FlawInfo {
        id: "value_invented",
        doc: "A proposer without a value to propose uses the placeholder “empty”.",
        source: "§2.1: only a value that has been proposed may be chosen",
        caught_by: &["validity"],
    },
];

const fn role(id: &'static str, plural: &'static str, tone: Tone, doc: &'static str) -> RoleInfo {
    RoleInfo { id, plural, tone, doc }
}

const ROLES: &[RoleInfo] = &[
    role("proposer", "proposers", Tone::Leading, "Has a majority's promises and proposes a value."),
    role("preparer", "preparers", Tone::Trying, "A proposer that asks for promises."),
    role("acceptor", "acceptors", Tone::Following, "Promises and accepts."),
    role("learner", "learners", Tone::Settled, "Finds out which value is chosen."),
    role("spare", "spares", Tone::Neutral, "Has no part in the protocol."),
];

const fn message(id: &'static str, reply: bool, doc: &'static str) -> MessageInfo {
    MessageInfo { id, reply, doc }
}

const MESSAGES: &[MessageInfo] = &[
    message("Prepare", false, "A proposer asks for a promise to accept nothing below its ballot."),
    message("Promise", true, "The promise, and the value that the acceptor has accepted, if any."),
    message("Accept", false, "A proposer asks the acceptors to accept its value."),
    message("Accepted", true, "An acceptor has accepted a value. Learners count these messages."),
    message("Nack", true, "A refusal: the acceptor has promised a higher ballot."),
    message("Inquire", false, "A learner asks a proposer to find out what is chosen."),
];

const fn property(
    kind: PropertyKind,
    id: &'static str,
    title: &'static str,
    statement: &'static str,
    source: &'static str,
) -> PropertyInfo {
    PropertyInfo { id, title, statement, source, kind }
}

const PROPERTIES: &[PropertyInfo] = &[
    property(
        PropertyKind::Always,
        "agreement",
        "Agreement",
        "At most one value is chosen, and no two servers learn different values.",
        "§2.1",
    ),
    property(
        PropertyKind::Always,
        "validity",
        "Validity",
        "Only a value that a client has proposed can be accepted and chosen.",
        "§2.1",
    ),
    property(
        PropertyKind::Always,
        "learned_is_chosen",
        "Learned is chosen",
        "A server learns a value only if it is really chosen.",
        "§2.1",
    ),
    property(
        PropertyKind::Always,
        "chosen_for_ever",
        "Chosen for ever",
        "If a value is chosen at a ballot, every proposal of a higher ballot has that value.",
        "§2.2, P2b",
    ),
    property(
        PropertyKind::Always,
        "promise_kept",
        "Promises are kept",
        "An acceptor accepts nothing from a lower ballot than it has promised, even after a crash.",
        "§2.2, P1a",
    ),
    property(
        PropertyKind::Always,
        "ballot_new",
        "Ballots are new",
        "A proposer never uses a ballot twice, even after a crash.",
        "§2.5",
    ),
    property(
        PropertyKind::Always,
        "one_value_a_ballot",
        "One value per ballot",
        "All proposals of one ballot have the same value.",
        "§2.2, §2.5",
    ),
    property(
        PropertyKind::Sometimes,
        "value_chosen",
        "A value is chosen",
        "A majority of the acceptors has accepted a value in one ballot.",
        "§2.2",
    ),
    property(
        PropertyKind::Sometimes,
        "value_learned",
        "A value is learned",
        "Some server knows that a value is chosen.",
        "§2.3",
    ),
];

use Importance::{Detail, Step, Turn};

const NOTES: &[NoteInfo] = &[
    NoteInfo::new(
        "restored",
        Detail,
        "A node starts with what is on its stable storage.",
        "promise {0} and round {1} were kept",
        "{node} starts with the promises and the value from its disk.",
    ),
    NoteInfo::new(
        "prepared",
        Step,
        "A proposer begins a ballot (phase 1).",
        "asks for promises at {0}",
        "{node} starts ballot {0} and asks for promises.",
    ),
    NoteInfo::new(
        "promised",
        Step,
        "An acceptor promises to accept nothing below a ballot.",
        "will accept nothing below {0}",
        "{node} promises to accept nothing from a lower ballot than {0}.",
    ),
    NoteInfo::new(
        "refused",
        Step,
        "An acceptor has promised a higher ballot.",
        "{0}: {1} is promised",
        "{node} refuses ballot {0}, because it has promised ballot {1}.",
    ),
    NoteInfo::new(
        "value_free",
        Turn,
        "A majority has promised, and no value was accepted before.",
        "no value was accepted: proposes {0} for {1}",
        "{node} has heard of no accepted value, so it may propose {0}.",
    )
    .marked(MarkKind::Leadership),
    NoteInfo::new(
        "value_adopted",
        Turn,
        "A proposer must propose a value that was accepted before.",
        "{0}, accepted at {1}, for {2}",
        "{node} must propose {0}, because that value may have been chosen in ballot {1}.",
    )
    .marked(MarkKind::Leadership),
    NoteInfo::new(
        "nothing_to_propose",
        Step,
        "A majority has promised, but there is no value to propose.",
        "no value was accepted, and no client has proposed one",
        "{node} has its promises, but there is no value to propose.",
    ),
    NoteInfo::new(
        "accepted",
        Step,
        "An acceptor accepts a proposal.",
        "{0} at {1}",
        "{node} accepts the value {0} in ballot {1}.",
    ),
    NoteInfo::new(
        "learned",
        Turn,
        "A server learns that a majority has accepted a value.",
        "{0}: {1} accepted it at {2}",
        "{node} knows that {0} is chosen, because a majority has accepted it.",
    )
    .marked(MarkKind::Decision),
    NoteInfo::new(
        "ballot_overtaken",
        Step,
        "A proposer hears of a higher ballot and will try again later.",
        "{0} by {1}",
        "{node} hears of the higher ballot {1}, so it will have to try again.",
    ),
    NoteInfo::new(
        "timed_out",
        Step,
        "Too few acceptors have answered in time.",
        "too few answer at {0}",
        "Too few servers have answered {node}, so it tries a higher ballot.",
    ),
    NoteInfo::new(
        "late_answer_ignored",
        Detail,
        "An answer belongs to an earlier ballot or phase.",
        "{0} {1}",
        "{node} ignores an answer that comes too late.",
    ),
    NoteInfo::new(
        "asked",
        Step,
        "A learner asks for the result.",
        "{0} for a proposal",
        "{node} does not know the decision, so it asks {0}.",
    ),
    NoteInfo::new(
        "request_redirected",
        Step,
        "A client asks a server that is not a proposer.",
        "{0} is sent to {1}",
        "{node} does not propose values, so it sends {0} to {1}.",
    ),
    NoteInfo::new(
        "request_waits",
        Step,
        "A client asks a proposer that already has a value.",
        "{0} waits for the chosen value",
        "{node} is already proposing a value. It will tell {0} which one is chosen.",
    ),
];
