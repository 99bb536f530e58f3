//! Finds a few answers that contradict each other. Every step is proven by a search.
//!
//! Asking less of a call only ever leaves more orders. So if no order explains a *window* of
//! neighbouring answers, none explains the history. The window grows around the answer at which the
//! search got stuck, and the calls outside it stay bounded by their answers, which keeps the searches
//! short. Then as many calls as possible lose their weight, long stretches of them first.

use super::calls::Weight;
use super::part::{Part, SharedModel};
use crate::key::{KeyCall, Saw};
use crate::search::Found;

/// The part of the remaining work that one search may use up.
const SHARES: u64 = 4;
/// Preparing this many calls for a search costs as much as one configuration.
const CALLS_PER_STATE: u64 = 4;
/// Up to this many answers of a key are tested one by one.
const TESTED_MAX: usize = 64;

/// Searches in one part, with work that is limited for all of them together.
pub(super) struct Witnesses<'a, 'h> {
    pub part: &'a Part<'h>,
    pub model: &'a mut SharedModel<'h>,
    pub budget: u64,
}

impl Witnesses<'_, '_> {
    /// Returns some answers around the one at `stuck` that no order explains.
    pub async fn window(&mut self, stuck: usize) -> Option<Vec<usize>> {
        let Part { answers, values, .. } = self.part;
        let Some(values) = values else { return self.growing(stuck, &|_| true).await };
        if values.has_appends {
            // The search looks ahead, so the cause may be a later read that no appends make up.
            let reads = answers[stuck..].iter().filter(|&&call| values.calls[call].saw != Saw::Any);
            let reserved = self.budget / 2;
            for &read in reads.take(TESTED_MAX) {
                if self.budget > reserved && self.excludes(&[read]).await == Some(true) {
                    return Some(vec![read]);
                }
            }
        }

        // Appends and mismatches say little and allow many orders, so they are left out at first.
        let is_vague = |call: &KeyCall<'_, _>| call.appends() || matches!(call.saw, Saw::Other(_));
        if values.calls.iter().any(is_vague)
            && let Some(window) = self.growing(stuck, &|it| !is_vague(&values.calls[it])).await
        {
            return Some(window);
        }
        self.growing(stuck, &|_| true).await
    }

    /// Doubles a window until no order explains those of its answers that count.
    async fn growing(
        &mut self,
        stuck: usize,
        counts: &dyn Fn(usize) -> bool,
    ) -> Option<Vec<usize>> {
        let (answers, mut reach) = (&self.part.answers, 0);
        let reserved = self.budget / 2;
        while self.budget > reserved {
            let around =
                &answers[stuck.saturating_sub(reach)..answers.len().min(stuck + reach + 1)];
            let window: Vec<usize> = around.iter().copied().filter(|&call| counts(call)).collect();
            if window.len() < answers.len() && self.excludes(&window).await == Some(true) {
                return Some(window);
            }
            if around.len() == answers.len() {
                break;
            }
            reach = 2 * reach + 1;
        }
        None
    }

    /// Returns some answers that contradict each other, given a window that no order explains.
    pub async fn within(&mut self, mut window: &[usize]) -> Vec<usize> {
        // The first contradiction in the window, and then the answers that are nearest to it.
        let mut explained = 0;
        while window.len() - explained > 1 {
            let middle = explained.midpoint(window.len());
            match self.excludes(&window[..middle]).await {
                Some(true) => window = &window[..middle],
                _ => explained = middle,
            }
        }
        let mut weights = self.part.counting(window, self.outside());
        let earlier = &window[..window.len() - 1];
        self.lighten(&mut weights, &singly(earlier), self.outside()).await;

        let relevant = self.part.relevant(&weights);
        weights.fill(Weight::Open);
        relevant.iter().for_each(|it| weights[it.call] = it.weight);
        let groups = self.bounded_by_value(&weights);
        self.lighten(&mut weights, &groups, Weight::Open).await;
        self.with_weight(&weights)
    }

