//! Idempotency keys and the outbox in plain steps.

use super::Timer;
use super::info::{Flaw, Note};
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

/// The rules, grouped by what triggers them.
pub const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When a payment request arrives",
        source: "Helland 2012; Richardson 2018, §3.3.7",
        on: &[Trigger::Request],
        rules: &[
            Rule::noted(
                "Keep each idempotency key for as long as its client may retry. If you have seen \
                 the key before, just repeat your earlier answer.",
                &[Note::RequestRepeated.id()],
            )
            .flaws(&[Flaw::KeyExpiresEarly.id()]),
            Rule::noted(
                "If the key is new, move the money. Decline the payment if there is not enough \
                 money.",
                &[Note::Paid.id(), Note::Declined.id()],
            ),
            Rule::noted(
                "Store the key and the answer on disk, in the same transaction as the payment.",
                &[Note::KeyStored.id()],
            )
            .flaws(&[Flaw::KeyInMemory.id()]),
            Rule::noted(
                "For an order, also put a message for the Shipping service into the outbox, in \
                 the same transaction.",
                &[Note::OutboxStored.id()],
            )
            .flaws(&[Flaw::DualWrite.id()]),
        ],
    },
    RuleGroup {
        when: "At regular intervals, and after a restart",
        source: "Richardson 2018, §3.3.7",
        on: &[Trigger::Timer(Timer::Relay.id()), Trigger::Restart],
        rules: &[Rule::sends("Send every message that is in the outbox.", "Ship")],
    },
    RuleGroup {
        when: "When Shipping hears of an order",
        source: "Richardson 2018, §3.3.6",
        on: &[Trigger::Message("Ship")],
        rules: &[
            Rule::noted(
                "Remember which orders have been shipped, and do not ship them again.",
                &[Note::MessageRepeated.id()],
            )
            .flaws(&[Flaw::ShippedAgain.id()]),
            Rule::noted("If the order is new, ship it.", &[Note::Shipped.id()]),
            Rule::sends("Acknowledge the message, whether or not the order is new.", "Shipped"),
        ],
    },
    RuleGroup {
        when: "When the acknowledgement arrives",
        source: "Richardson 2018, §3.3.7",
        on: &[Trigger::Message("Shipped")],
        rules: &[Rule::always("Remove the message from the outbox.")],
    },
];
