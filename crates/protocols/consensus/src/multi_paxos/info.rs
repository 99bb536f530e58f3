//! The static description of the protocol: parameters, flaws, roles, messages, properties and notes.

use super::{Msg, Timer};
use interleave_blocks::flexible::{PHASE_1, PHASE_2};
use interleave_blocks::sessions::machine::{
    DUPLICATE_REQUEST_SUPPRESSED, REQUEST_PENDING, REQUEST_REDIRECTED, WAITING_REDIRECTED,
};
use interleave_model::types::{MILLISECOND, SECOND};
use interleave_model::view::Tone;
use interleave_sim::info::*;

/// The tables that the rest of the program reads.
pub(super) static INFO: Info = Info {
    id: "multi_paxos",
    title: "Multi-Paxos",
    summary: "Servers agree on one command for each slot of a log, usually with the help of a leader.",
    reference: "Lamport, Paxos Made Simple, ACM SIGACT News 32(4), 2001, §3",
    revision: 4,
    servers: Count { default: 5, min: 1, max: interleave_blocks::quorum::SERVERS_MAX as u32 },
    clients: Count { default: 1, min: 0, max: 8 },
    params: Param::INFOS,
    flaws: Flaw::INFOS,
    roles: ROLES,
    messages: Msg::INFOS,
    timers: Timer::INFOS,
    commands: &[],
    stage: &[
        StagePart::Graph,
        StagePart::Rows(LogWords { place: "slot", settled: "known to be chosen" }),
    ],
    clocks: &[],
    properties: Property::INFOS,
    authority: Some((Note::BecameLeader.id(), Note::SteppedDown.id())),
    notes: Note::INFOS,
};

interleave_sim::params! {
    pub(super) struct Param {
        /// How long a server waits for a leader: each time a random time in this range.
        ELECTION: Range = "election" {
            default: (150 * MILLISECOND, 300 * MILLISECOND),
            bounds: MILLISECOND..=60 * SECOND,
        },
        /// How often a leader sends a heartbeat. It should be well below the election timeout.
        HEARTBEAT: Duration = "heartbeat" {
            default: 50 * MILLISECOND,
            bounds: MILLISECOND..=60 * SECOND,
        },
        /// How many slots the leader may work on at the same time (§3: α).
        WINDOW: Count = "window" { default: 8, bounds: 1..=1024 },
        /// How many missing slots a server gets in one message. If it lacks more than 32, it gets
        /// at least 32.
        BATCH: Count = "batch" { default: 16, bounds: 1..=1024 },
        PHASE_1: Count = PHASE_1,
        PHASE_2: Count = PHASE_2,
        /// Under load, so many requests of users take the place of one slot in the window.
        BUNDLE: Count = "bundle" { default: 32, bounds: 1..=1024 },
    }
}

interleave_sim::flaws! {
    pub(super) enum Flaw {
        /// A new leader skips phase 1: it proposes without asking what was accepted.
        SkipPhase1 = "skip_phase_1" {
            source: "§3: the new leader executes phase 1 for all slots that it does not know",
            caught_by: [
                Property::ChosenStaysChosen,
                Property::Agreement,
                Property::StateMachineSafety,
            ],
        },
        /// A new leader collects promises, but does not propose the values that they report.
        AcceptedValueIgnored = "accepted_value_ignored" {
            source: "§2.2, P2c: the value of the highest-numbered proposal among the responses",
            caught_by: [
                Property::ChosenStaysChosen,
                Property::Agreement,
                Property::StateMachineSafety,
            ],
        },
        /// An acceptor forgets its promise in a crash.
        PromiseForgotten = "promise_forgotten" {
            source: "§2.5: stable storage keeps what the acceptor must remember",
            caught_by: [
                Property::PromisesKept,
                Property::ChosenStaysChosen,
                Property::Agreement,
                Property::StateMachineSafety,
            ],
        },
        /// Half of the servers, rounded down, count as a quorum.
        QuorumTooSmall = "quorum_too_small" {
            source: "§2.2: any two majorities have at least one acceptor in common",
            caught_by: [
                Property::OnlyChosenLearned,
                Property::ChosenStaysChosen,
                Property::Agreement,
                Property::StateMachineSafety,
            ],
        },
        /// A server applies a command as soon as it is chosen, even if an earlier slot is still
        /// open.
        GapSkipped = "gap_skipped" {
            source: "§3: a command can be executed once all commands with lower numbers are known",
            caught_by: [Property::StateMachineSafety],
        },
        /// Servers do not remember finished requests, so a repeated request takes effect again.
        ApplyTwice = "apply_twice" {
            source: "Ongaro and Ousterhout, §8: a serial number already executed is not executed \
                     again",
            caught_by: [Property::ExactlyOnce],
        },
        /// A leader copies a new put into its open proposal of an older put of that key.
        ProposalChanged = "proposal_changed" {
            source: "§2.2: different proposals have different numbers",
            caught_by: [Property::Validity, Property::OneValuePerBallot],
        },
    }
}

