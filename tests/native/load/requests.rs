//! The traces of single requests. With fixed times, each wait can be computed by hand.

use std::collections::BTreeSet;

use interleave::sim::load::Fate;
use interleave::sim::meter::Metric;
use interleave::sim::request::{Pick, RequestTrace, Tracer, Wait};
use interleave::sim::session::{Session, Watch};
use interleave::types::{SECOND, Time};
use serde_json::Value;

use super::{MS, played, read, total};
use crate::expected;
use crate::scenario_cli::{interleave_with, out};

/// Every message takes 1 ms.
const HEAD: &str = "design\nnetwork delay=1ms";
/// A read of one key at 0 s, and another at 1 s.
const READS: &str = "request get\nat 0s load 1/s spacing=even keys=1\nat 1.5s load off";
const WRITES: &str = "request put does=write\nat 0s load 1/s spacing=even keys=1\nat 1.5s load off";
const APP: &str = "users Users\nservice App time=5ms\ncall Users > App";

/// All kinds of parts, random times, and faults of every sort.
const SHOP: &str = "design\nnetwork delay=0.2ms..2ms loss=1% duplicate=1%
users Users patience=300ms retries=1 backoff=20ms
request browse
request buy share=30% does=write
balancer Balancer limit=150
service App replicas=2 workers=2 queue=4 time=5ms p99=30ms errors=3% timeout=80ms
service Prices time=exp(8ms)
cache Cache coalesce=on ttl=200ms
database Orders replicas=1 sync=on connections=2 failover=off
queue Mails redelivery=200ms
service Mailer time=20ms errors=30%
call Users > Balancer
call Balancer > App
call App > Orders cache=Cache retries=2 backoff=5ms breaker=200ms
call App > Prices mode=parallel times=2 optional=on
call App > Mails for=buy mode=async
call Mails > Mailer
at 0s load 100/s keys=5
at 0.5s crash App-2
at 0.7s restart App-2
at 0.9s pause Cache for 50ms
at 1.1s crash Mails
at 1.3s restart Mails
at 1.4s slow Orders-1 20x
at 1.6s slow Orders-1 1x
at 1.8s crash Users
at 1.9s restart Users
at 2.2s load off
until 4s";

fn follow(run: &dyn Session, number: u64) -> RequestTrace {
    Tracer::new(run, number, 10 * SECOND).and_then(Tracer::finish).expect("it arrives")
}

fn trace(lines: &str, number: u64) -> RequestTrace {
    follow(&*read(&format!("{HEAD}\n{lines}")).start(Watch::RAW).expect("it starts"), number)
}

/// Compares the parts of the latency with milliseconds, in any order.
#[track_caller]
fn assert_waits(trace: &RequestTrace, expected: &[(&str, Wait, Time)]) {
    let found = trace.shares().into_iter().map(|it| (it.name, it.wait.id(), it.time));
    let expected = expected.iter().map(|(name, wait, ms)| (name.to_string(), wait.id(), ms * MS));
    assert_eq!(BTreeSet::from_iter(found), BTreeSet::from_iter(expected), "{:#?}", trace.text());
}

/// Each row as its name, indented by its depth, with its remarks.
fn outline(trace: &RequestTrace) -> Vec<String> {
    let lines = trace.rows.iter().map(|row| {
        let remarks: String = row.remarks.iter().map(|it| format!("; {}", it.text)).collect();
        format!("{}{}{remarks}", " ".repeat(row.depth), row.name)
    });
    lines.collect()
}

#[test]
fn a_miss_goes_on_to_the_database_and_a_hit_does_not() {
    let lines = format!(
        "{APP}\ncache Cache time=1ms\ndatabase Db time=10ms\ncall App > Db cache=Cache\n{READS}"
    );
    let (miss, hit) = (trace(&lines, 1), trace(&lines, 2));
    let (app, cache) = (("App", Wait::Work, 5), ("Cache", Wait::Work, 1));
    assert_waits(&miss, &[("", Wait::Network, 6), app, cache, ("Db", Wait::Work, 10)]);
    assert_eq!(
        outline(&miss),
        ["Users", " App", "  Cache; miss", "  Db; the primary has the first version"]
    );
    assert_waits(&hit, &[("", Wait::Network, 4), app, cache]);
    assert_eq!(outline(&hit), ["Users", " App", "  Cache; hit: the first version"]);
    assert_eq!(
        hit.headline(),
        "Request 2 (get, key 1) arrived at 1 s and was answered after 10 ms."
    );
}

