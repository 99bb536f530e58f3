//! The page's state. [`crate::player`] defines it, and the store connects it to the browser.

pub mod script;
pub mod store;

pub use crate::player::{
    analysis, command, describe, form, panes, query, run as player, scene, seek, shell, source,
    spacetime, stage,
};

/// The actions that the page offers.
pub mod choices {
    pub use crate::player::choices::*;

    #[doc(hidden)]
    #[deprecated = "use `player::suggestions::suggestions`, which also has requests and commands"]
    pub fn suggestions(scene: &super::scene::Scene) -> Vec<Choice> {
        crate::player::suggestions::suggest(scene, Vec::new())
    }
}
