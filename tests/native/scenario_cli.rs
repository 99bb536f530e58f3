//! The command line from the outside: its output and its exit codes.

use std::io::Write;
use std::process::{Command, Output, Stdio};

use interleave::scenario::link::encode_text;
use serde_json::Value;

fn interleave(args: &[&str]) -> Output {
    interleave_with(args, b"")
}

pub fn interleave_with(args: &[&str], input: &[u8]) -> Output {
    let mut child = Command::new(env!("CARGO_BIN_EXE_interleave"))
        .args(args)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("the program starts");
    // The program may exit before it has read all input.
    let _ = child.stdin.take().expect("its input").write_all(input);
    child.wait_with_output().expect("the program ends")
}

/// Standard error without the lines of progress, whose number depends on the machine.
pub fn remarks(output: &Output) -> String {
    let text = String::from_utf8_lossy(&output.stderr);
    text.split_inclusive('\n').filter(|line| !line.ends_with(" s)\n")).collect()
}

pub fn out(output: &Output) -> String {
    String::from_utf8(output.stdout.clone()).expect("text")
}

/// Bad input: exit 2, nothing on standard output, one line on standard error.
fn refused(args: &[&str], input: &[u8]) -> String {
    let output = interleave_with(args, input);
    let line = String::from_utf8(output.stderr.clone()).expect("text");
    assert_eq!(output.status.code(), Some(2), "{args:?}: {line}");
    assert_eq!(line.lines().count(), 1, "{args:?}: {line}");
    assert_eq!(out(&output), "", "{args:?}");
    line
}

const GOOD: &[u8] = b"interleave 1\nraft nodes=3\nseed 4\nexpect by 1s n1 role leader\nuntil 1s\n";
const BAD: &[u8] = b"interleave 1\nraft nodes=3\nseed 4\nexpect by 1s n2 role leader\nuntil 1s\n";

#[test]
fn a_run_ends_with_steps_time_and_digest() {
    let output = interleave_with(&["run", "-"], GOOD);
    assert_eq!(output.status.code(), Some(0));
    let text = out(&output);
    let last = text.lines().last().expect("a line");
    let words: Vec<&str> = last.split([' ', ',']).filter(|word| !word.is_empty()).collect();
    assert_eq!((words[0], words[2], words[3], words[4]), ("steps", "time", "1s", "digest"));
    assert!(words[5].len() == 16 && u64::from_str_radix(words[5], 16).is_ok(), "{last}");
    let again = interleave_with(&["run", "-", "--trace"], GOOD);
    let traced = out(&again);
    assert_eq!(traced.lines().last(), Some(last), "tracing does not change the run");
    let steps: usize = words[1].parse().expect("a number");
    assert_eq!(traced.lines().count(), steps + 1);
    assert!(traced.contains("became_leader"));
    let shorter = interleave_with(&["run", "-", "--until", "0.5s"], GOOD);
    assert!(out(&shorter).contains("time 500ms"));
}

#[test]
fn a_check_that_fails_exits_with_1_and_a_reason() {
    assert_eq!(interleave_with(&["check", "-"], GOOD).status.code(), Some(0));
    let output = interleave_with(&["check", "-"], BAD);
    assert_eq!(output.status.code(), Some(1));
    let reason = "-: line 4: expected by 1s n2 role leader; n2 was follower\n";
    assert_eq!(out(&output), reason);
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/crates/scenario/library");
    let output = interleave(&["check", folder]);
    assert_eq!(output.status.code(), Some(0), "{}", out(&output));
    let named = interleave(&["check", "raft-figure-8", "ping-first", "--json"]);
    let report: Value = serde_json::from_slice(&named.stdout).expect("JSON");
    assert_eq!(report[0]["passed"], Value::Bool(true));
    assert_eq!(report.as_array().map(Vec::len), Some(2));
}

#[test]
fn a_text_travels_as_a_link_and_comes_back() {
    let output = interleave_with(&["link", "-", "--at", "0.5s"], GOOD);
    let link = out(&output);
    assert!(link.starts_with("#/s/1.") && link.contains("&t=500ms&run="), "{link}");
    let opened = interleave(&["open", link.trim()]);
    assert_eq!(opened.stdout, GOOD);
    let whole = format!("https://host/x/?embed=1{}", link.trim());
    let (direct, by_link) = (interleave_with(&["run", "-"], GOOD), interleave(&["run", &whole]));
    assert_eq!(direct.stdout, by_link.stdout);
    let json = interleave(&["open", "#/g/raft-figure-8&t=0.1s", "--json"]);
    let value: Value = serde_json::from_slice(&json.stdout).expect("JSON");
    assert_eq!(
        (&value["protocol"], &value["at_us"]),
        (&Value::from("raft"), &Value::from(100_000))
    );
}