/// Request n reaches the worker at 5 (n − 1) + 1 ms, which is free at 10 (n − 1) + 1 ms.
#[test]
fn a_request_waits_for_those_before_it_or_is_refused() {
    let lines = "users Users\nservice App time=10ms workers=1 queue=2\ncall Users > App\n\
        at 0s load 200/s spacing=even";
    let third = trace(lines, 3);
    assert_waits(
        &third,
        &[("", Wait::Network, 2), ("App", Wait::Queue, 10), ("App", Wait::Work, 10)],
    );

    let refused = trace(&lines.replace("queue=2", "queue=0"), 2);
    assert_eq!((refused.fate, refused.latency()), (Some(Fate::Refused), 2 * MS));
    assert_eq!(
        outline(&refused),
        ["Users; gets an error: queue full", " App; refused: queue full"]
    );
}

#[test]
fn of_parallel_calls_only_the_slowest_counts() {
    let lines = format!(
        "{APP}\nservice Slow time=30ms\nservice Quick time=10ms\nservice Last time=2ms\n\
         call App > Slow\ncall App > Quick mode=parallel\ncall App > Last\n{READS}"
    );
    let work = |name, ms| (name, Wait::Work, ms);
    let expected = [("", Wait::Network, 6), work("App", 5), work("Slow", 30), work("Last", 2)];
    assert_waits(&trace(&lines, 1), &expected);
}

/// The first attempt leaves at 6 ms, is lost at 7 ms and times out at 26 ms.
#[test]
fn a_lost_attempt_costs_its_timeout_and_a_backoff() {
    let lines = format!(
        "{APP}\ndatabase Db time=10ms\ncall App > Db timeout=20ms retries=1 backoff=10ms jitter=off\n\
         {READS}\nat 0s crash Db\nat 15ms restart Db"
    );
    let found = trace(&lines, 1);
    let (app, db) = (("App", Wait::Work, 5), ("Db", Wait::Work, 10));
    let failure = [("Db", Wait::Silence, 19), ("App", Wait::Backoff, 10)];
    assert_waits(&found, &[("", Wait::Network, 5), app, db, failure[0], failure[1]]);
    assert_eq!(outline(&found)[2], "  Db; call lost at a node that is down; the caller times out");
    assert_eq!(found.rows[4].purpose, "read, retry 1");
}

#[test]
fn work_goes_on_after_the_user_has_given_up() {
    let lines =
        format!("users Users patience=20ms\nservice App time=50ms\ncall Users > App\n{READS}");
    let found = trace(&lines, 1);
    assert_eq!(found.fate, Some(Fate::TimedOut));
    assert_waits(&found, &[("", Wait::Network, 1), ("App", Wait::Work, 19)]);
    assert_eq!((found.abandoned_at(1), found.last_at()), (Some(20 * MS), 52 * MS));
}

#[test]
fn faults_are_named_where_they_hit() {
    let with = |fault: &str| trace(&format!("{APP}\n{READS}\n{fault}"), 1);
    let (network, work) = (|ms| ("", Wait::Network, ms), |ms| ("App", Wait::Work, ms));

    let crashed = with("at 3ms crash App");
    assert_waits(&crashed, &[network(1), work(2), ("App", Wait::Silence, 1_997)]);
    assert_eq!(outline(&crashed)[1], " App; lost in a crash; the caller times out");

    let cut = with("at 3ms cut App > Users");
    assert_waits(&cut, &[network(1), work(5), ("App", Wait::Silence, 1_994)]);
    assert_eq!(outline(&cut)[1], " App; reply lost at a cut link; the caller times out");

    assert_waits(
        &with("at 0s pause App for 30ms"),
        &[network(2), ("App", Wait::Queue, 29), work(5)],
    );
    assert_waits(&with("at 0s slow App 3x"), &[network(2), work(15)]);

    let twice = trace(&format!("{APP}\n{READS}\nat 0.5s link Users > App duplicate=100%"), 2);
    assert_eq!(outline(&twice)[1], " App; call duplicated by the network");

    let unsent = trace(&format!("{APP}\n{READS}\nat 0.5s crash Users"), 2);
    assert_eq!(outline(&unsent), ["Users; not sent: the users are down or paused"]);
}

