//! The calls on one key of a store, with an order that explains their answers so far.
//!
//! A search through all calls after each answer would take quadratic time. So the start of the last
//! order is kept, and only the *window* of calls after it is searched. If the window has no order, the
//! start may have been a bad choice, and all calls are searched. The verdict is therefore exact.

use std::rc::Rc;

use super::shared_map::SharedMap;
use crate::history::{History, Interval, Outcome};
use crate::linearizability::{Effect, Limits, Verdict, linearizability};
use interleave_model::spec::{KeyValue, KeyValueOp, KeyValueOut, Service};

/// The window keeps at least this many of the latest calls, and shrinks when it has twice as many.
const RECENT: usize = 32;
/// A search may try this many states, and that many more for each of its calls.
const STATES: u64 = 20_000;
const STATES_PER_CALL: u64 = 200;

#[derive(Clone, Default)]
pub struct Register {
    /// All calls by their places. Their positions count from 1.
    calls: SharedMap<usize, Interval<KeyValue>>,
    count: usize,
    /// The value after the start of the order.
    value: Option<Rc<str>>,
    /// The places of the calls in the window, in rising order. It leaves out the start of the order,
    /// and old calls without an answer that the order did not need.
    window: Vec<usize>,
}

impl Register {
    /// Records a call, and returns its place.
    pub fn call(&mut self, call: Interval<KeyValue>) -> usize {
        let place = self.count;
        self.count += 1;
        self.calls.insert(place, call);
        self.window.push(place);
        place
    }

    /// Records the outcome of the call at a place.
    pub fn close(&mut self, place: usize, outcome: Outcome<KeyValueOut>) {
        self.calls[place].outcome = outcome;
        if self.window.binary_search(&place).is_err() {
            self.widen();
        }
    }

    /// Judges all calls. A conflict names them by their places in [`Register::history`].
    pub fn search(&mut self, key: &Rc<str>) -> Verdict {
        let first = self.value.clone().map(|value| KeyValueOp::Put(key.clone(), value));
        let offset = usize::from(first.is_some());
        let history = self.history_of(first, self.window.iter().copied());
        let limits = Limits { states: STATES + STATES_PER_CALL * self.window.len() as u64 };
        let verdict = linearizability(&history, &limits);
        match &verdict {
            Verdict::Linearizable(order) if self.window.len() >= 2 * RECENT => {
                self.narrow(key, &history, order, offset);
            }
            Verdict::Linearizable(_) => {}
            _ if self.window.len() == self.count => {}
            _ => {
                self.widen();
                return self.search(key);
            }
        }
        verdict
    }

    /// All calls.
    pub fn history(&self) -> History<KeyValue> {
        self.history_of(None, 0..self.count)
    }

    fn widen(&mut self) {
        (self.value, self.window) = (None, (0..self.count).collect());
    }

    /// Fixes an order up to its first recent call. In `history`, the window follows `offset` calls.
    fn narrow(&mut self, key: &str, history: &History<KeyValue>, order: &[Effect], offset: usize) {
        let recent = history.calls().len() - RECENT;
        let (start, rest) = order.split_at(order.iter().take_while(|it| it.call < recent).count());
        let mut store = KeyValue::default();
        for effect in start {
            store.apply(&history.calls()[effect.call].op);
        }
        self.value = store.get(key).map(Rc::from);

        let mut calls = Vec::from_iter(rest.iter().map(|it| it.call).filter(|it| *it < recent));
        calls.sort_unstable();
        calls.extend(recent..history.calls().len());
        self.window = calls.into_iter().map(|call| self.window[call - offset]).collect();
    }

    /// The calls at some places, after an operation that has ended before all of them.
    fn history_of(
        &self,
        first: Option<KeyValueOp>,
        places: impl Iterator<Item = usize>,
    ) -> History<KeyValue> {
        let mut history = History::new();
        if let Some(op) = first {
            let place = history.call("", op, 0);
            history.close(place, Outcome::Done { out: KeyValueOut::Ok, at: 0 });
        }
        for Interval { client, op, called_at, outcome } in places.map(|it| &self.calls[it]) {
            let place = history.call(client, op.clone(), *called_at);
            history.close(place, outcome.clone());
        }
        history
    }
}
