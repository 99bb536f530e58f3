//! The key to the letters of roles, for graphs that have no room for a role beside each server.

use super::layout::Layout;
use super::partition;
use crate::draw::scene::Scene;
use crate::draw::{Colour, Element, Point, text};

const SIZE: f64 = 12.0;
const LINE: f64 = 15.0;
/// The distance from the edge of the picture.
const MARGIN: f64 = 8.0;
/// The room around a node for its timers and its name, to the sides and up or down.
const AROUND: (f64, f64) = (30.0, 8.0);

/// Returns the key in a free corner, or `None` if it is not needed or has no room.
pub fn key(scene: &Scene, layout: &Layout) -> Option<Element> {
    if layout.rows.is_some() || layout.columns.is_some() || layout.crowded {
        return None;
    }
    let unnamed = scene.nodes.iter().filter(|it| it.up && layout.terse(it.id));
    let mut lines: Vec<String> = Vec::new();
    for line in unnamed.map(|node| format!("{}: {}", node.view.letter, node.view.role)) {
        if let Err(place) = lines.binary_search(&line) {
            lines.insert(place, line);
        }
    }
    let width = lines.iter().map(|line| text::width(line, SIZE, false)).reduce(f64::max)?;
    let mut key = Element::group(free_corner(scene, layout, width, lines.len() as f64 * LINE)?);
    for (place, line) in lines.into_iter().enumerate() {
        let line = Element::text(Point::new(0.0, SIZE + place as f64 * LINE), SIZE, line);
        key.push(line.fill(Colour::Ink2).stroke(Colour::Paper, 3.0));
    }
    Some(key.class("roles"))
}

/// Returns the top left point of a box in a corner without nodes and without the name of a side.
fn free_corner(scene: &Scene, layout: &Layout, width: f64, height: f64) -> Option<Point> {
    let sides = partition::sides(scene).unwrap_or_default();
    let count = sides.iter().flatten().max().map_or(0, |last| last + 1);
    let names =
        (0..count).filter_map(|side| Some((partition::label_at(layout, &sides, side)?, 0.0)));
    let nodes = layout.names.all().map(|node| (layout.at(node), layout.radius_of(node)));
    let taken: Vec<(Point, f64)> = nodes.chain(names).collect();
    let area = layout.area;
    let (right, bottom) = (area.width - width - MARGIN, area.height - height - MARGIN);
    let corners = [(right, bottom), (MARGIN, bottom), (right, MARGIN), (MARGIN, MARGIN)];
    // In a wide picture, the key to the messages has the last corner.
    let free = if layout.narrow() { 4 } else { 3 };
    corners.into_iter().take(free).map(|(x, y)| area.at.moved(x, y)).find(|corner| {
        let middle = corner.moved(width / 2.0, height / 2.0);
        taken.iter().all(|(at, radius)| {
            (at.x - middle.x).abs() > width / 2.0 + radius + AROUND.0
                || (at.y - middle.y).abs() > height / 2.0 + radius + AROUND.1
        })
    })
}
