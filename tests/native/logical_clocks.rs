//! Logical clocks against published vectors and the first figure of Lamport's paper. Also liveness,
//! which no property of a run can check: every message is delivered once the faults end.

use std::cmp::Ordering;

use interleave::protocols;
use interleave::protocols::blocks::clocks::hybrid::Hybrid;
use interleave::protocols::blocks::clocks::vector::Vector;
use interleave::scenario::{fuzz, library};
use interleave::sim::action::{Action, Delay, LinkChange, Moment, Scheduled, Target};
use interleave::sim::info::ParamValue;
use interleave::sim::session::{Session, Watch};
use interleave::view::{MILLISECOND, NodeId, SECOND, Value};

/// Pairs of vectors and how the first stands to the second (`None`: concurrent), as Stateright
/// (`src/util/vector_clock.rs`) and GoVector (`govec/vclock/vclock_test.go`, there with names for
/// the places) have them in their tests.
const COMPARED: &[(&[u64], &[u64], Option<Ordering>)] = &[
    (&[], &[], Some(Ordering::Equal)),
    (&[], &[0, 0], Some(Ordering::Equal)),
    (&[1, 2, 0], &[1, 2], Some(Ordering::Equal)),
    (&[], &[1], Some(Ordering::Less)),
    (&[1, 2, 3], &[1, 3, 4], Some(Ordering::Less)),
    (&[1, 2, 3], &[1, 3, 3], Some(Ordering::Less)),
    (&[1, 2, 3], &[2, 3, 3], Some(Ordering::Less)),
    (&[1], &[], Some(Ordering::Greater)),
    (&[1, 2, 3], &[1, 1, 2], Some(Ordering::Greater)),
    (&[1, 2, 3], &[1, 1, 3], Some(Ordering::Greater)),
    (&[1, 2, 4], &[0, 1, 3], Some(Ordering::Greater)),
    (&[1, 2, 3], &[1, 3, 2], None),
    (&[1, 2, 3], &[3, 2, 1], None),
    (&[1, 2, 2], &[2, 1, 2], None),
    (&[1], &[1, 1], Some(Ordering::Less)),
    (&[2], &[1, 1], None),
    (&[1, 2, 3], &[1, 2, 3], Some(Ordering::Equal)),
    (&[1, 2, 3], &[3, 2, 1], None),
    (&[1, 2, 3], &[2, 2, 3], Some(Ordering::Less)),
    (&[1, 2, 3], &[1, 2, 0, 3], None),
];

/// Two vectors and their merge, from the same tests.
const MERGED: &[(&[u64], &[u64], &[u64])] = &[
    (&[2, 1, 1], &[1, 3, 1], &[2, 3, 1]),
    (&[1, 2, 3, 4], &[5, 6, 0], &[5, 6, 3, 4]),
    (&[1, 0, 2], &[3, 1, 0, 4], &[3, 1, 2, 4]),
];

#[test]
fn vectors_compare_and_merge_as_elsewhere() {
    for (one, other, relation) in COMPARED {
        let (one, other) = (Vector(one.to_vec()), Vector(other.to_vec()));
        assert_eq!(one.compare(&other), *relation, "{} and {}", one.show(), other.show());
        assert_eq!(other.compare(&one), relation.map(Ordering::reverse));
    }
    for (one, other, both) in MERGED {
        for (one, other) in [(one, other), (other, one)] {
            let mut merged = Vector(one.to_vec());
            merged.merge(&Vector(other.to_vec()));
            assert_eq!(merged.0, *both);
        }
    }
}

/// A hybrid clock's two parts.
type Reading = (u64, u64);

/// Physical time, the message that is received if one is, and the clock after it: the values of
/// CockroachDB's `pkg/util/hlc/hlc_test.go`, `TestHLCClock`. Each receive is there preceded by a
/// tick of its own.
const HYBRID: &[(u64, Option<Reading>, Reading)] = &[
    (5, None, (5, 0)),
    (6, None, (6, 0)),
    (10, Some((10, 5)), (10, 6)),
    (7, None, (10, 7)),
    (8, Some((10, 4)), (10, 9)),
    (10, Some((10, 99)), (10, 100)),
    (11, Some((10, 31)), (11, 1)),
    (11, None, (11, 2)),
];

#[test]
fn hybrid_clocks_match_published_values() {
    let mut clock = Hybrid::default();
    for &(physical, message, (l, c)) in HYBRID {
        clock.tick(physical);
        if let Some((l, c)) = message {
            clock.receive(Hybrid { l, c }, physical);
        }
        assert_eq!(clock, Hybrid { l, c }, "at {physical}, receiving {message:?}");
    }
}

/// An event of the figure: its process and number, `p1` as (0, 1).
type Event = (usize, usize);

/// The messages of the figure, from the event that sends to the one that receives.
const MESSAGES: &[(Event, Event)] = &[
    ((0, 1), (1, 2)),
    ((1, 1), (0, 2)),
    ((1, 1), (2, 4)),
    ((1, 4), (2, 3)),
    ((1, 5), (0, 4)),
    ((2, 2), (1, 7)),
];

