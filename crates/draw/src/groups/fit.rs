//! Tries sizes of cards and grids, and takes the combination that shows the most and leaves room for
//! links. All scores are in the same unit as distances.

use super::frames;
use super::graph::Graph;
use super::grid::{ACROSS, ALONG, Block, Grid, Line, widest};
use crate::network::arrange::{client_size, fit_worth, sizes};
use crate::network::card::{CardSize, head_width};
use crate::network::{Cluster, Plan};
use crate::scale::SMALLEST;
use crate::{Area, between, text};
use interleave_model::sort::SortShort;

/// The widths of the cards of parts.
const WIDTHS: [f64; 12] =
    [220.0, 192.0, 168.0, 148.0, 132.0, 122.0, 112.0, 100.0, 90.0, 80.0, 68.0, 60.0];
/// The width in which the values of a part read well.
const READABLE: f64 = 148.0;
/// The worth of a part's card by its number of lines.
const LINES_WORTH: [f64; 3] = [0.0, 150.0, 200.0];
/// The worth of that width, of whole names, of roles beside them, and of each line that is pinned.
const WORTH: (f64, f64, f64, f64) = (130.0, 90.0, 14.0, 300.0);
/// The magnifications of the smallest cards, if not even those fit.
const SHRUNK: [f64; 5] = [0.85, 0.7, 0.55, 0.4, 0.25];
/// Their width before that.
const SHRUNK_WIDTH: f64 = 80.0;

/// The most cards of a line that are tried, and the most lines of a strip.
const LIMITS: [usize; 11] = [usize::MAX, 16, 12, 10, 8, 6, 5, 4, 3, 2, 1];
/// The cost of calls that run along the shorter side of the stage.
const TURNED: f64 = 45.0;
/// The cost of dividing any line, and that of each line which this adds.
const DIVIDED: (f64, f64) = (40.0, 6.0);
/// The cost of consumers that stand before their queue.
const TUCKED: f64 = 12.0;
/// The cost of each further strip.
const FOLDED: f64 = 100.0;
/// The cost of two regions that are not neighbours, so that their delay cannot stand between them.
const DISTANT: f64 = 24.0;

/// The least gap between cards, the one that links or messages need, and the greatest.
#[derive(Clone, Copy)]
struct Gap(f64, f64, f64);

/// The chosen cards and their grid.
pub struct Fit {
    /// The sizes of the cards of servers and of clients.
    pub sizes: [CardSize; 2],
    pub is_level: bool,
    /// The area of each block.
    pub areas: Vec<Area>,
    pub lines: Vec<Line>,
    /// The least gap between two cards.
    pub gap: f64,
}

/// Fits a graph into an area. `between` is the room for the words of a delay.
pub fn fit(cluster: &Cluster, graph: &Graph, area: Area, plan: Plan, between: [f64; 2]) -> Fit {
    let search = Search { graph, area, plan, between, shapes: shapes(cluster, graph) };
    let mut sizes = if graph.is_composed { part_sizes(cluster) } else { peer_sizes(cluster) };
    sizes.sort_short_by_key(|(worth, _)| -worth.round() as i64);
    let tag = CardSize::new(SHRUNK_WIDTH, 0);
    let shrunk = |by: &f64| search.best(&[(0.0, [tag.zoomed(*by); 2])], area);
    let found = search.best(&sizes, area).or_else(|| SHRUNK.iter().find_map(shrunk));
    // Eight frames do not fit into a tiny stage at any size of cards, and then reach beyond it.
    found.unwrap_or_else(|| fit(cluster, graph, area.grown(area.width / 8.0 + 8.0), plan, between))
}

fn part_sizes(cluster: &Cluster) -> Vec<(f64, [CardSize; 2])> {
    let board = &cluster.outline;
    let (mut name, mut head, mut pinned) = (0.0, 0.0, 0);
    for stack in board.stacks.iter().filter(|stack| !stack.is_minor) {
        let shown = stack.name.clone() + if board.is_open(stack) { "-10" } else { "" };
        name = f64::max(name, text::width(&shown, SMALLEST, true) + 16.0);
        head = f64::max(head, head_width(&shown, "primary"));
        pinned = pinned.max(stack.card.pins.lines);
    }
    let mut sizes = Vec::new();
    for lines in 0..=pinned.max(LINES_WORTH.len() - 1) {
        for width in WIDTHS.into_iter().filter(|width| *width < head.max(READABLE) + 28.0) {
            // Values need more width than a name alone.
            let enough = if lines == 0 { between(head, 100.0, READABLE) } else { READABLE };
            let worth = LINES_WORTH[lines.min(LINES_WORTH.len() - 1)]
                + WORTH.0 * (width / enough).min(1.0)
                + WORTH.1 * (width / name).min(1.0).powi(4)
                + WORTH.2 * f64::from(width >= head)
                + WORTH.3 * lines.min(pinned) as f64
                + width / 20.0;
            if lines == 0 || width >= 100.0 {
                sizes.push((worth, [CardSize::new(width, lines); 2]));
            }
        }
    }
    sizes
}

