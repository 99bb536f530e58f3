//! The static description of the protocol: parameters, flaws, roles, messages, properties and notes.

use super::{Msg, Timer};
use interleave_blocks::payments::PAID_ONCE;
use interleave_model::types::{MILLISECOND, SECOND};
use interleave_model::view::Tone;
use interleave_sim::info::*;

/// The tables.
pub const INFO: &Info = &Info {
    id: "saga",
    title: "Saga",
    summary: "Several services each commit one step of a transaction, and undo their steps if one \
              fails.",
    reference: "Garcia-Molina & Salem 1987",
    revision: 5,
    servers: Count { default: 4, min: 3, max: 5 },
    clients: Count { default: 1, min: 1, max: 8 },
    params: Param::INFOS,
    flaws: Flaw::INFOS,
    roles: &[
        RoleInfo::new(
            "orchestrator",
            "orchestrators",
            Tone::Leading,
            "Starts sagas, directs their steps, and answers clients.",
        ),
        RoleInfo::new(
            "gateway",
            "gateways",
            Tone::Leading,
            "Starts choreographed sagas and answers clients.",
        ),
        RoleInfo::new("service", "services", Tone::Following, "Performs steps and undoes them."),
    ],
    messages: Msg::INFOS,
    timers: Timer::INFOS,
    commands: &[],
    stage: &[StagePart::Graph, StagePart::Picture("sagas"), StagePart::Picture("accounts")],
    clocks: &[],
    properties: Property::INFOS,
    authority: None,
    notes: Note::INFOS,
};

interleave_sim::params! {
    pub(super) struct Param {
        /// Whether one server directs all steps, or each service tells the next one.
        CHOREOGRAPHED: Choice<bool> = "style" { "orchestrated" => false, "choreographed" => true },
        /// How long to wait for an answer before resending a message.
        TIMEOUT: Duration = "timeout" {
            default: 200 * MILLISECOND,
            bounds: MILLISECOND..=60 * SECOND,
        },
        /// How often the orchestrator tries a step before it undoes the saga.
        ATTEMPTS: Count = "attempts" { default: 5, bounds: 1..=1_000 },
    }
}

interleave_sim::flaws! {
    pub(super) enum Flaw {
        /// A service undoes a step again when the message is repeated.
        CompensationRepeated = "compensation_repeated" {
            source: "Richardson 2018, §3.3.6: a duplicate message must have no effect",
            caught_by: [Property::MoneyConserved],
        },
        /// A service undoes a step that it has never performed.
        UnknownStepUndone = "unknown_step_undone" {
            source: "Garcia-Molina & Salem 1987, §1: a compensation undoes what its transaction \
                     has done",
            caught_by: [Property::MoneyConserved],
        },
        /// The server that starts sagas keeps its log in memory and loses it in a crash.
        LogInMemory = "log_in_memory" {
            source: "Garcia-Molina & Salem 1987, §4: the saga log",
            caught_by: [Property::AllOrCompensated, Property::MoneyConserved],
        },
    }
}

interleave_sim::properties! {
    pub(super) enum Property {
        /// A saga ends with all its steps done or all of them undone, as its client is told.
        AllOrCompensated = "all_or_compensated" {
            kind: Always,
            title: "All or compensated",
            source: "Garcia-Molina & Salem 1987, §1",
        },
        /// When no saga is running, no money and no book is missing.
        MoneyConserved = "money_conserved" {
            kind: Always,
            title: "Money conserved",
            source: "Garcia-Molina & Salem 1987, §1",
        },
        /// Some saga completes.
        Completed = "completed" {
            kind: Sometimes,
            title: "Completed",
            source: "Garcia-Molina & Salem 1987, §1",
        },
        /// All steps of some saga are undone.
        Compensated = "compensated" {
            kind: Sometimes,
            title: "Compensated",
            source: "Garcia-Molina & Salem 1987, §1",
        },
        /// A client sees the changes of an incomplete saga: there is no isolation.
        SeenInBetween = "seen_in_between" {
            kind: Sometimes,
            title: "Incomplete saga seen",
            source: "Garcia-Molina & Salem 1987, §1: other transactions see the effects of a \
                     partial saga",
        },
        PaidOnce = PAID_ONCE,
    }
}

