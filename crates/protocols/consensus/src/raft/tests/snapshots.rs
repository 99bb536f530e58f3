//! Snapshots (§7, Figure 13).

use std::rc::Rc;

use super::lab::*;
use crate::raft::log::{Index, Snapshot, Term};
use crate::raft::*;
use interleave_blocks::sessions::Machine;
use interleave_model::spec::Service;
use interleave_sim::info::ParamValue::{Choice, Count};

fn install(term: Term, (last_term, last_index): (Term, Index)) -> Msg {
    let snapshot = Snapshot { last_index, last_term, configuration: None, machine: Rc::default() };
    Msg::InstallSnapshot { term, snapshot: Rc::new(snapshot), chunk: 0..0 }
}

#[test]
fn a_crash_keeps_the_snapshot_with_its_sessions_and_configuration() {
    let mut lab = Lab::extended(&[("snapshot", Count(3)), ("changes", Choice("single"))]).settled();
    lab.request(C1, 1, "put x 1");
    lab.order("remove n5");
    lab.receive(N2, success(1, 1, 3));
    assert_eq!(lab.receive(N3, success(1, 1, 3)).timers_set(), ["snapshot"]);
    lab.timer(Timer::Snapshot);
    lab.crash();

    let state = &lab.state;
    assert_eq!((state.log.entries().len(), state.last_entry(), state.last_applied), (0, (1, 3), 3));
    assert_eq!(state.machine.store.get("x"), Some("1"));
    assert!(state.machine.session(C1).is_some());
    assert_eq!(lab.protocol.configuration(state).voters, 0b1111);
}

#[test]
fn entries_after_a_snapshot_stay_only_if_the_log_agrees_with_it() {
    for (last_term, kept) in [(1, vec![2, 2]), (3, vec![])] {
        let mut lab = Lab::with(3, &[1, 1, 2, 2]);
        lab.receive(N2, install(3, (last_term, 2)));
        assert_eq!((lab.terms(), lab.state.commit_index), (kept, 2));
    }
}

#[test]
fn a_late_snapshot_and_one_of_an_old_term_change_nothing() {
    let mut lab = Lab::with(2, &[1, 1, 1]);
    lab.receive(N2, append(2, (1, 3), &[], 3));
    for (snapshot, match_index) in
        [(install(2, (1, 2)), 2), (install(2, (1, 3)), 3), (install(1, (1, 9)), 0)]
    {
        let seen = lab.receive(N2, snapshot);
        assert_eq!(*seen.only(), Msg::InstallSnapshotReply { term: 2, match_index, partial: None });
        assert_eq!((lab.state.last_applied, lab.state.log.snapshot_index()), (3, 0));
    }
}

#[test]
fn entries_within_the_snapshot_are_skipped() {
    let mut lab = Lab::with(2, &[]);
    lab.receive(N2, install(2, (1, 3)));
    let seen = lab.receive(N2, append(2, (1, 1), &[1, 1, 2], 0));
    assert_eq!(seen.outcome(), AppendOutcome::Success { match_index: 4 });
    assert_eq!(lab.terms(), [2]);
}

#[test]
fn a_snapshot_is_repeated_with_heartbeats_but_not_with_each_request() {
    let mut lab = Lab::extended(&[("snapshot", Count(9))]).settled();
    lab.order("compact");
    let to_n4 =
        |seen: Seen| seen.sent.into_iter().find(|(to, _)| *to == N4).map(|it| it.1.info().id);
    assert_eq!(to_n4(lab.timer(Timer::Heartbeat)), Some("InstallSnapshot"));
    assert_eq!(to_n4(lab.request(C1, 1, "put x 1")), None);
    let seen =
        lab.receive(N4, Msg::InstallSnapshotReply { term: 1, match_index: 1, partial: None });
    assert_eq!(seen.appends(), [(4, 1, vec![1], 1)]);
}

#[test]
fn a_snapshot_leaves_out_a_change_that_may_be_undone() {
    let mut lab = Lab::extended(&[("snapshot", Count(9)), ("changes", Choice("single"))]).settled();
    lab.order("remove n5");
    lab.order("compact");
    assert_eq!(lab.protocol.configuration(&lab.state).voters, 0b1111);
    lab.receive(N2, append(2, (1, 1), &[2], 0));
    assert_eq!(lab.protocol.configuration(&lab.state).voters, 0b11111);
}