#[test]
fn fuzzing_is_quiet_on_success_and_reports_violations() {
    let well = interleave(&["fuzz", "all", "--seeds", "20"]);
    assert_eq!(well.status.code(), Some(0), "{}", out(&well));
    assert!(out(&well).contains("20 seeds, each run twice with the same digest"));
    let args = ["fuzz", "raft", "--flaw", "quorum_too_small", "--seeds", "200"];
    let found = interleave(&args);
    assert_eq!(found.status.code(), Some(1));
    assert_eq!(interleave(&args).stdout, found.stdout, "the same seeds find the same");
    // The output is a scenario whose expectations hold.
    let replayed = interleave_with(&["check", "-"], &found.stdout);
    assert_eq!(replayed.status.code(), Some(0), "{}{}", out(&found), out(&replayed));
}

#[test]
fn long_runs_say_what_was_judged() {
    let long = interleave(&["fuzz", "paxos", "--long", "--seeds", "2"]);
    assert_eq!(long.status.code(), Some(0), "{}", out(&long));
    assert!(out(&long).contains("2 client histories and 2 recoveries judged"), "{}", out(&long));
}

#[test]
fn warnings_go_to_standard_error_and_fail_nothing() {
    for command in ["run", "check"] {
        let output = interleave_with(&[command, "-"], b"interleave 1\nraft heartbeat=400ms\n");
        let error = String::from_utf8_lossy(&output.stderr);
        assert_eq!(output.status.code(), Some(0), "{command}: {error}");
        assert!(error.contains("warning: `election` (150ms) should be longer"), "{error}");
        assert!(!out(&output).contains("warning"), "{}", out(&output));
    }
}

#[test]
fn machine_readable_output_is_json() {
    let list: Value =
        serde_json::from_slice(&interleave(&["list", "--json"]).stdout).expect("JSON");
    let ids: Vec<&str> = list["protocols"]
        .as_array()
        .expect("a list")
        .iter()
        .filter_map(|p| p["id"].as_str())
        .collect();
    assert!(ids.contains(&"raft") && ids.contains(&"ping"), "{ids:?}");
    let run = interleave_with(&["run", "-", "--json", "--trace"], GOOD);
    let run: Value = serde_json::from_slice(&run.stdout).expect("JSON");
    assert_eq!(run["events"].as_array().map(Vec::len), run["steps"].as_u64().map(|n| n as usize));
    let bench = interleave(&["bench", "--events", "2000", "--json"]);
    let bench: Value = serde_json::from_slice(&bench.stdout).expect("JSON");
    let rates = bench["rates"].as_array().expect("a list");
    let fast = |rate: &Value| rate["events_per_second"].as_f64().is_some_and(|rate| rate > 0.0);
    assert!(!rates.is_empty() && rates.iter().all(fast), "{rates:?}");
    let link = interleave_with(&["link", "-", "--json"], GOOD);
    let link: Value = serde_json::from_slice(&link.stdout).expect("JSON");
    assert!(link["characters"].as_u64().is_some_and(|count| count < 300));
}

#[test]
fn placements_are_measured_beside_their_bounds() {
    let answer = interleave(&["placement", "--keys", "20000", "--servers", "9", "--json"]);
    assert_eq!(answer.status.code(), Some(0), "{}", out(&answer));
    let answer: Value = serde_json::from_slice(&answer.stdout).expect("JSON");
    let schemes = answer["schemes"].as_array().expect("a list");
    assert_eq!(schemes.len(), 7);
    for scheme in schemes {
        let least = scheme["moved_join_ppm"].as_u64().expect("a number");
        assert!(least <= scheme["moved_join_at_most"]["ppm"].as_u64().expect("a number"));
        assert!(scheme["within_bounds"] == true, "{scheme}");
    }
    let table = interleave(&["placement", "--keys", "20000", "--servers", "9"]);
    assert!(out(&table).contains("Karger et al. 1997"), "{}", out(&table));
}

