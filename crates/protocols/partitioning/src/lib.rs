//! Partitioning: which server stores which key.

pub mod consistent_hashing;
pub mod sharding;
pub mod chord;

// The order of the catalog.
interleave_entry::family!(
    Partitioning:
    consistent_hashing::ConsistentHashing,
    sharding::Sharding,
    chord::Chord,
);
