//! Balancing, discovery and scaling against queueing theory and the rules of real products.

use interleave::scenario::parse;
use interleave::sim::meter::Metric;
use interleave::sim::session::{Session, Watch};
use interleave::types::{MILLISECOND, NodeId, SECOND, Time};
use interleave::view::{Panel, Value};

const USERS: NodeId = NodeId(0);
/// The balancer, the registry or the coordinator.
const HUB: NodeId = NodeId(1);
const FIRST_SERVER: NodeId = NodeId(2);

/// Lines for a model in which messages take no time.
const NO_DELAY: &str = "network delay=0ms";
/// Parameters of `balancing` with which no request fails.
const NO_LIMITS: &str = "queue=10000 timeout=60s";

fn start(lines: &str) -> Box<dyn Session> {
    let parsed = parse(&format!("interleave 1\n{lines}\nseed 1\nuntil 10000s\n"));
    let scenario = parsed.scenario.unwrap_or_else(|| panic!("{:?}", parsed.diagnostics));
    scenario.start(Watch::RAW).expect("it starts")
}

fn run(lines: &str, until: Time) -> Box<dyn Session> {
    let mut session = start(lines);
    session.run_to(until, u64::MAX);
    session
}

fn total(session: &dyn Session, metric: Metric) -> f64 {
    session.truth().expect("a cluster").total(metric) as f64
}

fn field(session: &dyn Session, node: NodeId, name: &str) -> Value {
    session.node(node).view.field(name).expect(name).value.clone()
}

fn assert_near(what: &str, measured: f64, expected: f64, tolerance: f64) {
    println!("{what}: {measured:.3}, expected {expected:.3}");
    assert!((measured / expected - 1.0).abs() <= tolerance, "{what}: {measured} for {expected}");
}

/// The mean time in the system, in service times.
fn time_in_system(policy: &str, servers: u32, load: f64, requests: u64) -> f64 {
    const SERVICE: Time = 10 * MILLISECOND;
    let rate = (load * f64::from(servers) * (SECOND / SERVICE) as f64).round() as u64;
    let nodes = servers + FIRST_SERVER.0;
    let lines = format!(
        "balancing nodes={nodes} policy={policy} service={SERVICE}us {NO_LIMITS}\n{NO_DELAY}\n\
         at 0s load {rate}/s"
    );
    let session = run(&lines, requests * SECOND / rate);
    assert_eq!(total(&*session, Metric::Errors), 0.0);
    total(&*session, Metric::Mean) / SERVICE as f64
}

/// At load λ, a request spends 1 / (1 − λ) service times in an M/M/1 queue.
#[test]
fn one_server_is_an_m_m_1_queue() {
    for (load, requests) in [(0.5, 50_000), (0.9, 600_000)] {
        let measured = time_in_system("round_robin", 1, load, requests);
        assert_near(&format!("M/M/1 at {load}"), measured, 1.0 / (1.0 - load), 0.05);
    }
}

/// Mitzenmacher (2001), second-hand: with many servers, the time is the sum of λ^(2^i − 2) over all
/// i ≥ 1. The paper was not available. The model is from its abstract, and the formula from a
/// formal restatement of its results at Prove2me.
#[test]
fn two_choices_approach_their_limit_in_the_largest_cluster() {
    for (load, requests) in [(0.5_f64, 30_000), (0.9, 150_000)] {
        let limit = (1..12).map(|i| load.powi((1 << i) - 2)).sum();
        let measured = time_in_system("two_choices", 62, load, requests);
        assert_near(&format!("two choices at {load}"), measured, limit, 0.05);
    }
}

/// Little (1961): the mean number of requests in a system is their rate times their mean time in
/// it. The number is sampled at the servers, and the time is measured at the users.
#[test]
fn littles_law_holds_with_a_slow_server() {
    const SAMPLES: u64 = 10_000;
    const GAP: Time = 20 * MILLISECOND;
    let mut session = start(&format!(
        "balancing policy=least_connections {NO_LIMITS}\n{NO_DELAY}\n\
         at 0s slow n4 4x\nat 0s load 90/s"
    ));
    let mut jobs = 0;
    for sample in 1..=SAMPLES {
        session.run_to(sample * GAP, u64::MAX);
        for server in session.names().servers().skip(FIRST_SERVER.index()) {
            let Value::Int(count) = field(&*session, server, "jobs") else { panic!("a count") };
            jobs += count;
        }
    }
    let rate = total(&*session, Metric::Arrived) / (SAMPLES * GAP) as f64;
    let expected = rate * total(&*session, Metric::Mean);
    assert_near("requests at the servers", jobs as f64 / SAMPLES as f64, expected, 0.02);
}

/// The example in the message of nginx's commit 52327e062, twice.
#[test]
fn weights_give_the_sequence_of_nginx() {
    let mut session = start(
        "balancing policy=weighted\nnetwork delay=10ms\ngiven n2 weights 5 1 1\n\
         at 0.1s load 10/s spacing=even",
    );
    let picks = (1..=14).map(|request| {
        session.run_to((100 * request + 15) * MILLISECOND, u64::MAX);
        let call = session.flights().into_iter().find(|it| it.name.from == HUB && it.to != USERS);
        ['a', 'b', 'c'][call.expect("a forwarded request").to.index() - FIRST_SERVER.index()]
    });
    assert_eq!(picks.collect::<String>(), "aabacaa".repeat(2));
}

#[test]
fn a_request_costs_the_balancer_six_events() {
    let session = run("balancing nodes=18 service=10ms\nat 0s load 1000/s", 2 * SECOND);
    assert!(session.step_count() as f64 <= 6.0 * total(&*session, Metric::Arrived));
    assert!(total(&*session, Metric::Answered) > 1_700.0);
}

