//! Write-ahead logging and recovery in plain steps.

use super::Timer;
use super::info::{Flaw, Note};
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

/// The rules, grouped by what triggers them.
pub const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When a transaction runs",
        source: "ARIES, §5",
        on: &[Trigger::Any],
        rules: &[
            Rule::noted(
                "Before the transaction begins, lock all the accounts that it will use.",
                &[Note::Begun.id()],
            ),
            Rule::noted(
                "Write a log record for each change, then apply the change to the page in memory.",
                &[Note::ChangeLogged.id()],
            ),
            Rule::noted(
                "If an account has too little money, undo the changes made so far.",
                &[Note::RolledBack.id()],
            ),
            Rule::noted(
                "After the last change, append a commit record.",
                &[Note::CommitLogged.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When a log write completes",
        source: "ARIES, §1.1; DeWitt et al. 1984: group commit",
        on: &[Trigger::Timer(Timer::Log.id())],
        rules: &[
            Rule::noted(
                "Treat the written records as durable. With group commit, these records may \
                 belong to several transactions.",
                &[Note::LogWritten.id()],
            ),
            Rule::noted(
                "Confirm a transfer only when its commit record is on disk.",
                &[Note::Committed.id()],
            )
            .flaws(&[Flaw::AcknowledgedEarly.id()]),
            Rule::noted(
                "If the records include a checkpoint, start the next recovery from that \
                 checkpoint.",
                &[Note::Checkpoint.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When changed pages are written",
        source: "ARIES, §1.1",
        on: &[Trigger::Any],
        rules: &[
            Rule::noted(
                "Hold a page back until the log records for its changes are on disk.",
                &[Note::PageWaits.id()],
            )
            .flaws(&[Flaw::PageBeforeLog.id()]),
            Rule::noted(
                "Write the page, even if its changes are not yet committed. Include the number of \
                 the last log record that changed the page.",
                &[Note::PageWritten.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When the database recovers from a crash",
        source: "ARIES, §6",
        on: &[Trigger::Timer(Timer::Work.id())],
        rules: &[
            Rule::noted(
                "Verify the checksums, and truncate the log at the first damaged record.",
                &[Note::LogVerified.id()],
            )
            .flaws(&[Flaw::NoChecksum.id()]),
            Rule::noted(
                "Analysis: read the log from the checkpoint onwards, and find the transactions \
                 without a commit record.",
                &[Note::Analysed.id()],
            ),
            Rule::noted(
                "Redo: read the log record number that is stored on the page, and skip any change \
                 that the page already includes.",
                &[Note::RedoSkipped.id()],
            )
            .flaws(&[Flaw::PageNumberIgnored.id()]),
            Rule::noted(
                "Redo: reapply all remaining changes, committed or not.",
                &[Note::Redone.id()],
            ),
            Rule::noted(
                "Undo: for transactions that have no commit record, roll back the changes in \
                 reverse order.",
                &[Note::Undone.id()],
            ),
            Rule::noted("Take a checkpoint, and serve clients again.", &[Note::Recovered.id()]),
        ],
    },
    RuleGroup {
        when: "When a change is undone",
        source: "ARIES, §3",
        on: &[Trigger::Timer(Timer::Work.id())],
        rules: &[Rule::noted(
            "Log the undo as well, so that the next recovery repeats the undo.",
            &[Note::UndoLogged.id()],
        )
        .flaws(&[Flaw::UndoNotLogged.id()])],
    },
];
