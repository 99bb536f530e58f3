//! Chance decides no answer. A service with an `errors` setting fails that share at every rate, and one
//! worker of 20 ms saturates at 50 requests a second.

use super::{about, answer, ask, rate, text};
use crate::scenario_cli::out;

fn design(errors: &str, seed: u64) -> String {
    format!(
        "design\nseed {seed}\nnetwork delay=1ms\nusers Users\nservice App workers=1 time=20ms errors={errors}
call Users > App\nat 0s load 10/s\nexpect at end load.errors < 1%\nexpect at end load.p99 < 1s\nuntil 10s"
    )
}

#[test]
fn errors_a_little_below_the_goal_leave_the_limit_to_the_worker() {
    for seed in [1, 2] {
        let (json, code) = answer("breaking-point", &design("0.9%", seed), &[]);
        let found = &json["lanes"][0];
        assert!((40.0..50.0).contains(&rate(&found["holds"])) && code == 0, "{found}");
        assert!(found["range"].is_null(), "{found}");
    }
}

#[test]
fn errors_a_little_above_the_goal_break_it_at_every_rate() {
    let (json, code) = answer("breaking-point", &design("1.1%", 1), &[]);
    let found = &json["lanes"][0];
    assert!(found["holds"].is_null() && found["range"].is_null() && code == 1, "{found}");
}

#[test]
fn errors_at_the_goal_cannot_be_told() {
    let (json, code) = answer("breaking-point", &design("0.98%", 0), &["--require", "20"]);
    let (found, range) = (&json["lanes"][0], &json["lanes"][0]["range"]);
    assert!(found["passed"].is_null() && code == 3, "{found}");
    assert!(range["from"].is_null() && (48..=62).contains(&range["to"].as_u64().expect("an end")));
    assert!(found["remarks"].to_string().contains("too close to call"), "{found}");
}

/// One message in e¹⁰ needs over a second by itself. So even at 1 a second, 3 % of the long runs have one.
#[test]
fn a_goal_that_rare_runs_break_at_every_rate_cannot_be_told() {
    let lines = "design\nnetwork delay=50us\nqueue Jobs\nservice Worker workers=2 time=exp(100ms)
call Users > Jobs\ncall Jobs > Worker\nexpect always Jobs.oldest < 1s";
    let output = ask("breaking-point", lines, &[]);
    assert!(out(&output).starts_with("Cannot tell whether the goals hold"), "{output:?}");
    assert_eq!(output.status.code(), Some(0), "no rate is required");
}

#[test]
fn a_fault_is_not_survived_or_broken_by_chance() {
    let replicated = |errors, seed| design(errors, seed).replace("workers=1", "replicas=2");
    for seed in 1..=4 {
        let (json, _) =
            answer("single-faults", &replicated("0.8%", seed).replace("10/s", "200/s"), &[]);
        assert_eq!(json["lanes"][0]["without_fault"][0]["holds"], true, "{json}");
        assert_eq!(about(&json, "App")["verdict"], "breaks");
    }

    let output = ask("single-faults", &design("1%", 1), &["--allow", "App"]);
    assert!(out(&output).contains("Even without a fault, "), "{output:?}");
    assert_eq!(output.status.code(), Some(3));

    let lines = replicated("1%", 1).replace("expect at end load.p99 < 1s\n", "");
    let (json, _) = answer("single-faults", &lines, &[]);
    let slow = super::faults(&json).iter().find(|it| it["kind"] == "slow").expect("a slow replica");
    assert!(slow["verdict"] == "undecided" && text(&slow["doubt"]).contains("too close"), "{slow}");
}
