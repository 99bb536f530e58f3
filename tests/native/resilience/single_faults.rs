//! `interleave single-faults`, on systems whose weak points follow from their structure.

use serde_json::Value;

use super::{DESIGN, about, answer, ask, broken, checked, faults, text};
use crate::scenario_cli::out;

/// One balancer, three servers of which two suffice, and a database with a standby.
const SHOP: &str = "balancer Gate retries=1 timeout=200ms\nservice App replicas=3
    database Orders replicas=1 reads=primary failover=1s\ncall Users > Gate\ncall Gate > App
    call App > Orders timeout=100ms\nat 0s load 100/s\nuntil 12s";
const RECOVERY: &str = "expect at end load.recent.errors < 1%";

/// The name and the kind of each fault with a verdict, without slow replicas.
fn with_verdict(json: &Value, verdict: &str) -> Vec<String> {
    let chosen =
        faults(json).iter().filter(|fault| fault["verdict"] == verdict && fault["kind"] != "slow");
    chosen.map(|fault| format!("{} {}", text(&fault["kind"]), text(&fault["name"]))).collect()
}

#[test]
fn what_has_no_spare_breaks_the_goals() {
    let (json, code) = answer("single-faults", &format!("{DESIGN}\n{SHOP}\n{RECOVERY}"), &[]);
    assert_eq!(with_verdict(&json, "breaks"), ["node Gate", "part App", "part Orders"]);
    let survived = with_verdict(&json, "survived");
    assert!(survived[0].starts_with("node App-"), "{survived:?}");
    assert_eq!(survived[1..], ["node Orders-1", "node Orders-2", "node Control"]);
    assert_eq!(code, 1);

    for fault in faults(&json) {
        assert_eq!(checked(fault), Some(i32::from(fault["verdict"] == "breaks")), "{fault}");
    }
    let primary = about(&json, "Orders-1");
    assert_eq!(primary["fault"], "Orders-1 (primary) crashes");
    assert!(text(&primary["text"]).contains("at 5s crash Orders-1\n"), "{primary}");
}

/// The failover takes at least 1 s of 30, in which every request fails.
#[test]
fn a_failover_breaks_a_goal_about_the_whole_run_and_recovers() {
    let lines = format!("{DESIGN}\n{SHOP}\nexpect at end load.errors < 2%");
    let (json, _) = answer("single-faults", &lines, &[]);
    let (primary, gate) = (about(&json, "Orders-1"), about(&json, "Gate"));
    assert_eq!(broken(&primary["goals"]), ["fewer than 2 % fail"]);
    assert_eq!((&primary["recovered"], &gate["recovered"]), (&true.into(), &false.into()));
}

#[test]
fn a_failover_loses_acknowledged_writes_unless_they_are_synchronous() {
    let lines = |settings| {
        let design = format!("{DESIGN}\n{SHOP}\n{RECOVERY}\nexpect always acknowledged_kept");
        design.replace("failover=1s", &format!("failover=1s {settings}"))
    };
    let lost = |settings| {
        let (json, _) = answer("single-faults", &lines(settings), &[]);
        broken(&about(&json, "Orders-1")["goals"]).contains(&"no acknowledged write is lost")
    };
    assert_eq!([lost("lag=2s"), lost("sync=on")], [true, false]);
}

#[test]
fn a_lost_consumer_shows_as_a_backlog() {
    let lines = "queue Mails\nservice Mailer\ncall Users > Mails\ncall Mails > Mailer
        at 0s load 100/s\nuntil 10s";
    let (json, _) = answer("single-faults", &format!("{DESIGN}\n{lines}"), &[]);
    assert_eq!(broken(&about(&json, "Mailer")["goals"]), ["no backlog keeps growing"]);
}

