//! A program gets Maelstrom's inputs and Maelstrom's verdict, or else a warning.

use std::fs;
use std::os::unix::fs::PermissionsExt;

use serde_json::{Value, json};

use super::nodes::{Form, rust, source};
use super::{Desk, passes, says};

const STORE: &str = "-w lin-kv --node-count 1 --concurrency 2n --time-limit 3 --rate 100";
const ECHO: &str = r#""\"echo\":\"$(field echo)\"""#;

/// Tests one of the `quirks` in Rust.
fn test(flags: &str) -> Option<Value> {
    Some(Desk::new().test(rust(Form::Module)?, &format!("--no-shrink {flags}")))
}

#[test]
fn no_two_modules_start_together_or_read_the_same_nanosecond() {
    let Some(start) = test("-w unique-ids --time-limit 0.2 --test-count 10 ids start") else {
        return;
    };
    passes(&start);
    passes(
        &test("-w unique-ids --concurrency 10n --time-limit 0.1 --rate 20000 ids clock").unwrap(),
    );
}

#[test]
fn an_id_is_any_json() {
    for source in ["wide", "huge", "hidden"] {
        let Some(result) = test(&format!("-w unique-ids ids {source}")) else { return };
        passes(&result);
    }
    let result = test("-w unique-ids --nemesis crash --nemesis-interval 0.3 ids huge").unwrap();
    says(&result["because"], "the id 1*000…");
    assert!(result["because"].to_string().len() < 200, "{result}");
}

#[test]
fn no_two_envelopes_have_the_same_id() {
    let flags = "-w unique-ids --nemesis crash --nemesis-interval 0.3 ids envelope";
    test(flags).inspect(passes);
}

#[test]
fn a_definite_error_of_a_store_is_a_refusal_and_no_more() {
    let Some(result) = test(&format!("{STORE} store refuses")) else { return };
    passes(&result);
    assert_eq!(result["warnings"], json!([]));
    let sound = |flags| test(&format!("{STORE} {flags} store sound")).unwrap();
    says(&sound("--availability 0.9")["because"], "requests succeed");
    says(&sound("--availability total")["because"], "n0 refuses");
}

#[test]
fn a_few_missed_swaps_may_be_chance_and_many_are_not() {
    let Some(many) = test(&format!("{STORE} store never-swaps")) else { return };
    assert_eq!(many["verdict"], "failed");
    says(&many["because"], "No `cas` succeeds");
    let few = test(&format!("{STORE} --rate 15 store never-swaps")).unwrap();
    assert_eq!(few["verdict"], "undecided");
    says(&few["because"], "No `cas` succeeds, which may be chance");
}

#[test]
fn the_values_of_a_store_come_back_and_keep_their_type() {
    for (quirk, words) in [("drops-repeats", " at n0, "), ("text", "reads * = the text ")] {
        let Some(result) = test(&format!("{STORE} store {quirk}")) else { return };
        assert_eq!(result["broken"], "right_answers");
        says(&result["because"], words);
    }
}

#[test]
fn the_first_broadcast_is_zero() {
    let Some(result) = test("-w broadcast --settle 1 patient-broadcast wrong") else { return };
    says(&result["because"], "'s 0 was acknowledged, but");
    assert_eq!(result["stable_latencies_ms"]["1"], 0);
}

#[test]
fn stable_latency_counts_from_when_a_client_knows_of_the_broadcast() {
    let flags = "-w broadcast --time-limit 5 --latency 300 --concurrency 10n --settle 1";
    let Some(result) = test(&format!("{flags} patient-broadcast")) else { return };
    passes(&result);
    says(&result["cost"]["reads lag behind"], "median 2");
    // A read at the first node can show a number 300 ms before the others have it.
    let quantiles = ["0", "0.5", "0.95", "0.99", "1"]
        .map(|name| result["stable_latencies_ms"][name].as_u64().unwrap());
    assert!(quantiles.is_sorted() && (200..=300).contains(&quantiles[4]), "{quantiles:?}");
    // A read of this node asks all others, so it is never stale.
    let fresh = test(&format!("{flags} broadcast")).unwrap();
    says(&fresh["cost"]["stable latency"], "median 0 ms*at most 0 ms");
}

