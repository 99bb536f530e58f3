//! The store in plain steps: requests, changes of the membership, and keys that move.

use super::Timer;
use crate::sim::rules::{Rule, RuleGroup, Trigger};

/// The rules, grouped by what triggers them.
pub const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When a server performs a request",
        source: "Karger et al. 1997, §4; Dynamo, §4.2 and §4.3",
        on: &[Trigger::Any],
        rules: &[
            Rule::noted(
                "Hash the key to find its owner: on a ring, the next place clockwise. All servers \
                 break ties alike.",
                &["located"],
            )
            .flaws(&["tokens_collide"]),
            Rule::noted("If another server owns the key, send the client there.", &["redirected"]),
            Rule::noted(
                "Copy the result to the next servers, and skip places of a server that has a copy.",
                &["copied"],
            )
            .flaws(&["copies_on_one_server"]),
            Rule::noted("Answer when every copy is stored.", &["acknowledged"]),
        ],
    },
    RuleGroup {
        when: "When keys arrive from another server",
        source: "Lamport, Malkhi & Zhou 2009",
        on: &[Trigger::Message("Replicate"), Trigger::Message("Transfer")],
        rules: &[
            Rule::sends("Store a copy only if the sender has the same membership.", "Stored"),
            Rule::sends(
                "Store keys that are handed over, under the same condition.",
                "Transferred",
            ),
        ],
    },
    RuleGroup {
        when: "At regular intervals, and to join or leave",
        source: "FAWN, §3.4",
        on: &[
            Trigger::Timer(Timer::Report.id()),
            Trigger::Command("join"),
            Trigger::Command("leave"),
            Trigger::Command("weigh"),
        ],
        rules: &[Rule::sends(
            "Tell the manager whether you want keys, and whether you have handed yours over.",
            "Report",
        )],
    },
    RuleGroup {
        when: "When the manager sees a change",
        source: "FAWN, §3.4",
        on: &[Trigger::Any],
        rules: &[
            Rule::noted("Give up a server that has missed too many reports.", &["given_up"]),
            Rule::noted(
                "When all keys are handed over, make the new servers the owners.",
                &["settled"],
            ),
            Rule::noted(
                "Give the new membership a higher number, and send it to all servers.",
                &["membership"],
            ),
        ],
    },
    RuleGroup {
        when: "When a server learns of a membership",
        source: "Lamport, Malkhi & Zhou 2009; FAWN, §3.4",
        on: &[Trigger::Any],
        rules: &[
            Rule::noted(
                "Adopt it only if its number is higher than that of your own.",
                &["adopted"],
            )
            .flaws(&["any_membership"]),
            Rule::sends(
                "Send keys to the servers that will hold them, one chunk after the other.",
                "Transfer",
            ),
            Rule::noted(
                "Keep these keys until the manager has made those servers the owners.",
                &["keys_kept"],
            )
            .flaws(&["drop_early"]),
            Rule::noted("Delete the keys that belong to other servers now.", &["dropped"]),
        ],
    },
];
