//! Eventual consistency: clients read only what was written, and in the end they read the same.

use std::collections::BTreeSet;

use super::finding::{Conflict, Finding};
use super::history::{Call, History, Write};

/// The values that were set and the texts that were appended, with their keys.
pub(super) struct Written<'a> {
    values: BTreeSet<(usize, &'a str)>,
    texts: BTreeSet<(usize, &'a str)>,
}

impl<'a> Written<'a> {
    /// Collects the writes that were not refused.
    pub fn new(history: &'a History) -> Written<'a> {
        let mut written = Written { values: BTreeSet::new(), texts: BTreeSet::new() };
        for call in &history.calls {
            match call.written() {
                Some(Write::Set(Some(value))) => drop(written.values.insert((call.key, value))),
                Some(Write::Append(text)) => drop(written.texts.insert((call.key, text))),
                Some(Write::Set(None)) | None => {}
            }
        }
        written
    }

    /// Returns true if a call read a value that no write can have left behind.
    pub fn lacks(&self, call: &Call) -> bool {
        let is_written = |value: &str| {
            let starts = value.char_indices().map(|(start, _)| start).chain([value.len()]);
            self.values.contains(&(call.key, value))
                || starts.rev().any(|start| self.texts.contains(&(call.key, &value[start..])))
        };
        call.found().into_iter().flatten().chain(&call.siblings).any(|value| !is_written(value))
    }
}

/// Compares the *final* reads: the last one of each client and key, if no write of the key follows.
/// A difference proves a violation only after a quiet phase.
pub(super) fn judge(history: &History) -> Finding {
    let calls = &history.calls;
    let written = Written::new(history);
    if let Some(read) = calls.iter().position(|call| written.lacks(call)) {
        return Finding::Violated(Conflict::of(read));
    }

    let mut finals: Vec<Vec<usize>> = vec![Vec::new(); history.keys()];
    for (place, call) in calls.iter().enumerate() {
        if call.written().is_some() {
            finals[call.key].clear();
        } else if call.found().is_some() || !call.siblings.is_empty() {
            finals[call.key].retain(|&read| calls[read].client != call.client);
            finals[call.key].push(place);
        }
    }

    let first_difference = |reads: &[usize]| {
        let (&first, others) = reads.split_first()?;
        let &read = others.iter().find(|&&other| !calls[other].agrees_with(&calls[first]))?;
        Some(Conflict { read, calls: [first, read].into() })
    };
    for reads in &finals {
        let quiet: Vec<usize> = reads.iter().copied().filter(|&read| calls[read].quiet).collect();
        if let Some(conflict) = first_difference(&quiet) {
            return Finding::Violated(conflict);
        }
    }
    // No order of the writes leaves a key empty, unless one of them deletes it.
    let mut is_deleted = vec![false; history.keys()];
    calls
        .iter()
        .filter(|it| it.written() == Some(&Write::Set(None)))
        .for_each(|it| is_deleted[it.key] = true);
    let is_missed = |write: &Call| {
        let is_empty = |read: &usize| calls[*read].found() == Some(&None);
        write.done()
            && write.write.is_some()
            && !is_deleted[write.key]
            && finals[write.key].first().is_some_and(is_empty)
    };
    if finals.iter().any(|reads| first_difference(reads).is_some()) {
        Finding::Open("the last reads differ, but no quiet phase came before them")
    } else if calls.iter().any(is_missed) {
        Finding::Open("the last reads of a key still find nothing after an acknowledged write")
    } else if finals.iter().any(|reads| reads.len() > 1) {
        Finding::Satisfied
    } else {
        Finding::Open("no two clients have read a key after its last write")
    }
}
