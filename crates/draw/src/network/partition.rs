//! A partition: a crack runs between its sides, and no node moves for it. The sides are derived from the
//! cut links, so a partition made link by link looks the same.
//!
//! The crack is straight if a line separates the cards of two sides. Otherwise each point belongs to the
//! nearest node. Where nodes share their area with a picture, either would run through it, so the crack
//! goes around the cards of the smaller sides.

use std::f64::consts::TAU;

use super::layout::Places;
use super::way::point_on;
pub use crate::sides::{Sides, islands, members, separates, sides};
use crate::{Area, Colour, Element, Point};
use interleave_model::types::{NodeId, NodeNames};
use interleave_model::view::Value;

/// Marks an edge on the border of the picture, which has no neighbouring node.
const FRAME: u32 = u32::MAX;
/// The length of a tooth of the crack.
const TOOTH: f64 = 14.0;
/// How far the teeth reach to either side.
const TEETH: [f64; 7] = [-4.0, 5.0, -2.0, 3.0, -6.0, 4.0, -3.0];
/// The opacities of the sides' grey. Colours are for terms and values.
const TINTS: [f64; 3] = [0.07, 0.015, 0.04];
/// The distance of a crack from the card that it goes around.
const FENCE: f64 = 6.0;
/// The size of the page's button on the crack.
const BUTTON: (f64, f64) = (56.0, 30.0);
/// The number of parts into which lines are divided in a search along them.
const SAMPLES: u32 = 32;

/// A point to which the part of the picture around it belongs.
#[derive(Clone, Copy)]
struct Site {
    at: Point,
    side: Option<u32>,
}

/// A corner of a site's region.
#[derive(Clone, Copy)]
struct Corner {
    at: Point,
    /// The index of the site whose region lies beyond the edge that begins here.
    beyond: u32,
}

/// The sides, tinted, and the crack between them. They reach beyond the stage by that part of
/// its size, so that the page can show it from farther away.
pub fn elements(places: &Places, sides: &Sides, beyond: f64) -> Element {
    let mut group = Element::group(Point::default()).class("rifts");
    let sites = sites(places, sides);
    for side in 0..members(sides).len() {
        let mut tint = String::new();
        for own in (0..sites.len()).filter(|own| sites[*own].side == Some(side as u32)) {
            for (place, corner) in region(places, &sites, own, beyond).iter().enumerate() {
                push_point(&mut tint, place == 0, corner.at);
            }
            tint.push('Z');
        }
        group.push(Element::path(tint).fill(Colour::Ink).opacity(TINTS[side % 3]).class("side"));
    }
    let mut path = String::new();
    for [from, to] in cracks(places, sides, beyond) {
        crack(&mut path, from, to);
    }
    group.child(Element::path(path).stroke(Colour::Violated, 2.0).class("rift"))
}

fn has_fences(places: &Places) -> bool {
    places.has_middle() || places.columns.is_some()
}

/// The points among which the picture is divided; none if the crack goes around cards.
fn sites(places: &Places, sides: &Sides) -> Vec<Site> {
    if has_fences(places) {
        return Vec::new();
    }
    if let Some(pair) = mirrored(places, sides) {
        return pair.to_vec();
    }
    let mut sites = Vec::new();
    for (node, &side) in places.names.all().zip(sides) {
        let (card, at) = (places.rect(node), places.centre(node));
        sites.push(Site { at, side });
        // The ends of a wide card are its own, even if the middle of another card is nearer.
        if card.width > card.height && places.grouping.is_none() {
            let end = (card.width - card.height) / 2.0;
            sites.extend([-end, end].map(|x| Site { at: at.moved(x, 0.0), side }));
        }
    }
    sites
}

/// A point on each side of the straight line that keeps furthest from all cards, if there is such a line.
fn mirrored(places: &Places, sides: &Sides) -> Option<[Site; 2]> {
    if places.rows.is_some() || sides.iter().any(|side| !matches!(side, Some(0 | 1))) {
        return None;
    }
    let (mut best, mut widest) = (None, 2.0 * FENCE);
    for nth in 0..2 * SAMPLES {
        let angle = TAU * f64::from(nth) / f64::from(2 * SAMPLES);
        let axis = Point::default().at_angle(angle, 1.0);
        // Along this axis, the first side ends and the second begins.
        let (mut end, mut begin) = (f64::MIN, f64::MAX);
        for (node, side) in places.names.all().zip(sides) {
            let (card, at) = (places.rect(node), places.at(node));
            let middle = at.x * axis.x + at.y * axis.y;
            let half = (card.width * axis.x.abs() + card.height * axis.y.abs()) / 2.0;
            match side {
                Some(0) => end = end.max(middle + half),
                _ => begin = begin.min(middle - half),
            }
        }
        if begin - end > widest {
            let site = |depth, side| Site {
                at: Point::default().at_angle(angle, depth),
                side: Some(side),
            };
            (best, widest) = (Some([site(end, 0), site(begin, 1)]), begin - end);
        }
    }
    best
}

