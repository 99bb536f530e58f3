//! A single fault is judged by what follows it.

use serde_json::Value;

use super::{DESIGN, about, answer, ask, broken, checked, faults, text};
use crate::scenario_cli::out;

const ERRORS: &str = "expect at end load.errors < 1%";
const FAILOVER: &str =
    "service App workers=200\ndatabase Db replicas=1 reads=primary sync=on failover=3s
call Users > App\ncall App > Db timeout=100ms\nat 0s load 50/s";

fn tried(lines: &str) -> Value {
    answer("single-faults", &format!("{DESIGN}\n{lines}"), &[]).0
}

fn number(value: &Value) -> u64 {
    value.as_u64().unwrap_or_else(|| panic!("{value} is no number"))
}

#[test]
fn the_healthy_time_before_a_fault_does_not_make_up_for_it() {
    let json = tried(&format!(
        "request browse\nrequest redeem share=1.6%\nservice App\nservice Coupons\ncall Users > App
call App > Coupons for=redeem timeout=100ms\nat 0s load 500/s\n{ERRORS}\nuntil 20s"
    ));
    let fault = about(&json, "Coupons");
    assert_eq!((broken(&fault["goals"]), checked(fault)), (vec!["fewer than 1 % fail"], Some(1)));
    assert!((12_000..20_000).contains(&number(&fault["aftermath"]["errors_ppm"])), "{fault}");
    assert!(fault["aftermath"]["outage_us"].is_null(), "{fault}");
}

#[test]
fn the_answer_does_not_depend_on_until() {
    let lines = |until| format!("{FAILOVER}\nexpect at end load.errors < 5%\nuntil {until}");
    assert_eq!(tried(&lines("2s")), tried(&lines("3600s")));
}

#[test]
fn until_does_not_decide_what_is_a_goal() {
    let faults = |until| {
        let json = tried(&format!(
            "service Api replicas=2 workers=2 time=40ms\ncall Users > Api\nat 0s load 30/s
expect at 10s load.p99 < 100ms\nexpect at end load.p50 < 1s\nuntil {until}"
        ));
        faults(&json).to_vec()
    };
    assert_eq!(faults("10s"), faults("12s"));
}

/// Until two health checks have failed, a third of 10 requests a second fails: about 2 % in 30 s.
#[test]
fn a_narrow_escape_is_tried_with_other_seeds() {
    let lines =
        "design\nnetwork delay=0.5ms\nbalancer LB\nservice Api replicas=3 workers=8 time=20ms
database DB replicas=1 reads=primary\ncall Users > LB\ncall LB > Api\ncall Api > DB
at 0s load 10/s\nexpect at end load.errors < 2%";
    let (json, _) = answer("single-faults", lines, &[]);
    let fault = about(&json, "Api-1");
    assert!(text(&fault["goals"][0]["value"]).contains("with seed"), "{fault}");
    assert_eq!(fault["verdict"], "breaks");

    // With this seed only 3 requests fail, of 7 that may.
    let few = "design\nseed 9\nnetwork delay=0.5ms\nbalancer LB\nservice Web replicas=4 time=15ms
call Users > LB\ncall LB > Web\nat 0s load 12/s\nexpect at end load.errors < 2%";
    let (json, _) = answer("single-faults", few, &[]);
    let fault = about(&json, "Web-1");
    assert!(
        fault["verdict"] == "breaks" || fault["remarks"].to_string().contains("narrowly"),
        "{fault}"
    );
}

#[test]
fn an_outage_lasts_as_long_as_its_failover() {
    let json = tried(FAILOVER);
    let (primary, state) = (about(&json, "Db-1"), &about(&json, "Db-1")["aftermath"]);
    assert!((2_500_000..4_000_000).contains(&number(&state["outage_us"])), "{state}");
    assert!((110..200).contains(&number(&state["failed"])), "{state}");
    assert_eq!((number(&state["errors_ppm"]), number(&state["backlog"])), (0, 0));
    assert!((10_000..11_000).contains(&number(&state["p99_us"])), "{state}");
    assert_eq!(primary["verdict"], "survived");
    assert_eq!(about(&json, "Control")["aftermath"]["outage_us"], 0);

    let printed = out(&ask("single-faults", &format!("{DESIGN}\n{FAILOVER}"), &[]));
    assert!(printed.contains("an outage of 3") && printed.contains("then 0 % fail"), "{printed}");
}

#[test]
fn a_failure_behind_a_cache_begins_when_its_values_expire() {
    let json = tried(
        "request read\nservice App\ncache Cache ttl=100s\ndatabase Db\ncall Users > App
call App > Db cache=Cache\nat 0s load 20/s keys=3",
    );
    let at = number(&about(&json, "Db")["fails_at_us"]);
    assert!((99_000_000..103_000_000).contains(&at), "{at}");
}

#[test]
fn the_loss_of_the_only_consumer_breaks_a_queue_however_rare_its_messages_are() {
    for share in ["1%", "0.001%"] {
        let json = tried(&format!(
            "request browse\nrequest buy share={share} does=write\nservice App replicas=2\nqueue Mails
service Mailer\ncall Users > App retries=1\ncall App > Mails for=buy\ncall Mails > Mailer
at 0s load 100/s\nuntil 20s"
        ));
        assert_eq!(broken(&about(&json, "Mailer")["goals"]), ["no backlog keeps growing"]);
    }
}

