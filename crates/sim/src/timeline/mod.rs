//! Runs with a past: seeking, branches, and two runs side by side.

pub(super) mod history;
pub mod memory;
pub mod pair;
pub mod run;
pub mod tree;
