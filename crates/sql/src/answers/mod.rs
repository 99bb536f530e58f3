//! What can be found out by running the same statements in other ways.

mod serial;
mod anomaly;
mod elsewhere;
mod caveats;
mod crossing;
mod orders;

pub use caveats::caveats;
pub use elsewhere::{Ending, Summary, settings};
pub use orders::Search;
