//! Tests verdicts, witnesses and the sentences about them against an oracle, on histories that are
//! long enough for windows, and tests the size of witnesses in long histories.

use proptest::prelude::ProptestConfig;
use rustc_hash::FxHashSet;

use super::{Conflict, Limits, Verdict, linearizability};
use crate::rng::Rng;
use crate::{History, Interval, Outcome, UntypedHistory, explain, listed};
use interleave_model::spec::{KeyValue, KeyValueOp, KeyValueOut, Service};

type Calls = [Interval<KeyValue>];

/// How the calls of a history are drawn.
#[derive(Clone, Copy)]
struct Workload {
    calls: usize,
    clients: usize,
    /// The first letters of the operations, repeated by their frequency.
    mix: &'static [u8],
    /// The number of different values, or 0 if no value is written twice.
    values: usize,
    /// The percentage of calls that get no answer.
    unanswered: usize,
    /// Whether a `cas` that finds another value is recorded as refused, as in Jepsen.
    refuses: bool,
}

const MIXES: [&[u8]; 6] = [b"gp", b"ggpc", b"gpcc", b"ga", b"gggaaap", b"ggpacd"];

/// Returns a history in which no two events have the same position. The store is correct, except that
/// it runs the calls for which `is_faulty` is true on an old state, or on one that it never had.
fn history(
    rng: &mut Rng,
    workload: Workload,
    mut is_faulty: impl FnMut(&mut Rng, usize, &KeyValueOp) -> bool,
) -> History<KeyValue> {
    let (mut history, mut stores) = (History::<KeyValue>::new(), vec![KeyValue::default()]);
    let mut open: Vec<Option<(usize, Option<KeyValueOut>)>> = vec![None; workload.clients];
    let mut now = 0;
    while history.calls().len() < workload.calls || open.iter().any(Option::is_some) {
        now += 1;
        let (client, next) = (rng.below(workload.clients), history.calls().len());
        let mut store = stores[stores.len() - 1].clone();
        match open[client].take() {
            None if next == workload.calls => {}
            None => {
                let op = operation(rng, workload, next, &store);
                open[client] = Some((history.call(&format!("c{client}"), op, now), None));
            }
            Some(_) if rng.below(200) < workload.unanswered => {}
            Some((call, Some(KeyValueOut::Mismatch))) if workload.refuses => {
                history.close(call, Outcome::Refused)
            }
            Some((call, Some(out))) => history.close(call, Outcome::Done { out, at: now }),
            Some((call, None)) => {
                let op = &history.calls()[call].op;
                let is_faulty = is_faulty(rng, call, op);
                if is_faulty {
                    let age = 1 + rng.below(2 * workload.clients);
                    store = stores[stores.len().saturating_sub(1 + age)].clone();
                    if rng.below(4) == 0 {
                        store.apply(&KeyValueOp::Append("x".into(), "1,".into()));
                    }
                }
                open[client] = Some((call, Some(store.apply(op))));
                if !is_faulty && stores.last() != Some(&store) {
                    stores.push(store);
                }
            }
        }
    }
    history
}

fn operation(rng: &mut Rng, workload: Workload, call: usize, store: &KeyValue) -> KeyValueOp {
    let mut value = || match workload.values {
        0 => format!("{call},"),
        // An empty text, and texts that begin with each other.
        count => ["1,", "2,", "1,2,", "", "1"][rng.below(count)].to_string(),
    };
    let (key, new, other) = ("x".into(), value().into(), value());
    match workload.mix[rng.below(workload.mix.len())] {
        b'g' => KeyValueOp::Get(key),
        b'p' => KeyValueOp::Put(key, new),
        b'a' => KeyValueOp::Append(key, new),
        b'c' => {
            let old = store.get("x").filter(|_| rng.below(2) == 0).unwrap_or(&other);
            KeyValueOp::Cas(key, old.into(), new)
        }
        _ => KeyValueOp::Delete(key),
    }
}

fn answer(calls: &Calls, call: usize) -> Option<(&KeyValueOut, u64)> {
    match &calls[call].outcome {
        Outcome::Done { out, at } => Some((out, *at)),
        Outcome::Unknown | Outcome::Refused => None,
    }
}

