//! The search for an order that explains every answer: Wing & Gong's, with Lowe's memoization.
//!
//! A configuration is the set of operations placed so far and the state that they lead to. The next
//! operation may be any that was called before the first unexplained answer, if the service would
//! give its answer. Five things keep the search small:
//!
//! - Answered operations are numbered in the order of their answers, so "explained so far" is a
//!   number, and the set beyond it is only as wide as the clients are concurrent.
//! - No configuration is searched twice (Lowe 2017). Nor is one that differs from an earlier one
//!   only in having used up more operations of unknown outcome, because it can do nothing that the
//!   earlier one cannot. A call without an answer need not be placed at all.
//! - Of several calls without an answer that ask the same, the earliest is placed first.
//! - So is, of several calls with the same operation and answer, the one that was answered first.
//! - A read whose answer fits is placed at once, without trying anything else in its place. It
//!   changes nothing, so it cannot be of more use later.

use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};

use rustc_hash::FxHasher;

use super::bits::Bits;
use super::turns::end_turn;

/// How many configurations a turn of the search tries.
const TURN: u32 = 256;
/// Skipping this many operations costs as much as trying one.
const SKIPS_PER_TRY: usize = 32;
/// Storing or comparing this many words of 64 bits costs as much as trying an operation.
const WORDS_PER_TRY: usize = 8;

/// An operation to be placed.
pub(super) struct Operation {
    /// Its place in the history.
    pub call: usize,
    /// Whether the answer counts. If not, any answer, or none, will do.
    pub answered: bool,
    /// The rank of its call.
    pub called: usize,
    /// The rank of its answer. Meaningless without an answer.
    pub returned: usize,
    /// Answered calls that are known to have taken effect before it.
    pub behind: Vec<usize>,
}

/// A service and a history as the search sees them, without their types.
pub trait Model {
    /// Returns a number that is equal for calls with the same operation.
    fn question(&self, call: usize) -> u32;

    /// Returns a number that is equal for calls with the same operation and the same answer, if such
    /// calls can take each other's place.
    fn exchange(&self, _call: usize) -> Option<u32> {
        None
    }

    /// Returns true if a call, with its answer, changes no state.
    fn only_reads(&self, _call: usize) -> bool {
        false
    }

    /// Returns the number of the state after a call in a state (0 is the initial state), or `None`
    /// if its answer counts and would be different.
    fn after(&mut self, state: u32, call: usize, answered: bool) -> Option<u32>;
}

/// The result of a search.
pub(super) enum Found {
    /// An order that explains every answer, as places in the history. Calls without answer that
    /// are not in it never took effect.
    Order(Vec<usize>),
    /// No order explains every answer.
    None {
        /// How many answers, from the first on, some order explains.
        explained: usize,
    },
    /// The budget ran out.
    Stopped {
        /// How many answers, from the first on, were explained until then.
        explained: usize,
    },
}

/// Searches for an order, and pays for each configuration that is tried or compared.
///
/// Orders with few consecutive operations of unknown outcome are tried first: there are far fewer
/// of them, and usually one of them explains the answers.
pub(super) async fn search(
    model: &mut dyn Model,
    mut ops: Vec<Operation>,
    budget: &mut u64,
) -> Found {
    ops.sort_by_key(|op| match op.answered {
        true => (0, op.returned as u64),
        // The latest first: usually, a call takes effect soon or never.
        false => (1, u64::MAX - op.called as u64),
    });
    let plan = Plan::new(model, &ops);
    for row in [1, 2, 4] {
        let share = *budget / 4;
        let mut left = share;
        let mut search = Search::new(&plan, row);
        let found = search.run(model, &ops, &mut left).await;
        *budget -= share - left;
        match found {
            Found::Order(order) => return Found::Order(order),
            Found::None { .. } if !search.cut => return found,
            Found::None { .. } | Found::Stopped { .. } => {}
        }
    }
    Search::new(&plan, usize::MAX).run(model, &ops, budget).await
}

/// One search, depth first.
struct Search<'a> {
    plan: &'a Plan,
    /// How many operations of unknown outcome may follow each other.
    row: usize,
    /// Whether this limit has excluded an operation.
    cut: bool,
    seen: Seen,
    placed: Bits,
    used: Bits,
    stack: Vec<Placed>,
    here: Place,
}

