//! Repairs do not cause a collapse, and a run that meets a real one says so.

use interleave::scenario::{parse, run};
use interleave::sim::session::Watch;

use crate::warnings::warnings;

const SECOND: u64 = 1_000_000;

fn collapse(lines: &str) -> Option<String> {
    let text = format!("interleave 1\n{lines}\n");
    let found = warnings("check", &text);
    assert_eq!(found, warnings("run", &text));
    found.into_iter().find(|it| it.starts_with("the run ") || it.starts_with("requests fail"))
}

/// The link carries 430 requests a second. After the outage, each of 300 is sent seven times.
#[test]
fn a_retry_storm_is_named_with_a_cure_that_works() {
    let storm =
        "at 0s bandwidth 43kB/s\nat 1s load 300/s\nat 6s crash n1\nat 9s restart n1\nuntil 20s";
    let warning = collapse(&format!("idempotence clients=1\n{storm}")).expect("a warning");
    assert!(
        warning.contains("retry storm") && warning.contains("`clients timeout=2s retry=off`"),
        "{warning}"
    );
    let cured = format!(
        "idempotence clients=1\nclients timeout=2s retry=off\n{storm}\nexpect at end load.recent.errors = 0"
    );
    assert_eq!(collapse(&cured), None);

    let storm = "at 0s load 8/s spacing=even\nat 2s slow n2 10x\nat 5s slow n2 1x\nuntil 15s";
    let warning = collapse(&format!("overload\n{storm}")).expect("a warning");
    assert!(
        warning.contains("Server is saturated") && warning.contains("`retries=0`"),
        "{warning}"
    );
}

/// Three replicas serve 200 requests a second. A queue of 6 empties in 90 ms, well within the timeout.
#[test]
fn both_cures_end_a_storm_of_services_after_a_crash() {
    let design = |queue: &str, budget: &str| {
        format!(
            "design\nnetwork delay=1ms\nusers Users\nservice Api replicas=2 workers=400 time=2ms
service Price replicas=4 workers=2 time=30ms p99=60ms {queue}\ncall Users > Api
call Api > Price timeout=200ms retries=3 {budget}\nat 0s load 160/s\nat 10s crash Price-2\nuntil 40s"
        )
    };
    let warning = collapse(&design("", "")).expect("a warning");
    assert!(warning.contains("a shorter `queue`, or `budget=on`"), "{warning}");
    for cured in [design("queue=6", ""), design("", "budget=on")] {
        assert_eq!(collapse(&format!("{cured}\nexpect at end load.errors < 5%")), None);
    }
}

/// Users that give up cannot replace what they have written, so ever more siblings travel.
#[test]
fn growing_siblings_are_named_with_a_cure_that_works() {
    let run = "at 0s bandwidth 51kB/s\nat 3s load 127/s keys=46\nat 16s crash n1\nat 19s restart n1
until 35s";
    let head = "quorum_store nodes=3 clients=3 read=1";
    let warning = collapse(&format!("{head}\n{run}")).expect("a warning");
    assert!(warning.ends_with("The fix is `conflicts=last_writer_wins`."), "{warning}");
    let recovers = "expect at end load.recent.errors = 0";
    assert_eq!(collapse(&format!("{head} conflicts=last_writer_wins\n{run}\n{recovers}")), None);
}

/// The router's queue stays full, but most requests get through at some attempt.
#[test]
fn a_retry_storm_whose_retries_succeed_is_named_too() {
    let run = "sharding clients=1\nat 0s serve all time=2.8ms queue=100\nat 3s load 90/s
at 10s crash all\nat 13s restart all\nuntil 30s";
    let warning = collapse(run).expect("a warning");
    assert!(warning.contains("retry storm") && warning.contains("times as long"), "{warning}");
}

/// The database takes 20 queries a second, and the cache has saved it the rest.
#[test]
fn a_cache_that_does_not_refill_is_named_with_a_cure_that_works() {
    let run = "at 0s load 60/s over=20s keys=100\nat 40s crash n2\nat 43s restart n2\nuntil 70s";
    let warning = collapse(&format!("caching\n{run}")).expect("a warning");
    assert!(warning.ends_with("do not refill it. The fix is `workers=4`."), "{warning}");
    let recovers = "expect at end load.recent.errors = 0";
    assert_eq!(collapse(&format!("caching workers=4\n{run}\n{recovers}")), None);
}

