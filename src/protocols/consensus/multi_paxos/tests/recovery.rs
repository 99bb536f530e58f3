//! Restarts, and when a cluster counts as recovered from its faults.

use std::rc::Rc;

use super::lab::*;
use crate::protocols::consensus::multi_paxos::*;
use crate::view::MILLISECOND;

#[test]
fn recovery_may_take_twelve_election_timeouts() {
    assert_eq!(
        MultiPaxos::recovery_time(&Params::defaults(MultiPaxos::INFO)),
        12 * 300 * MILLISECOND
    );
}

#[test]
fn servers_must_apply_the_same_slots() {
    let paxos = Lab::of(2, &[]).paxos;
    for (applied, expected) in [(0, None), (1, Some("n1 and n2 have different slots applied"))] {
        let states = [State { applied, ..paxos.init(N1) }, paxos.init(N2)].map(Rc::new);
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
