//! Consensus: servers agree on a value, or on a log of commands.

pub mod raft;
pub mod paxos;
pub mod multi_paxos;
pub mod ben_or;
pub mod zab;
pub mod pbft;

// The order of the catalog.
interleave_entry::family!(
    Consensus:
    raft::Raft,
    paxos::Paxos,
    multi_paxos::MultiPaxos,
    ben_or::BenOr,
    zab::Zab,
    pbft::Pbft,
);
