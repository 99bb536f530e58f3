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
            "Increment your own entry in your vector, and send the message with the vector to all \
             other processes.",
            "Broadcast",
        )],
    },
    RuleGroup {
        when: "When a message arrives",
        source: "Hadzilacos and Toueg 1994; Birman et al. 1991, CBCAST",
        on: &[Trigger::Message("Broadcast"), Trigger::Message("SetOrder")],
        rules: &[
            Rule::sends("Send a receipt.", "Receipt"),
            Rule::noted("Drop the message if it is a duplicate.", &[Note::CopyDropped.id()])
                .flaws(&[Flaw::RepeatedDelivered.id()]),
            Rule::noted(
                "For FIFO, causal or total order, hold the message back while an earlier message \
                 from the same sender is missing.",
                &[Note::PredecessorMissing.id()],
            ),
            Rule::noted(
                "For causal or total order, also wait for the message's causal predecessors: the \
                 messages that the sender had delivered before sending it.",
                &[Note::CauseMissing.id()],
            )
            .flaws(&[Flaw::CausesNotAwaited.id()]),
        ],
    },
    RuleGroup {
        when: "Total order: when a message needs a position",
        source: "Birman et al. 1991, ABCAST",
        on: &[
            Trigger::Message("Broadcast"),
            Trigger::Message("SetOrder"),
            Trigger::Command("broadcast"),
            Trigger::Timer(Timer::Say.id()),
        ],
        rules: &[
            Rule::sends(
                "If you hold the token, give the message the next position, and tell all other \
                 processes.",
                "SetOrder",
            ),
            Rule::noted(
                "Otherwise hold the message back until its position is announced, even if it is \
                 your own message.",
                &[Note::PlaceAwaited.id()],
            )
            .flaws(&[Flaw::OrderNotAwaited.id()]),
        ],
    },
    RuleGroup {
        when: "When a message no longer has to wait",
        source: "Birman et al. 1991, CBCAST",
        on: &[Trigger::Any],
        rules: &[Rule::noted("Deliver it.", &[Note::Delivered.id()])],
    },
    RuleGroup {
        when: "When receipts do not arrive in time",
        source: "Hadzilacos and Toueg 1994, reliable broadcast",
        on: &[Trigger::Timer(Timer::Again.id())],
        rules: &[Rule::always("Resend each message whose receipt is overdue.")],
    },
];