/// Both regions still reach the users, and the writes of one do not reach the primary.
#[test]
fn a_cut_between_two_regions_is_tried() {
    let lines = format!(
        "{DESIGN}\nregion Frankfurt\nregion Virginia\nservice App replicas=4 workers=64 in=Frankfurt,Virginia
database Db replicas=1 sync=on failover=1s in=Frankfurt,Virginia\ncall Users > App retries=1
call App > Db timeout=400ms\nat 0s load 50/s keys=1000"
    );
    let (json, _) = answer("single-faults", &lines, &["--allow", "Virginia"]);
    let cut = about(&json, "Frankfurt|Virginia");
    assert_eq!((text(&cut["kind"]), text(&cut["verdict"])), ("link", "breaks"));
    assert_eq!((&cut["allowed"], checked(cut)), (&Value::Bool(true), Some(1)));
}

/// Health checks find a crashed replica, but not one that needs 200 ms in place of 20.
#[test]
fn a_slow_replica_can_be_worse_than_a_crashed_one() {
    let json = tried(
        "balancer Gate check=100ms retries=1 timeout=500ms\nservice App replicas=3 time=20ms
call Users > Gate\ncall Gate > App\nat 0s load 60/s\nexpect at end load.p95 < 100ms",
    );
    let of_app = faults(&json).iter().filter(|it| it["part"] == "App");
    let verdicts = Vec::from_iter(of_app.map(|it| (text(&it["kind"]), text(&it["verdict"]))));
    assert_eq!(verdicts, [("node", "survived"), ("slow", "breaks"), ("part", "breaks")]);
}

#[test]
fn an_asynchronous_failover_is_not_survived_by_luck() {
    let lines = |seed, settings| {
        format!(
            "seed {seed}\nservice App\ndatabase Db replicas=1 {settings}\ncall Users > App retries=1
call App > Db\nat 0s load 40/s keys=1000\nexpect always acknowledged_kept"
        )
    };
    for seed in 1..4 {
        let json = tried(&lines(seed, ""));
        let primary = about(&json, "Db-1");
        assert_eq!((text(&primary["verdict"]), checked(primary)), ("breaks", Some(1)));
    }
    // Hardly any write is on its way for a microsecond.
    let printed = out(&ask("single-faults", &format!("{DESIGN}\n{}", lines(1, "lag=1us")), &[]));
    let primary =
        printed.lines().find(|it| it.contains("Db-1 (primary) crashes")).expect("its line");
    assert!(primary.starts_with("survived") && primary.contains("not guaranteed"), "{printed}");
    assert!(!tried(&lines(1, "sync=on")).to_string().contains("lags"));
}

/// One replica takes 133 requests a second.
#[test]
fn the_loss_of_a_whole_part_can_be_allowed_without_that_of_a_replica() {
    let lines = format!(
        "{DESIGN}\nservice App replicas=2 workers=4 time=30ms\ncall Users > App retries=1
at 0s load 200/s\n{ERRORS}"
    );
    let (json, code) = answer("single-faults", &lines, &["--allow-whole", "App"]);
    let allowed = faults(&json).iter().filter(|it| it["allowed"] == true);
    assert_eq!((Vec::from_iter(allowed.map(|it| text(&it["kind"]))), code), (vec!["part"], 1));
    let code = |options| ask("single-faults", &lines, options).status.code();
    assert_eq!([code(&["--allow", "App"]), code(&["--allow-whole", "App-1"])], [0, 2].map(Some));
}

#[test]
fn a_bound_for_all_times_counts_the_outage() {
    let json = tried(&format!("{FAILOVER}\nexpect always load.recent.errors < 10%"));
    let primary = about(&json, "Db-1");
    let goal = "fewer than 10 % fail in the last second, at all times";
    assert_eq!(
        (broken(&primary["goals"]), &primary["recovered"]),
        (vec![goal], &Value::Bool(true))
    );
    assert_eq!(about(&json, "Control")["verdict"], "survived");
}

/// With one of them slow, the consumers take 1 / 51 ms + 1 / 501 ms, or 21.6 messages a second.
#[test]
fn a_short_backlog_is_watched_until_it_settles_or_grows() {
    for (rate, verdict) in [(20, "survived"), (23, "breaks")] {
        let json = tried(&format!(
            "queue Jobs\nservice Worker replicas=2 workers=1 time=50ms\ncall Users > Jobs
call Jobs > Worker\nat 0s load {rate}/s"
        ));
        let all = json["lanes"][0]["faults"].as_array().expect("faults");
        let slow = all.iter().find(|it| it["kind"] == "slow").expect("a slow replica");
        assert_eq!(slow["verdict"], verdict, "{slow}");
    }
}

/// App serves 46 requests a second with or without the replica, but not each of 30 twice.
#[test]
fn a_fault_that_sets_off_a_retry_storm_says_so() {
    let json = tried(
        "balancer Front retries=1\nservice App replicas=2 workers=2 time=80ms\ndatabase Db replicas=1
call Users > Front\ncall Front > App\ncall App > Db\nat 0s load 30/s keys=200",
    );
    let has_storm = |name| about(&json, name)["remarks"].to_string().contains("retry storm");
    assert_eq!(["Db-2", "App", "Front"].map(has_storm), [true, false, false], "{json}");
}

#[test]
fn the_value_of_a_goal_about_the_last_second_is_called_an_average() {
    let json = tried("service App\ncall Users > App\nexpect at end load.recent.errors < 1%");
    assert_eq!(about(&json, "App")["goals"][0]["value"], "100 % on average");
}
