//! Sequential consistency: the search for one order of all calls.
//!
//! The question is NP-complete (Gibbons & Korach 1997). The reads with a certain source fix a part of
//! the order, and a depth-first search tries the rest. Its first pass places no write before a call
//! that was answered earlier: services order their writes like that, and it leaves few choices.

use std::collections::BTreeMap;

use super::budget::Budget;
use super::chains::Chains;
use super::finding::Conflict;
use super::graph::Graph;
use super::history::{History, Value};
use super::sources::{Assignment, Sources, returned};
use super::views;
use crate::search::hash;

/// The first pass places an unanswered write only for a read among this many next calls of a client.
const LOOKAHEAD: usize = 4;
/// The steps of the budget for a configuration, apart from those for each chain.
const STEPS_PER_CONFIGURATION: usize = 16;
/// The maximum number of positions and values in all remembered configurations.
const REMEMBERED_MAX: usize = 1 << 22;

/// The calls that are placed, and the values that they leave.
#[derive(Clone, PartialEq, Eq)]
struct Configuration {
    /// How many calls of each chain are placed.
    placed: Vec<usize>,
    values: Vec<Value>,
}

/// One pass of the search.
struct Search<'a> {
    history: &'a History,
    chains: &'a Chains,
    graph: &'a Graph<'a>,
    certain: &'a Assignment,
    /// True in the first pass.
    in_real_time: bool,
    here: Configuration,
    /// The sum of the hashes of the placed calls and of the values.
    hash: u64,
    /// The placed calls, each with the value and the last write that its key had before.
    trail: Vec<(usize, Value, usize)>,
    /// The last placed write of each key.
    last: Vec<usize>,
    /// For each write, how many of the reads that must return it are not placed.
    readers: Vec<usize>,
    /// For each key, how many of its reads are not placed.
    reads: Vec<usize>,
    /// The configurations from which no order is possible, by their hashes.
    failed: BTreeMap<u64, Configuration>,
}

/// Checks whether one order explains every read. Returns `None` if the work runs out.
pub(super) async fn check(
    history: &History,
    chains: &Chains,
    sources: &Sources<'_>,
    budget: &mut Budget,
) -> Option<Result<(), Conflict>> {
    let mut graph = returned(chains, &sources.certain, |_| true);
    let derived = views::complete((history, chains), &mut graph, None, &sources.certain, budget);
    if let Err(conflict) = derived.await? {
        return Some(Err(conflict));
    }

    let search = |first| Search::new(history, chains, &graph, &sources.certain, first);
    if search(true).run(&mut budget.split()).await == Some(true)
        || search(false).run(budget).await?
    {
        return Some(Ok(()));
    }
    Some(Err(shorten(history, chains, &mut budget.split()).await))
}

/// Returns reads that no order explains together. The latest reads are left out first, so that the
/// first contradiction remains.
async fn shorten(history: &History, chains: &Chains, budget: &mut Budget) -> Conflict {
    let mut rest = history.clone();
    let (graph, unknown) = (Graph::new(chains), vec![None; history.calls.len()]);
    for call in (0..history.calls.len()).rev() {
        let Some(read) = rest.calls[call].read.take() else { continue };
        let exists = match budget.spend(graph.size()).await {
            Some(()) => Search::new(&rest, chains, &graph, &unknown, false).run(budget).await,
            None => None,
        };
        if exists != Some(false) {
            rest.calls[call].read = Some(read);
        }
    }
    let reads = (0..rest.calls.len()).filter(|&call| rest.calls[call].found().is_some());
    let read = reads.clone().next_back().unwrap_or(0);
    Conflict { read, calls: reads.collect() }
}

