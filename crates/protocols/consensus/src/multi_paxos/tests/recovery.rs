//! Restarts, and when a cluster counts as recovered from its faults.

use std::rc::Rc;

use super::lab::*;
use crate::multi_paxos::state::Role;
use crate::multi_paxos::*;
use interleave_model::types::MILLISECOND;

#[test]
fn recovery_may_take_twelve_election_timeouts() {
    assert_eq!(
        MultiPaxos::recovery_time(&Params::defaults(MultiPaxos::INFO)),
        12 * 300 * MILLISECOND
    );
}

#[test]
fn one_must_lead_and_all_apply_the_same_slots() {
    let paxos = Lab::among(2, &[]).protocol;
    for (role, applied, expected) in [
        (Role::Follower, 0, Some("no server leads")),
        (Role::Leader, 0, None),
        (Role::Leader, 1, Some("n1 and n2 have different slots applied")),
    ] {
        let states = [State { role, applied, ..paxos.init(N1) }, paxos.init(N2)].map(Rc::new);
        let names = NodeNames { servers: 2, clients: 0 };
        let servers = Servers { states: &states, up: &[true; 2], names };
        assert_eq!(paxos.unrecovered(&servers).as_deref(), expected);
    }
}

#[test]
fn slots_still_look_chosen_after_a_crash() {
    let mut lab = Lab::leader(&[]);
    lab.request(C1, 1, "put x 1");
    lab.choose(1);
    lab.crash();
    assert_eq!(lab.state.learned.get(1), None);
    assert_eq!(lab.state.recalled.0.get(1), Some(&proposal("1.1", "put x 1")));
}

#[test]
fn slow_network_gets_warnings() {
    // By default, the election timeout is 150 to 300 ms, and a heartbeat comes every 50 ms.
    let warnings = |ms: Time| MultiPaxos::warnings(&Params::defaults(MultiPaxos::INFO), ms * 1_000);
    let counts = [149, 150, 151, 199, 200].map(|round_trip| warnings(round_trip).len());
    assert_eq!(counts, [0, 1, 2, 2, 3]);
}
