//! Leads links from card to card: straight where nothing is in the way, and else on the shortest path
//! around the corners of what is.

use super::graph::Edge;
use crate::{Area, Point, between};
use interleave_model::sort::SortShort;

/// The greatest distance between two links at one side of a card.
const PORTS_APART: f64 = 14.0;
/// The distance that a path prefers to add, instead of a turn.
const TURN: f64 = 12.0;
/// The radius of a turn.
const ROUNDING: f64 = 7.0;

/// The way of a link, from the caller to the callee.
#[derive(Debug)]
pub struct Route {
    pub edge: Edge,
    /// Its start, its corners and its end.
    pub points: Vec<Point>,
    /// The same in SVG syntax.
    pub path: String,
}

impl Route {
    /// The straight leg at a fraction of the way there or back, and the fraction of that leg.
    pub fn leg(&self, is_back: bool, part: f64) -> ([Point; 3], f64) {
        let legs = || self.points.windows(2).map(|leg| (leg[0], leg[1], leg[0].distance(leg[1])));
        let part = between(if is_back { 1.0 - part } else { part }, 0.0, 1.0);
        let mut left = part * legs().map(|(.., length)| length).sum::<f64>();
        let mut found = Default::default();
        for (from, to, length) in legs() {
            found = (from, to, left / length.max(0.01));
            if left <= length {
                break;
            }
            left -= length;
        }
        let (from, to, part): (Point, Point, f64) = found;
        let (from, to, part) = if is_back { (to, from, 1.0 - part) } else { (from, to, part) };
        ([from, from.towards(to, 0.5), to], part)
    }

    /// Whether it passes through an area.
    pub fn meets(&self, area: Area) -> bool {
        self.points.windows(2).any(|leg| passes(leg[0], leg[1], area))
    }
}

/// Whether a straight line passes through an area.
pub fn passes(from: Point, to: Point, area: Area) -> bool {
    let (mut enters, mut leaves) = (0.0, 1.0);
    let axes = [(from.x, to.x, area.at.x, area.right()), (from.y, to.y, area.at.y, area.bottom())];
    for (from, to, low, high) in axes {
        if from.max(to) <= low || from.min(to) >= high {
            return false;
        }
        if from != to {
            let (one, other) = ((low - from) / (to - from), (high - from) / (to - from));
            (enters, leaves) = (one.min(other).max(enters), one.max(other).min(leaves));
        }
    }
    enters < leaves
}

/// What links have to avoid.
pub struct Terrain {
    /// The outline of each card.
    pub obstacles: Vec<Area>,
    /// The area that links do not leave.
    pub bounds: Area,
    /// The distance that they keep from obstacles.
    pub margin: f64,
    /// True if they rather leave a card at its side than at its top or bottom.
    pub is_level: bool,
}

/// The direction in which a link leaves a card.
type Side = (f64, f64);

impl Terrain {
    /// Routes all edges. `middles` are those of the cards without the sheets behind them.
    pub fn routes(&self, edges: &[Edge], middles: &[Point]) -> Vec<Route> {
        let mut search = Search::new(self);
        let route = |(nth, edge): (usize, &Edge)| {
            let side = self.side(edge.from, edge.to);
            let ends = [(edge.from, side), (edge.to, (-side.0, -side.1))].map(|(card, side)| {
                let port = self.port(edges, middles, nth, card, side);
                (port, port.moved(side.0 * self.margin, side.1 * self.margin))
            });
            let points = search.between(ends, [edge.from, edge.to]);
            Route { edge: *edge, path: rounded(&points), points }
        };
        edges.iter().enumerate().map(route).collect()
    }

    /// The side of one card that faces another.
    fn side(&self, from: usize, to: usize) -> Side {
        let (one, other) = (self.obstacles[from], self.obstacles[to]);
        let right = (other.at.x - one.right()).max(one.at.x - other.right());
        let down = (other.at.y - one.bottom()).max(one.at.y - other.bottom());
        let is_sideways = if self.is_level { right > 2.0 || down < right } else { down <= 2.0 };
        match is_sideways {
            true => ((other.middle().x - one.middle().x).signum(), 0.0),
            false => (0.0, (other.middle().y - one.middle().y).signum()),
        }
    }

