//! Changes of membership (§6; dissertation, chapter 4), and leadership transfer (§3.10).

use super::lab::*;
use crate::raft::configuration::Configuration;
use crate::raft::log::Entry;
use crate::raft::state::Role;
use crate::raft::*;
use interleave_blocks::quorum::{Tally, majority};
use interleave_sim::info::ParamValue::{Choice, Count, Flag};
use interleave_sim::protocol::Answer;

/// A leader of n1 to n3 that has committed entry 1, with two spares.
fn leader(changes: &'static str) -> Lab {
    let values = [
        ("changes", Choice(changes)),
        ("spares", Count(2)),
        ("transfer", Flag(true)),
        ("check_quorum", Flag(true)),
    ];
    Lab::extended(&values).settled()
}

fn refusal(lab: &mut Lab, command: &str) -> String {
    let before = lab.state.log.clone();
    let seen = lab.order(command);
    assert!(seen.sent.is_empty() && lab.state.log == before, "{command}");
    seen.text("command_refused").to_string()
}

/// Entry 1 of term 1 with these voters, which is not committed.
fn change(voters: u64) -> Msg {
    let Msg::AppendEntries(request) = append(1, (0, 0), &[], 0) else { unreachable!() };
    let configuration = Some(Configuration { voters, ..Configuration::default() }.into());
    let entries = Some([Entry { configuration, ..Entry::no_op(1) }].into());
    Msg::AppendEntries(AppendEntries { entries, ..request })
}

#[test]
fn plain_raft_refuses_every_command_and_offers_none() {
    let mut lab = Lab::extended(&[]).settled();
    for command in ["add n4", "add_learner n4", "remove n2", "voters n1", "transfer n2", "compact"]
    {
        assert!(refusal(&mut lab, command).contains("the setting"));
    }
    assert!(lab.protocol.offers(&lab.state, lab.names).is_empty());
}

/// The first three cases follow `simple_safety.txt` of etcd's raft.
#[test]
fn a_leader_refuses_unsafe_and_senseless_changes() {
    let mut lab = leader("single");
    for voters in ["n2,n3,n5", "n3", "n1,n2,n3,n4,n5"] {
        assert!(refusal(&mut lab, &format!("voters {voters}")).contains("only one voter"));
    }
    for voters in ["n1,n9", "c1", "n1,"] {
        assert!(refusal(&mut lab, &format!("voters {voters}")).contains("expects servers"));
    }
    assert!(refusal(&mut lab, "add n2").contains("nothing"));
    assert!(refusal(&mut lab, "transfer n4").contains("another voter"));
    lab.order("add n4");
    assert!(refusal(&mut lab, "add n5").contains("not finished"));

    let mut alone = Lab::extended(&[("changes", Choice("joint")), ("spares", Count(4))]);
    assert!(refusal(&mut alone, "add n2").contains("does not lead"));
    alone.timer(Timer::Election);
    assert!(refusal(&mut alone, "remove n1").contains("no voter"));
}

#[test]
fn a_new_leader_changes_nothing_before_its_first_commit() {
    let mut lab = Lab::extended(&[("changes", Choice("single"))]);
    lab.lead();
    assert!(refusal(&mut lab, "remove n5").contains("of its term"));
}

#[test]
fn every_offer_succeeds() {
    let offers = leader("single");
    let offers = offers.protocol.shortcuts(&offers.state, N1, offers.names);
    assert_eq!(offers[0].label, "Add n4 as a learner");
    for offer in offers {
        let seen = leader("single").order(&offer.words.join(" "));
        assert!(!seen.notes.contains(&"command_refused"), "{}", offer.label);
    }
}

#[test]
fn a_learner_gets_entries_but_does_not_count() {
    let mut lab = leader("single");
    assert!(lab.order("add_learner n4").sent.iter().any(|(to, _)| *to == N4));
    lab.receive(N4, success(1, 1, 2));
    assert_eq!(lab.state.commit_index, 1);
    lab.receive(N2, success(1, 1, 2));
    assert_eq!(lab.state.commit_index, 2);
}

