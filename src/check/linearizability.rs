//! Linearizability: did every operation take effect at one moment between call and answer?
//!
//! Herlihy & Wing, *Linearizability: a correctness condition for concurrent objects*, TOPLAS 1990.
//! The search is Wing & Gong's (*Testing and verifying concurrent objects*, JPDC 1993) with Lowe's
//! memoization (*Testing for linearizability*, CCPE 2017), as in Athalye's Porcupine.
//! Linearizability is local (Herlihy & Wing, theorem 1): if a service consists of independent
//! parts, each is judged by itself and the orders are merged.
//!
//! The question is NP-complete, so the work is bounded and "undecided" is a verdict.
//!
//! A call without an answer may take effect at any later time, or never.
//!
//! A violation is reduced before it is shown. Taking an answer away only ever leaves more freedom,
//! so a binary search finds the first answer after which no order is left. An answer is irrelevant
//! if no order exists without it either. What remains are a few answers that contradict each other.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::history::{UntypedCall, UntypedHistory, ranks};
use super::search::{Found, Model, Operation, search};
use super::turns::finish;

/// Limits on the work of a check.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    /// How many configurations the search may try. Explaining a violation may cost an eighth of
    /// that in addition.
    pub states: u64,
}

impl Default for Limits {
    /// A second or two at worst.
    fn default() -> Limits {
        Limits { states: 1_000_000 }
    }
}

/// The part of the remaining work that one attempt to shorten an explanation may use up.
const SHARES: u64 = 4;
/// Preparing this many calls for a search costs as much as one configuration.
const CALLS_PER_STATE: u64 = 4;

/// The verdict on a history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// This order explains every answer.
    Linearizable(Vec<Effect>),
    /// No order explains every answer.
    NotLinearizable(Conflict),
    /// The work ran out before the verdict was known.
    Undecided(Undecided),
}

/// A moment at which an operation may have taken effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Effect {
    /// The operation, by its place in the history.
    pub call: usize,
    /// Right at or after this position, before the next effect of the order.
    pub at: u64,
}

/// Why no order explains every answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Conflict {
    /// The part of the service, if it has parts: the smallest one with a conflict.
    pub part: Option<Rc<str>>,
    /// How many calls concern that part.
    pub calls: usize,
    /// The first answer that no order explains together with the earlier ones. Without `minimal`,
    /// it may be an earlier one.
    pub wrong: usize,
    /// An order that explains the answers before the wrong one.
    pub before: Vec<usize>,
    /// Answers that contradict each other, in the order in which they came, the wrong one last. If
    /// any one of them were missing, an order would exist.
    pub answers: Vec<usize>,
    /// Whether `wrong` and `answers` are exact. If not, the work ran out before.
    pub minimal: bool,
}

/// How far the search got.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Undecided {
    /// The part of the service, if it has parts.
    pub part: Option<Rc<str>>,
    /// How many answers there are in that part.
    pub answers: usize,
    /// How many of them, from the first on, some order explains.
    pub explained: usize,
}

/// Judges a history.
pub fn linearizability(history: &dyn UntypedHistory, limits: &Limits) -> Verdict {
    finish(linearizability_in_turns(history, limits))
}

/// The same, done in turns.
pub async fn linearizability_in_turns(history: &dyn UntypedHistory, limits: &Limits) -> Verdict {
    let bare = history.bare();
    let ranks = ranks(&bare);
    let mut model = history.model();
    let mut budget = limits.states;
    let mut undecided = None;
    let mut orders = Vec::new();
    for calls in parts(history, &bare) {
        let part = Part { history, ranks: &ranks, calls };
        match part.search(&mut *model, &|_| true, &mut budget).await {
            Found::Order(order) => orders.push(order),
            Found::None { explained } => {
                let work = limits.states / 8;
                let conflict = part.conflict(&mut *model, explained, work).await;
                return Verdict::NotLinearizable(conflict);
            }
            Found::Stopped { explained } => {
                let (part, answers) = (part.name(), part.answers().len());
                undecided.get_or_insert(Undecided { part, answers, explained });
            }
        }
    }
    match undecided {
        Some(undecided) => Verdict::Undecided(undecided),
        None => Verdict::Linearizable(merge(&bare, &ranks, &orders)),
    }
}

/// Returns the calls of each part that happened or may have, the smallest part first.
fn parts(history: &dyn UntypedHistory, bare: &[UntypedCall]) -> Vec<Vec<usize>> {
    let happened = || (0..bare.len()).filter(|&call| !bare[call].refused);
    let mut parts: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
    for call in happened() {
        // An operation on the whole service ties its parts together.
        let Some(name) = history.part(call) else { return vec![happened().collect()] };
        parts.entry(name).or_default().push(call);
    }
    let mut parts: Vec<Vec<usize>> = parts.into_values().collect();
    parts.sort_by_key(|part| part.len());
    parts
}