/// Raft commits with any majority, which is 3 of 5 servers.
#[test]
fn a_region_may_fail_if_it_leaves_a_majority() {
    let raft = |regions| answer("single-faults", &format!("raft nodes=5\n{regions}"), &[]);
    let (even, code) = raft("region Frankfurt n1 n2\nregion Virginia n3 n4\nregion Tokyo n5");
    assert_eq!((with_verdict(&even, "survived").len(), code), (5 + 3 * 2 + 3, 0), "{even}");
    assert!(text(&even["notes"][0]).contains("fewer than 1 % fail in the last second"));

    let (uneven, code) = raft("region Frankfurt n1 n2 n3\nregion Virginia n4\nregion Tokyo n5");
    assert_eq!(
        (with_verdict(&uneven, "breaks"), code),
        (vec!["region_crashed Frankfurt".into(), "region_cut_off Frankfurt".into()], 1)
    );
}

#[test]
fn a_design_needs_each_part_in_a_second_region() {
    let lines = "region East\nregion West\nbetween East West one_way=5ms
        service App replicas=2 in=East,West\ndatabase Orders in=East\ncall Users > App
        call App > Orders\nat 0s load 100/s\nuntil 12s";
    let (json, _) = answer("single-faults", &format!("{DESIGN}\n{lines}"), &[]);
    let breaks =
        ["part App", "node Orders", "region_crashed East", "region_cut_off East", "link East|West"];
    assert_eq!(with_verdict(&json, "breaks"), breaks);
}

#[test]
fn the_faults_of_the_script_are_left_out_unless_it_stays_as_written() {
    let lines = format!("{DESIGN}\n{SHOP}\n{RECOVERY}\nat 1s crash Orders-2");
    let verdict =
        |options| about(&answer("single-faults", &lines, options).0, "Orders-1")["verdict"].clone();
    assert_eq!([verdict(&[]), verdict(&["--as-written"])], ["survived", "breaks"]);
}

#[test]
fn no_fault_is_tried_if_the_load_alone_breaks_a_goal() {
    let lines = format!("{DESIGN}\n{SHOP}\nexpect at end load.p99 < 1ms");
    let output = ask("single-faults", &lines, &[]);
    assert!(
        out(&output).contains("This goal breaks without a fault: 99 % within 1 ms"),
        "{output:?}"
    );
    assert_eq!((out(&output).lines().count(), output.status.code()), (3, Some(1)));
}

#[test]
fn known_weak_points_can_be_allowed() {
    let lines = format!("{DESIGN}\n{SHOP}\n{RECOVERY}");
    let code = |names: &[&str]| {
        let options: Vec<&str> = names.iter().flat_map(|name| ["--allow", name]).collect();
        ask("single-faults", &lines, &options).status.code()
    };
    let codes = [code(&["gate", "App", "Orders"]), code(&["Gate", "App"]), code(&["Gat"])];
    assert_eq!(codes, [0, 1, 2].map(Some));
}

#[test]
fn a_table_has_a_row_for_each_fault_of_each_run() {
    let lines =
        "beside design\nfirst title \"=One\"\nfirst service App\nsecond service App replicas=2
        call Users > App\nat 0s load 50/s";
    let table = out(&ask("single-faults", &format!("{DESIGN}\n{lines}"), &["--csv"]));
    let verdicts: Vec<bool> = table.lines().skip(1).map(|row| row.contains("survived")).collect();
    assert_eq!(verdicts, [false, true, true, false], "{table}");
    assert!(table.contains("'=One"), "{table}");
}

#[test]
fn a_run_without_load_is_judged_by_its_properties() {
    let lines = "raft nodes=3 clients=0\nexpect always election_safety";
    let (json, code) = answer("single-faults", lines, &[]);
    assert_eq!((with_verdict(&json, "survived").len(), code), (3, 0));
}

