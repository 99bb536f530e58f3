//! `check` and `run` name the lines that have no effect or check nothing, and still pass.

use serde_json::Value;

use crate::scenario_cli::{interleave_with, out};

const REFUSED: &str = include_str!("../regressions/raft/refused-commands.scenario");
const UNANSWERED: &str = include_str!("../regressions/quorum_store/no-answer-at-all.scenario");

/// The warnings of a command that succeeds. Its JSON must have the same ones as its standard error.
pub fn warnings(command: &str, text: &str) -> Vec<String> {
    let output = interleave_with(&[command, "-", "--json"], text.as_bytes());
    assert!(output.status.success(), "{output:?}");
    let errors = String::from_utf8_lossy(&output.stderr);
    let printed = errors.lines().filter_map(|line| Some(line.split_once("warning: ")?.1.into()));
    let printed: Vec<String> = printed.collect();

    let json: Value = serde_json::from_str(&out(&output)).expect("JSON");
    assert_eq!(json.get(0).unwrap_or(&json)["warnings"], Value::from(printed.clone()));
    printed
}

fn checked(lines: &str) -> Vec<String> {
    warnings("check", &format!("interleave 1\n{lines}\n"))
}

#[test]
fn refused_commands_an_impossible_delivery_and_an_idle_setting_have_their_lines() {
    for command in ["check", "run"] {
        let found = warnings(command, REFUSED);
        assert_eq!(found.len(), 5, "{found:?}");
        assert_eq!(found[0], "line 3: `max_drift` has no effect without `reads=lease`.");
        for (line, setting) in [(4, "transfer"), (5, "changes"), (6, "snapshot")] {
            let warning = &found[line - 3];
            assert!(warning.starts_with(&format!("line {line} has no effect: ")), "{warning}");
            assert!(warning.contains(setting), "{warning}");
        }
        assert_eq!(found[4], "line 7 has no effect: no TimeoutNow is in flight from n1 to n2.");
    }
}

#[test]
fn every_action_that_finds_nothing_is_reported() {
    for (action, why) in [
        ("at 0s crash leader", "no node is leader now"),
        ("at 1s restart n1", "n1 is already up"),
        ("at 1s restart all", "the cluster is already up"),
        ("at 1s resume leader", "`leader` is not paused"),
        ("at 1s drop n1#999", "n1#999 is not in flight"),
        ("at 1s heal", "no link is cut or held"),
        ("at 1s release n1 > n2", "the link is neither cut nor held"),
        ("from 1s to 2s drop n1 > n2 TimeoutNow", "no such message is sent in that time"),
    ] {
        assert_eq!(checked(&format!("raft\n{action}")), [format!("line 3 has no effect: {why}.")]);
    }
    let effective = "raft\nat 1s cut n1 > n2\nat 2s release n1 <> n2\nat 2s isolate n3\nat 3s heal\n\
                     from 0s to 1s drop n1 > n2 RequestVote\nat 0s fire n1 election";
    assert_eq!(checked(effective), [""; 0]);
}

#[test]
fn a_refusal_that_the_scenario_expects_has_no_warning() {
    let text = "raft\nat 1s leader compact\nexpect at 1s reached command_refused";
    assert_eq!(checked(text), [""; 0]);
    let later = checked(&format!("{text}\nat 2s leader add n4"));
    assert!(matches!(&later[..], [only] if only.starts_with("line 5 ")), "{later:?}");
}

#[test]
fn a_command_that_one_of_its_servers_takes_has_no_warning() {
    assert_eq!(checked("work_queue\nat 1s all send 1"), [""; 0]);
}

#[test]
fn each_of_two_runs_has_its_own_lines() {
    let text = "interleave 1\nraft max_drift=5 reads=lease check_quorum=on\nbeside raft Max_drift = 5\n\
                first title \"A\"\nsecond title \"B\"\nfirst flaw local_read\nsecond flaw local_read\n\
                second at 1s resume n1\n";
    assert_eq!(
        warnings("run", text),
        [
            "B: line 3: `max_drift` has no effect without `reads=lease`.",
            "B: line 7: the flaw `local_read` has no effect without `reads=index` or `reads=lease` or `reads=follower`.",
            "B: line 8 has no effect: n1 is not paused.",
        ]
    );
}

#[test]
fn a_bandwidth_that_looks_like_bits_says_that_it_counts_bytes() {
    let found = checked("raft\nat 0s Bandwidth 10 Mb/s\nat 1s bandwidth 1MB/s # 8 Mb/s");
    assert_eq!(found, ["line 3: `b/s` counts bytes here; write `B/s`, or `bit/s` for bits."]);
}

#[test]
fn a_delay_needs_a_clock() {
    let found = checked("raft\nnetwork delay=1ms\nclock off");
    assert_eq!(found, ["line 3: `delay` has no effect without a clock."]);
}

#[test]
fn a_history_without_answers_confirms_no_model() {
    let printed = out(&interleave_with(&["run", "-"], UNANSWERED.as_bytes()));
    assert!(printed.contains("history   undecided"), "{printed}");
}
