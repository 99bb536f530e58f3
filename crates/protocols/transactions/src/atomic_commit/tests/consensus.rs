//! Commit by consensus. A ballot is 16 times its round plus its server.

use super::super::Msg;
use super::lab::*;
use interleave_model::types::MILLISECOND;

#[test]
fn an_acceptor_names_its_promise_only_to_a_server_that_is_two_rounds_behind() {
    let mut lab = Lab::new("consensus", N4);
    let promise = "Phase1b T1: ballot 50, accepted nothing";
    assert_eq!(lab.get(N3, Msg::Phase1a(1, 50)), [format!("n3 {promise}")]);
    assert_eq!(lab.get(N2, Msg::Phase1a(1, 49)), NOTHING);
    assert_eq!(lab.get(N2, Msg::Phase1a(1, 33)), NOTHING);
    assert_eq!(lab.get(N2, Msg::Phase1a(1, 17)), [format!("n2 {promise}")]);
}

#[test]
fn an_acceptor_accepts_no_ballot_below_its_promise() {
    let mut lab = Lab::new("consensus", N4);
    lab.get(N3, Msg::Phase1a(1, 18));
    assert_eq!(lab.get(N1, Msg::Phase2a(1, 0, true)), NOTHING);
    assert_eq!(lab.get(N2, Msg::Phase2a(1, 33, false)), ["n2 Phase2b T1: ballot 33"]);
}

#[test]
fn a_participant_completes_an_accepted_commit_and_answers_the_client() {
    let mut lab = Lab::prepared("consensus", N2, TRANSFER);
    lab.time_out();
    lab.get(N3, Msg::Phase1b(1, 17, Some((0, true))));
    lab.get(N4, Msg::Phase1b(1, 17, None));
    for _ in 0..2 {
        assert_eq!(lab.get(N3, Msg::Phase2b(1, 17)), NOTHING, "a copy is not another acceptor");
    }
    assert_eq!(lab.get(N4, Msg::Phase2b(1, 17)), ["c1 #1 ok", "n3 Commit T1"]);
}

#[test]
fn a_later_coordinator_is_told_the_outcome() {
    let mut lab = Lab::prepared("consensus", N2, TRANSFER);
    lab.get(N1, Msg::Commit(1));
    assert_eq!(lab.get(N4, Msg::Work(task(1, TRANSFER))), ["n4 Commit T1"]);
}

#[test]
fn a_vote_of_no_needs_no_record() {
    let mut lab = Lab::new("consensus", N2);
    assert_eq!(lab.get(N1, Msg::Prepare(1, 1)), ["n1 Vote T1: no"]);
    assert_eq!(lab.state.live.written, 0);
}

#[test]
fn a_proposal_is_replaced_by_its_retry_after_one_to_two_timeouts() {
    let mut lab = Lab::voted("consensus", TRANSFER);
    assert!((200 * MILLISECOND..=400 * MILLISECOND).contains(&lab.state.armed.expect("a timer")));
    lab.time_out();
    let ballots: Vec<u64> = lab.state.proposals.iter().map(|proposal| proposal.ballot).collect();
    assert_eq!(ballots, [16]);
}

#[test]
fn participants_take_over_one_timeout_after_each_other() {
    let armed = [N2, N3, N4].map(|me| Lab::prepared("consensus", me, ORDER).state.armed);
    assert_eq!(armed, [400, 600, 800].map(|ms| Some(ms * MILLISECOND)));
}
