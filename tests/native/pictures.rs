//! Golden pictures: one moment of every protocol, as the text of an SVG file. A change of looks is a
//! difference that can be reviewed. `INTERLEAVE_BLESS=1 cargo test --test native pictures` writes them anew.

use std::fs;
use std::path::Path;

use interleave::draw::{Theme, stage, svg};
use interleave::protocols::CATALOG;
use interleave::scenario::{Scenario, library};
use interleave::sim::session::{Session, Watch};
use interleave::view::{MILLISECOND, Time};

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
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/golden/draw");
    let mut changed = Vec::new();
    for entry in CATALOG {
        let id = entry.info.id;
        assert!(MOMENTS.iter().any(|(name, ..)| *name == id), "{id} has no moment above");
    }
    for (name, scenario, at) in MOMENTS {
        let (mut session, lanes, scenario) = run(scenario, *at);
        let caption = scenario.caption_at(*at * MILLISECOND).map_or("", |say| &say.text);
        let size = (720.0, 480.0);
        let drawing = stage::figure(&mut *session, &scenario.title, &lanes, caption, size);
        let (path, new) = (folder.join(format!("{name}.svg")), svg::write(&drawing, Theme::Light));
        if std::env::var_os("INTERLEAVE_BLESS").is_some() {
            fs::create_dir_all(&folder).expect("a folder");
            fs::write(&path, &new).expect("a file");
        } else if fs::read_to_string(&path).ok().as_ref() != Some(&new) {
            changed.push(name);
        }
    }
    assert!(
        changed.is_empty(),
        "these pictures differ from tests/golden/draw: {changed:?}\n\
         If that is meant, INTERLEAVE_BLESS=1 writes them anew."
    );
}

/// Text that is too small to be read on a projector, or that leaves the picture.
#[test]
fn text_can_be_read_at_every_size() {
    use interleave::draw::{Element, Point, Shape, text};
    fn check(
        element: &Element,
        origin: Point,
        (width, height): (f64, f64),
        wrong: &mut Vec<String>,
    ) {
        match &element.shape {
            Shape::Group(at) => {
                for child in &element.children {
                    check(child, origin.moved(at.x, at.y), (width, height), wrong);
                }
            }
            Shape::Text { at, text: line, size, bold, anchor } => {
                use interleave::draw::Anchor::{End, Middle, Start};
                let wide = text::width(line, *size, *bold);
                let left = origin.x + at.x
                    - match anchor {
                        Start => 0.0,
                        Middle => wide / 2.0,
                        End => wide,
                    };
                let y = origin.y + at.y;
                if *size < 11.0 && line.chars().count() > 3 {
                    wrong.push(format!("{line:?} has {size:.1} px"));
                }
                if left < -2.0 || left + wide > width + 2.0 || y < 8.0 || y > height {
                    wrong.push(format!("{line:?} leaves the picture at {left:.0} {y:.0}"));
                }
            }
            _ => {}
        }
    }
    let mut wrong = Vec::new();
    for (name, scenario, at) in MOMENTS {
        let (mut session, lanes, scenario) = run(scenario, *at);
        for size in [(1_050.0, 690.0), (720.0, 350.0), (390.0, 420.0)] {
            let mut found = Vec::new();
            for element in stage::stage(&mut *session, &scenario.title, &lanes, size).elements {
                check(&element, Point::default(), size, &mut found);
            }
            wrong.extend(found.into_iter().map(|what| format!("{name} at {size:?}: {what}")));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
