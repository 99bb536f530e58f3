//! The algorithm in plain steps.

use super::Timer;
use super::info::FENCING;
use crate::sim::rules::{Rule, RuleGroup, Trigger};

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
            Rule::noted("Finish a write when both servers have it.", &["write_finished"]),
        ],
    },
    RuleGroup {
        when: "When a copy arrives",
        source: "DRBD User’s Guide, replication",
        on: &[Trigger::Message("Copy")],
        rules: &[
            Rule::sends(
                "Adopt it and confirm it, unless it is older than your own history.",
                "Copied",
            ),
            Rule::noted(
                "If you were outdated and the other server needs you again, become the standby.",
                &["back_in_step"],
            ),
        ],
    },
    RuleGroup {
        when: "When the other server is silent",
        source: FENCING,
        on: &[Trigger::Timer(Timer::Silence.id())],
        rules: &[
            Rule::noted(
                "Do not decide by yourself to continue alone. Without a witness or a power \
                 switch, wait.",
                &["not_alone_yet"],
            )
            .flaws(&["no_arbiter"]),
            Rule::sends("With a witness, ask for its vote.", "Ask"),
            Rule::sends("With a power switch, order it to turn the other server off.", "SwitchOff"),
        ],
    },
    RuleGroup {
        when: "Witness: when a server asks",
        source: "Lamport, Malkhi, Zhou 2009",
        on: &[Trigger::Message("Ask")],
        rules: &[
            Rule::noted("Vote for the first server that asks, once in each epoch.", &["vote"]),
            Rule::sends("Answer which server is active.", "Config"),
        ],
    },
    RuleGroup {
        when: "Witness: when its answer arrives",
        source: "Lamport, Malkhi, Zhou 2009",
        on: &[Trigger::Message("Config")],
        rules: &[
            Rule::noted(
                "If you may go on alone, finish writes without the other server.",
                &["alone"],
            ),
            Rule::noted("If the other server is active, stop writing.", &["gives_way"]),
        ],
    },
    RuleGroup {
        when: "STONITH: when an order or its confirmation arrives",
        source: FENCING,
        on: &[Trigger::Message("SwitchOff"), Trigger::Message("Off")],
        rules: &[
            Rule::noted(
                "As the power switch, turn the other server off, and confirm it.",
                &["switched_off"],
            ),
            Rule::noted("As a server, continue alone only after this confirmation.", &["alone"])
                .flaws(&["order_not_awaited"]),
        ],
    },
    RuleGroup {
        when: "When a server restarts",
        source: "Corosync, votequorum: wait_for_all",
        on: &[Trigger::Restart],
        rules: &[Rule::sends(
            "Treat your files as outdated, and ask the other server first.",
            "Hello",
        )
        .flaws(&["restart_trusted"])],
    },
    RuleGroup {
        when: "When both servers are in touch again",
        source: "DRBD User’s Guide, resynchronization",
        on: &[Trigger::Message("Copied"), Trigger::Message("Config"), Trigger::Message("Hello")],
        rules: &[
            Rule::sends("With a witness, ask it to require both servers again.", "Ask"),
            Rule::noted(
                "If you have all finished writes, be the active server, and need the other one \
                 for each write.",
                &["active"],
            ),
        ],
    },
];
