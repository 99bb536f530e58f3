//! What can be found out about a scenario by running it, and how that is told or exported.
//!
//! The modules are in reading order; each uses only those above it.

pub mod fuzz;

pub mod narration;

pub mod explore;

pub mod formats;

pub mod sweep;

pub mod resilience;
