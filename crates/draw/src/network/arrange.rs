//! Arranges cards in an area. It tries sizes of cards and ways to place them, and takes the
//! combination that shows the most and leaves room for messages.

use std::f64::consts::TAU;

use super::card::CardSize;
use super::cluster::{Cluster, Needs};
use super::lines::Fit;
use crate::{Area, Point, between};
use interleave_model::types::NodeId;
use interleave_model::view::{Arrangement, Card};

/// The least and the greatest width of a server's full card.
const FULL: (f64, f64) = (136.0, 220.0);
/// The widths of smaller cards.
const SMALL: [f64; 4] = [172.0, 146.0, 116.0, 96.0];
/// The width of a card that has only a name.
const TAG: f64 = 66.0;
/// The least and the greatest width of a client's card, if servers are as wide.
const CLIENT: (f64, f64) = (112.0, 156.0);

/// The worth of a card by its number of lines. All scores are in the same unit as distances.
const LINES_WORTH: [f64; 4] = [0.0, 130.0, 152.0, 164.0];
/// The worth of showing every pinned part, and for an author also of showing all their chips. Either
/// is more than any room is worth.
const PINS_WORTH: (f64, f64) = (800.0, 400.0);
/// The widths that pinned cards may have as well: one, two and three of them fill a phone.
const PINNED: [f64; 4] = [340.0, 280.0, 177.0, 115.0];
/// The most lines that an author's pinned parts get by wrapping.
const WRAPPED: usize = 3;
/// The worth of the line of the clients' cards.
const CLIENT_WORTH: f64 = 70.0;
/// The worth of a card's full width.
const WIDTH_WORTH: f64 = 80.0;
/// The worth of each unit of width beyond what the values need.
const SPARE_WORTH: f64 = 0.12;
/// The magnifications of cards that have room to spare, and the worth of each step.
const ZOOMS: ([f64; 3], f64) = ([1.2, 1.4, 1.6], 3.0);
/// The least distance between cards, the one that a message needs, and the one beyond which it
/// gains nothing.
const CLEARANCE: (f64, f64, f64) = (4.0, 46.0, 84.0);
/// The worth of each unit of distance, up to what a message needs and beyond.
const ROOM_WORTH: (f64, f64) = (1.8, 0.4);
/// A message is wider than high, so a gap beside a card is worth less than one below it.
const PILL_ASPECT: f64 = 2.4;
/// The cost of a placement that is less natural, and of one that hides the shape of the system.
const COSTS: (f64, f64) = (5.0, 56.0);
/// Up to this many servers keep the shape of their system, however small their cards get for it.
const SHAPELY: u32 = 7;
/// The part of their worth that an engine's pinned parts keep in such a cluster.
const PINS_KEPT: f64 = 0.05;
/// The part of the area beyond which its cards would hide messages, and the cost of a whole area more.
const CROWDING: (f64, f64) = (0.4, 600.0);
/// The greatest gap between neighbours in a line, across and down.
const GAP_MAX: (f64, f64) = (230.0, 150.0);

/// The places of cards.
#[derive(Clone, Debug, Default)]
pub struct Placement {
    /// The middle of each node.
    pub places: Vec<(NodeId, Point)>,
    cost: f64,
}

/// Returns the sizes of the cards of servers and of clients, and their places; `None` if no cards
/// fit. With `strict`, tiers run from top to bottom even if another way has more room.
pub fn arrange(cluster: &Cluster, area: Area, strict: bool) -> Option<([CardSize; 2], Placement)> {
    let mut best: Option<(f64, [CardSize; 2], Placement)> = None;
    let needs = &cluster.needs;
    let servers = sizes(needs).into_iter();
    let full = servers.clone().map(|(worth, size)| (worth, [size, client_size(size, needs)]));
    // Clients give up their line before servers give up theirs.
    let small = servers.filter(|_| cluster.names.clients > 0).map(|(worth, size)| {
        (worth - CLIENT_WORTH, [size, CardSize::new(size.width.min(SMALL[3]), 0)])
    });
    // A pinned client may need a wider card than its servers have.
    let wide = sizes(needs).into_iter().filter(|_| needs.insists && cluster.names.clients > 0);
    let wide = wide.map(|(worth, size)| (worth - CLIENT_WORTH, [size, CardSize::new(CLIENT.1, 1)]));
    for (worth, sizes) in full.chain(small).chain(wide) {
        // The shape that a reader has chosen comes before what an engine has pinned.
        let pins = if strict && !needs.insists { 0.0 } else { fit_worth(cluster, sizes) };
        let worth = match keeps_shape(cluster) {
            true => worth + pins * PINS_KEPT - crowding(cluster, sizes, area),
            false => worth + pins,
        };
        if best.as_ref().is_some_and(|best| best.0 >= worth + room_worth(CLEARANCE.2)) {
            continue;
        }
        let job = Job { cluster, sizes, strict };
        let Some((score, placement)) = job.whole(area) else { continue };
        if best.as_ref().is_none_or(|best| best.0 < worth + score) {
            best = Some((worth + score, sizes, placement));
        }
    }
    best.map(|(_, sizes, placement)| (sizes, placement))
}

