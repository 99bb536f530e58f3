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
//! The verdict comes first, and its explanation is separate work. In reading order: the calls of a
//! part; the values of a key; the violations that need no search; what can matter in a search on a
//! key, and its states; the search in a part; a few answers that show a violation.

mod calls;
mod values;

mod stale;

mod relevance;
mod states;

mod part;
mod witness;

#[cfg(test)]
mod tests;

use std::collections::BTreeMap;
use std::rc::Rc;

use super::history::{UntypedCall, UntypedHistory, ranks};
use super::search::Found;
use super::turns::finish;
use calls::Weight;
use part::Part;
use witness::Witnesses;

/// Limits on the work of a check.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    /// How many configurations the search may try. If they do not suffice, looking for a violation
    /// where it got stuck may cost an eighth of that in addition, and so may explaining one.
    pub states: u64,
}

impl Default for Limits {
    /// A second or two at worst.
    fn default() -> Limits {
        Limits { states: 1_000_000 }
    }
}

/// The work for a witness is this fraction of the limits.
const WITNESS_DIVISOR: u64 = 8;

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
    /// The part of the service, if it has parts.
    pub part: Option<Rc<str>>,
    /// How many calls concern that part.
    pub calls: usize,
    /// The last of `answers`.
    pub wrong: usize,
    /// An order that explains all answers before the wrong one; empty if none is known.
    pub before: Vec<usize>,
    /// Answers that contradict each other even if no other answer had come, in the order in which
    /// they came.
    pub answers: Vec<usize>,
    /// Whether an order is known to exist if any one of `answers` is missing.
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
    match decide(history, limits).await {
        Decision::Linearizable(order) => Verdict::Linearizable(order),
        Decision::Refuted(it) => Verdict::NotLinearizable(it.conflict(history, limits).await),
        Decision::Undecided(undecided) => Verdict::Undecided(undecided),
    }
}

/// A verdict whose violation is not explained yet.
#[doc(hidden)]
pub enum Decision {
    Linearizable(Vec<Effect>),
    Refuted(Refutation),
    Undecided(Undecided),
}

/// The proof that a part has no order.
#[doc(hidden)]
pub struct Refutation {
    /// The calls of the part, by their places in the history.
    pub calls: Vec<usize>,
    evidence: Evidence,
}

enum Evidence {
    /// These answers contradict each other.
    Answers(Vec<usize>),
    /// No order explains this window of the answers.
    Window(Vec<usize>),
    /// No order explains all answers, and the search got stuck at this one.
    Stuck(usize),
}

/// Judges a history, and returns as soon as the verdict is known. Without any states in the limits,
/// it only looks for the violations that need no search.
#[doc(hidden)]
pub async fn decide(history: &dyn UntypedHistory, limits: &Limits) -> Decision {
    let bare = history.bare();
    let ranks = ranks(&bare);
    let refuted = |part: &Part<'_>, evidence| {
        let calls = part.calls.iter().map(|call| call.place).collect();
        Decision::Refuted(Refutation { calls, evidence })
    };
    let mut all = Vec::new();
    for calls in parts(history, &bare) {
        let part = Part::new(history, &ranks, calls);
        if let Some(values) = &part.values
            && let Some(answers) = stale::find(values, &part.calls, &part.answers).await
        {
            return refuted(&part, Evidence::Answers(answers));
        }
        all.push(part);
    }

    let (mut budget, mut reserve) = (limits.states, limits.states / WITNESS_DIVISOR);
    let (model, mut undecided, mut orders) = (&mut None, None, Vec::new());
    for part in &all {
        let found = match limits.states {
            0 if !part.answers.is_empty() => Found::Stopped { explained: 0 },
            _ => part.search(&part.counting(&[], Weight::Counted), model, &mut budget).await,
        };
        match found {
            Found::Order(order) => orders.push(order),
            Found::None { explained } => return refuted(part, Evidence::Stuck(explained)),
            Found::Stopped { explained } => {
                let mut witnesses = Witnesses { part, model, budget: reserve };
                if let Some(window) = witnesses.window(explained).await {
                    return refuted(part, Evidence::Window(window));
                }
                reserve = witnesses.budget;
                let (part, answers) = (part.name(), part.answers.len());
                undecided.get_or_insert(Undecided { part, answers, explained });
            }
        }
    }
    match undecided {
        Some(undecided) => Decision::Undecided(undecided),
        None => Decision::Linearizable(merge(&bare, &ranks, &orders)),
    }
}

impl Refutation {
    /// Returns true if a small witness is known already.
    pub fn has_witness(&self) -> bool {
        matches!(self.evidence, Evidence::Answers(_))
    }

    /// Explains the violation in the history for which it was found.
    pub async fn conflict(self, history: &dyn UntypedHistory, limits: &Limits) -> Conflict {
        let part = &Part::new(history, &ranks(&history.bare()), self.calls);
        let mut witnesses =
            Witnesses { part, model: &mut None, budget: limits.states / WITNESS_DIVISOR };
        let answers = match self.evidence {
            Evidence::Answers(answers) => answers,
            Evidence::Window(window) => witnesses.within(&window).await,
            Evidence::Stuck(stuck) => {
                let window = witnesses.window(stuck).await;
                witnesses.within(window.as_ref().unwrap_or(&part.answers)).await
            }
        };
        let (answers, minimal) = witnesses.minimal(&answers).await;
        let wrong = *answers.last().expect("a contradiction has an answer");
        Conflict {
            part: part.name(),
            calls: part.calls.len(),
            wrong: part.calls[wrong].place,
            before: witnesses.order_before(wrong).await.unwrap_or_default(),
            answers: answers.iter().map(|&call| part.calls[call].place).collect(),
            minimal,
        }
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
