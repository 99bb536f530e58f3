//! Makes the layout of a stage with groups.

use super::delays::{self, Delays};
use super::fit::{Fit, fit};
use super::frames::{Framed, PADDING};
use super::graph::{Graph, Vertex};
use super::order::order;
use super::picture::Picture;
use super::route::{Route, Terrain};
use super::stacks;
use crate::network::card::CardSize;
use crate::network::cluster::CARDS_MAX;
use crate::network::layout::{Arrangement, Frame, Layout, Places, Plan};
use crate::network::{Cluster, Needs};
use crate::{Area, Point, between};
use interleave_model::sort::SortShort;
use interleave_model::types::{NodeId, NodeNames};
use interleave_sim::info::StagePart;
use interleave_sim::region::{Region, place_of};

/// The distance of cards and frames from the edge of the network.
const MARGIN: f64 = 11.0;
/// The width of a minor card.
const MINOR: f64 = 90.0;
/// The height of a picture below a composed system.
const STRIP: f64 = 128.0;
/// The least width of each of the pictures in that strip.
const NARROWEST: f64 = 330.0;

/// Lays out a composed system with its pictures in a strip below it. The strip gives way if the cards
/// would lose their values, unless an author has named its pictures.
pub fn composed(
    cluster: &Cluster,
    frame: Frame,
    arrangement: &Arrangement,
    parts: &[StagePart],
) -> Layout {
    let (needs, whole) = (&cluster.needs, frame.area);
    let mut panels: Vec<StagePart> =
        parts.iter().copied().filter(|it| it.panel().is_some()).collect();
    let columns = ((whole.width / NARROWEST) as usize).clamp(1, panels.len().max(1));
    if !needs.insists {
        panels.truncate(columns);
    }
    let rows = panels.len().div_ceil(columns) as f64;
    let least = panels.iter().map(|part| least_height(*part, needs)).fold(0.0, f64::max);
    let height = (least * rows).min(whole.height * 0.6);
    let area = Area { height: whole.height - height, ..whole };
    let place = |(nth, part): (usize, &StagePart)| {
        let (width, height) = (whole.width / columns as f64, height / rows);
        let at = Point::new(width * (nth % columns) as f64, height * (nth / columns) as f64);
        (*part, Area { at: at.moved(whole.at.x, area.bottom()), width, height })
    };
    let pictures = panels.iter().enumerate().map(place).collect();

    let leaves_values = || {
        let (graph, between) = (Graph::of(cluster), delays::room(&needs.regions));
        let Fit { sizes: [card, _], lines, .. } =
            fit(cluster, &graph, area.grown(-MARGIN), arrangement.plan, between);
        let natural: usize = (0..=graph.after()).map(|it| graph.lines(it, usize::MAX).len()).sum();
        card.lines > 0 && card.width >= 112.0 && lines.len() <= natural + 1
    };
    let has_strip = needs.insists || !panels.is_empty() && height >= least && leaves_values();
    network(cluster, if has_strip { Frame { area, pictures, ..frame } } else { frame }, arrangement)
}

fn least_height(part: StagePart, needs: &Needs) -> f64 {
    let known = needs.pictures.iter().find(|(title, _)| Some(*title) == part.panel());
    known.map_or(STRIP, |(_, (least, _))| *least)
}

/// Lays out the network. Delays that find no place between their regions get lines below it.
pub fn network(cluster: &Cluster, frame: Frame, arrangement: &Arrangement) -> Layout {
    let (whole, mut reserved) = (frame.area, 0.0);
    loop {
        let area = whole.inset([0.0, 0.0, 0.0, reserved]);
        let frame = || Frame { area, pictures: frame.pictures.clone(), ..frame };
        let graph = Graph::of(cluster);
        let (mut places, frames, routes) = in_rows(cluster, frame(), arrangement)
            .unwrap_or_else(|| in_blocks(cluster, &graph, frame(), arrangement));
        let cards: Vec<Area> = places.drawn().map(|node| places.rect(node)).collect();
        let mut delays = Delays::new(&frames, &routes, &cards, whole.width - 2.0 * MARGIN);
        let needed = delays.lines.len() as f64 * delays::LINE;
        if needed > reserved {
            reserved = needed;
            continue;
        }
        delays.write_lines(Area { at: Point::new(whole.at.x, area.bottom() - 4.0), ..whole });
        places.insists |= graph.is_composed;
        return places.grouped(Picture::new(graph, routes, frames, delays));
    }
}

type Placed = (Places, Vec<Framed>, Vec<Route>);

/// Rows of logs in the order of their regions, each region as a band; `None` if servers are not rows.
fn in_rows(cluster: &Cluster, frame: Frame, arrangement: &Arrangement) -> Option<Placed> {
    let regions = &cluster.needs.regions[..];
    if arrangement.plan != Plan::Rows || cluster.is_composed() {
        return None;
    }
    let mut places = Places::empty(cluster, frame);
    places.follow(cluster, arrangement);
    let (rows, names) = (places.rows?, cluster.names);
    let in_column = |node: &NodeId| places.narrow() || !names.is_client(*node);
    let mut column: Vec<NodeId> = names.all().filter(in_column).collect();
    column.sort_short_by_key(|node| places.at(*node).y as i64);
    let slots: Vec<Point> = column.iter().map(|node| places.at(*node)).collect();
    column.sort_short_by_key(|node| place_of(regions, *node).unwrap_or(regions.len()));
    for (node, slot) in column.iter().zip(&slots) {
        places.nodes[node.index()] = *slot;
    }

    let left = places.rect(column[0]).at.x - places.arcs + 4.0;
    let band = |region: &Region| {
        let first = column.iter().position(|node| region.nodes.contains(node))?;
        let count = column.iter().filter(|node| region.nodes.contains(node)).count() as f64;
        let at = Point::new(left, slots[first].y - rows.pitch / 2.0);
        let area = Area { at, width: rows.right + 5.0 - left, height: rows.pitch * count };
        Some(Framed::new(region, area.inset([0.0, 1.0, 0.0, 1.0]), places.arcs - 6.0))
    };
    // A region without a row has no band, and then cards show more than rows.
    let frames = regions.iter().map(band).collect::<Option<_>>()?;
    Some((places, frames, Vec::new()))
}

