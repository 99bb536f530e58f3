//! The search, as in the project.

#[path = "../../../crates/analysis/src/explore/model.rs"]
mod model;
#[path = "../../../crates/analysis/src/explore/search.rs"]
mod search;
#[path = "../../../crates/analysis/src/explore/seen.rs"]
mod seen;

pub use model::{Model, Progress};
pub use search::{End, Limits, Search};
