//! The static description of the protocol: parameters, flaws, roles, messages, properties and notes.

use super::Timer;
use super::level::Level;
use crate::sim::info::Importance::{Detail, Step, Turn};
use crate::sim::info::*;
use crate::types::{MILLISECOND, SECOND};
use crate::view::Tone;

/// The tables.
pub const INFO: &Info = &Info {
    id: "mvcc",
    title: "MVCC",
    summary: "A database keeps several versions of each row, so that readers and writers do not wait for \
              each other. The isolation level says what a transaction may see.",
    reference: "Adya 1999; Berenson et al. 1995; Cahill et al. 2008; Ports & Grittner 2012",
    revision: 3,
    servers: Count { default: 1, min: 1, max: 1 },
    clients: Count { default: 2, min: 1, max: 8 },
    params: &[
        ParamInfo::choice("level", Level::WORDS, "The isolation level of all transactions."),
        ParamInfo::choice(
            "winner",
            &["first_updater", "first_committer"],
            "If two transactions with snapshots write the same row: whether the second one \
                  waits for the first, or both continue and the first to commit wins.",
        ),
        ParamInfo::choice(
            "victim",
            &["last", "youngest"],
            "Which transaction fails in a deadlock: the last one that had to wait, or the one that began last.",
        ),
        ParamInfo::duration(
            "deadlock",
            200 * MILLISECOND,
            MILLISECOND..=60 * SECOND,
            "How long a transaction waits before the database looks for a deadlock.",
        ),
        ParamInfo::duration(
            "vacuum",
            SECOND,
            MILLISECOND..=3_600 * SECOND,
            "How often vacuum deletes versions that no transaction can see.",
        ),
    ],
    flaws: &[
        FlawInfo {
            id: "vacuum_ignores_snapshots",
            doc: "Vacuum deletes every version that has been replaced, even if a transaction still needs it.",
            source: "PostgreSQL 15 documentation, §25.1.2: a row version must not be removed while \
                     it is still potentially visible to other transactions",
            caught_by: &["snapshots_kept", "level_kept"],
        },
        FlawInfo {
            id: "second_writer_wins",
            doc: "A transaction with a snapshot may overwrite a change that another one has committed since.",
            source: "Berenson et al. 1995, §4.2: first-committer-wins",
            caught_by: &["level_kept"],
        },
        FlawInfo {
            id: "read_locks_released",
            doc: "Read locks are released after the statement, and not at the end of the transaction.",
            source: "Eswaran et al. 1976: transactions lock in two phases",
            caught_by: &["level_kept"],
        },
        FlawInfo {
            id: "write_locks_released",
            doc: "With locks, a read does not wait until the transaction that has changed the row ends.",
            source: "Bernstein, Hadzilacos & Goodman 1987, §1.2: reading only committed values \
                     avoids cascading aborts",
            caught_by: &["level_kept"],
        },
        FlawInfo {
            id: "no_predicate_locks",
            doc: "With locks, a search locks only the rows that it finds, and not rows that may be \
                  added later.",
            source: "Eswaran et al. 1976: predicate locks",
            caught_by: &["level_kept"],
        },
        FlawInfo {
            id: "ssi_edge_missing",
            doc: "With serializable snapshots, the database overlooks half of the conflicts: those in which \
                  the write comes after the read.",
            source: "Cahill et al. 2008, §3: SIREAD locks",
            caught_by: &["level_kept"],
        },
        FlawInfo {
            id: "snapshot_at_first_write",
            doc: "The snapshot is taken at the first write of a transaction, so earlier reads may show \
                  different moments.",
            source: "Berenson et al. 1995, §4.2: each transaction reads from a snapshot of the \
                     data as of the time it started",
            caught_by: &["level_kept"],
        },
        FlawInfo {
            id: "own_writes_unseen",
            doc: "A transaction does not see its own changes.",
            source: "Adya 1999, chapter 3: a transaction observes its own last update",
            caught_by: &["level_kept"],
        },
        FlawInfo {
            id: "dirty_writes",
            doc: "A transaction keeps no lock after a statement, so another one may overwrite its \
                  uncommitted changes.",
            source: "Berenson et al. 1995, §3: every level must prevent dirty writes (P0)",
            caught_by: &["one_writer", "level_kept"],
        },
    ],
    roles: &[RoleInfo::new(
        "store",
        "stores",
        Tone::Leading,
        "Stores the rows and executes all statements.",
    )],
    messages: &[],
    timers: Timer::INFOS,
    commands: &[CommandInfo {
        id: "vacuum",
        args: &[],
        doc: "Deletes versions that no transaction can see.",
    }],
    stage: &[
        StagePart::Picture("transcript"),
        StagePart::Picture("dependencies"),
        StagePart::Picture("versions"),
        StagePart::Picture("who waits for whom"),
        StagePart::Picture("locks"),
    ],
    clocks: &[],
    properties: PROPERTIES,
    authority: None,
    notes: NOTES,
};

const PROPERTIES: &[PropertyInfo] = &[
    PropertyInfo::always(
        "level_kept",
        "Level kept",
        "Committed transactions show no anomaly that their isolation level forbids.",
        "Adya 1999, chapters 3 and 4",
    ),
    PropertyInfo::always(
        "snapshots_kept",
        "Snapshots kept",
        "Every version that a running transaction can see is kept.",
        "PostgreSQL 15 documentation, §25.1.2",
    ),
    PropertyInfo::always(
        "one_writer",
        "One writer",
        "If writers wait for each other, no row has uncommitted versions of two \
                    transactions.",
        "Berenson et al. 1995, §3: P0, dirty write",
    ),
    PropertyInfo::sometimes(
        "overlap",
        "Overlap",
        "Two transactions that ran at the same time both commit.",
        "Berenson et al. 1995, §2.1",
    ),
];

