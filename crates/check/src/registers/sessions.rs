//! The four session guarantees, for one client and given sources of the reads.
//!
//! The client's calls are taken in order, while the guarantee collects the writes that its replicas
//! must have. If a read does not return such a write, the write must be older than those that it
//! returns. The guarantee holds if this order of age has no cycle.

use std::collections::{BTreeMap, BTreeSet};

use super::budget::Budget;
use super::chains::Chains;
use super::finding::Conflict;
use super::graph::{Graph, Pasts, Reason};
use super::history::{History, Write};
use super::sources::{Assignment, Source};
use interleave_model::spec::Consistency;

/// A guarantee, and the history that it is applied to.
#[derive(Clone, Copy)]
pub(super) struct Guarantee<'a> {
    /// One of the four models.
    pub model: Consistency,
    /// The history.
    pub history: &'a History,
    /// Its chains.
    pub chains: &'a Chains,
    /// The sources of its reads.
    pub assignment: &'a Assignment,
}

/// Why a replica must have a write.
#[derive(Clone, Copy, Default)]
struct Cause {
    /// The read of the client that started the demand.
    read: Option<usize>,
    /// A write that must come after this one.
    successor: Option<usize>,
    /// The read with which the successor's client saw this write.
    seen_by: Option<usize>,
}

/// The writes that a replica must have.
struct Required<'a> {
    guarantee: Guarantee<'a>,
    causes: BTreeMap<usize, Cause>,
    /// The same writes, by key and chain.
    by_key: BTreeMap<usize, BTreeMap<usize, BTreeSet<usize>>>,
    /// The calls whose part in the predecessors of later writes is already included.
    visited: BTreeSet<usize>,
}

/// The last write of each chain that a client has read, with the read.
type Seen = BTreeMap<usize, (usize, usize)>;

impl Guarantee<'_> {
    /// Checks the reads of a client. `graph` says which writes are known to be older than others.
    pub async fn check(
        self,
        graph: &mut Graph<'_>,
        client: usize,
        budget: &mut Budget,
    ) -> Option<Result<(), Conflict>> {
        let ordered = match (graph.sorted(), self.orders_writes()) {
            (Err(cycle), _) => return Some(Err(graph.conflict(&cycle.into_iter().collect()))),
            (Ok(order), true) => Some(graph.pasts(&order, budget).await?),
            (Ok(_), false) => None,
        };

        let mut required = Required::new(self);
        let mut seen = vec![Seen::new(); self.history.keys()];
        for &call in &self.chains.calls[client] {
            if let Some(source) = &self.assignment[call] {
                let key = self.history.calls[call].key;
                if let Some(pasts) = &ordered {
                    if let Err(conflict) =
                        self.check_order(pasts, &mut seen[key], call, source, budget).await?
                    {
                        return Some(Err(conflict));
                    }
                    self.writes(source).for_each(|write| required.add_predecessors(write, call));
                }
                required.order_overwritten(graph, call, source);
                if self.model == Consistency::MonotonicReads {
                    let cause = Cause { read: Some(call), ..Cause::default() };
                    self.writes(source).for_each(|write| required.add(write, cause));
                }
            }
            if self.model == Consistency::ReadYourWrites && self.history.calls[call].write.is_some()
            {
                required.add(call, Cause::default());
            }
        }

        budget.spend(graph.size() + required.steps()).await?;
        let Err(cycle) = graph.sorted() else { return Some(Ok(())) };
        let mut conflict = graph.conflict(&cycle.iter().copied().collect());
        for edge in cycle.into_iter().map(|edge| graph.edges[edge]) {
            if let Reason::Overwritten(_) = edge.reason {
                required.explain(edge.from, &mut conflict);
            }
        }
        Some(Err(conflict))
    }

    /// Returns true for the two guarantees that put writes after other writes.
    fn orders_writes(self) -> bool {
        matches!(self.model, Consistency::MonotonicWrites | Consistency::WritesFollowReads)
    }

    /// The writes of a source, without the initial one.
    fn writes(self, source: &Source) -> impl Iterator<Item = usize> {
        let initial = self.chains.initial();
        source.writes.iter().copied().filter(move |&write| write != initial)
    }

    /// Checks that a read shows no write in the place of one that must follow it: neither after that
    /// one in a list, nor after that one has replaced the value. `seen` has the replacing writes.
    async fn check_order(
        self,
        pasts: &Pasts<'_>,
        seen: &mut Seen,
        read: usize,
        source: &Source,
        budget: &mut Budget,
    ) -> Option<Result<(), Conflict>> {
        let mut before = seen.clone();
        for write in self.writes(source) {
            budget.spend(before.len()).await?;
            for &(successor, earlier_read) in before.values() {
                if successor == write || !pasts.precedes(write, successor) {
                    continue;
                }
                let mut predecessors = Required::new(self);
                predecessors.add_predecessors(successor, earlier_read);
                budget.spend(predecessors.steps()).await?;
                if predecessors.causes.contains_key(&write) {
                    let mut conflict = Conflict::of(read);
                    predecessors.explain(write, &mut conflict);
                    return Some(Err(conflict));
                }
            }

            let last = before.entry(self.chains.of[write]).or_insert((write, read));
            *last = (*last).max((write, read));
            if let Some(Write::Set(_)) = self.history.calls[write].write {
                seen.clone_from(&before);
            }
        }
        Some(Ok(()))
    }
}

