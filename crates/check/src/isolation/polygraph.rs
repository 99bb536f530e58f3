//! The search for an order of transactions where each read names its write, but the order of the
//! writes of a key is unknown.
//!
//! For any two writes of a key there is a choice: either the first and all its readers come before
//! the second, or the other way round. A graph with such choices is a *polygraph* (Papadimitriou,
//! JACM 1979), and the history is serializable if some choices leave it without a cycle.
//!
//! The search starts from the order of the recording, which is nearly right for a real store, and
//! decides only the pairs that this order violates. If both alternatives close a cycle, it reverses
//! the latest free decision on these cycles and keeps all unrelated ones (Ginsberg, *Dynamic
//! backtracking*, JAIR 1993). So distant parts of a long history do not multiply each other's work.
//!
//! Under snapshot isolation each transaction is two nodes, its snapshot and its commit.

use std::collections::{BTreeSet, VecDeque};

use super::anomaly::Dependency;
use super::graph::Graph;
use super::ordering::{Outcome, Rule};
use super::reads::Reads;
use super::topological::Topological;
use super::versions::Versions;
use crate::turns::end_turn;

/// The number of steps, each a visit of an edge or a write, that cost one state of the budget.
const STEPS_PER_STATE: u64 = 32;
/// The steps that a choice costs for the memory that it takes.
const STEPS_PER_CHOICE: u64 = 4 * STEPS_PER_STATE;
/// The number of steps in a turn.
const TURN: u64 = 1 << 14;

/// The last write of a transaction to a key.
struct Write {
    writer: u32,
    readers: Vec<u32>,
}

/// Two writes of one key in a chosen order, by their places in `Polygraph::writes`.
#[derive(Clone, Copy)]
struct Pair {
    first: usize,
    second: usize,
}

/// An order of two writes that was decided freely, or that follows from decisions.
struct Choice {
    pair: Pair,
    /// Why the other order is impossible; `None` for a free decision.
    reason: Option<Reason>,
    /// For a free decision, the choices that follow from it.
    consequences: Vec<u32>,
    withdrawn: bool,
}

/// Cycles that exist as long as some free decisions stand.
#[derive(Default)]
struct Reason {
    decisions: BTreeSet<u32>,
    /// The transactions on the cycles.
    transactions: BTreeSet<u32>,
}

/// The state of the search.
struct Polygraph {
    /// The number of nodes of a transaction.
    width: u32,
    graph: Topological,
    writes: Vec<Write>,
    choices: Vec<Choice>,
    steps_left: u64,
    steps_in_turn: u64,
}

