//! The search for an order of transactions, where values do not determine which writes were read.
//!
//! This problem is as hard as linearizability (Papadimitriou, *The serializability of concurrent
//! database updates*, JACM 1979), and the search is the same: each transaction is one operation on
//! all keys. Under snapshot isolation it is two operations, the snapshot and the commit. Between
//! them, no other transaction that writes the same keys may take its snapshot or commit.

use super::anomaly::Dependency;
use super::arrays::Arrays;
use super::graph::Graph;
use super::history::Status;
use super::ordering::{Outcome, Rule};
use super::reads::Reads;
use super::versions::Versions;
use crate::search::{Found, Model, Operation, Places, hash, search};

/// What transactions read and wrote.
pub(super) struct Serial<'a> {
    versions: &'a Versions<'a>,
    rule: Rule,
    /// For each transaction that committed or may have.
    effects: Vec<Option<Effect>>,
    /// When each transaction began and ended, as ranks.
    moments: &'a [(usize, usize)],
    /// The states reached so far.
    states: Vec<State>,
    arrays: Arrays,
    places: Places,
}

#[derive(Clone, Default)]
struct Effect {
    /// The keys that it read, each with the first version that looks like the one found.
    read: Vec<(usize, usize)>,
    /// The keys that it wrote, each with the same for its last version.
    left: Vec<(usize, usize)>,
}

#[derive(Clone, PartialEq, Eq, Hash)]
struct State {
    /// The id of an array with the version of each key, in which 0 stands for the initial one.
    versions: u32,
    /// Transactions that have taken a snapshot and will write.
    open: Vec<usize>,
}