fn peer_sizes(cluster: &Cluster) -> Vec<(f64, [CardSize; 2])> {
    let with_client = |(worth, server): (f64, CardSize)| {
        let client = client_size(CardSize { stacked: false, ..server }, &cluster.needs);
        let sizes = [server, CardSize { width: client.width.min(server.width), ..client }];
        (worth + fit_worth(cluster, sizes), sizes)
    };
    // Messages between regions need the room that magnified cards would take.
    let sizes = sizes(&cluster.needs).into_iter().filter(|(_, size)| size.zoom == 1.0);
    sizes.map(with_client).collect()
}

/// The blocks for each limit on lines and strips that changes anything, with their cost.
fn shapes(cluster: &Cluster, graph: &Graph) -> Vec<(f64, Vec<Block>)> {
    let lines_of = |most| Vec::from_iter((0..=graph.after()).map(|it| graph.lines(it, most)));
    let longest = |all: &[Vec<Vec<usize>>]| all.iter().map(Vec::len).max().unwrap_or(0);
    let natural = lines_of(usize::MAX);
    let breadth = natural.iter().map(|lines| widest(lines)).max().unwrap_or(0);

    let mut shapes = Vec::new();
    let tucked = Vec::from_iter(natural.iter().map(|lines| graph.tucked(lines.clone())));
    let divided = LIMITS.into_iter().filter(|most| *most < breadth).map(lines_of);
    let divided = divided.map(|all| (if graph.is_composed { DIVIDED } else { (0.0, 0.0) }, all));
    let whole = [((0.0, 0.0), natural.clone()), ((TUCKED, 0.0), tucked.clone())];
    for (costs, all) in whole.into_iter().take(1 + usize::from(tucked != natural)).chain(divided) {
        let (length, added) = (longest(&all), longest(&all).saturating_sub(longest(&natural)));
        let cost = costs.0 + costs.1 * added as f64;
        let folds = |strip: &usize| graph.is_composed && (2..length).contains(strip);
        for strip in LIMITS.into_iter().filter(|strip| *strip == usize::MAX || folds(strip)) {
            let block = |(nth, lines): (usize, &Vec<Vec<usize>>)| {
                let frame = cluster.needs.regions.get(nth).map(frames::least_width);
                Block::new(lines.clone(), strip, frame).leaning(lean(graph, nth))
            };
            let cost = cost + FOLDED * (length.div_ceil(strip).max(1) - 1) as f64;
            shapes.push((cost, all.iter().enumerate().map(block).collect()));
        }
    }
    shapes
}

/// The parts of a region that has only later ones stand at the end of its frame, beside their like.
fn lean(graph: &Graph, block: usize) -> f64 {
    let first = |is_meant: &dyn Fn(usize) -> bool| {
        graph.vertices.iter().filter(|it| is_meant(it.block)).map(|it| it.depth).min()
    };
    match graph.is_composed && block < graph.regions {
        true if first(&|it| it == block) > first(&|it| it < graph.regions) => 1.0,
        true => -1.0,
        false => 0.0,
    }
}

/// The ways to put the blocks into groups, with their cost.
fn groupings(graph: &Graph) -> Vec<(f64, Vec<Vec<usize>>)> {
    let outside = |block: usize| {
        Vec::from_iter(
            graph.vertices.iter().any(|it| it.block == block && !it.is_minor).then_some(block),
        )
    };
    let (before, after) = (outside(graph.before()), outside(graph.after()));
    let regions: Vec<usize> = (0..graph.regions).collect();
    let mut all: Vec<Vec<Vec<usize>>> = Vec::new();
    for each in 1..=graph.regions.max(1) {
        let between = |groups: Vec<&[usize]>| {
            let groups = [&before[..]].into_iter().chain(groups).chain([&after[..]]);
            groups.filter(|group| !group.is_empty()).map(Vec::from).collect()
        };
        all.push(between(regions.rchunks(each).rev().collect()));
        all.push(between(regions.chunks(each).collect()));
        if !graph.is_composed && each > 1 {
            // Clients can have the corner that an odd number of regions leaves free.
            all.push([&regions[..], &before].concat().chunks(each).map(Vec::from).collect());
        }
    }
    all.dedup();
    all.into_iter().map(|groups| (cost_of(graph, &groups), groups)).collect()
}

/// The cost of the regions that are not neighbours, and of the calls that pass a group.
fn cost_of(graph: &Graph, groups: &[Vec<usize>]) -> f64 {
    // The index of a block's group, and the part of that group which it has.
    let place = |block: usize| {
        let of_group = |(nth, group): (usize, &Vec<usize>)| {
            let (index, count) = (group.iter().position(|it| *it == block)?, group.len() as f64);
            Some((nth, index as f64 / count, (index + 1) as f64 / count))
        };
        groups.iter().enumerate().find_map(of_group).unwrap_or_default()
    };
    let is_distant = |(one, other): &(usize, usize)| {
        let (one, other) = (place(*one), place(*other));
        let shared = one.2.min(other.2) - one.1.max(other.1);
        match one.0.abs_diff(other.0) {
            0 => shared < -0.01,
            1 => shared < 0.01,
            _ => true,
        }
    };
    let pairs = (0..graph.regions).flat_map(|one| (0..one).map(move |other| (one, other)));
    let group = |card: usize| place(graph.vertices[card].block).0;
    let passing = graph.evident().filter(|edge| group(edge.from).abs_diff(group(edge.to)) > 1);
    DISTANT * (pairs.filter(is_distant).count() + 3 * passing.count().min(2)) as f64
}

