//! Reading and writing links. The home page starts without this code, which is mostly compression, so
//! the rest of a first visit reaches it only through [`get`].

use super::reader::Reader;
use crate::run::{Player, stored};
use crate::source::{self, OpenError, Opened, Shared};
#[cfg(target_arch = "wasm32")]
use interleave_model::on_demand::{Part, part};
use interleave_scenario::link;

/// The functions.
#[derive(Clone, Copy)]
pub struct Links {
    /// Returns the scenario text in a link.
    pub text_of: fn(&str) -> Option<String>,
    /// Opens a link.
    pub open: fn(&str) -> Result<Opened, OpenError>,
    /// Writes the link to the present moment.
    pub share: fn(&mut Reader) -> Result<Shared, String>,
    /// Writes the branches, which a link does not hold.
    pub store_branches: fn(&Player) -> Vec<String>,
    /// Opens them again.
    pub open_branches: fn(&[String]) -> Option<Opened>,
}

const LINKS: Links = Links {
    text_of: link::text_of,
    open: source::open_fragment,
    share: |run| run.share(true),
    store_branches: Player::stored_branches,
    open_branches: stored::open,
};

/// They are in the file of the controls, which every other page loads at its start.
#[cfg(target_arch = "wasm32")]
pub static PART: Part<Links> = part!(controls as links, Links, LINKS);

/// Returns them, unless they are not loaded.
pub fn get() -> Option<Links> {
    #[cfg(target_arch = "wasm32")]
    return PART.get();
    #[cfg(not(target_arch = "wasm32"))]
    Some(LINKS)
}
