//! A graph without cycles that keeps a topological order while edges come and go.
//!
//! Pearce & Kelly, *A dynamic topological sort algorithm for directed acyclic graphs*, JEA 2006. A
//! new edge that points backwards moves only nodes between its two ends.

use std::cmp::Reverse;
use std::collections::{BinaryHeap, VecDeque};

/// What added an edge; `None` for the edges that the graph began with.
pub(super) type Label = Option<u32>;

/// An edge, seen from one of its ends.
#[derive(Clone, Copy)]
struct Link {
    other: u32,
    label: Label,
}

/// The graph and its order.
pub(super) struct Topological {
    out: Vec<Vec<Link>>,
    into: Vec<Vec<Link>>,
    position: Vec<u32>,
    /// For each node, the last search that reached it, and the edge by which it did.
    reached: Vec<(u64, Link)>,
    search: u64,
    /// The nodes that have moved. The caller empties it.
    pub moved: Vec<u32>,
    /// The number of edges visited. The caller resets it.
    pub work: u64,
}

impl Topological {
    /// Orders nodes by their `priority`, the lowest first, as far as the edges allow. Returns `None`
    /// if the edges form a cycle.
    pub fn new(priority: &[usize], edges: impl Iterator<Item = (u32, u32)>) -> Option<Topological> {
        let nodes = priority.len();
        let mut graph = Topological {
            out: vec![Vec::new(); nodes],
            into: vec![Vec::new(); nodes],
            position: vec![0; nodes],
            reached: vec![(0, Link { other: 0, label: None }); nodes],
            search: 0,
            moved: Vec::new(),
            work: 0,
        };
        edges.for_each(|(from, to)| graph.link(from, to, None));

        let mut waiting: Vec<usize> = graph.into.iter().map(Vec::len).collect();
        let entry = |node: usize| Reverse((priority[node], node));
        let mut free: BinaryHeap<_> = (0..nodes).filter(|&n| waiting[n] == 0).map(entry).collect();
        let mut placed = 0;
        while let Some(Reverse((_, node))) = free.pop() {
            graph.position[node] = placed;
            placed += 1;
            for next in graph.out[node].iter().map(|link| link.other as usize) {
                waiting[next] -= 1;
                if waiting[next] == 0 {
                    free.push(entry(next));
                }
            }
        }
        (placed as usize == nodes).then_some(graph)
    }

    /// The place of a node in the order.
    pub fn position(&self, node: u32) -> u32 {
        self.position[node as usize]
    }

    /// Adds an edge. If it would close a cycle, returns the rest of that cycle instead: each node
    /// with the label of the edge that leaves it.
    pub fn add(&mut self, from: u32, to: u32, label: Label) -> Result<(), Vec<(u32, Label)>> {
        if self.position(from) > self.position(to) {
            let later = self.reach(to, from, true);
            if self.reached[from as usize].0 == self.search {
                return Err(self.path(to, from));
            }
            let earlier = self.reach(from, to, false);
            self.reorder(earlier, later);
        }
        self.link(from, to, label);
        Ok(())
    }

    /// Removes an edge if it is there. The order stays valid.
    pub fn remove(&mut self, from: u32, to: u32, label: Label) {
        self.out[from as usize].retain(|link| (link.other, link.label) != (to, label));
        self.into[to as usize].retain(|link| (link.other, link.label) != (from, label));
        self.work += (self.out[from as usize].len() + self.into[to as usize].len()) as u64;
    }

    fn link(&mut self, from: u32, to: u32, label: Label) {
        self.out[from as usize].push(Link { other: to, label });
        self.into[to as usize].push(Link { other: from, label });
    }

    /// Returns the nodes that `start` reaches, along the edges or against them, without passing the
    /// position of `end`. Stops at `end` itself. Edges without a label are followed first.
    fn reach(&mut self, start: u32, end: u32, forward: bool) -> Vec<u32> {
        self.search += 1;
        self.reached[start as usize].0 = self.search;
        let (one, other) = (self.position(start), self.position(end));
        let between = one.min(other)..=one.max(other);
        let links = if forward { &self.out } else { &self.into };

        let mut found = Vec::new();
        let (mut unlabelled, mut labelled) = (VecDeque::from([start]), VecDeque::new());
        while let Some(node) = unlabelled.pop_front().or_else(|| labelled.pop_front()) {
            found.push(node);
            self.work += 1 + links[node as usize].len() as u64;
            for &Link { other: next, label } in &links[node as usize] {
                let reached = &mut self.reached[next as usize];
                if reached.0 == self.search || !between.contains(&self.position[next as usize]) {
                    continue;
                }
                *reached = (self.search, Link { other: node, label });
                if next == end {
                    return found;
                }
                if label.is_none() { &mut unlabelled } else { &mut labelled }.push_back(next);
            }
        }
        found
    }

    /// Returns the path that the last search took from `start` to `end`, backwards.
    fn path(&self, start: u32, end: u32) -> Vec<(u32, Label)> {
        let mut path = vec![(end, None)];
        let mut node = end;
        while node != start {
            let Link { other, label } = self.reached[node as usize].1;
            path.push((other, label));
            node = other;
        }
        path
    }

    /// Shares the positions of both groups so that all of `earlier` come before all of `later`.
    fn reorder(&mut self, mut earlier: Vec<u32>, mut later: Vec<u32>) {
        earlier.sort_unstable_by_key(|&node| self.position(node));
        later.sort_unstable_by_key(|&node| self.position(node));
        earlier.append(&mut later);
        let mut positions: Vec<u32> = earlier.iter().map(|&node| self.position(node)).collect();
        positions.sort_unstable();
        for (&node, position) in earlier.iter().zip(positions) {
            self.position[node as usize] = position;
        }
        self.moved.append(&mut earlier);
    }
}
