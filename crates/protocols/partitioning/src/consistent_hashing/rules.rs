//! The store in plain steps: requests, changes of the membership, and keys that move.

use super::Timer;
use super::info::{Flaw, Note};
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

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
                &[Note::Located.id()],
            )
            .flaws(&[Flaw::TokensCollide.id()]),
            Rule::noted(
                "If another server owns the key, send the client there.",
                &[Note::Redirected.id()],
            ),
            Rule::noted(
                "Copy the result to the next servers, and skip places of a server that has a copy.",
                &[Note::Copied.id()],
            )
            .flaws(&[Flaw::CopiesOnOneServer.id()]),
            Rule::noted("Answer when every copy is stored.", &[Note::Acknowledged.id()]),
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
        source: "FAWN (Andersen et al. 2011)",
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
        source: "FAWN (Andersen et al. 2011); Dynamo, §4.7",
        on: &[Trigger::Any],
        rules: &[
            Rule::noted(
                "Give up a server that has missed too many reports.",
                &[Note::GivenUp.id()],
            ),
            Rule::noted(
                "If a server has lost its disk, let the other owners send it all its keys again.",
                &[Note::NewDisk.id()],
            ),
            Rule::noted(
                "When all keys are handed over, make the new servers the owners.",
                &[Note::Settled.id()],
            ),
            Rule::noted(
                "Give the new membership a higher number, and send it to all servers.",
                &[Note::Membership.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When a server learns of a membership",
        source: "Lamport, Malkhi & Zhou 2009; FAWN (Andersen et al. 2011)",
        on: &[Trigger::Any],
        rules: &[
            Rule::noted(
                "Adopt it only if its number is higher than that of your own.",
                &[Note::Adopted.id()],
            )
            .flaws(&[Flaw::AnyMembership.id()]),
            Rule::sends(
                "Send keys to the servers that will hold them, one chunk after the other.",
                "Transfer",
            ),
            Rule::noted(
                "Keep these keys until the manager has made those servers the owners.",
                &[Note::KeysKept.id()],
            )
            .flaws(&[Flaw::DropEarly.id()]),
            Rule::noted("Delete the keys that belong to other servers now.", &[Note::Dropped.id()]),
        ],
    },
];
