//! The cards of a stage, the calls between them, and the block in which each stands.

use crate::network::Cluster;
use interleave_model::types::NodeId;
use interleave_model::view::{Arrangement, Board, Icon};
use interleave_sim::region::{Region, place_of};

/// A card: of a node, or of a closed stack.
#[derive(Debug)]
pub struct Vertex {
    /// The nodes that it stands for. It is drawn as the first of them.
    pub nodes: Vec<NodeId>,
    /// The name of its part; empty among peers.
    pub name: String,
    /// The index of its block: that of its region, or one of the two after these.
    pub block: usize,
    /// The earliest line in which it may stand.
    pub depth: usize,
    /// The number of calls in the longest chain that it starts.
    pub reach: usize,
    /// True for a queue, from which its callees fetch their work.
    is_queue: bool,
    /// True if it only manages the others, and stands in a corner.
    pub is_minor: bool,
}

/// What joins two cards.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Bond {
    /// The first calls the second.
    Call,
    /// The same, but only when the usual callee has failed.
    Standby,
    /// Both belong to one part, and one copies the data of the other.
    Copy,
}

/// Two cards that talk to each other.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Edge {
    pub from: usize,
    pub to: usize,
    pub bond: Bond,
}

#[derive(Debug)]
pub struct Graph {
    pub vertices: Vec<Vertex>,
    pub edges: Vec<Edge>,
    /// The number of regions. Two blocks without a frame follow theirs: that of the cards before all
    /// regions, and that of the cards which a region calls.
    pub regions: usize,
    /// True for the parts of a composed system, false for peers.
    pub is_composed: bool,
}

impl Graph {
    pub fn of(cluster: &Cluster) -> Graph {
        let regions = &cluster.needs.regions[..];
        let mut graph = Graph {
            vertices: Vec::new(),
            edges: Vec::new(),
            regions: regions.len(),
            is_composed: cluster.is_composed(),
        };
        match graph.is_composed {
            true => graph.add_parts(&cluster.outline, regions),
            false => graph.add_peers(cluster, regions),
        }
        graph
    }

    /// The block of the cards that stand before all regions.
    pub fn before(&self) -> usize {
        self.regions
    }

    /// The block of the cards outside of all regions that a region calls.
    pub fn after(&self) -> usize {
        self.regions + 1
    }

    /// The edges that are drawn while nothing travels on them.
    pub fn evident(&self) -> impl Iterator<Item = &Edge> {
        self.edges.iter().filter(|edge| edge.bond != Bond::Standby)
    }

    fn add(&mut self, nodes: Vec<NodeId>, regions: &[Region]) -> &mut Vertex {
        let block = place_of(regions, nodes[0]).unwrap_or(self.before());
        let (name, depth, reach, is_queue, is_minor) = Default::default();
        self.vertices.push(Vertex { nodes, name, block, depth, reach, is_queue, is_minor });
        self.vertices.last_mut().expect("it was just added")
    }

    fn add_peers(&mut self, cluster: &Cluster, regions: &[Region]) {
        let tier = |node| match &cluster.shape {
            Arrangement::Tiers(tiers) => tiers.iter().position(|tier| tier.contains(&node)),
            _ => None,
        };
        for node in cluster.names.clients().chain(cluster.names.servers()) {
            self.add(vec![node], regions).depth = tier(node).unwrap_or(0);
        }
    }

