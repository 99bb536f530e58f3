//! Consensus: servers agree on a value, or on a log of commands.

// Each line adds a protocol to the catalog, in this order.
pub mod raft;
pub mod paxos;
pub mod multi_paxos;
pub mod ben_or;
pub mod zab;
pub mod pbft;
