//! The geometry of a path: a quadratic curve, given by its start, its control point and its end.

use crate::{Area, Point, between};

/// Moves a point to the right of the direction from `a` to `b`.
pub(super) fn beside(a: Point, b: Point, at: Point, by: f64) -> Point {
    let share = by / a.distance(b).max(1.0);
    at.moved((a.y - b.y) * share, (b.x - a.x) * share)
}

/// The point at which a ray from inside an area leaves it.
pub(super) fn exit(area: Area, from: Point, towards: Point) -> Point {
    let part = |from: f64, to: f64, low: f64, high: f64| match to - from {
        step if step.abs() < 1e-6 => f64::MAX,
        step => (if step > 0.0 { high } else { low } - from) / step,
    };
    let across = part(from.x, towards.x, area.at.x, area.right());
    let down = part(from.y, towards.y, area.at.y, area.bottom());
    from.towards(towards, between(across.min(down), 0.0, 2.0))
}

/// The point at a fraction of a path, from 0 to 1.
pub fn point_on([a, b, c]: &[Point; 3], part: f64) -> Point {
    let part = between(part, 0.0, 1.0);
    let rest = 1.0 - part;
    let (start, bend, end) = (rest * rest, 2.0 * rest * part, part * part);
    Point::new(start * a.x + bend * b.x + end * c.x, start * a.y + bend * b.y + end * c.y)
}

/// The two parts of a path, before and after a fraction of it.
pub fn split(way: &[Point; 3], part: f64) -> [[Point; 3]; 2] {
    let ([a, b, c], part) = (*way, between(part, 0.0, 1.0));
    let at = point_on(way, part);
    [[a, a.towards(b, part), at], [at, b.towards(c, part), c]]
}

/// A path in SVG syntax.
pub fn path([a, b, c]: &[Point; 3]) -> String {
    format!("M{a}Q{b} {c}")
}

/// The head of an arrow at the end of a path, in SVG syntax.
pub fn arrowhead([_, from, tip]: &[Point; 3]) -> String {
    let base = tip.towards(*from, 9.0 / from.distance(*tip).max(1.0));
    let [left, right] = [-4.0, 4.0].map(|by| beside(*from, *tip, base, by));
    format!("M{tip}L{left}L{right}Z")
}
