//! Write-ahead logging and recovery in plain steps.

use super::Timer;
use crate::sim::rules::{Rule, RuleGroup, Trigger};

/// The rules, grouped by what triggers them.
pub const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When a transaction runs",
        source: "ARIES, §5",
        on: &[Trigger::Any],
        rules: &[
            Rule::noted("Lock all its accounts before it begins.", &["begun"]),
            Rule::noted(
                "Describe each change in a log record, then make it on the page in memory.",
                &["change_logged"],
            ),
            Rule::noted(
                "If an account does not hold enough, undo the changes so far.",
                &["rolled_back"],
            ),
            Rule::noted("After the last change, append a commit record.", &["commit_logged"]),
        ],
    },
    RuleGroup {
        when: "When a write of the log ends",
        source: "ARIES, §1.1; DeWitt et al. 1984, §5.2",
        on: &[Trigger::Timer(Timer::Log.id())],
        rules: &[
            Rule::noted(
                "Count its records as durable. With group commit, they may belong to several \
                 transactions.",
                &["log_written"],
            ),
            Rule::noted(
                "Confirm a transfer only now that its commit record is on disk.",
                &["committed"],
            )
            .flaws(&["acknowledged_early"]),
            Rule::noted(
                "If it has a checkpoint, let the next recovery begin there.",
                &["checkpoint"],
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
                &["page_waits"],
            )
            .flaws(&["page_before_log"]),
            Rule::noted(
                "Write the page with the number of its last record, whether that has committed or \
                 not.",
                &["page_written"],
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
                &["log_verified"],
            )
            .flaws(&["no_checksum"]),
            Rule::noted(
                "Analysis: read the log from the checkpoint on, and find the transactions without \
                 a commit record.",
                &["analysed"],
            ),
            Rule::noted(
                "Redo: skip a change if the record number on its page shows that the page has it.",
                &["redo_skipped"],
            )
            .flaws(&["page_number_ignored"]),
            Rule::noted("Redo: repeat every other change, committed or not.", &["redone"]),
            Rule::noted(
                "Undo: take back the changes without a commit record, the latest first.",
                &["undone"],
            ),
            Rule::noted("Take a checkpoint, and serve clients again.", &["recovered"]),
        ],
    },
    RuleGroup {
        when: "When a change is undone",
        source: "ARIES, §3",
        on: &[Trigger::Timer(Timer::Work.id())],
        rules: &[Rule::noted(
            "Describe that in a log record too, so that the next recovery repeats it.",
            &["undo_logged"],
        )
        .flaws(&["undo_not_logged"])],
    },
];
