//! Compares the verdicts with a search of every order, on thousands of small random histories.

use std::rc::Rc;

use super::{History, Status, Transaction, judge};
use crate::Limits;
use crate::rng::Rng;
use interleave_model::spec::Consistency::{Serializable, SnapshotIsolation, StrictSerializable};
use interleave_model::spec::{Access, Found, Predicate};

const KEYS: [&str; 3] = ["x", "y", "z"];
const CASES: u64 = 5_000;

/// What a transaction did, as the store knows it. Versions are numbered from 1 over all keys; 0 is
/// the initial version.
#[derive(Clone, Debug)]
enum Executed {
    Read(usize, u64),
    Write(usize, u64),
    /// The version seen of each key.
    Scan(Predicate, [u64; 3]),
}

/// A history as the store knows it, and the writer of each version with its key.
struct Recorded {
    did: Vec<Vec<Executed>>,
    status: Vec<Status>,
    /// The first and the last step of each transaction.
    span: Vec<(u64, u64)>,
    /// For each version its key and its writer.
    made: Vec<(usize, usize)>,
}

/// The value of a version: small numbers, so that predicates select some.
fn value(version: u64) -> Option<String> {
    (version > 0).then(|| version.to_string())
}

impl Recorded {
    /// Up to five transactions whose steps are in random order. Reads usually show a snapshot or
    /// the latest state, sometimes an old snapshot or any version.
    fn random(rng: &mut Rng, scans: bool) -> Recorded {
        let count = 2 + rng.below(4);
        let mut recorded = Recorded {
            did: vec![Vec::new(); count],
            status: Vec::new(),
            span: vec![(0, 0); count],
            made: Vec::new(),
        };
        let mut left: Vec<usize> = (0..count).map(|_| 1 + rng.below(4)).collect();
        let mut snapshots = vec![None; count];
        let careless = rng.below(4) == 0;
        let mut latest = [0; 3];
        let mut past = Vec::new();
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
            past.push(latest);
            let stale = rng.below(5) == 0;
            let snapshot = if stale { past[rng.below(past.len())] } else { latest };
            let snapshot: [u64; 3] = *snapshots[t].get_or_insert(snapshot);
            let key = rng.below(KEYS.len());
            let mut see = |key: usize| match rng.below(if careless { 8 } else { 24 }) {
                0 => {
                    let made = recorded.made.iter().enumerate();
                    let all = made.filter(|(_, (of, _))| *of == key).map(|(at, _)| at as u64 + 1);
                    let all: Vec<u64> = [0].into_iter().chain(all).collect();
                    all[rng.below(all.len())]
                }
                1..=7 => latest[key],
                _ => snapshot[key],
            };
            let seen = [see(0), see(1), see(2)];
            let did = match rng.below(if scans { 7 } else { 5 }) {
                0 | 1 => {
                    recorded.made.push((key, t));
                    latest[key] = recorded.made.len() as u64;
                    snapshots[t] = snapshots[t].map(|mut own| {
                        own[key] = latest[key];
                        own
                    });
                    Executed::Write(key, latest[key])
                }
                2..=4 => Executed::Read(key, seen[key]),
                5 => Executed::Scan(Predicate::All, seen),
                _ => Executed::Scan(Predicate::Multiple(2), seen),
            };
            recorded.did[t].push(did);
        }
        let status = |rng: &mut Rng| match rng.below(12) {
            0 => Status::Aborted,
            1 => Status::Unknown,
            _ => Status::Committed,
        };
        recorded.status = (0..count).map(|_| status(rng)).collect();
        recorded
    }

    /// The history for the checker: with version numbers, or with values alone.
    fn history(&self, numbers: bool) -> History {
        let mut history = History::new();
        let found = |version: u64| match numbers {
            true => Found::Version(version),
            false => Found::Value(value(version).map(Rc::from)),
        };
        for (t, did) in self.did.iter().enumerate() {
            let accesses = did.iter().map(|did| match did {
                Executed::Read(key, version) => {
                    Access::Read { key: KEYS[*key].into(), found: found(*version) }
                }
                Executed::Write(key, version) => Access::Write {
                    key: KEYS[*key].into(),
                    value: value(*version).map(Rc::from),
                    version: numbers.then_some(*version),
                },
                Executed::Scan(predicate, seen) => {
                    let rows = KEYS.iter().zip(seen);
                    let rows = rows.map(|(key, version)| ((*key).into(), found(*version)));
                    Access::Scan { predicate: predicate.clone(), rows: rows.collect() }
                }
            });
            let accesses: Vec<Access> = accesses.collect();
            history.add(Transaction {
                session: format!("c{t}").into(),
                began_at: 2 * self.span[t].0,
                ended_at: (self.status[t] != Status::Unknown).then_some(2 * self.span[t].1 + 1),
                status: self.status[t],
                calls: vec![t; accesses.len()],
                accesses,
                last_call: t,
            });
        }
        history
    }

    /// Whether a transaction that begins in that state would read what it has read.
    fn fits(&self, t: usize, state: [u64; 3], order: &[usize]) -> bool {
        let mut here = state;
        self.did[t].iter().all(|did| match did {
            Executed::Write(key, version) => {
                here[*key] = *version;
                true
            }
            Executed::Read(key, version) => here[*key] == *version,
            Executed::Scan(predicate, seen) => (0..KEYS.len()).all(|key| {
                let own = here[key] > 0 && self.made[here[key] as usize - 1].1 == t;
                self.same(predicate, (key, seen[key], here[key]), own, order)
            }),
        })
    }

    /// Whether a predicate cannot tell the version of a key that was seen from the current one:
    /// they are the same, or neither is selected and nothing between them was.
    fn same(
        &self,
        predicate: &Predicate,
        (key, seen, here): (usize, u64, u64),
        own: bool,
        order: &[usize],
    ) -> bool {
        let selects = |version: u64| predicate.selects(value(version).as_deref());
        if seen == here || own || selects(seen) || selects(here) {
            return seen == here;
        }
        let kept = |version: &u64| *version == 0 || self.kept(*version, key, order);
        let settled = (0..=seen).rev().find(kept).unwrap_or(0);
        !(settled.min(here)..=settled.max(here)).filter(kept).any(selects)
    }

    /// Whether a version belongs to that key and is the last that a committed transaction wrote.
    fn kept(&self, version: u64, key: usize, order: &[usize]) -> bool {
        let (of, writer) = self.made[version as usize - 1];
        let later = &self.made[version as usize..];
        of == key && order.contains(&writer) && !later.contains(&(key, writer))
    }

    /// Returns the state after a transaction, or `None` if versions have to stay in order and there
    /// is already a later one.
    fn after(
        &self,
        t: usize,
        mut state: [u64; 3],
        order: &[usize],
        ordered: bool,
    ) -> Option<[u64; 3]> {
        let before = state;
        for did in &self.did[t] {
            if let Executed::Write(key, version) = did {
                if ordered && before[*key] > *version && self.kept(*version, *key, order) {
                    return None;
                }
                state[*key] = *version;
            }
        }
        Some(state)
    }

    /// Tries every order of the committed transactions and of any that may have committed.
    fn any_order(&self, explains: &dyn Fn(&[usize]) -> bool) -> bool {
        fn extend(
            recorded: &Recorded,
            order: &mut Vec<usize>,
            explains: &dyn Fn(&[usize]) -> bool,
        ) -> bool {
            let status = recorded.status.iter().enumerate();
            let missing = status
                .clone()
                .any(|(t, status)| *status == Status::Committed && !order.contains(&t));
            if !missing && recorded.whole(order) && explains(order) {
                return true;
            }
            for (t, status) in status {
                if *status != Status::Aborted && !order.contains(&t) {
                    order.push(t);
                    if extend(recorded, order, explains) {
                        return true;
                    }
                    order.pop();
                }
            }
            false
        }
        extend(self, &mut Vec::new(), explains)
    }

    /// Whether the order contains every transaction of unknown outcome whose writes were read.
    fn whole(&self, order: &[usize]) -> bool {
        let there = |version: u64| {
            let writer = version.checked_sub(1).map(|at| self.made[at as usize].1);
            writer.is_none_or(|writer| {
                self.status[writer] != Status::Unknown || order.contains(&writer)
            })
        };
        order.iter().flat_map(|&t| &self.did[t]).all(|did| match did {
            Executed::Read(_, version) => there(*version),
            Executed::Write(..) => true,
            Executed::Scan(_, seen) => seen.iter().all(|version| there(*version)),
        })
    }

    fn serializable(&self, ordered: bool, timely: bool) -> bool {
        self.any_order(&|order| {
            let late = |at: usize| {
                let began = self.span[order[at]].0;
                let ended =
                    |t: usize| self.status[t] == Status::Committed && self.span[t].1 < began;
                order[at + 1..].iter().any(|&t| ended(t))
            };
            let mut state = [0; 3];
            order.iter().enumerate().all(|(at, &t)| {
                let fits = self.fits(t, state, order) && !(timely && late(at));
                let after = self.after(t, state, order, ordered);
                state = after.unwrap_or(state);
                fits && after.is_some()
            })
        })
    }

    /// Whether some order of commits, with an earlier state as the snapshot of each transaction,
    /// explains all reads. Between snapshot and commit, no other transaction may write the same
    /// keys.
    fn snapshots(&self) -> bool {
        self.any_order(&|order| {
            let mut states = vec![[0; 3]];
            order.iter().all(|&t| {
                let last = states[states.len() - 1];
                let wrote = |key: &usize| {
                    self.did[t].iter().any(|did| matches!(did, Executed::Write(of, _) if of == key))
                };
                let free = |state: &[u64; 3]| {
                    (0..KEYS.len()).filter(wrote).all(|key| state[key] == last[key])
                };
                let fits = states.iter().any(|state| free(state) && self.fits(t, *state, order));
                let after = self.after(t, last, order, true);
                states.push(after.unwrap_or(last));
                fits && after.is_some()
            })
        })
    }
}

