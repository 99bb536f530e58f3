//! Linearizability of a recorded key-value store. Its keys are independent, so each has a budget of
//! its own, and several threads can check them.

use std::collections::BTreeMap;
use std::pin::Pin;
use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};

use super::recording::Operations;
use crate::check::turns::end_turn;
use crate::check::{Effect, Judgement, Limits, Verdict, explain, linearizability_in_turns};

/// The first round gives each key this fraction of the limits. So a key that is hard to decide does
/// not delay a violation on another one.
const FIRST_ROUND_DIVISOR: u64 = 64;
/// A key gets this many states for each of its calls, beyond the limits.
const STATES_PER_CALL: u64 = 64;

/// The check of the key at a place, done in turns. It yields `None` if the key no longer matters.
pub type KeyCheck<'a> =
    dyn Fn(usize) -> Pin<Box<dyn Future<Output = Option<KeyVerdict>> + 'a>> + Sync + 'a;

/// Runs the checks of that many keys, in any order and on any thread. Returns their results in order,
/// with `None` for those that it has given up.
pub type Runner = dyn Fn(usize, &KeyCheck<'_>) -> Vec<Option<KeyVerdict>>;

/// The verdict on one key.
pub struct KeyVerdict {
    /// It names calls by their places in the recording.
    judgement: Judgement,
    /// False if more work could decide it, or shorten its explanation.
    is_final: bool,
}

/// Judges all keys. The judgement has no explanation if it is kept.
pub(super) async fn judge(
    operations: &Operations,
    limits: Limits,
    runner: Option<&Runner>,
) -> Judgement {
    let mut by_key = BTreeMap::<_, Vec<usize>>::new();
    for (call, operation) in operations.all.iter().enumerate() {
        by_key.entry(operation.key).or_default().push(call);
    }
    // The smallest key with a violation has the shortest explanation.
    let mut keys: Vec<Vec<usize>> = by_key.into_values().collect();
    keys.sort_by_key(Vec::len);

    let mut verdicts: Vec<Option<KeyVerdict>> = keys.iter().map(|_| None).collect();
    for states in [limits.states / FIRST_ROUND_DIVISOR, limits.states] {
        let is_open = |key: &usize| verdicts[*key].as_ref().is_none_or(|known| !known.is_final);
        let open: Vec<usize> = match first_with(&verdicts, Some(false)) {
            Some(violated) => [violated].into_iter().filter(is_open).collect(),
            None => (0..keys.len()).filter(is_open).collect(),
        };
        let calls: Vec<&[usize]> = open.iter().map(|&key| &*keys[key]).collect();
        for (key, verdict) in open.into_iter().zip(round(operations, &calls, states, runner).await)
        {
            verdicts[key] = verdict.or(verdicts[key].take());
        }
    }
    combine(verdicts)
}

fn first_with(verdicts: &[Option<KeyVerdict>], kept: Option<bool>) -> Option<usize> {
    verdicts.iter().position(|known| known.as_ref().is_some_and(|it| it.judgement.kept == kept))
}

/// Checks some keys, up to the first one with a violation.
async fn round(
    operations: &Operations,
    keys: &[&[usize]],
    states: u64,
    runner: Option<&Runner>,
) -> Vec<Option<KeyVerdict>> {
    let first_violated = &AtomicUsize::new(usize::MAX);
    let check: &KeyCheck<'_> = &|key| {
        Box::pin(async move {
            if key > first_violated.load(Relaxed) {
                return None;
            }
            let states = states + STATES_PER_CALL * keys[key].len() as u64;
            let verdict = judge_key(operations, keys[key], Limits { states }).await?;
            if verdict.judgement.kept == Some(false) {
                first_violated.fetch_min(key, Relaxed);
            }
            Some(verdict)
        })
    };

    if let Some(runner) = runner {
        return runner(keys.len(), check);
    }
    let mut verdicts = Vec::new();
    for key in 0..keys.len() {
        verdicts.push(check(key).await);
        end_turn().await;
    }
    verdicts
}

async fn judge_key(operations: &Operations, calls: &[usize], limits: Limits) -> Option<KeyVerdict> {
    let history = operations.registers(calls.iter().copied()).ok()?;
    let verdict = linearizability_in_turns(&history, &limits).await;
    let (is_final, explanation) = match &verdict {
        Verdict::Linearizable(_) => (true, Vec::new()),
        other => {
            let is_minimal = matches!(other, Verdict::NotLinearizable(found) if found.minimal);
            (is_minimal, explain(&history, other, event))
        }
    };

    let mut judgement = Judgement::of_operations(verdict, explanation);
    judgement.order.iter_mut().for_each(|effect| effect.call = calls[effect.call]);
    judgement.against.iter_mut().for_each(|call| *call = calls[*call]);
    Some(KeyVerdict { judgement, is_final })
}

/// Returns the first violation, or else the first undecided key, or else one order of all keys.
fn combine(mut verdicts: Vec<Option<KeyVerdict>>) -> Judgement {
    let count = verdicts.len();
    let is_kept = |known: &&KeyVerdict| known.judgement.kept == Some(true);
    let kept = verdicts.iter().flatten().filter(is_kept).count();
    let shown = first_with(&verdicts, Some(false)).or(first_with(&verdicts, None));
    if kept == count {
        let mut order: Vec<Effect> =
            verdicts.into_iter().flatten().flat_map(|known| known.judgement.order).collect();
        order.sort_by_key(|effect| effect.at);
        return Judgement::of_operations(Verdict::Linearizable(order), Vec::new());
    }

    let mut judgement = match shown.and_then(|key| verdicts[key].take()) {
        Some(verdict) => verdict.judgement,
        None => {
            let explanation = vec!["Undecided: the check was stopped.".to_string()];
            let empty = Judgement::of_operations(Verdict::Linearizable(Vec::new()), explanation);
            Judgement { kept: None, ..empty }
        }
    };
    if judgement.kept.is_none() && count > 1 {
        judgement.explanation.push(format!("{kept} of {count} keys are known to be linearizable."));
    }
    judgement
}

/// Names a position of a recording.
pub(super) fn event(number: u64) -> String {
    format!("event {number}")
}
