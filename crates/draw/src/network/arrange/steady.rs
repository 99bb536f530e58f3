//! The form of a cluster in a lesson, or wherever an author names the pictures.
//!
//! Each step of a lesson has other cards, and leaves the network another part of the stage. The form
//! depends on neither, but only on the system and the width of the whole stage. So from step to step it is
//! stretched, and never turned.

use super::forms::Job;
use super::{COSTS, PINS_WORTH, Placement};
use crate::Area;
use interleave_model::types::NodeId;
use interleave_model::view::Arrangement;

/// The cost of any other form. Only a pinned part is worth more.
const MAKESHIFT: f64 = PINS_WORTH.1 * 0.7;
/// The cost of moving the servers down, and to the right, to make way for clients.
const SHIFTS: (f64, f64) = (15.0, 120.0);
/// A stage below this width needs a flat form, in case a step puts a picture under the network.
const SMALL: f64 = 720.0;
/// The part of a stage's width that each card of a line needs.
const PITCH: f64 = 108.0;
/// More peers than this stand in a grid.
const CIRCLE_MAX: usize = 8;
/// The gaps that are tried between clients and servers.
const GAPS: [f64; 3] = [56.0, 30.0, 10.0];

/// Returns the placements in the steady form, and then all others as a last resort.
pub(super) fn placements(job: &Job<'_>, area: Area, stage_width: f64) -> Vec<Placement> {
    let mut all = with_clients(job, area, stage_width);
    for other in job.whole(area) {
        all.push(Placement { cost: MAKESHIFT + other.cost / 10.0, is_makeshift: true, ..other });
    }
    all
}

/// Clients stand along the upper edge. The first two keep their corners if a later step adds more.
fn with_clients(job: &Job<'_>, area: Area, stage_width: f64) -> Vec<Placement> {
    let (names, client) = (job.cluster.names, job.sizes[1]);
    let mut all = servers(job, area, stage_width);
    if names.clients == 0 {
        return all;
    }
    let pitch = (area.width - client.width) / f64::from(names.clients - 1).max(1.0);
    // If they would touch, every second one stands lower.
    let drop = if names.clients > 1 && pitch < client.width + GAPS[2] {
        client.height() + GAPS[2] / 2.0
    } else {
        0.0
    };
    let height = client.height() + drop;
    if client.width > area.width || height > area.height {
        return Vec::new();
    }
    let mut make_way = |margins: [f64; 4], cost: f64| {
        let placements = servers(job, area.inset(margins), stage_width).into_iter();
        all.extend(placements.map(|it| Placement { cost: it.cost + cost, ..it }));
    };
    for gap in GAPS {
        make_way([0.0, height + gap, 0.0, 0.0], SHIFTS.0);
        if names.clients == 1 {
            make_way([client.width + 2.0 * gap, 0.0, 0.0, 0.0], SHIFTS.1);
        }
    }
    let first = area.at.moved(client.width / 2.0, client.height() / 2.0);
    let mut order = Vec::from_iter(names.clients());
    if order.len() > 2 {
        order[1..].rotate_left(1);
    }
    for (nth, node) in order.into_iter().enumerate() {
        let at = first.moved(pitch * nth as f64, drop * (nth % 2) as f64);
        all.iter_mut().for_each(|placement| placement.places.push((node, at)));
    }
    all
}

fn servers(job: &Job<'_>, area: Area, stage_width: f64) -> Vec<Placement> {
    let nodes = Vec::from_iter(job.cluster.names.servers());
    let (count, most) = (nodes.len(), (stage_width / PITCH) as usize);
    let mut lines = match &job.cluster.shape {
        Arrangement::Tiers(tiers) => wrapped(tiers, most),
        Arrangement::Circle if count > CIRCLE_MAX => wrapped(&[nodes], most.min(count.isqrt() + 1)),
        _ if count == 2 => vec![nodes],
        _ => return job.circles(&nodes, area),
    };
    if stage_width < SMALL
        && let [one, other] = lines.concat()[..]
    {
        let upright = job.lines(&lines, area, false, 0.0).filter(|_| lines.len() == 2);
        return upright.into_iter().chain(diagonal(job, [one, other], area)).collect();
    }
    // Two tiers of one node each share a line, which leaves height for the links below them.
    if stage_width < SMALL && matches!(&lines[..], [one, two, _, ..] if one.len() + two.len() == 2)
    {
        let second = lines.remove(1);
        lines[0].extend(second);
    }
    Vec::from_iter(job.lines(&lines, area, false, 0.0))
}

/// Breaks each tier into lines of equal length, with at most that many nodes.
fn wrapped(tiers: &[Vec<NodeId>], most: usize) -> Vec<Vec<NodeId>> {
    let mut lines = Vec::new();
    for tier in tiers.iter().filter(|tier| !tier.is_empty()) {
        let count = tier.len().div_ceil(most.max(1));
        lines.extend(tier.chunks(tier.len().div_ceil(count)).map(<[NodeId]>::to_vec));
    }
    lines
}

/// A pair in opposite corners has room in a flat area as well as in a narrow one.
fn diagonal(job: &Job<'_>, [one, other]: [NodeId; 2], area: Area) -> Option<Placement> {
    let size = job.sizes[0];
    let (x, y) = ((area.width - size.width) / 2.0, (area.height - size.height()) / 2.0);
    let places = vec![(one, area.middle().moved(-x, -y)), (other, area.middle().moved(x, y))];
    (x >= 0.0 && y >= 0.0).then_some(Placement { places, cost: COSTS.1, is_makeshift: false })
}
