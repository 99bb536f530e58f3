//! The static description of the protocol: parameters, notes and rules.

use interleave_model::view::Tone;
use interleave_sim::info::*;
use interleave_sim::rules::{Rule, RuleGroup, Trigger};
use interleave_sql::{Dialect, Level};

const SOURCE: &str = "The manuals of PostgreSQL and MySQL";

pub const INFO: &Info = &Info {
    id: "sql",
    title: "MVCC in SQL",
    summary: "Consoles that answer as PostgreSQL and MySQL do, with the versions and locks behind each wait.",
    reference: SOURCE,
    revision: 2,
    servers: Count { default: 1, min: 1, max: 1 },
    clients: Count { default: 0, min: 0, max: 0 },
    params: Param::INFOS,
    flaws: &[],
    roles: &[RoleInfo::new(
        "store",
        "stores",
        Tone::Leading,
        "Stores the rows and executes all statements.",
    )],
    messages: &[],
    timers: &[],
    commands: &[],
    stage: &[StagePart::Graph],
    clocks: &[],
    properties: Property::INFOS,
    authority: None,
    notes: Note::INFOS,
};

interleave_sim::params! {
    pub(super) struct Param {
        /// The database whose syntax and behaviour the consoles have.
        DATABASE: Choice<Dialect> = "database" {
            "postgres" => Dialect::Postgres,
            "mysql" => Dialect::MySql,
        },
        /// The level of transactions that choose none. The default is read committed in PostgreSQL,
        /// and repeatable read in MySQL.
        LEVEL: Choice<Option<Level>> = "level" {
            "default" => None,
            "read_uncommitted" => Some(Level::ReadUncommitted),
            "read_committed" => Some(Level::ReadCommitted),
            "repeatable_read" => Some(Level::RepeatableRead),
            "serializable" => Some(Level::Serializable),
        },
    }
}

pub const KNOBS: &[Knob] =
    &[Knob { param: Param::LEVEL.name, label: "Isolation level", stops: &[] }];

interleave_sim::properties! {
    pub(super) enum Property {
        /// A statement has to wait for the lock of another transaction.
        Contention = "contention" {
            kind: Sometimes,
            title: "A session waits",
            source: SOURCE,
        },
    }
}

// The database supplies the sentences, because only it knows the rows and locks in them.
interleave_sim::notes! {
    pub(super) enum Note {
        /// A session begins a transaction, or changes its settings.
        Control = "control" {
            importance: Step,
            text: "{0}",
            plain: "{0}.",
        },
        /// A query returns rows.
        Read = "read" {
            importance: Step,
            text: "{0}",
            plain: "{0}.",
        },
        /// A statement changes rows.
        Write = "write" {
            importance: Step,
            text: "{0}",
            plain: "{0}.",
        },
        /// A transaction commits or rolls back.
        End = "end" {
            importance: Step,
            text: "{0}",
            plain: "{0}.",
        },
        /// A statement does not reach the server yet, or not at all.
        NotSent = "not_sent" {
            importance: Step,
            text: "{0}",
            plain: "{0}.",
        },
        /// A statement has to wait for a lock.
        Wait = "wait" {
            importance: Turn,
            text: "{0}",
            plain: "{0}.",
        },
        /// A statement ends after its wait.
        Resume = "resume" {
            importance: Turn,
            text: "{0}",
            plain: "{0}.",
        },
        /// A statement fails.
        Failure = "failure" {
            importance: Turn,
            text: "{0}",
            plain: "{0}.",
            mark: Leadership,
        },
        /// Transactions wait for each other, and one of them is rolled back.
        Deadlock = "deadlock" {
            importance: Turn,
            text: "{0}",
            plain: "{0}.",
            mark: Leadership,
        },
    }
}

pub const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When a session sends a query",
        source: SOURCE,
        on: &[Trigger::Any],
        rules: &[
            Rule::noted(
                "Read from a snapshot. At the repeatable read level and above, keep the first \
                 snapshot for the whole transaction.",
                &[Note::Read.id()],
            ),
            Rule::noted(
                "Lock each row that the query changes, and add a new version of the row. InnoDB \
                 can also lock the gaps between rows.",
                &[Note::Write.id()],
            ),
            Rule::noted(
                "Wait while another transaction has a conflicting lock.",
                &[Note::Wait.id()],
            ),
            Rule::noted(
                "If the waits form a cycle, roll back one transaction.",
                &[Note::Deadlock.id()],
            ),
            Rule::noted(
                "After an error, PostgreSQL aborts the whole transaction, but MySQL aborts only \
                 the statement.",
                &[Note::Failure.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When a transaction ends",
        source: SOURCE,
        on: &[Trigger::Any],
        rules: &[
            Rule::noted("Release its locks.", &[Note::End.id()]),
            Rule::noted(
                "Let the waiting statements continue with the newest versions.",
                &[Note::Resume.id()],
            ),
        ],
    },
];
