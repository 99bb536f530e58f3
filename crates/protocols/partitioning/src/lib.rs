//! Partitioning: which server stores which key.

// Each line adds a protocol to the catalog, in this order.
pub mod consistent_hashing;
pub mod sharding;
pub mod chord;
