//! Runs for the fuzzer that aim at failover. Random faults seldom hit several nodes of one shard
//! within its time for failover.

use super::info::Flaws;
use interleave_design::CONTROL;
use interleave_sim::rng::Rng;

/// The messages whose loss or late arrival can confuse a shard.
const KINDS: [&str; 7] =
    ["Replicate", "Replicated", "Compare", "Behind", "Snapshot", "Report", "Orders"];

/// A database whose nodes fail in turn, for a quarter of the runs; most are synchronous.
pub fn story(flaws: Flaws, rng: &mut Rng) -> Vec<String> {
    let is_wanted = flaws.answers_early || flaws.promotes_any_replica;
    if !rng.chance(if is_wanted { 750_000 } else { 250_000 }) {
        return Vec::new();
    }
    let (replicas, sync) = (rng.between(1, 3), if rng.chance(850_000) { "on" } else { "off" });
    let mut lines = vec![
        format!("database Data replicas={replicas} sync={sync} failover=1s"),
        format!("call Users > Data does=write retries={}", rng.below(2)),
        format!("at 0s load {}/s keys={}", rng.between(2, 15), rng.between(1, 5)),
    ];

    let (mut now, mut end) = (rng.between(0, 1_000), 0);
    for _ in 0..rng.between(2, 9) {
        let until = now + rng.between(100, 3_000);
        lines.extend(fault((now, until), replicas + 1, rng));
        (now, end) = (now + rng.between(0, 2_000), end.max(until));
    }
    lines.push(format!("until {}ms", end + rng.between(100, 2_000)));
    lines
}

/// The lines of a fault of a shard with so many nodes, between two times in milliseconds.
fn fault((from, to): (u64, u64), nodes: u64, rng: &mut Rng) -> Vec<String> {
    let node = match rng.below(10) {
        0 => CONTROL.to_string(),
        1..=4 => "primary".to_string(),
        _ => format!("Data-{}", rng.between(1, nodes)),
    };
    let link = if rng.chance(500_000) { format!("{node} > all") } else { format!("all > {node}") };
    let (span, kind) =
        (format!("from {from}ms to {to}ms"), KINDS[rng.below(KINDS.len() as u64) as usize]);
    let late = format!("{span} delay {link} {kind} {}ms", rng.between(100, 4_000));
    let lasting =
        |start: String, end: &str| vec![format!("at {from}ms {start}"), format!("at {to}ms {end}")];
    match rng.below(9) {
        0..=2 => lasting(format!("crash {node}"), "restart all"),
        3 => lasting(format!("isolate {node}"), "heal"),
        4 => lasting(format!("cut {CONTROL} <> Data-{}", rng.between(1, nodes)), "heal"),
        5 => vec![format!("at {from}ms pause {node} for {}ms", to - from)],
        6 => vec![format!("{span} drop {link} {kind}")],
        7 => vec![late],
        _ => vec![format!("{span} duplicate {link} {kind}"), late],
    }
}
