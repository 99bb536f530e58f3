//! Queues against the formulas of queueing theory, on links with jitter.
//!
//! Independent delays leave Poisson arrivals as they are, so each queue sees the arrivals of the formula.
//! A result may differ by 5 %, or by three standard errors of the mean over the seeds.

use interleave::sim::meter::Metric;
use interleave::sim::session::{Session, Watch};

use super::{played_with, total};

const SEEDS: u64 = 6;
const JITTER: &str = "network delay=5ms..20ms";
/// The mean of that delay, in milliseconds.
const HOP: f64 = 12.5;

/// A server without a queue of its own, which answers after 0.1 ms.
const OPEN_DOOR: &str = "overload service=100us workers=100 retries=0 timeout=60s";

fn assert_agrees(lines: &str, expected: f64, measure: impl Fn(&dyn Session) -> f64) {
    let run = |seed| played_with(&format!("{lines}\n{JITTER}\nseed {seed}"), Watch::RAW);
    let values: Vec<f64> = (1..=SEEDS).map(|seed| measure(&*run(seed))).collect();
    let mean = values.iter().sum::<f64>() / SEEDS as f64;
    let variance = values.iter().map(|it| (it - mean).powi(2)).sum::<f64>() / (SEEDS - 1) as f64;
    let error = (variance / SEEDS as f64).sqrt();
    println!("{mean:.4} ± {error:.4}, expected {expected:.4}");
    assert!(error < 0.05 * expected, "{lines}: too short to tell; the error is {error}");
    assert!(
        (mean - expected).abs() <= (0.05 * expected).max(3.0 * error),
        "{lines}: {mean} for {expected}"
    );
}

/// The mean latency in milliseconds, without some time that is spent outside the queue.
fn wait_beside(elsewhere: f64) -> impl Fn(&dyn Session) -> f64 {
    move |run| total(run, Metric::Mean) as f64 / 1e3 - elsewhere
}

fn loss(run: &dyn Session) -> f64 {
    total(run, Metric::Errors) as f64 / total(run, Metric::Arrived) as f64
}

/// Pollaczek and Khinchine: with a fixed service time S at the load ρ, the mean wait is
/// S ρ / (2 (1 − ρ)). For S = 10 ms and ρ = 0.8, that is 20 ms.
#[test]
fn a_fixed_service_time_gives_the_wait_of_m_d_1() {
    for (lines, elsewhere) in [
        (format!("{OPEN_DOOR}\nat 0s serve n2 time=10ms queue=10000"), 0.1),
        (format!("{OPEN_DOOR}\nat 0s bandwidth n1 > n2 10kB/s"), 0.1),
        (format!("{OPEN_DOOR}\nat 0s bandwidth n2 > n1 10kB/s"), 0.1),
        (format!("{OPEN_DOOR}\nat 0s serve n2 time=2ms queue=10000\nat 0s slow n2 5x"), 0.5),
        ("overload service=10ms retries=0 timeout=60s".to_string(), 0.0),
        (
            "raft nodes=1\nclients timeout=60s\nat 0s serve n1 time=10ms queue=10000".to_string(),
            0.0,
        ),
    ] {
        let lines = format!("{lines}\nat 1s load 80/s\nuntil 300s");
        assert_agrees(&lines, 20.0, wait_beside(2.0 * HOP + 10.0 + elsewhere));
    }
}

/// With exponential service times, a request spends S / (1 − ρ) at the server.
#[test]
fn exponential_service_times_give_the_time_of_m_m_1() {
    let load = "at 0s load 70/s\nuntil 300s";
    let balancing = format!("balancing nodes=3 service=10ms queue=10000 timeout=60s\n{load}");
    assert_agrees(&balancing, 10.0 / 0.3, wait_beside(4.0 * HOP));
    let overload = format!("overload service=10ms cost=exponential timeout=60s\n{load}");
    assert_agrees(&overload, 10.0 / 0.3, wait_beside(2.0 * HOP));
}

/// With room for K requests, the share (1 − ρ) ρ^K / (1 − ρ^(K+1)) is lost.
#[test]
fn a_bounded_queue_has_the_loss_of_m_m_1_k() {
    let expected = 0.1 * 0.9f64.powi(5) / (1.0 - 0.9f64.powi(6));
    for head in ["balancing nodes=3", "overload cost=exponential retries=0"] {
        let lines = format!("{head} service=10ms queue=4\nat 0s load 90/s\nuntil 200s");
        assert_agrees(&lines, expected, loss);
    }
}

/// Without a place to wait, the share ρ / (1 + ρ) is lost, whatever the service times: Erlang B.
#[test]
fn a_server_without_a_queue_has_the_loss_of_erlang_b() {
    let lines = "overload service=100us retries=0 timeout=100ms\nat 0s serve n2 time=10ms queue=0\n\
        at 0s load 50/s\nuntil 200s";
    assert_agrees(lines, 0.5 / 1.5, loss);
}

/// Erlang C: with c workers and A = 2 of them busy on average, a request waits with the probability
/// C = X / (1 + A + A²/2 + X), where X = (A³/6) c / (c − A) = 4 for c = 3. So C = 4/9, and the mean wait
/// is C S / (c − A).
#[test]
fn several_workers_have_the_wait_of_erlang_c() {
    let lines = "overload service=20ms cost=exponential workers=3 timeout=60s\nat 0s load 100/s\nuntil 400s";
    assert_agrees(lines, 4.0 / 9.0 * 20.0, wait_beside(2.0 * HOP + 20.0));
}