interleave_sim::notes! {
    pub(super) enum Note {
        /// A saga begins.
        Begun = "begun" {
            importance: Step,
            text: "T{0} begins: {1}",
            plain: "{node} writes saga T{0} to its log and starts the first step.",
        },
        /// A service has committed its step.
        StepDone = "step_done" {
            importance: Step,
            text: "step {1} of T{0} is done",
            plain: "{node} commits step {1} of T{0} at once. Every client can see it.",
        },
        /// A service refuses its step.
        StepRefused = "step_refused" {
            importance: Turn,
            text: "step {1} of T{0} is refused",
            plain: "{node} refuses step {1} of T{0}, so the steps before it must be undone.",
            mark: Leadership,
        },
        /// A service undoes its step.
        StepUndone = "step_undone" {
            importance: Step,
            text: "step {1} of T{0} is undone",
            plain: "{node} undoes step {1} of T{0} with a new transaction, the compensation.",
        },
        /// A compensation finds nothing to undo.
        NothingToUndo = "nothing_to_undo" {
            importance: Step,
            text: "step {1} of T{0}: nothing to undo",
            plain: "{node} has nothing to undo: it never performed step {1} of T{0}, or has \
                    already undone it.",
        },
        /// A repeated message is recognized.
        Repeated = "repeated" {
            importance: Detail,
            text: "T{0}: repeated",
            plain: "{node} has already handled this step of T{0}, so it just repeats its answer.",
        },
        /// The orchestrator begins to undo a saga.
        Compensates = "compensates" {
            importance: Turn,
            text: "compensates T{0}",
            plain: "T{0} cannot be completed, so {node} undoes the earlier steps in reverse order.",
            mark: Leadership,
        },
        /// The orchestrator gives up a step without an answer.
        GivesUp = "gives_up" {
            importance: Turn,
            text: "gives up step {1} of T{0}",
            plain: "Step {1} of T{0} was never answered. It may have happened, so it must be \
                    undone as well.",
            mark: Leadership,
        },
        /// A saga has completed.
        Completed = "completed" {
            importance: Turn,
            text: "T{0} is completed",
            plain: "All steps of T{0} are done, and the client gets its answer.",
            mark: Decision,
        },
        /// A saga has been undone.
        Compensated = "compensated" {
            importance: Turn,
            text: "T{0} is compensated",
            plain: "All steps of T{0} are undone, and the client is told that its request was \
                    declined.",
            mark: Decision,
        },
        /// A compensation arrives for a step that has not happened.
        NeverDone = "never_done" {
            importance: Detail,
            text: "step {1} of T{0} never happened",
            plain: "{node} never performed step {1} of T{0}. It will refuse the step if the \
                    request arrives late.",
        },
        /// A compensation arrives again.
        AlreadyUndone = "already_undone" {
            importance: Detail,
            text: "step {1} of T{0} was undone before",
            plain: "{node} has already undone step {1} of T{0}, so it just repeats its answer.",
        },
        /// A server continues its sagas after a crash.
        Resumed = "resumed" {
            importance: Detail,
            text: "unanswered messages on its disk: {0}",
            plain: "{node} finds unfinished sagas on its disk, and resumes them.",
        },
    }
}

/// The parameters beside the stage.
pub const KNOBS: &[Knob] = &[
    Knob { param: Param::CHOREOGRAPHED.name, label: "Style", stops: &[] },
    Knob {
        param: Param::TIMEOUT.name,
        label: "Time between attempts",
        stops: &["50ms", "100ms", "200ms", "500ms", "1s"],
    },
    Knob {
        param: Param::ATTEMPTS.name,
        label: "Attempts for each step",
        stops: &["1", "2", "3", "5", "10"],
    },
];