/// Merges the orders of all parts into one that keeps the order of calls and answers.
fn merge(
    bare: &[UntypedCall],
    ranks: &[(usize, Option<usize>)],
    orders: &[Vec<usize>],
) -> Vec<Effect> {
    let mut effects = Vec::new();
    for (part, order) in orders.iter().enumerate() {
        // As early as possible: when this call and all before it in the order have been made.
        let mut latest = (0, 0);
        for (place, &call) in order.iter().enumerate() {
            latest = latest.max((ranks[call].0, bare[call].called_at));
            effects.push((latest.0, part, place, Effect { call, at: latest.1 }));
        }
    }
    effects.sort_by_key(|&(rank, part, place, _)| (rank, part, place));
    effects.into_iter().map(|(_, _, _, effect)| effect).collect()
}

/// The calls of one part.
struct Part<'a> {
    history: &'a dyn UntypedHistory,
    ranks: &'a [(usize, Option<usize>)],
    calls: Vec<usize>,
}

impl Part<'_> {
    fn name(&self) -> Option<Rc<str>> {
        let first = self.calls.first()?;
        let name = self.history.part(*first)?;
        let same = |call: &usize| self.history.part(*call) == Some(name);
        self.calls.iter().all(same).then(|| name.into())
    }

    /// The answered calls, by the order of their answers.
    fn answers(&self) -> Vec<usize> {
        let answered = |call: &usize| self.ranks[*call].1.is_some();
        let mut answers: Vec<usize> = self.calls.iter().copied().filter(answered).collect();
        answers.sort_by_key(|&call| self.ranks[call].1.map_or(0, |rank| 1 + rank as u64));
        answers
    }

    /// Searches for an order. An answer that does not count is treated as if it had not come.
    async fn search(
        &self,
        model: &mut dyn Model,
        counts: &dyn Fn(usize) -> bool,
        budget: &mut u64,
    ) -> Found {
        // A call after the last answer that counts cannot explain any.
        let counted = self.calls.iter().filter(|&&call| counts(call));
        let last = counted.filter_map(|&call| self.ranks[call].1).max().unwrap_or(0);
        let calls = self.calls.iter().filter(|&&call| self.ranks[call].0 < last);
        let ops = calls.map(|&call| {
            let (called, returned) = self.ranks[call];
            let answered = returned.is_some() && counts(call);
            let (returned, behind) = (returned.unwrap_or(0), Vec::new());
            Operation { call, answered, called, returned, behind }
        });
        search(model, ops.collect(), budget).await
    }

    /// Explains why no order fits all answers, although one fits the first `explained`.
    ///
    /// Without an answer, at least as many orders fit. So the first answers can be explained up to
    /// some point and never beyond it, which a binary search finds. An answer before that point is
    /// irrelevant if no order fits without it either.
    async fn conflict(&self, model: &mut dyn Model, explained: usize, work: u64) -> Conflict {
        let answers = self.answers();
        let mut budget = work / 2;
        let mut before = None;
        let mut certain = true;
        let (mut good, mut bad) = (explained, answers.len());
        while bad - good > 1 || before.is_none() {
            // The order for the answers up to `good` is needed even if `good` is already known.
            let middle = if bad - good > 1 { good.midpoint(bad) } else { good };
            let end = self.end(answers[middle]);
            match self.search(model, &|call| self.end(call) < end, &mut budget).await {
                Found::Order(order) => (good, before) = (middle, Some(order)),
                Found::None { .. } => bad = middle,
                Found::Stopped { .. } => {
                    certain = false;
                    break;
                }
            }
        }
        let mut counts = vec![false; self.ranks.len()];
        answers[..bad].iter().for_each(|&call| counts[call] = true);
        // Long stretches first: in a long history, nearly all answers are irrelevant.
        let mut left = work / 2 + budget;
        let mut stretches = vec![(0, bad - 1)];
        while let Some((from, to)) = stretches.pop() {
            // Preparing a search takes time, too.
            left = left.saturating_sub(self.calls.len() as u64 / CALLS_PER_STATE);
            let share = left / SHARES;
            if share == 0 {
                certain = false;
                break;
            }
            answers[from..to].iter().for_each(|&call| counts[call] = false);
            let mut budget = share;
            let found = self.search(model, &|call| counts[call], &mut budget).await;
            left -= share - budget;
            if matches!(found, Found::None { .. }) {
                continue;
            }
            answers[from..to].iter().for_each(|&call| counts[call] = true);
            if to - from > 1 {
                let middle = from.midpoint(to);
                stretches.extend([(from, middle), (middle, to)]);
            } else if matches!(found, Found::Stopped { .. }) {
                certain = false;
            }
        }
        Conflict {
            part: self.name(),
            calls: self.calls.len(),
            wrong: answers[bad - 1],
            before: before.unwrap_or_default(),
            answers: answers[..bad].iter().copied().filter(|&call| counts[call]).collect(),
            minimal: certain,
        }
    }

    fn end(&self, call: usize) -> usize {
        self.ranks[call].1.unwrap_or(usize::MAX)
    }
}
