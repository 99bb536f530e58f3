//! Compares the search for an order of unique writes with running the transactions in every order.
//!
//! The histories have many keys with few writers each, and their recorded order says nothing. So the
//! search has to take back its decisions, which it rarely does for a real store.

use std::collections::BTreeSet;

use super::{History, Status, Transaction, judge};
use crate::Limits;
use crate::rng::Rng;
use interleave_model::spec::Consistency::{Serializable, SnapshotIsolation};
use interleave_model::spec::{Access, Found};

const CASES: u64 = 3_000;
const TRANSACTIONS: usize = 8;

/// The last writer of each key.
type State = Vec<Option<usize>>;

/// What a transaction read, each key with its writer, and which keys it then wrote.
#[derive(Clone, Debug, Default)]
struct Work {
    reads: Vec<(usize, usize)>,
    writes: Vec<usize>,
}

/// Returns transactions in which writers mostly have a lower rank than their readers.
fn random(rng: &mut Rng, keys: usize) -> Vec<Work> {
    let mut ranked: Vec<usize> = (0..TRANSACTIONS).collect();
    (1..TRANSACTIONS).for_each(|at| ranked.swap(at, rng.below(at + 1)));
    let mut all = vec![Work::default(); TRANSACTIONS];
    for key in 0..keys {
        let writers: BTreeSet<usize> = (0..2).map(|_| rng.below(TRANSACTIONS / 2 + 1)).collect();
        let mut readers = BTreeSet::new();
        for &writer in &writers {
            all[ranked[writer]].writes.push(key);
            let reader = TRANSACTIONS - 1 - rng.below((TRANSACTIONS - 1 - writer).min(4));
            if rng.below(4) > 0 && readers.insert(reader) {
                all[ranked[reader]].reads.push((key, ranked[writer]));
            }
        }
    }
    all
}

fn history(all: &[Work]) -> History {
    let mut history = History::new();
    let key = |key: usize| format!("k{key}").into();
    for (place, Work { reads, writes }) in all.iter().enumerate() {
        let value = |writer: usize| Some(writer.to_string().into());
        let read = |&(k, writer)| Access::Read { key: key(k), found: Found::Value(value(writer)) };
        let write = |&k| Access::Write { key: key(k), value: value(place), version: None };
        let accesses: Vec<Access> =
            reads.iter().map(read).chain(writes.iter().map(write)).collect();
        history.add(Transaction {
            session: format!("c{place}").into(),
            began_at: 0,
            ended_at: Some(1 + place as u64),
            status: Status::Committed,
            calls: vec![place; accesses.len()],
            accesses,
            last_call: place,
        });
    }
    history
}

/// Runs transactions on a store, in every order of their beginnings and commits.
struct Store<'a> {
    all: &'a [Work],
    /// Whether a transaction may begin before another one has committed.
    overlap: bool,
    failed: BTreeSet<(u32, u32, State)>,
}

impl Store<'_> {
    /// `open` and `done` have a bit for each transaction.
    fn completes(&mut self, open: u32, done: u32, state: &State) -> bool {
        if done.count_ones() as usize == self.all.len() {
            return true;
        }
        let (all, is_new) = (self.all, self.failed.insert((open, done, state.clone())));
        let mut left = all.iter().enumerate().filter(|(t, _)| is_new && done >> t & 1 == 0);
        left.any(|(t, work)| {
            if open >> t & 1 == 1 {
                let mut next = state.clone();
                work.writes.iter().for_each(|&key| next[key] = Some(t));
                return self.completes(open & !(1 << t), done | 1 << t, &next);
            }
            let clashes = |other: &Work| other.writes.iter().any(|key| work.writes.contains(key));
            let mut running = all.iter().enumerate().filter(|(other, _)| open >> other & 1 == 1);
            !running.any(|(_, other)| !self.overlap || clashes(other))
                && work.reads.iter().all(|&(key, writer)| state[key] == Some(writer))
                && self.completes(open | 1 << t, done, state)
        })
    }
}

#[test]
fn verdicts_on_unique_writes_are_those_of_trying_every_order() {
    let mut counts = [0; 2];
    for seed in 0..CASES {
        let mut rng = Rng(seed);
        let keys = 3 + rng.below(5);
        let all = random(&mut rng, keys);
        let report = judge(&history(&all), &Limits::default());

        for (level, overlap) in [(Serializable, false), (SnapshotIsolation, true)] {
            let mut store = Store { all: &all, overlap, failed: BTreeSet::new() };
            let expected = store.completes(0, 0, &vec![None; keys]);
            assert_eq!(report.allows(level), Some(expected), "{seed} {level:?} {all:?}");
            counts[usize::from(expected)] += 1;
        }

        let mut state = vec![None; keys];
        for &transaction in report.order.iter().flatten() {
            let Work { reads, writes } = &all[transaction];
            assert!(reads.iter().all(|&(key, writer)| state[key] == Some(writer)), "{seed}");
            writes.iter().for_each(|&key| state[key] = Some(transaction));
        }
    }
    assert!(counts.iter().all(|&count| count > CASES / 4), "{counts:?}");
}
