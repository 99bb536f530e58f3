//! The sides of a partition on the stage: a ground and a heading for each.

use super::layout::Places;
use super::partition::{self, Sides};
use crate::scale::SMALLEST;
use crate::{Colour, Element, text};
use interleave_model::types::{NodeId, NodeNames};

/// The ground of each side, and the cracks between them: see [`partition::elements`].
pub fn grounds(places: &Places, sides: &Sides, beyond: f64) -> Element {
    partition::elements(places, sides, beyond)
}

/// The heading of an island, in the fullest form that fits a width, and its colour.
pub fn heading(members: &[NodeId], names: NodeNames, room: f64) -> Option<(String, Colour)> {
    let (all, own) =
        (names.servers, members.iter().filter(|it| !names.is_client(**it)).count() as u32);
    let colour = if own > 0 { Colour::Ink2 } else { Colour::Violated };
    let forms = match own {
        0 => vec!["cut off".to_string()],
        _ if own == all => return None,
        _ => vec![format!("{own} of {all} servers"), format!("{own} of {all}")],
    };
    let fitting = forms.into_iter().find(|form| text::width(form, SMALLEST + 1.0, true) <= room);
    Some((fitting?, colour))
}
