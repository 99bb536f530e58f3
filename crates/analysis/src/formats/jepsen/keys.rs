//! Linearizability of a recorded key-value store. Its keys are independent, so each has a budget of
//! its own, and several threads can check them.

use std::collections::BTreeMap;
use std::pin::Pin;
use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};

use super::recording::Operations;
use interleave_check::turns::end_turn;
use interleave_check::{
    Decision, Effect, Judgement, Limits, Refutation, Verdict, decide, explain, headline,
};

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
pub struct KeyVerdict(Finding);

/// What is known about a key, or about all of them.
pub(super) enum Finding {
    /// An order, which names calls by their places in the recording.
    Linearizable(Vec<Effect>),
    Violated(Violation),
    /// The explanation of how far the check got.
    Undecided(Vec<String>),
}

/// A key that is not linearizable.
pub(super) struct Violation {
    /// Its calls, by their places in the recording.
    calls: Vec<usize>,
    refutation: Refutation,
}

impl Violation {
    /// The first line of the explanation.
    pub fn headline(&self, operations: &Operations) -> String {
        headline(Some(&operations.key(self.calls[0])), self.refutation.calls.len())
    }

    /// Finds the answers that show the violation.
    pub async fn explain(self, operations: &Operations, limits: Limits) -> Judgement {
        let Violation { calls, refutation } = self;
        let history = operations.registers(calls.iter().copied()).expect("a key that was checked");
        let limits = for_key(limits.states, &calls);
        let verdict = Verdict::NotLinearizable(refutation.conflict(&history, &limits).await);
        let explanation = explain(&history, &verdict, event);
        let mut judgement = Judgement::of_operations(verdict, explanation);
        judgement.against.iter_mut().for_each(|call| *call = calls[*call]);
        judgement
    }
}

/// Judges all keys, and returns as soon as the verdict is known.
pub(super) async fn judge(
    operations: &Operations,
    limits: Limits,
    runner: Option<&Runner>,
) -> Finding {
    let mut by_key = BTreeMap::<_, Vec<usize>>::new();
    for (call, operation) in operations.all.iter().enumerate() {
        by_key.entry(operation.key).or_default().push(call);
    }
    // Small keys are the quickest to refute and to explain.
    let mut keys: Vec<Vec<usize>> = by_key.into_values().collect();
    keys.sort_by_key(Vec::len);

    let mut findings: Vec<Option<Finding>> = keys.iter().map(|_| None).collect();
    for states in [limits.states / FIRST_ROUND_DIVISOR, limits.states] {
        let is_open = |key: &usize| !matches!(findings[*key], Some(Finding::Linearizable(_)));
        let open: Vec<usize> = (0..keys.len()).filter(is_open).collect();
        let calls: Vec<&[usize]> = open.iter().map(|&key| &*keys[key]).collect();
        let mut violations = Vec::new();
        for (key, verdict) in open.into_iter().zip(round(operations, &calls, states, runner).await)
        {
            match verdict {
                Some(KeyVerdict(Finding::Violated(violation))) => violations.push(violation),
                Some(KeyVerdict(finding)) => findings[key] = Some(finding),
                None => {}
            }
        }
        if let Some(first) = violations.into_iter().min_by_key(|it| !it.refutation.has_witness()) {
            return Finding::Violated(first);
        }
    }
    combine(findings)
}

/// Checks some keys, up to the first one whose violation needs no search. After the first one with
/// any violation, it looks only for those.
async fn round(
    operations: &Operations,
    keys: &[&[usize]],
    states: u64,
    runner: Option<&Runner>,
) -> Vec<Option<KeyVerdict>> {
    let [last_searched, last_needed] = &[usize::MAX; 2].map(AtomicUsize::new);
    let check: &KeyCheck<'_> = &|key| {
        Box::pin(async move {
            if key > last_needed.load(Relaxed) {
                return None;
            }
            let searches = key <= last_searched.load(Relaxed);
            let limits = if searches { for_key(states, keys[key]) } else { Limits { states: 0 } };
            let finding = judge_key(operations, keys[key], limits).await?;
            if let Finding::Violated(Violation { refutation, .. }) = &finding {
                let last = if refutation.has_witness() { last_needed } else { last_searched };
                last.fetch_min(key, Relaxed);
            }
            Some(KeyVerdict(finding))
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

fn for_key(states: u64, calls: &[usize]) -> Limits {
    Limits { states: states + STATES_PER_CALL * calls.len() as u64 }
}

async fn judge_key(operations: &Operations, calls: &[usize], limits: Limits) -> Option<Finding> {
    let history = operations.registers(calls.iter().copied()).ok()?;
    Some(match decide(&history, &limits).await {
        Decision::Linearizable(mut order) => {
            order.iter_mut().for_each(|effect| effect.call = calls[effect.call]);
            Finding::Linearizable(order)
        }
        Decision::Refuted(refutation) => {
            Finding::Violated(Violation { calls: calls.to_vec(), refutation })
        }
        Decision::Undecided(undecided) => {
            Finding::Undecided(explain(&history, &Verdict::Undecided(undecided), event))
        }
    })
}

/// Returns one order of all keys, or else the first undecided key.
fn combine(findings: Vec<Option<Finding>>) -> Finding {
    let (count, mut kept, mut order, mut undecided) = (findings.len(), 0, Vec::new(), None);
    for finding in findings {
        match finding {
            Some(Finding::Linearizable(effects)) => {
                kept += 1;
                order.extend(effects);
            }
            Some(Finding::Undecided(explanation)) => undecided = undecided.or(Some(explanation)),
            _ => {}
        }
    }
    if kept == count {
        order.sort_by_key(|effect| effect.at);
        return Finding::Linearizable(order);
    }
    let mut lines = undecided.unwrap_or_else(|| vec!["Undecided: the check was stopped.".into()]);
    if count > 1 {
        lines.push(format!("{kept} of {count} keys are known to be linearizable."));
    }
    Finding::Undecided(lines)
}

/// Names a position of a recording.
pub(super) fn event(number: u64) -> String {
    format!("event {number}")
}