#[test]
fn wrong_input_gets_one_line_with_the_nearest_word() {
    let cases: &[(&[&str], &str)] = &[
        (&[], "a command is missing"),
        (&["chekc", "x"], "did you mean `check`?"),
        (&["run"], "a scenario is missing"),
        (&["run", "-", "--trce"], "did you mean `--trace`?"),
        (&["run", "-", "--until"], "a value is missing after `--until`"),
        (&["run", "-", "--until", "soon"], "--until soon"),
        (&["run", "-", "--seeds", "3"], "`run` has no option `--seeds`"),
        (&["run", "a", "b"], "`b` is unexpected"),
        (&["run", "raft-figur-8"], "did you mean `raft-figure-8`?"),
        (&["run", "/no/such/file"], "there is no file and no scenario"),
        (&["check"], "a scenario, a lesson, a course or a folder is missing"),
        (&["fuzz", "rfat"], "did you mean `raft`?"),
        (&["fuzz", "raft", "--flaw", "quorum"], "did you mean `quorum_too_small`?"),
        (&["fuzz", "all", "--flaw", "x"], "needs one protocol"),
        (&["fuzz", "raft", "--seeds", "many"], "is not a whole number"),
        (&["fuzz", "raft", "--seeds", "0"], "needs at least 1"),
        (&["open", "#/s/1.AAAA"], "cut off"),
        (&["link", "-", "--at", "9s"], "after the end of the run"),
        (&["open", "hello"], "not a link"),
        (&["list", "rfat"], "did you mean `raft`?"),
        (&["list", "raft", "x"], "`x` is unexpected"),
        (&["list", "--json=yes", "-x"], "`--json` takes no value"),
        (&["list", "-x"], "`list` has no option `-x`"),
        (&["fuzz", "raft", "--progress", "--long"], "`--progress` cannot be used with `--long`"),
        (&["draw", "-", "--step=1", "--at=1s", "--from=0s"], "`--step` cannot be used with `--at`"),
        (&["help", "chekc"], "did you mean `check`?"),
        (&["--json"], "there is no command `--json`"),
        (&["completions"], "a shell is missing"),
        (&["completions", "zhs"], "did you mean `zsh`?"),
        (&["draw", "-", "--theme", "sepia"], "expected `light`, `dark` or `print`"),
        (&["history", "-", "--timeout", "0"], "a time above zero"),
        (&["import"], "a log is missing"),
        (&["grade"], "the lesson or the course is missing"),
        (&["sql"], "`--database` is missing"),
        (&["draw", "-", "--beat", "1"], "`--step` is missing"),
        (&["trace", "-", "--width", "500"], "`--output` is missing"),
        (&["bench", "x"], "there is no protocol"),
        (&["placement", "x"], "is unexpected"),
        (&["placement", "--servers", "1"], "expected 2 to 500"),
        (&["placement", "--keys", "700", "--servers", "9"], "need at least 900"),
    ];
    for (args, expected) in cases {
        let line = refused(args, GOOD);
        assert!(line.starts_with("interleave: ") && line.contains(expected), "{args:?}: {line}");
    }
}

#[test]
fn wrong_texts_are_refused_with_their_line() {
    let line = refused(&["run", "-"], b"interleave 1\nraft\nat 1s crsh n1\n");
    let text = "interleave: -: line 3, column 7: `crsh` is not an action";
    assert!(line.starts_with(text) && line.contains("did you mean `crash`?"), "{line}");
    let line = refused(&["check", "-"], b"title \"Caf\xe9\"");
    assert!(line.contains("line 1, column 11: this is not UTF-8"), "{line}");
    let line = refused(&["run", "-"], &vec![b'#'; 1 << 20]);
    assert!(line.contains("too large"), "{line}");
}

fn errors(output: &Output) -> Vec<String> {
    assert_eq!(output.status.code(), Some(2), "{}", out(output));
    remarks(output).lines().map(str::to_string).collect()
}

fn pasted(name: &str) -> String {
    format!("{}/tests/pasted/{name}", env!("CARGO_MANIFEST_DIR"))
}

#[test]
fn every_command_shows_all_errors_of_a_text_or_a_link() {
    let file = pasted("three-errors.scenario");
    let link = encode_text(&std::fs::read_to_string(&file).unwrap(), 1, None).unwrap();
    for command in ["check", "run", "draw", "link", "open", "explore"] {
        for input in [&file, &link] {
            let errors = errors(&interleave(&[command, input]));
            assert_eq!(errors.len(), 3, "{command}: {errors:?}");
            for (error, line) in errors.iter().zip(["line 2,", "line 6,", "line 8,"]) {
                assert!(error.contains(line), "{command}: {error}");
            }
        }
    }
}

