//! The `expect` lines that goals are made of.

use interleave::scenario::{parse_full, run};

/// The failures of a run, or the first fault of its text.
fn failures(lines: &str) -> Vec<String> {
    match parse_full(&format!("interleave 1\n{lines}\n")) {
        Ok(scenario) => run::run_full(&scenario).expect("it starts").failures(),
        Err(faults) => vec![faults[0].to_string()],
    }
}

const NONE: [&str; 0] = [];
const RAFT: &str = "raft nodes=3\nat 1s load 20/s spacing=even patience=600s";

#[test]
fn end_follows_until() {
    let lines = format!("{RAFT}\nat 6s crash n1\nexpect at end n1 up\nexpect by end n1 down");
    assert_eq!(failures(&lines), ["line 5: expected at end n1 up; n1 was down"]);
    assert_eq!(failures(&format!("{RAFT}\nexpect from 8s to end load.answered > 100")), NONE);
    let late = failures(&format!("{RAFT}\nexpect from 8s to end n1 up\nuntil 5s"));
    assert!(late[0].contains("8s is after the end of the run"), "{late:?}");
}

#[test]
fn two_runs_have_one_end() {
    let lines = "beside raft\nsecond at 9s crash n1\nexpect at end load.arrived > 170";
    assert_eq!(failures(&format!("{RAFT}\n{lines}")), NONE);
}

/// Requests arrive from 1 s to 11 s. Those of 6 s to 10 s are overdue, and those before have answers.
#[test]
fn a_stalled_system_has_errors_although_its_users_wait() {
    let lines = "at 6s crash all\nexpect at end load.errors = 0\nexpect at end load.errors > 43%
        expect at end load.errors < 46%\nexpect at end load.answered < 57%
        expect at end load.recent.errors = 100%\nexpect at end load.refused = 0%\nuntil 11s";
    assert_eq!(failures(&format!("{RAFT}\n{lines}")), NONE);
}

#[test]
fn requests_on_their_way_are_no_errors() {
    let lines = "expect always load.errors = 0%\nexpect at end load.answered = 100%";
    assert_eq!(failures(&format!("{RAFT}\n{lines}")), NONE);
}

#[test]
fn a_latency_goal_fails_without_an_answer() {
    let found = failures(&format!("{RAFT}\nat 0s crash all\nexpect at end load.p95 < 1s"));
    assert_eq!(found, ["line 5: expected at end load.p95 < 1s; no request was answered"]);
}

#[test]
fn wrong_shares_and_percentiles_are_refused() {
    for (fact, message) in [
        ("load.open < 1%", "`open` is not a share of the requests"),
        ("load.errors < 101%", "a share cannot exceed 100%"),
        ("load.p101 < 1s", "`p101` is not known here"),
        ("load.p0 < 1s", "`p0` is not known here"),
    ] {
        let found = failures(&format!("{RAFT}\nexpect at end {fact}"));
        assert!(found[0].contains(message), "{found:?}");
    }
}
