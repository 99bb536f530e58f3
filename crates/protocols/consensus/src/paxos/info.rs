//! The static description of the protocol: parameters, flaws, roles, messages, properties and notes.

use super::{Msg, Timer};
use interleave_blocks::flexible::{PHASE_1, PHASE_2};
use interleave_blocks::quorum::SERVERS_MAX;
use interleave_model::types::{MILLISECOND, SECOND};
use interleave_model::view::Tone;
use interleave_sim::info::*;

/// The tables that the rest of the program reads.
pub(super) static INFO: Info = Info {
    id: "paxos",
    title: "Paxos",
    summary: "Several servers agree on one value, and never change it.",
    reference: "Lamport, Paxos Made Simple, 2001",
    revision: 2,
    servers: Count { default: 5, min: 1, max: SERVERS_MAX as u32 },
    clients: Count { default: 2, min: 0, max: 8 },
    params: Param::INFOS,
    flaws: Flaw::INFOS,
    roles: ROLES,
    messages: Msg::INFOS,
    timers: Timer::INFOS,
    commands: &[CommandInfo {
        id: "propose",
        args: &[
            ArgInfo { name: "ballot", kind: ArgKind::Word },
            ArgInfo { name: "value", kind: ArgKind::Word },
        ],
        doc: "The proposer starts this ballot, such as 2 or 3.1, and wants this value.",
    }],
    stage: &[StagePart::Graph, StagePart::Under("ballots")],
    clocks: &[],
    properties: Property::INFOS,
    authority: None,
    notes: Note::INFOS,
};

interleave_sim::params! {
    pub(super) struct Param {
        /// How many servers propose values: n1 and the next ones.
        PROPOSERS: Count = "proposers" { default: 2, bounds: 1..=SERVERS_MAX as u64 },
        /// How many servers accept values: n1 and the next ones.
        ACCEPTORS: Count = "acceptors" { default: 9, bounds: 1..=SERVERS_MAX as u64 },
        /// How many servers learn the result: the last ones.
        LEARNERS: Count = "learners" { default: 9, bounds: 1..=SERVERS_MAX as u64 },
        /// How long a proposer waits for a quorum before it tries a new ballot.
        TIMEOUT: Duration = "timeout" {
            default: 200 * MILLISECOND,
            bounds: MILLISECOND..=60 * SECOND,
        },
        /// How long a refused proposer waits before it tries again: a random time in this range.
        BACKOFF: Range = "backoff" {
            default: (20 * MILLISECOND, 200 * MILLISECOND),
            bounds: MILLISECOND..=60 * SECOND,
        },
        /// How long a learner waits for the result before it asks.
        ASK: Range = "ask" { default: (SECOND, 2 * SECOND), bounds: MILLISECOND..=60 * SECOND },
        PHASE_1: Count = PHASE_1,
        PHASE_2: Count = PHASE_2,
        /// Whether a proposer that has learned the chosen value answers with it, or starts a ballot
        /// for every request.
        REMEMBER: Flag = "remember" { default: true },
        /// Whether a proposer reaches its own acceptor by messages, which can be late or lost.
        SELF_MESSAGES: Flag = "self_messages" { default: false },
    }
}