#[test]
fn weights_must_fit_the_servers() {
    for given in ["n2 weights 1 2", "n2 weights 1 2 101", "n2 weights 1 2 x", "n3 weights 1 2 3"] {
        let parsed = parse(&format!("interleave 1\nbalancing\ngiven {given}\n"));
        let errors: Vec<String> = parsed.diagnostics.iter().map(ToString::to_string).collect();
        assert!(errors.concat().contains("weight"), "{given}: {errors:?}");
    }
}

/// The times at which a field changes between two times, with its new values as text.
fn changes(
    lines: &str,
    (node, name): (NodeId, &str),
    (from, to): (Time, Time),
) -> Vec<(Time, String)> {
    let mut session = run(lines, from);
    let (mut last, mut changes) = (field(&*session, node, name), Vec::new());
    while session.run_to(to, 1) > 0 {
        let value = field(&*session, node, name);
        if value != last {
            changes.push((session.now(), value.show(session.names())));
            last = value;
        }
    }
    changes
}

/// The defaults of a `Probe` in Kubernetes (core/v1): a period of 10 s, a timeout of 1 s, three
/// failures, one success.
#[test]
fn active_checks_follow_kubernetes() {
    let lines = format!(
        "discovery nodes=3 active=shallow period=10s timeout=1s lease=120s\n{NO_DELAY}\n\
         at 15s crash n3\nat 35s restart n3\nat 45s crash n3\nat 85s restart n3"
    );
    // Two failures, at 21 s and 31 s, change nothing. Three more follow at 51 s, 61 s and 71 s.
    let expected = [(71 * SECOND, "none".to_string()), (90 * SECOND, "n3".to_string())];
    assert_eq!(changes(&lines, (HUB, "list"), (SECOND, 100 * SECOND)), expected);
}

/// The defaults of Envoy's outlier detection (API v3): five errors in a row eject a host for 30 s
/// times the number of its ejections, and for at most 300 s.
#[test]
fn passive_checks_follow_envoy() {
    let lines = format!(
        "discovery nodes=4 passive=on ejection=30s lease=120s refresh=60s\n{NO_DELAY}\n\
         at 1s n3 break\nat 1s load 1/s spacing=even"
    );
    let changes = changes(&lines, (USERS, "ejected"), (SECOND, 2_200 * SECOND));
    let lengths: Vec<Time> =
        changes.as_chunks::<2>().0.iter().map(|it| (it[1].0 - it[0].0) / SECOND).collect();
    assert_eq!(lengths, [30, 60, 90, 120, 150, 180, 210, 240, 270, 300, 300]);
    assert_eq!(total(&*run(&lines, changes[0].0), Metric::Errors), 5.0);
}

/// The throughput that users get from so many servers, under a load that saturates them.
fn throughput(params: &str, servers: u32, (rate, length): (u32, Time)) -> f64 {
    let nodes = servers + FIRST_SERVER.0;
    let lines =
        format!("scaling nodes={nodes} {params}\n{NO_DELAY}\nat 0s load {rate}/s spacing=even");
    let session = run(&lines, length);
    assert!(total(&*session, Metric::Refused) > 0.0, "the load is too low");
    total(&*session, Metric::Answered) * SECOND as f64 / length as f64
}

/// Amdahl's law: with a serial share s, N servers are 1 / (s + (1 − s) / N) times as fast as one.
#[test]
fn users_get_the_throughput_of_amdahls_law() {
    for servers in [1, 2, 4, 16, 62] {
        let measured = throughput("serial=20ms parallel=180ms", servers, (50, 20 * SECOND));
        let expected = 5.0 / (0.1 + 0.9 / f64::from(servers));
        assert_near(&format!("Amdahl with {servers}"), measured, expected, 0.02);
    }
}

/// Gunther (2008): the throughput is γN / (1 + α(N − 1) + βN(N − 1)), with its peak at
/// √((1 − α) / β). For α = 0.1 and β = 0.025, that is 6.
#[test]
fn the_measured_curve_has_the_peak_of_the_universal_scalability_law() {
    let steps: String = (1..=12).map(|n| format!("\nat {}s n2 use {n}", n - 1)).collect();
    let lines = format!("scaling nodes=14 coordination=5ms\n{NO_DELAY}\nat 0s load 20/s{steps}");
    let session = run(&lines, 12 * SECOND);
    assert_eq!(field(&*session, HUB, "best"), Value::Int(6));

    let measured = session.picture().into_iter().find_map(|panel| match panel {
        Panel::Plot { series, .. } => series.into_iter().find(|it| it.label == "measured"),
        _ => None,
    });
    let points = measured.expect("a curve").points;
    assert_eq!(points.len(), 12);
    for (n, thousandths) in points.into_iter().map(|(x, y)| (x as f64, y as f64)) {
        let expected = 5.0 * n / (1.0 + 0.1 * (n - 1.0) + 0.025 * n * (n - 1.0));
        assert_near(&format!("USL with {n}"), thousandths / 1_000.0, expected, 0.01);
    }
}

/// The laws do not know the network, so only a real measurement can show its delay.
#[test]
fn the_measured_throughput_includes_the_network() {
    let session = run("scaling\nnetwork delay=30ms\nat 0s load 20/s", 2 * SECOND);
    // 20 ms serial, 45 ms shared and two messages make 125 ms.
    assert_eq!(field(&*session, HUB, "throughput"), Value::Int(8));
}
