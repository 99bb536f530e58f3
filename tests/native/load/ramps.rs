//! Ramps and spikes. The expected numbers of requests are areas of triangles and trapezoids.

use interleave::scenario::parse;
use interleave::sim::meter::Metric;
use interleave::sim::session::{Recovery, Watch};
use interleave::types::{SECOND, Time};

use super::{MS, played, read, total};

/// The rate at each of these times, and the number of arrivals since the one before.
fn observe(lines: &str, times_ms: &[Time]) -> Vec<(u32, u64)> {
    let mut session = read(lines).start(Watch::RAW).expect("it starts");
    let mut before = 0;
    let observe = |ms: &Time| {
        session.run_to(ms * MS, u64::MAX);
        let arrived = total(&*session, Metric::Arrived);
        let rate = session.truth().expect("a run").rate();
        (rate, arrived - std::mem::replace(&mut before, arrived))
    };
    times_ms.iter().map(observe).collect()
}

/// `load` lines; and times in milliseconds, each with its rate and the integral since the one before.
type Case = (&'static str, &'static [(Time, u32, u64)]);

const CASES: [Case; 7] = [
    (
        "at 0s load 2000/s over=4s",
        &[(1_000, 500, 250), (4_000, 2_000, 3_750), (5_000, 2_000, 2_000)],
    ),
    (
        "at 0s load 1000/s\nat 1s load off over=2s",
        &[(2_000, 500, 1_750), (3_000, 0, 250), (9_000, 0, 0)],
    ),
    (
        "at 0s load 100/s\nat 1s load 2000/s for=1s",
        &[(1_500, 2_000, 1_100), (2_000, 100, 1_000), (4_000, 100, 200)],
    ),
    (
        "at 0s load 500/s\nat 1s load off for=2s",
        &[(1_000, 0, 500), (2_999, 0, 0), (4_000, 500, 500)],
    ),
    (
        "at 0s load 200/s\nat 1s load 1200/s over=1s for=2s",
        &[(2_000, 1_200, 900), (4_500, 700, 2_875), (6_000, 200, 425)],
    ),
    (
        "at 0s load 1000/s over=10s\nat 2s load 2000/s for=1s",
        &[(2_500, 2_000, 1_200), (3_000, 300, 1_000), (5_000, 500, 800)],
    ),
    (
        "at 0s load 2000/s over=4s\nat 2s load 200/s over=1s",
        &[(2_000, 1_000, 1_000), (3_000, 200, 600), (5_000, 200, 400)],
    ),
];

#[test]
fn even_arrivals_follow_the_integral_of_the_rate() {
    for (lines, expected) in CASES {
        let times: Vec<Time> = expected.iter().map(|it| it.0).collect();
        let found = observe(&format!("overload\nat 0s load off spacing=even\n{lines}"), &times);
        for (&(ms, rate, area), (found_rate, count)) in expected.iter().zip(found) {
            assert_eq!(found_rate, rate, "{lines}\nat {ms} ms");
            assert!(count.abs_diff(area) <= 1, "{lines}\nat {ms} ms: {count}, not {area}");
        }
    }
}

/// A Poisson count has its mean as its variance. So over all periods, the squared deviations divided by the
/// means are a χ² sum, which equal gaps would leave at 0 and a wrong rate would raise.
#[test]
fn random_arrivals_are_poisson_with_the_changing_rate() {
    let (mut chi_squared, mut periods) = (0.0, 0.0_f64);
    for ((lines, expected), seed) in CASES.iter().cycle().zip(1..=42) {
        let times: Vec<Time> = expected.iter().map(|it| it.0).collect();
        let found = observe(&format!("overload\nseed {seed}\n{lines}"), &times);
        for (&(ms, _, area), (_, count)) in expected.iter().zip(found) {
            if area == 0 {
                assert_eq!(count, 0, "{lines}\nat {ms} ms");
                continue;
            }
            chi_squared += (count as f64 - area as f64).powi(2) / area as f64;
            periods += 1.0;
        }
    }
    assert!((chi_squared - periods).abs() < 3.0 * (2.0 * periods).sqrt(), "{chi_squared}");
}

#[test]
fn protocols_and_faults_do_not_change_the_arrivals() {
    let load = "at 0s load 50/s over=1s\nat 2s load 200/s over=500ms for=1s";
    let times = [700, 2_100, 3_000, 3_800, 5_000];
    let expected = observe(&format!("overload\n{load}"), &times);
    assert_eq!(observe(&format!("raft\n{load}\nat 1s crash n1"), &times), expected);
}

#[test]
fn the_lines_are_printed_as_they_were_read() {
    let line = "at 1s load 20/s over=1500ms for=3s keys=5";
    let printed = read(&format!("raft\n{line}")).to_text();
    assert!(printed.contains("load 20/s over=1.5s for=3s keys=5"), "{printed}");
    for (settings, column, message) in [
        ("over=0s", 22, "must take some time"),
        ("for=3", 21, "has no unit"),
        ("for=1s for=2s", 24, "for"),
    ] {
        let faults =
            parse(&format!("interleave 1\nraft\nat 1s load 20/s {settings}\n")).diagnostics;
        assert_eq!((faults[0].line, faults[0].column), (3, column), "{settings}");
        assert!(faults[0].to_string().contains(message), "{}", faults[0]);
    }
}

#[test]
fn a_recovery_begins_when_the_load_has_ended() {
    let recovery = |load: &str, until: Time| {
        played(&format!("overload\n{load}\nuntil {}s", until / SECOND)).recovery()
    };
    for load in ["at 0s load 5/s\nat 1s load off over=299s", "at 0s load 5/s for=300s"] {
        assert_eq!(recovery(load, 300 * SECOND), Recovery::Pending, "{load}");
        assert_eq!(recovery(load, 500 * SECOND), Recovery::Complete, "{load}");
    }
    assert_eq!(
        recovery("at 0s load 5/s\nat 1s load off for=300s", 200 * SECOND),
        Recovery::Pending
    );
    let cut_short = "at 0s load 5/s over=1000s\nat 9s load off";
    assert_eq!(recovery(cut_short, 200 * SECOND), Recovery::Complete);
}

#[test]
fn a_warning_counts_the_highest_rate_that_is_reached() {
    let warns = |load: &str| !read(&format!("work_queue work=1ms\n{load}")).warnings().is_empty();
    assert!(warns("at 0s load 1/s\nat 1s load 1000/s for=1s"));
    assert!(warns("at 0s load 1000/s over=1000s"));
    assert!(!warns("at 0s load 1000/s over=1000s\nat 1s load off"));
}
