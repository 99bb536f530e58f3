//! The first estimate of `interleave breaking-point`.
//!
//! By the bottleneck law, throughput is limited to 1 / the largest demand per server.
//! A demand is the number of visits of a request times the time of a visit. The tests compute each limit
//! from the settings of their design.

use serde_json::Value;

use super::{DESIGN, answer, ask, broken, checked, rate, text};
use crate::scenario_cli::out;

const ERRORS: &str = "expect at end load.errors < 1%";
/// 8 workers with 10 ms each: 800 a second.
const APP: &str = "service App replicas=2 workers=4 time=10ms\ncall Users > App";

fn estimate(lines: &str, options: &[&str]) -> (Value, i32) {
    answer("breaking-point", lines, &[options, &["--estimate"]].concat())
}

fn found(lines: &str, options: &[&str]) -> Value {
    estimate(lines, options).0["lanes"][0].clone()
}

/// The goal allows 1 % of errors, the queues take up to 100 requests each, and the search stops at 4 %.
fn assert_near(found: &Value, law: f64) {
    let (holds, breaks) = (rate(&found["holds"]), rate(&found["breaks"]));
    assert!((0.93..=1.07).contains(&(holds / law)), "{holds} for {law}: {}", found["cause"]);
    assert!(holds < breaks && breaks <= holds * 1.04, "{holds} and {breaks}");
}

/// Checks the limit and the cause of a design, and returns the words of the cause.
fn assert_limit(lines: &str, law: f64, kind: &str, part: &str) -> String {
    let found = found(&format!("{DESIGN}\n{lines}\n{ERRORS}"), &[]);
    assert_near(&found, law);
    let cause = &found["cause"];
    assert_eq!((text(&cause["kind"]), text(&cause["part"])), (kind, part), "{cause}");
    assert!(found["runs"].as_u64() <= Some(9), "{} runs", found["runs"]);
    text(&cause["words"]).to_string()
}

#[test]
fn a_service_is_limited_by_its_workers() {
    assert_limit(APP, 800.0, "workers", "App");
}

#[test]
fn a_caller_that_waits_for_a_full_database_is_not_the_cause() {
    let lines = "service App workers=32 time=1ms\ndatabase Orders connections=5 time=10ms
        call Users > App\ncall App > Orders";
    let words = assert_limit(lines, 5.0 / 0.010, "workers", "Orders");
    assert!(words.contains("App is busy because its workers wait for Orders"), "{words}");
}

#[test]
fn a_caller_that_waits_for_an_idle_database_is_the_cause() {
    let lines = "service App workers=8 time=1ms\ndatabase Orders connections=100 time=19ms
        call Users > App\ncall App > Orders";
    let words = assert_limit(lines, 8.0 / 0.020, "workers", "App");
    assert!(words.contains("mostly wait for calls"), "{words}");
}

#[test]
fn the_demand_counts_all_visits() {
    let lines = "service App workers=200 time=1ms\nservice Search workers=4 time=5ms
        call Users > App\ncall App > Search chance=50% times=3";
    assert_limit(lines, 4.0 / (0.5 * 3.0 * 0.005), "workers", "Search");
}

#[test]
fn replicas_do_not_relieve_the_primary_of_writes() {
    let lines = "request read\nrequest write share=50% does=write
        database Orders replicas=2 reads=replicas connections=4 time=10ms\ncall Users > Orders";
    let words = assert_limit(lines, 4.0 / (0.5 * 0.010), "hot_node", "Orders");
    assert!(words.contains("Orders-1 (primary)"), "{words}");
}

#[test]
fn shards_do_not_divide_a_single_key() {
    let lines = "database Orders shards=4 connections=6 time=10ms\ncall Users > Orders
        at 0s load 10/s keys=1";
    assert_limit(lines, 6.0 / 0.010, "hot_node", "Orders");
}

/// With equally likely keys, the hit rate of a full cache is its share of the keys.
#[test]
fn a_cache_divides_the_demand_of_its_database() {
    let lines = "request read\nservice App workers=200 time=1ms\ncache Cache capacity=500
        database Orders connections=4 time=10ms\ncall Users > App\ncall App > Orders cache=Cache
        at 0s load 10/s keys=1000";
    assert_limit(lines, 4.0 / (0.5 * 0.010), "workers", "Orders");
}

#[test]
fn a_rate_limit_is_named() {
    let lines = "balancer Gate limit=300\nservice App workers=32\ncall Users > Gate
        call Gate > App\nat 0s load 10/s spacing=even";
    assert_limit(lines, 300.0, "rate_limit", "Gate");
}

