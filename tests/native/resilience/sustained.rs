//! The confirmation of a breaking point by long runs.

use serde_json::Value;

use super::{DESIGN, answer, ask, broken, checked, rate, text};
use crate::scenario_cli::{interleave_with, out};

const ERRORS: &str = "expect at end load.errors < 1%";
/// 2 workers with 50 ms each: 40 a second.
const APP: &str = "service App workers=2 time=50ms\ncall Users > App";

fn found(lines: &str) -> Value {
    answer("breaking-point", &format!("{DESIGN}\n{lines}"), &[]).0["lanes"][0].clone()
}

/// Returns true if a run passes `check` with another seed, for a length.
fn passes(run: &str, seed: u64, until: &str) -> bool {
    let lines = run.lines().filter(|it| !it.starts_with("seed") && !it.starts_with("until"));
    let text = format!("{}\nseed {seed}\nuntil {until}\n", Vec::from_iter(lines).join("\n"));
    let code = interleave_with(&["check", "-"], text.as_bytes()).status.code();
    assert_ne!(code, Some(2), "{text}");
    code == Some(0)
}

/// A short run leaves its overload in the queue. A long one cannot exceed the bottleneck law.
#[test]
fn the_rate_holds_with_other_seeds_and_a_fifth_more_does_not() {
    let found = found(&format!("{APP}\n{ERRORS}"));
    let (holds, run) = (rate(&found["holds"]), text(&found["holds"]["text"]));
    assert!((35.0..40.0).contains(&holds) && found["estimate"].as_f64() > Some(holds), "{found}");
    let more = run.replace(&format!("load {holds}/s"), &format!("load {}/s", (holds * 1.2).ceil()));
    for seed in 101..104 {
        assert_eq!([run, &more].map(|it| passes(it, seed, "600s")), [true, false], "seed {seed}");
    }
    assert_eq!((checked(&found["holds"]), checked(&found["breaks"])), (Some(0), Some(1)));

    let measured = &found["measured"];
    assert!(measured["seeds"].as_u64() >= Some(3) && measured["burst"] == true, "{measured}");
    assert!(measured["length_us"].as_u64() >= Some(600_000_000), "{measured}");
    let margin = measured["margin_percent"].as_f64().expect("a margin");
    assert!(rate(&found["breaks"]) <= holds * (1.0 + margin / 100.0), "{found}");
}

#[test]
fn the_estimate_comes_first_and_the_answer_says_how_it_was_measured() {
    let output = ask("breaking-point", &format!("{DESIGN}\n{APP}\n{ERRORS}"), &["--require", "42"]);
    assert!(String::from_utf8_lossy(&output.stderr).contains("First estimate: 4"), "{output:?}");
    let printed = out(&output);
    let lines = Vec::from_iter(printed.lines());
    assert!(lines[0].starts_with("The goals hold up to 3"), "{printed}");
    assert!(lines[1].starts_with("Confirmed with") && lines[1].contains("margin"), "{printed}");
    assert_eq!(output.status.code(), Some(1));
}

/// When the one key expires, all requests of the next second go to a database that takes 10 of them.
#[test]
fn the_runs_outlast_a_time_to_live() {
    let found = found(&format!(
        "request page\nbalancer Gate limit=60 timeout=2s\nservice App workers=256\ncache Cache ttl=40s
database Db time=1s connections=10 queue=0\ncall Users > Gate\ncall Gate > App
call App > Db cache=Cache timeout=1.5s\nat 0s load 5/s keys=1\n{ERRORS}"
    ));
    // Of 41 r requests, r − 10 fail. That is 1 % at 17 a second.
    assert!((10.0..=18.0).contains(&rate(&found["holds"])), "{found}");
    assert!(found["estimate"].as_u64() > Some(25), "{found}");
    assert!(found["remarks"].to_string().contains("`coalesce=on`"), "{found}");
}

/// Once requests wait for longer than their timeout, each is sent four times, and none is answered.
#[test]
fn a_retry_storm_lowers_the_rate_and_is_named() {
    let found = found(&format!(
        "service App workers=500 time=1ms\ndatabase Db connections=2 time=50ms\ncall Users > App
call App > Db timeout=400ms retries=3\n{ERRORS}"
    ));
    assert!(rate(&found["holds"]) < 34.0, "{found}");
    assert!(found["remarks"].to_string().contains("does not recover from a burst"), "{found}");

    // The run is healthy until shortly before that time, and not after it.
    let (run, at) = (&found["breaks"], found["breaks"]["fails_at_us"].as_u64().expect("a time"));
    let checks = format!(
        "expect at {}us load.errors < 1%\nexpect at {}us load.recent.errors > 1%",
        at,
        at + 1_000_000
    );
    let story = text(&run["text"]).replace(ERRORS, &checks);
    let output = interleave_with(&["check", "-"], story.as_bytes());
    assert!(at > 0 && output.status.success(), "{output:?}");
}