interleave_sim::flaws! {
    pub(super) enum Flaw {
        /// An acceptor forgets its promise in a crash.
        PromiseForgotten = "promise_forgotten" {
            source: "§2.2: an acceptor must remember this information even if it fails and \
                     restarts",
            caught_by: [Property::PromiseKept, Property::ChosenForEver, Property::Agreement],
        },
        /// A proposer proposes its client's value, even if promises report another one.
        AcceptedValueIgnored = "accepted_value_ignored" {
            source: "§2.2, P2c: the value of the highest-numbered proposal among the responses",
            caught_by: [Property::ChosenForEver, Property::Agreement],
        },
        /// Half of the acceptors, rounded down, count as a quorum.
        QuorumTooSmall = "quorum_too_small" {
            source: "§2.2: any two majorities have at least one acceptor in common",
            caught_by: [Property::LearnedIsChosen, Property::ChosenForEver, Property::Agreement],
        },
        /// A proposer forgets in a crash which ballots it has used, and uses them again.
        BallotReused = "ballot_reused" {
            source: "§2.5: each proposer remembers the highest-numbered proposal it has tried to \
                     issue",
            caught_by: [
                Property::BallotNew,
                Property::OneValueABallot,
                Property::ChosenForEver,
                Property::Agreement,
            ],
        },
        /// A proposer without a value to propose uses the placeholder “empty”.
        ValueInvented = "value_invented" {
            source: "§2.1: only a value that has been proposed may be chosen",
            caught_by: [Property::Validity],
        },
        /// An acceptor that accepts a proposal does not raise its promise to that ballot.
        PromiseNotRaised = "promise_not_raised" {
            source: "§2.2: an acceptor remembers the highest-numbered proposal it has ever accepted",
            caught_by: [Property::ChosenForEver, Property::Agreement],
        },
        /// An acceptor does not store the accepted proposal on disk, and forgets it in a crash.
        AcceptedForgotten = "accepted_forgotten" {
            source: "§2.5: an acceptor records its intended response in stable storage",
            caught_by: [Property::ChosenForEver, Property::Agreement],
        },
        /// A proposer adopts the first value that a promise reports, regardless of its ballot.
        AnyValueAdopted = "any_value_adopted" {
            source: "§2.2, P2c: the value of the highest-numbered proposal among the responses",
            caught_by: [Property::ChosenForEver, Property::Agreement],
        },
    }
}

const ROLES: &[RoleInfo] = &[
    RoleInfo::new(
        "proposer",
        "proposers",
        Tone::Leading,
        "Has a quorum's promises and proposes a value.",
    ),
    RoleInfo::new("preparer", "preparers", Tone::Trying, "A proposer that asks for promises."),
    RoleInfo::new("acceptor", "acceptors", Tone::Following, "Promises and accepts."),
    RoleInfo::new("learner", "learners", Tone::Settled, "Finds out which value is chosen."),
    RoleInfo::new("spare", "spares", Tone::Neutral, "Has no part in the protocol."),
    RoleInfo::new(
        "idle_proposer",
        "idle_proposers",
        Tone::Following,
        "A proposer between its ballots.",
    ),
];

interleave_sim::properties! {
    pub(super) enum Property {
        /// At most one value is chosen, and no two servers learn different values.
        Agreement = "agreement" {
            kind: Always,
            title: "Agreement",
            source: "§2.1",
        },
        /// Only a value from a client, a command or the given state can be accepted and chosen.
        Validity = "validity" {
            kind: Always,
            title: "Validity",
            source: "§2.1",
        },
        /// A server learns a value only if it is really chosen.
        LearnedIsChosen = "learned_is_chosen" {
            kind: Always,
            title: "Learned is chosen",
            source: "§2.1",
        },
        /// If a value is chosen at a ballot, every proposal of a higher ballot has that value.
        ChosenForEver = "chosen_for_ever" {
            kind: Always,
            title: "Chosen for ever",
            source: "§2.2, P2b",
        },
        /// An acceptor accepts nothing from a lower ballot than it has promised, even after a
        /// crash.
        PromiseKept = "promise_kept" {
            kind: Always,
            title: "Promises are kept",
            source: "§2.2, P1a",
        },
        /// A proposer never uses a ballot twice, even after a crash.
        BallotNew = "ballot_new" {
            kind: Always,
            title: "Ballots are new",
            source: "§2.5",
        },
        /// All proposals of one ballot have the same value.
        OneValueABallot = "one_value_a_ballot" {
            kind: Always,
            title: "One value per ballot",
            source: "§2.2, §2.5",
        },
        /// A quorum of the acceptors has accepted a value in one ballot.
        ValueChosen = "value_chosen" {
            kind: Sometimes,
            title: "A value is chosen",
            source: "§2.2",
        },
        /// Some server knows that a value is chosen.
        ValueLearned = "value_learned" {
            kind: Sometimes,
            title: "A value is learned",
            source: "§2.3",
        },
    }
}

