//! The isolation levels, what each of them asks of the store, and the rules that flaws remove.

use interleave_model::spec::Consistency;

/// An isolation level.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Level {
    /// Reads see the newest version, committed or not.
    ReadUncommitted,
    /// Every statement sees what was committed when it began.
    ReadCommitted,
    /// Reads lock the rows that they find until the transaction ends.
    RepeatableRead,
    /// Every statement sees what was committed when the first one began.
    Snapshot,
    /// Strict two-phase locking with predicate locks.
    SerializableLocks,
    /// Snapshots, with detection of read-write conflicts.
    SerializableSsi,
}

impl Level {
    /// Every level, the weakest first.
    pub const ALL: [Level; 6] = [
        Level::ReadUncommitted,
        Level::ReadCommitted,
        Level::RepeatableRead,
        Level::Snapshot,
        Level::SerializableLocks,
        Level::SerializableSsi,
    ];

    /// The level of that word.
    pub fn of(word: &str) -> Level {
        let found = Level::ALL.into_iter().find(|level| level.word() == word);
        found.unwrap_or(Level::ReadCommitted)
    }

    /// Its word.
    pub fn word(self) -> &'static str {
        match self {
            Level::ReadUncommitted => "read_uncommitted",
            Level::ReadCommitted => "read_committed",
            Level::RepeatableRead => "repeatable_read",
            Level::Snapshot => "snapshot",
            Level::SerializableLocks => "serializable_locks",
            Level::SerializableSsi => "serializable_ssi",
        }
    }

    /// What it promises. PostgreSQL's read committed, which this one follows, is what Bailis et al.
    /// (2013) call a monotonic atomic view.
    pub fn promise(self) -> Consistency {
        match self {
            Level::ReadUncommitted => Consistency::ReadUncommitted,
            Level::ReadCommitted => Consistency::MonotonicAtomicView,
            Level::RepeatableRead => Consistency::RepeatableRead,
            Level::Snapshot => Consistency::SnapshotIsolation,
            Level::SerializableLocks | Level::SerializableSsi => Consistency::Serializable,
        }
    }

    /// Whether reads take locks.
    pub fn locks_reads(self) -> bool {
        matches!(self, Level::RepeatableRead | Level::SerializableLocks)
    }

    /// Whether a transaction keeps one snapshot from its first statement on.
    pub fn keeps_snapshot(self) -> bool {
        matches!(self, Level::Snapshot | Level::SerializableSsi)
    }
}

/// Which of two transactions that write the same row gives way at levels with snapshots.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Winner {
    /// The second waits for the first, and fails if that one commits.
    FirstUpdater,
    /// No transaction waits; the second one to commit fails.
    FirstCommitter,
}

/// Which transaction fails in a deadlock.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Victim {
    /// The last one that had to wait.
    Last,
    /// The one that began last.
    Youngest,
}

/// The rules of a store.
#[derive(Clone, Debug)]
pub struct Rules {
    /// The isolation level of all transactions.
    pub level: Level,
    /// Which transaction gives way when two write the same row.
    pub winner: Winner,
    /// Which transaction fails in a deadlock.
    pub victim: Victim,
    /// Rules that are left out.
    pub flaws: Flaws,
}

/// Which rules are left out.
#[derive(Clone, Debug, Default)]
pub struct Flaws {
    /// Vacuum removes versions that a snapshot still shows.
    pub vacuum_ignores_snapshots: bool,
    /// A transaction may overwrite a change that was committed after its snapshot.
    pub second_writer_wins: bool,
    /// Read locks are released after the statement.
    pub read_locks_released: bool,
    /// Reads see changes of transactions that may still roll back.
    pub write_locks_released: bool,
    /// Scans lock only the rows that they find.
    pub no_predicate_locks: bool,
    /// A read-write conflict is detected only if the write comes first.
    pub ssi_edge_missing: bool,
    /// Each read before the first write takes a new snapshot.
    pub snapshot_at_first_write: bool,
    /// Reads do not show the transaction's own writes.
    pub own_writes_unseen: bool,
}

impl Rules {
    /// The rules of a level, with nothing left out.
    pub fn of(level: Level) -> Rules {
        let (winner, victim) = (Winner::FirstUpdater, Victim::Last);
        Rules { level, winner, victim, flaws: Flaws::default() }
    }

    /// Whether writers of the same row wait for each other.
    pub fn locks_writes(&self) -> bool {
        !self.level.keeps_snapshot() || self.winner == Winner::FirstUpdater
    }

    /// Whether scans take predicate locks.
    pub fn locks_predicates(&self) -> bool {
        self.level == Level::SerializableLocks && !self.flaws.no_predicate_locks
    }
}
