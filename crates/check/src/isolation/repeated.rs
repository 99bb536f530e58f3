//! Compares the verdicts with a search of every order, where values do not determine the writer or
//! the order of versions: several writes have the same value, and no read shows the last elements
//! of lists.

use std::rc::Rc;

use super::{History, Status, Transaction, judge};
use crate::Limits;
use crate::rng::Rng;
use interleave_model::spec::Consistency::{
    RepeatableRead, Serializable, SnapshotIsolation, StrictSerializable,
};
use interleave_model::spec::{Access, Found};

const CASES: u64 = 50_000;
/// Two registers and two lists.
const KEYS: [&str; 4] = ["x", "y", "l", "m"];
const LISTS: usize = 2;

/// What each key holds: a register one value or none, a list its elements.
type State = [Vec<u64>; 4];

#[derive(Clone, Debug)]
enum Executed {
    Read(usize, Vec<u64>),
    Write(usize, Vec<u64>),
    Append(usize, u64),
}

#[derive(Debug)]
struct Recorded {
    did: Vec<Vec<Executed>>,
    status: Vec<Status>,
    span: Vec<(u64, u64)>,
}

impl Executed {
    fn apply(&self, state: &mut State) {
        match self {
            Executed::Read(..) => {}
            Executed::Write(key, value) => state[*key].clone_from(value),
            Executed::Append(key, element) => state[*key].push(*element),
        }
    }

    fn written(&self) -> Option<usize> {
        match self {
            Executed::Read(..) => None,
            Executed::Write(key, _) | Executed::Append(key, _) => Some(*key),
        }
    }
}

impl Recorded {
    /// Up to five transactions whose steps are in random order. Usually, each sees a snapshot with
    /// its own writes, sometimes the current state or an old one.
    fn random(rng: &mut Rng) -> Recorded {
        let count = 2 + rng.below(4);
        let mut recorded = Recorded {
            did: vec![Vec::new(); count],
            status: Vec::new(),
            span: vec![(0, 0); count],
        };
        let mut left: Vec<usize> = (0..count).map(|_| 1 + rng.below(3)).collect();
        let mut snapshots: Vec<Option<State>> = vec![None; count];
        let mut past = vec![State::default()];
        let keys = [&[0, 1][..], &[2, 3], &[0, 2], &[0]][rng.below(4)];
        for now in 1.. {
            let open: Vec<usize> = (0..count).filter(|&t| left[t] > 0).collect();
            if open.is_empty() {
                break;
            }
            let t = open[rng.below(open.len())];
            left[t] -= 1;
            if recorded.did[t].is_empty() {
                recorded.span[t].0 = now;
            }
            recorded.span[t].1 = now;
            let mut latest = past[past.len() - 1].clone();
            let began = match rng.below(3) {
                0 => past[rng.below(past.len())].clone(),
                _ => latest.clone(),
            };
            let snapshot = snapshots[t].get_or_insert(began);
            let key = keys[rng.below(keys.len())];
            let did = match rng.below(5) {
                0 | 1 if key >= LISTS => Executed::Append(key, now),
                0 => Executed::Write(key, vec![1 + rng.below(2) as u64]),
                1 if rng.below(3) == 0 => Executed::Write(key, Vec::new()),
                1 => Executed::Write(key, vec![1]),
                _ => Executed::Read(
                    key,
                    match rng.below(12) {
                        0 => past[rng.below(past.len())][key].clone(),
                        1 => latest[key].clone(),
                        _ => snapshot[key].clone(),
                    },
                ),
            };
            did.apply(snapshot);
            did.apply(&mut latest);
            past.push(latest);
            recorded.did[t].push(did);
        }
        let status = |_| match rng.below(16) {
            0 => Status::Aborted,
            1 | 2 => Status::Unknown,
            _ => Status::Committed,
        };
        recorded.status = (0..count).map(status).collect();
        recorded
    }

