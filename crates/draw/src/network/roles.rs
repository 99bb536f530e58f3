//! The key to the letters of roles, for pictures made of [`super::node::form`].

use super::layout::Layout;
use crate::scene::Scene;
use crate::{Area, Colour, Element, Point, text};

const SIZE: f64 = 12.0;
const LINE: f64 = 15.0;

/// Returns the key near the lower right corner, or `None` if it is not needed or has no room.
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
    let corner = Point::new(layout.area.right(), layout.area.bottom());
    let wanted = Area::around(corner, width, lines.len() as f64 * LINE);
    let mut key = Element::group(layout.space().claim(wanted, (layout.width, layout.height))?.at);
    for (place, line) in lines.into_iter().enumerate() {
        let line = Element::text(Point::new(0.0, SIZE + place as f64 * LINE), SIZE, line);
        key.push(line.fill(Colour::Ink2).stroke(Colour::Paper, 3.0));
    }
    Some(key.class("roles"))
}
