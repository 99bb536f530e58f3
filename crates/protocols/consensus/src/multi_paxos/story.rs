//! Random scenarios that aim at a gap in the log, which independent faults seldom leave.

use interleave_sim::info::Params;
use interleave_sim::rng::Rng;

/// The share of the fuzzed runs that get a story, in millionths.
const SHARE_PPM: u32 = 100_000;

/// The leader's proposal for one slot is lost, the next one arrives, and then the leader crashes.
pub(super) fn gap(params: &Params, rng: &mut Rng) -> Vec<String> {
    if params.clients < 2 || params.servers < 3 || !rng.chance(SHARE_PPM) {
        return Vec::new();
    }
    let lost_until = 400 + rng.between(10, 30);
    let crash = lost_until + rng.between(10, 40);
    vec![
        "at 0ms fire n1 election".to_string(),
        // With this request, c2 finds the leader.
        "at 100ms c2 get x".to_string(),
        format!("from 400ms to {lost_until}ms drop n1 > all Accept"),
        "at 400ms c1 append x a".to_string(),
        format!("at {lost_until}ms c2 append x b"),
        format!("at {crash}ms crash n1"),
        format!("at {}ms restart n1", crash + rng.between(200, 1_000)),
        "until 2s".to_string(),
    ]
}