/// The position of a search, apart from the operations that are placed.
#[derive(Clone, Copy, Default)]
struct Place {
    /// The state.
    state: u32,
    /// The first answer that is not explained.
    first: usize,
    /// The end of the answered operations that are placed.
    end: usize,
    /// How many operations of unknown outcome were placed since the last answered one.
    row: usize,
}

impl<'a> Search<'a> {
    fn new(plan: &'a Plan, row: usize) -> Search<'a> {
        Search {
            plan,
            row,
            cut: false,
            seen: Seen::default(),
            placed: Bits::new(plan.answered),
            used: Bits::new(plan.called.len() - plan.answered),
            stack: Vec::new(),
            here: Place::default(),
        }
    }

    async fn run(&mut self, model: &mut dyn Model, ops: &[Operation], budget: &mut u64) -> Found {
        let (mut cursor, mut explained, mut tried) = (0, 0, 0u32);
        let mut is_new = true;
        while self.here.first < self.plan.answered {
            tried = tried.wrapping_add(1);
            if tried.is_multiple_of(TURN) {
                end_turn().await;
            }
            if std::mem::take(&mut is_new)
                && let Some(read) = self.fitting_read(model, ops, budget)
            {
                is_new = self.place(model, read, &ops[read], budget);
                cursor = if is_new { self.here.first } else { ops.len() };
                explained = explained.max(self.here.first);
                continue;
            }

            let candidate = self.plan.candidate(cursor, self.here.first, &self.placed, &self.used);
            let skipped = self.plan.skipped(cursor, self.here.first, candidate);
            *budget = budget.saturating_sub((skipped / SKIPS_PER_TRY) as u64);
            let Some(at) = candidate else {
                let Some(last) = self.stack.pop() else { return Found::None { explained } };
                self.mark(last.at, false);
                let was_forced = self.plan.reads.get(last.at) == Some(&true);
                (self.here, cursor) =
                    (last.before, if was_forced { ops.len() } else { last.at + 1 });
                continue;
            };
            if *budget == 0 {
                return Found::Stopped { explained };
            }
            *budget -= 1;
            is_new = self.place(model, at, &ops[at], budget);
            cursor = if is_new { self.here.first } else { at + 1 };
            explained = explained.max(self.here.first);
        }
        Found::Order(self.stack.iter().map(|placed| ops[placed.at].call).collect())
    }

    /// Returns a read that may come next and whose answer fits the state.
    fn fitting_read(
        &self,
        model: &mut dyn Model,
        ops: &[Operation],
        budget: &mut u64,
    ) -> Option<usize> {
        let Place { state, first, .. } = self.here;
        let (end, _) = self.plan.reach[first];
        let is_read =
            |at: &usize| self.plan.reads[*at] && self.plan.may_place(*at, first, &self.placed);
        let found = (first..end)
            .filter(is_read)
            .find(|&at| model.after(state, ops[at].call, true).is_some());
        *budget = budget.saturating_sub(((found.unwrap_or(end) - first) / SKIPS_PER_TRY) as u64);
        found
    }

    /// Places an operation, if its answer fits and the new configuration is new to the search.
    fn place(
        &mut self,
        model: &mut dyn Model,
        at: usize,
        op: &Operation,
        budget: &mut u64,
    ) -> bool {
        let before = self.here;
        let Some(state) = model.after(before.state, op.call, op.answered) else { return false };
        let unknown = at >= self.plan.answered;
        if unknown && (state == before.state || before.row == self.row) {
            self.cut |= state != before.state;
            return false;
        }
        self.mark(at, true);
        let (mut first, row) = (before.first, if unknown { before.row + 1 } else { 0 });
        while first < self.plan.answered && self.placed.has(first) {
            first += 1;
        }
        let end = if unknown { before.end } else { before.end.max(at + 1) };
        // All operations before `first` are placed, and few after it.
        let placed = self.placed.0.get(first / 64..end.div_ceil(64)).unwrap_or_default();
        if !self.seen.admit(state, first, placed, &self.used, budget) {
            self.mark(at, false);
            return false;
        }
        self.stack.push(Placed { at, before });
        self.here = Place { state, first, end, row };
        true
    }

    fn mark(&mut self, at: usize, on: bool) {
        match at.checked_sub(self.plan.answered) {
            None => self.placed.set(at, on),
            Some(at) => self.used.set(at, on),
        }
    }
}

/// One decision, with the configuration before it.
struct Placed {
    at: usize,
    before: Place,
}

/// Which operations may be placed at which point.
struct Plan {
    /// How many operations were answered; they come before the others.
    answered: usize,
    /// The rank of each call.
    called: Vec<usize>,
    /// For each answer, the operations that were called before it: the end of the answered ones,
    /// and the start of the others.
    reach: Vec<(usize, usize)>,
    /// For each operation without an answer, the previous call that asks the same.
    twin: Vec<Option<usize>>,
    /// For each answered operation, the previous one that can take its place.
    alike: Vec<Option<usize>>,
    /// For each answered operation, whether it only reads.
    reads: Vec<bool>,
    /// The rank of each answer.
    returned: Vec<usize>,
    /// For each operation, the answered ones that have to be placed before it.
    behind: Vec<Vec<usize>>,
}

impl Plan {
    fn new(model: &dyn Model, ops: &[Operation]) -> Plan {
        let answered = ops.partition_point(|op| op.answered);
        let called: Vec<usize> = ops.iter().map(|op| op.called).collect();
        let returned: Vec<usize> = ops[..answered].iter().map(|op| op.returned).collect();
        // An operation that was called before an answer was also called before every later answer.
        // So both ranges only shrink from the last answer back to the first.
        let mut reach = vec![(answered, answered); answered];
        let mut end = answered;
        for (first, &deadline) in returned.iter().enumerate().rev() {
            while called[end - 1] > deadline {
                end -= 1;
            }
            let others = called[answered..].partition_point(|&called| called > deadline);
            reach[first] = (end, answered + others);
        }
        let mut last = BTreeMap::new();
        let unanswered = ops.iter().enumerate().skip(answered).rev();
        let mut twin: Vec<Option<usize>> =
            unanswered.map(|(at, op)| last.insert(model.question(op.call), at)).collect();
        twin.reverse();

        let mut last = BTreeMap::new();
        let alike = |(at, op): (usize, &Operation)| last.insert(model.exchange(op.call)?, at);
        let alike = ops[..answered].iter().enumerate().map(alike).collect();
        let reads = ops[..answered].iter().map(|op| model.only_reads(op.call)).collect();

        let mut places = BTreeMap::new();
        if ops.iter().any(|op| !op.behind.is_empty()) {
            places.extend(ops[..answered].iter().enumerate().map(|(at, op)| (op.call, at)));
        }
        let behind = |op: &Operation| {
            op.behind.iter().filter_map(|call| places.get(call).copied()).collect()
        };
        let behind = ops.iter().map(behind).collect();
        Plan { answered, called, reach, twin, alike, reads, returned, behind }
    }