#[test]
fn a_synchronous_write_waits_a_round_trip_for_its_replica() {
    let lines =
        format!("users Users\ndatabase Db replicas=1 sync=on apply=1ms\ncall Users > Db\n{WRITES}");
    let expected = [("", Wait::Network, 2), ("Db-1", Wait::Work, 5), ("Db-1", Wait::Replicas, 3)];
    assert_waits(&trace(&lines, 1), &expected);
}

/// The second request misses at 10 ms. The first has its value at 21 ms, and fills it in at 22 ms.
#[test]
fn a_coalesced_miss_waits_for_the_first_fetch() {
    let lines = format!(
        "{APP}\nrequest get\ncache Cache time=1ms coalesce=on\ndatabase Db time=10ms\n\
         call App > Db cache=Cache\nat 0s load 500/s spacing=even keys=1"
    );
    let (app, cache) = (("App", Wait::Work, 5), ("Cache", Wait::Work, 1));
    assert_waits(
        &trace(&lines, 2),
        &[("", Wait::Network, 4), app, cache, ("Cache", Wait::Fetch, 12)],
    );
}

#[test]
fn a_message_is_followed_through_its_deliveries() {
    let with = |settings: &str, faults: &str| {
        let queue = format!("queue Mails deliveries=2 redelivery=100ms\nservice Mailer {settings}");
        let calls = "call App > Mails mode=async\ncall Mails > Mailer";
        trace(&format!("{APP}\n{queue}\n{calls}\n{WRITES}\n{faults}"), 1)
    };
    let dead = with("time=10ms errors=100%", "");
    assert_waits(&dead, &[("", Wait::Network, 2), ("App", Wait::Work, 5)]);
    let failure = "    Mailer; fails by chance";
    assert_eq!(
        outline(&dead),
        ["Users", " App", "  Mails", "   Mails; dead letter", failure, failure]
    );
    assert_eq!((dead.last_at(), dead.is_complete), ((7 + 2 * 12) * MS, true));

    // The broker keeps its message through a crash, and delivers it again at once.
    let kept = with("time=10ms", "at 10ms crash Mails\nat 50ms restart Mails");
    let phases: Vec<_> = kept.rows[3].phases.iter().map(|it| (it.wait, it.to / MS)).collect();
    assert_eq!(phases, [(Wait::Call, 10), (Wait::Stored, 50), (Wait::Call, 62)]);

    assert_eq!(
        outline(&with("time=10ms", "at 10ms wipe Mails\nat 50ms restart Mails"))[3],
        "   Mails; lost with the disk"
    );
    assert!(!with("time=10ms", "at 0s crash Mailer").is_complete);
}

#[test]
fn a_stale_read_names_the_versions_and_the_replica() {
    let run = played(&format!(
        "{HEAD}\nusers Users\ndatabase Db replicas=1 reads=replicas lag=10s failover=off\n\
         call Users > Db\nat 0s load 50/s keys=1\nuntil 2s"
    ));
    let number = Pick::Stale.number(&*run).unwrap();
    let is_write = |it: &u64| follow(&*run, *it).rows[1].purpose == "write";
    let read_at = follow(&*run, number).arrived_at;
    let written =
        (1..number).rev().filter(is_write).find(|it| follow(&*run, *it).ended_at < read_at);
    let stale = format!(
        "Users; stale read: the first version of Db, after version {} was acknowledged",
        written.unwrap()
    );
    assert_eq!(
        outline(&follow(&*run, number)),
        [&stale, " Db-2; the replica has the first version"]
    );
}