#[test]
fn a_bulkhead_is_named() {
    let lines = "service App workers=200 time=1ms\nservice Slow workers=200 time=50ms
        call Users > App\ncall App > Slow bulkhead=20\nat 0s load 10/s spacing=even";
    assert_limit(lines, 20.0 / 0.050, "bulkhead", "App");
}

#[test]
fn consumers_that_fall_behind_break_a_design_although_no_user_notices() {
    let lines = "service App workers=64 time=1ms\nqueue Mails\nservice Mailer workers=8 time=20ms
        call Users > App\ncall App > Mails mode=async chance=50%\ncall Mails > Mailer";
    assert_limit(lines, 8.0 / (0.5 * 0.020), "consumers", "Mailer");
}

#[test]
fn autoscaling_counts_with_all_its_replicas_unless_the_text_stays_as_written() {
    let lines = "service App max=4 workers=2 time=10ms startup=20s\ncall Users > App
        at 0s load 10/s\nuntil 20s";
    assert_limit(lines, 4.0 * 2.0 / 0.010, "workers", "App");
    assert_near(&found(&format!("{DESIGN}\n{lines}\n{ERRORS}"), &["--as-written"]), 2.0 / 0.010);
}

/// For each request, the leader of three takes five messages.
#[test]
fn a_protocol_without_goals_or_load_gets_both() {
    let lines = "raft nodes=3 heartbeat=500ms election=2s..3s\nnetwork delay=1ms
        at 0s fire n1 election\nat 0s serve all time=500us queue=10000";
    let (json, code) = estimate(lines, &[]);
    assert!(text(&json["notes"][0]).contains("99 % within 1 s, and fewer than 1 % fail"), "{json}");
    assert_near(&json["lanes"][0], 1.0 / (5.0 * 0.0005));
    assert!(text(&json["lanes"][0]["cause"]["words"]).starts_with("n1 (leader) saturates"));
    assert_eq!(code, 0);
}

/// The time in an M/M/1 queue is exponential with the rate μ − λ, so its median is ln 2 / (μ − λ).
#[test]
fn a_goal_about_latency_breaks_before_the_bottleneck_is_full() {
    let lines = "service App workers=1 queue=1000 time=exp(500us)\ncall Users > App
        expect at end load.p50 < 1.1ms";
    let found = found(&format!("{DESIGN}\n{lines}"), &[]);
    assert_near(&found, 2_000.0 - 0.693 / 0.001);
    assert_eq!(broken(&found["breaks"]["goals"]), ["50 % within 1.1 ms"]);
    assert_eq!((checked(&found["holds"]), checked(&found["breaks"])), (Some(0), Some(1)));
}

#[test]
fn a_goal_about_latency_alone_is_not_kept_by_refusing_requests() {
    let lines = "service App workers=4 queue=10 time=10ms\ncall Users > App
        at 0s load 1/s spacing=even\nexpect at end load.p99 < 1s";
    assert_near(&found(&format!("{DESIGN}\n{lines}"), &[]), 400.0);
}

#[test]
fn a_design_that_holds_at_the_limit_says_so() {
    let lines = format!("{DESIGN}\nservice App workers=100 time=1ms\ncall Users > App");
    let output = ask("breaking-point", &lines, &["--require", "10000", "--estimate"]);
    let headline = "First estimate: the goals hold at 10,000 requests a second, the most that can be simulated.";
    assert_eq!((out(&output).lines().next(), output.status.code()), (Some(headline), Some(0)));
}

#[test]
fn a_design_that_fails_at_any_rate_says_why() {
    let lines = format!("{DESIGN}\nservice App errors=20%\ncall Users > App\n{ERRORS}");
    let (json, code) = estimate(&lines, &[]);
    let found = &json["lanes"][0];
    assert_eq!((&found["holds"], code), (&Value::Null, 1));
    assert!(text(&found["cause"]["words"]).contains("App fails 20 % of its requests"), "{found}");
}

#[test]
fn stale_reads_do_not_hide_the_limit_of_the_other_goals() {
    let lines = "request read\nrequest write share=50% does=write\ncall Users > Orders
        database Orders replicas=1 reads=replicas lag=5s connections=4 time=10ms
        at 0s load 1/s keys=1\nexpect always read_your_writes";
    let found = found(&format!("{DESIGN}\n{lines}\n{ERRORS}"), &[]);
    assert_eq!(broken(&found["breaks"]["goals"]), ["users read their own writes"]);
    assert!(found["holds"].is_null(), "{found}");
    assert_near(&found["other_goals"], 4.0 / (0.5 * 0.010));
}

