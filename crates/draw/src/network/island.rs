//! The islands of a partition: a ground for each, a heading, and a crack between neighbours.

use super::arrange::STRAIT;
use super::layout::Places;
use super::partition::{self, Sides};
use super::way::point_on;
use crate::scale::SMALLEST;
use crate::{Area, Colour, Element, Point, text};
use interleave_model::types::{NodeId, NodeNames};

/// The ground of the islands and the cracks between them, or a tint around the nodes of each side
/// if they do not stand in islands.
pub fn grounds(places: &Places, sides: &Sides, beyond: f64) -> Element {
    if places.islands.is_empty() {
        return partition::elements(places, sides, beyond);
    }
    let mut group = Element::group(Point::default()).class("rifts");
    for island in &places.islands {
        let ground = Element::area(*island).corner(12.0).class("side");
        group.push(ground.fill(Colour::Ground).stroke(Colour::Line, 1.0));
    }
    let mut cracks = String::new();
    for strait in straits(places) {
        let Point { x, y } = strait.middle();
        let (from, to) = match strait.width > strait.height {
            true => (Point::new(strait.at.x, y), Point::new(strait.right(), y)),
            false => (Point::new(x, strait.at.y), Point::new(x, strait.bottom())),
        };
        partition::crack(&mut cracks, from, to);
    }
    group.child(Element::path(cracks).stroke(Colour::Violated, 2.0).class("rift"))
}

/// The gaps between neighbouring islands.
pub(super) fn straits(places: &Places) -> impl Iterator<Item = Area> {
    places.islands.windows(2).map(|pair| match (pair[0], pair[1].at.x > pair[0].at.x) {
        (one, true) => Area { at: Point::new(one.right(), one.at.y), width: STRAIT, ..one },
        (one, false) => Area { at: Point::new(one.at.x, one.bottom()), height: STRAIT, ..one },
    })
}

impl Places {
    /// The fraction of a path at which it runs from one island into the crack, if it does.
    pub(super) fn crossing(&self, way: &[Point; 3]) -> Option<f64> {
        let ashore = |at: &Point| self.islands.iter().any(|island| island.contains(*at));
        let in_crack = |at: Point| straits(self).any(|it| it.grown(-STRAIT / 4.0).contains(at));
        let mut parts = (0..64).map(|nth| f64::from(nth) / 64.0);
        (ashore(&way[0]) && ashore(&way[2]))
            .then(|| parts.find(|it| in_crack(point_on(way, *it))))?
    }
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
