//! How often a read from some copies misses the latest write, against the formula of combinatorics.

use interleave::scenario::parse;
use interleave::sim::session::{Outcome, Watch};

const RUNS: u64 = 250;
const WRITES: u64 = 200;

/// The number of ways to choose `k` of `n`.
fn choose(n: u64, k: u64) -> u64 {
    (0..k).fold(1, |product, i| product * n.saturating_sub(i) / (i + 1))
}

/// Writes and reads in turn. Every write reaches only the first `w` of `n` copies, every read asks `r`
/// at random, and nothing repairs old copies. Returns how many reads missed the write before them.
fn missed((n, w, r): (u64, u64, u64), seed: u64) -> u64 {
    let mut text = format!(
        "interleave 1\nquorum_store nodes={n} clients=1 copies={n} write={w} read={r} ask=enough \
         conflicts=last_writer_wins read_repair=off anti_entropy=3600s\nseed {seed}\n"
    );
    // n1 coordinates the requests for x.
    for server in w + 1..=n {
        text.push_str(&format!("from 0s to 600s drop n1 > n{server} Store\n"));
    }
    for write in 0..WRITES {
        text.push_str(&format!("at 0s c1 put x {write}\nat 0s c1 get x\n"));
    }
    text.push_str("until 600s\n");
    let parsed = parse(&text);
    let scenario = parsed.scenario.unwrap_or_else(|| panic!("{:?}", parsed.diagnostics));
    let mut run = scenario.start(Watch::RAW).expect("it starts");
    run.run_to(scenario.until, u64::MAX);
    let calls = run.calls();
    assert_eq!(calls.len() as u64, 2 * WRITES);
    let reads = calls.iter().skip(1).step_by(2).zip(0..);
    let missed = reads.filter(|(read, write)| match &read.outcome {
        Outcome::Done { out, .. } => *out != format!("{write}"),
        other => panic!("a read has no answer: {other:?}"),
    });
    missed.count() as u64
}

/// 100,000 operations for each setting. The share of reads that miss the latest write is C(N−W, R) / C(N, R).
#[test]
fn reads_miss_the_latest_write_as_often_as_the_formula_says() {
    for (n, w, r) in [(3, 1, 1), (3, 1, 2), (5, 2, 2), (5, 1, 3), (3, 2, 2)] {
        let missed: u64 = (0..RUNS).map(|seed| missed((n, w, r), seed)).sum();
        // In millionths, with five standard deviations to either side.
        let (reads, million) = (RUNS * WRITES, 1_000_000);
        let expected = million * choose(n - w, r) / choose(n, r);
        let found = million * missed / reads;
        let room = 5 * (expected * (million - expected) / reads).isqrt();
        assert!(found.abs_diff(expected) <= room, "N={n} W={w} R={r}: {found}, not {expected}");
    }
}