/// Returns the store after one more call, if the call may come next and gives its answer.
fn step(
    calls: &Calls,
    counted: &[usize],
    (placed, store): &(u64, KeyValue),
    call: usize,
) -> Option<(u64, KeyValue)> {
    let is_placed = |call: usize| placed >> call & 1 == 1;
    let precedes = |other: usize| answer(calls, other).unwrap().1 < calls[call].called_at;
    if is_placed(call) || counted.iter().any(|&other| !is_placed(other) && precedes(other)) {
        return None;
    }
    let mut store = store.clone();
    let out = store.apply(&calls[call].op);
    let fits = !counted.contains(&call) || *answer(calls, call).unwrap().0 == out;
    fits.then_some((placed | 1 << call, store))
}

/// The oracle: tries every order of all calls, as if only the `counted` answers had come.
fn has_order(calls: &Calls, counted: &[usize]) -> bool {
    let (mut open, mut seen) = (vec![(0, KeyValue::default())], FxHashSet::default());
    // Otherwise appends would give a state for each of their orders.
    let named = |call: &Interval<KeyValue>| match (&call.op, &call.outcome) {
        (KeyValueOp::Cas(_, value, _), _)
        | (_, Outcome::Done { out: KeyValueOut::Value(Some(value)), .. }) => Some(value.clone()),
        _ => None,
    };
    let named: Vec<_> = calls.iter().filter_map(named).collect();
    while let Some(here) = open.pop() {
        if counted.iter().all(|call| here.0 >> call & 1 == 1) {
            return true;
        }
        for (placed, mut store) in (0..calls.len()).filter_map(|it| step(calls, counted, &here, it))
        {
            if store.get("x").is_some_and(|value| !named.iter().any(|it| it.starts_with(value))) {
                store.apply(&KeyValueOp::Put("x".into(), "?".into()));
            }
            if seen.insert((placed, store.clone())) {
                open.push((placed, store));
            }
        }
    }
    false
}

fn explains(calls: &Calls, counted: &[usize], order: &[usize]) -> bool {
    let start = (0, KeyValue::default());
    let end = order.iter().try_fold(start, |here, &call| step(calls, counted, &here, call));
    end.is_some() && counted.iter().all(|call| order.contains(call))
}

fn answered_before(calls: &Calls, end: u64) -> Vec<usize> {
    (0..calls.len()).filter(|&call| answer(calls, call).is_some_and(|(_, at)| at < end)).collect()
}

/// Checks the fields of a conflict, and what its explanation claims beyond them.
fn assert_proven(history: &History<KeyValue>, conflict: &Conflict) {
    let (calls, Conflict { wrong, before, answers, minimal, .. }) = (history.calls(), conflict);
    let verdict = Verdict::NotLinearizable(conflict.clone());
    let lines = explain(history, &verdict, |at| at.to_string());
    let context = || format!("{lines:#?}\n{conflict:?}\n{calls:?}");
    assert!(!has_order(calls, answers), "{}", context());
    assert_eq!(answers.last(), Some(wrong));
    for without in answers.iter().filter(|_| *minimal) {
        let rest: Vec<usize> = answers.iter().copied().filter(|it| it != without).collect();
        assert!(has_order(calls, &rest), "{without} is not needed: {}", context());
    }

    let (found, end) = answer(calls, *wrong).unwrap();
    let shown = listed(history, answers).answers;
    let mut unlisted = 0;
    for line in &lines {
        let is_true = if line.contains("regardless of the other answers") {
            !has_order(calls, &shown)
        } else if line.contains("would answer") || line.contains("so far are consistent") {
            let would = format!("would answer {}.", KeyValue::print_out(found));
            explains(calls, &answered_before(calls, end), before) && !line.ends_with(&would)
        } else if let Some(value) = line.strip_prefix("No call that may have taken effect") {
            let value = value.rsplit_once(" stores ").unwrap().1.strip_suffix('.').unwrap();
            let begun = (0..calls.len()).filter(|&it| it != *wrong && calls[it].called_at < end);
            begun.into_iter().all(|call| match &calls[call].op {
                KeyValueOp::Put(_, new) | KeyValueOp::Cas(_, _, new) => **new != *value,
                KeyValueOp::Append(_, text) => !value.ends_with(&**text),
                KeyValueOp::Get(_) | KeyValueOp::Delete(_) => true,
            })
        } else if let Some((_, rest)) = line.split_once(" was answered, ") {
            unlisted += rest.split(' ').next().unwrap().parse::<usize>().unwrap();
            true
        } else {
            continue;
        };
        assert!(is_true, "{line}: {}", context());
    }
    assert_eq!(shown.len() + unlisted, answers.len(), "{}", context());
}

