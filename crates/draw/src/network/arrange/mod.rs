//! Arranges cards in an area. It tries sizes of cards and ways to place them, and takes the
//! combination that shows the most and leaves room for messages.

mod forms;
mod steady;

use self::forms::Job;
use super::card::CardSize;
use super::cluster::{Cluster, Needs};
use super::lines::Fit;
use crate::{Area, Point, between};
use interleave_model::types::NodeId;
use interleave_model::view::Card;

/// The least and the greatest width of a server's full card.
const FULL: (f64, f64) = (136.0, 220.0);
/// The widths of smaller cards.
const SMALL: [f64; 4] = [172.0, 146.0, 116.0, 96.0];
/// The width of a card that has only a name.
const TAG: f64 = 66.0;
/// The same for a client whose card an author has hidden.
const BARE: f64 = 84.0;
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
/// The cost of a placement that is less natural, and of one that hides the shape of the system.
const COSTS: (f64, f64) = (5.0, 56.0);
/// Up to this many servers keep the shape of their system, however small their cards get for it.
const SHAPELY: u32 = 7;
/// The part of their worth that an engine's pinned parts keep. Room for messages matters more.
const PINS_KEPT: f64 = 0.05;
/// The part of the area beyond which its cards would hide messages, and the cost of a whole area more.
const CROWDING: (f64, f64) = (0.4, 600.0);

/// The places of cards.
#[derive(Clone, Debug, Default)]
pub struct Placement {
    /// The middle of each node.
    pub places: Vec<(NodeId, Point)>,
    cost: f64,
    /// True if it departs from the steady form, which had no room for what an author has named.
    pub is_makeshift: bool,
}

/// Returns the sizes of the cards of servers and of clients, and their places; `None` if no cards
/// fit. With `strict`, tiers run from top to bottom even if another way has more room.
pub fn arrange(
    cluster: &Cluster,
    area: Area,
    stage_width: f64,
    strict: bool,
) -> Option<([CardSize; 2], Placement)> {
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
    for (worth, mut sizes) in full.chain(small).chain(wide) {
        if needs.has_bare_clients {
            sizes[1] = CardSize::new(BARE, 0);
        }
        // The shape that a reader has chosen comes before what an engine has pinned.
        let pins = if strict && !needs.insists { 0.0 } else { fit_worth(cluster, sizes) };
        let worth = match needs.insists {
            true => worth + pins,
            false => worth + pins * PINS_KEPT - crowding(cluster, sizes, area),
        };
        if best.as_ref().is_some_and(|best| best.0 >= worth + room_worth(CLEARANCE.2)) {
            continue;
        }
        let job = Job { cluster, sizes, strict };
        let placements = if needs.is_steady && !strict {
            steady::placements(&job, area, stage_width)
        } else {
            job.whole(area)
        };
        let Some((score, placement)) = job.best(placements) else { continue };
        if best.as_ref().is_none_or(|best| best.0 < worth + score) {
            best = Some((worth + score, sizes, placement));
        }
    }
    best.map(|(_, sizes, placement)| (sizes, placement))
}

/// Returns true if the shape of the system matters more than what the cards show. What an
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
            // Cards to which an author has left no line give its room to the messages.
            if needs.insists && (needs.lines, lines) == (0, 1) {
                sizes.push((worth, CardSize::new(width, 0).stacked(true)));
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
