//! Idempotency keys and the outbox in plain steps.

use super::Timer;
use super::info::{Flaw, Note};
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

/// The rules, grouped by what triggers them.
pub const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When a request to pay arrives",
        source: "Helland 2012; Richardson 2018, §3.3.7",
        on: &[Trigger::Request],
        rules: &[
            Rule::noted(
                "Keep each key as long as its client may try again. For a known key, only repeat \
                 the answer.",
                &[Note::RequestRepeated.id()],
            )
            .flaws(&[Flaw::KeyExpiresEarly.id()]),
            Rule::noted(
                "For a new key, move the money, or decline if there is not enough.",
                &[Note::Paid.id(), Note::Declined.id()],
            ),
            Rule::noted(
                "Store the key and the answer on disk, in the same transaction.",
                &[Note::KeyStored.id()],
            )
            .flaws(&[Flaw::KeyInMemory.id()]),
            Rule::noted(
                "For an order, store the message to Shipping in that transaction too: in the \
                 outbox.",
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
                "Remember which orders are shipped, and do not ship them again.",
                &[Note::MessageRepeated.id()],
            )
            .flaws(&[Flaw::ShippedAgain.id()]),
            Rule::noted("Ship an order that is new.", &[Note::Shipped.id()]),
            Rule::sends("Acknowledge the message in either case.", "Shipped"),
        ],
    },
    RuleGroup {
        when: "When the acknowledgement arrives",
        source: "Richardson 2018, §3.3.7",
        on: &[Trigger::Message("Shipped")],
        rules: &[Rule::always("Remove the message from the outbox.")],
    },
];
