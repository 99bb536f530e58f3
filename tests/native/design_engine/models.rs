//! Designs against queueing theory, a model of caches, and the rules of Kubernetes.

use interleave::sim::meter::Metric;
use interleave::sim::session::Session;
use interleave::types::{MILLISECOND, NodeId, SECOND};

use super::{assert_near, count, run_to, total};

/// By Jackson's theorem, each station of an open network behaves like an M/M/1 queue at the rate
/// that reaches it, where a visit takes 1 / (μ − λ).
#[test]
fn three_stations_are_a_jackson_network() {
    let station = "workers=1 queue=10000 blocking=off timeout=60s";
    let session = run_to(
        &format!(
            "network delay=0ms\nusers Users patience=60s\n\
             service A time=exp(7ms) {station}\n\
             service B time=exp(15ms) {station}\n\
             service C time=exp(5ms) {station}\n\
             call Users > A\ncall A > B chance=40%\ncall A > C chance=70%\ncall B > C\n\
             at 0s load 100/s"
        ),
        1_000 * SECOND,
    );
    assert_eq!(total(&*session, Metric::Errors), 0.0);

    let mut whole = 0.0;
    for (node, visits, service_ms) in [(1, 1.0, 7.0), (2, 0.4, 15.0), (3, 0.4 + 0.7, 5.0)] {
        let expected = 1.0 / (1.0 / service_ms - 0.1 * visits);
        let usage = session.truth().and_then(|it| it.usage(NodeId(node))).expect("it has worked");
        let measured = usage.latency.expect("it has finished jobs") as f64 / MILLISECOND as f64;
        assert_near(&format!("a visit to station {node}"), measured, expected, 0.05);
        whole += visits * expected;
    }
    let measured = total(&*session, Metric::Mean) / MILLISECOND as f64;
    assert_near("the whole network", measured, whole, 0.05);
}

/// Che's approximation: key i hits with the probability 1 − exp(−qᵢ T), where the characteristic
/// time T makes these probabilities add up to the capacity.
///
/// Che, Tung and Wang, "Hierarchical Web Caching Systems" (2002), was not available. Both equations
/// are from the notes of a public project.
fn che(keys: u32, skew: f64, capacity: f64) -> f64 {
    let weights = Vec::from_iter((1..=keys).map(|key| libm::pow(key.into(), -skew)));
    let sum: f64 = weights.iter().sum();
    let hits = |time: f64| weights.iter().map(move |it| 1.0 - libm::exp(-it / sum * time));
    let (mut low, mut high) = (0.0, 1e9);
    while high - low > 1e-3 {
        let middle = f64::midpoint(low, high);
        *if hits(middle).sum::<f64>() < capacity { &mut low } else { &mut high } = middle;
    }
    hits(low).zip(&weights).map(|(hit, weight)| hit * weight / sum).sum()
}

#[test]
fn hit_rates_follow_ches_approximation() {
    const BESIDE: &str = "call App > Store cache=Cache";
    const THROUGH: &str = "call App > Cache\ncall Cache > Store";
    for (calls, keys, skew, capacity) in
        [(BESIDE, 10_000, 0.8, 1_000), (BESIDE, 1_000, 1.2, 50), (THROUGH, 2_000, 0.0, 500)]
    {
        let mut session = run_to(
            &format!(
                "network delay=0ms\nrequest view\nservice App time=10us\n\
                 cache Cache capacity={capacity} ttl=off time=10us\ndatabase Store time=10us\n\
                 call Users > App\n{calls}\nat 0s load 1000/s keys={keys} skew={skew}"
            ),
            10 * SECOND,
        );
        let counts = |it: &dyn Session| ["hits", "misses"].map(|field| count(it, "Cache", field));
        let warm = counts(&*session);
        session.run_to(60 * SECOND, u64::MAX);
        let end = counts(&*session);
        let (hits, misses) = (end[0] - warm[0], end[1] - warm[1]);
        let what = format!("{capacity} of {keys} keys at skew {skew}");
        assert_near(&what, hits / (hits + misses), che(keys, skew, capacity.into()), 0.02);
    }
}

#[test]
fn a_service_time_has_its_median_and_its_99th_percentile() {
    let session = run_to(
        "network delay=0ms\nservice App workers=1000 time=10ms p99=80ms\ncall Users > App\n\
         at 0s load 1000/s",
        60 * SECOND,
    );
    for (percentile, expected) in [(50, 10.0), (99, 80.0)] {
        let measured = total(&*session, Metric::Percentile(percentile)) / MILLISECOND as f64;
        assert_near(&format!("p{percentile}"), measured, expected, 0.05);
    }
}

/// The replicas that are ready at each of these seconds. Each has 10 workers, and a request takes
/// 100 ms, so one is fully busy at 100 requests a second.
fn replicas(settings: &str, loads: &str, seconds: &[u64]) -> Vec<usize> {
    let mut session = run_to(
        &format!(
            "network delay=0.1ms\nbalancer Front\n\
             service App workers=10 time=100ms target=75% every=5s startup=2s {settings}\n\
             call Users > Front\ncall Front > App\n{loads}\nuntil 100s"
        ),
        0,
    );
    let ready = |second: &u64| {
        session.run_to(second * SECOND, u64::MAX);
        session.names().servers().filter(|it| session.node(*it).view.role == "backend").count()
    };
    seconds.iter().map(ready).collect()
}

/// The example of "Kubernetes v1.33: HorizontalPodAutoscaler Configurable Tolerance": 50 replicas
/// at 90 % with a target of 75 % become 60. Within 10 % of the target, nothing changes.
#[test]
fn autoscaling_follows_the_formula_of_kubernetes() {
    let at_rate = |rate: u32| {
        // The load begins with the run, so the first period is 2 % less busy than later ones.
        replicas("replicas=50 max=61", &format!("at 0s load {rate}/s spacing=even"), &[6, 8])
    };
    assert_eq!(at_rate(4_550), [50, 60]);
    assert_eq!(at_rate(4_100), [50, 50]);
}

#[test]
fn autoscaling_keeps_its_bounds_and_stops_replicas_only_after_the_cooldown() {
    let loads = "at 0s load 1000/s spacing=even\nat 20s load 10/s";
    // A saturated service grows by 1 / 75 % in each period: from 2 to 3, 4, and its limit of 5.
    let sizes = replicas("replicas=2 max=5 cooldown=20s", loads, &[4, 8, 13, 18, 38, 47]);
    assert_eq!(sizes, [2, 3, 4, 5, 5, 2]);
}
