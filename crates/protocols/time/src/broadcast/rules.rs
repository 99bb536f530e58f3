//! The algorithm in plain steps.

use super::Timer;
use super::info::{Flaw, Note};
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

pub(super) const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When a process broadcasts",
        source: "Birman et al. 1991, CBCAST",
        on: &[Trigger::Command("broadcast"), Trigger::Timer(Timer::Say.id())],
        rules: &[Rule::sends(
            "Count the message in your vector, and send both to all others.",
            "Broadcast",
        )],
    },
    RuleGroup {
        when: "When a message arrives",
        source: "Hadzilacos and Toueg 1994; Birman et al. 1991, CBCAST",
        on: &[Trigger::Message("Broadcast"), Trigger::Message("SetOrder")],
        rules: &[
            Rule::sends("Send a receipt.", "Receipt"),
            Rule::noted("Drop it if it is a copy.", &[Note::CopyDropped.id()])
                .flaws(&[Flaw::RepeatedDelivered.id()]),
            Rule::noted(
                "In FIFO, causal and total order, hold it back while an earlier message of its \
                 sender is missing.",
                &[Note::PredecessorMissing.id()],
            ),
            Rule::noted(
                "In causal and total order, also hold it back while a message that its sender had \
                 delivered is missing.",
                &[Note::CauseMissing.id()],
            )
            .flaws(&[Flaw::CausesNotAwaited.id()]),
        ],
    },
    RuleGroup {
        when: "Total order: when a message needs a place",
        source: "Birman et al. 1991, ABCAST",
        on: &[
            Trigger::Message("Broadcast"),
            Trigger::Message("SetOrder"),
            Trigger::Command("broadcast"),
            Trigger::Timer(Timer::Say.id()),
        ],
        rules: &[
            Rule::sends(
                "As the token holder, give it the next place, and tell all others.",
                "SetOrder",
            ),
            Rule::noted(
                "Otherwise keep it until its place is announced, even if it is your own.",
                &[Note::PlaceAwaited.id()],
            )
            .flaws(&[Flaw::OrderNotAwaited.id()]),
        ],
    },
    RuleGroup {
        when: "When a message need not wait any longer",
        source: "Birman et al. 1991, CBCAST",
        on: &[Trigger::Any],
        rules: &[Rule::noted("Deliver it.", &[Note::Delivered.id()])],
    },
    RuleGroup {
        when: "When receipts do not arrive in time",
        source: "Hadzilacos and Toueg 1994, reliable broadcast",
        on: &[Trigger::Timer(Timer::Again.id())],
        rules: &[Rule::always("Look for overdue messages, and send them again.")],
    },
];
