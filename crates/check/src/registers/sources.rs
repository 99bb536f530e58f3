//! Which writes a read has returned. Where several writes fit a value, a search tries them.

use std::collections::BTreeSet;
use std::rc::Rc;

use rustc_hash::{FxHashMap, FxHashSet};

use super::budget::Budget;
use super::chains::Chains;
use super::finding::Conflict;
use super::graph::{Graph, Reason};
use super::history::{History, Write};

/// How many writes are tried for each byte of a value, and for each source that is asked for.
const TRIES: usize = 64;
/// The first round of the search tries this many sources of a read. Each further round doubles it.
const FIRST_WIDTH: usize = 2;

/// The writes that make up a value.
#[derive(Debug)]
pub(super) struct Source {
    /// The write that set the key, or the initial write; then the appends in their order.
    pub writes: Vec<usize>,
    /// The same writes by their places.
    sorted: Vec<usize>,
}

/// The source of each call, where it is a read and a source is assumed.
pub(super) type Assignment = Vec<Option<Rc<Source>>>;

/// The possible sources of all reads.
pub(super) struct Sources<'a> {
    history: &'a History,
    /// The writes that set a key to a value.
    sets: FxHashMap<(usize, Option<&'a [u8]>), Vec<usize>>,
    /// The writes that append a text to a key.
    appends: FxHashMap<(usize, &'a [u8]), Vec<usize>>,
    /// The lengths of the texts that are appended to each key.
    lengths: Vec<BTreeSet<usize>>,
    /// The lengths of the values to which each key is set.
    set_lengths: Vec<BTreeSet<usize>>,
    /// The sources of the reads that have only one.
    pub certain: Assignment,
    /// The likeliest source of each read, if one was found.
    pub likeliest: Assignment,
    /// The first read that has no source.
    pub unexplained: Option<usize>,
}

/// Some sources of a read, the likeliest first.
struct Candidates {
    sources: Vec<Rc<Source>>,
    /// True if there are no others.
    complete: bool,
}

/// A read whose sources the search is trying.
struct Choice {
    read: usize,
    candidates: Candidates,
    tried: usize,
    /// The calls that contradict the sources tried so far.
    against: BTreeSet<usize>,
}

impl Source {
    /// The write that the appends start from.
    pub fn base(&self) -> usize {
        self.writes[0]
    }

    /// The write that left the value behind.
    pub fn last(&self) -> usize {
        self.writes[self.writes.len() - 1]
    }

    /// Returns true if the write is a part of the value.
    pub fn contains(&self, write: usize) -> bool {
        self.sorted.binary_search(&write).is_ok()
    }
}

impl<'a> Sources<'a> {
    /// Looks for the sources of every read, as long as the budget lasts.
    pub async fn new(history: &'a History, budget: &mut Budget) -> Sources<'a> {
        let mut sources = Sources {
            history,
            sets: FxHashMap::default(),
            appends: FxHashMap::default(),
            lengths: vec![BTreeSet::new(); history.keys()],
            set_lengths: vec![BTreeSet::new(); history.keys()],
            certain: vec![None; history.calls.len()],
            likeliest: vec![None; history.calls.len()],
            unexplained: None,
        };
        for (place, call) in history.calls.iter().enumerate() {
            match call.written() {
                Some(Write::Set(value)) => {
                    let value = value.as_deref().map(str::as_bytes);
                    sources.sets.entry((call.key, value)).or_default().push(place);
                    sources.set_lengths[call.key].extend(value.map(<[u8]>::len));
                }
                Some(Write::Append(text)) => {
                    sources.appends.entry((call.key, text.as_bytes())).or_default().push(place);
                    sources.lengths[call.key].insert(text.len());
                }
                None => {}
            }
        }

        for read in (0..history.calls.len()).filter(|&it| history.calls[it].found().is_some()) {
            let Some(found) = sources.candidates(read, FIRST_WIDTH, budget).await else { break };
            sources.likeliest[read] = found.sources.first().cloned();
            match (&found.sources[..], found.complete) {
                ([], true) => drop(sources.unexplained.get_or_insert(read)),
                ([only], true) => sources.certain[read] = Some(only.clone()),
                _ => {}
            }
        }
        sources
    }

    /// Looks for sources with which `check` finds no conflict. Returns `None` if the work runs out.
    ///
    /// `check` must name every read whose source its conflict depends on. The search then changes
    /// only those, and jumps back over choices that play no part (Prosser 1993).
    pub async fn search(
        &self,
        mut check: impl AsyncFnMut(&Assignment, &mut Budget) -> Option<Result<(), Conflict>>,
        budget: &mut Budget,
    ) -> Option<Result<(), Conflict>> {
        let mut reads = self.history.calls.iter().zip(&self.likeliest);
        let all_known = reads.all(|(call, source)| call.found().is_none() || source.is_some());
        let is_open = |call: usize| self.likeliest[call].is_some() && self.certain[call].is_none();
        let certain = check(&self.certain, budget).await?;
        if certain.is_err() || all_known && !(0..self.certain.len()).any(is_open) {
            return Some(certain);
        }

        let mut assignment = self.likeliest.clone();
        let mut choices: Vec<Choice> = Vec::new();
        let (mut width, mut complete) = (FIRST_WIDTH, true);
        loop {
            let Err(mut conflict) = check(&assignment, budget).await? else {
                return all_known.then_some(Ok(()));
            };
            // The earliest read changes first: a guess that is too recent is the usual mistake.
            for &read in conflict.calls.iter().rev().filter(|&&call| is_open(call)) {
                if choices.iter().all(|choice| choice.read != read) {
                    let candidates = self.candidates(read, width, budget).await?;
                    choices.push(Choice { read, candidates, tried: 0, against: BTreeSet::new() });
                }
            }

            while let Some(mut choice) = choices.pop() {
                if conflict.calls.contains(&choice.read) {
                    choice.against.append(&mut conflict.calls);
                    choice.tried += 1;
                    if let Some(next) = choice.candidates.sources.get(choice.tried) {
                        assignment[choice.read] = Some(next.clone());
                        choices.push(choice);
                        break;
                    }
                    complete &= choice.candidates.complete;
                    conflict.calls = choice.against;
                }
                assignment[choice.read] = self.likeliest[choice.read].clone();
            }

            if choices.is_empty() {
                if complete {
                    return Some(Err(conflict));
                }
                (width, complete) = (width.checked_mul(2)?, true);
            }
        }
    }

    /// Returns up to `limit` sources of a read. Each is built from the end of the value.
    async fn candidates(
        &self,
        read: usize,
        limit: usize,
        budget: &mut Budget,
    ) -> Option<Candidates> {
        let calls = &self.history.calls;
        let value = calls[read].found()?.as_deref().map(str::as_bytes);
        let length = value.map_or(0, <[u8]>::len);
        budget.spend((length + 1) * (self.lengths[calls[read].key].len() + 1)).await?;
        let possible = self.possible_prefixes(calls[read].key, value.unwrap_or_default());

        let mut sources = Vec::new();
        let mut appends: Vec<usize> = Vec::new();
        let mut used = FxHashSet::default();
        let mut stack = vec![self.last_writes(read, &possible, length, read)];
        let mut tries = (length + limit).saturating_mul(TRIES);
        while let Some(options) = stack.last_mut() {
            let Some((write, rest)) = options.pop() else {
                stack.pop();
                appends.pop().map(|append| used.remove(&append));
                continue;
            };
            if used.contains(&write) {
                continue;
            }
            if sources.len() == limit || tries == 0 {
                return Some(Candidates { sources, complete: false });
            }
            tries -= 1;

            if let Some(rest) = rest {
                let options = self.last_writes(read, &possible, rest, write);
                budget.spend(options.len() + 1).await?;
                stack.push(options);
                appends.push(write);
                used.insert(write);
            } else {
                let writes: Vec<usize> = appends.iter().copied().chain([write]).rev().collect();
                let mut sorted = writes.clone();
                sorted.sort_unstable();
                budget.spend(writes.len() + options.len()).await?;
                sources.push(Rc::new(Source { writes, sorted }));
            }
        }
        Some(Candidates { sources, complete: true })
    }

    /// Returns for each length whether writes can make up that prefix, if they may be used twice.
    fn possible_prefixes(&self, key: usize, value: &[u8]) -> Vec<bool> {
        let mut possible = vec![false; value.len() + 1];
        for &end in self.set_lengths[key].range(..=value.len()) {
            possible[end] = self.sets.contains_key(&(key, Some(&value[..end])));
        }
        possible[0] = true;
        for start in 0..value.len() {
            if possible[start] {
                for end in self.lengths[key].range(1..=value.len() - start).map(|it| start + it) {
                    possible[end] |= self.appends.contains_key(&(key, &value[start..end]));
                }
            }
        }
        possible
    }

    /// Returns the writes that can end the first `end` bytes of a read's value, directly before the
    /// call `next`. An append comes with the length of the rest. The likeliest write is the last.
    fn last_writes(
        &self,
        read: usize,
        possible: &[bool],
        end: usize,
        next: usize,
    ) -> Vec<(usize, Option<usize>)> {
        let calls = &self.history.calls;
        let key = calls[read].key;
        let prefix = calls[read].found().and_then(Option::as_deref).map(|it| &it.as_bytes()[..end]);
        let sets = |value| self.sets.get(&(key, value)).into_iter().flatten().map(|&it| (it, None));

        let mut writes = Vec::new();
        if prefix.is_none() || end == 0 && next != read {
            writes.extend(sets(None).chain([(calls.len(), None)]));
        }
        if let Some(prefix) = prefix {
            writes.extend(sets(Some(prefix)));
            let rests = self.lengths[key].range(..=end).map(|length| end - length);
            for rest in rests.filter(|&rest| possible[rest]) {
                let appends = self.appends.get(&(key, &prefix[rest..])).into_iter().flatten();
                writes.extend(appends.map(|&append| (append, Some(rest))));
            }
        }

        // No model lets a client read what it writes later.
        let is_own =
            |write: usize| calls.get(write).is_some_and(|it| it.client == calls[read].client);
        writes.retain(|&(write, _)| write < read || !is_own(write));
        let deadline = calls[next].answered_at.min(calls[read].answered_at);
        writes.sort_by_key(|&(write, _)| match calls.get(write) {
            Some(call) if call.called_at < deadline => (2, write),
            None => (1, 0),
            Some(_) => (0, usize::MAX - write),
        });
        writes
    }
}

/// Returns the graph in which the reads that count come after the writes that they have returned.
pub(super) fn returned<'a>(
    chains: &'a Chains,
    assignment: &Assignment,
    counts: impl Fn(usize) -> bool,
) -> Graph<'a> {
    let mut graph = Graph::new(chains);
    for (read, source) in assignment.iter().enumerate().filter(|(read, _)| counts(*read)) {
        for &write in source.iter().flat_map(|source| &source.writes) {
            graph.add(write, read, Reason::Returned(read));
        }
    }
    graph
}