    fn history(&self) -> History {
        let word = |value: &u64| Rc::<str>::from(value.to_string());
        let mut history = History::new();
        for (t, did) in self.did.iter().enumerate() {
            let known = self.status[t] == Status::Committed;
            let accesses = did.iter().map(|did| match did {
                Executed::Read(key, found) => Access::Read {
                    key: KEYS[*key].into(),
                    found: match *key >= LISTS {
                        _ if !known => Found::Unknown,
                        true => Found::List(found.iter().map(word).collect()),
                        false => Found::Value(found.first().map(word)),
                    },
                },
                Executed::Write(key, value) => Access::Write {
                    key: KEYS[*key].into(),
                    value: value.first().map(word),
                    version: None,
                },
                Executed::Append(key, element) => {
                    Access::Append { key: KEYS[*key].into(), element: word(element) }
                }
            });
            let accesses: Vec<Access> = accesses.collect();
            history.add(Transaction {
                session: format!("c{t}").into(),
                began_at: 2 * self.span[t].0,
                ended_at: known.then_some(2 * self.span[t].1 + 1),
                status: self.status[t],
                calls: vec![t; accesses.len()],
                accesses,
                last_call: t,
            });
        }
        history
    }

    /// Returns the state after a transaction, or `None` if its reads do not fit `state`.
    fn run(&self, t: usize, mut state: State) -> Option<State> {
        let known = self.status[t] == Status::Committed;
        for did in &self.did[t] {
            match did {
                Executed::Read(key, found) if known && state[*key] != *found => return None,
                _ => did.apply(&mut state),
            }
        }
        Some(state)
    }

    /// Whether some order of all committed transactions, and of some that may have committed,
    /// explains all reads. Each transaction runs on the last state or, with snapshots, on an
    /// earlier one after which no other transaction wrote the same keys.
    fn any_order(&self, timely: bool, snapshots: bool) -> bool {
        self.extend(timely, snapshots, &mut Vec::new(), &mut vec![State::default()])
    }

    fn extend(
        &self,
        timely: bool,
        snapshots: bool,
        order: &mut Vec<usize>,
        states: &mut Vec<State>,
    ) -> bool {
        let mut left: Vec<usize> = (0..self.did.len()).collect();
        left.retain(|t| self.status[*t] != Status::Aborted && !order.contains(t));
        let committed = |t: usize| self.status[t] == Status::Committed;
        if !left.iter().any(|&t| committed(t)) {
            return true;
        }
        for &t in &left {
            let before = |other: usize| committed(other) && self.span[other].1 < self.span[t].0;
            if timely && left.iter().any(|&other| before(other)) {
                continue;
            }
            let writes =
                |t: usize, key: usize| self.did[t].iter().any(|d| d.written() == Some(key));
            let clash =
                |other: &usize| (0..KEYS.len()).any(|key| writes(t, key) && writes(*other, key));
            let first = match snapshots {
                true => order.iter().rposition(clash).map_or(0, |place| place + 1),
                false => order.len(),
            };
            if !(first..=order.len()).any(|from| self.run(t, states[from].clone()).is_some()) {
                continue;
            }
            let mut next = states[order.len()].clone();
            self.did[t].iter().for_each(|did| did.apply(&mut next));
            order.push(t);
            states.push(next);
            if self.extend(timely, snapshots, order, states) {
                return true;
            }
            order.pop();
            states.pop();
        }
        false
    }
}

#[test]
fn no_verdict_is_false_where_values_are_written_several_times() {
    let mut counts = [0; 3];
    for seed in 0..CASES {
        let recorded = Recorded::random(&mut Rng(seed));
        let report = judge(&recorded.history(), &Limits::default());
        let tried = [
            (StrictSerializable, recorded.any_order(true, false)),
            (Serializable, recorded.any_order(false, false)),
            (SnapshotIsolation, recorded.any_order(false, true)),
        ];
        for (place, (level, tried)) in tried.into_iter().enumerate() {
            let found = report.allows(level);
            assert_eq!(found, Some(tried), "{seed} {level:?} {recorded:#?} {report:#?}");
            counts[place] += u64::from(tried);
        }
        // Without predicates, the two levels are the same.
        assert_eq!(report.allows(RepeatableRead), report.allows(Serializable), "{seed}");
    }
    assert!(counts.windows(2).all(|pair| pair[0] + 300 < pair[1]), "{counts:?}");
    assert!(counts[2] + 3_000 < CASES, "{counts:?}");
}