#[test]
fn check_continues_after_an_invalid_file() {
    let (folder, a, b) =
        (pasted("folder"), pasted("folder/a.scenario"), pasted("folder/b.scenario"));
    for args in [&["check", &folder][..], &["check", &a, &b], &["check", "missing.scenario", &b]] {
        let output = interleave(args);
        assert_eq!(errors(&output).len(), 1, "{args:?}");
        assert!(out(&output).contains("b.scenario: passed"), "{args:?}");
        assert!(out(&output).ends_with("2 scenarios, 0 with failures, 1 invalid\n"), "{args:?}");
    }
    let output = interleave(&["check", &folder, "--json"]);
    assert!(errors(&output)[0].contains("a.scenario: line 8, column 1"));
    let report: Value = serde_json::from_slice(&output.stdout).expect("JSON");
    assert_eq!((&report[0]["passed"], &report[1]["passed"]), (&false.into(), &true.into()));
    assert!(report[0]["errors"][0].as_str().is_some_and(|error| error.contains("`untl`")));
}

#[test]
fn pasted_texts_give_the_run_of_the_clean_text() {
    let clean = interleave(&["run", &pasted("folder/b.scenario")]);
    for name in ["invisible-in-key", "nbsp", "fence", "decimal-comma", "cr"] {
        let file = pasted(&format!("{name}.scenario"));
        assert_eq!(interleave(&["check", &file]).status.code(), Some(0), "{name}");
        assert_eq!(out(&interleave(&["run", &file])), out(&clean), "{name}");
    }
}

#[test]
fn pasted_links_open_as_an_argument_as_a_file_and_from_standard_input() {
    let text = std::fs::read_to_string(pasted("folder/b.scenario")).unwrap();
    for name in ["punctuation", "wrapped", "encoded"] {
        let file = pasted(&format!("link-{name}.txt"));
        let link = std::fs::read_to_string(&file).unwrap();
        for word in [&link, &file, "-"] {
            assert_eq!(out(&interleave_with(&["open", word], link.as_bytes())), text, "{name}");
            let checked = interleave_with(&["check", word], link.as_bytes());
            assert_eq!(checked.status.code(), Some(0), "{name}");
        }
    }
}

#[test]
fn open_prints_the_lesson_of_a_link() {
    let output = interleave(&["open", "(https://example.org/#/lesson/who-is-in-charge)."]);
    assert_eq!(
        out(&output),
        include_str!("../../crates/lesson/lessons/consensus/who-is-in-charge.md")
    );
    let line = refused(&["open", "#/lesson/who-is-in-chrage"], b"");
    assert!(line.contains("did you mean `who-is-in-charge`?"), "{line}");
}

#[test]
fn help_is_printed_on_request() {
    for args in
        [&["help"][..], &["--help"], &["help", "--help"], &["run", "--help"], &["--version"]]
    {
        let output = interleave(args);
        assert_eq!(output.status.code(), Some(0), "{args:?}");
        assert!(out(&output).starts_with(['I', 'i']), "{args:?}");
    }
}

#[test]
#[cfg(target_os = "linux")]
fn a_failed_write_to_stdout_is_an_error() {
    let full = std::fs::OpenOptions::new().write(true).open("/dev/full").expect("it is there");
    let output = Command::new(env!("CARGO_BIN_EXE_interleave"))
        .args(["run", "raft-first-election"])
        .stdout(full)
        .output()
        .expect("the program runs");
    assert_eq!(output.status.code(), Some(2));
    assert!(String::from_utf8_lossy(&output.stderr).contains("standard output"));
}