/// Fits the cards into an area, and returns their middles. A minor card gets a free corner, or else a
/// strip of its own.
fn fitted(cluster: &Cluster, graph: &Graph, area: Area, plan: Plan) -> (Fit, Vec<Point>) {
    let attempt = |grid: Area| {
        let fit = fit(cluster, graph, grid, plan, delays::room(&cluster.needs.regions));
        let turned =
            |[one, other]: [f64; 2]| if fit.is_level { [one, other] } else { [other, one] };
        let size = [fit.sizes[0].width, fit.sizes[0].height()];
        let mut middles = order(graph, fit.lines.clone(), turned(size));
        for middle in &mut middles {
            [middle.x, middle.y] = turned([middle.x, middle.y]);
        }
        let Some(minor) = graph.vertices.iter().position(|vertex| vertex.is_minor) else {
            return (true, fit, middles);
        };

        let cards = middles.iter().map(|middle| Area::around(*middle, size[0], size[1]));
        let taken: Vec<Area> = cards.chain(fit.areas[..graph.regions].iter().copied()).collect();
        let CardSize { width, .. } = minor_size(&fit);
        let height = minor_size(&fit).height();
        let inner = area.inset([width, height, width, height].map(|it| it / 2.0));
        let (left, top, right, bottom) = (inner.at.x, inner.at.y, inner.right(), inner.bottom());
        let corners = [(left, bottom), (left, top), (right, top), (right, bottom)];
        let corners = corners.map(|(x, y)| Point::new(x, y));
        let is_free = |at: &&Point| {
            taken.iter().all(|it| !it.meets(Area::around(**at, width, height).grown(MARGIN)))
        };
        let free = corners.iter().find(is_free);
        middles[minor] = *free.unwrap_or(&corners[0]);
        (free.is_some(), fit, middles)
    };
    let (_, fit, middles) = match attempt(area) {
        (false, fit, _) => attempt(area.inset([0.0, 0.0, 0.0, minor_size(&fit).height() + MARGIN])),
        found => found,
    };
    (fit, middles)
}

fn minor_size(fit: &Fit) -> CardSize {
    CardSize::new(MINOR, 0).zoomed(fit.sizes[0].zoom)
}

fn in_blocks(cluster: &Cluster, graph: &Graph, frame: Frame, arrangement: &Arrangement) -> Placed {
    let (regions, names) = (&cluster.needs.regions[..], cluster.names);
    let (fit, mut middles) = fitted(cluster, graph, frame.area.grown(-MARGIN), arrangement.plan);
    let minor = graph.vertices.iter().find(|vertex| vertex.is_minor);
    let mut places = Places::empty(cluster, frame);
    places.minor = minor.map(|vertex| (vertex.nodes[0], minor_size(&fit)));
    let Fit { sizes, is_level, areas, gap, .. } = fit;
    places.set_cards(sizes);
    places.shown = shown(graph, names);
    for (vertex, middle) in graph.vertices.iter().zip(&mut middles) {
        if let Some((_, x, y)) = arrangement.moved.iter().find(|it| it.0 == vertex.nodes[0]) {
            // A card that the user has moved stays in its frame.
            let room = match vertex.block < graph.regions {
                true => areas[vertex.block].inset(PADDING),
                false => Area::new(places.width, places.height),
            };
            let Area { width, height, .. } = places.rect(vertex.nodes[0]);
            let room = room.inset([width, height, width, height].map(|it| it / 2.0));
            *middle = room.nearest(Point::new(x * places.width, y * places.height), 0.0);
        }
        vertex.nodes.iter().for_each(|node| places.nodes[node.index()] = *middle);
    }
    if !graph.is_composed && graph.vertices.len() <= CARDS_MAX as usize {
        places.bends = places.detours();
    }

    let outline = |it: &Vertex| stacks::outline(places.rect(it.nodes[0]), it.nodes.len());
    let obstacles = graph.vertices.iter().map(outline).collect();
    let (bounds, margin) = (places.area.grown(1.0), between((gap - 7.0) / 2.0, 1.0, 10.0));
    let routes = Terrain { obstacles, bounds, margin, is_level }.routes(&graph.edges, &middles);
    let framed =
        |(region, area): (&Region, &Area)| Framed::new(region, *area, area.width).clear_of(&routes);
    let frames = regions.iter().zip(&areas).map(framed).collect();
    (places, frames, routes)
}

/// For each node, the one whose card stands for it.
fn shown(graph: &Graph, names: NodeNames) -> Vec<Option<NodeId>> {
    let card =
        |node| graph.vertices.iter().find(|it| it.nodes.contains(&node)).map(|it| it.nodes[0]);
    if graph.is_composed { names.all().map(card).collect() } else { Vec::new() }
}