#[test]
fn neither_an_outage_nor_too_much_load_is_a_retry_storm() {
    for lines in [
        "at 1s load 300/s\nat 6s crash n1",
        "at 1s load 900/s",
        "at 1s load 300/s\nat 6s bandwidth 10kB/s",
    ] {
        let text = format!("idempotence clients=1\nat 0s bandwidth 43kB/s\n{lines}\nuntil 12s");
        assert_eq!(collapse(&format!("{text}\nexpect at end load.recent.errors > 50%")), None);
    }
}

#[test]
fn a_recovery_from_an_outage_is_no_retry_storm() {
    let lines = "raft nodes=3\nat 0s serve all time=2ms\nat 1s load 60/s\nat 10s crash all
at 13s restart all\nuntil 14.5s";
    assert_eq!(collapse(lines), None);
}

/// Each runs at about 70 % of its capacity, and gets three times that capacity for 4 s.
#[test]
fn the_repetitions_of_servers_do_not_keep_a_spike_alive() {
    for (head, rate) in [
        ("atomic_register\nat 0s bandwidth 15kB/s", 51),
        ("quorum_store conflicts=last_writer_wins\nat 0s bandwidth 15kB/s", 153),
        ("quorum_store conflicts=last_writer_wins\nat 0s serve all time=4ms queue=1000", 112),
        ("quorum_store conflicts=last_writer_wins\nat 0s serve all time=10ms queue=1000", 44),
        ("pbft\nclients timeout=2s retry=off\nat 0s bandwidth 15kB/s", 25),
    ] {
        let spike = rate * 30 / 7;
        let load = format!("at 2s load {rate}/s keys=500\nat 20s load {spike}/s for=4s");
        super::check(&format!("{head}\n{load}\nexpect at end load.recent.errors = 0\nuntil 120s"));
    }
}

/// At 10 kB/s, a few repetitions at each timeout would fill a link by themselves.
#[test]
fn servers_repeat_nothing_on_a_congested_link() {
    for protocol in ["multi_paxos", "zab", "pbft", "consistent_hashing"] {
        super::check(&format!(
            "{protocol}\nclients timeout=2s retry=off\nat 0s bandwidth 10kB/s\nat 1s load 15/s
at 10s load 200/s for=5s\nexpect at end load.recent.errors = 0
expect at end load.recent.mean < 400ms\nuntil 120s"
        ));
    }
}

#[test]
fn a_retry_storm_is_named_while_a_server_is_down_that_was_not_needed() {
    let run = "raft\nat 0s bandwidth 10kB/s\nat 1s load 18/s\nat 5s crash leader
at 25s load 200/s for=5s\nuntil 150s";
    let warning = collapse(run).expect("a warning");
    assert!(warning.contains("The fix is to retry later: `clients timeout=2s`, if"), "{warning}");
    let cure = "clients timeout=2s\nexpect at end load.recent.errors = 0";
    assert_eq!(collapse(&format!("{run}\n{cure}")), None);
}

#[test]
fn retries_that_hide_a_slow_replica_are_no_storm() {
    let lines = "design\nnetwork delay=1ms\nusers U\nbalancer B retries=3 timeout=300ms
service A replicas=3 workers=1 time=20ms\ncall U > B\ncall B > A\nat 0s load 60/s\nat 22s slow A-3 3x
expect at end load.errors = 0\nuntil 80s";
    assert_eq!(collapse(lines), None);
}

#[test]
fn users_that_stay_with_a_crashed_server_are_named() {
    let run = "raft\nat 1s load 15/s\nat 5s crash leader\nuntil 20s";
    let warning = collapse(&format!("{run}\nclients retry=off")).expect("a warning");
    assert!(warning.contains("never turn to another server"), "{warning}");
    assert_eq!(collapse(run), None);
}