    /// Returns the next operation from `cursor` on that may be placed while `first` is the first
    /// unexplained answer, apart from answered reads. Operations without an answer are the last resort.
    fn candidate(&self, cursor: usize, first: usize, placed: &Bits, used: &Bits) -> Option<usize> {
        let (end, others) = self.reach[first];
        let ready = |at: usize| self.is_ready(at, placed);
        let may = |&at: &usize| {
            let earlier = std::iter::successors(self.alike[at], |&other| self.alike[other]);
            let mut earlier = earlier.take_while(|&other| other >= first);
            !self.reads[at]
                && self.may_place(at, first, placed)
                && !earlier.any(|other| self.may_place(other, first, placed))
        };
        let unused = |at: &usize| {
            let free = |at: usize| !used.has(at - self.answered);
            free(*at) && ready(*at) && self.twin[at - self.answered].is_none_or(|twin| !free(twin))
        };
        let answered = (cursor..end).find(may);
        answered.or_else(|| (cursor.max(others)..self.called.len()).find(unused))
    }

    /// Returns true if an answered operation is not placed, and may be before the answer `first`.
    fn may_place(&self, at: usize, first: usize, placed: &Bits) -> bool {
        !placed.has(at) && self.called[at] < self.returned[first] && self.is_ready(at, placed)
    }

    fn is_ready(&self, at: usize, placed: &Bits) -> bool {
        self.behind[at].iter().all(|&before| placed.has(before))
    }

