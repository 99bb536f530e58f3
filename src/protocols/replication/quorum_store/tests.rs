//! Tests of quorums with and without overlap.

use super::QuorumStore;
use crate::protocols::blocks::faults::{at, broken, request, setup};
use crate::sim::action::{Action, Target};
use crate::sim::info::{ParamValue, Params};
use crate::sim::protocol::Protocol;
use crate::sim::run::Run;
use crate::sim::session::{Outcome, Session, Setup, Watch};
use crate::view::{MILLISECOND, NodeId, SECOND, Time};

fn set(params: &mut Params, name: &str, value: ParamValue) {
    let place = QuorumStore::INFO.params.iter().position(|param| param.name == name);
    params.values[place.expect("declared")] = value;
}

fn run(setup: Setup, until: Time) -> Run {
    let mut run = Run::new::<QuorumStore>(setup, Watch::PROPERTIES).expect("a good setup");
    run.run_to(until, u64::MAX);
    run
}

fn answers(run: &Run) -> Vec<String> {
    let answer = |outcome| match outcome {
        Outcome::Done { out, .. } => out,
        _ => "?".to_string(),
    };
    run.calls().into_iter().map(|call| answer(call.outcome)).collect()
}

#[test]
fn a_sloppy_quorum_takes_writes_that_a_strict_one_cannot() {
    for sloppy in [false, true] {
        let mut setup = setup(QuorumStore::INFO, 5, 1, &[]);
        set(&mut setup.params, "sloppy", ParamValue::Flag(sloppy));
        let engine = QuorumStore::new(&setup.params);
        let homes = engine.homes("x");
        for home in &homes[1..] {
            setup.script.push(at(0, Action::Crash(Target::Node(*home))));
        }
        setup.script.push(at(100 * MILLISECOND, request(5, "put x 1")));
        let mut run = run(setup, SECOND);
        assert_eq!(answers(&run), [if sloppy { "ok" } else { "?" }]);
        run.act(Action::Restart(Target::All)).expect("servers can start");
        run.run_to(4 * SECOND, u64::MAX);
        assert_eq!(broken(&run), [""; 0]);
        for node in 0..5 {
            let state = &run.states::<QuorumStore>().expect("its states")[node];
            let value =
                state.copy("x").values.first().and_then(|(_, written)| written.value.clone());
            let expected = homes.contains(&NodeId(node as u32)).then_some("1");
            assert_eq!(value.as_deref(), expected, "n{}, sloppy: {sloppy}", node + 1);
            assert!(state.hints.is_empty());
        }
    }
}

#[test]
fn concurrent_writes_are_read_together_and_replaced_by_the_next() {
    let mut setup = setup(QuorumStore::INFO, 3, 2, &[]);
    for client in [3, 4] {
        setup.script.push(at(100 * MILLISECOND, request(client, &format!("put x {client}"))));
    }
    for (second, op) in ["get x", "put x 5", "get x"].into_iter().enumerate() {
        setup.script.push(at((1 + second as u64) * SECOND, request(3, op)));
    }
    let run = run(setup, 5 * SECOND);
    assert_eq!(answers(&run), ["ok", "ok", "3 | 4", "ok", "5"]);
    assert_eq!(broken(&run), [""; 0]);
}
