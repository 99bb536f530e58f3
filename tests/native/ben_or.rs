//! Ben-Or's protocol against its theorem, and the scheduler against a search that shares no code
//! with it.

use std::collections::BTreeSet;

use interleave::scenario::parse;
use interleave::sim::session::{Session, Watch};
use interleave::view::{MILLISECOND, NodeId, Time, Value};

/// A round through the scheduler has four hops of at most 20 ms.
const ROUND: Time = 80 * MILLISECOND;

/// Starts `processes` processes. Bit i of `inputs` is the input of process i.
fn start(processes: u32, inputs: u32, settings: &str, seed: u64) -> Box<dyn Session> {
    let nodes = processes + u32::from(settings.contains("scheduler"));
    let given = (0..processes).map(|it| format!("given n{} input {}\n", it + 1, inputs >> it & 1));
    let text = format!(
        "interleave 1\nben_or nodes={nodes} {settings}\nseed {seed}\n{}",
        String::from_iter(given)
    );
    parse(&text).scenario.expect("a scenario").start(Watch::PROPERTIES).expect("it starts")
}

/// A field of each process.
fn numbers(session: &dyn Session, processes: u32, name: &str) -> Vec<Option<i64>> {
    let number = |node| match session.node(NodeId(node)).view.field(name)?.value {
        Value::Int(number) => Some(number),
        _ => None,
    };
    (0..processes).map(number).collect()
}

/// Ben-Or 1983, second-hand: if all start with the same value, they decide it in one round.
/// Only an excerpt was available. It has the protocol, from whose steps 2 and 3 this follows, but
/// its theorem is cut off.
#[test]
fn equal_inputs_are_decided_in_the_first_round() {
    for processes in 3..=7 {
        for value in [0, 1] {
            for settings in ["fallback=coin", "fallback=zero scheduler=search"] {
                let mut session = start(processes, value * ((1 << processes) - 1), settings, 1);
                session.run_to(2 * ROUND, u64::MAX);
                let all = |value| vec![Some(value); processes as usize];
                assert_eq!(numbers(&*session, processes, "decision"), all(value.into()));
                assert_eq!(numbers(&*session, processes, "round"), all(1));
            }
        }
    }
}

/// Every combination of one option for each process.
fn combinations(options: impl Iterator<Item = BTreeSet<u32>>) -> Vec<u32> {
    options.enumerate().fold(vec![0], |masks, (process, options)| {
        masks.iter().flat_map(|mask| options.iter().map(move |bit| mask | bit << process)).collect()
    })
}

/// The estimates to which some schedule leads in one round without a decision. Sets of processes
/// are bit masks.
fn undecided_successors(
    processes: u32,
    fallback: &str,
    (round, estimates): (u32, u32),
) -> Vec<u32> {
    let faults = (processes - 1) / 2;
    let quorums = || (0..1_u32 << processes).filter(|set| set.count_ones() == processes - faults);
    let value = u32::from(2 * estimates.count_ones() > processes);
    let holders = if value == 1 { estimates } else { !estimates };
    let proposes = quorums().map(|heard| u32::from(2 * (heard & holders).count_ones() > processes));

    let proposers = combinations(std::iter::repeat_n(proposes.collect(), processes as usize));
    let ends = proposers.into_iter().flat_map(|proposers| {
        combinations((0..processes).map(|process| {
            let counts = quorums().map(|heard| (heard & proposers).count_ones());
            let next = counts.filter(|count| *count <= faults).map(|count| match fallback {
                _ if count > 0 => value,
                "keep" => estimates >> process & 1,
                "alternate" => u32::from(round == 0),
                _ => 0,
            });
            next.collect()
        }))
    });
    ends.collect()
}

/// The inputs from which some schedule never decides: a greatest fixed point over all estimates, and
/// over the round modulo 2.
fn endless_inputs(processes: u32, fallback: &str) -> BTreeSet<u32> {
    let all = (0..2).flat_map(|round| (0..1 << processes).map(move |estimates| (round, estimates)));
    let mut alive: BTreeSet<(u32, u32)> = all.collect();
    loop {
        let before = alive.clone();
        alive.retain(|&position| {
            let mut next = undecided_successors(processes, fallback, position).into_iter();
            next.any(|estimates| before.contains(&(1 - position.0, estimates)))
        });
        if alive == before {
            return alive.into_iter().filter(|(round, _)| *round == 1).map(|(_, it)| it).collect();
        }
    }
}