#[test]
fn every_verdict_and_every_sentence_is_that_of_the_oracle() {
    let rounds = u64::from(ProptestConfig::default().cases.max(10_000));
    let mut counts = [0; 4];
    for seed in 0..rounds {
        let rng = &mut Rng(seed);
        let (calls, clients) = (6 + rng.below(7), 1 + rng.below(4));
        let (mix, values) = (MIXES[rng.below(MIXES.len())], rng.below(6));
        let workload =
            Workload { calls, clients, mix, values, unanswered: 15 * rng.below(3), refuses: false };
        let mut history = history(rng, workload, |rng, _, _| rng.below(8) == 0);
        if rng.below(4) == 0 {
            // The search that other services get.
            history = history.of_keys(|_, _| None);
        }
        let all = answered_before(history.calls(), u64::MAX);
        // With little work the explanation is cut short at any of its steps.
        let states = [4, 100, 400, 1_500, 1_000_000, 1_000_000][rng.below(6)];
        match linearizability(&history, &Limits { states }) {
            Verdict::Linearizable(effects) => {
                let order: Vec<usize> = effects.iter().map(|effect| effect.call).collect();
                assert!(explains(history.calls(), &all, &order), "{seed}");
                counts[0] += 1;
            }
            Verdict::NotLinearizable(conflict) => {
                assert_proven(&history, &conflict);
                counts[1 + usize::from(conflict.minimal)] += 1;
            }
            Verdict::Undecided(undecided) => {
                let mut by_end = all;
                by_end.sort_by_key(|&call| answer(history.calls(), call).unwrap().1);
                assert!(has_order(history.calls(), &by_end[..undecided.explained]), "{seed}");
                counts[3] += 1;
            }
        }
    }
    assert!(counts.iter().all(|&count| count > rounds / 300), "{counts:?}");
}

#[test]
fn one_wrong_answer_in_a_long_history_has_a_short_explanation_that_names_it() {
    let mut violations = 0;
    for seed in 0..240 {
        let rng = &mut Rng(seed);
        let (mix, clients) = (MIXES[rng.below(5)], [2, 3, 5, 10][rng.below(4)]);
        let values = if mix.contains(&b'a') { 0 } else { 5 * rng.below(2) };
        let workload =
            Workload { calls: 600, clients, mix, values, unanswered: rng.below(2), refuses: true };
        let mut wrong = None;
        let history = history(rng, workload, |_, call, op| {
            let is_due = call > 500 && wrong.is_none() && matches!(op, KeyValueOp::Get(_));
            wrong = wrong.or(is_due.then_some(call));
            is_due
        });
        match linearizability(&history, &Limits::default()) {
            Verdict::Linearizable(_) => {}
            Verdict::NotLinearizable(conflict) => {
                let shown = listed(&history, &conflict.answers).answers;
                let lines: Vec<String> = shown.iter().map(|&call| history.line(call)).collect();
                // It takes more answers to show that a write without one is used up.
                let most = if workload.unanswered == 0 { 6 } else { 12 };
                assert!(
                    shown.len() <= most && shown.contains(&wrong.unwrap()),
                    "{seed}: {lines:#?}"
                );
                violations += 1;
            }
            Verdict::Undecided(undecided) => panic!("{seed}: {undecided:?}"),
        }
    }
    assert!(violations > 100, "{violations}");
}
