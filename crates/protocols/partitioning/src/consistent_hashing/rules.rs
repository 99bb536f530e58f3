//! The store in plain steps: requests, changes of the membership, and keys that move.

use super::Timer;
use super::info::{Flaw, Note};
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

/// The rules, grouped by what triggers them.
pub const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When a server handles a request",
        source: "Karger et al. 1997, §4; Dynamo, §4.2 and §4.3",
        on: &[Trigger::Any],
        rules: &[
            Rule::noted(
                "Hash the key to find its owner. On a ring, the owner is the server at the next \
                 position clockwise. All servers break ties in the same way.",
                &[Note::Located.id()],
            )
            .flaws(&[Flaw::TokensCollide.id()]),
            Rule::noted(
                "If another server owns the key, redirect the client to that server.",
                &[Note::Redirected.id()],
            ),
            Rule::noted(
                "Copy the result to the servers at the next positions on the ring. Skip a position \
                 if its server already has a copy.",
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
            Rule::sends(
                "Store a copy only if the sender has the same membership as you.",
                "Stored",
            ),
            Rule::sends(
                "When keys are handed over to you, store them only if the sender has the same \
                 membership as you.",
                "Transferred",
            ),
        ],
    },
    RuleGroup {
        when: "At regular intervals, and when joining or leaving",
        source: "FAWN (Andersen et al. 2011)",
        on: &[
            Trigger::Timer(Timer::Report.id()),
            Trigger::Command("join"),
            Trigger::Command("leave"),
            Trigger::Command("weigh"),
        ],
        rules: &[Rule::sends(
            "Tell the manager whether you want to hold keys, and whether you have finished handing \
             keys over.",
            "Report",
        )],
    },
    RuleGroup {
        when: "When the manager sees a change",
        source: "FAWN (Andersen et al. 2011); Dynamo, §4.7",
        on: &[Trigger::Any],
        rules: &[
            Rule::noted(
                "Remove a server if too many of its reports are missing.",
                &[Note::GivenUp.id()],
            ),
            Rule::noted(
                "If a server has lost its disk, tell the other servers that hold its keys to send \
                 it new copies.",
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
        when: "When a server learns of a new membership",
        source: "Lamport, Malkhi & Zhou 2009; FAWN (Andersen et al. 2011)",
        on: &[Trigger::Any],
        rules: &[
            Rule::noted(
                "Adopt the new membership only if it has a higher number than your current one.",
                &[Note::Adopted.id()],
            )
            .flaws(&[Flaw::AnyMembership.id()]),
            Rule::sends("Send keys to their new servers, one chunk at a time.", "Transfer"),
            Rule::noted(
                "Keep your copies of these keys until the manager has made the new servers the \
                 owners.",
                &[Note::KeysKept.id()],
            )
            .flaws(&[Flaw::DropEarly.id()]),
            Rule::noted("Delete the keys that now belong to other servers.", &[Note::Dropped.id()]),
        ],
    },
];