#[test]
fn the_waits_of_all_requests_add_up_to_what_the_meter_has_measured() {
    let run = played(SHOP);
    let traces: Vec<_> = (1..=total(&*run, Metric::Arrived)).map(|it| follow(&*run, it)).collect();
    let mut seen = BTreeSet::new();
    for trace in &traces {
        let mut at = trace.arrived_at;
        for (_, phase) in trace.critical_path() {
            // A wait for a call is always explained by the rows below.
            assert!(phase.from == at && phase.wait != Wait::Call, "{:#?}", trace.text());
            at = phase.to;
        }
        assert!(at == trace.ended_at && trace.is_complete, "{:#?}", trace.text());
        seen.extend(trace.rows.iter().flat_map(|row| &row.phases).map(|it| it.wait.id()));
    }
    assert_eq!(seen.len(), 9, "{seen:?}");

    let with = |fate| traces.iter().filter(move |it| it.fate == Some(fate));
    assert_eq!(with(Fate::Refused).count() as u64, total(&*run, Metric::Refused));
    assert_eq!(with(Fate::TimedOut).count() as u64, total(&*run, Metric::TimedOut));
    let waits: Time = with(Fate::Answered).flat_map(|it| it.shares()).map(|it| it.time).sum();
    assert_eq!(waits / total(&*run, Metric::Answered), total(&*run, Metric::Mean));

    let picked = |pick: Pick| &traces[pick.number(&*run).unwrap() as usize - 1];
    for percent in [50, 99, 100] {
        let measured = total(&*run, Metric::Percentile(percent));
        assert_eq!(picked(Pick::Percentile(percent)).latency(), measured);
    }
    let failures = with(Fate::Refused).chain(with(Fate::TimedOut));
    assert_eq!(Some(picked(Pick::Failed).ended_at), failures.map(|it| it.ended_at).max());
}

#[test]
fn following_changes_no_run_and_begins_anywhere() {
    let (run, start) = (played(SHOP), read(SHOP).start(Watch::RAW).unwrap());
    for number in [1, 57, 140, 190] {
        let mut copy = run.following(number).unwrap();
        assert_eq!(copy.step_count() > 0, number > 1, "a keyframe saves the way to {number}");
        copy.run_to(run.now(), u64::MAX);
        assert_eq!(copy.digest(), run.digest());
        assert_eq!(follow(&*run, number), follow(&*start, number));
    }
}

fn command(lines: &str, args: &str) -> std::process::Output {
    let args: Vec<&str> = ["trace", "-"].into_iter().chain(args.split_whitespace()).collect();
    interleave_with(&args, format!("interleave 1\n{lines}\n").as_bytes())
}

#[test]
fn the_command_shows_the_same_request_in_both_runs() {
    let lines = format!(
        "design\nbeside design\nnetwork delay=1ms\nusers Users\nfirst service App time=5ms\n\
         second service App time=9ms\ncall Users > App\n{READS}"
    );
    let json: Value = serde_json::from_str(&out(&command(&lines, "--request 2 --json"))).unwrap();
    for (run, work_us) in [(&json, 5_000), (&json["beside"], 9_000)] {
        assert_eq!((&run["arrived_us"], &run["outcome"]), (&1_000_000.into(), &"answered".into()));
        let longest = serde_json::json!({ "node": "App", "wait": "work", "time_us": work_us });
        assert_eq!((&run["waits"][0], &run["rows"][1]["parent"]), (&longest, &0.into()));
    }
}

#[test]
fn the_command_says_why_there_is_no_trace() {
    let design = format!("{HEAD}\n{APP}\n{READS}\nuntil 3s");
    for (lines, args, message) in [
        (&*design, "--request failed", "no request has failed up to 3s"),
        (&design, "--request stale", "no request has read a stale value"),
        (&design, "--at 1ms", "no request was answered up to 1ms"),
        (&design, "--request 3", "there is no request 3: 2 arrive up to 3s"),
        (&design, "--request 0", "a number from 1"),
        (&design, "--request p101", "`p1` to `p100`"),
        (&design, "--second", "no `beside` line"),
        (&design, "--output trace.gif", ".svg or .png"),
        ("raft\nat 1s load 5/s", "", "only the requests of a design"),
    ] {
        let output = command(lines, args);
        let said = String::from_utf8(output.stderr).unwrap();
        assert!(output.status.code() == Some(2) && said.contains(message), "{args}: {said}");
    }
}

#[test]
fn golden_picture_and_text() {
    let lines = format!(
        "{HEAD}\n{APP}\ncache Cache time=1ms\ndatabase Orders time=30ms connections=1\nqueue Mails\n\
         service Mailer time=400ms\nrequest get\n\
         call App > Orders cache=Cache timeout=50ms retries=1 backoff=40ms jitter=off\n\
         call App > Mails mode=async\ncall Mails > Mailer\n\
         at 0s load 1000/s spacing=even keys=1\nat 1.5ms load off"
    );
    let path = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join("request.svg");
    let output = command(&lines, &format!("--output {}", path.display()));
    expected::file("golden/request/retry.txt").assert_eq(&out(&output));
    expected::file("golden/request/retry.svg").assert_eq(&std::fs::read_to_string(path).unwrap());
}
