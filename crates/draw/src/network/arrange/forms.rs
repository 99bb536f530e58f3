//! The ways to place cards of one size: circles, tiers and grids, with their clients.

use std::f64::consts::TAU;

use super::{CLEARANCE, COSTS, LINES_WORTH, Placement, SHAPELY, keeps_shape, room_worth};
use crate::network::card::CardSize;
use crate::network::cluster::Cluster;
use crate::{Area, Point};
use interleave_model::types::NodeId;
use interleave_model::view::Arrangement;

/// A message is wider than high, so a gap beside a card is worth less than one below it.
const PILL_ASPECT: f64 = 2.4;
/// The greatest gap between neighbours in a line, across and down.
const GAP_MAX: (f64, f64) = (230.0, 150.0);

/// The line on which the nodes of a circle stand.
#[derive(Clone, Copy)]
enum Outline {
    Round,
    /// Pushed towards the corners.
    Square,
    /// Raised at both sides, so that high cards find room below them.
    Shield,
}

/// A placement with its score.
type Scored = (f64, Placement);

/// The search for the places of cards of one size.
pub(super) struct Job<'a> {
    pub cluster: &'a Cluster,
    pub sizes: [CardSize; 2],
    pub strict: bool,
}

impl Job<'_> {
    /// Places the servers and their clients.
    pub fn whole(&self, area: Area) -> Vec<Placement> {
        let names = self.cluster.names;
        let (clients, servers) = (Vec::from_iter(names.clients()), Vec::from_iter(names.servers()));
        let Arrangement::Tiers(tiers) = &self.cluster.shape else {
            let mut all = self.with_clients(&clients, area, &|area| self.peers(&servers, area));
            if keeps_shape(self.cluster) && clients.len() == 2 {
                // The upper corners are free at every size, so a split looks the same to the receiver of a link.
                all.iter_mut().for_each(|placement| placement.cost += COSTS.1);
            }
            all.extend(self.in_corners(&clients, area, self.peers(&servers, area)));
            return all;
        };

        let mut all = self.with_clients(&clients, area, &|area| self.tiers(tiers, area));
        if !clients.is_empty() && !self.strict {
            // Clients mostly talk to the first tier, so above it they cross no other.
            all.iter_mut().for_each(|placement| placement.cost += COSTS.0 * 2.0);
            all.extend(self.in_corners(&clients, area, self.tiers(tiers, area)));
            all.extend(self.tiers(&[&[clients], &tiers[..]].concat(), area));
        }
        all
    }

    /// Puts clients to the left of what `rest` places, or below it.
    fn with_clients(
        &self,
        clients: &[NodeId],
        area: Area,
        rest: &dyn Fn(Area) -> Vec<Placement>,
    ) -> Vec<Placement> {
        if clients.is_empty() {
            return rest(area);
        }
        let (width, height) = (self.sizes[1].width, self.sizes[1].height());
        let mut all = Vec::new();
        let mut add = |own: Option<Placement>, margins: [f64; 4], cost: f64| {
            let Some(own) = own else { return };
            for mut placement in rest(area.inset(margins)) {
                placement.places.extend(&own.places);
                placement.cost += cost;
                all.push(placement);
            }
        };

        for gap in [116.0, 64.0, 20.0].into_iter().filter(|_| !self.strict) {
            let column = self.lines(&[clients.to_vec()], Area { width, ..area }, true, 0.0);
            add(column, [width + gap, 0.0, 0.0, 0.0], 0.0);
        }
        let in_row = (((area.width + 12.0) / (width + 12.0)) as usize).max(1);
        let rows: Vec<Vec<NodeId>> = clients.chunks(in_row).map(<[NodeId]>::to_vec).collect();
        let high = rows.len() as f64 * (height + 8.0) - 8.0;
        for gap in [48.0, 30.0, 12.0].into_iter().filter(|_| high < area.height) {
            let strip = area.inset([0.0, area.height - high, 0.0, 0.0]);
            add(self.lines(&rows, strip, false, 0.0), [0.0, 0.0, 0.0, high + gap], COSTS.0);
        }
        all
    }

    /// Adds a few clients to placements, in the corners that a circle or a star leaves free.
    fn in_corners(
        &self,
        clients: &[NodeId],
        area: Area,
        mut all: Vec<Placement>,
    ) -> Vec<Placement> {
        let (width, height) = (self.sizes[1].width, self.sizes[1].height());
        let (x, y) = ((area.width - width) / 2.0, (area.height - height) / 2.0);
        let corners = [(-x, -y), (x, -y), (-x, y), (x, y)].map(|(x, y)| area.middle().moved(x, y));
        if clients.is_empty() || clients.len() > corners.len() || x < 0.0 || y < 0.0 {
            return Vec::new();
        }
        for placement in &mut all {
            placement.places.extend(clients.iter().copied().zip(corners));
            placement.cost += COSTS.0 / 2.0;
        }
        all
    }

    fn peers(&self, nodes: &[NodeId], area: Area) -> Vec<Placement> {
        let is_small = self.cluster.names.servers <= SHAPELY;
        let mut all = self.circles(nodes, area);
        all.extend(self.grids(nodes, area, if is_small { 2.0 * LINES_WORTH[3] } else { COSTS.1 }));
        all
    }

    /// The forms in which nodes follow each other clockwise from the top.
    pub fn circles(&self, nodes: &[NodeId], area: Area) -> Vec<Placement> {
        let forms = [
            (0.0, Outline::Round),
            (0.5, Outline::Round),
            (0.0, Outline::Square),
            (0.5, Outline::Square),
            (0.0, Outline::Shield),
        ];
        let mut all: Vec<Placement> =
            forms.into_iter().filter_map(|form| self.circle(nodes, area, form)).collect();
        if self.cluster.names.servers <= SHAPELY && !nodes.is_empty() {
            all.extend(self.ladder(nodes, area));
            all.extend(self.flattened(nodes, area));
        }
        all
    }

    /// A circle that is pressed into two rows.
    fn flattened(&self, nodes: &[NodeId], area: Area) -> Option<Placement> {
        let (mut upper, count) = (nodes.to_vec(), nodes.len().div_ceil(2));
        upper.rotate_right((count - 1) / 2);
        let mut lower = upper.split_off(count);
        lower.reverse();
        self.lines(&[upper, lower], area, false, LINES_WORTH[3] + COSTS.0)
    }

    /// A circle that is pressed into two columns. Each node is on the side that it has in the circle.
    fn ladder(&self, nodes: &[NodeId], area: Area) -> Option<Placement> {
        let rung = |nth: usize| {
            let mut pair = vec![nodes[(nodes.len() - nth) % nodes.len()], nodes[nth]];
            pair.dedup();
            pair
        };
        self.lines(&Vec::from_iter((0..=nodes.len() / 2).map(rung)), area, false, LINES_WORTH[3])
    }

    fn grids(&self, nodes: &[NodeId], area: Area, cost: f64) -> Vec<Placement> {
        let grid = |columns: usize| {
            let rows: Vec<Vec<NodeId>> = nodes.chunks(columns).map(<[NodeId]>::to_vec).collect();
            self.lines(&rows, area, false, cost)
        };
        (1..=nodes.len().min(8)).filter_map(grid).collect()
    }

    fn tiers(&self, tiers: &[Vec<NodeId>], area: Area) -> Vec<Placement> {
        let wrapped = |most: usize| -> Vec<Vec<NodeId>> {
            tiers.iter().flat_map(|tier| tier.chunks(most)).map(<[NodeId]>::to_vec).collect()
        };
        let longest = tiers.iter().map(Vec::len).max().unwrap_or(0).max(1);
        let mut all = Vec::from_iter(self.lines(&wrapped(longest), area, false, 0.0));
        if !self.strict {
            all.extend(self.lines(&wrapped(longest), area, true, COSTS.0 / 2.0));
        }
        let cost = if self.strict || keeps_shape(self.cluster) { LINES_WORTH[3] } else { COSTS.1 };
        let shorter = (2..longest.min(9)).map(wrapped);
        all.extend(shorter.filter_map(|rows| self.lines(&rows, area, false, cost)));
        all
    }

    /// Nodes around an ellipse that fills the area. It is turned by a part of a step.
    fn circle(
        &self,
        nodes: &[NodeId],
        area: Area,
        (turn, outline): (f64, Outline),
    ) -> Option<Placement> {
        let (width, height) = (self.sizes[0].width, self.sizes[0].height());
        if area.width < width || area.height < height {
            return None;
        }
        let count = nodes.len() as f64;
        let unit = |nth: usize| {
            let at = Point::default().at_angle(((nth as f64 - turn) / count - 0.25) * TAU, 1.0);
            let push = at.x.abs().max(at.y.abs());
            match outline {
                Outline::Round => at,
                Outline::Square => Point::new(at.x / push, at.y / push),
                Outline::Shield => at.moved(0.0, -0.3 * at.x * at.x),
            }
        };
        let units: Vec<Point> = (0..nodes.len()).map(unit).collect();

        // Stretches one coordinate of the unit circle over the room for it.
        let stretch = |of: fn(&Point) -> f64, at: &Point, room: f64| {
            let low = units.iter().map(of).fold(f64::MAX, f64::min);
            let high = units.iter().map(of).fold(f64::MIN, f64::max);
            if high - low < 0.01 { 0.0 } else { ((of(at) - low) / (high - low) - 0.5) * room }
        };
        let most = (count / 2.0).max(1.0);
        let across = (area.width - width).min((width + GAP_MAX.0) * most);
        let down = (area.height - height).min((height + GAP_MAX.1) * most);
        let place = |at: &Point| {
            area.middle().moved(stretch(|it| it.x, at, across), stretch(|it| it.y, at, down))
        };
        let places = nodes.iter().copied().zip(units.iter().map(place)).collect();
        // A pair stands along the longer side.
        let turned = (turn > 0.0) != (nodes.len() == 2 && area.width > area.height);
        // A small circle does not turn between the steps of a lesson for a little more room.
        let turning = if (3..=SHAPELY as usize).contains(&nodes.len()) { COSTS.1 } else { COSTS.0 };
        let cost = turning * f64::from(turned)
            + match outline {
                Outline::Round => 0.0,
                Outline::Square => COSTS.0,
                Outline::Shield => COSTS.1,
            };
        Some(Placement { places, cost, is_makeshift: false })
    }

    /// Lines of nodes from top to bottom or, with `across`, columns from left to right.
    pub fn lines(
        &self,
        lines: &[Vec<NodeId>],
        area: Area,
        across: bool,
        cost: f64,
    ) -> Option<Placement> {
        let extent = |node: &NodeId| {
            let size = self.size(*node);
            if across { (size.height(), size.width) } else { (size.width, size.height()) }
        };
        let (room, gap_max) = match across {
            true => ((area.height, area.width), (GAP_MAX.1, GAP_MAX.0)),
            false => ((area.width, area.height), GAP_MAX),
        };
        let depths =
            lines.iter().map(|line| line.iter().map(|it| extent(it).1).fold(0.0, f64::max));
        let mut places = Vec::new();
        for (line, depth) in lines.iter().zip(spread(depths.collect(), room.1, gap_max.1)?) {
            let lengths = line.iter().map(|node| extent(node).0).collect();
            for (node, along) in line.iter().zip(spread(lengths, room.0, gap_max.0)?) {
                let (x, y) = if across { (depth, along) } else { (along, depth) };
                places.push((*node, area.middle().moved(x, y)));
            }
        }
        Some(Placement { places, cost, is_makeshift: false })
    }

    fn size(&self, node: NodeId) -> CardSize {
        self.sizes[usize::from(self.cluster.names.is_client(node))]
    }

    /// The first of the placements with the highest score.
    pub fn best(&self, placements: Vec<Placement>) -> Option<Scored> {
        let scored = placements.into_iter().filter_map(|it| Some((self.score(&it)?, it)));
        scored.reduce(|best, other| if other.0 > best.0 + 0.01 { other } else { best })
    }

    /// The room between the closest cards that talk to each other, less the cost; `None` if cards
    /// touch.
    fn score(&self, placement: &Placement) -> Option<f64> {
        let mut least = CLEARANCE.2;
        for (nth, (a, here)) in placement.places.iter().enumerate() {
            for (b, there) in &placement.places[..nth] {
                let (one, other) = (self.size(*a), self.size(*b));
                let across = (here.x - there.x).abs() - (one.width + other.width) / 2.0;
                let down = (here.y - there.y).abs() - (one.height() + other.height()) / 2.0;
                let gap = (across / PILL_ASPECT).max(down);
                if gap < CLEARANCE.0 {
                    return None;
                }
                least = least.min(gap + self.slack(*a, *b));
            }
        }

        Some(room_worth(least) - placement.cost)
    }

    /// How much less room two nodes need between them, because few messages pass there.
    fn slack(&self, a: NodeId, b: NodeId) -> f64 {
        let Cluster { names, shape, needs, .. } = self.cluster;
        let in_one = |tier: &Vec<NodeId>| tier.contains(&a) && tier.contains(&b);
        match (names.is_client(a), names.is_client(b)) {
            (true, true) => CLEARANCE.2,
            (false, false) => match shape {
                Arrangement::Tiers(tiers) if tiers.iter().any(in_one) => CLEARANCE.1,
                _ => 0.0,
            },
            _ if needs.has_quiet_clients => CLEARANCE.2,
            _ if needs.client == 0.0 => CLEARANCE.1 * 0.7,
            _ if needs.insists => CLEARANCE.1 * 0.4,
            _ => CLEARANCE.1 * 0.2,
        }
    }
}

/// The middles of items with equal gaps, relative to the middle of their room; `None` if they do not
/// fit.
fn spread(lengths: Vec<f64>, room: f64, gap_max: f64) -> Option<Vec<f64>> {
    let (sum, gaps) = (lengths.iter().sum::<f64>(), lengths.len().saturating_sub(1) as f64);
    let gap = ((room - sum) / gaps.max(1.0)).min(gap_max);
    let mut end = -(sum + gap * gaps) / 2.0 - gap;
    let middle = |length: f64| {
        end += gap + length;
        end - length / 2.0
    };
    (gap > -0.01).then(|| lengths.into_iter().map(middle).collect())
}
