//! A participant.

use super::super::{Knowledge, Msg};
use super::lab::*;
use interleave_model::types::MILLISECOND;

#[test]
fn the_latest_read_of_each_client_waits_for_the_lock() {
    let mut lab = Lab::prepared("two_phase", N2, TRANSFER);
    for (client, number) in [(C1, 2), (C2, 1), (C1, 3), (C1, 3), (C1, 2)] {
        assert_eq!(lab.request(client, number, "balance bob"), NOTHING);
    }
    assert_eq!(lab.get(N1, Msg::Commit(1)), ["c2 #1 130", "c1 #3 130", "n1 Ack T1"]);
}

#[test]
fn locks_are_granted_in_the_order_of_arrival() {
    // n2 holds the stock as well.
    let mut lab = Lab::new("two_phase", N2);
    assert_eq!(lab.work(1, TRANSFER), ["n1 Worked T1: done"]);
    assert_eq!(lab.work(2, "order bob"), NOTHING);
    assert_eq!(lab.work(3, ORDER), NOTHING, "the stock is free, but T2 came first");
    assert_eq!(lab.get(N1, Msg::Abort(2)), ["n1 Worked T3: done", "n1 Ack T2"]);
}

#[test]
fn work_is_repeated_only_once_it_is_done_and_never_after_the_outcome() {
    let mut lab = Lab::new("two_phase", N2);
    lab.work(1, TRANSFER);
    lab.work(2, TRANSFER);
    assert_eq!(lab.work(1, TRANSFER), ["n1 Worked T1: done"]);
    assert_eq!(lab.work(2, TRANSFER), NOTHING);
    lab.get(N1, Msg::Abort(1));
    assert_eq!(lab.work(1, TRANSFER), NOTHING);
}

#[test]
fn work_that_waits_too_long_is_given_up_and_no_longer_holds_others_up() {
    let mut lab = Lab::prepared("two_phase", N2, TRANSFER);
    lab.work(2, "order bob");
    lab.clock = 100 * MILLISECOND;
    lab.work(3, ORDER);
    assert_eq!(lab.time_out(), ["n1 Inquiry T1", "n3 Inquiry T1"]);
    assert_eq!(lab.time_out(), ["n1 Inquiry T1", "n3 Inquiry T1", "n1 Worked T3: done"]);
    assert_eq!(lab.clock, 800 * MILLISECOND);
}

#[test]
fn it_votes_no_on_work_that_a_crash_has_undone_even_if_it_did_it_again() {
    let mut lab = Lab::new("two_phase", N2);
    lab.work(1, TRANSFER);
    lab.crash();
    lab.work(1, TRANSFER);
    assert_eq!(lab.get(N1, Msg::Prepare(1, 1)), ["n1 Vote T1: no"]);
}

#[test]
fn it_reports_an_abort_only_if_it_can_never_vote_yes() {
    let mut lab = Lab::new("two_phase", N2);
    assert_eq!(lab.get(N3, Msg::Inquiry(1)), ["n3 Report T1: uncertain"]);
    lab.work(1, TRANSFER);
    assert_eq!(lab.get(N3, Msg::Inquiry(1)), ["n3 Report T1: aborted"]);
    lab.crash();
    assert_eq!(lab.work(1, TRANSFER), NOTHING);
}

#[test]
fn it_reports_whether_it_has_crashed_since_its_vote() {
    let mut lab = Lab::prepared("three_phase", N2, TRANSFER);
    assert_eq!(lab.get(N3, Msg::Inquiry(1)), ["n3 Report T1: uncertain"]);
    lab.crash();
    assert_eq!(lab.get(N3, Msg::Inquiry(1)), ["n3 Report T1: uncertain after a crash"]);
}

#[test]
fn with_two_phases_it_stays_blocked_among_uncertain_peers() {
    let mut lab = Lab::prepared("two_phase", N2, TRANSFER);
    assert!(!lab.state.is_blocked());
    lab.time_out();
    assert_eq!(lab.get(N3, Msg::Report(1, Knowledge::Uncertain)), NOTHING);
    assert!(lab.state.is_blocked());
}

#[test]
fn the_other_participants_exclude_the_server_itself() {
    assert_eq!(task(1, ORDER).others(N3), [N2, N4]);
    assert_eq!(task(1, TRANSFER).others(N1), [N2, N3]);
}

#[test]
fn the_first_of_two_that_wait_gets_the_lock() {
    let mut lab = Lab::new("two_phase", N2);
    for id in 1..=3 {
        lab.work(id, TRANSFER);
    }
    assert_eq!(lab.get(N1, Msg::Abort(1)), ["n1 Worked T2: done", "n1 Ack T1"]);
}
