//! Compares the models with their definitions on thousands of small histories, in every order.

use std::collections::BTreeMap;

use super::History;
use super::models::{Finding, judge};
use crate::check::rng::Rng;
use crate::check::turns::finish;
use crate::check::{self, Interval, Outcome};
use crate::service::{Consistency, KeyValue, KeyValueOp, KeyValueOut};

const CASES: u64 = 50_000;

type Call = Interval<KeyValue>;

/// Up to seven calls of up to three clients on two keys. There are only few values, so it is often
/// unclear which write a read returned.
fn random(rng: &mut Rng) -> check::History<KeyValue> {
    let mut history = check::History::new();
    let clients = 1 + rng.below(3);
    for at in 0..2 + rng.below(5) as u64 {
        let client = ["c1", "c2", "c3"][rng.below(clients)];
        let key = ["x", "x", "y"][rng.below(3)];
        let value = ["1", "2", "3"][rng.below(3)];
        let (op, out) = match rng.below(9) {
            0..=3 => (KeyValueOp::Put(key.into(), value.into()), KeyValueOut::Ok),
            4 => (KeyValueOp::Delete(key.into()), KeyValueOut::Ok),
            5 => (KeyValueOp::Get(key.into()), KeyValueOut::Value(None)),
            _ => (KeyValueOp::Get(key.into()), KeyValueOut::Value(Some(value.into()))),
        };
        let call = history.call(client, op, 2 * at);
        if rng.below(12) > 0 {
            history.close(call, Outcome::Done { out, at: 2 * at + 1 });
        }
    }
    history
}

fn key(call: &Call) -> &str {
    match &call.op {
        KeyValueOp::Get(key) | KeyValueOp::Delete(key) | KeyValueOp::Put(key, _) => key,
        other => panic!("{other:?} is not made here"),
    }
}

/// What a call read, if it is an answered read.
fn read(call: &Call) -> Option<Option<&str>> {
    match &call.outcome {
        Outcome::Done { out: KeyValueOut::Value(value), .. } => Some(value.as_deref()),
        _ => None,
    }
}

/// What a call writes.
fn written(call: &Call) -> Option<Option<&str>> {
    match &call.op {
        KeyValueOp::Put(_, value) => Some(Some(value)),
        KeyValueOp::Delete(_) => Some(None),
        _ => None,
    }
}

/// Whether a model puts call `a` directly before call `b`, given the writes that were read.
fn before(
    calls: &[Call],
    model: Consistency,
    sources: &[Option<usize>],
    a: usize,
    b: usize,
) -> bool {
    let done = |call: usize| matches!(calls[call].outcome, Outcome::Done { .. });
    let program = a < b && calls[a].client == calls[b].client && done(a);
    let (reads, writes) = (|call: usize| read(&calls[call]), |call: usize| written(&calls[call]));
    match model {
        Consistency::Sequential | Consistency::Pram => program,
        Consistency::Causal => program || sources[b] == Some(a),
        Consistency::ReadYourWrites => program && writes(a).is_some() && reads(b).is_some(),
        Consistency::MonotonicReads => program && reads(a).is_some() && reads(b).is_some(),
        Consistency::MonotonicWrites => program && writes(a).is_some() && writes(b).is_some(),
        _ => (0..b).any(|read| {
            let follows = calls[read].client == calls[b].client && done(read);
            follows && sources[read] == Some(a) && a != b && writes(b).is_some()
        }),
    }
}

/// Whether the calls that are placed can be continued to a view.
fn exists(
    calls: &[Call],
    order: &[Vec<bool>],
    own: &dyn Fn(usize) -> bool,
    must: &dyn Fn(usize) -> bool,
    placed: &mut Vec<usize>,
) -> bool {
    let belongs =
        |call: usize| written(&calls[call]).is_some() || own(call) && read(&calls[call]).is_some();
    let left: Vec<usize> =
        (0..calls.len()).filter(|call| belongs(*call) && !placed.contains(call)).collect();
    if !left.iter().any(|call| must(*call)) {
        return true;
    }
    for &next in &left {
        if left.iter().any(|other| order[*other][next] && must(*other)) {
            continue;
        }
        if let Some(found) = read(&calls[next]) {
            let same = |call: &&usize| key(&calls[**call]) == key(&calls[next]);
            let last = placed.iter().rev().filter(same).find_map(|call| written(&calls[*call]));
            if last.unwrap_or(None) != found {
                continue;
            }
        }
        placed.push(next);
        let found = exists(calls, order, own, must, placed);
        placed.pop();
        if found {
            return true;
        }
    }
    false
}