/// The straight pieces of the crack.
#[doc(hidden)]
pub fn cracks(places: &Places, sides: &Sides, beyond: f64) -> Vec<[Point; 2]> {
    if has_fences(places) {
        return fences(places, sides, (FENCE, FENCE));
    }
    let (sites, mut cracks) = (sites(places, sides), Vec::new());
    for (own, site) in sites.iter().enumerate() {
        let region = region(places, &sites, own, beyond);
        for (place, corner) in region.iter().enumerate() {
            let other = sites.get(corner.beyond as usize).and_then(|other| other.side);
            if site.side.zip(other).is_some_and(|(side, other)| side < other) {
                cracks.push([corner.at, region[(place + 1) % region.len()].at]);
            }
        }
    }
    cracks
}

/// A crack around each card that is not on the largest side, at a distance across and down.
fn fences(places: &Places, sides: &Sides, (x, y): (f64, f64)) -> Vec<[Point; 2]> {
    let mut members = members(sides);
    if let Some(largest) = (0..members.len()).rev().max_by_key(|side| members[*side].len()) {
        members.remove(largest);
    }
    let mut cracks = Vec::new();
    for node in members.concat() {
        let Area { at, width, height } = places.rect(node).inset([-x, -y, -x, -y]);
        let (right, below) = (at.moved(width, 0.0), at.moved(0.0, height));
        let across = at.moved(width, height);
        cracks.extend([[at, right], [right, across], [across, below], [below, at]]);
    }
    cracks
}

/// The place on the crack at which a button is furthest from all cards.
#[doc(hidden)]
pub fn button(places: &Places, sides: &Sides) -> Option<Area> {
    let inside = places.area.inset([BUTTON.0, BUTTON.1, BUTTON.0, BUTTON.1].map(|it| it * 0.6));
    let clearance = |at: Point| {
        let distances = places.drawn().map(|node| places.rect(node).nearest(at, 0.0).distance(at));
        // Of the places with enough room, the most central one wins.
        distances.fold(BUTTON.0, f64::min) - at.distance(places.area.middle()) / 100.0
    };
    let mut best: Option<(f64, Point)> = None;
    // On a fence it would cover the card, so it touches that from outside.
    let lines = match has_fences(places) {
        true => fences(places, sides, (BUTTON.0 / 2.0 + FENCE, BUTTON.1 / 2.0 + FENCE)),
        false => cracks(places, sides, 0.0),
    };
    for [from, to] in lines {
        for nth in 0..=SAMPLES {
            let at = inside.nearest(from.towards(to, f64::from(nth) / f64::from(SAMPLES)), 0.0);
            let room = clearance(at);
            if best.is_none_or(|(most, _)| room > most) {
                best = Some((room, at));
            }
        }
    }
    best.map(|(_, at)| Area::around(at, BUTTON.0, BUTTON.1))
}

/// The fraction of a path from a node at which it runs into the crack.
pub(super) fn crossing(
    places: &Places,
    sides: &Sides,
    from: NodeId,
    way: &[Point; 3],
) -> Option<f64> {
    let (own, sites) = (sides[from.index()]?, sites(places, sides));
    let is_beyond = |part: &f64| {
        let at = point_on(way, *part);
        let nearest = sites.iter().min_by(|a, b| a.at.distance(at).total_cmp(&b.at.distance(at)));
        nearest.and_then(|site| site.side).is_some_and(|side| side != own)
    };
    (1..SAMPLES).map(|nth| f64::from(nth) / f64::from(SAMPLES)).find(is_beyond)
}

/// The part of the picture that is nearer to one site than to any other.
fn region(places: &Places, sites: &[Site], own: usize, beyond: f64) -> Vec<Corner> {
    let area = places.area;
    // Beside other pictures, a partition concerns the network alone.
    let (left, top, right, foot) = match places.pictures.is_empty() {
        true => {
            let (w, h) = (places.width, places.height);
            let foot = if places.foot.height > 0.0 { area.bottom() } else { h + h * beyond };
            (-w * beyond, -h * beyond, w + w * beyond, foot)
        }
        false => (area.at.x, area.at.y, area.right(), area.bottom()),
    };
    let frame = [(left, top), (right, top), (right, foot), (left, foot)];
    let corner = |(x, y)| Corner { at: Point::new(x, y), beyond: FRAME };
    let mut region: Vec<Corner> = frame.into_iter().map(corner).collect();
    for (index, other) in sites.iter().enumerate().filter(|(index, _)| *index != own) {
        region = clip(&region, sites[own].at, other.at, index as u32);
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
fn crack(path: &mut String, from: Point, to: Point) {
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