/// Whether there is a way from one event to another, forward in time along processes and messages.
fn happened_before(a: Event, b: Event) -> bool {
    let (process, number) = a;
    let last = [4, 7, 4][process];
    let along = (number < last).then_some((process, number + 1));
    let messages = MESSAGES.iter().filter(|(from, _)| *from == a).map(|(_, to)| *to);
    along.into_iter().chain(messages).any(|next| next == b || happened_before(next, b))
}

#[test]
fn the_first_figure_of_lamport_has_his_partial_order() {
    let scenario = library::find("clocks-lamport-figure-1").expect("it is there").scenario();
    let scenario = scenario.expect("it reads");
    let mut session = scenario.start(Watch::ALL).expect("it starts");
    session.run_to(scenario.until, 1_000);
    let mut events: Vec<Vec<(u64, Vector)>> = vec![Vec::new(); 3];
    for step in 1..=session.head() {
        let event = session.event(step).expect("a trace is kept");
        let stamp = |clock| event.stamps.iter().find(|stamp| stamp.clock == clock);
        if let (Some(lamport), Some(vector)) = (stamp("lamport"), stamp("vector")) {
            let node = event.node.unwrap_or(NodeId(9)).index();
            events[node].push((lamport.value[0], Vector(vector.value.to_vec())));
        }
    }
    assert_eq!(events.iter().map(Vec::len).collect::<Vec<_>>(), [4, 7, 4]);
    let every = || events.iter().zip(0..).flat_map(|(own, p)| (1..=own.len()).map(move |n| (p, n)));
    for (a, b) in every().flat_map(|a| every().map(move |b| (a, b))) {
        let ((at, av), (bt, bv)) = (&events[a.0][a.1 - 1], &events[b.0][b.1 - 1]);
        let before = happened_before(a, b);
        assert_eq!(av.compare(bv) == Some(Ordering::Less), before, "{a:?} and {b:?}");
        assert!(!before || at < bt, "the clock condition for {a:?} and {b:?}");
    }
    // What the paper says of its figure.
    let (p1, p2, p3, q3, r4) = ((0, 1), (0, 2), (0, 3), (1, 3), (2, 4));
    assert!(happened_before(p1, r4));
    for p in [p2, p3] {
        assert!(!happened_before(p, q3) && !happened_before(q3, p));
    }
}

/// A run with the faults of a seed, in which servers act only on commands. Then all servers come
/// back, the network recovers, and a minute passes.
fn after_trouble(id: &str, seed: u64) -> Box<dyn Session> {
    let entry = protocols::find(id).expect("it is in the catalog");
    // Odd seeds keep the default timeouts, for which a minute is enough.
    let mut scenario = fuzz::scenario(entry, 2 * seed + 1, None);
    let own = entry.info.params.iter().position(|param| param.name == "spontaneous");
    scenario.setup.params.values[own.expect("a parameter")] = ParamValue::Flag(false);
    let good = LinkChange {
        delay: Some(Delay::Uniform { lo: 5 * MILLISECOND, hi: 20 * MILLISECOND }),
        loss_ppm: Some(0),
        ..LinkChange::default()
    };
    let end = Moment { at: scenario.until, slot: 0 };
    for action in [Action::Restart(Target::All), Action::Heal, Action::Network(good)] {
        scenario.setup.script.push(Scheduled { moment: end, action, recorded: false });
    }
    let mut session = scenario.start(Watch::PROPERTIES).expect("it starts");
    session.run_to(scenario.until + 60 * SECOND, 1_000_000);
    session
}

fn number(session: &dyn Session, node: NodeId, field: &str) -> i64 {
    match session.node(node).view.field(field).map(|field| &field.value) {
        Some(Value::Int(number)) => *number,
        other => panic!("{field} is {other:?}"),
    }
}

#[test]
fn all_messages_are_delivered_after_the_faults_end() {
    let mut said = 0;
    for seed in 0..200 {
        let session = after_trouble("broadcast", seed);
        let sum =
            |field| session.names().servers().map(|node| number(&*session, node, field)).sum();
        let all: i64 = sum("broadcast");
        for node in session.names().servers() {
            assert_eq!(number(&*session, node, "delivered"), all, "{node:?}, seed {seed}");
        }
        let left: i64 = sum("waiting") + sum("unacknowledged");
        assert_eq!(left, 0, "seed {seed}");
        said += all;
    }
    assert!(said > 1_000, "only {said} messages");
}

/// The paper's condition III.
#[test]
fn when_trouble_is_over_every_request_has_been_granted() {
    for seed in 0..200 {
        let session = after_trouble("mutual_exclusion", seed);
        for node in session.names().servers() {
            assert_eq!(session.node(node).view.role, "bystander", "{node:?}, seed {seed}");
            assert_eq!(number(&*session, node, "unacknowledged"), 0, "seed {seed}");
        }
    }
}
