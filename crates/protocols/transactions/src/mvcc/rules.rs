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
            Rule::noted("Show it its own changes.", &[Note::ReadOwn.id()])
                .flaws(&[Flaw::OwnWritesUnseen.id()]),
            Rule::noted(
                "At read uncommitted, show the newest version of each row, committed or not.",
                &[Note::ReadNewest.id()],
            ),
            Rule::noted(
                "At read committed, show what was committed when the statement began.",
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
                "At read committed, check a row again if it has changed during a wait.",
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
                "Take the snapshot with the transaction’s first statement.",
                &[Note::SnapshotTaken.id()],
            )
            .flaws(&[Flaw::SnapshotAtFirstWrite.id()]),
            Rule::noted(
                "Show the versions that were committed when the snapshot was taken.",
                &[Note::ReadSnapshot.id()],
            ),
            Rule::noted(
                "Fail a transaction that would overwrite a change which its snapshot does not \
                 show.",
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
                "Keep track of writes that replace what a concurrent transaction has read.",
                &[Note::ConflictRecorded.id()],
            )
            .flaws(&[Flaw::SsiEdgeMissing.id()]),
            Rule::noted(
                "Fail the transaction if two conflicts in a row may be part of a cycle.",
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
                "Wait until the writers of the rows have ended, then lock the rows.",
                &[Note::ReadLocked.id()],
            )
            .flaws(&[Flaw::WriteLocksReleased.id()]),
            Rule::noted(
                "Keep these locks until the transaction ends.",
                &[Note::ReadLocksKept.id()],
            )
            .flaws(&[Flaw::ReadLocksReleased.id()]),
            Rule::noted(
                "At serializable, lock the condition of a search too, so that no matching row can \
                 appear.",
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
                "Let the statement wait until the lock is free.",
                &[Note::StatementWaits.id()],
            ),
            Rule::noted(
                "If transactions wait for each other in a cycle, fail one of them.",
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
                "If it commits, mark all its versions as committed at once, and release its locks.",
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
                "Keep every version from the oldest snapshot in use on, and from the first write of an open transaction.",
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
