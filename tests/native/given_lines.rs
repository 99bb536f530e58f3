//! What `given` lines imply, what they cannot give, and lines that replace each other.

use interleave::scenario::{FullScenario, fact, parse, parse_full, run};
use interleave::sim::session::Watch;
use interleave::view::Value;

const BLAME: &str = "the correct protocol cannot reach the given state: ";

/// Writes a text whose lines from the second on are separated by `; `. A line about a node is given.
fn text(lines: &str) -> String {
    let is_state = |line: &str| line.starts_with('n') && line[1..].starts_with(char::is_numeric);
    let line = |line| format!("{}{line}\n", if is_state(line) { "given " } else { "" });
    format!("interleave 1\n{}", String::from_iter(lines.split("; ").map(line)))
}

fn open(lines: &str) -> FullScenario {
    parse_full(&text(lines)).unwrap_or_else(|faults| panic!("{lines}: {faults:?}"))
}

fn failures(lines: &str) -> Vec<String> {
    run::run_full(&open(lines)).expect("it starts").failures()
}

#[test]
fn an_entry_of_a_term_keeps_that_term_from_having_a_second_leader() {
    for seed in 0..100 {
        let logs = "raft nodes=3 clients=1; n1 log 1 2 2; n2 log 1; n3 log 1";
        let lines = format!("{logs}; seed {seed}; at 500ms c1 put x 1; until 2s");
        assert_eq!(failures(&lines), [""; 0], "seed {seed}");
    }
}

#[test]
fn what_a_state_implies_is_filled_in() {
    for (state, facts) in [
        ("raft nodes=3; n1 log 1 2 2; n2 log 1", "n3.current_term = 2, n2.voted_for = n1"),
        // n2's log is more up to date than the one with which n3 was elected.
        ("raft nodes=3; n2 log 1 1; n3 log 1 2", "n1.current_term = 2, n2.current_term = 1"),
        ("raft nodes=3; n1 log 2; n2 term 1", "n2.current_term = 1, n3.voted_for = n1"),
        ("raft nodes=3; n1 log 2; n2 log 2; n3 term 2; n3 voted_for n2", "n1.voted_for = n2"),
        ("raft nodes=3; n1 term 2; n1 voted_for n2", "n2.current_term = 2, n2.voted_for = n2"),
        // The leader of term 2 lacked n1's entry, so only that of term 3 can have committed it.
        (
            "raft nodes=5; n1 log 1; n1 commit_index 1; n2 log 1 3; n3 log 1 3; n4 log 1 3; n5 log 2",
            "n1.current_term = 3",
        ),
        ("paxos nodes=3 clients=0; n3 accepted 3 x", "n1.promised = 3, n2.promised = 3"),
        ("paxos nodes=3 clients=0; n3 accepted 3 x; n1 promised 3", "n2.promised = none"),
        ("multi_paxos nodes=3; n1 log 4.1", "n2.promised = 4.1, n3.promised = 4.1"),
        ("multi_paxos nodes=3; n1 promised 4.2", "n2.promised = 4.2, n3.promised = none"),
    ] {
        assert_eq!(open(state).warnings(), [""; 0], "{state}");
        let facts = String::from_iter(facts.split(", ").map(|it| format!("; expect at 0s {it}")));
        assert_eq!(failures(&format!("{state}{facts}; until 1s")), [""; 0], "{state}");
    }
}

#[test]
fn a_lost_disk_takes_implied_states_with_it() {
    for (state, fact) in [
        ("raft nodes=3; n1 log 2", "current_term = 0"),
        ("paxos nodes=3 clients=0; n1 accepted 3 x", "promised = none"),
        ("multi_paxos nodes=3; n1 log 4.1", "promised = none"),
    ] {
        let lines = format!("{state}; at 1ms wipe n2; expect at 1ms n2.{fact}; until 2ms");
        let report = run::run_full(&open(&lines)).expect("it starts");
        assert_eq!(report.outcomes[0].conclusion.reason(), None, "{state}");
    }
}

