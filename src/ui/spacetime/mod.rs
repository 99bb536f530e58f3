//! The space-time diagram on the page: a lane for each node, time to the right, messages as arrows.
//! It shows the run, or the log of another system.
//!
//! [`crate::draw::spacetime`] draws it; this folder puts the drawing on a canvas, moves along the
//! time axis and says the same in words.

mod blank;
mod input;
mod live;
mod text;
mod view;

pub use view::SpaceTime;

use crate::diagram::trace::Trace;
use crate::ui::state::store::Store;

/// Gives access to the trace that the page's diagram shows.
fn read<T>(store: &Store, read: impl FnOnce(&mut dyn Trace) -> T) -> T {
    store.read(|run| run.trace(read))
}
