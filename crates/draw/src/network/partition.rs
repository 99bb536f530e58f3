//! A partition: each side has its own tint, and a crack runs between them. The sides are derived
//! from the cut links, so a partition made link by link looks the same. Each point belongs to the
//! nearest node, which works in every layout.

use super::layout::Places;
pub use crate::sides::{Sides, islands, members, separates, sides};
use crate::{Colour, Element, Point};
use interleave_model::types::{NodeId, NodeNames};
use interleave_model::view::Value;

/// Marks an edge on the border of the picture, which has no neighbouring node.
const FRAME: u32 = u32::MAX;
/// The length of a tooth of the crack.
const TOOTH: f64 = 14.0;
/// How far the teeth reach to either side.
const TEETH: [f64; 7] = [-4.0, 5.0, -2.0, 3.0, -6.0, 4.0, -3.0];
/// The tints of the sides.
const TINTS: [Colour; 4] = [Colour::Leading, Colour::Trying, Colour::Settled, Colour::Suspect];

/// A corner of a node's region.
#[derive(Clone, Copy)]
struct Corner {
    at: Point,
    /// The node whose region lies beyond the edge that begins here.
    beyond: u32,
}

/// The sides, tinted, and the crack between them. They reach beyond the stage by that part of
/// its size, so that the page can show it from farther away.
pub fn elements(places: &Places, sides: &Sides, beyond: f64) -> Element {
    let mut group = Element::group(Point::default()).class("rifts");
    let mut cracks = String::new();
    for (side, members) in members(sides).into_iter().enumerate() {
        let mut tint = String::new();
        for node in members {
            let region = region(places, node, beyond);
            for (place, corner) in region.iter().enumerate() {
                push_point(&mut tint, place == 0, corner.at);
                let next = region[(place + 1) % region.len()].at;
                let other = sides.get(corner.beyond as usize).copied().flatten();
                if corner.beyond > node.0 && other.is_some_and(|other| other != side as u32) {
                    crack(&mut cracks, corner.at, next);
                }
            }
            tint.push('Z');
        }
        group.push(Element::path(tint).fill(TINTS[side % 4]).opacity(0.09).class("side"));
    }
    group.push(Element::path(cracks).stroke(Colour::Violated, 2.0).class("rift"));
    group
}

/// The part of the picture that is nearer to a node than to any other.
fn region(places: &Places, node: NodeId, beyond: f64) -> Vec<Corner> {
    let area = places.area;
    // Beside other pictures, a partition concerns the network alone.
    let (left, top, right, foot) = match places.pictures.is_empty() {
        true => {
            let (w, h) = (places.width, places.height);
            (-w * beyond, -h * beyond, w + w * beyond, h + h * beyond)
        }
        false => (area.at.x, area.at.y, area.right(), area.bottom()),
    };
    let frame = [(left, top), (right, top), (right, foot), (left, foot)];
    let corner = |(x, y)| Corner { at: Point::new(x, y), beyond: FRAME };
    let mut region: Vec<Corner> = frame.into_iter().map(corner).collect();
    let own = places.centre(node);
    for other in places.names.all().filter(|other| *other != node) {
        region = clip(&region, own, places.centre(other), other.0);
    }
    region
}

/// The part of a region that is nearer to `own` than to `other`.
fn clip(region: &[Corner], own: Point, other: Point, id: u32) -> Vec<Corner> {
    let middle = own.towards(other, 0.5);
    let (nx, ny) = (other.x - own.x, other.y - own.y);
    let beyond = |p: Point| (p.x - middle.x) * nx + (p.y - middle.y) * ny;
    let mut kept = Vec::with_capacity(region.len() + 1);
    for (place, corner) in region.iter().enumerate() {
        let next = region[(place + 1) % region.len()].at;
        let (here, there) = (beyond(corner.at), beyond(next));
        if here <= 0.0 {
            kept.push(*corner);
        }
        if (here <= 0.0) != (there <= 0.0) {
            let at = corner.at.towards(next, here / (here - there));
            kept.push(Corner { at, beyond: if here <= 0.0 { id } else { corner.beyond } });
        }
    }
    kept
}

/// A jagged line.
pub(super) fn crack(path: &mut String, from: Point, to: Point) {
    let length = from.distance(to).max(1.0);
    let (nx, ny) = ((from.y - to.y) / length, (to.x - from.x) / length);
    let teeth = (length / TOOTH).ceil() as u32;
    push_point(path, true, from);
    for tooth in 1..teeth {
        let aside = TEETH[tooth as usize % TEETH.len()];
        let at = from.towards(to, f64::from(tooth) / f64::from(teeth));
        push_point(path, false, at.moved(nx * aside, ny * aside));
    }
    push_point(path, false, to);
}

/// The next point of a path, or the first of its next part.
pub fn push_point(path: &mut String, begins: bool, at: Point) {
    path.push(if begins { 'M' } else { 'L' });
    path.push_str(&at.to_string());
}

/// The sides of a line that the user draws: either a loop around some nodes, or a line that is
/// extended across the stage. `None` if all nodes are on one side.
pub fn split(places: &Places, line: &[Point]) -> Option<Sides> {
    let (first, last) = (*line.first()?, *line.last()?);
    let reach: f64 = line.windows(2).map(|pair| pair[0].distance(pair[1])).sum();
    if reach < 24.0 {
        return None;
    }
    let mut line = line.to_vec();
    if reach > 160.0 && first.distance(last) < reach * 0.2 {
        line.push(first);
    } else {
        // Strokes are shaky at their ends, so each end is extended in the direction of the nearest
        // quarter of the line.
        let quarter = line.len() / 4;
        let (near, far) = (line[quarter.max(1)], line[line.len() - 1 - quarter.max(1)]);
        let on = |from: Point, to: Point| from.towards(to, 20_000.0 / from.distance(to).max(1.0));
        line.insert(0, on(near, first));
        line.push(on(far, last));
    }
    let away = Point::new(-3_000.0, -3_111.0);
    let odd = |node: NodeId| {
        let at = places.at(node);
        let crossings = line.windows(2).filter(|pair| cross(at, away, pair[0], pair[1]));
        crossings.count() % 2 == 1
    };
    let base = odd(NodeId(0));
    let sides: Sides = places.names.all().map(|node| Some(u32::from(odd(node) != base))).collect();
    sides.contains(&Some(1)).then_some(sides)
}

/// Whether two straight lines cross.
fn cross(a: Point, b: Point, c: Point, d: Point) -> bool {
    let left =
        |p: Point, q: Point, r: Point| (q.x - p.x) * (r.y - p.y) - (q.y - p.y) * (r.x - p.x) > 0.0;
    left(a, b, c) != left(a, b, d) && left(c, d, a) != left(c, d, b)
}

/// The nodes of each side in words: `n1 n2`.
pub fn names(names: NodeNames, sides: &Sides) -> Vec<String> {
    members(sides).into_iter().map(|nodes| Value::Nodes(nodes).show(names)).collect()
}
