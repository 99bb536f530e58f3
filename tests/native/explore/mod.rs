//! Exhaustive search: small models whose number of reachable states others have published, and the engines.
//!
//! The counts are those of the manifest of <https://github.com/tlaplus/Examples> (found with TLC) and of the
//! tests of <https://github.com/stateright/stateright> 0.31. Depth is the number of levels, the initial
//! states being the first. How many states are *generated* depends on the tool, so that is compared only where
//! an action means one transition in both. `benches/explore` has the models with more than 300,000 states.

mod claims;
mod commitment;
mod consensus;
mod counterexamples;
mod engines;
mod laws;
mod others;
mod registers;
mod spec;

use interleave::explore::{End, Limits, Search};

use spec::{Spec, permutations};

#[test]
fn levels_are_those_of_a_plain_search_with_a_set() {
    let levels = |spec: Spec<commitment::TwoPhase<4>>| {
        let mut search = Search::new(spec, Limits::default());
        search.run();
        search.levels()
    };
    let expected = commitment::two_phase::<4>().levels();
    assert!(expected.len() > 10);
    assert_eq!(levels(commitment::two_phase::<4>()), expected);
}

#[test]
fn how_states_are_divided_among_processors_changes_nothing() {
    let mut whole = Search::new(commitment::two_phase::<4>(), Limits::default());
    whole.run();
    let mut parts = Search::new(commitment::two_phase::<4>(), Limits::default());
    while parts.end().is_none() {
        let ranges = parts.ranges(7, 3);
        let expansions: Vec<_> = ranges.into_iter().map(|range| parts.expand(range)).collect();
        expansions.into_iter().for_each(|expansion| parts.absorb(expansion));
    }
    assert_eq!(parts.levels(), whole.levels());
    assert_eq!(parts.generated(), whole.generated());
    let last = whole.distinct() - 1;
    assert_eq!(parts.path(last), whole.path(last));
}

#[test]
fn limits_end_a_search_and_it_says_which() {
    let limits = |depth, states| Limits { depth, states, ..Limits::default() };
    let mut search = Search::new(commitment::two_phase::<3>(), limits(4, 1_000));
    assert_eq!(search.run(), End::Depth);
    assert_eq!(search.levels().len(), 5, "four steps lead to the fifth level");
    let mut search = Search::new(commitment::two_phase::<5>(), limits(100, 1_000));
    assert_eq!(search.run(), End::States);
    assert!(search.distinct() >= 1_000);
}

/// Two processes that take two locks, each in its own order, and release them. A state contains the progress
/// of each process and the holder of each lock.
fn locks(orders: [[usize; 2]; 2]) -> Spec<([usize; 2], [Option<usize>; 2])> {
    let mut spec = Spec::new(vec![([0; 2], [None; 2])], move |(steps, holders)| {
        let mut next = Vec::new();
        for process in 0..2 {
            let (mut steps, mut holders) = (*steps, *holders);
            match orders[process].get(steps[process]) {
                Some(&lock) if holders[lock].is_none() => holders[lock] = Some(process),
                None if steps[process] == 2 => {
                    holders = holders.map(|holder| holder.filter(|&other| other != process));
                }
                _ => continue,
            }
            steps[process] += 1;
            next.push((steps, holders));
        }
        next
    });
    spec.is_done = |(steps, _)| *steps == [3; 2];
    spec
}

#[test]
fn a_deadlock_is_a_state_from_which_the_goal_cannot_be_reached() {
    let stuck = |orders| {
        let limits = Limits { progress: true, ..Limits::default() };
        let mut search = Search::new(locks(orders), limits);
        assert_eq!(search.run(), End::Exhausted);
        search.stuck().map(|state| search.path(state).0)
    };
    assert_eq!(stuck([[0, 1], [0, 1]]), None);
    let path = stuck([[0, 1], [1, 0]]).expect("a deadlock");
    assert_eq!(path.last(), Some(&([1, 1], [Some(0), Some(1)])));
    assert_eq!(path.len(), 2);
}