const NOTES: &[NoteInfo] = &[
    NoteInfo::new(
        "statement_waits",
        Step,
        "A statement has to wait for another transaction.",
        "{0} waits for {1}",
        "{0} has to wait until {1} has ended.",
    ),
    NoteInfo::new(
        "statement_goes_on",
        Detail,
        "A waiting statement continues.",
        "{0} continues",
        "{0} no longer has to wait, and continues.",
    ),
    NoteInfo::new(
        "row_looked_at_again",
        Step,
        "A row has changed since the statement began, so the database reads it again.",
        "{0} rereads {1}, which has changed",
        "{1} has changed while {0} was waiting, so the database reads it again.",
    ),
    NoteInfo::new(
        "deadlock_ended",
        Turn,
        "The database ends a deadlock: one transaction fails.",
        "{0} fails in the deadlock {1}",
        "Transactions were waiting for each other: a deadlock. {0} fails, so that the others can \
         continue.",
    )
    .marked(MarkKind::Leadership),
    NoteInfo::new(
        "update_refused",
        Turn,
        "A transaction fails, because it would overwrite a change that it does not see.",
        "{0} does not see the latest {1}",
        "{0} fails, because {1} has changed since its snapshot was taken.",
    )
    .marked(MarkKind::Leadership),
    NoteInfo::new(
        "dependencies_refused",
        Turn,
        "A transaction fails, because no serial order might explain the results.",
        "{0} would complete {1}",
        "{0} fails, because no order of the transactions could explain all results.",
    )
    .marked(MarkKind::Leadership),
    NoteInfo::new(
        "committed",
        Turn,
        "A transaction has committed.",
        "T{0} of {1} has committed",
        "The transaction of {1} has committed, so its changes are final.",
    )
    .marked(MarkKind::Decision),
    NoteInfo::new(
        "rolled_back",
        Step,
        "A transaction is rolled back.",
        "T{0} of {1} is rolled back",
        "The transaction of {1} is rolled back: none of its changes remain.",
    ),
    NoteInfo::new(
        "vacuumed",
        Step,
        "Vacuum has deleted versions that no transaction can see.",
        "row versions removed: {0}",
        "Vacuum deletes old versions of rows.",
    ),
    NoteInfo::new(
        "session_broken",
        Turn,
        "A statement was lost or given up, so its transaction fails.",
        "a statement of {0} is missing",
        "A request of {0} was lost, so its transaction fails.",
    ),
    NoteInfo::new(
        "snapshot_taken",
        Detail,
        "A transaction takes its snapshot.",
        "T{0} of {1} sees up to commit {2}",
        "The transaction of {1} takes its snapshot. It will not see later commits.",
    ),
    NoteInfo::new(
        "read_newest",
        Detail,
        "A read sees the newest versions.",
        "T{0} of {1} reads the newest versions",
        "{1} reads the newest versions, even if they are not committed.",
    ),
    NoteInfo::new(
        "read_committed",
        Detail,
        "A read sees the latest committed versions.",
        "T{0} of {1} reads what is committed",
        "{1} reads what was committed when this statement began.",
    ),
    NoteInfo::new(
        "read_snapshot",
        Detail,
        "A read sees a snapshot.",
        "T{0} of {1} reads its snapshot",
        "{1} reads from the snapshot of the transaction.",
    ),
    NoteInfo::new(
        "read_own",
        Detail,
        "A read sees a change of its own transaction.",
        "T{0} of {1} reads its own change",
        "{1} reads a change that this transaction has made and not committed.",
    ),
    NoteInfo::new(
        "read_locked",
        Detail,
        "A read locks the rows that it finds.",
        "T{0} of {1} locks what it reads",
        "No other transaction is changing these rows, so {1} locks and reads them.",
    ),
    NoteInfo::new(
        "read_locks_kept",
        Detail,
        "A transaction keeps its read locks.",
        "T{0} of {1} keeps its read locks",
        "{1} keeps the locks on these rows until the transaction ends.",
    ),
    NoteInfo::new(
        "predicate_locked",
        Detail,
        "A search locks its condition.",
        "T{0} of {1} locks its condition",
        "{1} locks the condition of the search, so that no matching row can appear.",
    ),
    NoteInfo::new(
        "version_added",
        Detail,
        "A write adds a version.",
        "T{0} of {1} adds a version",
        "The write of {1} adds a version that is not committed. The old version stays.",
    ),
    NoteInfo::new(
        "write_locked",
        Detail,
        "A transaction keeps its write locks.",
        "T{0} of {1} keeps its write locks",
        "{1} keeps the changed rows locked until the transaction ends.",
    ),
    NoteInfo::new(
        "conflict_recorded",
        Detail,
        "A write replaces what a concurrent transaction has read.",
        "T{0} of {1} has replaced what T{2} read",
        "{1} has replaced a version that T{2} read, so T{2} must come first in any serial order.",
    ),
    NoteInfo::new(
        "versions_kept",
        Detail,
        "Vacuum spares old versions.",
        "a snapshot still sees commit {0}",
        "A running transaction has an old snapshot, so vacuum keeps the versions from that snapshot on.",
    ),
];

/// The parameters beside the stage.
pub const KNOBS: &[Knob] = &[
    Knob { param: "level", label: "Isolation level", stops: &[] },
    Knob { param: "winner", label: "Winner of two writers", stops: &[] },
    Knob {
        param: "vacuum",
        label: "Time between vacuums",
        stops: &["100ms", "300ms", "1s", "10s"],
    },
];
