//! Golden pictures: one moment of every protocol, as the text of an SVG file. A change of looks is a
//! difference that can be reviewed. `UPDATE_EXPECT=1 cargo test --test native pictures` writes them anew.

use interleave::draw::{Theme, stage, svg};
use interleave::protocols::CATALOG;
use interleave::scenario::{Scenario, library};
use interleave::sim::session::{Session, Watch};
use interleave::view::{MILLISECOND, Time};

use crate::expected;

/// The moment of each protocol, in milliseconds of a scenario of the library, and one of two runs side
/// by side.
const MOMENTS: &[(&str, &str, Time)] = &[
    ("raft", "raft-minority-leader", 900),
    ("paxos", "paxos-duel", 160),
    ("multi_paxos", "multi-paxos-gap", 900),
    ("clocks", "clocks-lamport-figure-1", 120),
    ("mutual_exclusion", "mutual-exclusion-tie", 950),
    ("broadcast", "broadcast-causal", 1_000),
    ("consistent_hashing", "consistent-hashing-join", 1_100),
    ("primary_replica", "primary-replica-lost-write", 2_100),
    ("quorum_store", "quorum-store-siblings", 200),
    ("atomic_register", "atomic-register-first", 345),
    ("multi_leader", "multi-leader-four-ways", 4_600),
    ("crdt", "crdt-first", 2_900),
    ("mvcc", "mvcc-write-skew", 600),
    ("atomic_commit", "atomic-commit-coordinator-crash", 700),
    ("saga", "saga-refused", 345),
    ("write_ahead_log", "write-ahead-log-undo", 220),
    ("idempotence", "idempotence-key", 435),
    ("detectors", "detectors-crash", 1_000),
    ("gossip", "gossip-push", 900),
    ("swim", "swim-crash", 1_500),
    ("election", "election-bully", 740),
    ("locks", "locks-pause", 660),
    ("split_brain", "split-brain-partition", 1_010),
    ("coordination", "coordination-queue", 700),
    ("ping", "ping-first", 110),
    ("side_by_side", "consistent-hashing-mod-n", 1_600),
];

/// Returns `MOMENTS`, and for each protocol without one the poster of its first scenario.
fn moments() -> Vec<(&'static str, &'static str, Time)> {
    let ids = CATALOG.iter().map(|entry| entry.info.id);
    let others = ids.filter(|id| MOMENTS.iter().all(|(name, ..)| name != id)).map(|id| {
        let mut library = library::all().iter();
        let first = library.find(|entry| entry.summary().is_some_and(|it| it.protocol == id));
        let first = first.unwrap_or_else(|| panic!("{id} has no scenario in the library"));
        (id, first.id, first.scenario().expect("the library reads").highlight().0 / MILLISECOND)
    });
    MOMENTS.iter().copied().chain(others).collect()
}

fn run(scenario: &str, at: Time) -> (Box<dyn Session>, Vec<stage::Lane>, Scenario) {
    let entry = library::find(scenario).unwrap_or_else(|| panic!("no scenario {scenario}"));
    let scenario = entry.scenario().expect("the library reads");
    let mut session = scenario.start(Watch::ALL).expect("the library starts");
    let lanes = stage::lanes(&scenario, &*session);
    session.run_to(at * MILLISECOND, u64::MAX);
    (session, lanes, scenario)
}

#[test]
fn golden_pictures_are_unchanged() {
    for (name, scenario, at) in &moments() {
        let (mut session, lanes, scenario) = run(scenario, *at);
        let caption = scenario.caption_at(*at * MILLISECOND).map_or("", |say| &say.text);
        let size = (720.0, 480.0);
        let drawing = stage::figure(&mut *session, &scenario.title, &lanes, caption, size);
        let picture = svg::write(&drawing, Theme::Light);
        expected::file(&format!("golden/draw/{name}.svg")).assert_eq(&picture);
    }
}
