//! Transactions: isolation between clients, commit across servers, and recovery after crashes.

mod answers;
mod bank_words;
mod endings;
mod numbering;
mod workload;

pub mod mvcc;
#[doc(hidden)]
pub mod sql;
#[doc(hidden)]
pub mod timestamp_ordering;
pub mod atomic_commit;
pub mod saga;
pub mod write_ahead_log;
pub mod idempotence;

// The order of the catalog.
interleave_entry::family!(
    Transactions:
    mvcc::Mvcc,
    sql::Sql,
    timestamp_ordering::TimestampOrdering,
    atomic_commit::AtomicCommit,
    saga::Saga,
    write_ahead_log::WriteAheadLog,
    idempotence::Idempotence,
);
