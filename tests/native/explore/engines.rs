//! The engines under every order of events.

use interleave::explore::schedules::{Bounds, Schedules};
use interleave::explore::{End, Limits, Search};
use interleave::protocols;
use interleave::scenario::run::run;
use interleave::scenario::{Scenario, parse};

/// A scenario of three servers with these flaws, and what its clients ask.
fn scenario(protocol: &str, flaw: &str, requests: &[&str]) -> Scenario {
    let clients = requests.iter().filter(|request| request.starts_with('c')).count();
    let mut text = format!("interleave 1\n{protocol} nodes=3 clients={clients}\nclock off\n");
    if !flaw.is_empty() {
        text += &format!("flaw {flaw}\n");
    }
    requests.iter().for_each(|request| text += &format!("{request}\n"));
    let parsed = parse(&text);
    parsed.scenario.unwrap_or_else(|| panic!("{text}{:?}", parsed.diagnostics))
}

/// Searches until something breaks. Returns how many steps that takes.
fn steps_to_break(protocol: &str, flaw: &str, requests: &[&str], bounds: Bounds) -> usize {
    let scenario = scenario(protocol, flaw, requests);
    let model = Schedules::new(&scenario, bounds).expect("a model");
    let mut search = Search::new(model, Limits::default());
    let End::Violated(state, property) = search.run() else {
        panic!("{protocol} with {flaw}: {:?} finds nothing", search.levels());
    };
    let info = protocols::find(protocol).expect("a protocol").info;
    let flaw = info.flaws.iter().find(|known| known.id == flaw).expect("a flaw");
    let broken = info.properties[property].id;
    assert!(flaw.caught_by.contains(&broken), "{}: {broken}", flaw.id);
    // The text parses, and its run violates the same property.
    let (actions, states) = search.path(state);
    let text = search.model().counterexample(&actions, &states).to_text();
    let replayed = parse(&text).scenario.unwrap_or_else(|| panic!("it does not read:\n{text}"));
    assert_eq!(replayed.setup.script.len(), actions.len());
    let report = run(&replayed).expect("it starts");
    assert!(report.passed() && text.contains(&format!("expect violated {broken}")), "{text}");
    println!(
        "{protocol} {}: {} steps, {} states\n{text}",
        flaw.id,
        actions.len(),
        search.distinct()
    );
    actions.len()
}

const PROPOSALS: [&str; 2] = ["c1 propose x", "c2 propose y"];
const WRITES: [&str; 2] = ["c1 put x 1", "c2 put x 2"];

#[test]
fn every_flaw_of_paxos_is_found() {
    let bounds = Bounds { timeouts: 1, ..Bounds::default() };
    for (flaw, steps) in [("promise_forgotten", 2), ("quorum_too_small", 2), ("ballot_reused", 5)] {
        assert_eq!(steps_to_break("paxos", flaw, &PROPOSALS, bounds), steps, "{flaw}");
    }
    let bounds = Bounds { timeouts: 0, crashes: 0, ..bounds };
    assert_eq!(steps_to_break("paxos", "accepted_value_ignored", &PROPOSALS, bounds), 9);
}

#[test]
fn flaws_of_raft_are_found() {
    let bounds = Bounds { timeouts: 2, ..Bounds::default() };
    assert_eq!(steps_to_break("raft", "quorum_too_small", &[], bounds), 2);
    assert_eq!(steps_to_break("raft", "vote_not_persisted", &[], bounds), 8);
    let bounds = Bounds { crashes: 0, ..bounds };
    assert_eq!(steps_to_break("raft", "vote_without_log_check", &[], bounds), 7);
}

#[test]
fn flaws_of_multi_paxos_are_found() {
    let bounds = Bounds { timeouts: 2, crashes: 0, ..Bounds::default() };
    assert_eq!(steps_to_break("multi_paxos", "quorum_too_small", &WRITES, bounds), 3);
    assert_eq!(steps_to_break("multi_paxos", "skip_phase_1", &WRITES, bounds), 7);
    assert_eq!(steps_to_break("multi_paxos", "accepted_value_ignored", &WRITES, bounds), 11);
    let bounds = Bounds { crashes: 1, ..bounds };
    assert_eq!(steps_to_break("multi_paxos", "promise_forgotten", &WRITES, bounds), 2);
}

#[test]
fn a_search_can_start_from_given_states() {
    // n1 and n3 have accepted something in slot 1, so it is chosen.
    let given = ["given n1 log 1.1", "given n3 log 1.1", "c1 put x 1"];
    let bounds = Bounds { timeouts: 1, crashes: 0, ..Bounds::default() };
    assert_eq!(steps_to_break("multi_paxos", "accepted_value_ignored", &given, bounds), 5);
}

#[test]
fn without_a_flaw_no_run_within_small_bounds_breaks_anything() {
    let [proposal, write] = [&PROPOSALS[..1], &WRITES[..1]];
    for (protocol, requests, timeouts, crashes) in
        [("paxos", proposal, 0, 0), ("raft", &[], 1, 1), ("multi_paxos", write, 1, 0)]
    {
        let bounds = Bounds { timeouts, crashes, ..Bounds::default() };
        let model = Schedules::new(&scenario(protocol, "", requests), bounds);
        let mut search = Search::new(model.expect("a model"), Limits::default());
        assert_eq!(search.run(), End::Exhausted, "{protocol}");
        assert!(search.distinct() > 1_000, "{protocol}: {}", search.distinct());
    }
}

#[test]
fn without_a_flaw_no_run_of_some_length_breaks_anything() {
    let limits = Limits { depth: 6, ..Limits::default() };
    for (protocol, requests) in [("paxos", PROPOSALS), ("raft", WRITES), ("multi_paxos", WRITES)] {
        let model = Schedules::new(&scenario(protocol, "", &requests), Bounds::default());
        let mut search = Search::new(model.expect("a model"), limits);
        assert_eq!(search.run(), End::Depth, "{protocol}");
        assert!(search.distinct() > 1_000, "{protocol}: {}", search.distinct());
    }
}

/// Returns the counterexample if a few steps lead to a state without recovery, or to a violation.
fn dead_end(lines: &str) -> Option<String> {
    let parsed = parse(&format!("interleave 1\nclock off\n{lines}\n"));
    let scenario = parsed.scenario.unwrap_or_else(|| panic!("{:?}", parsed.diagnostics));
    let model = Schedules::new(&scenario, Bounds::default()).expect("a model").with_progress();
    let mut search = Search::new(model, Limits { depth: 4, ..Limits::default() });
    let End::Violated(state, _) = search.run() else { return None };
    let (actions, states) = search.path(state);
    Some(search.model().counterexample(&actions, &states).to_text())
}

#[test]
fn a_state_without_recovery_is_a_counterexample() {
    // A client creates its node and crashes. The node stays, and all others wait behind it.
    let text = dead_end("coordination nodes=3\nflaw nodes_stay").expect("a dead end");
    assert!(text.contains("crash") && text.contains("expect not recovered"), "{text}");
    let replayed = parse(&text).scenario.expect("a scenario");
    assert!(run(&replayed).expect("it starts").passed(), "{text}");
}

#[test]
fn without_a_flaw_every_state_recovers() {
    for lines in [
        // This one recovers only when a session expires, so time has to pass.
        "coordination nodes=3",
        "raft nodes=3 clients=1\nc1 put x 1",
        "paxos nodes=3 clients=1\nc1 propose x",
        "multi_paxos nodes=3 clients=1\nc1 put x 1",
        "atomic_commit nodes=3 clients=1\nc1 transfer alice bob 30",
    ] {
        assert_eq!(dead_end(lines), None);
    }
}
