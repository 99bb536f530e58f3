//! Tests of crashes, and of whole clusters under faults.

use super::{Msg, PrimaryReplica, Ship};
use interleave_blocks::faults::{FAULTS, at, broken, random_faults, reached, request, setup};
use interleave_model::types::{MILLISECOND, NodeId, NodeNames, SECOND, Time};
use interleave_model::view::CardLine;
use interleave_sim::action::{Action, Target};
use interleave_sim::info::{ParamValue, Params};
use interleave_sim::protocol::{Protocol, Servers};
use interleave_sim::run::Run;
use interleave_sim::session::{Outcome, Session, Setup, Watch};
use interleave_sim::testing::Lab;
use interleave_sim::verdict::Verdicts;

const NAMES: NodeNames = NodeNames { servers: 3, clients: 1 };
const N1: NodeId = NodeId(0);
const N2: NodeId = NodeId(1);
const N3: NodeId = NodeId(2);
const C1: NodeId = NodeId(3);

/// Sets a parameter that is one of several words.
fn choose(setup: &mut Setup, name: &str, word: &'static str) {
    let place = PrimaryReplica::INFO.params.iter().position(|param| param.name == name);
    setup.params.values[place.expect("declared")] = ParamValue::Choice(word);
}

fn run(setup: Setup, until: Time) -> Run {
    let mut run = Run::new::<PrimaryReplica>(setup, Watch::PROPERTIES).expect("a good setup");
    run.run_to(until, 1_000_000);
    run
}

fn answers(run: &Run) -> Vec<String> {
    let answer = |outcome| match outcome {
        Outcome::Done { out, .. } => out,
        other => format!("{other:?}"),
    };
    run.calls().into_iter().map(|call| answer(call.outcome)).collect()
}

fn lab(me: NodeId) -> Lab<PrimaryReplica> {
    Lab::new(&Params::defaults(PrimaryReplica::INFO), me)
}

#[test]
fn a_crash_leaves_epoch_log_and_data_and_nothing_else() {
    let mut lab = lab(N1);
    lab.start();
    lab.request(C1, 1, "put x 1");
    lab.crash();
    let left = lab.state;
    assert_eq!((left.epoch, left.log.len(), left.applied), (1, 1, 1));
    assert_eq!(left.machine.store.get("x"), Some("1"));
    assert!(left.is_primary() && left.peers.is_empty() && left.requests.waiting.is_empty());
}

#[test]
fn a_replica_that_accepts_a_new_primary_refuses_the_old_one() {
    let mut lab = lab(N2);
    let seen = lab.receive(N3, Msg::TakeOver { epoch: 2, position: (0, 0) });
    assert_eq!(seen.sent, [(N3, Msg::Agree { epoch: 2, more: None })]);
    let ship = Msg::Ship(Ship { epoch: 1, after: (0, 0), entries: [].into(), applied: 0 });
    assert_eq!(lab.receive(N1, ship).sent, [(N1, Msg::Outdated { epoch: 2 })]);
}

#[test]
fn a_replica_is_shown_as_behind_until_it_has_the_last_write() {
    let (mut primary, mut replica) = (lab(N1), lab(N2));
    primary.start();
    let (_, ship) = primary.request(C1, 1, "put x 1").sent.remove(0);
    replica.receive(N1, ship);

    let states = [primary.state, replica.state, lab(N3).state].map(Into::into);
    let servers = Servers { states: &states, up: &[true; 3], names: NAMES };
    let shown = [N2, N3].map(|node| {
        let card = primary.protocol.card(node, &servers);
        let [CardLine::Value(copy)] = &card.lines[..] else { panic!("{card:?}") };
        format!("{}: {}", card.role, copy.text)
    });
    assert_eq!(shown, ["replica: x = 1", "behind: no x"]);
}

#[test]
fn two_primaries_of_one_epoch_are_found() {
    let engine = PrimaryReplica::new(&Params::defaults(PrimaryReplica::INFO));
    let mut other = engine.init(N2);
    other.role = super::state::Role::Primary;
    let states = [engine.init(N1).into(), other.into(), engine.init(NodeId(2)).into()];
    let servers = Servers { states: &states, up: &[true; 3], names: NAMES };
    let (mut monitor, mut verdicts) =
        (super::Monitor::default(), Verdicts::new(PrimaryReplica::INFO));
    engine.observe(&mut monitor, &servers, N1, &mut verdicts);
    assert!(!verdicts.any_broken());
    engine.observe(&mut monitor, &servers, N2, &mut verdicts);
    assert!(verdicts.all()[0].broken());
}

#[test]
fn clusters_of_every_size_replicate_and_survive_the_loss_of_their_primary() {
    for replication in ["asynchronous", "semi_synchronous", "synchronous"] {
        for servers in 2..=9 {
            let mut setup = setup(PrimaryReplica::INFO, servers, 1, &[]);
            choose(&mut setup, "replication", replication);
            setup.script.push(at(100 * MILLISECOND, request(servers, "put x 1")));
            setup.script.push(at(500 * MILLISECOND, Action::Crash(Target::Node(N1))));
            setup.script.push(at(3 * SECOND, Action::Restart(Target::Node(N1))));
            setup.script.push(at(4 * SECOND, request(servers, "append x 2")));
            setup.script.push(at(5 * SECOND, request(servers, "get x")));
            let run = run(setup, 6 * SECOND);
            assert_eq!(broken(&run), [""; 0]);
            assert_eq!(answers(&run), ["ok", "ok", "12"], "{servers} servers, {replication}");
        }
    }
}

#[test]
fn under_faults_every_property_holds_and_everything_happens() {
    let mut seen = std::collections::BTreeSet::new();
    for seed in 0..300 {
        let mut setup = random_faults(PrimaryReplica::INFO, seed, FAULTS, &[]);
        let words = ["asynchronous", "semi_synchronous", "synchronous"];
        choose(&mut setup, "replication", words[seed as usize % 3]);
        let run = run(setup, FAULTS.until);
        assert_eq!(broken(&run), [""; 0], "seed {seed}");
        seen.extend(reached(&run));
    }
    assert_eq!(seen.len(), 4, "{seen:?}");
}
