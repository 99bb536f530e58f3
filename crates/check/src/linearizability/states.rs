//! One key as a model for the search. A state is a useful value, or stands for all other values.

use rustc_hash::FxHashMap;

use super::calls::{Call, NEVER, Weight, Weighted};
use super::relevance::{Offsets, Relevance};
use super::values::{Sources, Values};
use crate::key::{Act, Saw};
use crate::search::{Model, numbers};

/// The state of all values that are not useful.
const USELESS: usize = u32::MAX as usize;

/// The states of a key, and the calls between them. It names a call by its place in `steps`.
pub(super) struct States<'a> {
    values: &'a Values<'a>,
    relevance: Relevance<'a>,
    /// The calls that the search needs, in the order in which they began.
    pub steps: Vec<Step<'a>>,
    /// For each step, a number for what it does and demands.
    kinds: Vec<u32>,
    /// A state below the number of values is that value. These are the others.
    prefixes: Vec<Prefix>,
    /// The state of each of them, by its first value and its length.
    known: FxHashMap<(usize, usize), usize>,
}

/// A call, with states in place of values.
pub(super) struct Step<'a> {
    pub of: Weighted,
    act: Act<'a, usize>,
    saw: Saw<usize>,
    /// Where its text occurs, if it appends one.
    offsets: Offsets,
    /// The two steps that end last, of those that store a start of the value that it saw.
    sources: [Option<usize>; 2],
}

/// A text with which the values from `first` up to `end` begin.
#[derive(Clone, Copy)]
struct Prefix {
    first: usize,
    end: usize,
    length: usize,
}

impl<'a> States<'a> {
    pub fn new(
        values: &'a Values<'a>,
        relevance: Relevance<'a>,
        calls: &[Call],
        weighted: &[Weighted],
    ) -> States<'a> {
        let (steps, kinds, prefixes, known) = Default::default();
        let mut this = States { values, relevance, steps, kinds, prefixes, known };
        let relevant = weighted.iter().filter(|it| this.relevance.matters(it));
        this.steps = relevant.map(|it| this.step(calls, it)).collect();
        this.drop_repeated(calls);
        this.kinds = numbers(this.steps.iter().map(|step| (step.act, step.saw))).0;
        this.find_sources(calls);
        this
    }

    fn step(&self, calls: &[Call], of: &Weighted) -> Step<'a> {
        let call = self.values.calls[of.call];
        let mut offsets = (0, usize::MAX);
        let act = match call.act {
            Act::Get => Act::Get,
            Act::Cas { old, new } if !self.relevance.is_past(calls, of) => {
                Act::Cas { old, new: self.state(new) }
            }
            Act::Put(new) | Act::Cas { new, .. } => Act::Put(self.state(new)),
            Act::Append(text) => self.relevance.offsets(text).map_or(Act::Put(USELESS), |found| {
                offsets = found;
                Act::Append(text)
            }),
        };
        let saw = if of.weight == Weight::Counted { call.saw } else { Saw::Any };
        Step { of: *of, act, saw, offsets, sources: [None; 2] }
    }

    /// Of the past writes of a value, keeps the last. Of the open ones, keeps one for each answer.
    fn drop_repeated(&mut self, calls: &[Call]) {
        let (kinds, distinct) = numbers(self.steps.iter().map(|step| step.act));
        let is_past = |step: &Step<'_>| self.relevance.is_past(calls, &step.of);
        let mut last = vec![0; distinct.len()];
        for (step, &kind) in self.steps.iter().zip(&kinds).filter(|(step, _)| is_past(step)) {
            last[kind as usize] = last[kind as usize].max(calls[step.of.call].returned);
        }
        let answers = self.steps.iter().filter(|step| step.of.weight == Weight::Counted).count();
        let (mut open, mut kinds) = (vec![0; distinct.len()], kinds.into_iter());
        self.steps.retain(|step| {
            let kind = kinds.next().expect("a kind for each step") as usize;
            if step.of.weight == Weight::Open && !matches!(step.act, Act::Append(_)) {
                open[kind] += 1;
                return open[kind] <= answers;
            }
            !is_past(step) || calls[step.of.call].returned == last[kind]
        });
    }

    fn find_sources(&mut self, calls: &[Call]) {
        let call = |place: usize| {
            let Weighted { call, weight } = self.steps[place].of;
            let returned = if weight == Weight::Open { NEVER } else { calls[call].returned };
            Call { place, returned, ..calls[call] }
        };
        let all: Vec<Call> = (0..self.steps.len()).map(call).collect();
        let mut readers: Vec<usize> = (0..all.len()).collect();
        readers.retain(|&step| matches!(self.steps[step].saw, Saw::Value(_)));
        readers.sort_by_key(|&step| all[step].returned);

        let (mut sources, mut begun) = (Sources::new(self.values), all.iter().peekable());
        for reader in readers {
            while let Some(&call) = begun.next_if(|call| call.called < all[reader].returned) {
                match self.steps[call.place] {
                    Step { saw: Saw::Other(_), .. } => {}
                    Step { act: Act::Put(new) | Act::Cas { new, .. }, .. } if new != USELESS => {
                        sources.add(new, call);
                    }
                    _ => {}
                }
            }
            if let Saw::Value(value) = self.steps[reader].saw {
                self.steps[reader].sources = sources.last(value).map(|it| Some(it?.place));
            }
        }
    }

    fn state(&self, value: usize) -> usize {
        if self.relevance.has_useful(value, value + 1) { value } else { USELESS }
    }

    fn prefix(&self, state: usize) -> Option<Prefix> {
        let Some(other) = state.checked_sub(self.values.texts.len()) else {
            let (end, length) = (self.values.end(state), self.values.text(state).len());
            return Some(Prefix { first: state, end, length });
        };
        self.prefixes.get(other).copied()
    }

    /// Returns the start of a state if a step's text occurs at its end in some wanted value.
    fn fitting(&self, state: usize, step: usize) -> Option<Prefix> {
        let (first, last) = self.steps[step].offsets;
        self.prefix(state).filter(|prefix| (first..=last).contains(&prefix.length))
    }

    fn append(&mut self, Prefix { first, end, length }: Prefix, text: &str) -> usize {
        let all = &self.values.texts[first..end];
        let rest = |value: &Option<&'a str>| value.map(|value| &value[length..]);
        let smaller = all.partition_point(|value| rest(value) < Some(text));
        let begins = |value: &Option<&'a str>| rest(value).is_some_and(|it| it.starts_with(text));
        let (first, length) = (first + smaller, length + text.len());
        let end = first + all[smaller..].partition_point(begins);
        if !self.relevance.has_useful(first, end) {
            return USELESS;
        }
        if self.values.text(first).len() == length {
            return first;
        }
        *self.known.entry((first, length)).or_insert_with(|| {
            self.prefixes.push(Prefix { first, end, length });
            self.values.texts.len() + self.prefixes.len() - 1
        })
    }
}

