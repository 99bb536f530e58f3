//! `interleave sweep`.

use std::process::Output;

use serde_json::Value;

use crate::scenario_cli::{interleave_with, out};

fn sweep(lines: &str, args: &str) -> Output {
    let args: Vec<&str> = ["sweep", "-"].into_iter().chain(args.split(' ')).collect();
    interleave_with(&args, format!("interleave 1\n{lines}\n").as_bytes())
}

fn runs(lines: &str, args: &str) -> Vec<Value> {
    let json: Value = serde_json::from_str(&out(&sweep(lines, &format!("{args} --json")))).unwrap();
    json["runs"].as_array().unwrap().clone()
}

/// For each request, a leader of n servers takes the request and two replies of each follower: one to
/// the entry, and one to the news of its commit. With 1 ms each, it is full at 1,000 / (2n − 1) a second.
#[test]
fn the_leader_saturates_first_at_the_rate_of_its_messages() {
    let lines = "raft heartbeat=100ms election=1s..2s\nnetwork delay=1ms\nat 0s fire n1 election\n\
        at 0s serve all time=1ms\nat 1s load 1/s\nuntil 11s";
    for nodes in [3, 5] {
        let full = 1_000 / (2 * nodes - 1);
        let args = format!("--over rate={},{} --over nodes={nodes} --seeds 1", full / 2, 2 * full);
        let [half, twice] = &runs(lines, &args)[..] else { panic!("two runs") };
        let figure = |run: &Value, name: &str| run[name].as_f64().unwrap();
        assert_eq!((&half["busiest"], &twice["busiest"]), (&"leader".into(), &"leader".into()));
        assert!((figure(half, "busy_percent") - 50.0).abs() < 8.0, "{half}");
        assert!(figure(twice, "busy_percent") > 99.0, "{twice}");
        assert!(figure(twice, "p99_ms") > 10.0 * figure(half, "p99_ms"), "{twice}");
    }
}

#[test]
fn errors_are_a_share_of_the_requests_that_have_ended() {
    let outage = runs("raft\nat 1s crash all\nuntil 5s", "--over rate=100 --seeds 1");
    assert_eq!(outage[0]["errors_percent"], 100.0);
}

/// The link sends 20 of the 40 requests in a second, so the wait grows by a second in each second.
#[test]
fn a_full_link_shows_as_its_backlog() {
    let lines = "balancing\nat 0s bandwidth n1 > n2 2kB/s\nat 0s load 1/s spacing=even\nuntil 10s";
    let runs = runs(lines, "--over rate=40 --seeds 1");
    assert_eq!(runs[0]["backlog_ms"], 10_050.0);
}

#[test]
fn each_run_of_a_sweep_is_that_of_its_scenario() {
    let runs = runs(
        "balancing\nseed 7\nat 0s load 10/s\nat 1s load 20/s\nuntil 3s",
        "--over rate=20..60:40 --over queue=0,5 --seeds 2",
    );
    let order = runs
        .iter()
        .map(|it| format!("{} {} {}", it["settings"]["rate"], it["settings"]["queue"], it["seed"]));
    let order: Vec<String> = order.map(|words| words.replace('"', "")).collect();
    assert_eq!(
        order,
        ["20 0 7", "20 0 8", "60 0 7", "60 0 8", "20 5 7", "20 5 8", "60 5 7", "60 5 8"]
    );

    let text =
        b"interleave 1\nbalancing queue=5\nseed 8\nat 0s load 60/s\nat 1s load 120/s\nuntil 3s\n";
    let alone: Value =
        serde_json::from_str(&out(&interleave_with(&["run", "-", "--json"], text))).unwrap();
    assert_eq!(runs[7]["mean_ms"].as_f64(), alone["load"]["mean_us"].as_f64().map(|us| us / 1e3));
    assert_ne!(runs[6]["mean_ms"], runs[7]["mean_ms"]);
}

/// The server takes one of the even requests in 100 ms, and has no queue.
#[test]
fn the_table_and_the_file_have_the_figures() {
    let lines = "overload service=90ms queue=0 retries=0\nnetwork delay=1ms\nat 0s load 1/s spacing=even\n\
        at 9.99s load off\nuntil 10s";
    assert_eq!(
        out(&sweep(lines, "--over rate=10,20 --seeds 2")),
        "rate  answered  errors  mean   p50   p99   max  busy  lost  open  busiest  range of p99\n  \
           10      10/s      0%  92ms  92ms  92ms  92ms   90%   0/s     0   Server  92ms to 92ms\n  \
           20      10/s     50%  92ms  92ms  92ms  92ms   90%   0/s     0   Server  92ms to 92ms\n"
    );
    assert_eq!(
        out(&sweep(lines, "--over rate=20 --seeds 1 --csv")),
        "rate,seed,answered_per_s,errors_percent,mean_ms,p50_ms,p99_ms,max_ms,busy_percent,lost_per_s,backlog_ms,open,busiest,problem\n\
         20,0,10,50,92,92,92,92,90,0,,0,\"Server\",\n"
    );
}