impl<'a> Serial<'a> {
    /// Collects what the transactions did.
    pub fn new(
        versions: &'a Versions<'a>,
        reads: &Reads,
        moments: &'a [(usize, usize)],
        rule: Rule,
    ) -> Serial<'a> {
        let transactions = versions.history.transactions().iter();
        let effects = transactions.zip(&versions.committed).map(|(transaction, committed)| {
            // A transaction of unknown outcome matters only if its writes may have been read.
            let may_have = transaction.status == Status::Unknown && !reads.unclear.is_empty();
            (*committed || may_have).then(Effect::default)
        });
        let mut effects: Vec<Option<Effect>> = effects.collect();
        for read in reads.all.iter().chain(&reads.unclear) {
            if let Some(effect) = &mut effects[read.transaction] {
                effect.read.push((read.key, versions.alike(read.version)));
            }
        }
        for (at, version) in versions.all.iter().enumerate() {
            let writer = versions.writer(at).filter(|_| versions.last_of(at) == at);
            if let Some(effect) = writer.and_then(|writer| effects[writer].as_mut()) {
                effect.left.push((version.key, versions.alike(at)));
            }
        }
        let arrays = Arrays::new(versions.keys.len());
        let start = State { versions: Arrays::ZEROS, open: Vec::new() };
        let mut places = Places::default();
        places.add(hash(&start));
        Serial { versions, rule, effects, moments, states: vec![start], arrays, places }
    }

    /// Searches for an order that explains all reads. `graph` contains the known dependencies.
    pub async fn decide(&mut self, graph: &Graph, budget: &mut u64) -> Outcome {
        let mut behind = vec![Vec::new(); 2 * self.effects.len()];
        let arrows = graph.arrows.iter();
        for arrow in arrows.filter(|arrow| arrow.dependency != Dependency::RealTime) {
            let (from, to) = match arrow.dependency.is_anti() {
                true => (self.snapshot(arrow.from), commit(arrow.to)),
                false => (commit(arrow.from), self.snapshot(arrow.to)),
            };
            behind[to].push(from);
        }

        // With many keys a state takes more memory, so it costs more.
        let cost = u64::from(self.arrays.levels());
        let mut states = *budget / cost;
        let found = self.search(&|_| true, behind, &mut states).await;
        *budget = states * cost;
        match found {
            Ok(Some(order)) => Outcome::Order(order),
            Ok(None) => Outcome::Contradiction(self.contradicting(states / 8).await),
            Err(()) => Outcome::Stopped,
        }
    }

    /// Returns transactions whose reads no order explains, regardless of the other reads. A
    /// transaction is irrelevant if no order exists without it either. Most are, so long stretches
    /// are tried first.
    async fn contradicting(&mut self, mut budget: u64) -> Vec<usize> {
        let mut counts = self.versions.committed.clone();
        let mut stretches = vec![(0, counts.len())];
        while let Some((from, to)) = stretches.pop() {
            // Preparing a search takes time, too.
            let Some(left) = budget.checked_sub(counts.len() as u64 / 4) else { break };
            budget = left;
            let before = counts[from..to].to_vec();
            counts[from..to].fill(false);
            let mut share = budget / 4;
            budget -= share;
            let counted = |transaction| counts[transaction];
            let found = self.search(&counted, Vec::new(), &mut share).await;
            budget += share;
            if matches!(found, Ok(None)) {
                continue;
            }
            counts[from..to].copy_from_slice(&before);
            if to - from > 1 {
                let middle = from.midpoint(to);
                stretches.extend([(from, middle), (middle, to)]);
            }
        }
        (0..counts.len()).filter(|&transaction| counts[transaction]).collect()
    }

    /// Searches for an order. Transactions for which `counts` is false may have read anything.
    /// `behind` contains for each step those that have to come before it.
    async fn search(
        &mut self,
        counts: &dyn Fn(usize) -> bool,
        mut behind: Vec<Vec<usize>>,
        budget: &mut u64,
    ) -> Result<Option<Vec<usize>>, ()> {
        let mut ops = Vec::new();
        for transaction in (0..self.effects.len()).filter(|&t| self.effects[t].is_some()) {
            let (began, ended) = self.moments[transaction];
            let answered = self.versions.committed[transaction] && counts(transaction);
            let called = if self.rule == Rule::StrictSerializable { 2 * began } else { 0 };
            let (snapshot, commit) = (self.snapshot(transaction), commit(transaction));
            let steps = [(snapshot, 2 * began + 1), (commit, 2 * ended + 1)];
            for (call, returned) in steps.into_iter().skip(usize::from(snapshot == commit)) {
                let behind = behind.get_mut(call).map(std::mem::take).unwrap_or_default();
                ops.push(Operation { call, answered, optional: false, called, returned, behind });
            }
        }
        match search(self, ops, budget).await {
            Found::Order(mut order) => {
                order.retain(|step| step % 2 == 1);
                Ok(Some(order.into_iter().map(|step| step / 2).collect()))
            }
            Found::None { .. } => Ok(None),
            Found::Stopped { .. } => Err(()),
        }
    }

    /// The step in which a transaction takes its snapshot. Without writes, that is its commit.
    fn snapshot(&self, transaction: usize) -> usize {
        let writes =
            self.effects[transaction].as_ref().is_some_and(|effect| !effect.left.is_empty());
        match self.rule == Rule::Snapshots && writes {
            true => 2 * transaction,
            false => commit(transaction),
        }
    }

    /// Returns the state after a step, or `None` if the step is impossible there.
    fn step(&mut self, state: &State, step: usize, reads_count: bool) -> Option<State> {
        let transaction = step / 2;
        let effect = self.effects[transaction].as_ref()?;
        let snapshot = self.snapshot(transaction);
        if step == snapshot {
            let fits = |&(key, version): &(usize, usize)| self.version(state, key) == version;
            if reads_count && !effect.read.iter().all(fits) {
                return None;
            }
        }
        let mut next = state.clone();
        if snapshot != commit(transaction) {
            if step == snapshot {
                let writes = |key: usize| effect.left.iter().any(|&(own, _)| own == key);
                let mut others = state.open.iter().filter_map(|&t| self.effects[t].as_ref());
                if others.any(|other| other.left.iter().any(|&(key, _)| writes(key))) {
                    return None;
                }
                let place = state.open.partition_point(|&other| other < transaction);
                next.open.insert(place, transaction);
                return Some(next);
            }
            let place = state.open.iter().position(|&other| other == transaction)?;
            next.open.remove(place);
        }
        for &(key, version) in &effect.left {
            // Lists keep the order of their elements.
            let rank = |version: usize| self.versions.all[version].rank;
            if self.versions.keys[key].list && rank(self.version(state, key)) > rank(version) {
                return None;
            }
            let stored = if version == self.versions.keys[key].first { 0 } else { version as u32 };
            next.versions = self.arrays.set(next.versions, key, stored);
        }
        Some(next)
    }

    /// The version of a key in a state.
    fn version(&self, state: &State, key: usize) -> usize {
        match self.arrays.get(state.versions, key) {
            0 => self.versions.keys[key].first,
            version => version as usize,
        }
    }
}

/// The step with which a transaction commits.
fn commit(transaction: usize) -> usize {
    2 * transaction + 1
}

impl Model for Serial<'_> {
    fn question(&self, call: usize) -> u32 {
        call as u32
    }

    fn after(&mut self, state: u32, call: usize, answered: bool) -> Option<u32> {
        let here = self.states[state as usize].clone();
        let next = self.step(&here, call, answered)?;
        if next == here {
            return Some(state);
        }
        let hash = hash(&next);
        let known = self.places.find(hash, |known| self.states[known] == next);
        Some(known.unwrap_or_else(|| {
            self.states.push(next);
            self.places.add(hash)
        }))
    }
}