impl Model for States<'_> {
    fn start(&self) -> u32 {
        self.state(self.values.initial()) as u32
    }

    fn question(&self, step: usize) -> u32 {
        self.kinds[step]
    }

    fn exchange(&self, step: usize) -> Option<u32> {
        Some(self.kinds[step])
    }

    fn only_reads(&self, step: usize) -> bool {
        matches!(self.steps[step], Step { act: Act::Get, .. } | Step { saw: Saw::Other(_), .. })
    }

    fn overwrites(&self, step: usize) -> bool {
        matches!(self.steps[step].act, Act::Put(_))
    }

    fn may_help(&self, state: u32, step: usize) -> bool {
        match self.steps[step].act {
            Act::Cas { old, .. } => old == state as usize,
            Act::Append(_) if !self.relevance.has_mismatch => {
                self.fitting(state as usize, step).is_some()
            }
            _ => true,
        }
    }

    fn sources(&self, step: usize) -> Option<[Option<usize>; 2]> {
        let Step { saw, sources, .. } = self.steps[step];
        matches!(saw, Saw::Value(_)).then_some(sources)
    }

    fn needs_source(&self, state: u32, step: usize) -> bool {
        let Saw::Value(value) = self.steps[step].saw else { return false };
        self.prefix(state as usize).is_none_or(|it| !(it.first..it.end).contains(&value))
    }

    fn after(&mut self, state: u32, step: usize, answered: bool) -> Option<u32> {
        let (Step { act, saw, .. }, state) = (&self.steps[step], state as usize);
        match *saw {
            Saw::Value(value) if value != state => return None,
            Saw::Other(value) if value == state => return None,
            Saw::Impossible => return None,
            _ => {}
        }
        let next = match *act {
            Act::Put(new) => new,
            Act::Cas { old, new } if old == state => new,
            Act::Get | Act::Cas { .. } => state,
            Act::Append(text) => {
                self.fitting(state, step).map_or(USELESS, |prefix| self.append(prefix, text))
            }
        };
        (answered || next != USELESS || self.relevance.has_mismatch).then_some(next as u32)
    }
}
