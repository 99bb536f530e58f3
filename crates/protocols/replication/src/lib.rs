//! Replication and consistency.

// Each line adds a protocol to the catalog, in this order.
pub mod primary_replica;
pub mod atomic_register;
pub mod quorum_store;
pub mod crdt;
pub mod multi_leader;
mod stamps;