#[test]
fn serializability_and_snapshot_isolation_agree_with_brute_force() {
    let mut counts = [0; 4];
    for seed in 0..CASES {
        let recorded = Recorded::random(&mut Rng(seed), seed % 2 == 0);
        let report = judge(&recorded.history(true), &Limits::default());
        let tried = [
            (StrictSerializable, recorded.serializable(true, true)),
            (Serializable, recorded.serializable(true, false)),
            (SnapshotIsolation, recorded.snapshots()),
        ];
        for (place, (level, tried)) in tried.into_iter().enumerate() {
            let found = report.allows(level);
            assert_eq!(found, Some(tried), "{seed} {level:?} {:?} {report:#?}", recorded.did);
            counts[place] += u64::from(tried);
        }
        counts[3] += 1;
    }
    // Each verdict is common enough for a meaningful test.
    assert!(counts.windows(2).all(|pair| pair[0] + 30 < pair[1]), "{counts:?}");
}

#[test]
fn without_the_order_of_versions_some_order_of_both_is_enough() {
    let mut counts = [0; 3];
    for seed in 0..CASES {
        let recorded = Recorded::random(&mut Rng(seed), false);
        let report = judge(&recorded.history(false), &Limits::default());
        let tried = [
            (StrictSerializable, recorded.serializable(false, true)),
            (Serializable, recorded.serializable(false, false)),
        ];
        for (place, (level, tried)) in tried.into_iter().enumerate() {
            let found = report.allows(level);
            assert_eq!(found, Some(tried), "{seed} {level:?} {:?} {report:#?}", recorded.did);
            counts[place] += u64::from(tried);
        }
        counts[2] += 1;
    }
    assert!(counts.windows(2).all(|pair| pair[0] + 30 < pair[1]), "{counts:?}");
}