    fn add_parts(&mut self, board: &Board, regions: &[Region]) {
        let mut cards = Vec::new();
        for (index, stack) in board.stacks.iter().enumerate() {
            let first = self.vertices.len();
            let each = if board.is_open(stack) { 1 } else { stack.nodes.len().max(1) };
            let touches = |&(from, to): &(usize, usize)| from == index || to == index;
            let depth = match stack.card.icon {
                Icon::Person => 0,
                // A part without calls waits where its kind usually stands.
                _ if board.arrows.iter().any(touches) => 1,
                Icon::Balancer => 1,
                Icon::Server => 2,
                _ => 3,
            };
            for nodes in stack.nodes.chunks(each) {
                let vertex = self.add(nodes.to_vec(), regions);
                (vertex.depth, vertex.is_minor) = (depth, stack.is_minor);
                vertex.is_queue = stack.card.icon == Icon::Queue;
                vertex.name.clone_from(&stack.name);
            }
            cards.push(first..self.vertices.len());
        }
        let calls = board.arrows.iter().map(|ends| (*ends, Bond::Call));
        for ((caller, callee), bond) in
            calls.chain(board.standbys.iter().map(|it| (*it, Bond::Standby)))
        {
            if board.stacks[caller].name == board.stacks[callee].name {
                let ends = cards[caller].clone().zip(cards[callee].clone()).take(1);
                let bond = if bond == Bond::Call { Bond::Copy } else { bond };
                self.edges.extend(ends.map(|(from, to)| Edge { from, to, bond }));
                continue;
            }
            for from in cards[caller].clone() {
                for to in cards[callee].clone() {
                    self.edges.push(Edge { from, to, bond });
                }
            }
        }
        self.follow_calls();
    }

    /// Puts each callee behind its callers. No chain of calls is longer than the number of cards.
    fn follow_calls(&mut self) {
        let (before, after) = (self.before(), self.after());
        for _ in 0..self.vertices.len() {
            for &Edge { from, to, .. } in &self.edges {
                let (caller, callee) = (&self.vertices[from], &self.vertices[to]);
                if caller.name == callee.name {
                    continue;
                }
                let (depth, reach) = (caller.depth + 1, callee.reach + 1);
                if caller.block != before && callee.block == before {
                    self.vertices[to].block = after;
                }
                self.vertices[to].depth = self.vertices[to].depth.max(depth);
                self.vertices[from].reach = self.vertices[from].reach.max(reach);
            }
        }
    }

    /// Divides the cards of a block into lines of at most `most` cards, each after its callers. If
    /// more are ready than fit, those go first that start the longest chains of calls.
    pub fn lines(&self, block: usize, most: usize) -> Vec<Vec<usize>> {
        let all = (0..self.vertices.len()).filter(|it| !self.vertices[*it].is_minor);
        let mut waiting: Vec<usize> = all.filter(|it| self.vertices[*it].block == block).collect();
        let (mut lines, mut depth) = (Vec::new(), 0);
        while !waiting.is_empty() {
            let is_ready = |card: &usize| {
                let holds_back = |edge: &Edge| {
                    edge.to == *card && edge.bond != Bond::Copy && waiting.contains(&edge.from)
                };
                self.vertices[*card].depth <= depth && !self.edges.iter().any(holds_back)
            };
            let mut line: Vec<usize> = waiting.iter().copied().filter(is_ready).collect();
            while line.len() > most {
                let last = (0..line.len()).rev().min_by_key(|it| self.vertices[line[*it]].reach);
                line.remove(last.unwrap_or(0));
            }
            waiting.retain(|card| !line.contains(card));
            lines.extend((!line.is_empty()).then_some(line));
            depth += 1;
        }
        lines
    }

    /// Saves the last line if only consumers of queues stand in it, and the line before their queues
    /// has room for them.
    pub fn tucked(&self, mut lines: Vec<Vec<usize>>) -> Vec<Vec<usize>> {
        let widest = lines.iter().map(Vec::len).max().unwrap_or(0);
        let only_consumes = |card: &usize| {
            let mut own =
                self.edges.iter().filter(|it| it.from == *card || it.to == *card).peekable();
            own.peek().is_some() && own.all(|it| it.to == *card && self.vertices[it.from].is_queue)
        };
        if let [.., before, _, last] = &mut lines[..]
            && before.len() + last.len() <= widest
            && last.iter().all(only_consumes)
        {
            before.append(last);
            lines.pop();
        }
        lines
    }
}