#[test]
fn a_removed_leader_does_not_count_itself_and_then_steps_down() {
    let mut lab = leader("single");
    lab.order("remove n1");
    lab.receive(N2, success(1, 1, 2));
    assert_eq!((lab.state.commit_index, lab.state.role), (1, Role::Leader));
    let seen = lab.receive(N3, success(1, 1, 2));
    assert_eq!((lab.state.commit_index, lab.state.role), (2, Role::Follower));
    assert!(seen.notes.contains(&"stepped_down"));
    assert!(lab.timer(Timer::Election).sent.is_empty());
}

#[test]
fn a_server_that_is_added_again_is_assumed_to_have_nothing() {
    let mut lab = leader("single");
    lab.order("remove n3");
    lab.receive(N2, success(1, 1, 2));
    assert!(lab.receive(N3, success(1, 1, 1)).sent.is_empty());
    lab.order("add_learner n3");
    assert_eq!(lab.state.peers[N3.index()].match_index, 0);
}

#[test]
fn a_server_campaigns_while_its_removal_may_be_undone() {
    let mut lab = Lab::extended(&[("changes", Choice("single")), ("spares", Count(2))]);
    lab.receive(N2, change(0b110));
    assert_eq!(lab.timer(Timer::Election).sent.len(), 2);
    lab.receive(N2, vote(2, true));
    assert_eq!(lab.state.role, Role::Candidate, "its own vote does not count");
}

#[test]
fn deleting_a_change_restores_the_configuration_before_it() {
    let mut lab = Lab::extended(&[("changes", Choice("single"))]);
    lab.receive(N2, change(0b1111));
    lab.crash();
    assert_eq!(lab.protocol.configuration(&lab.state).voters, 0b1111);
    lab.receive(N2, append(2, (0, 0), &[2], 0));
    assert_eq!(lab.protocol.configuration(&lab.state).voters, 0b11111);
    assert_eq!(lab.state.log.last_change(), 0);
}

#[test]
fn a_new_voter_has_a_whole_period_to_answer() {
    let mut lab = leader("single");
    lab.timer(Timer::Quorum);
    lab.receive(N2, success(1, 1, 1));
    lab.order("add n4");
    lab.timer(Timer::Quorum);
    assert!(lab.state.is_leader());
    assert!(lab.timer(Timer::Quorum).notes.contains(&"quorum_lost"));
}

#[test]
fn a_transfer_waits_until_the_successor_has_the_whole_log() {
    let mut lab = leader("single");
    lab.request(C1, 1, "put x 1");
    assert!(lab.order("transfer n3").sent.is_empty());
    assert_eq!(lab.request(C2, 1, "put x 2").answers, [(C2, 1, Answer::Redirect(Some(N3)))]);
    assert!(refusal(&mut lab, "add n4").contains("handing over"));
    let seen = lab.receive(N3, success(1, 1, 2));
    assert!(seen.sent.contains(&(N3, Msg::TimeoutNow { term: 1 })));
}

#[test]
fn an_aborted_transfer_lets_a_joint_change_continue() {
    let mut lab = leader("joint");
    lab.order("add n4");
    lab.order("transfer n4");
    lab.receive(N2, success(1, 1, 2));
    lab.receive(N3, success(1, 1, 2));
    assert_eq!((lab.state.commit_index, lab.state.log.last_index()), (2, 2));
    assert!(lab.timer(Timer::Transfer).notes.contains(&"joint_committed"));
}

#[test]
fn timeout_now_counts_only_in_its_own_term() {
    let mut lab = Lab::with(2, &[1]);
    assert!(lab.receive(N2, Msg::TimeoutNow { term: 1 }).sent.is_empty());
    let seen = lab.receive(N2, Msg::TimeoutNow { term: 2 });
    assert!(matches!(&seen.sent[0].1, Msg::RequestVote(it) if it.transfer && it.term == 3));
}

#[test]
fn the_commit_of_an_earlier_entry_does_not_end_a_joint_configuration() {
    let mut lab = leader("joint");
    lab.request(C1, 1, "put x 1");
    lab.order("remove n3");
    lab.receive(N2, success(1, 1, 2));
    assert_eq!((lab.state.commit_index, lab.state.log.last_index()), (2, 3));
}

