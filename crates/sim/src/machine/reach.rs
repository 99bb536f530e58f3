//! Which nodes can exchange messages at one moment.

use super::core::Core;
use crate::description::load::Slowdown;
use interleave_model::types::{MILLISECOND, NodeId, NodeNames, Time};

/// The loss rate of a link that delivers nothing, in parts per million.
const TOTAL_LOSS: u32 = 1_000_000;
/// From this loss rate on, retries may no longer make up for the losses.
const HEAVY_LOSS: u32 = 100_000;
/// A server or a link that needs longer than this for a message may miss timeouts.
const SLOW_SERVICE: Time = 20 * MILLISECOND;

/// The connectivity of a cluster. Sets of nodes have one bit for each node.
#[derive(Clone, Copy)]
#[doc(hidden)]
pub struct Reach<'a>(pub(crate) &'a Core);

impl Reach<'_> {
    /// The nodes of the cluster.
    pub fn names(self) -> NodeNames {
        self.0.names
    }

    /// Returns true if a node is neither down nor paused.
    pub fn runs(self, node: NodeId) -> bool {
        self.0.up[node.index()] && !self.0.nodes[node.index()].paused
    }

    /// Returns true if a message from one node would be handled by the other.
    pub fn delivers(self, from: NodeId, to: NodeId) -> bool {
        let link = self.0.network.link(from, to);
        let is_open = !link.cut && !link.held && link.conditions.loss_ppm < TOTAL_LOSS;
        self.runs(from) && self.runs(to) && (from == to || is_open)
    }

    /// Returns true if messages get through in both directions.
    pub fn connects(self, a: NodeId, b: NodeId) -> bool {
        self.delivers(a, b) && self.delivers(b, a)
    }

    /// The servers that a node is connected to. A server that runs is among its own peers.
    pub fn peers(self, node: NodeId) -> u64 {
        let peers = self.names().servers().filter(|other| self.connects(node, *other));
        peers.fold(0, |set, peer| set | 1 << peer.0)
    }

    /// Says why a node that does not answer is silent: `n1 is paused`.
    pub fn absence(self, node: NodeId) -> String {
        let state = match (self.0.up[node.index()], self.runs(node)) {
            (false, _) => "down",
            (true, false) => "paused",
            (true, true) => "cut off",
        };
        format!("{} is {state}", self.names().name(node))
    }

    /// The first server from which some client can get no answer.
    pub(crate) fn silent_server(self) -> Option<NodeId> {
        let names = self.names();
        names.servers().find(|server| names.clients().any(|client| !self.connects(client, *server)))
    }

    /// The longest round trip over a link that works.
    pub(crate) fn round_trip(self) -> Time {
        let links = self.open_links().map(|(from, to)| self.0.network.link(from, to));
        links.map(|link| link.conditions.round_trip()).max().unwrap_or(0)
    }

    /// Names a fault that may stop even nodes that reach each other.
    pub(crate) fn doubt(self) -> Option<&'static str> {
        let (network, names) = (&self.0.network, self.names());
        let is_lossy = |(from, to)| network.link(from, to).conditions.loss_ppm >= HEAVY_LOSS;
        if self.open_links().any(is_lossy) || network.hinders(self.0.now) {
            return Some("messages get lost or delayed");
        }
        let is_slow =
            |node: NodeId| self.runs(node) && self.0.nodes[node.index()].slowdown != Slowdown::NONE;
        if names.servers().any(is_slow) || !self.0.is_prompt(SLOW_SERVICE) {
            return Some("some servers or links are slow");
        }
        // In a clean partition, servers that hear each other have the same peers.
        let peers: Vec<u64> = names.servers().map(|server| self.peers(server)).collect();
        let mut links = self.open_links().filter(|(from, to)| !names.is_client(*from.max(to)));
        if links.any(|(from, to)| peers[from.index()] != peers[to.index()]) {
            return Some("some links are cut");
        }
        None
    }

    fn open_links(self) -> impl Iterator<Item = (NodeId, NodeId)> {
        let names = self.names();
        let pairs = names.all().flat_map(move |from| names.all().map(move |to| (from, to)));
        pairs.filter(move |(from, to)| from != to && self.delivers(*from, *to))
    }
}
