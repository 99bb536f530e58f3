//! The algorithm in plain steps.

use super::Timer;
use super::info::{Flaw, Note};
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

pub(super) const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When a process wants the resource",
        source: "Lamport 1978, rule 1",
        on: &[Trigger::Timer(Timer::Want.id()), Trigger::Command("lock")],
        rules: &[Rule::sends(
            "Stamp a request with your Lamport time. Add the request to your queue, and send it to \
             all other processes.",
            "RequestResource",
        )],
    },
    RuleGroup {
        when: "When a message arrives",
        source: "Lamport 1978, rules 2 and 4",
        on: &[
            Trigger::Message("RequestResource"),
            Trigger::Message("Acknowledge"),
            Trigger::Message("ReleaseResource"),
        ],
        rules: &[
            Rule::always(
                "Handle each message only once. Handle messages from the same process in the order \
                 in which they were sent.",
            )
            .flaws(&[Flaw::Overtaking.id()]),
            Rule::noted(
                "If the message is a request, add it to your queue in timestamp order, and \
                 acknowledge it.",
                &[Note::Queued.id()],
            ),
            Rule::noted(
                "If the message is a release, remove the sender's request from your queue.",
                &[Note::Dequeued.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When a process is first in its own queue",
        source: "Lamport 1978, rule 5",
        on: &[Trigger::Any],
        rules: &[
            Rule::noted(
                "Wait until every other process has sent you a message that has a later timestamp \
                 than your request.",
                &[Note::Awaits.id()],
            )
            .flaws(&[Flaw::AnswersNotAwaited.id()]),
            Rule::noted("Then acquire the resource.", &[Note::Taken.id()]),
        ],
    },
    RuleGroup {
        when: "When a process has finished",
        source: "Lamport 1978, rule 3",
        on: &[Trigger::Timer(Timer::Hold.id()), Trigger::Command("release")],
        rules: &[Rule::sends(
            "Remove your request from the queue, and tell all other processes. Never remove the \
             request while you are still using the resource.",
            "ReleaseResource",
        )
        .flaws(&[Flaw::ReleasedEarly.id()])],
    },
    RuleGroup {
        when: "When messages are not acknowledged in time",
        source: "Lamport 1978, assumption of reliable links",
        on: &[Trigger::Timer(Timer::Again.id())],
        rules: &[Rule::always("Resend each message whose acknowledgement is overdue.")],
    },
    RuleGroup {
        when: "When a process restarts",
        source: "Lamport 1978, rule 2",
        on: &[Trigger::Restart],
        rules: &[Rule::always("Continue with the queue stored on disk.")
            .flaws(&[Flaw::QueueForgotten.id()])],
    },
];