#[test]
fn a_read_that_has_waited_for_a_removed_voter_is_answered() {
    let values = [("changes", Choice("single")), ("spares", Count(3)), ("reads", Choice("index"))];
    let mut lab = Lab::extended(&values).settled();
    assert!(lab.request(C1, 1, "get x").answers.is_empty());
    assert_eq!(lab.order("remove n2").answers.len(), 1);
}

#[test]
fn only_the_refusals_of_voters_lose_an_election() {
    let configuration = Configuration { voters: 0b111, old_voters: 0, learners: 0b11000 };
    assert_eq!(configuration.tally(0b1, 0b11000, majority), Tally::Open);
    assert_eq!(configuration.tally(0b1, 0b110, majority), Tally::Lost);
}

#[test]
fn a_voter_that_becomes_a_learner_stays_a_member_throughout() {
    let mut lab = leader("joint");
    assert!(lab.order("add_learner n3").sent.iter().any(|(to, _)| *to == N3));
    assert_eq!(lab.protocol.configuration(&lab.state).members(), 0b111);
}

#[test]
fn adding_a_learner_again_does_not_remove_it() {
    let mut lab = leader("single");
    lab.order("add_learner n4");
    lab.receive(N2, success(1, 1, 2));
    assert!(refusal(&mut lab, "add_learner n4").contains("nothing"));
}

#[test]
fn a_configuration_has_a_short_form() {
    let short =
        |voters, old_voters, learners| Configuration { voters, old_voters, learners }.short();
    assert_eq!(short(0b1, 0, 0), "1 voter");
    assert_eq!(short(0b111, 0, 0), "3 voters");
    assert_eq!(short(0b111, 0, 0b1000), "3+1 servers");
    assert_eq!(short(0b111, 0b11, 0), "old+new");
}

#[test]
fn a_leader_offers_to_remove_itself_last_and_only_if_a_voter_is_left() {
    let removals = |lab: &Lab| -> Vec<String> {
        let offers = lab.protocol.offers(&lab.state, lab.names).into_iter();
        offers.map(|offer| offer.label).filter(|label| label.starts_with("Remove")).collect()
    };
    assert_eq!(removals(&leader("single")), ["Remove n2", "Remove n3", "Remove n1"]);

    let mut alone = Lab::extended(&[("changes", Choice("single")), ("spares", Count(4))]);
    alone.timer(Timer::Election);
    assert_eq!(removals(&alone), [""; 0]);
}

#[test]
fn spares_get_neither_entries_nor_heartbeats() {
    let mut lab = leader("single");
    // As if the spares had been members, whose logs agree with the leader's.
    lab.state.peers.iter_mut().for_each(|peer| peer.probing = false);
    for seen in [lab.request(C1, 1, "put x 1"), lab.timer(Timer::Heartbeat)] {
        assert_eq!(seen.sent.iter().map(|(to, _)| *to).collect::<Vec<_>>(), [N2, N3]);
    }
}

#[test]
fn a_vote_is_counted_in_each_half_of_a_joint_configuration() {
    let mut lab = leader("joint");
    lab.order("voters n1,n4,n5");
    lab.crash();
    lab.timer(Timer::Election);
    let seen = lab.receive(N2, vote(2, true));
    let counts = "new votes: 1, needed: 2; old votes: 2, needed: 2";
    assert_eq!(seen.text("vote_counted"), counts);
    assert_eq!(Lab::among(5, &[]).lead().text("vote_counted"), "votes: 3, needed: 3");
}

#[test]
fn a_follower_with_a_leader_ignores_only_candidates_that_are_no_voters() {
    for (candidate, answers) in [(N3, 1), (N4, 0)] {
        let mut lab = Lab::extended(&[("changes", Choice("single")), ("spares", Count(2))]);
        lab.receive(N2, append(1, (0, 0), &[], 0));
        assert_eq!(lab.receive(candidate, ask(2, candidate, (0, 0))).sent.len(), answers);
    }
}

#[test]
fn a_leader_ignores_the_reply_of_a_server_that_is_no_member() {
    assert_eq!(leader("single").receive(N4, success(1, 0, 1)).notes, ["stale_reply_ignored"]);
}
