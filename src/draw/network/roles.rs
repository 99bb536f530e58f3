//! The key to the letters of roles, for graphs that have no room for a role beside each server.

use super::layout::Layout;
use crate::draw::scene::Scene;
use crate::draw::{Colour, Element, Point, text};

const SIZE: f64 = 12.0;
const LINE: f64 = 15.0;
/// The distance from the edge of the picture.
const MARGIN: f64 = 8.0;
/// The room around a node for its timers and its name, to the sides and up or down.
const AROUND: (f64, f64) = (34.0, 14.0);

/// Returns the key in a free corner, or `None` if it is not needed or has no room.
pub fn key(scene: &Scene, layout: &Layout) -> Option<Element> {
    if layout.rows.is_some() || layout.columns.is_some() || layout.crowded {
        return None;
    }
    let unnamed = scene.nodes.iter().filter(|it| it.up && !it.client && layout.terse(it.id));
    let mut lines: Vec<String> = Vec::new();
    for line in unnamed.map(|node| format!("{}: {}", node.view.letter, node.view.role)) {
        if let Err(place) = lines.binary_search(&line) {
            lines.insert(place, line);
        }
    }
    let width = lines.iter().map(|line| text::width(line, SIZE, false)).reduce(f64::max)?;
    let mut key = Element::group(free_corner(layout, width, lines.len() as f64 * LINE)?);
    for (place, line) in lines.into_iter().enumerate() {
        let line = Element::text(Point::new(0.0, SIZE + place as f64 * LINE), SIZE, line);
        key.push(line.fill(Colour::Ink2).stroke(Colour::Paper, 3.0));
    }
    Some(key.class("roles"))
}

/// Returns the top left point of a box in a corner without nodes.
fn free_corner(layout: &Layout, width: f64, height: f64) -> Option<Point> {
    let area = layout.area;
    let (right, bottom) = (area.width - width - MARGIN, area.height - height - MARGIN);
    let corners = [(right, bottom), (MARGIN, bottom), (right, MARGIN)];
    corners.into_iter().map(|(x, y)| area.at.moved(x, y)).find(|corner| {
        let middle = corner.moved(width / 2.0, height / 2.0);
        layout.names.all().all(|node| {
            let (at, radius) = (layout.at(node), layout.radius_of(node));
            (at.x - middle.x).abs() > width / 2.0 + radius + AROUND.0
                || (at.y - middle.y).abs() > height / 2.0 + radius + AROUND.1
        })
    })
}
