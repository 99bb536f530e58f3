//! Says which update a wrong answer lacks.
//!
//! A finding is a sentence, and a call is words as in a scenario. So the update is the earlier call
//! whose value the sentence names.

use interleave_model::sort::SortShort;
use interleave_model::types::{NodeId, Time};
use interleave_sim::action::Action;
use interleave_sim::session::{Call, Outcome, Session};
use interleave_sim::verdict::Finding;

/// The most additions to a counter that are followed: those nearest in time to a fault.
const ADDITIONS_MAX: usize = 100;

/// A wrong answer, and what it may lack.
pub struct Missing {
    pub read: Call,
    /// The node that has answered.
    pub server: NodeId,
    /// One update, or the additions to a counter, whose sum names none of them. The latest is first.
    pub updates: Vec<Update>,
}

#[derive(Clone)]
pub struct Update {
    pub call: Call,
    /// Its value, and its key if it has one. Empty for an addition to a counter.
    pub words: Vec<String>,
}

impl Missing {
    /// Returns `None` if the finding is about something else.
    pub fn of(run: &dyn Session, finding: &Finding) -> Option<Missing> {
        let mut calls = run.calls();
        calls.retain(|call| call.attempts > 0 && call.called_step < finding.step);
        calls.retain(|call| !matches!(call.outcome, Outcome::Refused { .. }));
        calls.sort_short_by_key(|call| u64::MAX - call.called_step);
        let read = calls.iter().find(|call| answered(call) == Some(finding.step))?;

        let updates = if finding.because.contains("after a total of") {
            additions(&calls, read, run)
        } else {
            let named = calls.iter().filter(|call| *call != read).filter_map(|call| {
                let words = named_in(call, &finding.because)
                    .or_else(|| missed_write(call, read, &finding.because))?;
                Some(Update { call: call.clone(), words })
            });
            // A value may be written again and again.
            Vec::from_iter(named.min_by_key(|update| !precedes(&update.call, read)))
        };
        let server = *finding.nodes.first()?;
        (!updates.is_empty()).then(|| Missing { read: read.clone(), server, updates })
    }
}

/// Splits a text into names and numbers.
pub fn words(text: &str) -> impl Iterator<Item = &str> {
    let is_of_word = |letter: char| letter.is_alphanumeric() || letter == '_';
    text.split(move |letter| !is_of_word(letter)).filter(|word| !word.is_empty())
}

/// Returns the operands of a call, if a finding says that its effect is lacking.
fn named_in(call: &Call, finding: &str) -> Option<Vec<String>> {
    let says = |phrase: String| finding.contains(&phrase);
    let operands = match Vec::from_iter(call.op.split(' '))[..] {
        ["broadcast" | "add", value]
            if says(format!(" {value} was acknowledged, but"))
                || says(format!(" has read {value}, but")) =>
        {
            vec![value]
        }
        ["send", key, value]
            if says(format!("told that {value} is at")) && says(format!("of key {key}, but")) =>
        {
            vec![key, value]
        }
        ["put", key, value] | ["cas", key, _, value]
            if says(format!(" {key} = {value} was already acknowledged"))
                || finding.ends_with(&format!("has already read {key} = {value}")) =>
        {
            if matches!(&call.outcome, Outcome::Done { out, .. } if out != "ok") {
                return None;
            }
            vec![key, value]
        }
        _ => return None,
    };
    Some(operands.into_iter().flat_map(words).map(String::from).collect())
}

/// Returns the key and the value of a write that a later transaction has not seen, if the finding is
/// about that write.
fn missed_write(call: &Call, read: &Call, finding: &str) -> Option<Vec<String>> {
    let Outcome::Done { out, .. } = &read.outcome else { return None };
    let steps = call.op.strip_prefix("txn ").filter(|_| precedes(call, read))?;
    steps.split([' ', ',']).find_map(|step| {
        let (key, value) = step.split_once(':')?.1.split_once(':')?;
        let found = out.split(' ').find_map(|it| it.strip_prefix(key)?.strip_prefix('='))?;
        let is_named = [key, value].iter().all(|it| words(finding).any(|word| word == *it));
        let is_missed = words(found).all(|word| word != value);
        (is_named && is_missed).then(|| vec![key.to_string(), value.to_string()])
    })
}

fn additions(calls: &[Call], read: &Call, run: &dyn Session) -> Vec<Update> {
    let faults =
        run.setup().script.iter().filter(|it| !matches!(it.action, Action::Request { .. }));
    let faults: Vec<Time> = faults.map(|line| line.moment.at).collect();
    let is_addition = |call: &&Call| call.op.starts_with("add ") && call.op != "add 0";
    let counted = calls.iter().filter(is_addition).filter(|call| precedes(call, read));
    let distance = |call: &Call| faults.iter().map(|at| at.abs_diff(call.called_at)).min();

    let mut nearest = Vec::from_iter(counted.map(|call| (distance(call).unwrap_or(0), call)));
    nearest.sort_short_by_key(|(distance, _)| *distance);
    nearest.truncate(ADDITIONS_MAX);
    nearest.sort_short_by_key(|(_, call)| u64::MAX - call.called_step);
    nearest.into_iter().map(|(_, call)| Update { call: call.clone(), words: Vec::new() }).collect()
}

/// Returns true if a call was acknowledged before another one began.
fn precedes(call: &Call, later: &Call) -> bool {
    answered(call).is_some_and(|step| step <= later.called_step)
}

fn answered(call: &Call) -> Option<u64> {
    match call.outcome {
        Outcome::Done { step, .. } => Some(step),
        _ => None,
    }
}