/// The worker takes 20 messages a second, and long before that one waits for a second.
#[test]
fn the_age_of_messages_is_a_goal() {
    let found = found(
        "queue Jobs\nservice Worker workers=1 time=exp(50ms)\ncall Users > Jobs
call Jobs > Worker\nexpect always Jobs.oldest < 1s",
    );
    assert_eq!(broken(&found["breaks"]["goals"]), ["Jobs.oldest < 1s, at all times"]);
    assert!(rate(&found["holds"]) < 15.0, "{found}");
    assert_eq!((checked(&found["holds"]), checked(&found["breaks"])), (Some(0), Some(1)));
}

#[test]
fn a_goal_that_the_design_cannot_guarantee_says_so() {
    let found = found(&format!(
        "database Db replicas=1 reads=primary connections=1 time=100ms\ncall Users > Db
expect always acknowledged_kept\n{ERRORS}"
    ));
    let goal = &found["holds"]["goals"][0];
    assert!(goal["holds"] == true && text(&goal["not_guaranteed"]).contains("lags"), "{goal}");
    assert_eq!(broken(&found["breaks"]["goals"]), ["fewer than 1 % fail"]);
}

#[test]
fn the_rate_of_two_regions_is_sustained() {
    let output = interleave_with(&["breaking-point", "design-start-two-regions", "--json"], b"");
    let json: Value = serde_json::from_str(&out(&output)).expect("JSON");
    let holds = &json["lanes"][0]["holds"];
    assert!(rate(holds) > 600.0, "{holds}");
    assert!((101..104).all(|seed| passes(text(&holds["text"]), seed, "120s")), "{holds}");
}

/// The primary could take 1,000 writes a second, but its replica applies at most 50.
#[test]
fn a_replica_that_falls_behind_limits_the_rate() {
    let found = found(&format!(
        "request write\ndatabase Db replicas=1 connections=10 time=10ms apply=20ms
call Users > Db\n{ERRORS}"
    ));
    assert!((43.0..=50.0).contains(&rate(&found["holds"])), "{found}");
    assert_eq!(broken(&found["breaks"]["goals"]), ["no backlog keeps growing"]);
    assert!(text(&found["cause"]["words"]).starts_with("Db-2 (replica) falls behind"), "{found}");
}

/// One request in a thousand blocks its worker for 17 s or more, so some seeds run out of workers early.
#[test]
fn the_margin_covers_a_lucky_seed() {
    let found = found(&format!(
        "service App workers=4 time=1.4ms p99=1.6s queue=0\ncall Users > App retries=2\n{ERRORS}"
    ));
    assert!(found["remarks"].to_string().contains("Chance matters here"), "{found}");
    assert!(found["measured"]["margin_percent"].as_u64() >= Some(20), "{found}");
}

#[test]
fn a_check_of_one_moment_is_a_goal_only_if_its_metric_has_none() {
    let text = format!(
        "{DESIGN}\n{APP}\nat 0s load 5/s\nexpect at 2s load.errors = 0\nexpect at 2s load.p99 < 1s
{ERRORS}\nuntil 8s"
    );
    let (json, _) = answer("breaking-point", &text, &["--estimate"]);
    let goals = json["lanes"][0]["holds"]["goals"].as_array().expect("goals");
    let goals = Vec::from_iter(goals.iter().map(|it| &it["goal"]));
    assert_eq!(goals, ["99 % within 1 s", "fewer than 1 % fail"]);
}

/// The mean of this log-normal work is 5 ms × e^(2.21² / 2), or 58 ms. So the worker takes 17 messages a
/// second, and near that rate it needs minutes to get over one slow message.
#[test]
fn consumers_that_stay_behind_for_minutes_do_not_keep_up() {
    let found = found(
        "queue Jobs\nservice Worker workers=1 p99=860ms\ncall Users > Jobs\ncall Jobs > Worker",
    );
    assert!(rate(&found["holds"]) <= 15.0, "{found}");
}