/// The storm follows the leader, which changes so often that no server is busy for a whole second.
#[test]
fn a_retry_storm_that_moves_between_servers_is_named() {
    let run = "multi_paxos nodes=3 clients=3 window=4 bundle=8\nseed 9248\nat 0s bandwidth 50kB/s
at 0s serve all time=1.8ms\nat 4s load 94/s keys=1000\nat 114s crash all\nat 117s restart all
until 132.999999s";
    assert!(collapse(run).is_some_and(|it| it.contains("retry storm")));
}

#[test]
fn pbft_keeps_its_primary_on_a_slow_link_and_warns_of_a_lossy_one() {
    let head = "pbft\nclients timeout=2s retry=off";
    super::check(&format!(
        "{head}\nat 0s bandwidth 5kB/s\nat 1s load 8/s\nexpect at end load.errors < 1%\nuntil 600s"
    ));
    let lossy = format!(
        "interleave 1\n{head}\nnetwork loss=2%\nat 0s bandwidth 20kB/s\nat 1s load 15/s\nat 5s crash n3
until 60s\n"
    );
    assert!(warnings("check", &lossy)[0].starts_with("`timeout` (200ms) should be longer"));
    let cured = lossy.replace("pbft", "pbft timeout=1s") + "expect at end load.errors < 10%\n";
    assert_eq!(warnings("check", &cured), [""; 0]);
}

#[test]
fn an_overload_without_a_known_cure_is_named_too() {
    let lines = "atomic_register\nat 0s bandwidth 15kB/s\nat 2s load 51/s keys=500
at 20s load 219/s for=4s\nuntil 30s";
    let warning = collapse(lines).expect("a warning");
    assert!(
        warning.contains("100 % of the requests fail. This load was served before"),
        "{warning}"
    );
}

#[test]
fn a_load_that_was_always_too_high_is_not_said_to_have_been_served() {
    let lines = "raft\nclients timeout=2s retry=off\nat 0s serve all time=5ms queue=2000
at 1s load 25/s keys=100\nexpect at end load.recent.errors > 50%\nuntil 70s";
    assert_eq!(collapse(lines), None);
}

#[test]
fn a_run_says_what_its_protocol_does_not_repair() {
    let lines = "locks work=2s..2s lease=1s\nat 0.1s n3 update\nuntil 30s";
    assert!(collapse(lines).is_some_and(|warning| warning.contains("outlasts its `lease`")));
    assert_eq!(collapse(&lines.replace("lease=1s", "lease=3s")), None);
}

/// The events of ten seconds long after a load has ended, while some servers stay down.
fn idle_events(protocol: &str, down: &[&str], rate: u32) -> u64 {
    let crashes = String::from_iter(down.iter().map(|node| format!("at 2s crash {node}\n")));
    let text = format!(
        "interleave 1\n{protocol}\nat 1s load {rate}/s\n{crashes}at 5s load off\nuntil 40s"
    );
    let scenario = parse(&text).scenario.expect("a valid text");
    let mut session = scenario.start(Watch::RAW).expect("it starts");
    let [before, after] = [30, 40].map(|second| {
        run::advance(&mut *session, second * SECOND).expect("no limit");
        session.step_count()
    });
    after - before
}

#[test]
fn abandoned_requests_are_not_repeated_for_ever() {
    for (protocol, down) in [
        ("pbft", &["n1", "n2"][..]),
        ("atomic_register", &["n2", "n3"]),
        ("quorum_store", &["n2", "n3"]),
        ("sharding", &["n3"]),
        ("consistent_hashing", &["n1", "n2"]),
    ] {
        // Replicas of PBFT that wait for a view repeat their request for it, once for each status.
        let (without, with) = (idle_events(protocol, down, 1), idle_events(protocol, down, 50));
        assert!(
            with <= without + without / 4,
            "{protocol}: {with} events, and {without} after a light load"
        );
    }
}

/// These must finish what they have begun, so they go on, but with a few messages at a time.
#[test]
fn unfinished_work_is_repeated_at_a_bounded_rate() {
    for (protocol, down) in [("multi_paxos nodes=3", &["n2", "n3"][..]), ("saga", &["n3"])] {
        let (some, many) = (idle_events(protocol, down, 50), idle_events(protocol, down, 200));
        assert!(
            many <= some + some / 4,
            "{protocol}: {many} events, and {some} after a lighter load"
        );
    }
}