const ROLES: &[RoleInfo] = &[
    RoleInfo::new(
        "leader",
        "leaders",
        Tone::Leading,
        "Has finished phase 1 for all future slots, and proposes the clients' commands.",
    ),
    RoleInfo::new(
        "candidate",
        "candidates",
        Tone::Trying,
        "In phase 1: asks acceptors to promise its ballot.",
    ),
    RoleInfo::new(
        "follower",
        "followers",
        Tone::Following,
        "Accepts and learns; becomes a candidate if it hears from no leader.",
    ),
];

interleave_sim::properties! {
    pub(super) enum Property {
        /// At most one command is chosen in each slot.
        Agreement = "agreement" {
            kind: Always,
            title: "Agreement",
            source: "§2.1",
        },
        /// Only a client's command or a no-op is ever accepted.
        Validity = "validity" {
            kind: Always,
            title: "Validity",
            source: "§2.1: only a value that has been proposed may be chosen",
        },
        /// A server learns a command only if a quorum has accepted it in one ballot.
        OnlyChosenLearned = "only_chosen_learned" {
            kind: Always,
            title: "Only chosen commands are learned",
            source: "§2.1",
        },
        /// If a value is chosen in a slot, every proposal of a higher ballot there has that value.
        ChosenStaysChosen = "chosen_stays_chosen" {
            kind: Always,
            title: "Chosen stays chosen",
            source: "§2.2, P2b",
        },
        /// An acceptor accepts nothing from a lower ballot than it has promised, even after a
        /// crash.
        PromisesKept = "promises_kept" {
            kind: Always,
            title: "Promises are kept",
            source: "§2.2, P1a; §2.5",
        },
        /// All proposals of one ballot for one slot are the same.
        OneValuePerBallot = "one_value_per_ballot" {
            kind: Always,
            title: "One command per ballot",
            source: "§2.2: different proposals have different numbers",
        },
        /// Every server applies the same commands, in the order of the slots, without gaps.
        StateMachineSafety = "state_machine_safety" {
            kind: Always,
            title: "State machine safety",
            source: "§3",
        },
        /// Each request of a client takes effect at most once.
        ExactlyOnce = "exactly_once" {
            kind: Always,
            title: "Exactly once",
            source: "Ongaro and Ousterhout, §8",
        },
        /// Some server leads.
        LeaderEstablished = "leader_established" {
            kind: Sometimes,
            title: "A leader is established",
            source: "§3",
        },
        /// A second ballot has a leader as well.
        LeaderReplaced = "leader_replaced" {
            kind: Sometimes,
            title: "A leader is replaced",
            source: "§3",
        },
        /// A quorum has accepted it.
        ValueChosen = "value_chosen" {
            kind: Sometimes,
            title: "A value is chosen",
            source: "§2.2",
        },
        /// A client's request takes effect.
        CommandApplied = "command_applied" {
            kind: Sometimes,
            title: "A command is applied",
            source: "§3",
        },
        /// A command that was accepted in one ballot is proposed again in a higher one.
        ValueCarriedOver = "value_carried_over" {
            kind: Sometimes,
            title: "A value is carried over",
            source: "§2.2, P2c",
        },
        /// A no-op is chosen.
        GapFilled = "gap_filled" {
            kind: Sometimes,
            title: "A gap is filled",
            source: "§3",
        },
    }
}

