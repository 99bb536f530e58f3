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
            Rule::noted("Lock all its accounts before it begins.", &[Note::Begun.id()]),
            Rule::noted(
                "Describe each change in a log record, then make it on the page in memory.",
                &[Note::ChangeLogged.id()],
            ),
            Rule::noted(
                "If an account does not hold enough, undo the changes so far.",
                &[Note::RolledBack.id()],
            ),
            Rule::noted(
                "After the last change, append a commit record.",
                &[Note::CommitLogged.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When a write of the log ends",
        source: "ARIES, §1.1; DeWitt et al. 1984: group commit",
        on: &[Trigger::Timer(Timer::Log.id())],
        rules: &[
            Rule::noted(
                "Count its records as durable. With group commit, they may belong to several \
                 transactions.",
                &[Note::LogWritten.id()],
            ),
            Rule::noted(
                "Confirm a transfer only now that its commit record is on disk.",
                &[Note::Committed.id()],
            )
            .flaws(&[Flaw::AcknowledgedEarly.id()]),
            Rule::noted(
                "If it has a checkpoint, let the next recovery begin there.",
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
                "Hold a page back until the log records of its changes are on disk.",
                &[Note::PageWaits.id()],
            )
            .flaws(&[Flaw::PageBeforeLog.id()]),
            Rule::noted(
                "Write the page with the number of its last record, whether that has committed or \
                 not.",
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
                "Verify the checksums, and end the log before the first damaged record.",
                &[Note::LogVerified.id()],
            )
            .flaws(&[Flaw::NoChecksum.id()]),
            Rule::noted(
                "Analysis: read the log from the checkpoint on, and find the transactions without \
                 a commit record.",
                &[Note::Analysed.id()],
            ),
            Rule::noted(
                "Redo: skip a change if the record number on its page shows that the page has it.",
                &[Note::RedoSkipped.id()],
            )
            .flaws(&[Flaw::PageNumberIgnored.id()]),
            Rule::noted("Redo: repeat every other change, committed or not.", &[Note::Redone.id()]),
            Rule::noted(
                "Undo: take back the changes without a commit record, the latest first.",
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
            "Describe that in a log record too, so that the next recovery repeats it.",
            &[Note::UndoLogged.id()],
        )
        .flaws(&[Flaw::UndoNotLogged.id()])],
    },
];
