//! What the database does at each isolation level, in plain steps.

use super::Timer;
use super::info::{Flaw, Note};
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

/// The rules, grouped by what triggers them.
pub const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When a transaction reads",
        source: "Adya 1999; PostgreSQL 15 documentation, §13.2.1",
        on: &[Trigger::Any],
        rules: &[
            Rule::noted(
                "Let the transaction see the changes that it has made itself.",
                &[Note::ReadOwn.id()],
            )
            .flaws(&[Flaw::OwnWritesUnseen.id()]),
            Rule::noted(
                "At the level “read uncommitted”, show the newest version of each row, committed \
                 or not.",
                &[Note::ReadNewest.id()],
            ),
            Rule::noted(
                "At the level “read committed”, show the data that was committed before the \
                 statement began.",
                &[Note::ReadCommitted.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When a transaction writes",
        source: "Berenson et al. 1995, §3; PostgreSQL 15 documentation, §13.2.1",
        on: &[Trigger::Any],
        rules: &[
            Rule::noted(
                "Add a version of the row, and keep the old one.",
                &[Note::VersionAdded.id()],
            ),
            Rule::noted(
                "Keep the row locked until the transaction ends.",
                &[Note::WriteLocked.id()],
            )
            .flaws(&[Flaw::DirtyWrites.id()]),
            Rule::noted(
                "At the level “read committed”, recheck a row if it changed while the statement \
                 was waiting.",
                &[Note::RowLookedAtAgain.id()],
            ),
        ],
    },
    RuleGroup {
        when: "With snapshots: when a statement runs",
        source: "Berenson et al. 1995, §4.2",
        on: &[Trigger::Any],
        rules: &[
            Rule::noted(
                "Take the snapshot at the transaction’s first statement.",
                &[Note::SnapshotTaken.id()],
            )
            .flaws(&[Flaw::SnapshotAtFirstWrite.id()]),
            Rule::noted(
                "Show the versions that were committed when the snapshot was taken.",
                &[Note::ReadSnapshot.id()],
            ),
            Rule::noted(
                "Abort a transaction if it tries to overwrite a change that its snapshot does not \
                 include.",
                &[Note::UpdateRefused.id()],
            )
            .flaws(&[Flaw::SecondWriterWins.id()]),
        ],
    },
    RuleGroup {
        when: "Serializable with snapshots: after each statement",
        source: "Cahill et al. 2008; Ports & Grittner 2012, §3",
        on: &[Trigger::Any],
        rules: &[
            Rule::noted(
                "Record a conflict when one transaction replaces data that a concurrent \
                 transaction has read.",
                &[Note::ConflictRecorded.id()],
            )
            .flaws(&[Flaw::SsiEdgeMissing.id()]),
            Rule::noted(
                "Abort the transaction if two such conflicts form a chain that could be part of a \
                 cycle.",
                &[Note::DependenciesRefused.id()],
            ),
        ],
    },
    RuleGroup {
        when: "With read locks: when a transaction reads",
        source: "Eswaran et al. 1976",
        on: &[Trigger::Any],
        rules: &[
            Rule::noted(
                "If other transactions are writing the rows, wait until those transactions end. \
                 Then lock the rows.",
                &[Note::ReadLocked.id()],
            )
            .flaws(&[Flaw::WriteLocksReleased.id()]),
            Rule::noted(
                "Keep these locks until the transaction ends.",
                &[Note::ReadLocksKept.id()],
            )
            .flaws(&[Flaw::ReadLocksReleased.id()]),
            Rule::noted(
                "At the level “serializable”, also lock the search condition, so that no new \
                 matching row can appear.",
                &[Note::PredicateLocked.id()],
            )
            .flaws(&[Flaw::NoPredicateLocks.id()]),
        ],
    },
    RuleGroup {
        when: "When another transaction holds a lock",
        source: "PostgreSQL 15 documentation, §13.3",
        on: &[Trigger::Any],
        rules: &[
            Rule::noted(
                "Make the statement wait until the lock is free.",
                &[Note::StatementWaits.id()],
            ),
            Rule::noted(
                "If transactions wait for each other in a cycle, abort one of them.",
                &[Note::DeadlockEnded.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When a transaction ends",
        source: "PostgreSQL 15 documentation, chapter 13",
        on: &[Trigger::Any],
        rules: &[
            Rule::noted(
                "If the transaction commits, mark all its versions as committed in one step, and \
                 release its locks.",
                &[Note::Committed.id()],
            ),
            Rule::noted(
                "Otherwise delete its versions, and release its locks.",
                &[Note::RolledBack.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When vacuum runs",
        source: "PostgreSQL 15 documentation, §25.1.2",
        on: &[Trigger::Timer(Timer::Vacuum.id()), Trigger::Command("vacuum")],
        rules: &[
            Rule::noted(
                "Find the oldest snapshot in use or the earliest write of an open transaction, \
                 whichever came first. Keep the versions that were current at that time, and all \
                 newer versions.",
                &[Note::VersionsKept.id()],
            )
            .flaws(&[Flaw::VacuumIgnoresSnapshots.id()]),
            Rule::noted("Delete older versions that have been replaced.", &[Note::Vacuumed.id()]),
        ],
    },
    RuleGroup {
        when: "When the database crashes",
        source: "ARIES, §6",
        on: &[Trigger::Crash],
        rules: &[Rule::always("Keep the committed versions. Every open transaction fails.")],
    },
];