#[test]
fn the_scheduler_prevents_a_decision_exactly_where_any_schedule_can() {
    for fallback in ["keep", "zero", "alternate"] {
        for processes in 3..=5 {
            let endless = endless_inputs(processes, fallback);
            // FLP, Lemma 2 and the theorem: there are such inputs.
            assert!(!endless.is_empty(), "{processes} processes, {fallback}");
            for inputs in 0..1 << processes {
                let settings = format!("fallback={fallback} scheduler=search");
                let mut session = start(processes, inputs, &settings, inputs.into());
                session.run_to(25 * ROUND, u64::MAX);
                let decided = numbers(&*session, processes, "decision").iter().flatten().count();
                let expected = if endless.contains(&inputs) { 0 } else { processes as usize };
                assert_eq!(decided, expected, "{processes} processes, {fallback}, {inputs:b}");
            }
        }
    }
}

#[test]
fn the_scheduler_defeats_every_fixed_fallback_from_the_default_inputs() {
    for fallback in ["keep", "zero", "alternate"] {
        for nodes in 3..=8 {
            let text =
                format!("interleave 1\nben_or nodes={nodes} fallback={fallback} scheduler=search");
            let scenario = parse(&text).scenario.expect("a scenario");
            let mut session = scenario.start(Watch::PROPERTIES).expect("it starts");
            session.run_to(25 * ROUND, u64::MAX);
            let is_undecided =
                numbers(&*session, nodes - 1, "decision").iter().all(Option::is_none);
            // Two processes leave the scheduler no choice, and a warning says so.
            assert_eq!(scenario.warnings().len(), usize::from(nodes == 3), "{text}");
            assert!(is_undecided || nodes == 3, "{text}");
        }
    }
}

#[test]
fn every_message_arrives_during_a_thousand_undecided_rounds() {
    for (processes, inputs, fallback) in
        [(3, 0b011, "zero"), (5, 0b00111, "alternate"), (3, 0b001, "keep")]
    {
        let mut session =
            start(processes, inputs, &format!("fallback={fallback} scheduler=search"), 1);
        for checkpoint in 1..=100 {
            session.run_to(checkpoint * 10 * ROUND, u64::MAX);
            assert!(numbers(&*session, processes, "decision").iter().all(Option::is_none));
            let rounds = numbers(&*session, processes, "round").into_iter().flatten();
            let received = numbers(&*session, processes, "received").into_iter().flatten();
            for (round, received) in rounds.zip(received) {
                assert!(round > 10 * checkpoint as i64);
                // A report and a proposal of every process, for every round that is over.
                assert!(received >= 2 * i64::from(processes) * (round - 1), "round {round}");
            }
        }
    }
}

/// The best that a scheduler can do against three processes leaves them equal estimates with a
/// probability of 1/4 in each round. They decide one round later: in round 5 on average.
#[test]
fn coins_decide_against_the_same_scheduler() {
    const RUNS: i64 = 400;
    let mut rounds = 0;
    for seed in 0..RUNS as u64 {
        let mut session = start(3, 0b011, "fallback=coin scheduler=search", seed);
        session.run_to(100 * ROUND, u64::MAX);
        let decisions = numbers(&*session, 3, "decision");
        assert!(decisions[0].is_some() && decisions.iter().all(|it| *it == decisions[0]), "{seed}");
        rounds += numbers(&*session, 3, "round").into_iter().flatten().min().expect("a round");
    }
    // The standard error of the mean is 0.17.
    assert!((45..=55).contains(&(10 * rounds / RUNS)), "{rounds} rounds in {RUNS} runs");
}

#[test]
fn only_processes_take_inputs_and_only_bits() {
    for (line, error) in [("n1 input 2", "expected `input 0`"), ("n4 input 1", "the scheduler")] {
        let parsed = parse(&format!("interleave 1\nben_or scheduler=search\ngiven {line}\n"));
        assert!(parsed.diagnostics[0].to_string().contains(error), "{line}");
    }
}
