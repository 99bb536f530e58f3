//! The algorithm in plain steps.

use super::Timer;
use super::info::{FENCING, Flaw, Note};
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

pub(super) const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "While a server is active",
        source: "DRBD User’s Guide, replication",
        on: &[
            Trigger::Timer(Timer::Write.id()),
            Trigger::Timer(Timer::Beat.id()),
            Trigger::Message("Copied"),
        ],
        rules: &[
            Rule::sends(
                "Send the history to the other server, after each write and at regular intervals.",
                "Copy",
            ),
            Rule::noted("Finish a write when both servers have it.", &[Note::WriteFinished.id()]),
        ],
    },
    RuleGroup {
        when: "When a copy of the history arrives",
        source: "DRBD User’s Guide, replication",
        on: &[Trigger::Message("Copy")],
        rules: &[
            Rule::sends(
                "Adopt and acknowledge the copy, unless it is older than your own history.",
                "Copied",
            ),
            Rule::noted(
                "If your files were outdated, become the standby once the active server has \
                 stopped finishing writes without you.",
                &[Note::BackInStep.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When the other server is silent",
        source: FENCING,
        on: &[Trigger::Timer(Timer::Silence.id())],
        rules: &[
            Rule::noted(
                "Never continue alone without permission. If there is no witness or power switch, \
                 wait.",
                &[Note::NotAloneYet.id()],
            )
            .flaws(&[Flaw::NoArbiter.id()]),
            Rule::sends("If there is a witness, ask for its vote.", "Ask"),
            Rule::sends(
                "If there is a power switch, order it to turn the other server off.",
                "SwitchOff",
            ),
        ],
    },
    RuleGroup {
        when: "Witness: when a server asks for a vote",
        source: "Lamport, Malkhi, Zhou 2009",
        on: &[Trigger::Message("Ask")],
        rules: &[
            Rule::noted(
                "In each epoch, vote only for the first server that asks.",
                &[Note::Vote.id()],
            ),
            Rule::sends("Reply with the name of the active server.", "Config"),
        ],
    },
    RuleGroup {
        when: "Witness: when a server gets the witness’s answer",
        source: "Lamport, Malkhi, Zhou 2009",
        on: &[Trigger::Message("Config")],
        rules: &[
            Rule::noted(
                "If you are allowed to continue alone, finish writes without the other server.",
                &[Note::Alone.id()],
            ),
            Rule::noted("If the other server is active, stop writing.", &[Note::GivesWay.id()]),
        ],
    },
    RuleGroup {
        when: "STONITH: when an order or its confirmation arrives",
        source: FENCING,
        on: &[Trigger::Message("SwitchOff"), Trigger::Message("Off")],
        rules: &[
            Rule::noted(
                "As the power switch, turn off the server that did not send the order. Then \
                 confirm that it is off.",
                &[Note::SwitchedOff.id()],
            ),
            Rule::noted(
                "As a server, continue alone only after this confirmation.",
                &[Note::Alone.id()],
            )
            .flaws(&[Flaw::OrderNotAwaited.id()]),
        ],
    },
    RuleGroup {
        when: "When a server restarts",
        source: "Corosync, votequorum: wait_for_all",
        on: &[Trigger::Restart],
        rules: &[Rule::sends(
            "Treat your files as outdated, and contact the other server first.",
            "Hello",
        )
        .flaws(&[Flaw::RestartTrusted.id()])],
    },
    RuleGroup {
        when: "When the two servers are in contact again",
        source: "DRBD User’s Guide, resynchronization",
        on: &[Trigger::Message("Copied"), Trigger::Message("Config"), Trigger::Message("Hello")],
        rules: &[
            Rule::sends(
                "If there is a witness, ask it to record that both servers must store each write \
                 from now on.",
                "Ask",
            ),
            Rule::noted(
                "If your history contains every finished write, act as the active server. Finish a \
                 new write only after the other server has stored it.",
                &[Note::Active.id()],
            ),
        ],
    },
];
