//! Tests whole clusters.

use super::AtomicRegister;
use interleave_blocks::faults::{at, broken, request, setup};
use interleave_model::types::{MILLISECOND, NodeId, SECOND, Time};
use interleave_sim::action::{Action, Target};
use interleave_sim::protocol::Protocol;
use interleave_sim::run::Run;
use interleave_sim::session::{Outcome, Session, Setup, Watch};

fn answers(setup: Setup, until: Time) -> Vec<Option<String>> {
    let mut run = Run::new::<AtomicRegister>(setup, Watch::PROPERTIES).expect("a good setup");
    run.run_to(until, 1_000_000);
    assert_eq!(broken(&run), [""; 0]);
    let answer = |outcome| match outcome {
        Outcome::Done { out, .. } => Some(out),
        _ => None,
    };
    run.calls().into_iter().map(|call| answer(call.outcome)).collect()
}

#[test]
fn a_minority_may_crash_and_no_more() {
    for servers in 1..=9 {
        let tolerated = (servers - 1) / 2;
        for crashed in [tolerated, tolerated + 1] {
            let mut setup = setup(AtomicRegister::INFO, servers, 1, &[]);
            for node in servers - crashed..servers {
                setup.script.push(at(0, Action::Crash(Target::Node(NodeId(node)))));
            }
            setup.script.push(at(100 * MILLISECOND, request(servers, "put x 1")));
            setup.script.push(at(SECOND, request(servers, "get x")));
            let served = crashed == tolerated;
            let expected = [served.then(|| "ok".to_string()), served.then(|| "1".to_string())];
            assert_eq!(answers(setup, 3 * SECOND), expected, "{crashed} of {servers} crashed");
        }
    }
}

#[test]
fn stored_values_survive_a_crash_of_all_servers() {
    let mut setup = setup(AtomicRegister::INFO, 3, 1, &[]);
    setup.script.push(at(100 * MILLISECOND, request(3, "put x 1")));
    setup.script.push(at(SECOND, Action::Crash(Target::All)));
    setup.script.push(at(SECOND + 1, Action::Restart(Target::All)));
    setup.script.push(at(2 * SECOND, request(3, "get x")));
    assert_eq!(answers(setup, 3 * SECOND), [Some("ok".to_string()), Some("1".to_string())]);
}

#[test]
fn two_writes_through_one_server_get_two_versions() {
    let mut setup = setup(AtomicRegister::INFO, 3, 4, &[]);
    for client in [3, 6] {
        setup.script.push(at(100 * MILLISECOND, request(client, &format!("put x {client}"))));
    }
    let mut run = Run::new::<AtomicRegister>(setup, Watch::PROPERTIES).expect("a good setup");
    run.run_to(SECOND, 1_000_000);
    let copies: Vec<_> = run.states::<AtomicRegister>().expect("its states").iter().collect();
    assert!(copies.iter().all(|state| state.copy("x") == copies[0].copy("x")));
    assert_eq!(copies[0].copy("x").version.0, 2);
}