    /// Leaves out the answers that a contradiction does not need. Returns the others in their order,
    /// and whether each of them is known to be needed.
    pub async fn minimal(&mut self, answers: &[usize]) -> (Vec<usize>, bool) {
        let mut weights = self.part.counting(answers, Weight::Open);
        let answers = self.with_weight(&weights);
        // Nearly all of so many answers are earlier writes of one value, which are not listed.
        if answers.len() > TESTED_MAX && self.outside() == Weight::Bounded && self.is_key() {
            return (answers, false);
        }
        let is_minimal = self.lighten(&mut weights, &singly(&answers), Weight::Open).await;
        (self.with_weight(&weights), is_minimal)
    }

    /// Returns an order that explains all answers before that of a call.
    pub async fn order_before(&mut self, call: usize) -> Option<Vec<usize>> {
        let earlier = self.part.answers.iter().take_while(|&&other| other != call).count();
        let weights = self.part.counting(&self.part.answers[..earlier], Weight::Open);
        match self.search(&weights).await {
            Found::Order(order) => Some(order),
            Found::None { .. } | Found::Stopped { .. } => None,
        }
    }

    fn is_key(&self) -> bool {
        self.part.values.is_some()
    }

    /// The weight of the answers outside a window. Bounded appends could leave any start of a value
    /// at any time, which is harder to search than open ones.
    fn outside(&self) -> Weight {
        match &self.part.values {
            Some(values) if values.has_appends => Weight::Open,
            _ => Weight::Bounded,
        }
    }

    fn with_weight(&self, weights: &[Weight]) -> Vec<usize> {
        self.part.answers.iter().copied().filter(|&call| weights[call] != Weight::Open).collect()
    }

    /// Returns the bounded calls, those together that store the same value.
    fn bounded_by_value(&self, weights: &[Weight]) -> Vec<Vec<usize>> {
        let mut bounded = self.with_weight(weights);
        bounded.retain(|&call| weights[call] == Weight::Bounded);
        let Some(values) = &self.part.values else { return singly(&bounded) };
        let stored = |&call: &usize| values.calls[call].stores().unwrap_or(usize::MAX);
        bounded.sort_by_key(stored);
        bounded.chunk_by(|one, other| stored(one) == stored(other)).map(Vec::from).collect()
    }

    /// Gives a lower weight to each group of calls for which there is still no order then. Returns
    /// true if there is known to be one for each of the other groups.
    async fn lighten(
        &mut self,
        weights: &mut Vec<Weight>,
        groups: &[Vec<usize>],
        lower: Weight,
    ) -> bool {
        let mut is_certain = true;
        let mut stretches = vec![groups];
        while let Some(stretch) = stretches.pop() {
            if self.budget == 0 {
                return false;
            }
            let mut lighter = weights.clone();
            stretch.iter().flatten().for_each(|&call| lighter[call] = lower);
            let has_answers = lighter.contains(&Weight::Counted) && !stretch.is_empty();
            match if has_answers { self.refutes(&lighter).await } else { Some(false) } {
                Some(true) => *weights = lighter,
                _ if stretch.len() > 1 => {
                    let (earlier, later) = stretch.split_at(stretch.len() / 2);
                    stretches.extend([later, earlier]);
                }
                found => is_certain &= found.is_some(),
            }
        }
        is_certain
    }

    /// Like [`Witnesses::refutes`], for the answers of a window.
    async fn excludes(&mut self, window: &[usize]) -> Option<bool> {
        self.refutes(&self.part.counting(window, self.outside())).await
    }

    /// Returns whether there is no order, or `None` if the work ran out.
    async fn refutes(&mut self, weights: &[Weight]) -> Option<bool> {
        match self.search(weights).await {
            Found::Order(_) => Some(false),
            Found::None { .. } => Some(true),
            Found::Stopped { .. } => None,
        }
    }

    async fn search(&mut self, weights: &[Weight]) -> Found {
        self.budget = self.budget.saturating_sub(1 + weights.len() as u64 / CALLS_PER_STATE);
        let mut share = self.budget / SHARES;
        if share == 0 {
            return Found::Stopped { explained: 0 };
        }
        self.budget -= share;
        let found = self.part.search(weights, self.model, &mut share).await;
        self.budget += share;
        found
    }
}

fn singly(calls: &[usize]) -> Vec<Vec<usize>> {
    calls.iter().map(|&call| vec![call]).collect()
}
