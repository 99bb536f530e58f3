//! Changes to a text that keep its comments and layout, and completion.

mod code;
pub mod complete;
#[doc(hidden)]
pub mod design;
pub(super) mod edit;
mod line;
pub mod regions;
pub mod revise;