#[test]
fn an_unreachable_state_opens_and_has_its_reason_in_any_order() {
    for (protocol, lines, reason) in [
        ("raft", "n1 log 1 3; n2 log 2 3", "Log Matching"),
        (
            "raft",
            "n1 log 1 2; n2 log 1 3; n3 log 1 4",
            "n3 has an entry of term 4, but no majority",
        ),
        ("raft", "n1 log 1 2; n2 term 1; n3 term 1", "n1 has an entry of term 2, but no majority"),
        ("raft", "n1 log 2; n1 voted_for n2", "n1 has an entry of term 2, but no majority"),
        ("raft", "n1 role leader; n2 role leader", "both lead term 1"),
        ("raft", "n1 role leader; n1 log 1; n2 log 1 1", "which its leader n1 lacks"),
        (
            "raft",
            "n1 role leader; n1 term 2; n2 log 1; n3 log 1",
            "n1 leads term 2, but no majority",
        ),
        ("raft", "n1 role leader; n1 term 2; n2 term 1; n3 voted_for n3", "no majority"),
        ("multi_paxos", "n1 log 2.1; n2 promised 1.2; n3 promised 1.2", "no majority has promised"),
        ("multi_paxos", "n1 promised 2.2; n2 promised 1.2", "n2 has not started it"),
    ] {
        for lines in [lines, &Vec::from_iter(lines.rsplit("; ")).join("; ")] {
            let scenario = open(&format!("{protocol} nodes=3; {lines}"));
            let [warning] = &scenario.warnings()[..] else { panic!("{lines}: no single warning") };
            let why = warning.strip_prefix(BLAME).expect(warning);
            assert!(why.contains(reason), "{lines}: {why}");
            if protocol == "raft" {
                let session = scenario.start(Watch::RAW).expect("it starts");
                let answer = fact::answer(&*session, &["possible"]).expect("an answer");
                assert_eq!(
                    (answer.value, answer.explanation),
                    (Value::Bool(false), format!("No: {why}"))
                );
            }
        }
    }
}

#[test]
fn a_violation_blames_the_unreachable_state() {
    for (lines, reason) in [
        (
            "raft nodes=3; n1 log 1 2 2; n2 log 1; n2 term 1; n3 log 1; n3 term 1; \
             at 0s fire n2 election; at 100ms c1 put x 1",
            "n1 has an entry of term 2",
        ),
        ("raft nodes=3; n1 log 1; n1 commit_index 1; at 0s fire n2 election", "committed index 1"),
        ("multi_paxos nodes=3; n1 log 1.1; n1 chosen 1", "n1 considers slot 1 chosen"),
    ] {
        let failures = failures(lines);
        assert!(!failures.is_empty(), "{lines}");
        for failure in failures {
            assert!(failure.split_once(BLAME).is_some_and(|it| it.1.contains(reason)), "{failure}");
        }
    }
}

#[test]
fn a_line_that_replaces_a_setting_names_both_lines() {
    for (lines, setting) in [
        ("raft; n1 log 1 1; n1 log 1 2", "log"),
        ("raft; n1 term 1; n1 log 1 2", "term"),
        ("raft; n1 name A; n1 name B", "name"),
        ("raft; given c1 name A; given c1 name B", "name"),
        ("multi_paxos; n1 promised 1.1; n1 log 2.1", "promised"),
        ("mvcc; n1 x=1 y=2; n1 z=3 y=4", "y"),
        ("microservices; n2 time=5ms calls n3; n2 calls nothing", "calls"),
        ("microservices; n2 workers=2 time=5ms; n2 time=1ms", "time"),
        ("balancing nodes=4; n2 weights 1 2; n2 weights 2 1", "weights"),
        ("ben_or; n1 input 0; n1 input 1", "input"),
        ("chandy_lamport; n1 balance 1; n1 balance 2", "balance"),
        ("election algorithm=ring; n1 number 1; n1 number 2", "number"),
        ("locks; n1 token 1; n1 token 2", "token"),
        ("map_reduce; n1 text a; n1 text b", "text"),
        ("pub_sub; n3 topics a; n3 topics b", "topics"),
    ] {
        let warning = format!("line 4 replaces the `{setting}` that line 3 sets.");
        assert!(open(lines).warnings().contains(&warning), "{lines}: {:?}", open(lines).warnings());
    }
    for (lines, setting) in [
        ("paxos; n1 promised 1; n1 promised 2", "promised"),
        ("clocks; n1 lamport 1; n1 lamport 2", "lamport"),
        ("chord; n1 id 1; n1 id 2", "id"),
        ("cache_ring; n3 place 1; n3 place 2", "place"),
        ("timestamp_ordering; n1 x=1; n1 x=2", "x"),
    ] {
        let faults = parse(&text(lines)).diagnostics;
        let both = format!("lines 3 and 4 both set `{setting}`");
        assert!(faults[0].message.ends_with(&both), "{lines}: {faults:?}");
    }
}

#[test]
fn lines_that_add_up_get_no_warning() {
    for lines in [
        "raft; n1 log 1 1; n2 log 1 1; n1 term 2",
        "raft; n1 term 2; n1 log 1 2",
        "raft clients=2 reads=stale; n1 readers c1; n1 readers c2",
        "raft; group a n1; group b n1",
        "raft; beside raft; n1 term 1; second given n1 term 2",
        "mvcc; n1 x=1; n1 y=2",
        "microservices; n2 time=5ms; n2 workers=2 calls n3",
        "sql; setup> CREATE TABLE t (v INT); setup> UPDATE t SET v=1; setup> UPDATE t SET v=2",
    ] {
        assert_eq!(open(lines).warnings(), [""; 0], "{lines}");
    }
}
