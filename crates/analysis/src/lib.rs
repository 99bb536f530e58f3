//! What can be found out about a scenario by running it, and how that is told or exported.
//!
//! The modules are in reading order; each uses only those above it.
//!
//! - `fuzz` generates random scenarios, checks progress, and shrinks counterexamples.
//! - `narration` paces the playback, and has the generated captions and the glossary.
//! - `explore` searches all orders of events within bounds.
//! - `formats` reads and writes the formats of other tools.
//! - `sweep` runs a scenario with several values and seeds.
//! - `resilience` finds the load and the single faults that break a design.
//!
//! The crate uses no threads, workers or DOM. The front ends decide where its work runs.

pub mod fuzz;

pub mod narration;

pub mod explore;

pub mod formats;

pub mod sweep;

pub mod resilience;
