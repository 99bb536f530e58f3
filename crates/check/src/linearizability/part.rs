//! One independent part of a service, and the searches for an order of its calls.

use std::rc::Rc;

use super::calls::{Call, NEVER, Weight, Weighted};
use super::relevance::Relevance;
use super::states::States;
use super::values::Values;
use crate::history::UntypedHistory;
use crate::search::{Found, Model, Operation, search};
use crate::turns::end_turn;

/// Looking for this many texts costs as much as one configuration of a search.
const STEPS_PER_STATE: usize = 16;

/// The calls of one part.
pub(super) struct Part<'a> {
    history: &'a dyn UntypedHistory,
    /// In the order in which they began.
    pub calls: Vec<Call>,
    /// The answered calls, in the order of their answers.
    pub answers: Vec<usize>,
    /// The values, if the part is a key of a store.
    pub values: Option<Values<'a>>,
}

/// The model of a history whose parts are no keys. It is made when it is first needed.
pub(super) type SharedModel<'a> = Option<Box<dyn Model + 'a>>;

impl<'a> Part<'a> {
    /// `places` are those of its calls in the history, and `ranks` those of all calls.
    pub fn new(
        history: &'a dyn UntypedHistory,
        ranks: &[(usize, Option<usize>)],
        mut places: Vec<usize>,
    ) -> Part<'a> {
        places.sort_by_key(|&place| ranks[place].0);
        let call = |&place: &usize| {
            let (called, returned) = ranks[place];
            Call { place, called, returned: returned.unwrap_or(NEVER) }
        };
        let calls: Vec<Call> = places.iter().map(call).collect();
        let mut answers: Vec<usize> = (0..calls.len()).collect();
        answers.retain(|&call| calls[call].returned != NEVER);
        answers.sort_by_key(|&call| calls[call].returned);
        let keyed: Option<Vec<_>> = places.iter().map(|&place| history.key_call(place)).collect();
        Part { history, calls, answers, values: keyed.map(|calls| Values::new(&calls)) }
    }

    /// Its name, unless the service has no parts or some call ties them together.
    pub fn name(&self) -> Option<Rc<str>> {
        let name = self.history.part(self.calls.first()?.place)?;
        let same = |call: &Call| self.history.part(call.place) == Some(name);
        self.calls.iter().all(same).then(|| name.into())
    }

    /// Returns weights by which these answers count, and the others have a weight of their own.
    pub fn counting(&self, answers: &[usize], others: Weight) -> Vec<Weight> {
        let mut weights = vec![Weight::Open; self.calls.len()];
        self.answers.iter().for_each(|&call| weights[call] = others);
        answers.iter().for_each(|&call| weights[call] = Weight::Counted);
        weights
    }

    /// Returns the calls that can matter for the answers that count.
    pub fn relevant(&self, weights: &[Weight]) -> Vec<Weighted> {
        let mut weighted = self.weighted(weights);
        if let Some(values) = &self.values {
            let relevance = Relevance::new(values, &self.calls, &weighted);
            weighted.retain(|it| relevance.matters(it));
        }
        weighted
    }

    /// Searches for an order, which names calls by their places in the history. With bounded calls,
    /// only the absence of an order is certain.
    pub async fn search(
        &self,
        weights: &[Weight],
        model: &mut SharedModel<'a>,
        budget: &mut u64,
    ) -> Found {
        end_turn().await;
        let weighted = self.weighted(weights);
        let Some(values) = &self.values else {
            let model = model.get_or_insert_with(|| self.history.model());
            let place = |it: &Weighted| self.calls[it.call].place;
            let ops = weighted.iter().map(|it| self.operation(place(it), it));
            return search(&mut **model, ops.collect(), budget).await;
        };

        let relevance = Relevance::new(values, &self.calls, &weighted);
        *budget = budget.saturating_sub((relevance.steps / STEPS_PER_STATE) as u64);
        let mut states = States::new(values, relevance, &self.calls, &weighted);
        let ops = states.steps.iter().enumerate().map(|(at, step)| self.operation(at, &step.of));
        let ops = ops.collect();
        let mut found = search(&mut states, ops, budget).await;
        if let Found::Order(order) = &mut found {
            order.iter_mut().for_each(|at| *at = self.calls[states.steps[*at].of.call].place);
        }
        found
    }

    /// Returns the calls that began before the last answer that counts. No other can explain one.
    fn weighted(&self, weights: &[Weight]) -> Vec<Weighted> {
        let last = self.answers.iter().rfind(|&&call| weights[call] == Weight::Counted);
        let last = last.map_or(0, |&call| self.calls[call].returned);
        let begun = self.calls.partition_point(|call| call.called < last);
        let weighted = |call: usize| {
            let is_later = self.calls[call].returned > last;
            Weighted { call, weight: if is_later { Weight::Open } else { weights[call] } }
        };
        (0..begun).map(weighted).collect()
    }

    fn operation(&self, call: usize, of: &Weighted) -> Operation {
        let Call { called, returned, .. } = self.calls[of.call];
        let (answered, optional) = (of.weight != Weight::Open, of.weight == Weight::Bounded);
        Operation { call, answered, optional, called, returned, behind: Vec::new() }
    }
}
