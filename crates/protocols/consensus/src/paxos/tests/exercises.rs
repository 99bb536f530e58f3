//! Given states against all that Paxos can reach, and the refusals of lines and commands.

use std::collections::BTreeSet;

use super::lab::*;
use crate::paxos::*;
use interleave_sim::info::ParamValue;
use interleave_sim::testing::params;

/// The promised ballot, the accepted ballot and its value.
type Acceptor = (u32, u32, char);

/// Every state after some ballots, up to the order of the acceptors. An acceptor takes part in ballots
/// in rising order, so they can run one after the other.
fn reachable(count: usize, quorum: u32, ballots: u32) -> BTreeSet<Vec<Acceptor>> {
    let members = |set: u32| (0..count).filter(move |node| set >> node & 1 == 1);
    let mut states = BTreeSet::from([vec![(0, 0, 'x'); count]]);
    for ballot in 1..=ballots {
        for old in states.clone() {
            for promisers in 0..1_u32 << count {
                let mut outcomes = BTreeSet::from([(0, 'x')]);
                let subsets = (0..=promisers).filter(|set| set & !promisers == 0);
                for heard in subsets.filter(|set| set.count_ones() == quorum) {
                    let (at, reported) =
                        members(heard).map(|it| (old[it].1, old[it].2)).max().unwrap();
                    for value in ['x', 'y'].into_iter().filter(|it| at == 0 || *it == reported) {
                        outcomes.extend((0..1 << count).map(|voters| (voters, value)));
                    }
                }
                for (voters, value) in outcomes {
                    let mut new = old.clone();
                    members(promisers).for_each(|node| new[node].0 = ballot);
                    members(voters).for_each(|node| new[node] = (ballot, ballot, value));
                    new.sort_unstable();
                    states.insert(new);
                }
            }
        }
    }
    states
}

#[test]
fn a_given_state_is_refused_exactly_if_no_run_reaches_it() {
    let mut rng = Rng::new(1);
    for (count, quorum, ballots) in [(3, 2, 5), (3, 3, 4), (3, 1, 3), (4, 3, 4)] {
        let reachable = reachable(count, quorum, ballots);
        let mut acceptor = || {
            let promised = rng.between(0, ballots.into());
            let accepted = rng.between(0, promised) as u32;
            (promised as u32, accepted, if accepted > 0 && rng.chance(500_000) { 'y' } else { 'x' })
        };
        let random = (0..8_000).map(|_| (0..count).map(|_| acceptor()).collect());
        for mut state in reachable.iter().cloned().chain(random) {
            let mut lines = String::new();
            for (node, (promised, accepted, value)) in (1..).zip(&state) {
                lines += &format!("n{node} promised {promised},");
                if *accepted > 0 {
                    lines += &format!("n{node} accepted {accepted} {value},");
                }
            }
            let size = [("phase1_quorum", ParamValue::Count(quorum.into()))];
            let refusal = start(&setup(params::<Paxos>(count as u32, &size, &[]), &lines)).err();
            state.sort_unstable();
            assert_eq!(refusal.is_none(), reachable.contains(&state), "{lines} {refusal:?}");
        }
    }
}

fn three(lines: &str, flaws: &[&str]) -> Result<(Paxos, Vec<State>), String> {
    start(&setup(params::<Paxos>(3, &[], flaws), lines))
}

#[test]
fn an_impossible_line_gets_its_reason_in_any_order_unless_a_flaw_allows_it() {
    for (lines, reason, flaw) in [
        ("n1 accepted 2 x,n2 accepted 2 y", "two values", "ballot_reused"),
        ("n1 accepted 2 x,n1 promised 1", "at least 2", "promise_not_raised"),
        ("n1 accepted 2.1 x,n2 accepted 2.1 x,n3 accepted 9.3 y", "adopt", "accepted_forgotten"),
        ("n1 accepted 2 x,n2 promised 1,n3 promised none", "needs 2", "quorum_too_small"),
        ("n1 promised 2,n1 roles learner", "no acceptor", ""),
        ("n1 roles none,n2 roles proposer,n3 roles learner", "at least one", ""),
        ("n1 promised 2,n1 promised 3", "more than one", ""),
        ("n1 promised 1000001", "a ballot is", ""),
        ("n1 accepted 1 any", "a value is", ""),
        ("n1 roles leader", "expected", ""),
    ] {
        for lines in [lines, &lines.rsplit(',').collect::<Vec<_>>().join(",")] {
            assert!(three(lines, &[]).expect_err(lines).contains(reason), "{lines}");
            assert!(flaw.is_empty() || three(lines, &[flaw]).is_ok(), "{lines}");
        }
    }
}

#[test]
fn a_command_that_could_give_a_ballot_two_values_is_refused() {
    let (paxos, mut states) = three("n3 accepted 3 x", &[]).expect("possible");
    propose(&paxos, &mut states[0], "5", "x");
    states[0] = paxos.on_crash(&states[0], N1);
    receive(&paxos, &mut states[1], N1, Msg::Prepare(Ballot::plain(5)));
    for (node, ballot, reason) in [
        (N1, "5", "higher than all"),
        (N2, "5", "another proposer"),
        (N2, "6.1", "another proposer"),
        (N2, "3", "already has a value"),
        (N3, "7", "no proposer"),
    ] {
        let seen = propose(&paxos, &mut states[node.index()], ballot, "y");
        assert!(seen.sent.is_empty() && seen.text("command_refused").contains(reason), "{reason}");
    }
}

#[test]
fn retries_of_plain_ballots_are_plain_and_differ_between_proposers() {
    let (paxos, mut states) = three("", &[]).expect("possible");
    for (state, expected) in states.iter_mut().zip(["5", "6"]) {
        propose(&paxos, state, "4", "x");
        fire(&paxos, state, Timer::Retry);
        assert_eq!(state.ballot.to_string(), expected);
    }
}