interleave_sim::notes! {
    pub(super) enum Note {
        /// A server starts with what is on its stable storage.
        Restored = "restored" {
            importance: Detail,
            text: "{0} is promised, the last slot is {1}",
            plain: "{node} starts with the promise and the commands stored on its disk.",
        },
        /// The election timeout has run out, so the server starts phase 1 of a new ballot.
        BecameCandidate = "became_candidate" {
            importance: Step,
            text: "phase 1 of ballot {0} from slot {1} on",
            plain: "{node} has not heard from a leader for too long, so it asks for promises for \
                    ballot {0}.",
        },
        /// A candidate's timeout has run out before it had a quorum of promises.
        ElectionUndecided = "election_undecided" {
            importance: Step,
            text: "too few promises for {1}: {0}",
            plain: "{node} did not get enough promises for ballot {1}, so it tries a higher \
                    ballot.",
        },
        /// An acceptor promises a ballot, and reports what it has accepted.
        Promised = "promised" {
            importance: Step,
            text: "{0} to {1}, accepted slots: {2}",
            plain: "{node} promises {1} not to accept any ballot lower than {0}.",
        },
        /// An acceptor refuses a ballot, because it has promised a higher one.
        Refused = "refused" {
            importance: Step,
            text: "{0} of {1}: {2} is promised",
            plain: "{node} refuses ballot {0} from {1}, because it has promised ballot {2}.",
        },
        /// A promise arrives when the candidate already has enough.
        LatePromiseIgnored = "late_promise_ignored" {
            importance: Detail,
            text: "{0}'s promise: there are enough",
            plain: "The promise from {0} arrives late and is no longer needed.",
        },
        /// A quorum has promised, so phase 1 is done for all slots.
        BecameLeader = "became_leader" {
            importance: Turn,
            text: "leads ballot {0} from slot {2}, promises: {1}",
            plain: "{node} has promises from a quorum, so it leads with ballot {0}.",
            mark: Leadership,
        },
        /// A server learns which server leads its ballot.
        LeaderRecognized = "leader_recognized" {
            importance: Step,
            text: "{0} leads {1}",
            plain: "{node} follows {0}, the leader of ballot {1}.",
        },
        /// A leader or candidate sees a higher ballot, and gives up its own.
        SteppedDown = "stepped_down" {
            importance: Turn,
            text: "no longer {0} of ballot {1}: {2}",
            plain: "{node} hears of the higher ballot {2} and abandons its own ballot.",
        },
        /// An answer belongs to a ballot that the server has given up.
        StaleReplyIgnored = "stale_reply_ignored" {
            importance: Detail,
            text: "{0} answers {1}",
            plain: "{node} ignores an answer from {0}, because it has abandoned ballot {1}.",
        },
        /// The leader proposes a command again that was accepted in an earlier ballot.
        ValueAdopted = "value_adopted" {
            importance: Turn,
            text: "slot {0}: {1}, accepted in {2}",
            plain: "{node} proposes the previously accepted command for slot {0} again, because \
                    that command may have been chosen.",
        },
        /// No command was accepted in a slot before others, so a no-op fills it.
        GapFilled = "gap_filled" {
            importance: Turn,
            text: "slot {0} gets a no-op: later ones are in use",
            plain: "Slot {0} was left empty, so {node} fills it with a no-op, a command that has \
                    no effect.",
        },
        /// A client asks a server that does not lead.
        RequestRedirected = REQUEST_REDIRECTED {
            importance: Step,
            text: "{0} {1}",
            plain: "{node} is not the leader, so {0} has to ask another server.",
        },
        /// The leader proposes a client's request in the next slot.
        RequestProposed = "request_proposed" {
            importance: Step,
            text: "{0} in slot {1}",
            plain: "{node} proposes a client's request in slot {1}.",
        },
        /// The window is full, so a request has to wait.
        RequestQueued = "request_queued" {
            importance: Step,
            text: "{0} waits: {1} slots are open already",
            plain: "{0} has to wait, because {node} is already working on as many slots as the \
                    window allows.",
        },
        /// A client repeats a request that is proposed but not applied yet.
        RequestPending = REQUEST_PENDING {
            importance: Detail,
            text: "request {0} of {1} is in the log already",
            plain: "{node} is already working on this request from {1}, so it does not propose it \
                    again.",
        },
        /// A client repeats a request that has been applied.
        DuplicateRequestSuppressed = DUPLICATE_REQUEST_SUPPRESSED {
            importance: Step,
            text: "{0}",
            plain: "{node} has already executed this request from {1}, so it does not execute it \
                    again.",
        },
        /// A server that no longer leads sends its waiting clients to another server.
        WaitingRedirected = WAITING_REDIRECTED {
            importance: Step,
            text: "{0} asks elsewhere for its request {1}",
            plain: "{node} is no longer the leader, so {0} has to ask another server.",
        },
        /// An acceptor accepts a proposal.
        Accepted = "accepted" {
            importance: Step,
            text: "slot {0}: {1} in {2}",
            plain: "{node} accepts the command for slot {0}.",
        },
        /// An acceptor has not answered in time, so the leader sends the proposal again.
        AcceptRepeated = "accept_repeated" {
            importance: Detail,
            text: "slot {0} to {1}",
            plain: "{1} has not answered, so {node} sends its proposal for slot {0} again.",
        },
        /// A quorum has accepted a proposal: its value is chosen.
        Chosen = "chosen" {
            importance: Turn,
            text: "slot {0}: {1} have accepted it in {2}",
            plain: "A quorum has accepted the command in slot {0}, so the command is chosen.",
            mark: Decision,
        },
        /// A server learns that commands that it has accepted are chosen.
        ChosenLearned = "chosen_learned" {
            importance: Step,
            text: "everything up to slot {0}",
            plain: "{node} learns that all slots up to {0} are chosen.",
        },
        /// A server has missed chosen slots and asks for them.
        CatchingUp = "catching_up" {
            importance: Step,
            text: "asks {0} for slots {1} to {2}",
            plain: "{node} has missed commands, so it asks {0} for them.",
        },
        /// A server receives slots that it has missed.
        CaughtUp = "caught_up" {
            importance: Step,
            text: "slots {0} to {1} are learned",
            plain: "{node} has received the commands that it had missed, up to slot {1}.",
        },
        /// Commands are applied to the state machine, in order.
        Applied = "applied" {
            importance: Detail,
            text: "slots {0} to {1}",
            plain: "{node} executes the chosen commands up to slot {1}.",
        },
    }
}

pub(super) const KNOBS: &[Knob] = &[
    Knob {
        param: Param::ELECTION.name,
        label: "Election timeout",
        stops: &["10ms..30ms", "50ms..100ms", "150ms..300ms", "600ms..1200ms"],
    },
    Knob {
        param: Param::HEARTBEAT.name,
        label: "Time between heartbeats",
        stops: &["10ms", "50ms", "150ms", "400ms"],
    },
    Knob { param: Param::WINDOW.name, label: "Slots open at once", stops: &["1", "2", "4", "8"] },
];
