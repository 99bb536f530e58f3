//! Golden pictures: one moment of every protocol, as the text of an SVG file. A change of looks is a
//! difference that can be reviewed. `UPDATE_EXPECT=1 cargo test --test native pictures` writes them anew.
//!
//! The other pictures of the library and the course are too many to keep. Their checksums say which
//! scenarios and lessons a change reaches, and so which ones to look at.

use std::fmt::Write;

use interleave::diagram::run::Recorded;
use interleave::draw::spacetime::{View, describe, spacetime};
use interleave::draw::still::Still;
use interleave::draw::{Drawing, Element, Theme, stage, svg};
use interleave::lesson::moment::Moment;
use interleave::protocols::CATALOG;
use interleave::scenario::{Scenario, library, parse_full};
use interleave::sim::session::{Session, Watch};
use interleave::view::{MILLISECOND, Time};
use interleave_model::checksum::crc32;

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

/// A phone, a frame and a lecture hall.
const SIZES: [(f64, f64); 3] = [(390.0, 560.0), (720.0, 480.0), (1_920.0, 1_080.0)];

/// Faults that users cause on any stage, and that the library has on few.
const FAULTS: &str = "
at 0.4s cut n2 > n1
at 0.4s hold n1 > n3
at 0.4s link n2 <> n3 loss=30%
at 0.4s link n3 <> n4 delay=300ms
at 0.4s link n4 > n1 duplicate=50%
at 0.5s pause n4
at 0.5s slow n2 4x
at 0.6s c1 put x 1
at 0.7s isolate c1
at 0.8s partition n1 n2 | n3 | n4
at 0.9s crash n1
at 1s network loss=10%
say 0.45s \"Links fail.\"
say 0.6s \"A client writes.\"
say 0.8s \"The network splits.\"
say 1s \"All links lose messages.\"
";

/// A checksum of pictures, with the marks by which the page styles and finds their elements.
#[derive(Default)]
struct Checksum(u32);

impl Checksum {
    fn add(&mut self, drawing: &Drawing) {
        let mut text = svg::write(drawing, Theme::Light);
        add_marks(&mut text, &drawing.elements);
        self.0 = crc32(&[&self.0.to_le_bytes(), text.as_bytes()]);
    }
}

fn add_marks(text: &mut String, elements: &[Element]) {
    for Element { class, subject, attributes, children, .. } in elements {
        text.push_str(class);
        if subject.is_some() || !attributes.is_empty() {
            _ = write!(text, "{subject:?}{attributes:?}");
        }
        add_marks(text, children);
    }
}

/// Returns the checksums of a scenario's figures at its captions, and of its space-time diagrams.
fn checksums(text: &str) -> String {
    let scenario = parse_full(text).unwrap_or_else(|errors| panic!("{errors:?}\n{text}"));
    let mut run = scenario.start(Watch::ALL).expect("it starts");
    let lanes = stage::lanes(&scenario, &*run);
    let mut still = Still::of(&scenario, &*run, &lanes);
    let (mut figures, mut diagrams) = (Checksum::default(), Checksum::default());
    for (say, size) in scenario.says.iter().zip(SIZES.into_iter().cycle()) {
        run.run_to(say.at, u64::MAX);
        still.follow(&scenario, &*run);
        figures.add(&still.figure(&mut *run, &say.text, size));
    }
    figures.add(&still.thumbnail(&mut *run, (320.0, 200.0)));

    let position = run.step_count();
    let present = View { position, now: Some(run.now()), ..View::default() };
    let before = |events| Some(position.saturating_sub(events).max(1));
    let compared = View { selected: before(9), compared: before(2), ..present };
    let mut trace = Recorded { run: &mut *run, describe };
    diagrams.add(&spacetime(&mut trace, &present, SIZES[0]));
    diagrams.add(&spacetime(&mut trace, &compared, SIZES[1]));
    format!("stage {:08x} diagram {:08x}", figures.0, diagrams.0)
}

#[test]
fn golden_checksums_of_the_library_are_unchanged() {
    let mut golden = String::new();
    for entry in library::all() {
        _ = writeln!(golden, "{} {}", checksums(entry.text), entry.id);
    }
    for cluster in ["raft nodes=4", "raft nodes=9", "consistent_hashing nodes=30"] {
        for part in ["graph", "spacetime"] {
            let head = format!("interleave 1\n{cluster} clients=1\nstage {part}");
            _ = writeln!(golden, "{} faults in {cluster}, {part}", checksums(&(head + FAULTS)));
        }
    }
    expected::file("golden/draw/library.txt").assert_eq(&golden);
}

#[test]
fn golden_checksums_of_the_course_are_unchanged() {
    let mut golden = String::new();
    for lesson in interleave::lesson::library::all_full().expect("the course reads") {
        let mut stages = Checksum::default();
        for (step, size) in (0..lesson.steps.len()).zip(SIZES.into_iter().cycle()) {
            stages.add(&Moment::of(&lesson, step, false).expect("a moment").stage(size, false));
        }
        _ = writeln!(golden, "{:08x} {}", stages.0, lesson.id);
    }
    expected::file("golden/draw/course.txt").assert_eq(&golden);
}