/// Searches for an order that follows a rule. `known` contains the known dependencies, and `moments`
/// says when each transaction began and ended.
pub(super) async fn search(
    (versions, reads, known): (&Versions<'_>, &Reads, &Graph),
    moments: &[(usize, usize)],
    rule: Rule,
    budget: &mut u64,
) -> Outcome {
    let width = if rule == Rule::Snapshots { 2 } else { 1 };
    // The caller has excluded cycles among the known dependencies.
    let Some(graph) = first_order(versions, known, moments, rule, width) else {
        return Outcome::Stopped;
    };
    let (writes, keys) = unordered_writes(versions, reads);
    let steps_left = budget.saturating_mul(STEPS_PER_STATE);
    let mut search =
        Polygraph { width, graph, writes, choices: Vec::new(), steps_left, steps_in_turn: 0 };

    let result = search.order_keys(keys, moments.len()).await;
    *budget = search.steps_left / STEPS_PER_STATE;
    if let Err(outcome) = result {
        return outcome;
    }
    let mut order: Vec<usize> = (0..moments.len()).filter(|&t| versions.committed[t]).collect();
    order.sort_by_key(|&transaction| search.graph.position(search.commit(transaction as u32)));
    Outcome::Order(order)
}

/// Returns the known dependencies, with the transactions as close to their recorded order as these
/// allow.
fn first_order(
    versions: &Versions<'_>,
    known: &Graph,
    moments: &[(usize, usize)],
    rule: Rule,
    width: u32,
) -> Option<Topological> {
    let transactions = versions.history.transactions().iter().zip(moments);
    let priorities = transactions.flat_map(|(transaction, &(began, ended))| {
        // A transaction without an answer has most likely taken effect soon after its call.
        let ended = if transaction.ended_at.is_some() { ended } else { began };
        [began, ended].into_iter().skip(2 - width as usize)
    });

    let snapshot = |transaction: usize| transaction as u32 * width;
    let commit = |transaction: usize| snapshot(transaction) + width - 1;
    let within = (0..moments.len()).filter(|_| width > 1).map(|t| (snapshot(t), commit(t)));
    let between = known.arrows.iter().filter_map(|arrow| match arrow.dependency {
        Dependency::RealTime if rule != Rule::StrictSerializable => None,
        dependency if dependency.is_anti() => Some((snapshot(arrow.from), commit(arrow.to))),
        _ => Some((commit(arrow.from), snapshot(arrow.to))),
    });
    Topological::new(&priorities.collect::<Vec<_>>(), within.chain(between))
}

/// Returns the writes of keys whose order is unknown, and for each key the places of its writes.
fn unordered_writes(versions: &Versions<'_>, reads: &Reads) -> (Vec<Write>, Vec<Vec<usize>>) {
    let mut writes = Vec::new();
    let mut keys = vec![Vec::new(); versions.keys.len()];
    let mut places = vec![None; versions.all.len()];
    for (at, version) in versions.all.iter().enumerate() {
        let unordered = version.kept && versions.keys[version.key].order.is_none();
        if let Some(writer) =
            versions.writer(at).filter(|_| unordered && versions.last_of(at) == at)
        {
            places[at] = Some(writes.len());
            keys[version.key].push(writes.len());
            writes.push(Write { writer: writer as u32, readers: Vec::new() });
        }
    }
    for read in &reads.all {
        if let Some(place) = places[read.version] {
            writes[place].readers.push(read.transaction as u32);
        }
    }
    (writes, keys)
}

impl Polygraph {
    fn snapshot(&self, transaction: u32) -> u32 {
        transaction * self.width
    }

    fn commit(&self, transaction: u32) -> u32 {
        self.snapshot(transaction) + self.width - 1
    }

    /// Checks neighbouring writes of each key, again whenever one of its transactions has moved.
    async fn order_keys(
        &mut self,
        mut keys: Vec<Vec<usize>>,
        transactions: usize,
    ) -> Result<(), Outcome> {
        let mut keys_of = vec![Vec::new(); transactions];
        for (key, writes) in keys.iter().enumerate() {
            for write in writes.iter().map(|&write| &self.writes[write]) {
                let involved = write.readers.iter().chain([&write.writer]);
                involved.for_each(|&transaction| keys_of[transaction as usize].push(key));
            }
        }

        let mut queue: VecDeque<usize> = (0..keys.len()).collect();
        let mut queued = vec![true; keys.len()];
        while let Some(key) = queue.pop_front() {
            queued[key] = false;
            keys[key].sort_by_key(|&write| self.position(write));
            for neighbours in keys[key].windows(2) {
                self.order_pair(neighbours[0], neighbours[1]).await?;
                for node in self.graph.moved.drain(..) {
                    for &key in &keys_of[(node / self.width) as usize] {
                        if !std::mem::replace(&mut queued[key], true) {
                            queue.push_back(key);
                        }
                    }
                }
            }
        }
        Ok(())
    }

    /// The position of a write's commit.
    fn position(&self, write: usize) -> u32 {
        self.graph.position(self.commit(self.writes[write].writer))
    }

    /// The edges that put two writes in an order.
    fn edges(&self, pair: Pair) -> Vec<(u32, u32)> {
        let (first, next) = (&self.writes[pair.first], self.writes[pair.second].writer);
        let readers = first.readers.iter().filter(|&&reader| reader != next);
        let reads = readers.map(|&reader| (self.snapshot(reader), self.commit(next)));
        [(self.commit(first.writer), self.snapshot(next))].into_iter().chain(reads).collect()
    }

    /// Makes the order respect two writes, in one of the two ways.
    async fn order_pair(&mut self, one: usize, other: usize) -> Result<(), Outcome> {
        let mut pair = match self.position(one) < self.position(other) {
            true => Pair { first: one, second: other },
            false => Pair { first: other, second: one },
        };
        let edges = self.edges(pair);
        self.spend(edges.len() as u64).await?;
        if edges.iter().all(|&(from, to)| self.graph.position(from) < self.graph.position(to)) {
            return Ok(());
        }

        let mut reason = None;
        while let Err((choice, mut conflict)) = self.choose(pair, reason) {
            let size = conflict.decisions.len() + conflict.transactions.len();
            self.spend(STEPS_PER_CHOICE + STEPS_PER_STATE * size as u64 / 4).await?;
            self.withdraw(choice);
            let Some(culprit) = conflict.decisions.pop_last() else {
                let transactions = conflict.transactions.into_iter().map(|t| t as usize);
                return Err(Outcome::Contradiction(transactions.collect()));
            };
            self.withdraw(culprit);
            let Pair { first, second } = self.choices[culprit as usize].pair;
            (pair, reason) = (Pair { first: second, second: first }, Some(conflict));
        }
        // Reversing another decision may have left this pair as it was.
        self.graph.moved.push(self.commit(self.writes[one].writer));
        self.spend(STEPS_PER_CHOICE).await
    }

    /// Adds the edges of a choice. If they close a cycle, returns the choice and the reason for that.
    fn choose(&mut self, pair: Pair, reason: Option<Reason>) -> Result<(), (u32, Reason)> {
        let choice = self.choices.len() as u32;
        for &decision in reason.iter().flat_map(|reason| &reason.decisions) {
            self.choices[decision as usize].consequences.push(choice);
        }
        self.choices.push(Choice { pair, reason, consequences: Vec::new(), withdrawn: false });

        for (from, to) in self.edges(pair) {
            let Err(cycle) = self.graph.add(from, to, Some(choice)) else { continue };
            let mut conflict = Reason::default();
            conflict.transactions.extend(cycle.iter().map(|(node, _)| node / self.width));
            for cause in cycle.iter().filter_map(|(_, label)| *label).chain([choice]) {
                self.add_cause(cause, &mut conflict);
            }
            return Err((choice, conflict));
        }
        Ok(())
    }

    /// Adds what a choice rests on to a conflict.
    fn add_cause(&self, choice: u32, conflict: &mut Reason) {
        let Choice { pair, reason, .. } = &self.choices[choice as usize];
        conflict.transactions.extend([pair.first, pair.second].map(|at| self.writes[at].writer));
        match reason {
            None => conflict.decisions.extend([choice]),
            Some(reason) => {
                conflict.decisions.extend(&reason.decisions);
                conflict.transactions.extend(&reason.transactions);
            }
        }
    }

    /// Removes the edges of a choice and of its consequences.
    fn withdraw(&mut self, choice: u32) {
        let consequences = std::mem::take(&mut self.choices[choice as usize].consequences);
        for choice in consequences.into_iter().chain([choice]) {
            let Choice { pair, reason, withdrawn, .. } = &mut self.choices[choice as usize];
            if std::mem::replace(withdrawn, true) {
                continue;
            }
            *reason = None;
            let pair = *pair;
            for (from, to) in self.edges(pair) {
                self.graph.remove(from, to, Some(choice));
            }
        }
    }

    /// Pays for some steps and for the work of the graph, and ends the turn if it is time.
    async fn spend(&mut self, steps: u64) -> Result<(), Outcome> {
        let steps = steps + std::mem::take(&mut self.graph.work);
        self.steps_left = self.steps_left.saturating_sub(steps);
        self.steps_in_turn += steps;
        if self.steps_in_turn >= TURN {
            self.steps_in_turn = 0;
            end_turn().await;
        }
        if self.steps_left == 0 { Err(Outcome::Stopped) } else { Ok(()) }
    }
}
