//! The metrics that `run` writes, against a computation that reads only its exported events.

use std::collections::BTreeMap;

use serde_json::Value;

use crate::scenario_cli::{interleave_with, out};

const SECOND: u64 = 1_000_000;
const SERVICE: u64 = 9_000;

/// A server near its capacity. It is cut off for a while, so that users retry and give up.
const RUN: &str = "interleave 1\nraft nodes=1 clients=2\nat 0s serve n1 time=9ms queue=30\n\
    at 1s load 100/s patience=1s\nat 3s isolate n1\nat 4.2s heal\nat 6s load 40/s\nat 8s load off\nuntil 10.5s\n";

fn printed(flag: &str) -> String {
    out(&interleave_with(&["run", "-", flag], RUN.as_bytes()))
}

/// What the events say.
#[derive(Default)]
struct Counted {
    arrived: Vec<u64>,
    attempts: u64,
    /// The time and the latency of each answer.
    answers: Vec<(u64, u64)>,
    gave_up: u64,
    /// When each message that the server has handled arrived, and when it was done.
    handled: Vec<(u64, u64)>,
}

fn count() -> Counted {
    let events: Vec<Value> =
        printed("--jsonl").lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    let text = |value: &Value| value.as_str().unwrap_or_default().to_string();
    let mut counted = Counted::default();
    // The arrival of the open request of each user, and that of each request message at the server.
    let (mut open, mut due) = (BTreeMap::new(), BTreeMap::new());
    for event in &events {
        let at = event["at_us"].as_u64().unwrap();
        for sent in
            event["sent"].as_array().unwrap().iter().filter(|it| it["message_kind"] == "Request")
        {
            counted.attempts += 1;
            due.insert(text(&sent["message"]), sent["due_us"].as_u64().unwrap());
        }
        for note in event["notes"].as_array().unwrap() {
            let user = text(&note["text"]).split(' ').next().unwrap().to_string();
            match note["id"].as_str().unwrap() {
                "user_arrives" => assert_eq!(open.insert(user, at), None),
                "user_answered" => counted.answers.push((at, at - open.remove(&user).unwrap())),
                "user_gives_up" => counted.gave_up += u64::from(open.remove(&user).is_some()),
                _ => {}
            }
        }
        if event["timer"] == "arrival" {
            counted.arrived.push(at);
        }
        if event["kind"] == "receive" && event["node"] == "n1" {
            counted.handled.push((due[&text(&event["message"])], at));
        }
    }
    counted
}

fn assert_latencies(found: &Value, mut latencies: Vec<u64>) {
    latencies.sort_unstable();
    let mean = latencies.iter().sum::<u64>().checked_div(latencies.len() as u64);
    assert_eq!(
        (found["mean_us"].as_u64(), found["max_us"].as_u64()),
        (mean, latencies.last().copied())
    );
    for (name, percent) in [("p50_us", 50), ("p99_us", 99)].into_iter().filter(|_| mean.is_some()) {
        let exact = latencies[(latencies.len() * percent).div_ceil(100) - 1];
        assert!(
            (exact..=exact + exact / 64).contains(&found[name].as_u64().unwrap()),
            "{name}: {found}"
        );
    }
}

#[test]
fn totals_and_seconds_equal_what_the_events_say() {
    let (counted, json) = (count(), serde_json::from_str::<Value>(&printed("--json")).unwrap());
    let load = &json["load"];
    assert!(counted.gave_up > 10 && counted.attempts > counted.arrived.len() as u64);
    let totals = [
        counted.arrived.len() as u64,
        counted.attempts,
        counted.answers.len() as u64,
        counted.gave_up,
    ];
    assert_eq!(
        ["arrived", "attempts", "answered", "errors"].map(|name| load[name].as_u64().unwrap()),
        totals
    );
    assert_latencies(load, counted.answers.iter().map(|(_, latency)| *latency).collect());

    let seconds = load["seconds"].as_array().unwrap();
    assert_eq!(seconds.len(), 11);
    for (from, second) in (0..).step_by(SECOND as usize).zip(seconds) {
        let to = second["end_us"].as_u64().unwrap();
        let is_in = |at: &u64| (from..to).contains(at);
        assert_eq!(second["arrived"], counted.arrived.iter().filter(|at| is_in(at)).count());
        assert_latencies(
            second,
            counted.answers.iter().filter(|it| is_in(&it.0)).map(|it| it.1).collect(),
        );

        let server = &second["servers"]["n1"];
        let overlap = |(_, end): &(u64, u64)| to.min(*end).saturating_sub(from.max(end - SERVICE));
        let busy =
            100.0 * counted.handled.iter().map(overlap).sum::<u64>() as f64 / (to - from) as f64;
        assert!(
            (server["busy_percent"].as_f64().unwrap() - busy).abs() < 0.051,
            "{busy}: {second}"
        );
        let waiting =
            counted.handled.iter().filter(|(came, end)| *came < to && to <= end - SERVICE);
        assert_eq!(server["queue"], waiting.count(), "{second}");
        let stays: Vec<u64> =
            counted.handled.iter().filter(|it| is_in(&it.1)).map(|it| it.1 - it.0).collect();
        assert_eq!(
            server["latency_us"].as_u64(),
            stays.iter().sum::<u64>().checked_div(stays.len() as u64)
        );
    }
}