/// Returns true if the shape and the room for messages matter more than what the cards show. What an
/// author has named matters most.
fn keeps_shape(cluster: &Cluster) -> bool {
    !cluster.needs.insists && cluster.names.servers <= SHAPELY
}

/// The cost of the room that cards of some sizes take from messages.
fn crowding(cluster: &Cluster, [server, client]: [CardSize; 2], area: Area) -> f64 {
    // No path to a single server passes another card.
    if cluster.names.servers == 1 {
        return 0.0;
    }
    let covered = |size: CardSize, count: u32| size.width * size.height() * f64::from(count);
    let all = covered(server, cluster.names.servers) + covered(client, cluster.names.clients);
    (all / (area.width * area.height) - CROWDING.0).max(0.0) * CROWDING.1
}

/// The worth of what cards of some sizes show of their pinned parts.
pub fn fit_worth(cluster: &Cluster, [server, client]: [CardSize; 2]) -> f64 {
    let Cluster { needs, names, .. } = cluster;
    let worth = |fit| match fit {
        Fit::Missing => 0.0,
        Fit::Whole if needs.insists => PINS_WORTH.0 + PINS_WORTH.1,
        Fit::Cut | Fit::Whole => PINS_WORTH.0,
    };
    worth(needs.fit(server, &|node| !names.is_client(node)))
        + worth(needs.fit(client, &|node| names.is_client(node)))
}

/// The width of a card that shows everything.
pub fn full_width(needs: &Needs) -> f64 {
    between(needs.chips.max(needs.values).max(needs.detail), FULL.0, FULL.1).ceil()
}

/// The size of the clients' cards beside servers of that size.
pub fn client_size(server: CardSize, needs: &Needs) -> CardSize {
    let lines = usize::from(server.lines > 0 || server.stacked);
    let most = server.width / server.zoom + if lines > 0 { 24.0 } else { 0.0 };
    CardSize::new(between(needs.client, CLIENT.0, CLIENT.1).min(most).ceil(), lines)
        .zoomed(server.zoom)
}

fn room_worth(clearance: f64) -> f64 {
    clearance.min(CLEARANCE.1) * ROOM_WORTH.0 + (clearance - CLEARANCE.1).max(0.0) * ROOM_WORTH.1
}

/// The sizes of cards with their worth, roughly from the largest to the smallest.
pub fn sizes(needs: &Needs) -> Vec<(f64, CardSize)> {
    let full = full_width(needs);
    let mut sizes = Vec::new();
    let needed = needs.lines.clamp(1, Card::LINES_MAX);
    let most = (needed + usize::from(needs.open)).min(Card::LINES_MAX);
    for lines in (0..=most).rev() {
        for width in [full].into_iter().chain(SMALL.into_iter().filter(|width| *width < full)) {
            // Values matter most, and a role can move below the name.
            let least = if needs.insists { SMALL[2] } else { FULL.0 };
            let share = (width / between(needs.values.max(needs.name), least, full)).min(1.0);
            let worth = LINES_WORTH[lines.min(needed)] + f64::from(lines > needed) * ZOOMS.1;
            let worth = worth + WIDTH_WORTH * share + SPARE_WORTH * width;
            let size = CardSize::new(width, lines);
            let dropped = match width {
                _ if width < needs.role => 36.0,
                _ if width < needs.detail => 16.0,
                _ => 0.0,
            };
            sizes.push((worth - dropped, size));
            if dropped > 0.0 {
                sizes.push((worth - COSTS.0, size.stacked(true)));
            }
            if (lines, width) == (needed, full) {
                let steps = (1..).map(|step| worth - dropped + ZOOMS.1 * f64::from(step));
                sizes.extend(steps.zip(ZOOMS.0.map(|by| size.zoomed(by))));
            }
        }
    }
    if needs.has_pins() {
        sizes.extend(pinned_sizes(needs));
    }
    sizes.push((0.0, CardSize::new(TAG, 0)));
    sizes
}

