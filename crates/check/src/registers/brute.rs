//! Compares the checker with stores that try everything, on thousands of small histories.
//!
//! The checker orders calls in a graph. The stores here know nothing of that: they are replicas that
//! hold writes, and a model allows a history if its replicas can give all the answers.

use std::collections::BTreeMap;

use super::budget::Budget;
use super::models::Models;
use super::{Finding, History};
use crate::rng::Rng;
use crate::turns::finish;
use crate::{Interval, Limits, Outcome};
use Consistency::{
    Causal, MonotonicReads, MonotonicWrites, Pram, ReadYourWrites, Sequential, WritesFollowReads,
};
use interleave_model::spec::{Consistency, KeyValue, KeyValueOp, KeyValueOut};

const CASES: u64 = 20_000;
const CLIENTS: [&str; 3] = ["c1", "c2", "c3"];
const MODELS: [Consistency; 7] =
    [Sequential, Causal, Pram, ReadYourWrites, MonotonicReads, MonotonicWrites, WritesFollowReads];

type Call = Interval<KeyValue>;
type Value = Option<String>;
/// A set of calls, a bit for each.
type Set = u32;

/// Up to eight calls of up to three clients on two keys. There are only few values, so it is often
/// unclear which write a read returned.
fn random(rng: &mut Rng, appends: bool) -> crate::History<KeyValue> {
    let mut history = crate::History::<KeyValue>::new();
    let clients = 1 + rng.below(3);
    for at in 0..3 + rng.below(6) as u64 {
        let client = CLIENTS[rng.below(clients)];
        let name = ["x", "x", "y"][rng.below(3)];
        let value = ["1", "2", "3"][rng.below(3)];
        // A read finds what some of the earlier writes leave, and now and then any value.
        let earlier = history.calls().iter().filter(|call| key(call) == name && writes(call));
        let some = earlier.filter(|_| rng.below(3) > 0).fold(None, |old, call| apply(call, old));
        let found = if rng.below(12) == 0 { Some(value.to_string()) } else { some };
        let full = history.calls().iter().filter(|call| writes(call)).count() == 4;
        let (op, out) = match (rng.below(12), found) {
            (0..=1, _) if appends && !full => {
                (KeyValueOp::Append(name.into(), value.into()), KeyValueOut::Ok)
            }
            (0..=3, _) if !full => (KeyValueOp::Put(name.into(), value.into()), KeyValueOut::Ok),
            (4, _) if !full => (KeyValueOp::Delete(name.into()), KeyValueOut::Ok),
            (5, Some(old)) if !full => {
                (KeyValueOp::Cas(name.into(), old.into(), value.into()), KeyValueOut::Ok)
            }
            (_, found) => (KeyValueOp::Get(name.into()), KeyValueOut::Value(found.map(Into::into))),
        };
        let call = history.call(client, op, 2 * at);
        if rng.below(12) > 0 {
            history.close(call, Outcome::Done { out, at: 2 * at + 1 });
        }
    }
    history
}

fn judge(history: &History, model: Consistency) -> Finding {
    let mut budget = Budget::for_promise(&Limits::default());
    let models = finish(Models::new(history, &mut budget));
    finish(models.judge(model, &mut budget))
}

fn key(call: &Call) -> &str {
    <KeyValue as interleave_model::spec::Service>::part(&call.op)
        .expect("every operation has a key")
}

fn done(call: &Call) -> bool {
    matches!(call.outcome, Outcome::Done { .. })
}

fn writes(call: &Call) -> bool {
    !matches!(call.op, KeyValueOp::Get(_))
}

/// What an answered call has read.
fn read(call: &Call) -> Option<Value> {
    match (&call.op, &call.outcome) {
        (KeyValueOp::Cas(_, old, _), Outcome::Done { .. }) => Some(Some(old.to_string())),
        (_, Outcome::Done { out: KeyValueOut::Value(value), .. }) => {
            Some(value.as_deref().map(String::from))
        }
        _ => None,
    }
}

/// The value that a call leaves behind.
fn apply(call: &Call, old: Value) -> Value {
    match &call.op {
        KeyValueOp::Get(_) => old,
        KeyValueOp::Put(_, value) | KeyValueOp::Cas(_, _, value) => Some(value.to_string()),
        KeyValueOp::Append(_, text) => Some(old.unwrap_or_default() + text),
        KeyValueOp::Delete(_) => None,
    }
}

fn members(set: Set) -> impl Iterator<Item = usize> + Clone {
    (0..8).filter(move |call| set >> call & 1 == 1)
}

fn set(calls: &[Call], belongs: impl Fn(usize, &Call) -> bool) -> Set {
    (0..calls.len()).filter(|&at| belongs(at, &calls[at])).map(|at| 1 << at).sum()
}

