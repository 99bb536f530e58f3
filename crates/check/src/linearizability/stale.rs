//! Finds the most common violations on a key in one pass, without a search.
//!
//! A call that found a value needs a *source*: the initial value, or a call that began before its
//! answer and stores that value, or a start of it if there are appends. These cases refute it:
//!
//! - It has no source.
//! - The value itself was not stored, and does not end with a text that was appended.
//! - Some call began after all sources had ended, and ended before this one began. That call left or
//!   found a value that cannot become the one in question without a source.
//! - The same with the first answer that showed the value in place of the end of its only source.

use std::collections::BTreeSet;

use rustc_hash::FxHashSet;

use super::calls::Call;
use super::values::{Sources, Values};
use crate::key::{Act, KeyCall, Saw};
use crate::turns::end_turn;

/// How many of the answers before a call are looked at.
const LOOK_BACK: usize = 64;
/// How many answers a turn examines.
const TURN: usize = 1_024;

/// Returns answers that contradict each other regardless of all others, if one of these cases
/// applies. `calls` and `answers` are in the order of time.
pub(super) async fn find(
    values: &Values<'_>,
    calls: &[Call],
    answers: &[usize],
) -> Option<Vec<usize>> {
    let (sources, first_readers) = (Sources::new(values), vec![None; values.texts.len()]);
    let (appended, lengths) = Default::default();
    let mut pass =
        Pass { values, calls, answers, begun: 0, sources, appended, lengths, first_readers };
    for turn in answers.chunks(TURN) {
        if let Some(witness) = turn.iter().find_map(|&call| pass.examine(call)) {
            return Some(witness);
        }
        end_turn().await;
    }
    None
}

/// What is known about a key at one of its answers.
struct Pass<'a> {
    values: &'a Values<'a>,
    calls: &'a [Call],
    answers: &'a [usize],
    /// The number of calls that have begun.
    begun: usize,
    sources: Sources<'a>,
    /// The texts that these calls append, and their lengths.
    appended: FxHashSet<&'a [u8]>,
    lengths: BTreeSet<usize>,
    /// For each value, the first call that was answered with it.
    first_readers: Vec<Option<usize>>,
}

impl Pass<'_> {
    /// Goes on to the answer of a call, and returns a witness if that answer is refuted.
    fn examine(&mut self, reader: usize) -> Option<Vec<usize>> {
        let Pass { values, calls, .. } = *self;
        self.begin_until(calls[reader].returned);
        let value = match values.calls[reader].saw {
            Saw::Value(value) => value,
            Saw::Impossible => return Some(vec![reader]),
            Saw::Any | Saw::Other(_) => return None,
        };
        // A `cas` is not its own source.
        let is_other = |source: &Call| source.place != calls[reader].place;
        let sources = self.sources.last(value);
        let last = sources.into_iter().flatten().find(is_other);
        let is_initial = values.leads_to(values.initial(), value);
        if last.is_none() && !is_initial || !self.has_end(value) {
            return Some(vec![reader]);
        }

        if let Some(between) = self.between(last.map(|last| last.returned), reader, value) {
            let is_source = |&call: &usize| {
                let stored = values.calls[call].stores();
                call != reader && stored.is_some_and(|start| values.leads_to(start, value))
            };
            // The answers of the sources show that they cannot have taken effect later.
            return Some((0..self.begun).filter(is_source).chain([between, reader]).collect());
        }
        let first = *self.first_readers[value].get_or_insert(reader);
        if is_initial || sources[1].is_some() || last?.returned < calls[first].returned {
            return None;
        }
        Some(vec![first, self.between(Some(calls[first].returned), reader, value)?, reader])
    }

    fn begin_until(&mut self, rank: usize) {
        while let Some(&call) = self.calls.get(self.begun).filter(|call| call.called < rank) {
            let asked = self.values.calls[self.begun];
            if let Some(value) = asked.stores() {
                self.sources.add(value, call);
            } else if let Act::Append(text) = asked.act {
                self.appended.insert(text.as_bytes());
                self.lengths.insert(text.len());
            }
            self.begun += 1;
        }
    }

    /// Returns true if a value is the initial one, or some call can have been the last to write it.
    fn has_end(&self, value: usize) -> bool {
        let text = self.values.text(value).as_bytes();
        let is_appended = |length: &usize| self.appended.contains(&text[text.len() - length..]);
        value == self.values.initial()
            || self.sources.has(value)
            || self.lengths.range(..=text.len()).any(is_appended)
    }

    /// Returns a call after a rank and before a reader that excludes the reader's value.
    fn between(&self, rank: Option<usize>, reader: usize, value: usize) -> Option<usize> {
        let Pass { values, calls, answers, .. } = *self;
        let before = answers.partition_point(|&call| calls[call].returned < calls[reader].called);
        let recent = answers[..before].iter().copied().rev().take(LOOK_BACK);
        excluding(values, calls, recent.filter(|&call| rank < Some(calls[call].called)), value)
    }
}

/// Returns one of the calls after which the key cannot get a value without a source. A write explains
/// that better than a read. The calls are in the reverse order of their answers.
fn excluding(
    values: &Values<'_>,
    calls: &[Call],
    candidates: impl Iterator<Item = usize>,
    value: usize,
) -> Option<usize> {
    let (mut read, mut examined) = (None, 0);
    for call in candidates {
        if calls[call].returned < examined {
            break;
        }
        match values.calls[call] {
            KeyCall { act: Act::Append(text), .. } => match values.texts[value] {
                Some(found) if found.contains(text) => {}
                _ => return Some(call),
            },
            KeyCall { act: Act::Put(_), .. }
            | KeyCall { act: Act::Cas { .. }, saw: Saw::Value(_), .. } => return Some(call),
            // What ended before this read began was compared with its value.
            KeyCall { saw: Saw::Value(found), .. } if values.leads_to(found, value) => {
                examined = examined.max(calls[call].called);
            }
            KeyCall { saw: Saw::Value(_), .. } => read = read.or(Some(call)),
            KeyCall { saw: Saw::Other(old), .. } if old == value && !values.has_appends => {
                read = read.or(Some(call));
            }
            _ => {}
        }
    }
    read
}
