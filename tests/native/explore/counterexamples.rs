//! What the page does to find a counterexample.

use std::cell::Cell;

use interleave::check::turns::finish;
use interleave::explore::counterexample::{Counterexample, Plan, Tried, find};
use interleave::explore::schedules::Bounds;
use interleave::scenario::run::run;
use interleave::scenario::{Scenario, parse};

const SEARCH: Plan =
    Plan { states: 40_000, bounds: Bounds { timeouts: 2, ..BOUNDS }, servers: 3, runs: 0 };
const BOUNDS: Bounds = Bounds { timeouts: 3, retries: 0, crashes: 1, losses: 0, duplicates: 0 };
const RANDOM: Plan = Plan { states: 0, runs: 3_000, ..SEARCH };

fn scenario(text: &str) -> Scenario {
    let parsed = parse(&format!("interleave 1\n{text}"));
    parsed.scenario.unwrap_or_else(|| panic!("{:?}", parsed.diagnostics))
}

fn look(text: &str, plan: Plan) -> (Option<Counterexample>, Tried) {
    let tried = Cell::default();
    let found = finish(find(&scenario(text), plan, &tried)).expect("it can be tried");
    (found, tried.get())
}

/// Checks that the text parses, violates the expected property, and has fitting captions.
fn check(found: &Counterexample, broken: &str) -> Scenario {
    let text = &found.text;
    let opened = parse(text).scenario.unwrap_or_else(|| panic!("it does not read:\n{text}"));
    let report = run(&opened).expect("it starts");
    assert!(report.passed() && text.contains(&format!("expect violated {broken}")), "{text}");
    let says = &opened.says;
    assert!(says.len() > 2 && says.is_sorted_by_key(|say| say.at), "{text}");
    assert_eq!(says.last().map(|say| &say.text), Some(&found.statement));
    opened
}

#[test]
fn the_search_uses_fewer_servers_and_finds_the_shortest_run() {
    let (found, tried) = look("raft nodes=5 clients=0\nflaw vote_not_persisted", SEARCH);
    let opened = check(&found.expect("a counterexample"), "election_safety");
    assert_eq!((opened.setup.params.servers, opened.setup.script.len()), (3, 8));
    assert_eq!((tried.depth, tried.runs), (7, 0));
}

#[test]
fn random_faults_keep_the_cluster_and_its_flaws() {
    let text = "raft nodes=3 clients=1 election=150ms..300ms\nflaw quorum_too_small";
    let (found, tried) = look(text, RANDOM);
    let opened = check(&found.expect("a counterexample"), "election_safety");
    assert_eq!(opened.setup.params.flaws, scenario(text).setup.params.flaws);
    assert!(tried.runs > 0 && tried.states == 0);
}

#[test]
fn nothing_is_found_where_no_rule_is_left_out() {
    let plan = Plan { runs: 20, bounds: Bounds { timeouts: 1, crashes: 0, ..BOUNDS }, ..SEARCH };
    let (found, tried) = look("raft nodes=3 clients=0", plan);
    assert!(found.is_none() && tried.exhausted && tried.runs == 20, "{tried:?}");
}

#[test]
fn a_design_keeps_its_parts_its_network_and_its_goal() {
    let parts = "service App replicas=2 workers=7\ndatabase Orders replicas=1 lag=500ms\n\
        service Unused\ncall Users > App\ncall App > Orders does=write\n";
    let text = |parts: &str| {
        format!(
            "design\nnetwork delay=1ms\n{parts}at 0s load 10/s\n\
             expect always acknowledged_kept\nuntil 8s\n"
        )
    };
    let plan = Plan { states: 0, bounds: Bounds::default(), servers: 3, runs: 200 };
    let found = look(&text(parts), plan).0.expect("failover loses a write");
    check(&found, "acknowledged_kept");
    for kept in [parts, "network delay=1ms\n", "load 10/s\n"] {
        assert!(found.text.contains(kept), "{}", found.text);
    }
    assert_eq!(look(&text(&parts.replace("lag=500ms", "sync=on")), plan).0, None);
}
