//! The paths of links and messages: quadratic curves from edge to edge that avoid other cards.

use super::{Places, REACH};
use crate::network::way::{beside, exit, path, point_on};
use crate::{Area, Point};
use interleave_model::types::NodeId;

/// The distance of each direction of a link from its middle line.
const LANE: f64 = 5.0;
/// The gap between the end of a path and its node.
const GAP: f64 = 2.0;
/// The distances of a curve's control point from the straight line that are tried in turn.
const BENDS: [f64; 7] = [40.0, 80.0, 120.0, 160.0, 210.0, 270.0, 340.0];
/// The number of parts in which a path is tested for obstacles.
const SAMPLES: u32 = 16;

impl Places {
    /// The path of a message: start, control point and end of a quadratic curve. The two directions
    /// of a link are offset, and a path avoids the nodes between its ends.
    pub fn way(&self, from: NodeId, to: NodeId) -> [Point; 3] {
        self.curve(from, to, LANE)
    }

    /// The point at a fraction of a path, from 0 to 1.
    pub fn along(&self, from: NodeId, to: NodeId, part: f64) -> Point {
        let (way, part) = self.leg(from, to, part);
        point_on(&way, part)
    }

    /// The curve on which a message is after a fraction of its way, and the fraction of that curve.
    /// Only a route around other cards has more than one.
    pub(crate) fn leg(&self, from: NodeId, to: NodeId, part: f64) -> ([Point; 3], f64) {
        self.routed(from, to, part).unwrap_or_else(|| (self.way(from, to), part))
    }

    pub(crate) fn routed(&self, from: NodeId, to: NodeId, part: f64) -> Option<([Point; 3], f64)> {
        self.grouping.as_ref()?.leg(from, to, part)
    }

    /// The whole line of a link in SVG syntax.
    #[doc(hidden)]
    pub fn track(&self, a: NodeId, b: NodeId) -> String {
        let route = self.grouping.as_ref().and_then(|grouping| grouping.track(a, b));
        route.map_or_else(|| path(&self.line(a, b)), str::to_string)
    }

    /// The path of a message in SVG syntax.
    pub fn path(&self, from: NodeId, to: NodeId) -> String {
        path(&self.way(from, to))
    }

    /// The line of a link, between the paths of its two directions.
    pub fn line(&self, a: NodeId, b: NodeId) -> [Point; 3] {
        self.curve(a, b, 0.0)
    }

    fn curve(&self, from: NodeId, to: NodeId, lane: f64) -> [Point; 3] {
        if let Some((middle, _)) = self.routed(from, to, 0.5) {
            return middle;
        }
        let (one, other) = (self.rect(from).grown(GAP), self.rect(to).grown(GAP));
        let (a, b) = (one.middle(), other.middle());
        // The two directions of an arc differ in depth and in their ends.
        let side = if from < to { lane } else { -lane };
        if let Some(rows) = &self.rows {
            let end = |area: Area| match area.middle().x < self.at(NodeId(0)).x - 1.0 {
                true => Point::new(area.right(), area.middle().y + side),
                false => Point::new(area.at.x, area.middle().y + side),
            };
            let (start, stop) = (end(one), end(other));
            let far = (a.y - b.y).abs() / (rows.pitch * (self.row_count() - 1.0).max(1.0));
            let in_column = (a.x - b.x).abs() < 1.0;
            // An arc reaches half as far as its control point, and leaves room for a message on it.
            let depth = (self.arcs * (0.7 + 1.1 * far)).min(2.0 * (self.arcs - REACH) - LANE);
            let depth = if in_column { depth + side } else { 0.0 };
            return [start, start.towards(stop, 0.5).moved(-depth, 0.0), stop];
        }
        let client = self.names.is_client(from) || self.names.is_client(to);
        if let Some(columns) = self.columns.filter(|_| !(client && self.narrow())) {
            let end = |node: NodeId, area: Area| match self.names.is_client(node) {
                true => Point::new(area.right(), area.middle().y + side),
                false => Point::new(area.middle().x + side, area.at.y),
            };
            let (start, stop) = (end(from, one), end(to, other));
            let far = ((a.x - b.x).abs() / columns.area.width).min(1.0);
            let top = self.rect(NodeId(0)).at.y - self.arcs * (0.8 + far) - side;
            let top = if client { top.max(self.area.at.y - self.arcs / 3.0) } else { top };
            return [start, Point::new(start.x.midpoint(stop.x), top), stop];
        }

        let bend = self.bends.iter().find(|(pair, _)| *pair == (from.min(to), from.max(to)));
        let bend = bend.map_or(0.0, |(_, bend)| if from < to { *bend } else { -bend });
        let control = beside(a, b, a.towards(b, 0.5), bend + lane);
        let (a, b) = (beside(a, b, a, lane), beside(a, b, b, lane));
        let (start, stop) = (exit(one, a, control), exit(other, b, control));
        // Between close cards, the middle of their centres may lie inside one of them.
        [start, if bend == 0.0 { start.towards(stop, 0.5) } else { control }, stop]
    }

    /// The pairs of cards with another card between them, and how far their path bends to the right.
    pub(crate) fn detours(&self) -> Vec<((NodeId, NodeId), f64)> {
        let cards: Vec<Area> =
            self.names.all().map(|node| self.rect(node).grown(LANE + 3.0)).collect();
        let pairs = self
            .names
            .servers()
            .flat_map(|a| self.names.all().skip(a.index() + 1).map(move |b| (a, b)));
        let detour = |(a, b): (NodeId, NodeId)| {
            let (start, stop) = (self.at(a), self.at(b));
            let hits = |bend: &f64| {
                let control = beside(start, stop, start.towards(stop, 0.5), *bend);
                let ends = [(a, start), (b, stop)].map(|(it, at)| exit(self.rect(it), at, control));
                let points = (1..SAMPLES).map(|nth| {
                    point_on(&[ends[0], control, ends[1]], f64::from(nth) / f64::from(SAMPLES))
                });
                let blocked = |at: &Point| {
                    let mut others = cards
                        .iter()
                        .enumerate()
                        .filter(|it| it.0 != a.index() && it.0 != b.index());
                    !self.area.contains(*at) || others.any(|(_, card)| card.contains(*at))
                };
                points.filter(blocked).count()
            };
            if hits(&0.0) == 0 {
                return None;
            }
            let bends = [0.0].into_iter().chain(BENDS.into_iter().flat_map(|bend| [-bend, bend]));
            Some(((a, b), bends.min_by_key(hits)?))
        };
        pairs.filter_map(detour).collect()
    }
}
