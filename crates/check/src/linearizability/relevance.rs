//! Which values and calls of a key can matter for the answers that count.
//!
//! A value is *wanted* if such an answer names it, or if a `cas` that matters compares with it. It is
//! *useful* if it is wanted or can grow into a wanted one. No answer tells the other values apart, so
//! a write of one of them matters only if its own answer counts, or some `cas` found another value.

use rustc_hash::FxHashMap;

use super::calls::{Call, Weight, Weighted};
use super::values::Values;
use crate::key::{Act, Saw};

/// Appended texts are looked for in the wanted values if that takes no more than this many steps.
const STEPS_MAX: usize = 1 << 20;

/// The first and the last position at which a text occurs in wanted values.
pub(super) type Offsets = (usize, usize);

/// What can matter in one search.
pub(super) struct Relevance<'a> {
    values: &'a Values<'a>,
    useful: Vec<bool>,
    /// For each value, how many before it are useful.
    useful_before: Vec<usize>,
    /// The appended texts, with their places unless they occur in no wanted value.
    offsets: FxHashMap<&'a str, Option<Offsets>>,
    /// Whether a counted answer says that the key did not hold some value.
    pub has_mismatch: bool,
    /// The rank of the first call whose answer counts.
    pub start: usize,
    /// The steps that were needed to find the offsets.
    pub steps: usize,
}

impl<'a> Relevance<'a> {
    pub fn new(values: &'a Values<'a>, calls: &[Call], weighted: &[Weighted]) -> Relevance<'a> {
        let (mut wanted, mut start, mut has_mismatch) = (Vec::new(), usize::MAX, false);
        for counted in weighted.iter().filter(|it| it.weight == Weight::Counted) {
            start = start.min(calls[counted.call].called);
            if let saw @ (Saw::Value(value) | Saw::Other(value)) = values.calls[counted.call].saw {
                has_mismatch |= saw == Saw::Other(value);
                wanted.push(value);
            }
        }
        let (useful, offsets) = (vec![false; values.texts.len()], FxHashMap::default());
        let useful_before = vec![0];
        let mut this =
            Relevance { values, useful, useful_before, offsets, has_mismatch, start, steps: 0 };

        let mut swaps = Vec::new();
        for it in weighted.iter().filter(|it| it.weight != Weight::Counted) {
            match values.calls[it.call].act {
                Act::Cas { .. } if this.is_past(calls, it) => {}
                Act::Cas { old, .. } if has_mismatch => wanted.push(old),
                Act::Cas { old, new } => swaps.push((new, old)),
                _ => {}
            }
        }
        this.want(wanted, swaps);
        if values.has_appends {
            this.find_offsets(weighted);
        }
        this
    }

    /// Returns true if a call whose answer does not count has ended before all began whose answers do.
    /// Such calls matter only for the value that they leave.
    pub fn is_past(&self, calls: &[Call], it: &Weighted) -> bool {
        it.weight == Weight::Bounded && calls[it.call].returned < self.start
    }

    /// Returns true if leaving a call out could take away the only order.
    pub fn matters(&self, it: &Weighted) -> bool {
        match self.values.calls[it.call].act {
            _ if it.weight == Weight::Counted => true,
            Act::Get => false,
            _ if self.has_mismatch => true,
            Act::Put(new) | Act::Cas { new, .. } => self.useful[new],
            Act::Append(text) => self.offsets(text).is_some(),
        }
    }

    /// Returns true if any of the values from `first` up to `end` is useful.
    pub fn has_useful(&self, first: usize, end: usize) -> bool {
        self.useful_before[first] < self.useful_before[end]
    }

    /// Where an appended text occurs in wanted values, if it may.
    pub fn offsets(&self, text: &str) -> Option<Offsets> {
        self.offsets.get(text).copied().unwrap_or(Some((0, usize::MAX)))
    }

    /// Marks what is useful for the wanted values. `swaps` has the new and the old value of each `cas`.
    fn want(&mut self, mut wanted: Vec<usize>, mut swaps: Vec<(usize, usize)>) {
        swaps.sort_unstable();
        while let Some(value) = wanted.pop() {
            for start in self.values.starts(value) {
                if std::mem::replace(&mut self.useful[start], true) {
                    break;
                }
                let from = &swaps[swaps.partition_point(|&(new, _)| new < start)..];
                wanted.extend(from.iter().take_while(|swap| swap.0 == start).map(|swap| swap.1));
            }
        }
        for (value, &useful) in self.useful.iter().enumerate() {
            self.useful_before.push(self.useful_before[value] + usize::from(useful));
        }
    }

    fn find_offsets(&mut self, weighted: &[Weighted]) {
        let values = self.values;
        let mut lengths = Vec::new();
        for it in weighted {
            if let Act::Append(text) = values.calls[it.call].act
                && !text.is_empty()
            {
                self.offsets.insert(text, None);
                lengths.push(text.len());
            }
        }
        lengths.sort_unstable();
        lengths.dedup();

        let is_longest = |&it: &usize| self.useful[it] && !self.has_useful(it + 1, values.end(it));
        let longest = (0..values.texts.len()).filter(is_longest).map(|value| values.text(value));
        let longest: Vec<&str> = longest.collect();
        let steps = lengths.len() * longest.iter().map(|value| value.len()).sum::<usize>();
        if steps > STEPS_MAX {
            return self.offsets.clear();
        }
        self.steps = steps;
        for value in longest {
            for at in 0..value.len() {
                for text in lengths.iter().filter_map(|length| value.get(at..at + length)) {
                    if let Some(known) = self.offsets.get_mut(text) {
                        let (first, last) = known.unwrap_or((at, at));
                        *known = Some((first.min(at), last.max(at)));
                    }
                }
            }
        }
    }
}
