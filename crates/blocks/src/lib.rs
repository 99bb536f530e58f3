//! Building blocks that several protocols share.

pub mod accounts;
pub mod answers;
pub mod ballot;
pub mod channel;
pub mod clocks;
#[doc(hidden)]
pub mod copies;
pub mod deliveries;
#[doc(hidden)]
pub mod faults;
pub mod flexible;
pub mod holdback;
pub mod logs;
pub mod merkle;
pub mod murmur;
pub mod numbered;
#[doc(hidden)]
pub mod outlook;
#[doc(hidden)]
pub mod pacing;
pub mod payments;
#[doc(hidden)]
pub mod phrases;
pub mod placement;
pub mod quorum;
#[doc(hidden)]
pub mod reliable;
pub mod sessions;
pub mod siblings;
pub mod station;
pub mod warnings;

mod compat;
