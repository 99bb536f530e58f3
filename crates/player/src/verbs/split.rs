//! The partition of the verb *Split*: a straight line across the stage that cuts off a minority.

use std::f64::consts::TAU;

use crate::scene::Scene;
use interleave_draw::Point;
use interleave_draw::network::Layout;
use interleave_model::sort::SortShort;
use interleave_model::types::{NodeId, NodeNames};
use interleave_sim::action::{Action, Target};

/// The number of directions in which a line is tried.
const DIRECTIONS: u32 = 24;

/// Cuts off a minority of the servers, with `victim` if possible. A single server loses a client.
pub(super) fn action(scene: &Scene, victim: Option<NodeId>, layout: Option<&Layout>) -> Action {
    let (names, victim) = (scene.names, victim.unwrap_or(NodeId(0)));
    if names.servers == 1 {
        return Action::Isolate(Target::Node(NodeId(1)));
    }
    // No line can run between stacks, or through the picture that the servers stand around.
    if !scene.board.stacks.is_empty() || layout.is_some_and(|it| it.has_middle()) {
        return Action::Isolate(Target::Node(victim));
    }
    let size = ((names.servers - 1) / 2).max(1);
    let by_id = || (0..size).map(|nth| NodeId((victim.0 + nth) % names.servers)).collect();
    let minority = layout.and_then(|it| behind_a_line(it, size, victim)).unwrap_or_else(by_id);
    let side = |inside: bool| {
        names.all().filter(|node| minority.contains(node) == inside).map(Target::Node).collect()
    };
    Action::Partition(vec![side(true), side(false)])
}

/// The nodes behind the best line that has `size` servers behind it.
fn behind_a_line(layout: &Layout, size: u32, victim: NodeId) -> Option<Vec<NodeId>> {
    let names = layout.names;
    let (mut best, mut best_score) = (None, Default::default());
    for direction in 0..DIRECTIONS {
        let axis =
            Point::default().at_angle(TAU * f64::from(direction) / f64::from(DIRECTIONS), 1.0);
        let depth = |node: &NodeId| {
            let at = layout.at(*node);
            (at.x * axis.x + at.y * axis.y + layout.width + layout.height) as u64
        };
        let mut order: Vec<NodeId> = names.all().collect();
        order.sort_short_by_key(depth);
        for count in 1..order.len() {
            let (behind, rest) = order.split_at(count);
            let clients = clients_among(behind, names);
            if count as u32 - clients != size {
                continue;
            }
            // A client on each side shows both halves of the story.
            let gap = depth(&rest[0]) - depth(&behind[count - 1]);
            let score =
                (gap > 0, clients < names.clients, behind.contains(&victim), clients > 0, gap);
            if score > best_score {
                (best, best_score) = (Some(behind.to_vec()), score);
            }
        }
    }
    best
}

fn clients_among(nodes: &[NodeId], names: NodeNames) -> u32 {
    nodes.iter().filter(|node| names.is_client(**node)).count() as u32
}
