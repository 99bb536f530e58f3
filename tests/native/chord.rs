//! Chord against its papers: Stoica et al., SIGCOMM 2001, and the journal version of 2003. The
//! figures of the journal version are second-hand. The library has its join and its three crashes.

use interleave::scenario::{Scenario, parse, run};
use interleave::sim::action::{Action, Target};
use interleave::sim::rng::Rng;
use interleave::sim::session::{Session, Watch};
use interleave::view::{NodeId, SECOND, Value};

fn read(lines: &str) -> Scenario {
    let parsed = parse(&format!("interleave 1\n{lines}\n"));
    parsed.scenario.unwrap_or_else(|| panic!("{:?}", parsed.diagnostics))
}

fn assert_passes(lines: &str) {
    assert_eq!(run::run(&read(lines)).expect("it starts").failures(), [""; 0], "{lines}");
}

fn number(session: &dyn Session, peer: NodeId, field: &str) -> i64 {
    match session.node(peer).view.field(field).map(|field| &field.value) {
        Some(Value::Int(number)) => *number,
        other => panic!("{field} is {other:?}"),
    }
}

/// The head of a run in which one peer starts alone, and the others join it. So the protocol builds
/// every table itself.
fn grown(peers: u32, params: &str) -> String {
    let joins: String = (2..=peers).map(|peer| format!("at {peer}00ms n{peer} join\n")).collect();
    format!("chord nodes={peers} spares={} {params}\n{joins}", peers - 1)
}

/// 2001, Figure 3.
#[test]
fn three_peers_build_the_finger_tables_of_the_first_paper() {
    assert_passes(&format!(
        "{}expect at 9s P0.fingers = 1 3 0\nexpect at 9s P1.fingers = 3 3 0\n\
         expect at 9s P3.fingers = 0 0 0\n\
         at 10s P3 lookup 1\nat 10s P0 lookup 2\nat 10s P1 lookup 6\n\
         expect at 11s P3.found = 1\nexpect at 11s P0.found = 3\nexpect at 11s P1.found = 0",
        grown(3, "bits=3")
    ));
}

/// Only an annotated excerpt without the figures was available. It has the lookup, and the first
/// and last finger of node 8. The other fingers follow from their definition.
#[test]
fn ten_peers_build_the_fingers_and_the_lookup_of_the_journal_version() {
    assert_passes(&format!(
        "{}expect at 19s P8.fingers = 14 14 14 21 32 42\nat 20s P8 lookup 54\n\
         expect at 21s P8.path = 42 51\nexpect at 21s P8.found = 56",
        grown(10, "bits=6")
    ));
}

/// 2001, §6.3: the mean path is about ½ log₂ n.
#[test]
fn the_mean_path_is_near_half_the_logarithm_of_the_peers() {
    const LOOKUPS: u32 = 1_000;
    for peers in [8u32, 16, 32, 64] {
        let scenario = read(&format!("{}until 4000s", grown(peers, "bits=16 stabilize=5s")));
        let mut session = scenario.start(Watch::PROPERTIES).expect("it starts");
        session.run_to(600 * SECOND, u64::MAX);
        let ids: Vec<i64> = (0..peers).map(|peer| number(&*session, NodeId(peer), "id")).collect();

        let (mut rng, mut hops) = (Rng::new(1), 0);
        for _ in 0..LOOKUPS {
            let (peer, key) = (NodeId(rng.below(peers.into()) as u32), rng.below(1 << 16) as i64);
            let words = vec!["lookup".to_string(), key.to_string()];
            session.act(Action::Command { target: Target::Node(peer), words }).expect("a command");
            session.run_to(session.now() + SECOND / 2, u64::MAX);
            let owner = ids.iter().filter(|id| **id >= key).min().or(ids.iter().min());
            assert_eq!(Some(&number(&*session, peer, "found")), owner, "key {key}");
            hops += number(&*session, peer, "hops");
        }
        let (mean, expected) = (hops as f64 / f64::from(LOOKUPS), f64::from(peers.ilog2()) / 2.0);
        assert!((mean - expected).abs() < 0.3, "{peers} peers: {mean} hops");
    }
}

#[test]
fn a_new_ring_can_be_created_after_all_peers_have_crashed() {
    assert_passes(
        "chord nodes=4\nat 1s crash all\nat 2s restart all\nexpect at 4s count joiner = 4\n\
         at 5s P14 create\nexpect at 6s reached created\nexpect recovered\nuntil 30s",
    );
}
