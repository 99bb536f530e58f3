//! The page's state. [`crate::player`] defines it, and the store connects it to the browser.

pub mod script;
pub mod store;

pub use crate::player::{
    analysis, choices, command, describe, form, panes, query, run as player, scene, seek, shell,
    source, spacetime, stage,
};
