//! The termination protocol of three-phase commit (Bernstein, Hadzilacos & Goodman 1987).

use super::super::Knowledge::{PreCommitted, Recovered, Uncertain};
use super::super::Msg;
use super::lab::*;
use interleave_model::types::MILLISECOND;

const ABORTS: [&str; 3] = ["n1 Abort T1", "n3 Abort T1", "n4 Abort T1"];
const COMMITS: [&str; 4] = ["c1 #1 ok", "n1 Commit T1", "n3 Commit T1", "n4 Commit T1"];

/// n2, which has voted yes on an order and asks all others.
fn polling(crashed: bool) -> Lab {
    let mut lab = Lab::prepared("three_phase", N2, ORDER);
    if crashed {
        lab.crash();
    }
    assert_eq!(lab.time_out(), ["n1 Inquiry T1", "n3 Inquiry T1", "n4 Inquiry T1"]);
    assert_eq!(lab.state.armed, Some(lab.clock + 200 * MILLISECOND));
    assert_eq!(lab.state.is_blocked(), crashed);
    lab
}

#[test]
fn the_coordinator_commits_when_all_have_precommitted_and_remembers_it() {
    let mut lab = Lab::voted("three_phase", TRANSFER);
    for _ in 0..2 {
        assert_eq!(lab.get(N2, Msg::PreCommitted(1)), NOTHING);
    }
    assert_eq!(lab.get(N3, Msg::PreCommitted(1)), ["c1 #1 ok", "n2 Commit T1", "n3 Commit T1"]);
    assert_eq!(lab.get(N2, Msg::Inquiry(1)), ["n2 Report T1: committed"]);
}

#[test]
fn a_precommit_restarts_the_wait() {
    let mut lab = Lab::prepared("three_phase", N3, ORDER);
    lab.clock = 100 * MILLISECOND;
    assert_eq!(lab.get(N1, Msg::PreCommit(1)), ["n1 PreCommitted T1"]);
    assert_eq!(lab.state.armed, Some(900 * MILLISECOND));
}

#[test]
fn it_aborts_as_soon_as_all_have_answered_and_none_has_precommitted() {
    let mut lab = polling(false);
    for (from, knows) in [(N1, Recovered), (N1, Recovered), (N3, Uncertain), (N3, Uncertain)] {
        assert_eq!(lab.get(from, Msg::Report(1, knows)), NOTHING);
    }
    assert_eq!(lab.get(N4, Msg::Report(1, Uncertain)), ABORTS);
}

#[test]
fn it_commits_after_every_uncertain_participant_has_precommitted() {
    let mut lab = Lab::prepared("three_phase", N2, ORDER);
    lab.get(N1, Msg::PreCommit(1));
    lab.time_out();
    lab.get(N3, Msg::Report(1, Uncertain));
    lab.get(N4, Msg::Report(1, Uncertain));
    assert_eq!(lab.time_out(), ["n3 PreCommit T1", "n4 PreCommit T1"]);
    assert_eq!(lab.state.armed, Some(lab.clock + 200 * MILLISECOND));
    for _ in 0..2 {
        assert_eq!(lab.get(N3, Msg::PreCommitted(1)), NOTHING);
    }
    assert_eq!(lab.get(N4, Msg::PreCommitted(1)), COMMITS);
}

#[test]
fn one_precommitted_participant_leads_to_a_commit() {
    let mut lab = polling(false);
    assert_eq!(lab.get(N3, Msg::PreCommitted(1)), NOTHING, "it has not asked for that");
    for (from, knows) in [(N3, PreCommitted), (N3, PreCommitted), (N1, Recovered)] {
        assert_eq!(lab.get(from, Msg::Report(1, knows)), NOTHING);
    }
    assert_eq!(lab.get(N4, Msg::Report(1, Uncertain)), ["n4 PreCommit T1"]);
    assert_eq!(lab.time_out(), COMMITS, "n4 has crashed");
}

#[test]
fn a_participant_that_reports_twice_has_answered_once() {
    for (first, second) in [(Uncertain, PreCommitted), (PreCommitted, Recovered)] {
        let mut lab = polling(false);
        for (from, knows) in [(N3, first), (N3, second), (N1, Recovered)] {
            assert_eq!(lab.get(from, Msg::Report(1, knows)), NOTHING);
        }
        assert_ne!(lab.get(N4, Msg::Report(1, PreCommitted)), NOTHING);
    }
}

#[test]
fn it_leaves_the_decision_to_a_coordinator_that_is_alive() {
    let mut lab = polling(false);
    lab.get(N1, Msg::Report(1, Uncertain));
    assert_eq!(lab.state.armed, Some(lab.clock + 400 * MILLISECOND));
    assert_eq!(lab.time_out(), ["n1 Inquiry T1", "n3 Inquiry T1", "n4 Inquiry T1"]);
}

#[test]
fn after_its_own_crash_it_decides_only_if_all_have_crashed() {
    let mut lab = polling(true);
    lab.get(N1, Msg::Report(1, Recovered));
    lab.get(N3, Msg::Report(1, Recovered));
    assert_eq!(lab.time_out(), NOTHING);
    assert_eq!(lab.state.armed, Some(lab.clock + 400 * MILLISECOND));

    lab.time_out();
    lab.get(N1, Msg::Report(1, Recovered));
    lab.get(N3, Msg::Report(1, Recovered));
    assert_eq!(lab.get(N4, Msg::Report(1, Recovered)), ABORTS);
}

#[test]
fn the_client_of_an_audit_is_not_told_ok() {
    let mut lab = Lab::prepared("three_phase", N2, "audit");
    lab.get(N1, Msg::PreCommit(1));
    lab.time_out();
    assert_eq!(lab.time_out(), COMMITS[1..]);
}

#[test]
fn it_waits_for_no_participant_but_the_uncertain_ones() {
    let mut lab = polling(false);
    for (from, knows) in [(N3, PreCommitted), (N1, Recovered), (N4, Uncertain)] {
        lab.get(from, Msg::Report(1, knows));
    }
    assert_eq!(lab.get(N4, Msg::PreCommitted(1)), COMMITS);
}
