//! The static description of the protocol: parameters, flaws, roles, messages, properties and notes.

use std::ops::RangeInclusive;

use super::Timer;
use crate::protocols::blocks::payments::PAID_ONCE;
use crate::sim::info::Importance::{Detail, Step, Turn};
use crate::sim::info::*;
use crate::types::{MILLISECOND, SECOND, Time};
use crate::view::Tone;

/// The bounds of every length of time.
const TIMES: RangeInclusive<Time> = MILLISECOND..=3_600 * SECOND;

/// The tables.
pub const INFO: &Info = &Info {
    id: "write_ahead_log",
    title: "Write-ahead log",
    summary: "A database writes changes to a log before it writes its pages, so that a crash \
              never leaves half of a transaction behind.",
    reference: "Mohan et al. 1992 (ARIES)",
    revision: 2,
    servers: Count { default: 1, min: 1, max: 1 },
    clients: Count { default: 2, min: 1, max: 8 },
    params: &[
        ParamInfo::duration(
            "work",
            10 * MILLISECOND,
            TIMES,
            "How long one change takes, and one step of recovery.",
        ),
        ParamInfo::duration("disk", 20 * MILLISECOND, TIMES, "How long a write to disk takes."),
        ParamInfo::duration(
            "writer",
            300 * MILLISECOND,
            TIMES,
            "How often changed pages are written to disk.",
        ),
        ParamInfo::duration(
            "checkpoint",
            SECOND,
            TIMES,
            "How often the database takes a checkpoint.",
        ),
        ParamInfo::flag(
            "group_commit",
            true,
            "Whether one write of the log can carry the commit records of several \
                  transactions.",
        ),
        ParamInfo::choice(
            "interrupted",
            &["random", "nothing", "torn", "everything"],
            "What a crash leaves of a write that is in progress.",
        ),
    ],
    flaws: &[
        FlawInfo {
            id: "acknowledged_early",
            doc: "A client is told that its transfer is done before the commit record is on \
                  disk.",
            source: "ARIES, §1.1: a transaction has committed when its records are on stable \
                     storage",
            caught_by: &["durability"],
        },
        FlawInfo {
            id: "page_before_log",
            doc: "A page is written to disk before the log records of its changes.",
            source: "ARIES, §1.1: the write-ahead logging protocol",
            caught_by: &["log_first", "all_or_nothing"],
        },
        FlawInfo {
            id: "no_checksum",
            doc: "After a crash, recovery trusts a log record of which only the first half was \
                  written.",
            source: "PostgreSQL documentation, §30.1: each record of the log has a checksum",
            caught_by: &["all_or_nothing"],
        },
        FlawInfo {
            id: "page_number_ignored",
            doc: "Recovery repeats every change in the log, even if the page already contains it.",
            source: "ARIES, §6.2: a change is redone only if the page's LSN is less than the \
                     record's",
            caught_by: &["all_or_nothing"],
        },
        FlawInfo {
            id: "undo_not_logged",
            doc: "The database undoes a change without writing a log record.",
            source: "ARIES, §3: compensation log records",
            caught_by: &["all_or_nothing", "log_first"],
        },
    ],
    roles: &[
        RoleInfo::new(
            "database",
            "databases",
            Tone::Leading,
            "Keeps the accounts and performs the transfers.",
        ),
        RoleInfo::new(
            "recovering",
            "recovering_databases",
            Tone::Trying,
            "Repairs its accounts after a crash.",
        ),
    ],
    messages: &[],
    timers: Timer::INFOS,
    commands: &[
        CommandInfo { id: "write", args: &[], doc: "Begins to write all changed pages." },
        CommandInfo { id: "checkpoint", args: &[], doc: "Takes a checkpoint." },
    ],
    stage: &[
        StagePart::Picture("accounts"),
        StagePart::Picture("log"),
        StagePart::Graph,
        StagePart::Counts("writes to disk"),
    ],
    clocks: &[],
    properties: PROPERTIES,
    authority: None,
    notes: NOTES,
};