interleave_sim::notes! {
    pub(super) enum Note {
        /// A node starts with what is on its stable storage.
        Restored = "restored" {
            importance: Detail,
            text: "promise {0} and round {1} were kept",
            plain: "{node} starts with {2} stored on its disk.",
        },
        /// A proposer begins a ballot (phase 1).
        Prepared = "prepared" {
            importance: Step,
            text: "asks for promises at {0}",
            plain: "{node} starts ballot {0} and asks for promises.",
        },
        /// An acceptor promises to accept nothing below a ballot.
        Promised = "promised" {
            importance: Step,
            text: "will accept nothing below {0}",
            plain: "{node} promises not to accept any ballot lower than {0}.",
        },
        /// An acceptor has promised a higher ballot.
        Refused = "refused" {
            importance: Step,
            text: "{0}: {1} is promised",
            plain: "{node} refuses ballot {0}, because it has promised ballot {1}.",
        },
        /// A quorum has promised, and the proposer proposes its own value.
        ValueFree = "value_free" {
            importance: Turn,
            text: "{2}: proposes {0} for {1}",
            plain: "{node} {3}, so it is free to propose {0}.",
            mark: Leadership,
        },
        /// A proposer must propose a value that was accepted before.
        ValueAdopted = "value_adopted" {
            importance: Turn,
            text: "{0}, accepted at {1}, for {2}",
            plain: "{node} must propose {0}, because that value may have been chosen in ballot \
                    {1}.",
            mark: Leadership,
        },
        /// A quorum has promised, but there is no value to propose.
        NothingToPropose = "nothing_to_propose" {
            importance: Step,
            text: "no value was accepted, and no client has proposed one",
            plain: "{node} has enough promises, but there is no value to propose.",
        },
        /// An acceptor accepts a proposal.
        Accepted = "accepted" {
            importance: Step,
            text: "{0} at {1}",
            plain: "{node} accepts the value {0} in ballot {1}.",
        },
        /// A server learns that a quorum has accepted a value.
        Learned = "learned" {
            importance: Turn,
            text: "{0}: {1} accepted it at {2}",
            plain: "{node} knows that {0} is chosen, because a quorum has accepted it.",
            mark: Decision,
        },
        /// A proposer hears of a higher ballot and will try again later.
        BallotOvertaken = "ballot_overtaken" {
            importance: Step,
            text: "{0} by {1}",
            plain: "{node} hears of the higher ballot {1}, so it will have to try again.",
        },
        /// Too few acceptors have answered in time.
        TimedOut = "timed_out" {
            importance: Step,
            text: "too few answer at {0}",
            plain: "Too few servers have answered {node}, so it tries a higher ballot.",
        },
        /// An answer belongs to an earlier ballot or phase.
        LateAnswerIgnored = "late_answer_ignored" {
            importance: Detail,
            text: "{0} {1}",
            plain: "{node} ignores an answer that comes too late.",
        },
        /// A learner asks for the result.
        Asked = "asked" {
            importance: Step,
            text: "{0} for a proposal",
            plain: "{node} does not know the chosen value, so it asks {0}.",
        },
        /// A client asks a server that is not a proposer.
        RequestRedirected = "request_redirected" {
            importance: Step,
            text: "{0} is sent to {1}",
            plain: "{node} is not a proposer, so it redirects {0} to {1}.",
        },
        /// A client asks a proposer that already has a value.
        RequestWaits = "request_waits" {
            importance: Step,
            text: "{0} waits for the chosen value",
            plain: "{node} is already proposing a value. It will tell {0} which value is chosen.",
        },
        /// A server cannot start the ballot of a command.
        CommandRefused = "command_refused" {
            importance: Turn,
            text: "{0}",
            plain: "{node} cannot propose: {0}.",
        },
        /// An acceptor has promised the same ballot to another proposer.
        BallotTaken = "ballot_taken" {
            importance: Turn,
            text: "{0} is promised to another proposer",
            plain: "{node} refuses a second proposer for ballot {0}, because a ballot may have \
                    only one proposer.",
        },
    }
}

pub(super) const KNOBS: &[Knob] = &[
    Knob {
        param: Param::BACKOFF.name,
        label: "Wait after a refusal",
        stops: &["5ms", "5ms..50ms", "20ms..200ms", "100ms..1s"],
    },
    Knob {
        param: Param::TIMEOUT.name,
        label: "Wait for a quorum",
        stops: &["15ms", "50ms", "200ms", "1s"],
    },
    Knob {
        param: Param::PHASE_2.name,
        label: "Acceptances needed (0: a majority)",
        stops: &["0", "1", "2", "3", "4", "5"],
    },
];