#[test]
fn faults_spikes_and_captions_are_left_out_and_named() {
    let lines =
        "at 0s load 100/s\nat 2s load 400/s for=10s\nat 14s crash App\nat 14.01s restart App
        say 1s \"Calm.\"\nexpect at 1s load.arrived < 200\nuntil 20s";
    let lines = format!("{DESIGN}\n{APP}\n{lines}\n{ERRORS}");
    let (json, _) = estimate(&lines, &[]);
    assert_near(&json["lanes"][0], 800.0);
    assert_eq!(json["notes"].as_array().map(Vec::len), Some(3), "{}", json["notes"]);
    assert_eq!(checked(&json["lanes"][0]["holds"]), Some(0));

    let written = found(&lines, &["--as-written"]);
    assert_near(&written, 800.0 / 4.0);
    assert!(text(&written["holds"]["text"]).contains("at 14s crash App"), "{written}");
}

#[test]
fn two_designs_side_by_side_each_get_an_answer() {
    let lines = "beside design\nfirst title \"=Small\"\nfirst service App workers=4 time=10ms
        second service App workers=12 time=10ms\ncall Users > App";
    let lines = format!("{DESIGN}\n{lines}\n{ERRORS}");
    let (json, code) = estimate(&lines, &["--require", "600"]);
    assert_near(&json["lanes"][0], 400.0);
    assert_near(&json["lanes"][1], 1_200.0);
    assert_eq!((&json["lanes"][1]["passed"], code), (&Value::Bool(true), 1));

    let table = out(&ask("breaking-point", &lines, &["--csv", "--estimate"]));
    assert_eq!(table.lines().count(), 3, "{table}");
    assert!(table.contains("'=Small"), "{table}");
}

#[test]
fn the_exit_code_says_whether_the_required_rate_holds() {
    let lines = format!("{DESIGN}\n{APP}\n{ERRORS}");
    let code =
        |rate| ask("breaking-point", &lines, &["--require", rate, "--estimate"]).status.code();
    assert_eq!(["700", "900/s", "0", "10001"].map(code), [0, 1, 2, 2].map(Some));
    assert_eq!(["700rps", "1k", "11k"].map(code), [0, 1, 2].map(Some));

    let spike = format!("{lines}\nat 0s load 1/s\nat 1s load 1000/s for=1ms");
    let options = ["--as-written", "--require", "100"];
    assert_eq!(ask("breaking-point", &spike, &options).status.code(), Some(3));
}

#[test]
fn a_run_without_load_or_clock_is_refused() {
    for (lines, why) in [
        ("raft clients=0", "add `clients=1`"),
        ("raft\nclock off", "goals need a clock"),
        ("ping", "this run takes no load"),
    ] {
        let output = ask("breaking-point", lines, &[]);
        assert!(String::from_utf8_lossy(&output.stderr).contains(why), "{output:?}");
        assert_eq!(output.status.code(), Some(2));
    }
}

#[test]
fn dead_letters_are_no_throughput() {
    let lines = "queue Jobs\nservice Worker workers=100 time=1ms\ncall Users > Jobs
database Orders connections=1 time=10ms queue=30\ncall Jobs > Worker\ncall Worker > Orders";
    assert_limit(lines, 1.0 / 0.010, "consumers", "Orders");
}

/// A message takes 1 + 0.5 deliveries, and a quarter of them end as dead letters at any rate.
#[test]
fn dead_letters_by_an_error_rate_do_not_hide_the_limit() {
    let lines = "queue Jobs deliveries=2\nservice Worker workers=9 time=10ms errors=50%
call Users > Jobs\ncall Jobs > Worker";
    assert_limit(lines, 9.0 / (1.5 * 0.010), "consumers", "Worker");
}

#[test]
fn slow_parts_and_long_queues_get_longer_runs() {
    for (lines, law) in [
        ("service App workers=80 time=8s", 10.0),
        ("service App workers=120 time=12s", 10.0),
        ("service App replicas=10 workers=1 time=100ms queue=10000", 100.0),
        ("queue App\nservice Worker workers=10 time=3s\ncall App > Worker", 3.0),
    ] {
        let text = format!("{DESIGN} patience=60s\n{lines}\ncall Users > App\n{ERRORS}");
        let holds = rate(&found(&text, &[])["holds"]);
        assert!((0.9..=1.05).contains(&(holds / law)), "{holds} for {lines}");
    }
}

#[test]
fn a_distant_consumer_is_limited_by_the_round_trip() {
    let lines = "region East\nregion West\nqueue Jobs in=East\nservice Worker in=West
call Users > Jobs\ncall Jobs > Worker";
    let words = assert_limit(lines, 16.0 / (0.080 + 0.005), "consumers", "Worker");
    assert!(words.contains("between East and West takes up to 80 ms"), "{words}");
}

