//! The search for an order that explains every answer: Wing & Gong's, with Lowe's memoization.
//!
//! A configuration is the set of operations placed so far and the state that they lead to. The next
//! operation may be any that was called before the first unexplained answer, if the service would
//! give its answer. These things keep the search small:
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
//! - A call without an answer is not followed by one that overwrites its effect.
//! - A state is given up at once if one of the next answers needs a write that is used up.

use std::hash::{Hash, Hasher};

use rustc_hash::{FxHashMap, FxHasher};

use super::bits::Bits;
use super::turns::end_turn;

/// How many configurations a turn of the search tries.
const TURN: u32 = 256;
/// Skipping this many operations costs as much as trying one.
const SKIPS_PER_TRY: usize = 32;
/// Storing or comparing this many words of 64 bits costs as much as trying an operation.
const WORDS_PER_TRY: usize = 8;
/// This many answers beyond the concurrent ones are checked for a write that they need.
const LOOKAHEAD: usize = 32;

/// An operation to be placed.
pub(super) struct Operation {
    /// Its place in the history.
    pub call: usize,
    /// Whether the answer counts. If not, any answer, or none, will do.
    pub answered: bool,
    /// Whether, although answered, it may also have had no effect or any other answer.
    pub optional: bool,
    /// The rank of its call.
    pub called: usize,
    /// The rank of its answer. Meaningless without an answer.
    pub returned: usize,
    /// Answered calls that are known to have taken effect before it.
    pub behind: Vec<usize>,
}

/// A service and a history as the search sees them, without their types.
pub trait Model {
    /// The number of the initial state.
    fn start(&self) -> u32 {
        0
    }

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

    /// Returns true if a call does the same in every state.
    fn overwrites(&self, _call: usize) -> bool {
        false
    }

    /// Returns false if a call without an answer is certainly of no use in a state.
    fn may_help(&self, _state: u32, _call: usize) -> bool {
        true
    }

    /// Returns the two calls that end last, of those that can provide what an answer needs. `None` if
    /// it needs nothing, or that is not known.
    fn sources(&self, _call: usize) -> Option<[Option<usize>; 2]> {
        None
    }

    /// Returns true if a call cannot give its answer after a state, unless one of its sources follows.
    fn needs_source(&self, _state: u32, _call: usize) -> bool {
        false
    }