impl<'a> Required<'a> {
    /// The steps of the budget that one entry of a map costs.
    const STEPS_PER_ENTRY: usize = 4;

    fn new(guarantee: Guarantee<'a>) -> Required<'a> {
        let (causes, by_key) = (BTreeMap::new(), BTreeMap::new());
        Required { guarantee, causes, by_key, visited: BTreeSet::new() }
    }

    /// The work that it took to collect the writes.
    fn steps(&self) -> usize {
        (self.visited.len() + self.causes.len()) * Self::STEPS_PER_ENTRY
    }

    fn add(&mut self, write: usize, cause: Cause) {
        let Guarantee { history, chains, .. } = self.guarantee;
        self.causes.entry(write).or_insert(cause);
        let of_key = self.by_key.entry(history.calls[write].key).or_default();
        of_key.entry(chains.of[write]).or_default().insert(write);
    }

    /// Adds the writes that must come before a write that `read` has returned, and theirs in turn.
    fn add_predecessors(&mut self, write: usize, read: usize) {
        let Guarantee { model, history, chains, assignment } = self.guarantee;
        let mut successors = vec![write];
        while let Some(successor) = successors.pop() {
            let cause = Cause { read: Some(read), successor: Some(successor), seen_by: None };
            // A compare-and-set reads before it writes, so it is one of its own earlier reads.
            let mut next = match model {
                Consistency::WritesFollowReads => Some(successor),
                _ => chains.previous[successor],
            };
            while let Some(call) = next.filter(|&call| self.visited.insert(call)) {
                match (model, &assignment[call]) {
                    (Consistency::WritesFollowReads, Some(source)) => {
                        for write in self.guarantee.writes(source) {
                            self.add(write, Cause { seen_by: Some(call), ..cause });
                            successors.push(write);
                        }
                    }
                    (Consistency::MonotonicWrites, _) if history.calls[call].write.is_some() => {
                        self.add(call, cause);
                    }
                    _ => {}
                }
                next = chains.previous[call];
            }
        }
    }

    /// Makes the writes that a read has left out older than those that it has returned.
    fn order_overwritten(&self, graph: &mut Graph<'_>, read: usize, source: &Source) {
        let key = self.guarantee.history.calls[read].key;
        for writes in self.by_key.get(&key).into_iter().flat_map(BTreeMap::values) {
            // The earlier writes of a chain are older than its last one.
            let Some(&last) = writes.iter().rfind(|&&write| !source.contains(write)) else {
                continue;
            };
            for &returned in &source.writes {
                graph.add(last, returned, Reason::Overwritten(read));
            }
        }
    }

    /// Adds to a conflict the calls because of which a replica must have a write.
    fn explain(&self, write: usize, conflict: &mut Conflict) {
        let mut next = Some(write);
        while let Some(write) = next {
            let cause = self.causes.get(&write).copied().unwrap_or_default();
            conflict.calls.extend([Some(write), cause.read, cause.seen_by].into_iter().flatten());
            next = cause.successor;
        }
    }
}
