//! Every fault during every other one. Fuzzing seldom combines two rare actions, such as a crash and
//! a narrow link, and no scenario of the library does.
//!
//! `tests/golden/overlaps.txt` has a checksum for each system and fault, of the digests of its runs.

use std::fmt::Write;

use interleave::scenario::parse_full;
use interleave::sim::session::Watch;
use interleave_model::checksum::crc32;

use crate::expected;

/// One system has clients, the other has a node for its users.
const SYSTEMS: [&str; 2] = [
    "primary_replica nodes=3 clients=2 replication=semi_synchronous heartbeat=40ms",
    "overload service=5ms timeout=150ms",
];

/// An action, and the one that ends it.
const FAULTS: &[(&str, &str)] = &[
    ("crash n1", "restart n1"),
    ("crash n2", "restart n2"),
    ("crash n2", "wipe n2"),
    ("pause n1", "resume n1"),
    ("pause n2 for 150ms", "pause n2 for 50ms"),
    ("partition n1 | n2", "heal"),
    ("isolate n2", "heal"),
    ("cut n1 > n2", "release n1 > n2"),
    ("hold n1 <> n2", "release n1 <> n2"),
    ("link n1 > n2 delay=60ms..120ms order=fifo", "link n1 > n2 delay=1ms"),
    ("network loss=20% duplicate=20%", "network loss=0% duplicate=0%"),
    ("network delay=40ms..90ms order=fifo", "network delay=5ms order=any"),
    ("bandwidth n1 > n2 1kB/s", "bandwidth n1 > n2 off"),
    ("bandwidth 2kB/s", "bandwidth 50kB/s"),
    ("serve n1 time=30ms queue=3", "serve n1 time=0s"),
    ("serve n2 time=40ms", "serve n2 time=1ms"),
    ("slow n1 20x", "slow n1 1x"),
    ("slow n2 20x", "slow n2 2x"),
    ("clock n1 drift=+400000ppm", "clock n1 drift=0ppm offset=-100ms"),
    ("drop n1 > n2", "duplicate n2 > n1"),
    ("delay n1 > n2 200ms", "deliver n1 > n2"),
    ("load 150/s over=400ms", "load 20/s spacing=even"),
    ("load 200/s for=150ms skew=2", "load off for=100ms"),
];

/// When the second fault ends: before the first, which lasts from 0.2 s to 0.7 s, or after it.
const ENDS: [&str; 2] = ["0.5s", "0.9s"];

fn text(system: &str, first: (&str, &str), second: (&str, &str), end: &str) -> String {
    format!(
        "interleave 1\n{system}\nat 0s load 60/s keys=5\n\
         at 0.2s {}\nat 0.7s {}\nat 0.4s {}\nat {end} {}\nuntil 1.3s\n",
        first.0, first.1, second.0, second.1
    )
}

fn digest(text: &str) -> u64 {
    let scenario = parse_full(text).unwrap_or_else(|errors| panic!("{errors:?}\n{text}"));
    let mut run = scenario.start(Watch::RAW).expect("it starts");
    run.run_to(scenario.until, u64::MAX);
    run.digest()
}

#[test]
fn golden_digests_of_overlapping_faults_are_unchanged() {
    let mut golden = String::new();
    for system in SYSTEMS {
        _ = writeln!(golden, "# {system}");
        for first in FAULTS {
            let mut digests = Vec::new();
            for second in FAULTS {
                for end in ENDS {
                    digests.extend(digest(&text(system, *first, *second, end)).to_le_bytes());
                }
            }
            _ = writeln!(golden, "{:08x} {}; {}", crc32(&[&digests]), first.0, first.1);
        }
    }
    expected::file("golden/overlaps.txt").assert_eq(&golden);
}
