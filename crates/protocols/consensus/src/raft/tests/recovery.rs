//! Restarts, and when a cluster counts as recovered from its faults.

use std::rc::Rc;

use super::lab::*;
use crate::raft::state::Role;
use crate::raft::*;
use interleave_model::types::MILLISECOND;
use interleave_sim::info::ParamValue::{Choice, Count, Flag};
use interleave_sim::testing;

#[test]
fn recovery_may_take_twelve_election_timeouts() {
    assert_eq!(Raft::recovery_time(&Params::defaults(Raft::INFO)), 12 * 300 * MILLISECOND);
}

#[test]
fn one_must_lead_and_all_apply_the_same_entries_unless_leaders_append_no_no_op() {
    let raft = Lab::among(2, &[]).protocol;
    let without_no_op = Raft { no_op: false, ..raft.clone() };
    for (role, last_applied, expected) in [
        (Role::Follower, 0, Some("no server leads")),
        (Role::Leader, 0, None),
        (Role::Leader, 1, Some("n1 and n2 have different entries applied")),
    ] {
        let states = [State { role, last_applied, ..raft.init(N1) }, raft.init(N2)].map(Rc::new);
        let names = NodeNames { servers: 2, clients: 1 };
        let servers = Servers { states: &states, up: &[true; 2], names };
        assert_eq!(raft.unrecovered(&servers).as_deref(), expected);
        assert_eq!(without_no_op.unrecovered(&servers).is_none(), role == Role::Leader);
    }
}

#[test]
fn without_a_no_op_old_entries_wait_for_a_new_request() {
    let raft = Lab::among(2, &[]).protocol;
    for (no_op, role, last_term, waits) in [
        (false, Role::Leader, 1, true),
        (false, Role::Leader, 2, false),
        (false, Role::Follower, 1, false),
        (true, Role::Leader, 1, false),
    ] {
        let first = State { role, ..State::restored(N1, 2, None, entries(&[last_term])) };
        let states = [first, raft.init(N2)].map(Rc::new);
        let names = NodeNames { servers: 2, clients: 1 };
        let servers = Servers { states: &states, up: &[true; 2], names };
        assert_eq!(Raft { no_op, ..raft.clone() }.is_beyond_repair(&servers), waits);
    }
}

#[test]
fn entries_look_committed_after_a_crash_until_they_are_replaced() {
    let mut lab = Lab::with(1, &[1, 1, 1]);
    lab.receive(N2, append(1, (1, 3), &[], 3));
    lab.crash();
    assert_eq!((lab.state.commit_index, lab.state.recalled.0), (0, 3));
    // Only a leader with a flaw replaces committed entries.
    lab.receive(N2, append(2, (1, 1), &[2], 0));
    assert_eq!(lab.state.recalled.0, 1);
}

#[test]
fn slow_network_gets_warnings() {
    // By default, the election timeout is 150 to 300 ms, and a heartbeat comes every 50 ms.
    let warnings = |ms: Time| Raft::warnings(&Params::defaults(Raft::INFO), ms * 1_000);
    let counts = [149, 150, 151, 199, 200].map(|round_trip| warnings(round_trip).len());
    assert_eq!(counts, [0, 1, 2, 2, 3]);
}

#[test]
fn a_lease_without_check_quorum_gets_a_warning() {
    for (check_quorum, count) in [(false, 1), (true, 0)] {
        let values = [("reads", Choice("lease")), ("check_quorum", Flag(check_quorum))];
        assert_eq!(Raft::warnings(&testing::params::<Raft>(5, &values, &[]), 0).len(), count);
    }
}

#[test]
fn a_spare_need_not_have_applied_anything() {
    let raft = Raft::new(&testing::params::<Raft>(3, &[("spares", Count(1))], &[]));
    let member = |me, role| State { role, last_applied: 1, ..raft.init(me) };
    let states = [member(N1, Role::Leader), member(N2, Role::Follower), raft.init(N3)].map(Rc::new);
    let names = NodeNames { servers: 3, clients: 0 };
    let servers = Servers { states: &states, up: &[true; 3], names };
    assert_eq!(raft.unrecovered(&servers), None);
}

#[test]
fn a_follower_that_denies_its_entries_for_a_whole_heartbeat_is_refilled() {
    let mut lab = Lab::among(5, &[]).settled();
    // To refuse what it has never confirmed is no denial.
    lab.request(C1, 1, "put x 1");
    lab.receive(N2, conflict(1, 2, (0, 0, 1)));
    for matched in [1, 0] {
        lab.timer(Timer::Heartbeat);
        lab.receive(N2, conflict(1, 1, (0, 0, 0)));
        assert_eq!(lab.state.peers[N2.index()].match_index, matched);
    }
}