#[test]
fn a_run_lasts_until_its_fault_has_had_its_effect() {
    for (lines, name, verdict) in [
        ("cache Cache\ndatabase Orders\ncall App > Orders cache=Cache", "Orders", "breaks"),
        (
            "cache Cache ttl=off\ndatabase Orders\ncall App > Orders cache=Cache",
            "Orders",
            "survived",
        ),
        (
            "database Orders replicas=1 reads=primary failover=10s\ncall App > Orders timeout=100ms",
            "Orders-1",
            "survived",
        ),
    ] {
        let text = format!(
            "{DESIGN}\nrequest read\nservice App\ncall Users > App\n{lines}
at 0s load 50/s keys=5\nuntil 4s"
        );
        let (json, _) = answer("single-faults", &text, &[]);
        assert_eq!(about(&json, name)["verdict"], verdict, "{lines}");
    }
}

#[test]
fn a_breaker_that_turns_a_backlog_into_dead_letters_is_no_cure() {
    let lines = "queue Jobs\nservice Worker\ndatabase Orders\ncall Users > Jobs\ncall Jobs > Worker
call Worker > Orders breaker=5s\nat 0s load 100/s\nuntil 20s";
    let (json, _) = answer("single-faults", &format!("{DESIGN}\n{lines}"), &[]);
    let goal = "fewer than 1 % of the messages become dead letters";
    assert_eq!(broken(&about(&json, "Orders")["goals"]), [goal]);
}

#[test]
fn a_sparse_load_is_judged_and_warnings_are_repeated() {
    for seed in 1..6 {
        let lines = "service App\nservice Spare\ncall Users > App\nat 0s load 1/s\nuntil 20s";
        let (json, _) = answer("single-faults", &format!("{DESIGN}\nseed {seed}\n{lines}"), &[]);
        assert_eq!(with_verdict(&json, "breaks"), ["node App"]);
        assert!(text(&json["warnings"][0]).starts_with("no request reaches Spare"), "{json}");
    }
}

#[test]
fn a_note_says_why_clients_do_not_retry() {
    for (head, why) in
        [("quorum_store", "a repeated request"), ("raft nodes=3\nclients retry=off", "retry=on")]
    {
        let (json, _) = answer("single-faults", head, &[]);
        assert!(json["notes"].to_string().contains(why), "{}", json["notes"]);
    }
}

#[test]
fn a_lucky_last_second_is_no_survival() {
    // Without health checks a tenth of the requests go to the lost server. All five requests of a
    // second miss it with a probability of 0.9⁵ = 59 %.
    let lines = "balancer Gate policy=random check=off\nservice App replicas=10
call Users > Gate\ncall Gate > App\nat 0s load 5/s\nuntil 10s";
    for seed in 1..13 {
        let (json, _) = answer("single-faults", &format!("{DESIGN}\nseed {seed}\n{lines}"), &[]);
        assert_eq!(with_verdict(&json, "breaks").len(), 3, "seed {seed}");
        let mut crashes = faults(&json).iter().filter(|fault| fault["kind"] != "slow");
        assert!(crashes.all(|fault| checked(fault) == Some(1)), "seed {seed}");
    }
}

#[test]
fn lost_writes_are_told_even_if_no_goal_is_about_them() {
    let lost = "breaks “no acknowledged write is lost”, which is not promised";
    let lines = SHOP.replace("failover=1s", "failover=1s lag=1s");
    let (json, _) = answer("single-faults", &format!("{DESIGN}\n{lines}\n{RECOVERY}"), &[]);
    for (name, loses) in [("Orders-1", true), ("Orders-2", false)] {
        let fault = about(&json, name);
        assert_eq!(fault["verdict"], "survived");
        assert_eq!(fault["remarks"].to_string().contains(lost), loses, "{fault}");
    }
}

#[test]
fn a_split_brain_is_told_although_its_clients_get_answers() {
    let lines = "primary_replica nodes=3 clients=1\nregion Home n1 c1\nregion Away n2 n3";
    let (json, _) = answer("single-faults", lines, &[]);
    let split = faults(&json).iter().filter(|it| it["remarks"].to_string().contains("2 primaries"));
    assert_eq!(
        Vec::from_iter(split.map(|it| text(&it["kind"]))),
        ["region_cut_off", "region_cut_off", "link"]
    );
}