struct Search<'a> {
    graph: &'a Graph,
    area: Area,
    plan: Plan,
    between: [f64; 2],
    shapes: Vec<(f64, Vec<Block>)>,
}

impl Search<'_> {
    /// The first of the best grids for some sizes of cards, which come in the order of their worth.
    fn best(&self, sizes: &[(f64, [CardSize; 2])], area: Area) -> Option<Fit> {
        let (groupings, between) = (groupings(self.graph), self.between);
        let mut best: Option<(f64, [CardSize; 2], Grid<'_>, [f64; 2])> = None;
        for &(worth, sizes) in sizes {
            let card = [sizes[0].width, sizes[0].height().max(sizes[1].height())];
            for (turn_cost, is_level) in self.directions() {
                let limits = self.gaps(is_level, sizes[0].zoom.min(1.0));
                let most = self.room_worth(limits, limits.map(|gap| gap.2));
                for (shape_cost, blocks) in &self.shapes {
                    for (group_cost, groups) in &groupings {
                        let score = worth - turn_cost - shape_cost - group_cost;
                        let beats = |score: f64| best.as_ref().is_none_or(|it| score > it.0 + 0.01);
                        let grid = Grid { blocks, groups, is_level, card, between };
                        let gaps = beats(score + most).then(|| widest_gaps(&grid, area, limits));
                        let Some(gaps) = gaps.flatten() else { continue };
                        let score = score + self.room_worth(limits, gaps);
                        if beats(score) {
                            best = Some((score, sizes, grid, gaps));
                        }
                    }
                }
            }
        }
        let (_, sizes, grid, gaps) = best?;
        let (areas, lines) = grid.place(area, gaps);
        Some(Fit { sizes, is_level: grid.is_level, areas, lines, gap: gaps[0].min(gaps[1]) })
    }

    /// Whether calls may run from left to right, and from top to bottom, with the cost of each.
    fn directions(&self) -> Vec<(f64, bool)> {
        let is_wide = self.area.width >= 440.0 && self.area.width > self.area.height;
        match self.plan {
            Plan::Row => vec![(0.0, true)],
            Plan::Tiers => vec![(0.0, false)],
            _ => {
                vec![(0.0, is_wide), (if self.graph.is_composed { TURNED } else { 1.0 }, !is_wide)]
            }
        }
    }

    /// The limits of the gaps along and across.
    fn gaps(&self, is_level: bool, zoom: f64) -> [Gap; 2] {
        let gaps = match (self.graph.is_composed, is_level) {
            (true, true) => [Gap(20.0, 52.0, 120.0), Gap(14.0, 22.0, 44.0)],
            (true, false) => [Gap(16.0, 36.0, 64.0), Gap(14.0, 22.0, 56.0)],
            // A message is wider than high.
            (false, true) => [Gap(12.0, 90.0, 130.0), Gap(10.0, 40.0, 70.0)],
            (false, false) => [Gap(10.0, 40.0, 70.0), Gap(12.0, 90.0, 130.0)],
        };
        gaps.map(|Gap(least, needed, most)| Gap(least * zoom, needed * zoom, most * zoom))
    }

    fn room_worth(&self, limits: [Gap; 2], gaps: [f64; 2]) -> f64 {
        let weights = if self.graph.is_composed { [50.0, 16.0] } else { [40.0, 40.0] };
        let worth = |axis: usize| {
            let (Gap(_, needed, most), gap) = (limits[axis], gaps[axis]);
            weights[axis] * ((gap / needed).min(1.0) + 0.1 * gap / most)
        };
        worth(ALONG) + worth(ACROSS)
    }
}

/// The widest gaps with which a grid fits an area, if it fits at all.
fn widest_gaps(grid: &Grid<'_>, area: Area, limits: [Gap; 2]) -> Option<[f64; 2]> {
    let room = grid.turned([area.width, area.height]);
    let fits = |axis: usize, gap: f64| grid.length(axis, gap) <= room[axis];
    let widest = |axis: usize| {
        let Gap(mut low, _, mut high) = limits[axis];
        while high - low > 0.5 {
            let middle = low.midpoint(high);
            *(if fits(axis, middle) { &mut low } else { &mut high }) = middle;
        }
        low
    };
    [ALONG, ACROSS]
        .iter()
        .all(|&axis| fits(axis, limits[axis].0))
        .then(|| [ALONG, ACROSS].map(widest))
}
