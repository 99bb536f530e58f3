//! The outcomes of `check` and `explore` for the built-in systems.

use std::collections::BTreeSet;

use interleave::fuzz;
use interleave::protocols::CATALOG;
use interleave::scenario::library;
use interleave::sim::full_verdict::FullVerdict;
use interleave::sim::session::Watch;

use super::{FAILS, HOLDS, UNDECIDED, case, expect, scenario};

#[test]
fn an_expected_property_fails_when_it_is_violated_without_a_promise() {
    let text = case("expect-always-not-promised.scenario");
    expect("check -", &text, FAILS, "expected always acknowledged_kept; it broke at step");
    expect("check -", &text.replace("expect always", "expect violated"), HOLDS, "passed");
    expect("check -", &text.replace("expect always acknowledged_kept", ""), HOLDS, "not promised");
}

#[test]
fn an_expected_property_without_a_promise_does_not_pass_by_luck() {
    let lucky = |acks| {
        format!("in_sync_replicas acks={acks}; at 50ms n1 send x; expect always acknowledged_kept")
    };
    expect("check -", &scenario(&lucky("1"), ""), UNDECIDED, "it is not promised, because");
    expect("check -", &scenario(&lucky("all"), ""), HOLDS, "passed");

    let design = case("read-your-writes-by-luck.scenario").replace("until 20s", "until 1s");
    expect("check -", &design, UNDECIDED, "replicas lag behind their primary");
    let design = design.replace("reads=replicas", "reads=primary");
    expect("check -", &design, HOLDS, "passed");
    let failover = design.replace("until 1s", "at 1s load 0/s\nat 2s crash Db-1\nuntil 60s");
    expect("check -", &failover, UNDECIDED, "failover has left behind");
}

#[test]
fn a_failover_that_loses_no_acknowledged_write_is_luck() {
    let text = case("async-call-promises-no-write.scenario");
    expect(
        "check -",
        &text,
        UNDECIDED,
        "no violation, but failover can promote a replica that lags",
    );
}

/// Otherwise `expect always` would be undecided where it should fail.
#[test]
fn engines_go_on_checking_the_properties_that_they_do_not_promise() {
    // These speak of a mechanism that the settings have left out, so nothing can break them.
    let without_meaning = [
        "caching ttl_respected",
        "chord no_peer_skipped",
        "design messages_kept",
        "design nothing_expired",
        "election answer_respected",
        "election answer_takes_over",
        "election highest_wins",
        "microservices bulkheads_hold",
        "overload failing_server_spared",
        "overload rate_bounded",
        "reliable_link acknowledged_delivered",
    ];
    let (mut waived, mut breached) = (BTreeSet::new(), BTreeSet::new());
    let fuzzed = CATALOG.iter().flat_map(|entry| {
        (0..150).map(|seed| fuzz::scenario_with(entry, seed, fuzz::params(entry, seed)))
    });
    let stale_read = library::find("raft-stale-read").expect("an entry").scenario().expect("valid");
    for scenario in fuzzed.chain([stale_read]) {
        let mut run = scenario.start(Watch::PROPERTIES).expect("it starts");
        let name = |it: FullVerdict| format!("{} {}", scenario.entry.info.id, it.property.id);
        let ids =
            Vec::from_iter(run.full_verdicts().into_iter().filter(|it| !it.is_promised).map(name));
        if ids.iter().any(|id| !breached.contains(id)) {
            run.run_to(scenario.until, u64::MAX);
            breached.extend(
                run.full_verdicts()
                    .into_iter()
                    .filter(|it| !it.is_promised && it.failure().is_some())
                    .map(name),
            );
        }
        waived.extend(ids);
    }
    assert_eq!(Vec::from_iter(waived.difference(&breached)), without_meaning);
}

#[test]
fn a_line_that_rules_out_a_misspelt_value_is_undecided() {
    let with =
        |line| scenario(&format!("raft clients=1; at 1s c1 put x a-b; until 2s; {line}"), "");
    for (line, found) in [
        ("expect never c1 answer 1 = OK", "`ok`"),
        ("expect never n1 key x = a_b", "`a-b`"),
        ("expect never n1 key x = aB", "`a-b`"),
        ("expect never n1 key X = a-b", "`x`"),
        ("expect never n1.voted_for = None", "`none`"),
        ("expect at 0s n1.voted_for != None", "`none`"),
    ] {
        expect("check -", &with(line), UNDECIDED, found);
    }
    expect("check -", &with("expect never c1 answer 1 = ok"), FAILS, "it was true");
    expect("check -", &with("expect never n1 key x = a-c"), HOLDS, "passed");

    let sql = "sql database=postgres level=read_committed; clock off; \
        setup> CREATE TABLE t (id INT PRIMARY KEY, n INT); setup> INSERT INTO t VALUES (1, 1); \
        A> BEGIN; A> SELECT n FROM t WHERE id = 1; B> UPDATE t SET n = 2 WHERE id = 1; \
        A> UPDATE t SET n = 3 WHERE id = 1; A> COMMIT; expect never answer outcome = lost_update";
    expect("check -", &scenario(sql, ""), UNDECIDED, "the run has `lost update`");
}