fn subsets(set: Set) -> impl Iterator<Item = Set> {
    std::iter::successors(Some(set), move |&subset| (subset > 0).then(|| (subset - 1) & set))
}

/// The answered calls that the client of a call made before it.
fn session(calls: &[Call], call: usize) -> Set {
    set(calls, |at, it| at < call && it.client == calls[call].client && done(it))
}

/// The answer of a replica that has applied calls in this order, and Terry's *relevant writes*: those
/// that make up the answer.
fn answer(calls: &[Call], log: impl Iterator<Item = usize>, read: usize) -> (Value, Set) {
    let log = log.filter(|&at| writes(&calls[at]) && key(&calls[at]) == key(&calls[read]));
    log.fold((None, 0), |(value, relevant), write| {
        let kept = if let KeyValueOp::Append(..) = calls[write].op { relevant } else { 0 };
        (apply(&calls[write], value), kept | 1 << write)
    })
}

/// A history with a guess at the relevant writes of each read.
struct Store<'a> {
    calls: &'a [Call],
    model: Consistency,
    relevant: &'a [Set],
    writes: Set,
    reads: Set,
}

impl Store<'_> {
    /// The calls that a call waits for: its session, and what the reads in `reads` among them
    /// returned, and what those wait for.
    fn known(&self, call: usize, reads: Set) -> Set {
        let direct = |call: usize| {
            let returned = if reads >> call & 1 == 1 { self.relevant[call] } else { 0 };
            session(self.calls, call) | returned
        };
        let widen = |known: Set, _| members(known).fold(known, |all, it| all | direct(it));
        (0..self.calls.len()).fold(direct(call), widen)
    }

    fn gives_answer(&self, log: impl Iterator<Item = usize>, call: usize) -> bool {
        let (value, relevant) = answer(self.calls, log, call);
        Some(value) == read(&self.calls[call]) && relevant == self.relevant[call]
    }

    /// One replica performs the calls in `own`, and receives the others' writes when it likes, but
    /// each after the calls that it waits for.
    fn replica_answers(&self, own: Set, waits: &[Set], log: &mut Vec<usize>) -> bool {
        let applied: Set = log.iter().map(|call| 1 << call).sum();
        if own & self.reads & !applied == 0 {
            return true;
        }
        let all = own & self.reads | self.writes;
        members(all & !applied).any(|next| {
            let is_read = (own & self.reads) >> next & 1 == 1;
            if waits[next] & all & !applied != 0
                || is_read && !self.gives_answer(log.iter().copied(), next)
            {
                return false;
            }
            log.push(next);
            let answers = self.replica_answers(own, waits, log);
            log.pop();
            answers
        })
    }

    /// The writes that a guarantee puts before a write on every replica (Terry et al. 1994).
    fn predecessors(&self, write: usize) -> Set {
        let direct = |write: usize| match self.model {
            MonotonicWrites => session(self.calls, write) & self.writes,
            WritesFollowReads => {
                let reads = session(self.calls, write) | 1 << write;
                members(reads).fold(0, |all, read| all | self.relevant[read])
            }
            _ => 0,
        };
        let widen = |known: Set, _| members(known).fold(known, |all, it| all | direct(it));
        (0..self.calls.len()).fold(direct(write), widen)
    }

    /// Some replica, which is any set of writes in this order, can answer a read under the guarantee.
    fn some_replica_answers(&self, order: &[usize], read: usize) -> bool {
        let session = session(self.calls, read);
        let seen = members(session).fold(0, |all, earlier| all | self.relevant[earlier]);
        let before = |writes: Set| members(writes).fold(0, |all, it| all | self.predecessors(it));
        let same_key = set(self.calls, |_, call| key(call) == key(&self.calls[read]));
        let needed = match self.model {
            ReadYourWrites => session & self.writes,
            MonotonicReads => seen,
            _ => before(seen | self.relevant[read]),
        };
        let goes_back = before(seen & same_key) & self.relevant[read] != 0;
        let answers = |replica: Set| {
            let log = order.iter().copied().filter(|write| replica >> write & 1 == 1);
            needed & !replica == 0 && self.gives_answer(log, read)
        };
        !goes_back && subsets(self.writes & !(1 << read)).any(answers)
    }

    /// Tries every order of the writes in which each comes after those that it waits for.
    fn some_order_answers(&self, own: Set, waits: &[Set], order: &mut Vec<usize>) -> bool {
        let left = order.iter().fold(self.writes, |left, write| left & !(1 << write));
        if left == 0 {
            return members(own & self.reads).all(|read| self.some_replica_answers(order, read));
        }
        members(left).filter(|&next| waits[next] & left == 0).any(|next| {
            order.push(next);
            let answers = self.some_order_answers(own, waits, order);
            order.pop();
            answers
        })
    }

    fn allows(&self) -> bool {
        let clients = CLIENTS.map(|client| set(self.calls, |_, call| *call.client == *client));
        let views = if self.model == Sequential { &[Set::MAX][..] } else { &clients };
        views.iter().all(|&own| {
            let tracked =
                if matches!(self.model, Causal | WritesFollowReads) { Set::MAX } else { own };
            let waits: Vec<Set> = (0..self.calls.len()).map(|it| self.known(it, tracked)).collect();
            let possible = (0..self.calls.len()).all(|call| waits[call] >> call & 1 == 0);
            possible
                && match self.model {
                    Sequential | Causal | Pram => {
                        self.replica_answers(own, &waits, &mut Vec::new())
                    }
                    _ => self.some_order_answers(own, &waits, &mut Vec::new()),
                }
        })
    }
}

