//! Elections, replication and transactions.

use std::array::from_fn;
use std::collections::VecDeque;

use super::{Spec, permutations};

/// The ring election of Chang and Roberts (`ChangRoberts`) with three nodes: the smallest number wins, and any
/// nodes may start an election.
#[test]
fn ring_election() {
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
    enum Is {
        Candidate,
        Lost,
        Won,
    }
    /// Whether it has begun, whether it starts an election, what it is, and which numbers wait for it.
    type Node = (bool, bool, Is, [bool; 3]);
    let initial = (0..8u32).map(|starters| {
        from_fn(|node| match starters >> node & 1 {
            1 => (false, true, Is::Candidate, [false; 3]),
            _ => (false, false, Is::Lost, [false; 3]),
        })
    });
    let spec = Spec::new(initial.collect(), |nodes: &[Node; 3]| {
        let mut next = Vec::new();
        for here in 0..3 {
            let (begun, starts, is, waiting) = nodes[here];
            let behind = (here + 1) % 3;
            let mut nodes = *nodes;
            if !begun {
                nodes[here].0 = true;
                nodes[behind].3[here] |= starts;
                next.push(nodes);
                continue;
            }
            for number in (0..3).filter(|&number| waiting[number]) {
                let mut nodes = nodes;
                nodes[here].3[number] = false;
                if is == Is::Lost || number < here {
                    nodes[here].2 = Is::Lost;
                    nodes[behind].3[number] = true;
                } else if number == here {
                    nodes[here].2 = Is::Won;
                }
                next.push(nodes);
            }
        }
        next
    });
    assert_eq!(spec.count(), (137, 10));
}

/// The echo algorithm (`Echo`) on three nodes that all know each other; the first one starts.
#[test]
fn echo() {
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
    struct Node {
        step: u8,
        parent: Option<usize>,
        children: [bool; 3],
        received: u8,
        /// Messages that wait for it, by sender: whether it is asked, and whether it is acknowledged.
        asked: [bool; 3],
        acknowledged: [bool; 3],
    }
    let spec = Spec::new(vec![[Node::default(); 3]], |nodes| {
        let mut next = Vec::new();
        for here in 0..3 {
            let node = nodes[here];
            let mut nodes = *nodes;
            match node.step {
                0 => {
                    nodes[here].step = 1;
                    if here == 0 {
                        (1..3).for_each(|other| nodes[other].asked[0] = true);
                    }
                    next.push(nodes);
                }
                1 if node.received == 2 => {
                    nodes[here].step = 2;
                    next.push(nodes);
                }
                1 => {
                    nodes[here].received += 1;
                    for sender in (0..3).filter(|&sender| node.asked[sender]) {
                        let mut nodes = nodes;
                        nodes[here].asked[sender] = false;
                        if here != 0 && node.received == 0 {
                            nodes[here].parent = Some(sender);
                            let others = (0..3).filter(|&other| other != here && other != sender);
                            others.for_each(|other| nodes[other].asked[here] = true);
                        }
                        next.push(nodes);
                    }
                    for sender in (0..3).filter(|&sender| node.acknowledged[sender]) {
                        let mut nodes = nodes;
                        nodes[here].acknowledged[sender] = false;
                        nodes[here].children[sender] = true;
                        next.push(nodes);
                    }
                }
                2 => {
                    nodes[here].step = 3;
                    if let Some(parent) = node.parent {
                        nodes[parent].acknowledged[here] = true;
                    }
                    next.push(nodes);
                }
                _ => {}
            }
        }
        next
    });
    assert_eq!(spec.count(), (75, 16));
}

/// A counter of three replicas that gossip (`MCCRDT`). What all have in common may be subtracted, so that
/// there are finitely many states.
#[test]
fn replicated_counter() {
    let mut spec = Spec::new(vec![[[0u8; 3]; 3]], |counters| {
        let mut next = Vec::new();
        let mut add = |counters: [[u8; 3]; 3]| {
            let least = counters.iter().flatten().min().copied().unwrap_or(0);
            next.push(counters);
            next.push(counters.map(|counter| counter.map(|count| count - least)));
        };
        for from in 0..3 {
            let mut counted = *counters;
            counted[from][from] += 1;
            add(counted);
            for to in 0..3 {
                let mut told = *counters;
                told[to] = from_fn(|node| counters[from][node].max(counters[to][node]));
                add(told);
            }
        }
        next
    });
    spec.is_within = |counters| (0..3).all(|node| counters[node][node] <= 3);
    assert_eq!(spec.count().0, 25_000);
}

