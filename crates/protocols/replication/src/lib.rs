//! Replication and consistency.

pub mod primary_replica;
pub mod atomic_register;
pub mod quorum_store;
pub mod crdt;
pub mod multi_leader;

// The order of the catalog.
interleave_entry::family!(
    Replication:
    primary_replica::PrimaryReplica,
    atomic_register::AtomicRegister,
    quorum_store::QuorumStore,
    crdt::Crdt,
    multi_leader::MultiLeader,
);
mod stamps;
