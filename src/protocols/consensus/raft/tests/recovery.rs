//! Restarts, and when a cluster counts as recovered from its faults.

use std::rc::Rc;

use super::lab::*;
use crate::protocols::consensus::raft::*;
use crate::types::MILLISECOND;

#[test]
fn recovery_may_take_twelve_election_timeouts() {
    assert_eq!(Raft::recovery_time(&Params::defaults(Raft::INFO)), 12 * 300 * MILLISECOND);
}

#[test]
fn servers_must_apply_the_same_entries_unless_leaders_append_no_no_op() {
    let raft = Lab::among(2, &[]).protocol;
    let without_no_op = Raft { no_op: false, ..raft.clone() };
    for (last_applied, expected) in
        [(0, None), (1, Some("n1 and n2 have different entries applied"))]
    {
        let states = [State { last_applied, ..raft.init(N1) }, raft.init(N2)].map(Rc::new);
        let names = NodeNames { servers: 2, clients: 1 };
        let (servers, client) = (Servers { states: &states, up: &[true; 2], names }, NodeId(2));
        assert_eq!(raft.unrecovered(&servers).as_deref(), expected);
        assert!(!raft.may_wait(&servers, client));
        assert_eq!(without_no_op.unrecovered(&servers), None);
        assert!(without_no_op.may_wait(&servers, client));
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
    let counts = [149, 150, 199, 200, 300, 302].map(|round_trip| warnings(round_trip).len());
    assert_eq!(counts, [0, 1, 1, 2, 2, 3]);
}