    /// Returns how many operations [`Plan::candidate`] has passed over to find its result.
    fn skipped(&self, cursor: usize, first: usize, found: Option<usize>) -> usize {
        let (end, others) = self.reach[first];
        let stop = found.unwrap_or(self.called.len());
        stop.min(end).saturating_sub(cursor) + stop.saturating_sub(cursor.max(others))
    }
}

/// The configurations that were searched, or are being searched.
#[derive(Default)]
struct Seen {
    places: Places,
    /// State and answered operations, one key after the other.
    keys: Vec<u64>,
    /// For each key, its end in `keys`.
    ends: Vec<usize>,
    /// For each key, the sets of other operations that were used, one after the other. No set
    /// contains another.
    used: Vec<Vec<u64>>,
    key: Vec<u64>,
}

impl Seen {
    /// Returns true if the configuration is new, and remembers it.
    fn admit(
        &mut self,
        state: u32,
        first: usize,
        placed: &[u64],
        used: &Bits,
        budget: &mut u64,
    ) -> bool {
        self.key.clear();
        self.key.push(u64::from(state) << 32 | first as u64);
        self.key.extend(placed);
        *budget = budget.saturating_sub(((placed.len() + used.0.len()) / WORDS_PER_TRY) as u64);

        let hash = hash(&self.key);
        let start = |known: usize| known.checked_sub(1).map_or(0, |before| self.ends[before]);
        let same = |known: usize| self.keys[start(known)..self.ends[known]] == *self.key;
        let Some(known) = self.places.find(hash, same) else {
            self.places.add(hash);
            self.keys.extend(&self.key);
            self.ends.push(self.keys.len());
            self.used.push(used.0.clone());
            return true;
        };
        let known = &mut self.used[known as usize];
        let width = used.0.len();
        if width == 0 {
            return false;
        }
        *budget = budget.saturating_sub((known.len() / WORDS_PER_TRY) as u64);
        let within = |a: &[u64], b: &[u64]| a.iter().zip(b).all(|(a, b)| a & !b == 0);
        if known.chunks_exact(width).any(|set| within(set, &used.0)) {
            return false;
        }
        let kept = known.chunks_exact(width).filter(|set| !within(&used.0, set));
        let mut kept: Vec<u64> = kept.flatten().copied().collect();
        kept.extend(&used.0);
        *known = kept;
        true
    }
}

/// An index from hashes to places in a list. The places of one bucket form a chain.
#[derive(Default)]
pub(super) struct Places {
    /// For each bucket the last place, plus 1.
    buckets: Vec<u32>,
    /// For each place its hash, and the place before it in its bucket, plus 1.
    chain: Vec<(u64, u32)>,
}

impl Places {
    /// Returns the place with that hash for which `same` is true.
    pub fn find(&self, hash: u64, same: impl Fn(usize) -> bool) -> Option<u32> {
        let mut place = *self.buckets.get(self.bucket(hash))?;
        while let Some(at) = place.checked_sub(1) {
            let (found, before) = self.chain[at as usize];
            if found == hash && same(at as usize) {
                return Some(at);
            }
            place = before;
        }
        None
    }

    /// Adds the next place of the list, and returns it.
    pub fn add(&mut self, hash: u64) -> u32 {
        if self.chain.len() == self.buckets.len() {
            let hashes = std::mem::take(&mut self.chain);
            self.buckets = vec![0; (2 * hashes.len()).max(8)];
            hashes.into_iter().for_each(|(hash, _)| self.link(hash));
        }
        self.link(hash);
        self.chain.len() as u32 - 1
    }

    fn link(&mut self, hash: u64) {
        let bucket = self.bucket(hash);
        self.chain.push((hash, self.buckets[bucket]));
        self.buckets[bucket] = self.chain.len() as u32;
    }

    fn bucket(&self, hash: u64) -> usize {
        // The number of buckets is a power of two, and 0 at first.
        hash as usize & self.buckets.len().saturating_sub(1)
    }
}

/// The hash for an index. Matches are compared in full, so no verdict depends on this number.
pub(super) fn hash(value: &impl Hash) -> u64 {
    let mut hasher = FxHasher::default();
    value.hash(&mut hasher);
    hasher.finish()
}
