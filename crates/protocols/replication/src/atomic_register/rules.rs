//! The algorithm in plain steps.

use super::Timer;
use super::info::{Flaw, Note};
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

pub(super) const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When a client reads or writes (round 1)",
        source: "Attiya et al. 1995; Lynch and Shvartsman 1997",
        on: &[Trigger::Request],
        rules: &[Rule::sends(
            "First ask all servers for their latest version, even for a write.",
            "Ask",
        )
        .flaws(&[Flaw::VersionNotAsked.id()])],
    },
    RuleGroup {
        when: "When a server asks for the latest version",
        source: "Attiya et al. 1995",
        on: &[Trigger::Message("Ask")],
        rules: &[Rule::sends("Answer with your value and its version.", "Latest")],
    },
    RuleGroup {
        when: "When a majority of servers have answered (round 2)",
        source: "Attiya et al. 1995; Lynch and Shvartsman 1997",
        on: &[Trigger::Message("Latest"), Trigger::Request],
        rules: &[
            Rule::noted(
                "For a write, use the latest version number plus one. If two writes get the same \
                 number, the writers' names decide their order.",
                &[Note::VersionTaken.id()],
            ),
            Rule::noted(
                "For a read, take the latest value, and write it back before you answer.",
                &[Note::WrittenBack.id()],
            )
            .flaws(&[Flaw::NoWriteBack.id()]),
            Rule::sends("Ask all servers to store that value and version.", "Store"),
        ],
    },
    RuleGroup {
        when: "When a version arrives",
        source: "Attiya et al. 1995",
        on: &[Trigger::Message("Store")],
        rules: &[
            Rule::noted("Store it if it is newer than yours.", &[Note::Stored.id()]),
            Rule::sends("Acknowledge the version, whether or not you stored it.", "Stored"),
        ],
    },
    RuleGroup {
        when: "When a majority has acknowledged",
        source: "Attiya et al. 1995",
        on: &[Trigger::Message("Stored")],
        rules: &[Rule::sends("Answer the client.", "Reply")],
    },
    RuleGroup {
        when: "When answers are overdue",
        source: "Attiya et al. 1995, for links that lose messages",
        on: &[Trigger::Timer(Timer::Again.id())],
        rules: &[
            Rule::sends(
                "In round 1, repeat the query to the servers that have not answered.",
                "Ask",
            ),
            Rule::sends(
                "In round 2, resend the version to the servers that have not answered.",
                "Store",
            ),
        ],
    },
];
