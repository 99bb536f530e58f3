//! ReadIndex and leases (dissertation §6.4), and PreVote, which shares their promise.

use super::lab::*;
use crate::raft::state::Role;
use crate::raft::*;
use interleave_model::types::MILLISECOND;
use interleave_sim::action::{Action, Target};
use interleave_sim::info::ParamValue::{Choice, Count, Flag};
use interleave_sim::testing;

fn with_reads(reads: &'static str) -> Lab {
    Lab::extended(&[("reads", Choice(reads)), ("max_drift", Count(20)), ("transfer", Flag(true))])
}

/// The round of the heartbeats that an event has sent.
fn round(seen: &Seen) -> Round {
    match &seen.sent[0].1 {
        Msg::AppendEntries(request) => request.round,
        other => panic!("{other:?}"),
    }
}

/// Lets n2 and n3 answer a round, and returns the number of answers to clients.
fn confirm(lab: &mut Lab, round: Round, outcome: AppendOutcome) -> usize {
    let reply = AppendEntriesReply { term: 1, prev_log_index: 1, outcome, round };
    let answers = |from| lab.receive(from, Msg::AppendEntriesReply(reply.clone())).answers.len();
    [N2, N3].map(answers).iter().sum()
}

const STORED: AppendOutcome = AppendOutcome::Success { match_index: 1 };

/// A leader whose heartbeat of time 0 is answered after 50 ms.
fn leaseholder() -> Lab {
    let mut lab = with_reads("lease").settled();
    let round = round(&lab.timer(Timer::Heartbeat));
    lab.clock = 50 * MILLISECOND;
    confirm(&mut lab, round, STORED);
    lab
}

#[test]
fn a_round_confirms_only_the_reads_before_it() {
    let mut lab = with_reads("index").settled();
    let first = round(&lab.request(C1, 1, "get x"));
    let second = round(&lab.request(C2, 1, "get x"));
    assert!(lab.request(C2, 1, "get x").sent.is_empty(), "a repeated read waits with the first");
    assert_eq!(confirm(&mut lab, first, STORED), 1);
    assert_eq!(confirm(&mut lab, first, STORED), 0);
    assert_eq!(confirm(&mut lab, second, STORED), 1);
    assert_eq!(lab.state.log.last_index(), 1);
}

#[test]
fn the_refusal_of_an_old_term_confirms_nothing() {
    let mut lab = with_reads("index").settled();
    let round = round(&lab.request(C1, 1, "get x"));
    assert_eq!(confirm(&mut lab, round, AppendOutcome::OldTerm), 0);
}

#[test]
fn a_read_before_the_first_commit_goes_through_the_log() {
    let mut lab = with_reads("index");
    lab.lead();
    assert!(lab.request(C1, 1, "get x").notes.contains(&"request_appended"));
}

/// With 20 % of drift, 150 ms on the fastest clock are 100 ms on the slowest.
#[test]
fn a_lease_counts_from_the_sending_and_allows_for_drift() {
    let mut lab = leaseholder();
    lab.clock = 100 * MILLISECOND - 1;
    assert_eq!(lab.request(C1, 1, "get x").notes, ["read_leased"]);
    lab.clock += 1;
    assert_eq!(lab.request(C1, 2, "get x").notes, ["read_waits"]);
}

#[test]
fn no_lease_is_used_after_timeout_now() {
    let mut lab = leaseholder();
    lab.order("transfer n2");
    lab.timer(Timer::Transfer);
    assert_eq!(lab.request(C1, 1, "get x").notes, ["read_waits"]);
}

#[test]
fn a_follower_keeps_its_promise_across_terms_timers_and_restarts() {
    let mut lab = with_reads("lease");
    lab.receive(N2, append(1, (0, 0), &[], 0));
    lab.clock = 150 * MILLISECOND - 1;
    assert!(lab.timer(Timer::Election).sent.is_empty());
    lab.receive(N4, vote(2, false));
    assert!(lab.receive(N3, ask(2, N3, (0, 0))).sent.is_empty());

    lab.crash();
    lab.start();
    lab.clock += 150 * MILLISECOND - 1;
    assert!(lab.receive(N3, ask(3, N3, (0, 0))).sent.is_empty());
    lab.clock += 1;
    assert!(lab.receive(N3, ask(3, N3, (0, 0))).granted());
}

#[test]
fn a_pre_vote_needs_a_new_term_a_good_log_and_no_leader() {
    let mut lab = Lab::extended(&[("pre_vote", Flag(true))]);
    lab.receive(N2, append(1, (0, 0), &[1], 0));
    let would_vote = |lab: &mut Lab, term, last| {
        let Msg::RequestVote(request) = ask(term, N3, last) else { unreachable!() };
        let seen = lab.receive(N3, Msg::PreVote(request));
        matches!(seen.only(), Msg::PreVoteReply { granted: true, .. })
    };
    assert!(!would_vote(&mut lab, 2, (1, 1)));
    lab.clock = 150 * MILLISECOND;
    assert!(!would_vote(&mut lab, 1, (1, 1)));
    assert!(!would_vote(&mut lab, 2, (0, 0)));
    assert!(would_vote(&mut lab, 2, (1, 1)));
    assert_eq!((lab.state.current_term, lab.state.voted_for), (1, None));
}

#[test]
fn pre_votes_count_only_for_the_current_poll() {
    let mut lab = Lab::extended(&[("pre_vote", Flag(true))]);
    let poll = |lab: &mut Lab, next_term| {
        for from in [N3, N4, N5] {
            lab.receive(from, Msg::PreVoteReply { term: 0, next_term, granted: true });
        }
        lab.state.role
    };
    lab.timer(Timer::Election);
    lab.receive(N2, append(1, (0, 0), &[], 0));
    assert_eq!(poll(&mut lab, 2), Role::Follower);
    lab.timer(Timer::Election);
    assert_eq!(poll(&mut lab, 1), Role::Follower);
    assert_eq!(poll(&mut lab, 2), Role::Candidate);
}

#[test]
fn a_duplicated_pre_vote_counts_once() {
    let mut lab = Lab::extended(&[("pre_vote", Flag(true))]);
    lab.timer(Timer::Election);
    let yes = Msg::PreVoteReply { term: 0, next_term: 1, granted: true };
    lab.receive(N2, yes.clone());
    lab.receive(N2, yes.clone());
    assert_eq!(lab.state.role, Role::Follower);
    lab.receive(N3, yes);
    assert_eq!(lab.state.role, Role::Candidate);
}

#[test]
fn a_lease_tolerates_clocks_up_to_its_bound() {
    let values = [("reads", Choice("lease")), ("max_drift", Count(20))];
    let params = testing::params::<Raft>(5, &values, &[]);
    let tolerates = |ppm| {
        let drift = Action::Clock { target: Target::All, offset_us: None, drift_ppm: Some(ppm) };
        Raft::tolerates_action(&params, &drift)
    };
    assert_eq!([-200_000, 200_000, 200_001].map(tolerates), [true, true, false]);
}