/// Returns true if these writes, in some order, make up the value of a read.
fn make_up(calls: &[Call], log: &mut Vec<usize>, left: Set, call: usize) -> bool {
    if left == 0 {
        let (value, relevant) = answer(calls, log.iter().copied(), call);
        return Some(value) == read(&calls[call]) && relevant.count_ones() as usize == log.len();
    }
    members(left).any(|next| {
        log.push(next);
        let found = make_up(calls, log, left & !(1 << next), call);
        log.pop();
        found
    })
}

/// Whether a model allows the history for some relevant writes of the remaining reads.
fn allowed(calls: &[Call], model: Consistency, relevant: &mut Vec<Set>) -> bool {
    let next = relevant.len();
    if next == calls.len() {
        let reads = set(calls, |_, call| read(call).is_some());
        let writes = set(calls, |_, call| writes(call));
        return Store { calls, model, relevant, writes, reads }.allows();
    }
    let is_read = read(&calls[next]).is_some();
    let others =
        set(calls, |at, it| is_read && at != next && writes(it) && key(it) == key(&calls[next]));
    let mut choices =
        subsets(others).filter(|&it| !is_read || make_up(calls, &mut Vec::new(), it, next));
    choices.any(|choice| {
        relevant.push(choice);
        let allowed = allowed(calls, model, relevant);
        relevant.pop();
        allowed
    })
}

#[test]
fn every_model_allows_what_its_replicas_can_answer() {
    let mut rng = Rng(1);
    let mut counts = [0; MODELS.len()];
    for case in 0..CASES {
        // The replicas of the session guarantees have one order of writes, which suits registers.
        let appends = case % 2 == 1;
        let calls = random(&mut rng, appends);
        let history = History::of(&calls);
        let satisfied = MODELS.map(|model| match judge(&history, model) {
            Finding::Satisfied => true,
            Finding::Violated(_) => false,
            other => panic!("case {case}: {model:?}: {other:?}"),
        });

        for (place, model) in MODELS.into_iter().enumerate() {
            let weaker = MODELS.iter().zip(satisfied).filter(|(other, _)| model.includes(**other));
            let implied = weaker.clone().all(|(_, satisfied)| satisfied);
            assert!(implied || !satisfied[place], "case {case}: {model:?}: {:#?}", calls.calls());
            if !appends || weaker.count() > 1 {
                let expected = allowed(calls.calls(), model, &mut Vec::new());
                assert_eq!(
                    satisfied[place],
                    expected,
                    "case {case}: {model:?}: {:#?}",
                    calls.calls()
                );
            }
            counts[place] += u64::from(satisfied[place]);
        }
    }
    // Each model allows and forbids enough histories for a meaningful test.
    let common = CASES / 20..CASES * 19 / 20;
    assert!(counts.iter().all(|count| common.contains(count)), "{counts:?}");
}

/// Whether some final value of each key explains what every client has read last since the key was
/// written, and every value that was read was also written.
fn converged(calls: &[Call]) -> bool {
    ["x", "y"].into_iter().all(|name| {
        let calls = || calls.iter().filter(move |call| key(call) == name);
        let written = calls().filter(|call| writes(call)).map(|call| apply(call, None));
        let values: Vec<Value> = written.chain([None]).collect();
        let mut last = BTreeMap::new();
        for call in calls() {
            if writes(call) {
                last.clear();
            } else {
                last.extend(read(call).map(|found| (&call.client, found)));
            }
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
        let calls = random(&mut rng, false);
        let mut history = History::of(&calls);
        history.settle(|_| true);
        let found = judge(&history, Consistency::Eventual);
        let violated = matches!(found, Finding::Violated(_));
        assert_eq!(violated, !converged(calls.calls()), "case {case}: {:#?}", calls.calls());
        agreed += u32::from(found == Finding::Satisfied);
        differed += u32::from(matches!(found, Finding::Violated(it) if it.calls.len() == 2));
    }
    assert!(agreed > 100 && differed > 100, "{agreed} and {differed}");
}
