//! Building blocks that several protocols share.

pub mod accounts;
pub mod answers;
pub mod ballot;
pub mod channel;
pub mod clocks;
pub(crate) mod copies;
pub mod deliveries;
#[cfg(test)]
pub mod faults;
pub mod flexible;
pub mod holdback;
pub mod logs;
pub mod merkle;
pub mod murmur;
pub mod numbered;
pub mod payments;
pub(crate) mod phrases;
pub mod placement;
pub mod quorum;
pub(crate) mod reliable;
pub mod sessions;
pub mod siblings;
pub mod station;
pub mod warnings;
