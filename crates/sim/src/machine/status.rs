//! The state of a cluster after an action: which nodes are down, which links work, and which
//! messages in flight were lost.
//!
//! The event of an action holds this state, so a diagram can draw the periods of faults from any
//! position of a run, without its past.

use super::core::Core;
use super::network::LossReason;
use interleave_model::types::{MessageName, NodeId};

/// The state of all nodes after an event.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ClusterStatus {
    /// Every node.
    pub nodes: Box<[Condition]>,
    /// Messages in flight that this event lost.
    pub lost: Vec<LostMessage>,
}

/// The condition of a node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Condition {
    /// Whether it has crashed.
    pub down: bool,
    /// Whether it is paused.
    pub paused: bool,
    /// The side of a partition. Servers on different sides cannot communicate, neither directly nor
    /// through other servers. `None` for clients.
    pub side: Option<u32>,
}

/// A message that was lost on its way.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LostMessage {
    /// The message's name.
    pub message: MessageName,
    /// The receiver.
    pub to: NodeId,
    /// The event that sent it; 0 for messages sent before the first event.
    pub sent_step: u64,
}

impl ClusterStatus {
    /// Returns the state of all nodes after the current event.
    pub fn of(core: &Core) -> ClusterStatus {
        let names = core.names;
        let cut = |from: u32, to: u32| core.network.link(NodeId(from), NodeId(to)).cut;
        let sides = sides(names.servers, &|a, b| cut(a, b) && cut(b, a));
        let condition = |node: NodeId| Condition {
            down: !core.up[node.index()] && core.nodes[node.index()].crashes > 0,
            paused: core.nodes[node.index()].paused,
            side: sides.get(node.index()).copied(),
        };
        let step = core.steps;
        let now = core.losses.iter().filter(|loss| loss.lost_step == step);
        let gone = |slot: u32| {
            let flight = core.flight(slot);
            LostMessage { message: flight.name, to: flight.to, sent_step: flight.sent_step }
        };
        let on_their_way = now.filter(|loss| !matches!(loss.why, LossReason::Chance));
        let lost = on_their_way.map(|loss| gone(loss.slot)).filter(|gone| gone.sent_step != step);
        ClusterStatus { nodes: names.all().map(condition).collect(), lost: lost.collect() }
    }
}

/// Returns the partition's side of each of `count` nodes: nodes on the same side can communicate,
/// perhaps through others. Side 0 is that of the first node. `apart` says whether two nodes cannot
/// communicate directly.
pub fn sides(count: u32, apart: &dyn Fn(u32, u32) -> bool) -> Vec<u32> {
    let mut sides = vec![u32::MAX; count as usize];
    let mut next = 0;
    for start in 0..count {
        if sides[start as usize] != u32::MAX {
            continue;
        }
        sides[start as usize] = next;
        let mut queue = vec![start];
        while let Some(at) = queue.pop() {
            for other in 0..count {
                if sides[other as usize] == u32::MAX && !apart(at, other) {
                    sides[other as usize] = next;
                    queue.push(other);
                }
            }
        }
        next += 1;
    }
    sides
}