/// Whether a model allows a history in which the calls read these writes.
fn allows(calls: &[Call], model: Consistency, sources: &[Option<usize>]) -> bool {
    let count = calls.len();
    let direct = |a: usize| (0..count).map(|b| before(calls, model, sources, a, b)).collect();
    let mut order: Vec<Vec<bool>> = (0..count).map(direct).collect();
    for by in 0..count {
        for from in 0..count {
            for to in 0..count {
                order[from][to] |= order[from][by] && order[by][to];
            }
        }
    }
    if (0..count).any(|call| order[call][call]) {
        return false;
    }
    let must = |call: usize| {
        matches!(calls[call].outcome, Outcome::Done { .. }) || sources.contains(&Some(call))
    };
    if model == Consistency::Sequential {
        return exists(calls, &order, &|_| true, &must, &mut Vec::new());
    }
    ["c1", "c2", "c3"].into_iter().all(|client| {
        exists(calls, &order, &|call| *calls[call].client == *client, &must, &mut Vec::new())
    })
}

/// Whether a model allows the history for some choice of the writes that were read.
fn defined(calls: &[Call], model: Consistency, sources: &mut Vec<Option<usize>>) -> bool {
    let next = sources.len();
    if next == calls.len() {
        return allows(calls, model, sources);
    }
    let mut choices = Vec::new();
    match read(&calls[next]) {
        None => choices.push(None),
        Some(found) => {
            if found.is_none() {
                choices.push(None);
            }
            let fits = |other: &usize| {
                key(&calls[*other]) == key(&calls[next]) && written(&calls[*other]) == Some(found)
            };
            choices.extend((0..calls.len()).filter(fits).map(Some));
        }
    }
    choices.into_iter().any(|choice| {
        sources.push(choice);
        let allowed = defined(calls, model, sources);
        sources.pop();
        allowed
    })
}

#[test]
fn every_model_agrees_with_its_definition() {
    let mut rng = Rng(1);
    let mut allowed = [0; 7];
    for case in 0..CASES {
        let history = random(&mut rng);
        let models = Consistency::ALL.iter().skip(1).take(7);
        for (place, model) in models.map(|info| info.what).enumerate() {
            let found = finish(judge(&History::of(&history), model, &mut 1_000_000));
            assert_ne!(found, Finding::Undecided, "case {case}");
            let expected = defined(history.calls(), model, &mut Vec::new());
            let satisfied = found == Finding::Satisfied;
            assert_eq!(satisfied, expected, "case {case}: {model:?}: {:#?}", history.calls());
            allowed[place] += u64::from(expected);
        }
    }
    // Each model allows and forbids enough histories for a meaningful test.
    let common = CASES / 20..CASES * 19 / 20;
    assert!(allowed.iter().all(|count| common.contains(count)), "{allowed:?}");
}

/// Whether some final value of each key explains what every client has read last since the key was
/// written, and every value that was read was also written.
fn converged(calls: &[Call]) -> bool {
    ["x", "y"].into_iter().all(|name| {
        let calls = || calls.iter().filter(move |call| key(call) == name);
        let values: Vec<Option<&str>> = calls().filter_map(written).chain([None]).collect();
        let mut last = BTreeMap::new();
        for call in calls() {
            if written(call).is_some() {
                last.clear();
            }
            last.extend(read(call).map(|found| (&call.client, found)));
        }
        calls().filter_map(read).all(|found| values.contains(&found))
            && values.iter().any(|value| last.values().all(|found| found == value))
    })
}

#[test]
fn eventual_consistency_agrees_with_its_definition() {
    let mut rng = Rng(2);
    let (mut agreed, mut differed) = (0, 0);
    for case in 0..CASES {
        let calls = random(&mut rng);
        let mut history = History::of(&calls);
        history.settle(|_| true);
        let found = finish(judge(&history, Consistency::Eventual, &mut 1_000));
        let violated = matches!(found, Finding::Violated(_));
        assert_eq!(violated, !converged(calls.calls()), "case {case}: {:#?}", calls.calls());
        agreed += u32::from(found == Finding::Satisfied);
        differed += u32::from(matches!(found, Finding::Violated(calls) if calls.len() == 2));
    }
    assert!(agreed > 100 && differed > 100, "{agreed} and {differed}");
}