#[test]
fn no_property_holds_from_a_state_that_cannot_be_reached() {
    let lines = "raft nodes=3 clients=0; given n1 log 1 2; given n2 log 1 3; given n3 log 1 3; \
        given n2 role leader; until 10ms; expect always leader_completeness";
    expect("check -", &scenario(lines, ""), HOLDS, "passed");
    let lines = format!("{lines}; given n1 commit_index 2");
    expect("check -", &scenario(&lines, ""), UNDECIDED, "cannot reach the given state");
}

#[test]
fn a_history_without_answers_is_undecided() {
    let text = case("history-no-answers.scenario");
    expect("check -", &text, UNDECIDED, "no call succeeded");
    expect("check - --json", &text, UNDECIDED, r#""result": "undecided""#);
    expect("check -", &text.replace("history", "history not"), UNDECIDED, "no call succeeded");
    expect("check -", &(text + "expect at 1s n1 up\n"), FAILS, "n1 was down");
}

#[test]
fn a_recovery_that_has_not_had_its_time_is_undecided() {
    let lines = "raft nodes=3; at 1s crash n1; expect recovered; until 2s";
    expect("check -", &scenario(lines, ""), UNDECIDED, "faults are still active");
}

#[test]
fn a_search_passes_only_if_it_has_left_nothing_out() {
    let text = case("explore-gives-up.scenario");
    expect("explore - --states 2000", &text, UNDECIDED, "has reached `--states`");
    expect("explore - --states 2000 --depth 3", &text, HOLDS, "no violation within 3 steps");
    let with_load = scenario("raft nodes=3 clients=1; at 0s load 5/s", "");
    expect("explore - --depth 3", &with_load, UNDECIDED, "none of the requests of `load`");
}

#[test]
fn a_search_refutes_an_expected_property_without_a_promise() {
    let lines = "rpc; at 1s n1 call";
    expect("explore -", &scenario(lines, ""), HOLDS, "no violation");
    let of_one_run = scenario(&format!("{lines}; expect recovered"), "");
    expect("explore -", &of_one_run, HOLDS, "does not check line 4, `expect recovered`");
    let expected = scenario(&format!("{lines}; expect always ran_at_most_once"), "");
    expect("explore -", &expected, FAILS, "ran_at_most_once is violated");
}

#[test]
fn a_goal_of_a_design_passes_only_if_its_requests_test_it() {
    let design = |lines: &str| {
        let parts = "design; service App; database A; database B; call Users > App";
        scenario(&format!("{parts}; {lines}; until 2s"), "")
    };
    let (load, goal) = ("at 0s load 50/s", "expect always read_your_writes");
    for (write, code, words) in [
        ("A for=write", HOLDS, "passed"),
        ("A for=write mode=async", UNDECIDED, "can succeed before its write"),
        ("A for=write optional=on", UNDECIDED, "can succeed before its write"),
        ("A for=write chance=50%", UNDECIDED, "can succeed before its write"),
        ("A for=write; call App > B for=write mode=async", HOLDS, "passed"),
        ("B for=write", UNDECIDED, "no database is both read and written"),
    ] {
        let lines = format!("call App > A for=read; call App > {write}; {load}; {goal}");
        expect("check -", &design(&lines), code, words);
    }
    for (lines, words) in [
        (format!("call App > A; {goal}"), "no request has been answered"),
        (
            format!("call App > A does=read; {load}; expect always acknowledged_kept"),
            "no request writes",
        ),
        ("expect at end load.errors < 1%".to_string(), "no request of a `load` has arrived"),
        ("expect never load.p99 > 1s".to_string(), "no request of a `load` has arrived"),
        (
            format!("{load}; at 0.2s load off; expect at 1.5s load.recent.errors < 1%"),
            "no request has ended in that second",
        ),
    ] {
        expect("check -", &design(&lines), UNDECIDED, words);
    }
    expect("explore - --depth 2", &design(&format!("call App > A; {goal}")), UNDECIDED, "`load`");

    let balanced = |second: &str| {
        let parts = "design; balancer Lb; service X; service Y; database A; database B";
        let calls = "call Users > Lb; call Lb > X; call Lb > Y; call X > A";
        scenario(&format!("{parts}; {calls}; call Y > {second}; {load}; {goal}; until 2s"), "")
    };
    expect("check -", &balanced("A"), HOLDS, "passed");
    expect("check -", &balanced("B"), UNDECIDED, "every database that is read");
}

#[test]
fn a_later_limit_that_outlasts_the_timeouts_gets_a_warning() {
    let lines = "raft nodes=3 clients=1; at 1s bandwidth 500B/s; at 2s c1 put x 1";
    expect("check -", &scenario(lines, ""), HOLDS, "should be longer than");
}

#[test]
fn quorums_that_need_not_overlap_do_not_confirm_agreement() {
    for protocol in ["paxos", "multi_paxos"] {
        for (phase1, code, words) in [(1, UNDECIDED, "need not overlap"), (2, HOLDS, "passed")] {
            let settings = format!("nodes=3 phase1_quorum={phase1} phase2_quorum=2");
            let lines = format!("{protocol} {settings}; expect always agreement");
            expect("check -", &scenario(&lines, ""), code, words);
        }
    }
}
