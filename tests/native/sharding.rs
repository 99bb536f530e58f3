//! The sharded store: a crash at every step of a move, long runs full of moves, and the costs of
//! queries. The slot vectors of Redis Cluster are beside the hash function.

use interleave::check::Limits;
use interleave::scenario::{parse, run};
use interleave::sim::action::{Action, Target};
use interleave::sim::rng::Rng;
use interleave::sim::session::{Recovery, Session, Watch};
use interleave::spec::Consistency;
use interleave::view::{MILLISECOND, NodeId, SECOND, Value};

const SCHEMES: [&str; 3] = ["range", "hash", "directory"];
const DIRECTORY: NodeId = NodeId(1);

fn start(lines: &str) -> Box<dyn Session> {
    let parsed = parse(&format!("interleave 1\n{lines}\n"));
    let scenario = parsed.scenario.unwrap_or_else(|| panic!("{:?}", parsed.diagnostics));
    scenario.start(Watch::PROPERTIES).expect("it starts")
}

fn assert_passes(lines: &str) {
    let parsed = parse(&format!("interleave 1\n{lines}\n"));
    let scenario = parsed.scenario.unwrap_or_else(|| panic!("{:?}", parsed.diagnostics));
    assert_eq!(run::run(&scenario).expect("it starts").failures(), [""; 0], "{lines}");
}

/// Asserts all promises of the store, and returns the number of moves that have ended.
fn assert_correct(session: &mut dyn Session, case: &str) -> i64 {
    let broken = session.verdicts().into_iter().find(|verdict| verdict.broken());
    assert!(broken.is_none(), "{case}: {broken:?}");
    let judgement = session.judge(Consistency::Linearizable, &Limits::default());
    assert_eq!(judgement.kept, Some(true), "{case}: {}", judgement.because());
    assert_eq!(session.recovery(), Recovery::Complete, "{case}");
    match session.node(DIRECTORY).view.field("moved").map(|field| &field.value) {
        Some(Value::Int(moved)) => *moved,
        other => panic!("{other:?}"),
    }
}

#[test]
fn a_move_under_writes_survives_a_crash_of_any_server_at_any_step() {
    for scheme in SCHEMES {
        let mut session = start(&format!(
            "sharding by={scheme} index=global chunk=1 clients=2\nnetwork delay=5ms..15ms\n\
             at 0s Directory move apple C\n{}at 0s c2 scan a z\nat 0s c2 find red\n\
             at 0s c2 delete corn\nat 3s c2 get apple\nuntil 60s",
            "at 0s c1 append apple !\n".repeat(5)
        ));
        let mut cases = 0;
        while session.next_at().is_some_and(|at| at < SECOND) {
            session.step();
            for node in session.names().servers().filter(|_| session.now() > 0) {
                let mut other = session.fork();
                other.act(Action::Crash(Target::Node(node))).expect("servers can crash");
                other.run_to(other.now() + 150 * MILLISECOND, u64::MAX);
                other.act(Action::Restart(Target::All)).expect("servers can restart");
                other.run_to(20 * SECOND, u64::MAX);
                let case = format!("by {scheme}, {node:?} after step {}", session.step_count());
                assert_eq!(assert_correct(&mut *other, &case), 1, "{case}");
                cases += 1;
            }
        }
        assert!(cases > 250, "{cases}");
    }
}

#[test]
fn long_runs_with_many_moves_and_crashes_stay_linearizable() {
    const KEYS: [&str; 6] = ["apple", "corn", "kale", "pea", "plum", "yam"];
    for (seed, scheme) in (0..6).zip(SCHEMES.into_iter().cycle()) {
        let (mut rng, index) = (Rng::new(seed), ["local", "global"][seed as usize % 2]);
        let mut text = format!(
            "sharding by={scheme} index={index} chunk=2 clients=3\nseed {seed}\n\
             network delay=1ms+exp(8ms) loss=3% duplicate=5%\n\
             at 0s c1 random 500\nat 0s c2 random 500\nat 0s c3 random 500\n\
             at 60s network delay=5ms loss=0% duplicate=0%\nuntil 200s\n"
        );
        for at in (0..60_000).step_by(200) {
            let key = KEYS[rng.below(6) as usize];
            text += &match (rng.below(8), rng.between(1, 5)) {
                (0, node) => format!("at {at}ms crash n{node}\nat {}ms restart all\n", at + 90),
                (1, _) => format!("at {at}ms Directory split {key}\n"),
                (2, _) => format!("at {at}ms Directory merge {key}\n"),
                _ => format!("at {at}ms Directory move {key} n{}\n", rng.between(3, 5)),
            };
        }
        let mut session = start(&text);
        session.run_to(200 * SECOND, u64::MAX);
        let moved = assert_correct(&mut *session, &format!("seed {seed}"));
        assert!(moved >= 50, "seed {seed}: only {moved} moves");
    }
}

/// `redis-cli --cluster create` gives three masters the slots 0–5460, 5461–10922 and 10923–16383.
/// `foo` is in slot 12182, and `foo{hash_tag}` in 2515.
#[test]
fn three_shards_divide_the_slots_as_redis_cluster_does() {
    assert_passes(
        "sharding by=hash\nat 0s c1 put foo 1\nat 0s c1 put foo{hash_tag} 2\n\
         expect at 1s A.owns = 0–5460\nexpect at 1s B.owns = 5461–10922\n\
         expect at 1s C.owns = 10923–16383\n\
         expect at 1s C key foo = 1\nexpect at 1s A key foo{hash_tag} = 2",
    );
}

/// Kleppmann 2017, chapter 6: a local index needs a request to every partition, a global one to one.
#[test]
fn a_find_asks_every_shard_only_with_a_local_index() {
    for shards in [2, 5, 16] {
        for (index, messages) in [("local", 2 * shards), ("global", 2)] {
            assert_passes(&format!(
                "sharding nodes={} index={index}\nat 0s c1 find red\n\
                 expect at 1s c1 answer 1 = apple radish tomato\n\
                 expect at 1s Router.query_messages = {messages}",
                shards + 2
            ));
        }
    }
}

#[test]
fn impossible_commands_change_nothing() {
    for (scheme, command) in [
        ("range", "A split corn"),
        ("range", "Directory split i"),
        ("range", "Directory merge apple"),
        ("range", "Directory move apple A"),
        ("range", "Directory move apple Router"),
        ("directory", "Directory split corn"),
    ] {
        assert_passes(&format!(
            "sharding by={scheme}\nat 0s {command}\n\
             expect at 1s reached command_refused\nexpect at 1s Directory.map = 1"
        ));
    }
}

#[test]
fn a_lost_disk_is_reported_as_lost_writes() {
    assert_passes("sharding\nat 1s wipe A\nexpect violated writes_kept");
}