#[test]
fn two_runs_side_by_side_are_told_in_the_order_of_the_clock_and_compared() {
    let text = b"interleave 1\nraft nodes=3 clients=1\nbeside multi_paxos\nseed 4\n\
                 at 0.6s c1 put x 1\nexpect by 1s c1 answer 1 = ok\nuntil 1s\n";
    let output = interleave_with(&["run", "-", "--trace"], text);
    let shown = out(&output);
    let times: Vec<&str> = shown
        .lines()
        .filter(|line| line.starts_with("Raft ") || line.starts_with("Multi-Paxos "))
        .filter_map(|line| line.split_whitespace().nth(2))
        .collect();
    assert!(times.len() > 50 && times.is_sorted(), "{times:?}");
    let row = |name: &str| {
        let line = shown.lines().rev().find(|line| line.starts_with(name)).expect(name);
        line[name.len()..].split_whitespace().map(str::to_string).collect::<Vec<_>>()
    };
    assert_eq!(row("answered"), ["1", "of", "1", "1", "of", "1"]);
    // The run is the same without a trace.
    let quiet = out(&interleave_with(&["run", "-"], text));
    assert_eq!(quiet.lines().last(), shown.lines().last());
    let json = interleave_with(&["run", "-", "--json"], text);
    let json: Value = serde_json::from_slice(&json.stdout).expect("JSON");
    let lanes = json["lanes"].as_array().expect("two lanes");
    assert_eq!(lanes.len(), 2);
    assert_eq!(
        (&lanes[0]["protocol"], &lanes[1]["protocol"]),
        (&"raft".into(), &"multi_paxos".into())
    );
    for (lane, messages) in lanes.iter().zip(row("messages   ")) {
        assert_eq!(lane["messages"].to_string(), messages);
    }
    let both = lanes.iter().map(|lane| lane["steps"].as_u64().expect("a number")).sum::<u64>();
    assert_eq!(json["steps"].as_u64(), Some(both));
    let checked = interleave_with(&["check", "-"], text);
    assert!(out(&checked).contains("2 expectations"), "{}", out(&checked));
}

#[test]
fn a_count_of_one_has_a_singular_noun() {
    let checked = out(&interleave_with(&["check", "-"], GOOD));
    assert!(checked.contains("passed; 1 expectation, "), "{checked}");
    let fuzzed = out(&interleave(&["fuzz", "ping", "--seeds", "1"]));
    assert!(fuzzed.contains("ping: 1 seed, "), "{fuzzed}");
    let explored = out(&interleave_with(&["explore", "-", "--depth", "1"], GOOD));
    assert!(explored.contains("1 step deep"), "{explored}");
    let explored = out(&interleave(&["explore", "ping-first", "--states", "1"]));
    assert!(explored.contains("ping: 1 state, "), "{explored}");
}

#[test]
fn a_picture_after_the_end_warns_that_its_link_opens_earlier() {
    let warning = |at| {
        let drawn = interleave_with(&["draw", "-", "--at", at], GOOD);
        assert!(drawn.status.success());
        String::from_utf8(drawn.stderr).expect("text")
    };
    assert_eq!(warning("1s"), "");
    assert!(warning("2s").contains("shows 2s, but its link opens at 1s"), "{}", warning("2s"));
}

const SKEWED: &str = r#"{"type":"invoke","process":0,"value":[["r","x",null],["append","y",1]]}
{"type":"invoke","process":1,"value":[["r","y",null],["append","x",1]]}
{"type":"ok","process":0,"value":[["r","x",[]],["append","y",1]]}
{"type":"ok","process":1,"value":[["r","y",[]],["append","x",1]]}
"#;

#[test]
fn a_recorded_history_is_judged_by_what_was_promised() {
    let output = interleave_with(&["history", "-"], SKEWED.as_bytes());
    assert_eq!(output.status.code(), Some(1));
    let text = out(&output);
    assert_eq!(text.lines().next(), Some("Not serializable: write skew (G2-item) of T1 and T2."));
    let last = "The strongest level that allows this: snapshot isolation.";
    assert_eq!(text.lines().last(), Some(last));
    let args = ["history", "-", "--promise", "snapshot_isolation", "--json"];
    let output = interleave_with(&args, SKEWED.as_bytes());
    assert_eq!(output.status.code(), Some(0));
    let report: Value = serde_json::from_str(&out(&output)).expect("JSON");
    assert_eq!(report[0]["levels"], serde_json::json!(["snapshot_isolation"]));
    assert_eq!(report[0]["anomalies"][0]["edges"][0]["dependency"], "rw");
}