#[test]
fn the_plot_has_a_line_for_each_value_of_the_second_setting() {
    let path = format!("{}/sweep.svg", env!("CARGO_TARGET_TMPDIR"));
    let output = sweep(
        "raft\nuntil 2s",
        &format!("--over rate=20,40 --over nodes=3,5 --seeds 3 --plot {path}"),
    );
    assert!(output.status.success());
    let svg = std::fs::read_to_string(path).unwrap();
    assert!(
        ["nodes=3", "nodes=5", "requests a second"].iter().all(|word| svg.contains(word)),
        "{svg}"
    );
    let ranges = svg.lines().filter(|line| line.contains("stroke-width=\"1.5\""));
    assert_eq!(ranges.count(), 4, "{svg}");
}

#[test]
fn a_violation_fails_the_sweep_and_names_its_run() {
    let output = sweep("overload shedding=on\nflaw error_swallowed", "--over rate=1,100 --seeds 1");
    let said = String::from_utf8(output.stderr).unwrap();
    assert_eq!(output.status.code(), Some(1));
    assert!(said.ends_with("rate=100, seed 0: violated no_request_vanishes\n"), "{said}");
}

#[test]
fn a_bad_or_too_large_sweep_is_refused_before_it_runs() {
    for (lines, args, cause) in [
        ("raft", "--over rate=1..1000:1 --seeds 2", "2000 runs"),
        ("raft", "--over rate=1..99999999999:1", "more than 1000 values"),
        ("raft\nuntil 3600s", "--over rate=10000 --seeds 1", "about 35990000 requests"),
        ("raft", "--over rat=1", "did you mean `rate`?"),
        ("raft", "--over rate", "has no values"),
        ("raft", "--over rate=0", "1 to 10000"),
        ("raft", "--over rate=5,,6", "is not a value"),
        ("raft", "--over rate=5,5", "twice"),
        ("raft", "--over rate=5 --over rate=6", "swept twice"),
        ("raft", "--over rate=9..1:1", "is not a range"),
        ("raft", "--over rate=5 --over nodes=3,99", "with `nodes=99`"),
        ("raft", "--over rate=5 --over nodes=3#", "is not a value"),
        ("raft", "--over nodes=3", "no request arrives"),
        ("raft", "--over rate=5 --figure p98", "did you mean"),
        ("raft", "--over rate=5 --plot a.pdf", ".svg or .png"),
        ("raft\nat 1s load 1/s\nat 2s load 100/s", "--over rate=500", "a later `load`"),
        ("raft\nbeside zab", "--over rate=5", "a single run"),
        ("ping", "--over nodes=2", "takes none"),
    ] {
        let output = sweep(lines, args);
        let said = String::from_utf8(output.stderr).unwrap();
        assert!(output.status.code() == Some(2) && said.contains(cause), "{args}: {said}");
    }
}

/// The ramp has 500,000 requests, and the spike 100,000.
#[test]
fn a_sweep_expects_the_integral_of_the_rate_and_scales_a_spike() {
    let lines = "overload\nat 0s load 10000/s over=100s\nat 100s load off\n\
        at 150s load 10000/s for=10s\nuntil 200s";
    let refusal = String::from_utf8(sweep(lines, "--over rate=10000 --seeds 20").stderr).unwrap();
    assert!(refusal.contains("about 12000000 requests"), "{refusal}");

    let lines =
        "overload service=1ms\nat 0s load 1/s spacing=even\nat 2s load 5/s for=2s\nuntil 10s";
    let run = &runs(lines, "--over rate=10 --seeds 1")[0];
    let rate = run["answered_per_s"].as_f64().unwrap_or_else(|| panic!("{run}"));
    assert!((rate - 18.0).abs() < 0.3, "{run}");
}

/// A replica with one worker and 10 ms of work answers 100 requests a second.
#[test]
fn a_design_is_swept_over_the_settings_of_its_parts() {
    let lines = "design\nservice App replicas=2 workers=1 time=10ms queue=10\ncall Users > App\n\
        at 0s load 600/s\nat 9s crash App-1\nuntil 9s";
    let runs = runs(lines, "--over app.replicas=1,2,4 --over Users.patience=1s --seeds 1");
    for (run, replicas) in runs.iter().zip([1.0_f64, 2.0, 4.0]) {
        assert_eq!(run["settings"]["App.replicas"], replicas.to_string());
        let answered = run["answered_per_s"].as_f64().unwrap_or_else(|| panic!("{run}"));
        assert!((answered / (100.0 * replicas) - 1.0).abs() < 0.05, "{run}");
    }
    for (over, error) in [
        ("nodes=3,5", "the nodes of a design follow from its parts"),
        ("App.replica=3", "did you mean `App.replicas`?"),
        ("App.replicas=0", "App cannot have `replicas=0`"),
    ] {
        let errors = sweep(lines, &format!("--over {over}")).stderr;
        assert!(String::from_utf8_lossy(&errors).contains(error), "{over}");
    }
}

#[test]
fn expectations_and_captions_change_nothing_but_the_length() {
    let run = "raft nodes=5\nat 1s load 20/s";
    let told = format!("{run}\nsay 2s \"Five servers.\"\nexpect at 30s n5.current_term > 0");
    let until =
        interleave::scenario::parse(&format!("interleave 1\n{told}\n")).scenario.unwrap().until;
    let args = "--over nodes=3 --seeds 1";
    assert_eq!(runs(&told, args), runs(&format!("{run}\nuntil {until}us"), args));

    let args = ["sweep", "design-start-web-app", "--over", "App.replicas=1", "--seeds", "1"];
    assert!(interleave_with(&args, b"").status.success());
}