#[test]
fn only_the_first_answer_to_a_repeated_snapshot_leads_to_the_next_one() {
    let mut lab = Lab::extended(&[("snapshot", Count(9))]).settled();
    lab.request(C1, 1, "put x 1");
    lab.receive(N2, success(1, 1, 2));
    lab.receive(N3, success(1, 1, 2));
    lab.order("compact");

    let stored = Msg::InstallSnapshotReply { term: 1, match_index: 1, partial: None };
    assert_eq!(lab.receive(N4, stored.clone()).only().info().id, "InstallSnapshot");
    assert!(lab.receive(N4, stored).sent.is_empty());
}

#[test]
fn a_snapshot_is_offered_while_the_log_has_an_applied_entry() {
    let is_offered = |lab: &Lab| !lab.protocol.offers(&lab.state, lab.names).is_empty();
    let fresh = Lab::extended(&[("snapshot", Count(9))]);
    assert!(!is_offered(&fresh));
    let mut lab = fresh.settled();
    assert!(is_offered(&lab));
    lab.order("compact");
    assert!(!is_offered(&lab));
}

#[test]
fn further_entries_do_not_put_off_a_snapshot_that_is_due() {
    let mut lab = Lab::extended(&[("snapshot", Count(1))]).settled();
    lab.request(C1, 1, "put x 1");
    lab.receive(N2, success(1, 1, 2));
    let seen = lab.receive(N3, success(1, 1, 2));
    assert_eq!((lab.state.last_applied, seen.timers_set()), (2, vec![]));
}

#[test]
fn a_snapshot_keeps_the_record_of_truncations_and_the_term_of_its_last_entry() {
    let mut lab = Lab::with(2, &[1, 1, 1]);
    lab.receive(N2, append(2, (1, 2), &[2], 0));
    lab.receive(N2, install(2, (1, 2)));

    let log = &lab.state.log;
    assert_eq!((log.snapshot_index(), log.truncations()), (2, (1, 2)));
    assert!(log.has(2, 1) && !log.has(2, 2));
}

#[test]
fn a_late_message_that_ends_within_the_snapshot_appends_nothing() {
    let mut lab = Lab::with(2, &[]);
    lab.receive(N2, install(2, (1, 3)));
    lab.receive(N2, append(2, (1, 1), &[1], 0));
    assert_eq!(lab.state.log.last_index(), 3);
}

#[test]
fn a_conflict_after_the_snapshot_cuts_the_right_entries() {
    let mut lab = Lab::with(3, &[1, 1, 2, 2]);
    lab.receive(N2, install(3, (1, 2)));
    lab.receive(N2, append(3, (2, 3), &[3], 0));
    assert_eq!(lab.terms(), [2, 3]);
}

#[test]
fn a_snapshot_is_due_with_the_entry_that_fills_the_count_and_grows_with_its_keys() {
    let mut lab = Lab::extended(&[("snapshot", Count(2))]).settled();
    lab.request(C1, 1, "put x 1");
    lab.receive(N2, success(1, 1, 2));
    assert_eq!(lab.receive(N3, success(1, 1, 2)).timers_set(), ["snapshot"]);
    lab.timer(Timer::Snapshot);
    let sent = lab.timer(Timer::Heartbeat).sent;
    let (_, to_n4) = sent.iter().find(|(to, _)| *to == N4).expect("n4 gets the snapshot");
    assert!(Raft::size(to_n4) > Raft::size(&install(1, (1, 2))));
}

#[test]
fn a_large_snapshot_is_installed_only_when_all_chunks_have_arrived_in_order() {
    let mut machine = Machine::default();
    for key in 0..70 {
        machine.store.apply(&KeyValueOp::Put(format!("k{key}").into(), "1".into()));
    }
    let machine = Rc::new(machine);
    let snapshot = Rc::new(Snapshot { last_index: 70, last_term: 1, configuration: None, machine });
    let mut lab = Lab::with(1, &[]);
    for (chunk, match_index, partial) in [
        (0..32, 0, Some((32, 32))),
        (64..70, 0, Some((70, 32))),
        (64..64, 0, Some((64, 32))),
        (32..64, 0, Some((64, 64))),
        (0..32, 0, Some((32, 64))),
        (64..70, 70, None),
    ] {
        let seen =
            lab.receive(N2, Msg::InstallSnapshot { term: 1, snapshot: snapshot.clone(), chunk });
        assert_eq!(*seen.only(), Msg::InstallSnapshotReply { term: 1, match_index, partial });
        assert_eq!(lab.state.last_applied, match_index);
    }
}