#[test]
fn a_cold_cache_and_failed_asynchronous_calls_are_named() {
    for (lines, remark) in [
        ("cache Cache capacity=10000\ncall App > Orders cache=Cache", "after a cold start"),
        ("call App > Orders mode=async", "App goes on without Orders"),
    ] {
        let text = format!(
            "{DESIGN}\nrequest read\nservice App time=20ms\ndatabase Orders connections=1
call Users > App\n{lines}\nat 0s load 1/s keys=10000\n{ERRORS}"
        );
        let remarks = found(&text, &[])["remarks"].to_string();
        assert!(remarks.contains(remark), "{remarks}");
    }
}

#[test]
fn a_database_that_is_full_only_during_the_warm_up_is_the_cause() {
    let lines = "request read\nservice App workers=500 time=1ms\ncache Cache capacity=10000 ttl=off
database Orders connections=5 time=10ms\ncall Users > App\ncall App > Orders cache=Cache";
    let found = found(&format!("{DESIGN}\n{lines}\nat 0s load 1/s keys=10000\n{ERRORS}"), &[]);
    assert_eq!(text(&found["cause"]["part"]), "Orders", "{}", found["cause"]);
    assert!(found["remarks"].to_string().contains("after a cold start"), "{}", found["remarks"]);
}

/// Half of the requests hold one of 8 workers in the West for 2 + 2 × 18 + 2 ms.
#[test]
fn replicas_that_autoscaling_never_starts_do_not_count() {
    let lines = "region East\nregion West\nbetween East West one_way=18ms\nbalancer Gate
service App replicas=2 max=6 workers=8 queue=20 time=2ms in=East,West\ndatabase Orders time=2ms in=East
call Users > Gate\ncall Gate > App\ncall App > Orders";
    let words = assert_limit(lines, 2.0 * 8.0 / 0.040, "autoscaling", "App");
    assert!(words.starts_with("App saturates in West"), "{words}");
    let eager = lines.replace("max=6", "max=6 target=40%");
    assert_limit(&eager, 3.0 * 2.0 * 8.0 / 0.040, "hot_node", "App");
}

/// A cache misses each of 100 keys once in 2 s: 50 of 200 requests a second, but only 50 of 1,000.
#[test]
fn the_rate_of_the_text_is_tried_if_a_lower_one_fails() {
    let lines = "request page\nservice App workers=256\ncache Cache ttl=2s coalesce=on
database Db time=80ms connections=50\ncall Users > App\ncall App > Db cache=Cache
at 0s load 3000/s keys=100\nexpect at end load.p80 < 50ms";
    let (json, code) = estimate(&format!("{DESIGN}\n{lines}"), &["--require", "100"]);
    let found = &json["lanes"][0];
    assert!(rate(&found["holds"]) >= 3_000.0, "{found}");
    assert!(found["remarks"].to_string().contains("A lower rate is not always better"), "{found}");
    assert_eq!(code, 1);
}

/// 4 workers with 10 ms each take 400 requests a second. Long before that, some wait for over 10 ms.
#[test]
fn a_bound_is_a_goal_whatever_its_time() {
    for (expect, goal) in [
        ("always load.p99 < 20ms", "99 % within 20 ms, at all times"),
        ("never load.p99 >= 20ms", "99 % within 20 ms, at all times"),
        ("from 2s to 8s load.p99 < 20ms", "99 % within 20 ms, from 2 s on"),
        ("from 30s to end load.p99 < 20ms", "99 % within 20 ms, from 30 s on"),
        ("at 5s load.p99 < 20ms", "99 % within 20 ms"),
        ("at end App.load_busy < 60", "App.load_busy < 60"),
    ] {
        let lines = "service App time=10ms p99=15ms workers=4\ncall Users > App\nat 0s load 10/s";
        let lines = format!("{DESIGN}\n{lines}\nexpect {expect}\nuntil 40s");
        let (json, code) = estimate(&lines, &["--require", "300"]);
        let found = &json["lanes"][0];
        assert_eq!((broken(&found["breaks"]["goals"]), code), (vec![goal], 1), "{expect}");
        assert!(rate(&found["holds"]) > 80.0, "{expect}: {found}");
    }
}

/// The database needs 20 s for the 200 keys, and meanwhile each is asked for several times.
#[test]
fn a_cold_start_is_named_although_keys_miss_more_than_once() {
    let lines = "request read\nservice App workers=200 time=1ms\ncache Cache ttl=15m
database Orders connections=1 time=100ms\ncall Users > App\ncall App > Orders cache=Cache";
    let found = found(&format!("{DESIGN}\n{lines}\nat 0s load 5/s keys=200\n{ERRORS}"), &[]);
    assert!(found["remarks"].to_string().contains("after a cold start"), "{}", found["remarks"]);
}