const PROPERTIES: &[PropertyInfo] = &[
    PropertyInfo::always(
        "durability",
        "Durability",
        "Every transfer that was acknowledged survives every crash.",
        "ARIES, §1.1",
    ),
    PropertyInfo::always(
        "all_or_nothing",
        "All or nothing",
        "When no transaction is running, the balances are the result of complete transfers.",
        "ARIES, §1.1",
    ),
    PropertyInfo::always(
        "log_first",
        "Log first",
        "Every change on a page on disk has its record in the log on disk.",
        "ARIES, §1.1: the write-ahead logging protocol",
    ),
    PropertyInfo::sometimes("committed", "Committed", "Some transfer commits.", "ARIES, §1.1"),
    PropertyInfo::sometimes(
        "interrupted_recovery",
        "Interrupted recovery",
        "A crash interrupts recovery, and a later recovery succeeds.",
        "ARIES, §10.3",
    ),
    PAID_ONCE,
];

const NOTES: &[NoteInfo] = &[
    NoteInfo::new(
        "committed",
        Turn,
        "A transfer is safe: its commit record is on disk.",
        "T{0} is committed",
        "The commit record of T{0} is on disk, so the client gets its answer.",
    )
    .marked(MarkKind::Decision),
    NoteInfo::new(
        "rolled_back",
        Step,
        "There is not enough money in an account, so the transaction is rolled back.",
        "T{0} is rolled back",
        "There is not enough money in the account, so the database undoes the changes of T{0}.",
    ),
    NoteInfo::new(
        "page_written",
        Detail,
        "A changed page is on disk.",
        "the page of {0} is on disk",
        "The page of {0} is on disk.",
    ),
    NoteInfo::new(
        "checkpoint",
        Step,
        "A checkpoint is on disk.",
        "recovery begins at record {0} from now on",
        "A checkpoint is on disk. After a crash, recovery reads the log from there.",
    ),
    NoteInfo::new(
        "analysed",
        Turn,
        "Recovery has read the log.",
        "the log ends at record {0}; to be undone: {1}",
        "Recovery has read the log up to record {0}. It now knows which transactions have not committed.",
    )
    .marked(MarkKind::Leadership),
    NoteInfo::new(
        "redone",
        Step,
        "Recovery repeats a change that was not on its page.",
        "repeats record {0}",
        "The page on disk was too old, so recovery repeats the change of record {0}.",
    ),
    NoteInfo::new(
        "undone",
        Step,
        "Recovery undoes a change without a commit record.",
        "undoes a change",
        "The transaction has no commit record, so recovery undoes its last change.",
    ),
    NoteInfo::new(
        "recovered",
        Turn,
        "Recovery is complete.",
        "is recovered",
        "Recovery is complete. The accounts show every committed transfer and no other.",
    )
    .marked(MarkKind::Decision),
    NoteInfo::new("begun", Detail, "A transaction locks its accounts.", "T{0} begins: {1}", "{node} locks the accounts of T{0}."),
    NoteInfo::new("change_logged", Detail, "A change is in the log and on its page, both in memory.", "record {0}: {1}", "{node} describes a change in log record {0}, and makes it in memory."),
    NoteInfo::new("commit_logged", Detail, "A commit record is in the log in memory.", "record {0}: T{1} commits", "T{1} has made all its changes, so {node} appends its commit record to the log."),
    NoteInfo::new("undo_logged", Detail, "The undoing of a change is in the log.", "record {0}: undoes a change of T{1}", "{node} records that it has undone a change of T{1}, so that no recovery undoes it again."),
    NoteInfo::new("log_written", Detail, "Records of the log are on disk.", "the log is on disk up to record {0}", "The log is on disk up to record {0}."),
    NoteInfo::new("page_waits", Detail, "A page waits for its log records.", "the page of {0} waits for record {1}", "Record {1} is not on disk yet, so the page that it has changed must wait."),
    NoteInfo::new("log_verified", Detail, "Recovery has verified the checksums of the log.", "damaged or later records dropped: {0}", "Recovery verifies the checksum of each record, and ends the log before the first damaged one."),
    NoteInfo::new("redo_skipped", Detail, "Recovery skips changes that are on their pages.", "changes already on their pages: {0}", "The record number on a page shows that it already has a change, so recovery skips the change."),
];

/// The parameters beside the stage.
pub const KNOBS: &[Knob] = &[
    Knob {
        param: "disk",
        label: "Time for a write to disk",
        stops: &["5ms", "20ms", "50ms", "100ms", "300ms"],
    },
    Knob { param: "group_commit", label: "Group commit", stops: &[] },
    Knob { param: "interrupted", label: "A crash leaves of a write", stops: &[] },
];
