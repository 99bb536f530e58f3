//! A saga in plain steps, with an orchestrator and without one.

use super::Timer;
use super::info::{Flaw, Note};
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

/// The rules, grouped by what triggers them.
pub const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When a client’s request arrives",
        source: "Garcia-Molina & Salem 1987, §4",
        on: &[Trigger::Request],
        rules: &[
            Rule::noted("Add the saga to the log, and start its first step.", &[Note::Begun.id()]),
            Rule::sends(
                "For an audit, ask each service how much money it holds. Meanwhile, unfinished \
                 sagas continue to run.",
                "Ask",
            ),
        ],
    },
    RuleGroup {
        when: "When a service is asked to perform a step",
        source: "Garcia-Molina & Salem 1987, §1",
        on: &[Trigger::Message("Do")],
        rules: &[
            Rule::noted(
                "If you have seen the step before, just repeat the answer.",
                &[Note::Repeated.id()],
            ),
            Rule::noted(
                "Refuse if an account has too little money for the step.",
                &[Note::StepRefused.id()],
            ),
            Rule::noted(
                "Otherwise commit the step at once, and keep no locks.",
                &[Note::StepDone.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When a service is asked to undo a step",
        source: "Garcia-Molina & Salem 1987, §1; Richardson 2018, chapter 4",
        on: &[Trigger::Message("Undo")],
        rules: &[
            Rule::noted(
                "If the step never happened, change nothing, and refuse the step if it arrives \
                 later.",
                &[Note::NeverDone.id()],
            )
            .flaws(&[Flaw::UnknownStepUndone.id()]),
            Rule::noted(
                "If the step has already been undone, change nothing.",
                &[Note::AlreadyUndone.id()],
            )
            .flaws(&[Flaw::CompensationRepeated.id()]),
            Rule::noted(
                "Otherwise commit the opposite change: the compensation.",
                &[Note::StepUndone.id()],
            ),
        ],
    },
    RuleGroup {
        when: "Orchestration: when a service answers",
        source: "Garcia-Molina & Salem 1987, §4",
        on: &[Trigger::Message("Done")],
        rules: &[
            Rule::sends("If the service has completed its step, start the next step.", "Do"),
            Rule::sends(
                "If the service has refused or undone its step, undo the previous step.",
                "Undo",
            ),
        ],
    },
    RuleGroup {
        when: "Choreography: when a service has handled its step",
        source: "Richardson 2018, §4.2.1",
        on: &[Trigger::Message("Do"), Trigger::Message("Undo")],
        rules: &[
            Rule::sends("If the step is done, tell the next service to perform its step.", "Do"),
            Rule::sends(
                "If the step is refused or undone, tell the previous service to undo its step.",
                "Undo",
            ),
            Rule::sends(
                "If the chain of services ends here, tell the gateway how the saga has ended.",
                "Finished",
            ),
        ],
    },
    RuleGroup {
        when: "When all steps are done, or all are undone",
        source: "Garcia-Molina & Salem 1987, §1",
        on: &[Trigger::Message("Done"), Trigger::Message("Finished")],
        rules: &[Rule::noted(
            "Log the end of the saga, and answer the client.",
            &[Note::Completed.id(), Note::Compensated.id()],
        )],
    },
    RuleGroup {
        when: "When an answer is overdue",
        source: "Richardson 2018, §4.2.2: transactional messaging",
        on: &[Trigger::Timer(Timer::Retry.id())],
        rules: &[
            Rule::noted(
                "As the orchestrator, give up on a step after the last attempt. The step may have \
                 happened, so undo it too.",
                &[Note::GivesUp.id()],
            ),
            Rule::always("Resend each unanswered message. Never give up on a compensation."),
        ],
    },
    RuleGroup {
        when: "When a server restarts",
        source: "Garcia-Molina & Salem 1987, §4",
        on: &[Trigger::Restart],
        rules: &[Rule::noted(
            "Read the log from disk, and resume each unfinished saga.",
            &[Note::Resumed.id()],
        )
        .flaws(&[Flaw::LogInMemory.id()])],
    },
];
