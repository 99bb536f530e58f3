//! Interleave: a laboratory for distributed systems that runs in a browser tab.
//!
//! A scenario is a short text. [`scenario::parse_full`] reads it, and [`scenario::run::run_lanes`]
//! runs it:
//!
//! ```
//! use interleave::scenario::{parse_full, run::run_lanes};
//!
//! let text = "\
//! interleave 1
//! raft nodes=5
//! at 1s crash leader
//! expect always election_safety
//! until 3s
//! ";
//! let scenario = parse_full(text).expect("the text has no errors");
//! for report in run_lanes(&scenario).expect("the run starts") {
//!     assert!(report.passed(), "{:?}", report.failures());
//! }
//! ```
//!
//! There is a report for each *lane*: a scenario has two if it compares two runs side by side.
//! `full` is in some names only because earlier releases had taken the plain ones.
//!
//! | to | see |
//! |---|---|
//! | step through a run | [`scenario::FullScenario::start`], [`sim::session::Session`] |
//! | write an engine | [`sim::protocol::Protocol`], and the engines in [`protocols`] |
//! | look for bugs | [`fuzz`], [`explore`] |
//! | judge a history of calls | [`check`], [`spec`] |
//! | draw or export a run | [`draw`], [`formats`] |
//!
//! This crate holds the two front ends, and re-exports the library from the crates under `crates`.
//! The library may change in any release; see `docs/reference/compatibility.md`.

#[doc(inline)]
pub use interleave_model::{spec, types, view};

#[cfg(target_arch = "wasm32")]
#[doc(inline)]
pub use interleave_model::on_demand;

#[doc(inline)]
pub use {
    interleave_catalog as protocols, interleave_check as check, interleave_diagram as diagram,
    interleave_draw as draw, interleave_lesson as lesson, interleave_sim as sim,
};

#[doc(inline)]
pub use interleave_sim::{clocks, flaws, messages, notes, params, properties, timers};

#[doc(hidden)]
pub use interleave_sim::keyed_table;

/// The scenario text: its syntax, editing and running it, links, and the library.
pub mod scenario {
    #[doc(inline)]
    pub use interleave_scenario::*;

    // Earlier releases had these modules here.
    #[doc(hidden)]
    pub use interleave_analysis::fuzz::{self, anomalies, bench, shrink};
    #[doc(hidden)]
    pub use interleave_analysis::narration::{captions, commentary, glossary, pacing as narration};
}

#[doc(inline)]
pub use interleave_analysis::{explore, formats, fuzz, narration};

#[doc(hidden)]
pub use interleave_player as player;

mod compat;
pub use compat::*;

mod animation;

mod parallel;

#[cfg(not(target_arch = "wasm32"))]
mod raster;

#[cfg(not(target_arch = "wasm32"))]
mod interrupt;

#[cfg(not(target_arch = "wasm32"))]
mod maelstrom;

mod reference;

mod site;

#[cfg(not(target_arch = "wasm32"))]
pub mod cli;

#[cfg(target_arch = "wasm32")]
#[doc(hidden)]
pub mod ui;