    /// Where an edge meets a side of a card. The edges of one side are in the order of their other ends.
    fn port(
        &self,
        edges: &[Edge],
        middles: &[Point],
        edge: usize,
        card: usize,
        side: Side,
    ) -> Point {
        let other_end = |(nth, it): (usize, &Edge)| {
            let other = [(it.from, it.to), (it.to, it.from)].into_iter().find(|it| it.0 == card)?.1;
            let (own, far) = (middles[card], middles[other]);
            let (x, y) = (far.x - own.x, far.y - own.y);
            let slope = if side.1 == 0.0 { y / x.abs().max(1.0) } else { x / y.abs().max(1.0) };
            (self.side(card, other) == side || nth == edge).then_some((nth, (slope * 1e3) as i64))
        };
        let mut all: Vec<(usize, i64)> = edges.iter().enumerate().filter_map(other_end).collect();
        all.sort_short_by_key(|(_, slope)| *slope);
        // A level link stays level, and the others make way for it.
        let level = all.iter().position(|(_, slope)| *slope == 0).map(|nth| nth as f64);
        let (last, outline) = ((all.len() - 1) as f64, self.obstacles[card]);
        let middle = level.unwrap_or(last / 2.0);
        let room = if side.1 == 0.0 { outline.height } else { outline.width } / 2.0 - 9.0;
        let step = (room.max(0.0) / middle.max(last - middle).max(1.0)).min(PORTS_APART);
        let shift = step * (all.iter().position(|it| it.0 == edge).unwrap_or(0) as f64 - middle);
        let at = middles[card].moved(shift * side.1.abs(), shift * side.0.abs());
        outline.nearest(at.moved(side.0 * outline.width, side.1 * outline.height), 0.0)
    }

    /// Whether a straight line keeps clear of all obstacles. It may touch those at its ends.
    fn is_clear(&self, from: Point, to: Point, ends: &[usize]) -> bool {
        self.obstacles.iter().enumerate().all(|(nth, obstacle)| {
            let margin = if ends.contains(&nth) { -0.5 } else { self.margin * 0.6 };
            !passes(from, to, obstacle.grown(margin))
        })
    }
}

/// The search for shortest paths between the corners of obstacles.
struct Search<'a> {
    terrain: &'a Terrain,
    corners: Vec<Point>,
    /// For each pair of corners whether one sees the other, as far as that was needed.
    sight: Vec<Option<bool>>,
}

impl<'a> Search<'a> {
    fn new(terrain: &'a Terrain) -> Search<'a> {
        let corners = terrain.obstacles.iter().flat_map(|obstacle| {
            let Area { at, width, height } = obstacle.grown(terrain.margin);
            [at, at.moved(width, 0.0), at.moved(0.0, height), at.moved(width, height)]
        });
        let is_free = |at: &Point| terrain.bounds.contains(*at) && terrain.is_clear(*at, *at, &[]);
        let corners: Vec<Point> = corners.filter(is_free).collect();
        Search { terrain, sight: vec![None; corners.len().pow(2)], corners }
    }

    /// The path between two ports, each with the point just outside of it. If cards have been moved so
    /// that there is none, it is a straight line.
    fn between(&mut self, [from, to]: [(Point, Point); 2], cards: [usize; 2]) -> Vec<Point> {
        if self.terrain.is_clear(from.0, to.0, &cards) {
            return vec![from.0, to.0];
        }
        let corners = self.shortest(from.1, to.1);
        let mut points = [&[from.0, from.1], &corners[..], &[to.1, to.0]].concat();
        if self.terrain.is_clear(points[0], points[2], &cards) {
            points.remove(1);
        }
        points
    }

    /// The corners of the shortest path, by A*.
    fn shortest(&mut self, from: Point, to: Point) -> Vec<Point> {
        let (terrain, corners) = (self.terrain, &self.corners);
        if terrain.is_clear(from, to, &[]) {
            return Vec::new();
        }
        let first =
            |at: &Point| terrain.is_clear(from, *at, &[]).then(|| (from.distance(*at), None));
        // For each corner, the length of the best path to it and the corner before it.
        let mut reached: Vec<Option<(f64, Option<usize>)>> = corners.iter().map(first).collect();
        let rest: Vec<f64> = corners.iter().map(|at| at.distance(to)).collect();
        let mut open: Vec<usize> = (0..corners.len()).collect();
        loop {
            let estimate = |it: &usize| Some((((reached[*it]?.0 + rest[*it]) * 16.0) as u64, *it));
            let Some((_, here)) = open.iter().filter_map(estimate).min() else { return Vec::new() };
            if terrain.is_clear(corners[here], to, &[]) {
                let back = std::iter::successors(Some(here), |it| reached[*it]?.1);
                let mut path: Vec<Point> = back.map(|it| corners[it]).collect();
                path.reverse();
                return path;
            }
            open.retain(|it| *it != here);
            let so_far = reached[here].map_or(0.0, |(length, _)| length) + TURN;
            for &next in &open {
                let length = so_far + corners[here].distance(corners[next]);
                let sees = &mut self.sight[here.min(next) * corners.len() + here.max(next)];
                if reached[next].is_none_or(|(known, _)| length < known)
                    && *sees
                        .get_or_insert_with(|| terrain.is_clear(corners[here], corners[next], &[]))
                {
                    reached[next] = Some((length, Some(here)));
                }
            }
        }
    }
}

/// A line through some points with rounded corners, in SVG syntax.
fn rounded(points: &[Point]) -> String {
    let mut path = format!("M{}", points[0]);
    for turn in points.windows(3) {
        let near = |to: Point| turn[1].towards(to, (ROUNDING / turn[1].distance(to)).min(0.5));
        path += &format!("L{}Q{} {}", near(turn[0]), turn[1], near(turn[2]));
    }
    path + &format!("L{}", points[points.len() - 1])
}