/// Further sizes for cards with pinned parts. They are worth less than the usual ones that hold these.
fn pinned_sizes(needs: &Needs) -> Vec<(f64, CardSize)> {
    let widths = PINNED.into_iter().filter(|width| *width < needs.chips.max(FULL.0) + 60.0);
    let widths = widths.chain([full_width(needs)]).chain(SMALL);
    let most = needs.lines.max(1) + if needs.insists { WRAPPED } else { 0 };
    let mut sizes = Vec::new();
    for (width, lines) in widths.flat_map(|width| (1..=most).map(move |lines| (width, lines))) {
        let surplus = lines.saturating_sub(needs.lines) as f64;
        let worth =
            LINES_WORTH[lines.min(needs.lines).clamp(1, Card::LINES_MAX)] - COSTS.0 * surplus;
        let (worth, size) =
            (worth + WIDTH_WORTH / 2.0 + SPARE_WORTH * width, CardSize::new(width, lines));
        sizes.extend([(worth, size), (worth - COSTS.0, size.stacked(true))]);
    }
    sizes
}

/// A placement with its score.
type Scored = (f64, Placement);

/// The search for the places of cards of one size.
struct Job<'a> {
    cluster: &'a Cluster,
    sizes: [CardSize; 2],
    strict: bool,
}

impl Job<'_> {
    /// Places the servers and their clients.
    fn whole(&self, area: Area) -> Option<Scored> {
        let names = self.cluster.names;
        let (clients, servers) = (Vec::from_iter(names.clients()), Vec::from_iter(names.servers()));
        let Arrangement::Tiers(tiers) = &self.cluster.shape else {
            let mut all = self.with_clients(&clients, area, &|area| self.peers(&servers, area));
            if keeps_shape(self.cluster) && clients.len() == 2 {
                // The upper corners are free at every size, so a split looks the same to the receiver of a link.
                all.iter_mut().for_each(|placement| placement.cost += COSTS.1);
            }
            all.extend(self.in_corners(&clients, area, self.peers(&servers, area)));
            return self.best(all);
        };

        let mut all = self.with_clients(&clients, area, &|area| self.tiers(tiers, area));
        if !clients.is_empty() && !self.strict {
            // Clients mostly talk to the first tier, so above it they cross no other.
            all.iter_mut().for_each(|placement| placement.cost += COSTS.0 * 2.0);
            all.extend(self.in_corners(&clients, area, self.tiers(tiers, area)));
            all.extend(self.tiers(&[&[clients], &tiers[..]].concat(), area));
        }
        self.best(all)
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
        let forms = [(0.0, false), (0.5, false), (0.0, true), (0.5, true)];
        let mut all: Vec<Placement> =
            forms.into_iter().filter_map(|form| self.circle(nodes, area, form)).collect();
        // The steps of a lesson keep one shape, even if another would have more room in some.
        let is_small = self.cluster.names.servers <= SHAPELY;
        if is_small && !nodes.is_empty() {
            all.extend(self.ladder(nodes, area));
        }
        all.extend(self.grids(nodes, area, if is_small { 2.0 * LINES_WORTH[3] } else { COSTS.1 }));
        all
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
        // Two tiers of one node each can share a line, which leaves height for the links below them.
        if let [first, second, rest @ ..] = tiers
            && self.cluster.needs.insists
            && (first.len(), second.len()) == (1, 1)
        {
            let lines = [&[[&first[..], second].concat()], rest].concat();
            all.extend(self.lines(&lines, area, false, COSTS.0 * 3.0));
        }
        let cost = if self.strict || keeps_shape(self.cluster) { LINES_WORTH[3] } else { COSTS.1 };
        let shorter = (2..longest.min(9)).map(wrapped);
        all.extend(shorter.filter_map(|rows| self.lines(&rows, area, false, cost)));
        all
    }

    /// Nodes around an ellipse that fills the area. It is turned by a part of a step, and `square`
    /// pushes the nodes towards the corners.
    fn circle(
        &self,
        nodes: &[NodeId],
        area: Area,
        (turn, square): (f64, bool),
    ) -> Option<Placement> {
        let (width, height) = (self.sizes[0].width, self.sizes[0].height());
        if area.width < width || area.height < height {
            return None;
        }
        let count = nodes.len() as f64;
        let unit = |nth: usize| {
            let at = Point::default().at_angle(((nth as f64 - turn) / count - 0.25) * TAU, 1.0);
            let push = if square { at.x.abs().max(at.y.abs()) } else { 1.0 };
            Point::new(at.x / push, at.y / push)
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
        let cost = turning * f64::from(turned) + COSTS.0 * f64::from(square);
        Some(Placement { places, cost })
    }

    /// Lines of nodes from top to bottom or, with `across`, columns from left to right.
    fn lines(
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
        Some(Placement { places, cost })
    }

    fn size(&self, node: NodeId) -> CardSize {
        self.sizes[usize::from(self.cluster.names.is_client(node))]
    }

    /// The first of the placements with the highest score.
    fn best(&self, placements: Vec<Placement>) -> Option<Scored> {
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
            _ if needs.client == 0.0 => CLEARANCE.1 * 0.7,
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
