//! What the database does, in plain steps.

use super::info::{Flaw, Note, SOURCE};
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

pub const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When a transaction begins",
        source: SOURCE,
        on: &[Trigger::Any],
        rules: &[Rule::noted("Give it a unique timestamp (TS).", &[Note::Began.id()])],
    },
    RuleGroup {
        when: "When a transaction reads",
        source: SOURCE,
        on: &[Trigger::Any],
        rules: &[
            Rule::noted(
                "Consider the versions whose write timestamp (W) is at most TS. Among them, read \
                 the version with the largest write timestamp.",
                &[Note::VersionRead.id()],
            ),
            Rule::noted(
                "If that version's read timestamp (R) is smaller than TS, raise the read timestamp \
                 to TS.",
                &[Note::VersionRead.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When a transaction writes",
        source: SOURCE,
        on: &[Trigger::Any],
        rules: &[
            Rule::noted(
                "Find the version that the transaction would read. If that version's read \
                 timestamp is greater than TS, abort the transaction.",
                &[Note::WriteTooLate.id()],
            )
            .flaws(&[Flaw::LateWriteAccepted.id()]),
            Rule::noted(
                "Otherwise add a version with both timestamps set to TS. If the transaction \
                 already has its own version, overwrite that version instead.",
                &[Note::VersionWritten.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When a transaction commits",
        source: SOURCE,
        on: &[Trigger::Any],
        rules: &[
            Rule::noted(
                "Wait until all versions that the transaction has read are committed.",
                &[Note::CommitWaits.id()],
            )
            .flaws(&[Flaw::CommitWithoutWaiting.id()]),
            Rule::noted(
                "Mark the transaction's own versions as committed.",
                &[Note::Committed.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When a transaction aborts",
        source: SOURCE,
        on: &[Trigger::Any],
        rules: &[
            Rule::noted("Remove the versions that the transaction wrote.", &[Note::Aborted.id()]),
            Rule::noted(
                "Abort every transaction that has read one of those versions.",
                &[Note::AbortCascades.id()],
            ),
        ],
    },
];
