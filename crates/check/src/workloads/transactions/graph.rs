//! A graph that notices its first cycle when the edge that closes it is added.
//!
//! Every edge leads to a higher rank. An edge that does not raises its target, and that the nodes
//! behind it. Most edges lead from older nodes to newer ones, and so cost no search.

use std::collections::{BTreeMap, VecDeque};

use crate::workloads::shared_map::SharedMap;

/// The distance between the ranks of new nodes. It leaves room for the nodes that are raised.
const SPACING: u64 = 1 << 20;

/// An edge may have a label `L`. The length of a path is the number of its labels.
#[derive(Clone)]
pub struct Graph<L> {
    nodes: SharedMap<u32, Node<L>>,
    count: u32,
}

#[derive(Clone)]
struct Node<L> {
    rank: u64,
    edges: Vec<(u32, Option<L>)>,
}

impl<L: Copy> Graph<L> {
    pub fn new() -> Graph<L> {
        Graph { nodes: SharedMap::default(), count: 0 }
    }

    /// Adds a node. Whether it is likely to come after all others matters only for speed.
    pub fn add_node(&mut self, is_late: bool) -> u32 {
        self.count += 1;
        let rank = if is_late { SPACING * u64::from(self.count) } else { 0 };
        self.nodes.insert(self.count, Node { rank, edges: Vec::new() });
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
                return Err(label.into_iter().chain(self.shortest_path(to, from)).collect());
            }
            self.nodes[node].rank = rank;
            for &(next, _) in &self.nodes[node].edges {
                let least = raised.entry((self.nodes[next].rank, next)).or_default();
                *least = (rank + 1).max(*least);
            }
        }
        self.nodes[from].edges.push((to, label));
        Ok(())
    }

    fn shortest_path(&self, from: u32, to: u32) -> Vec<L> {
        let (mut reached_by, mut queue) = (BTreeMap::new(), VecDeque::from([(from, None)]));
        while let Some((node, edge)) = queue.pop_front().filter(|_| !reached_by.contains_key(&to)) {
            if reached_by.contains_key(&node) {
                continue;
            }
            reached_by.insert(node, edge);
            for &(next, label) in &self.nodes[node].edges {
                match label {
                    Some(_) => queue.push_back((next, Some((node, label)))),
                    None => queue.push_front((next, Some((node, label)))),
                }
            }
        }
        let back = std::iter::successors(reached_by[&to], |(node, _)| reached_by[node]);
        let mut labels = Vec::from_iter(back.filter_map(|(_, label)| label));
        labels.reverse();
        labels
    }
}
