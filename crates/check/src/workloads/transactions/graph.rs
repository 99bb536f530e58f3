//! A graph that notices its first cycle when the edge that closes it is added.
//!
//! Every edge leads to a higher rank. An edge that does not raises its target, and that the nodes
//! behind it. Most edges lead from older nodes to newer ones, and so cost no search.
//!
//! A *detour* is an edge that may lead anywhere. A cycle counts only if it has at most one of them.

use std::collections::{BTreeMap, VecDeque};

use crate::workloads::shared_map::SharedMap;

/// The distance between the ranks of new nodes. It leaves room for the nodes that are raised.
const SPACING: u64 = 1 << 20;

/// A node on a path, and the number of detours that the path may still take.
type Place = (u32, u8);

/// An edge may have a label `L`. The length of a path is the number of its labels.
#[derive(Clone)]
pub struct Graph<L> {
    nodes: SharedMap<u32, Node<L>>,
    count: u32,
    has_detours: bool,
}

#[derive(Clone)]
struct Node<L> {
    rank: u64,
    edges: Vec<(u32, Option<L>)>,
    detours: Vec<(u32, L)>,
}

impl<L: Copy> Graph<L> {
    pub fn new() -> Graph<L> {
        Graph { nodes: SharedMap::default(), count: 0, has_detours: false }
    }

    /// Adds a node. Whether it is likely to come after all others matters only for speed.
    pub fn add_node(&mut self, is_late: bool) -> u32 {
        self.count += 1;
        let rank = if is_late { SPACING * u64::from(self.count) } else { 0 };
        self.nodes.insert(self.count, Node { rank, edges: Vec::new(), detours: Vec::new() });
        self.count
    }

    /// Adds an edge. The error has the labels of a shortest cycle that begins with it, and after that
    /// the graph must get no further edges.
    pub fn add_edge(&mut self, from: u32, to: u32, label: Option<L>) -> Result<(), Vec<L>> {
        // The old ranks are a topological order, in which each node is raised only once.
        let mut raised = BTreeMap::from([((self.nodes[to].rank, to), self.nodes[from].rank + 1)]);
        while let Some(((old, node), rank)) = raised.pop_first() {
            if old >= rank {
                continue;
            } else if node == from {
                return self.refuse_path(label, (to, 0), from, u64::MAX);
            }
            self.nodes[node].rank = rank;
            for &(next, _) in &self.nodes[node].edges {
                let least = raised.entry((self.nodes[next].rank, next)).or_default();
                *least = (rank + 1).max(*least);
            }
        }
        self.nodes[from].edges.push((to, label));
        if !self.has_detours {
            return Ok(());
        }
        self.refuse_path(label, (to, 1), from, self.nodes[from].rank)
    }

    /// The same for a detour.
    pub fn add_detour(&mut self, from: u32, to: u32, label: L) -> Result<(), Vec<L>> {
        self.has_detours = true;
        self.nodes[from].detours.push((to, label));
        self.refuse_path(Some(label), (to, 0), from, self.nodes[from].rank)
    }

    /// Fails with `first` and the labels of a shortest path, if there is one. Without a detour, the
    /// goal cannot be reached from a rank above `highest`.
    fn refuse_path(
        &self,
        first: Option<L>,
        start: Place,
        goal: u32,
        highest: u64,
    ) -> Result<(), Vec<L>> {
        let (mut reached_by, mut queue) = (BTreeMap::new(), VecDeque::from([(start, None)]));
        while let Some((place @ (node, detours_left), edge)) = queue.pop_front() {
            let Node { rank, edges, detours } = &self.nodes[node];
            if reached_by.contains_key(&place) || detours_left == 0 && *rank > highest {
                continue;
            }
            reached_by.insert(place, edge);
            if node == goal {
                let back = std::iter::successors(edge, |(before, _)| reached_by[before]);
                let mut labels = Vec::from_iter(back.filter_map(|(_, label)| label).chain(first));
                labels.reverse();
                return Err(labels);
            }
            for &(next, label) in edges {
                let step = ((next, detours_left), Some((place, label)));
                match label {
                    Some(_) => queue.push_back(step),
                    None => queue.push_front(step),
                }
            }
            for &(next, label) in detours.iter().filter(|_| detours_left > 0) {
                queue.push_back(((next, 0), Some((place, Some(label)))));
            }
        }
        Ok(())
    }
}
