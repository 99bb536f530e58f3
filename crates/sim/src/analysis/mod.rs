//! What can be read from any run: causes and effects, costs, and events in words.

pub mod explain;
pub mod load_panels;
pub mod navigate;
pub mod request;
pub mod tally;
