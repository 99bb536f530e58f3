//! Failure and membership: failure detection, leader election, locks and split brain.

pub mod detectors;
pub mod gossip;
pub mod swim;
pub mod election;
pub mod locks;
pub mod split_brain;
pub mod coordination;

// The order of the catalog.
interleave_entry::family!(
    Membership:
    detectors::Detectors,
    gossip::Gossip,
    swim::Swim,
    election::Election,
    locks::Locks,
    split_brain::SplitBrain,
    coordination::Coordination,
);
