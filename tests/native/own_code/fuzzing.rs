//! `interleave fuzz` with the user's code.

use std::cell::Cell;

use interleave::check::turns::finish;
use interleave::fuzz::user_code::{self, Plan};
use interleave::scenario::run;

use super::read;
use crate::scenario_cli::{interleave_with, out};

#[test]
fn each_example_works_without_faults_and_gets_a_short_counterexample() {
    for (name, expected) in [
        ("echo", None),
        ("unique_ids", Some(("crashes", "a second time"))),
        ("broadcast", Some(("partitions", "lacks it long afterwards"))),
        ("counter", Some(("messages", "add"))),
        ("kv", Some(("messages", "although"))),
        ("set", Some(("partitions", "lacks it long afterwards"))),
        ("pn_counter", Some(("messages", "reads"))),
        ("kafka", Some(("messages", "also at offset"))),
        ("rw_register", Some(("messages", "in key"))),
        ("list_append", Some(("messages", "in key"))),
    ] {
        let path =
            format!("{}/crates/user_code/src/examples/{name}.scenario", env!("CARGO_MANIFEST_DIR"));
        let text = std::fs::read_to_string(path).unwrap();
        assert_eq!(run::run_full(&read(&text)).unwrap().failures(), [""; 0], "{name}");

        let (scenario, plan) = (read(&text.replace("nodes=3", "nodes=5")), Plan::default());
        let progress = Cell::default();
        let failure = finish(user_code::run(&scenario, &plan, &progress)).unwrap().failure;
        let stage = plan.stages.get(progress.get().survived).map(|stage| stage.id());
        assert_eq!(stage, expected.map(|it| it.0), "{name}");
        let Some((failure, (_, words))) = failure.zip(expected) else { continue };
        assert!(failure.sentence.contains(words), "{}", failure.sentence);
        let small = read(&failure.scenario.to_text());
        assert!(small.setup.script.len() <= 6, "{}", small.document);
        assert!(run::run_full(&small).unwrap().failures()[0].contains(&failure.violation.because));
    }
}

#[test]
fn a_lossy_network_is_no_excuse_for_ever() {
    let text = include_str!("../../../crates/user_code/src/examples/broadcast.scenario");
    let scenario = read(&format!("{text}network loss=30%\n"));
    let outcome = finish(user_code::run(&scenario, &Plan::default(), &Cell::default())).unwrap();
    assert!(outcome.failure.unwrap().sentence.contains("lacks it long afterwards"));
}

#[test]
fn the_command_prints_a_counterexample_that_check_accepts() {
    let code = b"node.on('generate', (req) => node.reply(req, { type: 'generate_ok', id: 1 }));";
    let found = interleave_with(&["fuzz", "own_unique_ids", "--code", "-"], code);
    assert_eq!(found.status.code(), Some(1));
    let head = "# No faults: run 1 fails\n# n1 gives Alice the id 1 a second time.\n";
    assert!(out(&found).starts_with(head), "{}", out(&found));
    assert_eq!(interleave_with(&["check", "-"], &found.stdout).status.code(), Some(0));

    let again = out(&interleave_with(&["fuzz", "-", "--json"], &found.stdout));
    let again: serde_json::Value = serde_json::from_str(&again).unwrap();
    assert_eq!(again[0]["counterexample"]["actions"], 2);
}

#[test]
fn what_cannot_work_with_code_is_refused() {
    for (args, input, expected) in [
        ("fuzz raft --code a.js", "", "need a scenario with code"),
        ("fuzz own_echo --long", "", "takes none of"),
        ("fuzz own_echo --faults crashs", "", "did you mean `crashes`?"),
        ("fuzz own_echo --code -", "a\nb\u{7}", "-: line 2: "),
        ("fuzz -", "interleave 1\nraft", "no code of its own"),
        ("explore -", "interleave 1\nown_echo", "`fuzz` tries random faults"),
    ] {
        let output = interleave_with(&Vec::from_iter(args.split(' ')), input.as_bytes());
        let error = String::from_utf8_lossy(&output.stderr);
        assert!(output.status.code() == Some(2) && error.contains(expected), "{args}: {error}");
    }
}
