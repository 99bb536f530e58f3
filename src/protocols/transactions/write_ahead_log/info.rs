//! The static description of the protocol: parameters, flaws, roles, messages, properties and notes.

use crate::protocols::blocks::payments::PAID_ONCE;
use crate::sim::info::Importance::{Detail, Step, Turn};
use crate::sim::info::{
    CommandInfo, Count, FlawInfo, Info, MarkKind, NoteInfo, ParamInfo, ParamKind, PropertyInfo,
    PropertyKind, RoleInfo, StagePart, TimerInfo,
};
use crate::types::{MILLISECOND, SECOND, Time};
use crate::view::Tone;

const fn duration(name: &'static str, default: Time, doc: &'static str) -> ParamInfo {
    let kind = ParamKind::Duration { default, min: MILLISECOND, max: 3_600 * SECOND };
    ParamInfo { name, doc, kind }
}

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
        duration("work", 10 * MILLISECOND, "How long one change takes, and one step of recovery."),
        duration("disk", 20 * MILLISECOND, "How long a write to disk takes."),
        duration("writer", 300 * MILLISECOND, "How often changed pages are written to disk."),
        duration("checkpoint", SECOND, "How often the database takes a checkpoint."),
        ParamInfo {
            name: "group_commit",
            doc: "Whether one write of the log can carry the commit records of several \
                  transactions.",
            kind: ParamKind::Flag { default: true },
        },
        ParamInfo {
            name: "interrupted",
            doc: "What a crash leaves of a write that is in progress.",
            kind: ParamKind::Choice { words: &["random", "nothing", "torn", "everything"] },
        },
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
        RoleInfo {
            id: "database",
            plural: "databases",
            tone: Tone::Leading,
            doc: "Keeps the accounts and performs the transfers.",
        },
        RoleInfo {
            id: "recovering",
            plural: "recovering_databases",
            tone: Tone::Trying,
            doc: "Repairs its accounts after a crash.",
        },
    ],
    messages: &[],
    timers: &[
        TimerInfo { id: "work", doc: "Running transactions and recovery take their next step." },
        TimerInfo { id: "log", doc: "The records that were being written are on disk." },
        TimerInfo { id: "page", doc: "The page that was being written is on disk." },
        TimerInfo { id: "writer", doc: "Changed pages are due to be written." },
        TimerInfo { id: "checkpoint", doc: "A checkpoint is due." },
    ],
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
    PropertyInfo {
        id: "durability",
        title: "Durability",
        statement: "Every transfer that was acknowledged survives every crash.",
        source: "ARIES, §1.1",
        kind: PropertyKind::Always,
    },
    PropertyInfo {
        id: "all_or_nothing",
        title: "All or nothing",
        statement: "When no transaction is running, the balances are the result of complete transfers.",
        source: "ARIES, §1.1",
        kind: PropertyKind::Always,
    },
    PropertyInfo {
        id: "log_first",
        title: "Log first",
        statement: "Every change on a page on disk has its record in the log on disk.",
        source: "ARIES, §1.1: the write-ahead logging protocol",
        kind: PropertyKind::Always,
    },
    PropertyInfo {
        id: "committed",
        title: "Committed",
        statement: "Some transfer commits.",
        source: "ARIES, §1.1",
        kind: PropertyKind::Sometimes,
    },
    PropertyInfo {
        id: "interrupted_recovery",
        title: "Interrupted recovery",
        statement: "A crash interrupts recovery, and a later recovery succeeds.",
        source: "ARIES, §10.3",
        kind: PropertyKind::Sometimes,
    },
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
];
