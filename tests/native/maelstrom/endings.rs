//! What only the end of a test shows: messages that no poll delivers, and transactions without an order.

use super::nodes::{Form, go};
use super::{Desk, passes, says};

const LONG_LOG: &str =
    "-w kafka --no-shrink --settle 1 --rate 100 --max-writes-per-key 64 --key-count 1 kafka-alone";

#[test]
fn the_last_polls_go_on_to_the_end_of_a_long_log() {
    let Some(module) = go(Form::Module) else { return };
    let desk = Desk::new();
    let result = desk.test(module, &format!("{LONG_LOG} --node-count 1"));
    passes(&result);
    assert!(result["cost"].get("not polled").is_none(), "{result:#}");

    let result = desk.test(module, &format!("{LONG_LOG} wrong --node-count 1"));
    assert_eq!(result["broken"], "nothing_lost");
    says(&result["because"], "at offset 41 of key 0, but n0 lacks it");
}

/// Nobody asks the second node, so no answer proves that a message is lost.
#[test]
fn what_nobody_has_seen_after_ten_seconds_fails_the_test_and_its_replay() {
    let Some(module) = go(Form::Module) else { return };
    let desk = Desk::new();
    for flags in [
        &format!("{LONG_LOG} wrong --node-count 2 --concurrency 1"),
        "--replay store/kafka.scenario",
    ] {
        let result = desk.test(module, flags);
        assert_eq!(result["verdict"], "failed");
        says(&result["because"], "10 s, but none delivers the acknowledged 42 at offset 41");
    }
}

#[test]
fn the_first_poll_has_no_keys_and_the_last_ones_have_all() {
    let Some(module) = go(Form::Module) else { return };
    let desk = Desk::new();
    let result =
        desk.test(module, "-w kafka --node-count 1 --rate 150 --max-writes-per-key 1 kafka-alone");
    passes(&result);
    let scenario = desk.read(&result["scenario"]);
    says(&scenario, "c1 poll\n");
    let most = scenario.lines().map(|line| line.matches(":0").count()).max();
    assert_eq!(most, Some(scenario.matches(" send ").count()));
    assert!(desk.run("check store/kafka.passed.scenario").status.success());
}

#[test]
fn forgotten_commits_fail_a_test_that_is_shorter_than_settle() {
    let Some(module) = go(Form::Module) else { return };
    let flags = "-w kafka --no-shrink --node-count 1 --rate 50 --time-limit 3 kafka-forgetful";
    says(&Desk::new().test(module, flags)["because"], "lists no committed offset");
}

/// Where dirty reads are allowed, no single answer proves that an append is missing.
#[test]
fn a_failure_of_the_whole_history_is_shrunk_and_found_again() {
    let Some(module) = go(Form::Module) else { return };
    let desk = Desk::new();
    let flags = "-w txn-list-append --consistency-models PL-1 --key-count 2 txn-alone";
    passes(&desk.test(module, &format!("{flags} --node-count 1")));

    let result = desk.test(module, &format!("{flags} --node-count 2"));
    assert_eq!(result["broken"], "history read_uncommitted");
    says(&result["because"], "Not read uncommitted: dirty write (G0)");
    assert!(result["actions"].as_u64() <= Some(6), "{result:#}");
    says(&desk.read(&result["scenario"]), "expect history not read_uncommitted");
    assert!(desk.run("check store/txn-list-append.scenario").status.success());
    let again = desk.test(module, "--replay store/txn-list-append.scenario");
    assert_eq!([&again["broken"], &again["because"]], [&result["broken"], &result["because"]]);
}

#[test]
fn a_model_of_elle_is_judged_by_what_it_forbids_and_the_rest_is_named() {
    let Some(module) = go(Form::Module) else { return };
    let test = |models: &str| {
        let flags = "-w txn-list-append --no-shrink txn-list-append wrong --consistency-models";
        Desk::new().test(module, &format!("{flags} {models}"))
    };
    // The node reads from a cache, which has all that its one client has done.
    let result = test("strong-session-serializable,PL-3U");
    passes(&result);
    assert_eq!(result["unchecked"], serde_json::json!([]));
    says(&test("strong-snapshot-isolation")["because"], "is not strong snapshot isolation");

    let result = test("update-serializable");
    assert_eq!(result["verdict"], "undecided");
    says(
        &result["unchecked"],
        "G-update, which update-serializable forbids beyond consistent-view",
    );
}
