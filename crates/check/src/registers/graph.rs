//! Which call must come before which, and why. A cycle is a contradiction.

use std::collections::{BTreeSet, VecDeque};

use super::budget::Budget;
use super::chains::Chains;
use super::finding::Conflict;

/// The maximum number of entries in all vector clocks together: 64 MB.
const CLOCK_ENTRIES_MAX: usize = 1 << 24;
/// The number of clock entries that are merged in one step of the budget.
const ENTRIES_PER_STEP: usize = 8;

/// The reason for an edge.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Reason {
    /// A client made the calls in this order.
    Session,
    /// This read returned the earlier call's write.
    Returned(usize),
    /// The earlier write was visible to this read, which returned the later one.
    Overwritten(usize),
    /// The earlier call is this read, and the later write is newer than what it returned.
    Missed(usize),
}

/// One call before another.
#[derive(Clone, Copy, Debug)]
pub(super) struct Edge {
    /// The earlier call.
    pub from: usize,
    /// The later call.
    pub to: usize,
    /// Why.
    pub reason: Reason,
    /// The edge to the same call that was added before this one.
    sibling: Option<usize>,
}

/// Calls and the initial write, with edges that are numbered in the order of their addition.
pub(super) struct Graph<'a> {
    chains: &'a Chains,
    /// All edges.
    pub edges: Vec<Edge>,
    /// The last edge to each call.
    last: Vec<Option<usize>>,
}

/// The past of each call in a graph without cycles, as a vector clock over the chains.
pub(super) struct Pasts<'a> {
    chains: &'a Chains,
    /// For each call and chain: 1 more than the chain's last call in that past, or 0.
    entries: Vec<u32>,
}

impl Reason {
    /// The read that causes the edge.
    pub fn read(self) -> Option<usize> {
        match self {
            Reason::Session => None,
            Reason::Returned(read) | Reason::Overwritten(read) | Reason::Missed(read) => Some(read),
        }
    }
}

impl<'a> Graph<'a> {
    /// Returns the graph with the order of each client.
    pub fn new(chains: &'a Chains) -> Graph<'a> {
        let mut graph = Graph { chains, edges: Vec::new(), last: vec![None; chains.initial() + 1] };
        for &call in chains.calls.iter().flatten() {
            graph.add(chains.previous[call].unwrap_or(chains.initial()), call, Reason::Session);
        }
        graph
    }

    /// Puts `from` before `to`.
    pub fn add(&mut self, from: usize, to: usize, reason: Reason) {
        let sibling = self.last[to].replace(self.edges.len());
        self.edges.push(Edge { from, to, reason, sibling });
    }

    /// The numbers of the edges that lead to a call.
    pub fn edges_to(&self, call: usize) -> impl Iterator<Item = usize> {
        std::iter::successors(self.last[call], |&edge| self.edges[edge].sibling)
    }

    /// The number of calls and edges.
    pub fn size(&self) -> usize {
        self.last.len() + self.edges.len()
    }

    /// Returns the calls in an order that keeps all edges, or the edges of a short cycle.
    pub fn sorted(&self) -> Result<Vec<usize>, Vec<usize>> {
        let mut order = Vec::with_capacity(self.last.len());
        let (mut entered, mut left) = (vec![false; self.last.len()], vec![false; self.last.len()]);
        let mut stack = Vec::new();
        for root in 0..self.last.len() {
            if !std::mem::replace(&mut entered[root], true) {
                stack.push((root, self.last[root]));
            }
            while let Some((call, next)) = stack.pop() {
                let Some(edge) = next else {
                    left[call] = true;
                    order.push(call);
                    continue;
                };
                let Edge { from, sibling, .. } = self.edges[edge];
                stack.push((call, sibling));
                if !std::mem::replace(&mut entered[from], true) {
                    stack.push((from, self.last[from]));
                } else if !left[from] {
                    let mut cycle = self.path(call, from, self.edges.len());
                    cycle.push(edge);
                    return Err(cycle);
                }
            }
        }
        Ok(order)
    }

    /// Returns the past of each call, given the result of [`Graph::sorted`].
    pub async fn pasts(&self, order: &[usize], budget: &mut Budget) -> Option<Pasts<'a>> {
        let width = self.chains.calls.len();
        let count = self.last.len().checked_mul(width).filter(|it| *it <= CLOCK_ENTRIES_MAX)?;
        budget.spend(self.size() * width.div_ceil(ENTRIES_PER_STEP)).await?;

        let mut entries = vec![0; count];
        let mut clock = vec![0; width];
        for &call in order.iter().filter(|&&call| self.last[call].is_some()) {
            clock.fill(0);
            for edge in self.edges_to(call) {
                let earlier = &entries[self.edges[edge].from * width..][..width];
                clock.iter_mut().zip(earlier).for_each(|(own, other)| *own = (*own).max(*other));
            }
            clock[self.chains.of[call]] = call as u32 + 1;
            entries[call * width..][..width].copy_from_slice(&clock);
        }
        Some(Pasts { chains: self.chains, entries })
    }

    /// Returns the edges of the path with the fewest reads, among the edges before number `below`.
    pub fn path(&self, from: usize, to: usize, below: usize) -> Vec<usize> {
        let mut onward = vec![None; self.last.len()];
        let mut reached = vec![false; self.last.len()];
        let mut queue = VecDeque::from([(to, None)]);
        while let Some((call, edge)) = queue.pop_front() {
            if std::mem::replace(&mut reached[call], true) {
                continue;
            }
            onward[call] = edge;
            if call == from {
                break;
            }
            for edge in self.edges_to(call).filter(|&edge| edge < below) {
                let step = (self.edges[edge].from, Some(edge));
                match self.edges[edge].reason {
                    Reason::Session => queue.push_front(step),
                    _ => queue.push_back(step),
                }
            }
        }
        std::iter::successors(onward[from], |&edge| onward[self.edges[edge].to]).collect()
    }

    /// Returns the calls behind some edges. The read of the conflict is that of the newest edge.
    pub fn conflict(&self, edges: &BTreeSet<usize>) -> Conflict {
        let mut conflict = Conflict { read: 0, calls: BTreeSet::new() };
        for edge in edges.iter().map(|&edge| self.edges[edge]) {
            if let Some(read) = edge.reason.read() {
                conflict.read = read;
                conflict.calls.extend([read, edge.from, edge.to]);
            }
        }
        conflict.calls.remove(&self.chains.initial());
        conflict
    }
}

impl Pasts<'_> {
    /// Returns true if `early` is `late` or comes before it.
    pub fn precedes(&self, early: usize, late: usize) -> bool {
        let Some(chain) = self.chains.of.get(early) else { return true };
        self.entries[late * self.chains.calls.len() + chain] as usize > early
    }
}
