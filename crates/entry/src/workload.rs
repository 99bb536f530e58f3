//! What the parser and the fuzzer know about a workload for the user's code.

use super::deed::Deed;
use interleave_model::types::{NodeId, NodeNames, SECOND, Time};
use interleave_sim::info::Params;
use interleave_sim::rng::Rng;
use interleave_sim::run::Run;

/// How long a client waits for its answer, unless the scenario says otherwise.
pub const CLIENT_TIMEOUT: Time = SECOND;

/// A workload without its types.
pub struct WorkloadInfo {
    /// Maelstrom's name for it: `g-set`.
    pub name: &'static str,
    /// A scenario to start from. Its code works as long as nothing fails.
    pub example: &'static str,
    /// The body of each request, with that of its answer.
    pub bodies: &'static [[&'static str; 2]],
    /// The operations of its service that Maelstrom lacks. They parse, but never reach the code.
    pub refused: &'static [&'static str],
    /// The role of the node that provides Maelstrom's services, and runs none of the code.
    pub services_role: &'static str,
    /// True if each call is a transaction.
    pub has_transactions: bool,
    /// The operation that shows what a node knows after so many random operations.
    pub probe: fn(&Params, u64) -> String,
    /// Returns true if an operation does no more than a probe.
    pub is_like_probe: fn(&Params, &str) -> bool,
    /// The words of a random operation, given its number in the run.
    pub operation: fn(&Params, u64, &mut Rng) -> String,
    /// The same for an operation with an aim.
    pub aimed: fn(&Params, u64, Aim, &mut Rng) -> String,
    /// What one client at each node sends in turn, when so many random operations have settled. It is
    /// empty if Maelstrom has no final phase.
    pub last_requests: fn(&Params, u64) -> Vec<String>,
    pub terms: fn(&Params) -> Terms,
    /// The latest event of a node.
    pub deed: fn(&Run, NodeId) -> Option<&Deed>,
    /// Says how to get the interpreter, if the program lacks it.
    pub availability: fn() -> Result<(), String>,
}

/// What an operation is for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Aim {
    /// It shows what a node knows of the latest updates.
    Read,
    Update,
    /// An update that depends on what it finds, such as `cas`, if the workload has one.
    Conditional,
}

/// What the settings demand of the code.
#[derive(Clone, Copy)]
pub struct Terms {
    /// The number of nodes that run it. They come first.
    pub peers: u32,
    pub settle: Time,
    /// The time from which on a new cluster must answer.
    pub ready_at: Time,
    pub available: Available,
    pub messages: u64,
}

/// Which nodes must answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Available {
    Calm,
    Majority,
    Total,
    None,
}

impl Terms {
    /// The node that a client asks.
    pub fn server_of(self, client: NodeId, names: NodeNames) -> NodeId {
        NodeId((client.0 - names.servers) % self.peers)
    }
}
