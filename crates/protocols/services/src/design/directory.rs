//! What the control decides, and what it is told.

use super::nodes::Nodes;
use super::plan::{Plan, Shard};
use interleave_model::types::{MILLISECOND, NodeId, Time};

/// The time between two reports of a node.
pub const REPORT_PERIOD: Time = 250 * MILLISECOND;

/// Which node does what. Every node has a copy on stable storage, which may be out of date.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Directory {
    pub version: u64,
    /// The nodes that autoscaling has not started.
    pub absent: Nodes,
    /// The nodes that it has started, but that are not ready yet.
    pub starting: Nodes,
    /// One for each of [`Plan::shards`].
    pub shards: Vec<Roles>,
}

/// The roles in a shard.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Roles {
    /// The number of the primary, from 1.
    pub epoch: u64,
    pub primary: NodeId,
    /// The replicas for which a synchronous write waits.
    pub awaited: Nodes,
    /// Those of them that are known to have every acknowledged write.
    pub in_sync: Nodes,
}

/// What a node tells the control.
#[derive(Clone, Copy, Debug, Default, Hash)]
pub struct Report {
    /// The version of its directory.
    pub version: u64,
    /// Of a service: the share of its workers' time that was used since the last report, in
    /// millionths. `None` unless it is ready.
    pub busy: Option<u32>,
    /// Of a database: its epoch and position. `None` after it has lost its disk.
    pub progress: Option<(u64, u64)>,
    /// Of a primary: the replicas that have all writes which it has acknowledged.
    pub caught_up: Nodes,
    /// Of a primary: the replicas that have not answered it within the time for a failover.
    pub unreachable: Nodes,
}

impl Directory {
    /// The directory at the start of a run.
    pub fn new(plan: &Plan) -> Directory {
        let spare = plan.blueprint.parts.iter().flat_map(|part| {
            &part.nodes[part.scaling().map_or(part.nodes.len(), |rules| rules.least as usize)..]
        });
        let roles = |shard: &Shard| {
            let replicas = shard.nodes - Nodes::one(shard.first_primary);
            Roles { epoch: 1, primary: shard.first_primary, awaited: replicas, in_sync: replicas }
        };
        let (absent, shards) = (spare.copied().collect(), plan.shards.iter().map(roles).collect());
        Directory { version: 0, absent, starting: Nodes::NONE, shards }
    }

    /// Those of some nodes that take requests.
    pub fn ready(&self, nodes: Nodes) -> Nodes {
        nodes - self.absent - self.starting
    }
}