#[test]
fn the_sender_must_exist_also_towards_clients() {
    let desk = Desk::new();
    let result = desk.test(&desk.script("me=nobody; reply '\"type\":\"echo_ok\"'"), "-w echo");
    says(&result["because"], "sent as `nobody`, which is no node");
}

#[test]
fn what_only_maelstrom_rejects_earns_one_warning_for_each_kind() {
    let desk = Desk::new();
    let node = desk.script(&format!(
        r#"reply '"type":"echo_ok","msg_id":null,"from":1,'{ECHO} | sed 's/^{{/{{"hops":1,/'"#
    ));
    let flags = "-w echo --time-limit 0.5 --rate 10";
    let result = desk.test(&node, flags);
    passes(&result);
    assert_eq!(result["warnings"].as_array().unwrap().len(), 3, "{result}");
    let words =
        "Warning: Maelstrom would fail*field `hops`*`echo_ok` has the further field `from`*is null";
    says(&String::from_utf8_lossy(&desk.tester(&node, flags).output().unwrap().stdout), words);
}

#[test]
fn an_answer_of_the_other_update_earns_a_warning() {
    let desk = Desk::new();
    let node = desk.script(
        r#"case $line in *'"write"'*) reply '"type":"cas_ok"' ;; *) reply '"type":"error","code":11' ;; esac"#,
    );
    says(
        &desk.test(&node, "-w lin-kv --time-limit 1")["warnings"],
        "answers `write` with `cas_ok`",
    );
}

#[test]
fn a_node_that_exits_shows_its_last_32_lines() {
    let desk = Desk::new();
    let long = "the real cause ".repeat(9) + "of it";
    let node = desk.script(&format!("seq 40 >&2; printf '{long}\\n  at f\\n' >&2; exit 1"));
    let result = desk.test(&node, "-w echo --node-count 1");
    let lines = (11..=40).map(|it| it.to_string()).chain([long, "  at f".into()]);
    assert_eq!(result["last_lines"], Value::from_iter(lines));
    says(&result["because"], "code 1; line 41 of its log: the real cause");
    says(&desk.read(&result["report"]), "last lines that n0*>11\n12\n*at f</pre></header>");
    let printed = desk.tester(&node, "-w echo --node-count 1").output().unwrap().stdout;
    says(&String::from_utf8_lossy(&printed), "standard error:\n  11\n*    at f\nReport");
}

#[test]
fn a_script_without_its_first_line_goes_to_the_shell_and_a_foreign_binary_does_not() {
    let desk = Desk::new();
    desk.script(&format!(r#"reply '"type":"echo_ok",'{ECHO}"#));
    let test = |content: &[u8]| {
        let path = desk.path("bare");
        fs::write(&path, content).unwrap();
        fs::set_permissions(&path, fs::Permissions::from_mode(0o755)).unwrap();
        desk.test(&path, "-w echo --time-limit 0.5 --rate 10")
    };
    passes(&test(format!(". '{}'", source("shell/node.sh").display()).as_bytes()));
    says(&test(b"\xcf\xfa\xed\xfe\x0c\0\0\x01")["error"], "compiled for this machine");
}

#[test]
fn the_options_of_jepsen_are_accepted() {
    let Some(module) = rust(Form::Module) else { return };
    let desk = Desk::new();
    fs::write(desk.path("nodes"), "a\n\nb\n").unwrap();
    let line = "test -w echo --time-limit 1 --nodes-file nodes -n c --no-ssh --username me \
                --password none --ssh-private-key none --strict-host-key-checking \
                --leave-db-running --logging-json echo --bin";
    let output = desk.command(line).arg(module).output().unwrap();
    says(&String::from_utf8_lossy(&output.stdout), "Passed*with 3 nodes");
    says(&String::from_utf8_lossy(&output.stderr), "`--no-ssh` has no effect");
    says(&desk.test(module, "--nodes-file missing")["error"], "--nodes-file missing: ");
}

#[test]
fn without_requests_a_test_points_to_the_logs() {
    for workload in ["echo", "broadcast"] {
        let Some(result) = test(&format!("-w {workload} --rate 0 {workload}")) else { return };
        assert_eq!(result["verdict"], "undecided");
        says(&result["because"], "--log-stderr");
    }
}
