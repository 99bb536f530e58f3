//! The edits of a design, as the page makes them. Like the rest of this layer, they are no public
//! interface.

pub use interleave_design::Kind;
use interleave_scenario::Document;
pub use interleave_scenario::design::{
    EMPTY, Edit, Edited, Item, Outline, PartLine, Subject, Surge,
};

/// Applies an edit to the design of a run, or returns why the result would not be valid.
pub fn apply(document: &Document, lane: usize, edit: &Edit) -> Result<Edited, String> {
    document.with_edit(lane, edit)
}