/// A log that three nodes execute (`MCReplicatedLog`), with two transactions. What all have executed may be
/// removed.
#[test]
fn replicated_log() {
    type State = (VecDeque<bool>, [usize; 3]);
    let mut spec = Spec::new(vec![(VecDeque::new(), [0; 3])], |(log, executed): &State| {
        let mut next: Vec<State> = Vec::new();
        for node in 0..3 {
            let mut executed = *executed;
            executed[node] += 1;
            let logs = match executed[node] <= log.len() {
                true => vec![log.clone()],
                false => [false, true].map(|tx| log.iter().copied().chain([tx]).collect()).into(),
            };
            for log in logs {
                let least = executed.iter().min().copied().unwrap_or(0);
                next.push((log.iter().skip(least).copied().collect(), executed.map(|n| n - least)));
                next.push((log, executed));
            }
        }
        next
    });
    spec.is_within = |(log, _)| log.len() < 5;
    assert_eq!(spec.count().0, 1_363);
}

/// A store with snapshot isolation (`KVsnap`): two keys, and three transactions that are alike.
#[test]
fn snapshot_isolation() {
    /// For each key, the transaction that wrote it last.
    type Store = [Option<usize>; 2];
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
    struct Transaction {
        step: u8,
        open: bool,
        snapshot: Store,
        reads: [bool; 2],
        writes: [bool; 2],
        missed: [bool; 2],
        /// What it has read and written, as far as it is recorded.
        saw: [Option<Option<usize>>; 2],
        committed: [bool; 2],
    }
    type State = (Store, [Transaction; 3]);
    let sets = [[false, true], [true, false], [true, true]];
    let start: State = ([None; 2], [Transaction::default(); 3]);
    let mut spec = Spec::new(vec![start], move |&(store, transactions)| {
        let mut next: Vec<State> = Vec::new();
        for this in 0..3 {
            let (mut store, mut transactions) = (store, transactions);
            let mut here = transactions[this];
            here.step += 1;
            match transactions[this].step {
                0 => {
                    (here.open, here.snapshot) = (true, store);
                    for (reads, writes) in
                        sets.iter().flat_map(|r| sets.iter().map(move |w| (*r, *w)))
                    {
                        transactions[this] = Transaction { reads, writes, ..here };
                        next.push((store, transactions));
                    }
                    continue;
                }
                1 => here.saw = from_fn(|key| here.reads[key].then_some(here.snapshot[key])),
                2 => {
                    let written =
                        |key| if here.writes[key] { Some(this) } else { here.snapshot[key] };
                    here.snapshot = from_fn(written);
                }
                3 if (0..2).all(|key| !(here.missed[key] && here.writes[key])) => {
                    here.open = false;
                    here.committed = here.writes;
                    for key in (0..2).filter(|&key| here.writes[key]) {
                        store[key] = here.snapshot[key];
                        let others = transactions.iter_mut().enumerate();
                        let open = others.filter(|(other, tx)| *other != this && tx.open);
                        open.for_each(|(_, tx)| tx.missed[key] = true);
                    }
                }
                3 => {}
                _ => continue,
            }
            transactions[this] = here;
            next.push((store, transactions));
        }
        next
    });
    spec.canonical = |(store, transactions)| {
        let permuted = permutations::<3>().into_iter().map(|order| {
            // The progress of a transaction.
            let renamed =
                |who: Option<usize>| who.and_then(|who| order.iter().position(|&w| w == who));
            let transactions = order.map(|this| Transaction {
                snapshot: transactions[this].snapshot.map(renamed),
                saw: transactions[this].saw.map(|saw| saw.map(renamed)),
                ..transactions[this]
            });
            (store.map(renamed), transactions)
        });
        permuted.min().expect("there is an order")
    };
    assert_eq!(spec.count(), (32_293, 13));
}