impl<'a> Search<'a> {
    fn new(
        history: &'a History,
        chains: &'a Chains,
        graph: &'a Graph<'a>,
        certain: &'a Assignment,
        in_real_time: bool,
    ) -> Search<'a> {
        let mut readers = vec![0; chains.initial() + 1];
        certain.iter().flatten().for_each(|source| readers[source.last()] += 1);
        // The initial write is that of every key. The graph orders its readers.
        readers[chains.initial()] = 0;
        let mut reads = vec![0; history.keys()];
        for call in history.calls.iter().filter(|call| call.found().is_some()) {
            reads[call.key] += 1;
        }
        Search {
            history,
            chains,
            graph,
            certain,
            in_real_time,
            here: Configuration {
                placed: vec![0; chains.calls.len()],
                values: vec![None; history.keys()],
            },
            hash: 0,
            trail: Vec::new(),
            last: vec![chains.initial(); history.keys()],
            readers,
            reads,
            failed: BTreeMap::new(),
        }
    }

    /// Returns true if the answered calls can all be placed, and `None` if the work runs out.
    async fn run(mut self, budget: &mut Budget) -> Option<bool> {
        let size = self.here.placed.len() + self.here.values.len();
        let mut stack: Vec<(usize, Vec<usize>)> = Vec::new();
        loop {
            let before = self.trail.len();
            self.place_harmless();
            let rounds = 1 + self.trail.len() - before;
            budget.spend(STEPS_PER_CONFIGURATION + rounds * self.chains.calls.len()).await?;
            if self.heads().all(|call| !self.history.calls[call].done()) {
                return Some(true);
            }
            if self.failed.get(&self.hash) != Some(&self.here) {
                stack.push((self.trail.len(), self.choices()));
            }

            loop {
                let Some((length, choices)) = stack.last_mut() else { return Some(false) };
                self.take_back(*length);
                if let Some(write) = choices.pop() {
                    self.place(write);
                    break;
                }
                stack.pop();
                if self.failed.len() * size < REMEMBERED_MAX {
                    budget.spend(size).await?;
                    self.failed.insert(self.hash, self.here.clone());
                }
            }
        }
    }

    /// The calls of a chain that are not placed.
    fn rest(&self, chain: usize) -> &'a [usize] {
        &self.chains.calls[chain][self.here.placed[chain]..]
    }

    /// The next call of each chain.
    fn heads(&self) -> impl Iterator<Item = usize> {
        (0..self.chains.calls.len()).filter_map(|chain| self.rest(chain).first().copied())
    }

    /// Places calls that cannot block others: reads that find their value, and writes of keys that no
    /// remaining call reads.
    fn place_harmless(&mut self) {
        let is_harmless = |search: &Search<'_>, place: usize| {
            let call = &search.history.calls[place];
            let unread = search.reads[call.key] == usize::from(call.found().is_some());
            call.done() && (call.write.is_none() || unread) && search.may_come_next(place)
        };
        loop {
            let Some(call) = self.heads().find(|&call| is_harmless(self, call)) else { return };
            self.place(call);
        }
    }

    /// Returns the writes that may come next, the likeliest last.
    fn choices(&self) -> Vec<usize> {
        let calls = &self.history.calls;
        let first_answer = self.heads().map(|call| calls[call].answered_at).min().unwrap_or(0);
        let is_likely = |write: usize| {
            calls[write].called_at <= first_answer && (calls[write].done() || self.is_wanted(write))
        };
        let writes = self.heads().filter(|&call| calls[call].write.is_some());
        let writes = writes.filter(|&write| !self.in_real_time || is_likely(write));
        let mut writes: Vec<usize> = writes.filter(|&write| self.may_come_next(write)).collect();
        writes.sort_by_key(|&write| std::cmp::Reverse(calls[write].answered_at));
        writes
    }

    /// Returns true if a read that comes soon may need this write now.
    fn is_wanted(&self, write: usize) -> bool {
        let calls = &self.history.calls;
        let key = calls[write].key;
        let Some(value) = calls[write].written().map(|it| it.after(&self.here.values[key])) else {
            return false;
        };
        let soon = (0..self.history.clients()).flat_map(|it| self.rest(it).iter().take(LOOKAHEAD));
        let mut found =
            soon.filter(|&&call| calls[call].key == key).flat_map(|&it| calls[it].found());
        found.any(|found| match (found, &value) {
            (Some(found), Some(value)) => found.starts_with(&**value),
            (_, value) => value.is_none(),
        })
    }

    /// Returns true if a call's predecessors are placed, it finds its value, and it replaces no value
    /// that another call still has to read.
    fn may_come_next(&self, place: usize) -> bool {
        let call = &self.history.calls[place];
        let is_placed = |earlier: usize| {
            let next = self.chains.of.get(earlier).and_then(|&chain| self.rest(chain).first());
            next.is_none_or(|&next| earlier < next)
        };
        let last = self.last[call.key];
        let own = usize::from(self.awaited(place) == Some(last));
        call.found().is_none_or(|value| *value == self.here.values[call.key])
            && (call.write.is_none() || self.readers[last] == own)
            && self.graph.edges_to(place).all(|edge| is_placed(self.graph.edges[edge].from))
    }

    /// The write that a read must return, unless that is open or the initial one.
    fn awaited(&self, read: usize) -> Option<usize> {
        let write = self.certain[read].as_ref()?.last();
        (write != self.chains.initial()).then_some(write)
    }

    fn place(&mut self, place: usize) {
        let call = &self.history.calls[place];
        self.trail.push((place, self.here.values[call.key].clone(), self.last[call.key]));
        self.here.placed[self.chains.of[place]] += 1;
        self.hash = self.hash.wrapping_add(hash(&place));
        self.reads[call.key] -= usize::from(call.found().is_some());
        if let Some(write) = self.awaited(place) {
            self.readers[write] -= 1;
        }
        if let Some(write) = &call.write {
            self.set(call.key, write.after(&self.here.values[call.key]), place);
        }
    }

    /// Takes back all calls but the first `length`.
    fn take_back(&mut self, length: usize) {
        for (place, value, last) in self.trail.split_off(length).into_iter().rev() {
            let call = &self.history.calls[place];
            self.here.placed[self.chains.of[place]] -= 1;
            self.hash = self.hash.wrapping_sub(hash(&place));
            self.reads[call.key] += usize::from(call.found().is_some());
            if let Some(write) = self.awaited(place) {
                self.readers[write] += 1;
            }
            if call.write.is_some() {
                self.set(call.key, value, last);
            }
        }
    }

    fn set(&mut self, key: usize, value: Value, write: usize) {
        let old = std::mem::replace(&mut self.here.values[key], value);
        let change = hash(&(key, &self.here.values[key])).wrapping_sub(hash(&(key, old)));
        self.hash = self.hash.wrapping_add(change);
        self.last[key] = write;
    }
}