#[test]
fn the_operations_of_a_service_are_judged_as_well() {
    let event = |kind: &str, value: &str| {
        format!("{{\"type\":\"{kind}\",\"process\":0,\"value\":\"{value}\"}}\n")
    };
    let put = event("invoke", "put x 1") + &event("ok", "ok") + &event("invoke", "get x");
    let args = ["history", "-", "--service", "key_value"];
    for (answer, code) in [("1", 0), ("absent", 1)] {
        let text = put.clone() + &event("ok", answer);
        let output = interleave_with(&args, text.as_bytes());
        assert_eq!(output.status.code(), Some(code), "{}", out(&output));
    }
    // The client does not see its own write, and has not gone back either.
    let stale = put.clone() + &event("ok", "absent");
    for (promise, code) in [("monotonic_reads", 0), ("read_your_writes", 1)] {
        let args = [&args[..], &["--promise", promise]].concat();
        let output = interleave_with(&args, stale.as_bytes());
        assert_eq!(output.status.code(), Some(code), "{}", out(&output));
    }
    // The operations show which service it is.
    let output = interleave_with(&["history", "-"], stale.as_bytes());
    assert_eq!(output.status.code(), Some(1), "{}", out(&output));
    assert!(refused(&["history", "-"], event("invoke", "pot x 1").as_bytes()).contains("`pot`"));
}

#[test]
fn an_undecided_history_has_an_exit_code_of_its_own() {
    let steps = ["w x 1", "w x 1", "w x 2", "r x 1,r x 2"];
    let events = steps.iter().enumerate().flat_map(|(process, steps)| {
        let steps: Vec<Vec<&str>> =
            steps.split(',').map(|step| step.split(' ').collect()).collect();
        ["invoke", "ok"].map(|kind| {
            serde_json::json!({"type": kind, "process": process, "value": steps}).to_string() + "\n"
        })
    });
    let text: String = events.collect();
    // The history does not show which of the two transactions was read.
    for (promise, code) in [("serializable", 1), ("read_committed", 3)] {
        let output = interleave_with(&["history", "-", "--promise", promise], text.as_bytes());
        assert_eq!(output.status.code(), Some(code), "{}", out(&output));
    }
}

#[test]
fn a_wrong_recording_is_refused_with_its_line() {
    let invoke = SKEWED.lines().next().expect("a line");
    for (text, expected) in [
        ("", "contains no events"),
        ("{", "line 1, column 2"),
        (&format!("{invoke}\n{invoke}"), "line 2: p0 calls before its call of line 1 has ended"),
        (
            &format!("{{\"type\":\"ok\",\"process\":3}}\n{invoke}"),
            "line 1: p3 has an answer without a call",
        ),
        ("{\"type\":\"okay\",\"process\":3}", "line 1: `okay` is not a type of event"),
        (&format!("{{\"type\":\"invoke\"}}\n{invoke}"), "line 1: an event lacks its `process`"),
        ("0\t:invoke\t:read\tnil\n0\t:okay\t:read\t1\n", "line 2: this is not an event"),
        (&invoke.replace("append", "push"), "line 1: part 2 is none of"),
        (&invoke.replace("[\"r\",\"x\",null]", "[\"append\",\"y\",1]"), "a second time"),
    ] {
        let said = refused(&["history", "-"], text.as_bytes());
        assert!(said.contains(expected), "{text}: {said}");
    }
    assert!(
        refused(&["history", "-", "--promise", "serialisable"], b"").contains("`serializable`")
    );
}

#[test]
fn a_search_prints_the_shortest_violation_as_a_scenario_that_checks() {
    let flawed = b"interleave 1\nraft nodes=3 clients=0\nflaw quorum_too_small\n";
    let found = interleave_with(&["explore", "-"], flawed);
    assert_eq!(found.status.code(), Some(1));
    let text = out(&found);
    let scenario = &text[text.find("interleave 1").expect("a scenario")..];
    assert!(scenario.contains("fire n1 election\nfire n2 election\n"), "{text}");
    let checked = interleave_with(&["check", "-"], scenario.as_bytes());
    assert_eq!(checked.status.code(), Some(0), "{}", out(&checked));
    let correct = b"interleave 1\nraft nodes=3 clients=0\n";
    let args = ["explore", "-", "--depth", "4", "--crashes", "0", "--json"];
    let searched = interleave_with(&args, correct);
    assert_eq!(searched.status.code(), Some(0));
    let report: Value = serde_json::from_slice(&searched.stdout).expect("JSON");
    assert_eq!(report["counterexample"], Value::Null);
    assert_eq!(report["levels"].as_array().map(Vec::len), Some(5));
    refused(&["explore", "-", "--depth", "0"], correct);
}