#[test]
fn the_rows_of_the_table_add_up_to_the_totals() {
    let (table, json) =
        (printed("--csv"), serde_json::from_str::<Value>(&printed("--json")).unwrap());
    let rows: Vec<Vec<&str>> = table.lines().map(|line| line.split(',').collect()).collect();
    assert_eq!(
        rows[0].join(","),
        "end_s,arrived,attempts,served,answered,refused,timed_out,mean_ms,p50_ms,p99_ms,max_ms,\
         n1_queue,n1_busy_percent,n1_latency_ms,n1_lost"
    );
    for column in 1..=6 {
        let sum: u64 = rows[1..].iter().map(|row| row[column].parse::<u64>().unwrap()).sum();
        assert_eq!(json["load"][rows[0][column]], sum, "{}", rows[0][column]);
    }
    assert_eq!(rows[11][0], "10.5");
}

/// Ten requests a second take 20 ms each at the server, and 10 ms each way.
#[test]
fn a_run_with_load_ends_with_its_summary() {
    let text = "interleave 1\noverload service=20ms\nnetwork delay=10ms\nat 0s load 10/s spacing=even\n\
        at 1.95s load off\nuntil 2s\n";
    let printed = out(&interleave_with(&["run", "-"], text.as_bytes()));
    assert_eq!(
        printed.lines().take(7).collect::<Vec<_>>(),
        [
            "arrived   20 (10 a second)",
            "answered  20 (10 a second)",
            "errors    0 (0 refused, 0 timed out)",
            "open      0",
            "work      20 attempts, 20 served",
            "latency   mean 40ms, p50 40ms, p90 40ms, p99 40ms, max 40ms",
            "Server    20 % busy, 0 waiting, latency 20ms",
        ]
    );
}

#[test]
fn the_summary_has_the_verdict_on_the_history_of_users() {
    for (lines, verdict) in [
        ("raft\nat 1s load 50/s", "linearizable"),
        (
            "primary_replica reads=any\nat 0s link n1 > n2 delay=1s\nat 1s load 20/s keys=1",
            "eventual",
        ),
        ("raft\nnetwork loss=20%\nat 1s load 2000/s keys=1", "undecided"),
    ] {
        let text = format!("interleave 1\n{lines}\nuntil 3s\n");
        let printed = |args: &[&str]| out(&interleave_with(args, text.as_bytes()));
        assert!(printed(&["run", "-"]).contains(&format!("\nhistory   {verdict}\n")), "{lines}");
        let json: Value = serde_json::from_str(&printed(&["run", "-", "--json"])).unwrap();
        assert_eq!(json["load"]["history"], verdict);
    }
}

/// The server takes every second request. The link needs a second for each.
#[test]
fn the_summary_shows_a_full_queue_and_a_narrow_link() {
    for (limit, line) in [
        ("serve n2 time=150ms queue=0", ", 10 lost at its full queue\n"),
        ("bandwidth n1 > n2 100B/s", "\nlink      Users > Server needs 18s to send what waits\n"),
    ] {
        let text = format!(
            "interleave 1\noverload service=1ms retries=0\nnetwork delay=1ms\nat 0s {limit}\n\
             at 0s load 10/s spacing=even\nat 1.95s load off\nuntil 2s\n"
        );
        let printed = out(&interleave_with(&["run", "-"], text.as_bytes()));
        assert!(printed.contains(line), "{printed}");
    }
}

#[test]
fn a_run_without_load_has_no_table() {
    let output = interleave_with(&["run", "ping-first", "--csv"], b"");
    assert_eq!((output.status.code(), out(&output).as_str()), (Some(2), ""));
}

#[test]
fn every_engine_that_takes_load_draws_its_plots() {
    for entry in interleave::protocols::CATALOG {
        if entry.entrance.is_none() && entry.service.ops.is_empty() {
            continue;
        }
        let text = format!("interleave 1\n{}\nat 1s load 5/s\nuntil 3s\n", entry.info.id);
        let svg = out(&interleave_with(
            &["draw", "-", "--at", "3s", "--only", "latency"],
            text.as_bytes(),
        ));
        assert!(svg.contains("99% within"), "{}", entry.info.id);
    }
}

#[test]
fn the_last_row_includes_the_end_of_the_run() {
    let text = b"interleave 1\nraft nodes=1\nat 1s load 50/s spacing=even\nuntil 3s\n";
    let csv = out(&interleave_with(&["run", "-", "--csv"], text));
    let rows = csv.lines().skip(1).map(|row| row.split(',').take(2).collect::<Vec<_>>());
    assert_eq!(Vec::from_iter(rows), [["1", "0"], ["2", "50"], ["3", "51"]]);
}
