//! Failure and membership: failure detection, leader election, locks and split brain.

// Each line adds a protocol to the catalog, in this order.
pub mod detectors;
pub mod gossip;
pub mod swim;
pub mod election;
pub mod locks;
pub mod split_brain;
pub mod coordination;
