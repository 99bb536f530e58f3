//! Transactions: isolation between clients, commit across servers, and recovery after crashes.

mod bank_words;

// Each line adds a protocol to the catalog, in this order.
pub mod mvcc;
pub mod atomic_commit;
pub mod saga;
pub mod write_ahead_log;
pub mod idempotence;