    /// Returns the number of the state after a call in a state, or `None` if its answer counts and
    /// would be different.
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
    for row in [1, 2, 4].into_iter().filter(|&row| row < ops.len() - plan.answered) {
        let share = *budget / 4;
        let mut left = share;
        let mut search = Search::new(&plan, model.start(), row);
        let found = search.run(model, &ops, &mut left).await;
        *budget -= share - left;
        match found {
            Found::Order(order) => return Found::Order(order),
            Found::None { .. } if !search.cut => return found,
            Found::None { .. } | Found::Stopped { .. } => {}
        }
    }
    Search::new(&plan, model.start(), usize::MAX).run(model, &ops, budget).await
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
#[derive(Clone, Copy)]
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
    fn new(plan: &'a Plan, state: u32, row: usize) -> Search<'a> {
        Search {
            plan,
            row,
            cut: false,
            seen: Seen::default(),
            placed: Bits::new(plan.answered),
            used: Bits::new(plan.called.len() - plan.answered),
            stack: Vec::new(),
            here: Place { state, first: 0, end: 0, row: 0 },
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
            if std::mem::take(&mut is_new) {
                let first = self.here.first;
                if let Some(read) = self.fitting_read(model, ops, budget) {
                    is_new = self.enter(read, self.here.state, Move::Forced, budget);
                    cursor = if is_new { self.here.first } else { ops.len() };
                } else if ops[first].optional {
                    *budget = budget.saturating_sub(1);
                    is_new = self.enter(first, self.here.state, Move::Omitted, budget);
                    cursor = self.here.first;
                }
                explained = explained.max(self.here.first);
                continue;
            }

            let candidate = self.candidate(model, ops, cursor);
            let skipped = self.plan.skipped(cursor, self.here.first, candidate);
            *budget = budget.saturating_sub((skipped / SKIPS_PER_TRY) as u64);
            let Some(at) = candidate else {
                let Some(last) = self.stack.pop() else { return Found::None { explained } };
                self.mark(last.at, false);
                self.here = last.before;
                cursor = match last.how {
                    Move::Forced => ops.len(),
                    Move::Omitted => last.at,
                    Move::Chosen => last.at + 1,
                };
                continue;
            };
            if *budget == 0 {
                return Found::Stopped { explained };
            }
            *budget -= 1;
            is_new = self.place(model, ops, at, budget);
            cursor = if is_new { self.here.first } else { at + 1 };
            explained = explained.max(self.here.first);
        }
        let order = self.stack.iter().filter(|placed| placed.how != Move::Omitted);
        Found::Order(order.map(|placed| ops[placed.at].call).collect())
    }

    /// Returns the next operation from `cursor` on that may be placed here, apart from answered reads.
    /// Operations without an answer are the last resort.
    fn candidate(&self, model: &dyn Model, ops: &[Operation], cursor: usize) -> Option<usize> {
        let (plan, placed, Place { state, first, row, .. }) = (self.plan, &self.placed, self.here);
        let (end, others) = plan.reach[first];
        let is_wasteful = |at: usize| row > 0 && model.overwrites(ops[at].call);
        let may = |&at: &usize| {
            let earlier = std::iter::successors(plan.alike[at], |&other| plan.alike[other]);
            let mut earlier = earlier.take_while(|&other| other >= first);
            !plan.reads[at]
                && plan.may_place(at, first, placed)
                && !is_wasteful(at)
                && !earlier.any(|other| plan.may_place(other, first, placed))
        };
        let unused = |&at: &usize| {
            !self.is_marked(at)
                && plan.twin[at - plan.answered].is_none_or(|twin| self.is_marked(twin))
                && model.may_help(state, ops[at].call)
                && !is_wasteful(at)
                && plan.is_ready(at, placed)
        };
        (cursor..end).find(may).or_else(|| (cursor.max(others)..ops.len()).find(unused))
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

    /// Places an operation, if its answer fits and the new configuration is worth searching.
    fn place(
        &mut self,
        model: &mut dyn Model,
        ops: &[Operation],
        at: usize,
        budget: &mut u64,
    ) -> bool {
        let (before, op) = (self.here, &ops[at]);
        let counts = op.answered && !op.optional;
        let Some(state) = model.after(before.state, op.call, counts) else { return false };
        if !counts && state == before.state || self.strands(model, ops, at, state, budget) {
            return false;
        }
        if !op.answered && before.row == self.row {
            self.cut = true;
            return false;
        }
        self.enter(at, state, Move::Chosen, budget)
    }

    /// Returns true if some answer cannot be explained after an operation has led to a state.
    fn strands(
        &self,
        model: &dyn Model,
        ops: &[Operation],
        at: usize,
        state: u32,
        budget: &mut u64,
    ) -> bool {
        let first = self.here.first;
        let end = self.plan.sources.len().min(self.plan.reach[first].0 + LOOKAHEAD);
        *budget = budget.saturating_sub((end.saturating_sub(first) / SKIPS_PER_TRY) as u64);
        let is_over = |other: usize| other == at || self.is_marked(other);
        (first..end).any(|reader| {
            let Some([last, second]) = self.plan.sources[reader] else { return false };
            // All other sources end before the second.
            second.is_none_or(|second| second < first || second == first && at == first)
                && last.is_none_or(is_over)
                && !is_over(reader)
                && model.needs_source(state, ops[reader].call)
        })
    }

    /// Marks an operation and goes on in a state, if that configuration is new to the search.
    fn enter(&mut self, at: usize, state: u32, how: Move, budget: &mut u64) -> bool {
        let (before, unknown) = (self.here, at >= self.plan.answered);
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
        self.stack.push(Placed { at, how, before });
        self.here = Place { state, first, end, row };
        true
    }

    fn is_marked(&self, at: usize) -> bool {
        match at.checked_sub(self.plan.answered) {
            None => self.placed.has(at),
            Some(at) => self.used.has(at),
        }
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
    how: Move,
    before: Place,
}

/// Why an operation is placed.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Move {
    /// It is a read that fits.
    Forced,
    /// It is optional, its time is over, and it has had no effect.
    Omitted,
    /// It is one of several candidates.
    Chosen,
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
    /// [`Model::sources`] of each answered operation; empty if none has any.
    sources: Vec<Option<[Option<usize>; 2]>>,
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
        let mut last = FxHashMap::default();
        let unanswered = ops.iter().enumerate().skip(answered).rev();
        let mut twin: Vec<Option<usize>> =
            unanswered.map(|(at, op)| last.insert(model.question(op.call), at)).collect();
        twin.reverse();

        let mut last = FxHashMap::default();
        let alike = |(at, op): (usize, &Operation)| {
            last.insert((model.exchange(op.call)?, op.optional), at)
        };
        let alike = ops[..answered].iter().enumerate().map(alike).collect();
        let reads =
            ops[..answered].iter().map(|op| !op.optional && model.only_reads(op.call)).collect();

        let mut sources: Vec<_> = ops[..answered].iter().map(|op| model.sources(op.call)).collect();
        if sources.iter().all(Option::is_none) {
            sources.clear();
        }
        let mut places = FxHashMap::default();
        if !sources.is_empty() || ops.iter().any(|op| !op.behind.is_empty()) {
            places = ops.iter().enumerate().map(|(at, op)| (op.call, at)).collect();
        }
        for pair in sources.iter_mut().flatten() {
            pair.iter_mut().flatten().for_each(|call| *call = places[call]);
        }
        let behind = |op: &Operation| {
            let all = op.behind.iter().filter_map(|call| places.get(call).copied());
            all.filter(|&at| at < answered).collect()
        };
        let behind = ops.iter().map(behind).collect();
        Plan { answered, called, reach, twin, alike, reads, returned, behind, sources }
    }

    /// Returns true if an answered operation is not placed, and may be before the answer `first`.
    fn may_place(&self, at: usize, first: usize, placed: &Bits) -> bool {
        !placed.has(at) && self.called[at] < self.returned[first] && self.is_ready(at, placed)
    }

    fn is_ready(&self, at: usize, placed: &Bits) -> bool {
        self.behind[at].iter().all(|&before| placed.has(before))
    }

    /// Returns how many operations [`Search::candidate`] has passed over to find its result.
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

/// Returns a number for each value, the same for equal ones, and the value of each number.
pub(super) fn numbers<T: Hash + Eq>(values: impl Iterator<Item = T>) -> (Vec<u32>, Vec<T>) {
    let (mut firsts, mut places) = (Vec::new(), Places::default());
    let number = |value: T| {
        let hash = hash(&value);
        places.find(hash, |known| firsts[known] == value).unwrap_or_else(|| {
            firsts.push(value);
            places.add(hash)
        })
    };
    (values.map(number).collect(), firsts)
}

/// The hash for an index. Matches are compared in full, so no verdict depends on this number.
pub(super) fn hash(value: &impl Hash) -> u64 {
    let mut hasher = FxHasher::default();
    value.hash(&mut hasher);
    hasher.finish()
}
