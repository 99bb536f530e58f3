//! Figure 2: AppendEntries, its results, and when an entry counts as committed.

use std::rc::Rc;

use super::lab::*;
use crate::raft::log::{Index, Term};
use crate::raft::state::Role;
use crate::raft::{AppendOutcome, Msg, Timer};
use interleave_sim::digest::Digest;

const FIGURE_7: [Term; 10] = [1, 1, 1, 4, 4, 5, 5, 6, 6, 6];

fn refused(conflict_term: Term, conflict_index: Index, last_log_index: Index) -> AppendOutcome {
    AppendOutcome::Conflict { conflict_term, conflict_index, last_log_index }
}

fn agrees(match_index: Index) -> AppendOutcome {
    AppendOutcome::Success { match_index }
}

#[test]
fn a_leader_of_an_old_term_is_told_the_current_one() {
    let mut lab = Lab::with(5, &[1]);
    let seen = lab.receive(N2, append(4, (1, 1), &[4], 2));
    assert_eq!(seen.outcome(), AppendOutcome::OldTerm);
    assert!(seen.timer_changes().is_empty(), "it does not count as a leader");
    assert_eq!((lab.terms(), lab.state.commit_index), (vec![1], 0));
}

#[test]
fn entries_are_refused_that_follow_on_nothing() {
    let mut lab = Lab::with(4, &[1, 2, 2, 3]);
    let seen = lab.receive(N2, append(4, (4, 6), &[4], 0));
    assert_eq!(seen.outcome(), refused(3, 4, 4), "too short");
    assert_eq!(seen.timer_changes(), ["election"], "the leader was heard");
    let seen = lab.receive(N2, append(4, (3, 3), &[4], 0));
    assert_eq!(seen.outcome(), refused(2, 2, 4), "another term there");
    assert_eq!(lab.terms(), [1, 2, 2, 3], "and nothing changes");
    let mut empty = Lab::among(5, &[]);
    assert_eq!(empty.receive(N2, append(4, (4, 6), &[4], 0)).outcome(), refused(0, 0, 0));
}

#[test]
fn new_entries_are_appended_and_known_ones_left_alone() {
    let mut lab = Lab::with(2, &[1]);
    assert_eq!(lab.receive(N2, append(2, (1, 1), &[2, 2], 0)).outcome(), agrees(3));
    assert_eq!(lab.terms(), [1, 2, 2]);
    let seen = lab.receive(N2, append(2, (1, 1), &[2, 2], 0));
    assert_eq!((seen.outcome(), lab.terms()), (agrees(3), vec![1, 2, 2]));
    assert_eq!(seen.notes, ["entries_known"]);
    let seen = lab.receive(N2, append(2, (1, 1), &[2, 2, 2], 0));
    assert_eq!((seen.outcome(), lab.terms()), (agrees(4), vec![1, 2, 2, 2]));
}

#[test]
fn an_old_message_never_shortens_the_log() {
    let mut lab = Lab::with(2, &[1]);
    lab.receive(N2, append(2, (1, 1), &[2, 2, 2], 0));
    for terms in [&[][..], &[2], &[2, 2]] {
        let seen = lab.receive(N2, append(2, (1, 1), terms, 0));
        assert_eq!(seen.outcome(), agrees(1 + terms.len() as u64), "of the message, not the log");
        assert_eq!(lab.terms(), [1, 2, 2, 2]);
        assert_eq!(lab.state.log.truncations().0, 0);
    }
}

#[test]
fn a_conflicting_entry_goes_with_all_that_follow() {
    let mut lab = Lab::with(5, &[1, 2, 2, 2, 2]);
    let seen = lab.receive(N2, append(5, (1, 1), &[2, 3], 0));
    assert_eq!((seen.outcome(), lab.terms()), (agrees(3), vec![1, 2, 3]));
    assert_eq!(lab.state.log.truncations(), (1, 2));
    assert!(seen.notes.contains(&"log_conflict_truncated"));
}

#[test]
fn no_truncation_keeps_the_conflicting_entries() {
    let mut lab = Lab::among(5, &["no_truncation"]);
    lab.state.log = entries(&[1, 2, 2]);
    let seen = lab.receive(N2, append(5, (1, 1), &[3, 3, 3], 0));
    assert_eq!((seen.outcome(), lab.terms()), (agrees(4), vec![1, 2, 2, 3]));
}

#[test]
fn previous_term_ignored_takes_entries_after_a_conflicting_one() {
    let mut lab = Lab::among(5, &["previous_term_ignored"]);
    lab.state.log = entries(&[1, 1]);
    let seen = lab.receive(N2, append(5, (2, 2), &[5], 0));
    assert_eq!((seen.outcome(), lab.terms()), (agrees(3), vec![1, 1, 5]));
    let seen = lab.receive(N2, append(5, (2, 4), &[5], 0));
    assert_eq!((seen.outcome(), lab.terms()), (refused(5, 3, 3), vec![1, 1, 5]));
}

#[test]
fn the_commit_index_follows_up_to_the_last_new_entry_and_never_falls() {
    let mut lab = Lab::with(2, &[1, 1, 1]);
    lab.receive(N2, append(2, (1, 1), &[1], 9));
    assert_eq!((lab.state.commit_index, lab.state.last_applied), (2, 2), "not beyond the message");
    lab.receive(N2, append(2, (1, 1), &[1, 1], 1));
    assert_eq!(lab.state.commit_index, 2);
    lab.receive(N2, append(2, (1, 3), &[2], 3));
    assert_eq!((lab.state.commit_index, lab.state.last_applied), (3, 3));
}

#[test]
fn a_refused_message_commits_nothing() {
    let mut lab = Lab::with(2, &[1, 1]);
    lab.receive(N2, append(2, (2, 2), &[], 2));
    assert_eq!(lab.state.commit_index, 0);
}

#[test]
fn a_leader_ignores_another_of_its_term() {
    let mut lab = Lab::leader(3, &[1]);
    let seen = lab.receive(N2, append(3, (0, 0), &[3, 3, 3], 0));
    assert_eq!((lab.state.role, lab.terms()), (Role::Leader, vec![1, 3]));
    assert!(seen.sent.is_empty());
}

#[test]
fn a_majority_in_the_current_term_commits_and_followers_learn_it() {
    let mut lab = Lab::leader(4, &[1, 2]);
    assert!(lab.receive(N2, success(4, 2, 3)).appends().is_empty());
    assert_eq!(lab.state.commit_index, 0);
    let seen = lab.receive(N3, success(4, 2, 3));
    assert_eq!(lab.state.commit_index, 3);
    assert_eq!(
        seen.appends(),
        [(2, 3, vec![], 3), (3, 3, vec![], 3)],
        "n4, n5 are not matched yet"
    );
    let seen = lab.receive(N4, success(4, 2, 3));
    assert_eq!(seen.appends(), [(4, 3, vec![], 3)], "who matches later is told then");
}

#[test]
fn an_acknowledgement_counts_once_and_never_goes_back() {
    let mut lab = Lab::leader(4, &[1, 2]);
    lab.receive(N2, success(4, 2, 3));
    lab.receive(N2, success(4, 2, 3));
    lab.receive(N2, success(4, 1, 2));
    assert_eq!(lab.state.commit_index, 0);
    assert_eq!((lab.state.peers[1].match_index, lab.state.peers[1].next_index), (3, 4));
}

#[test]
fn entries_of_earlier_terms_are_not_committed_by_counting() {
    for (flaws, commit_index) in [(&[][..], 0), (&["commit_old_term"][..], 2)] {
        let mut lab = Lab::among(5, flaws);
        lab.state.log = entries(&[1, 2]);
        lab.state.current_term = 3;
        lab.lead();
        lab.receive(N2, success(4, 1, 2));
        let seen = lab.receive(N3, success(4, 1, 2));
        assert_eq!(lab.state.commit_index, commit_index, "{flaws:?}");
        assert_eq!(seen.notes.contains(&"commit_withheld"), flaws.is_empty());
    }
}

#[test]
fn entries_flow_without_waiting_once_the_logs_agree() {
    let mut lab = Lab::leader(2, &[]);
    assert!(lab.request(C1, 1, "put x 1").appends().is_empty(), "nobody is matched yet");
    let seen = lab.receive(N2, success(2, 0, 1));
    assert_eq!(seen.appends(), [(2, 1, vec![2], 0)]);
    assert_eq!(lab.request(C2, 1, "put x 2").appends(), [(2, 2, vec![2], 0)], "at once");
    assert_eq!(lab.state.peers[1].next_index, 4, "optimistic");
    assert_eq!(lab.state.peers[1].match_index, 1, "but known is only what was acknowledged");
}

#[test]
fn the_next_heartbeat_detects_lost_entries() {
    let mut lab = Lab::leader(2, &[]);
    lab.receive(N2, success(2, 0, 1));
    lab.request(C1, 1, "put x 1"); // Lost on its way to n2.
    let seen = lab.timer(Timer::Heartbeat);
    assert_eq!(seen.appends()[0], (2, 2, vec![], 0));
    let seen = lab.receive(N2, conflict(2, 2, (2, 1, 1)));
    assert_eq!(seen.appends(), [(2, 1, vec![2], 0)]);
    assert!(lab.state.peers[1].probing);
    assert_eq!(lab.receive(N2, conflict(2, 2, (2, 1, 1))).notes, ["stale_refusal_ignored"]);
    lab.receive(N2, success(2, 1, 2));
    let peer = lab.state.peers[1];
    assert_eq!((peer.probing, peer.match_index, peer.next_index), (false, 2, 3));
    assert_eq!(lab.receive(N2, conflict(2, 1, (2, 1, 1))).notes, ["stale_refusal_ignored"]);
}

#[test]
fn a_probe_sends_a_batch_and_waits() {
    let mut lab = Lab::leader(7, &FIGURE_7);
    let seen = lab.receive(N2, conflict(7, 10, (1, 1, 2)));
    assert_eq!(seen.appends(), [(2, 2, vec![1, 4, 4], 0)], "three at a time");
    assert_eq!(lab.timer(Timer::Heartbeat).appends()[0], (2, 2, vec![1, 4, 4], 0), "again");
    let seen = lab.receive(N2, success(7, 2, 5));
    assert_eq!(seen.appends(), [(2, 5, vec![5, 5, 6], 0)]);
}

/// The leader's log may have changed since that term, so the index may mean another entry.
#[test]
fn acknowledgements_of_an_earlier_term_commit_nothing() {
    let mut lab = Lab::leader(4, &[1, 2]);
    for from in [N2, N3] {
        assert_eq!(lab.receive(from, success(2, 2, 3)).notes, ["stale_reply_ignored"]);
    }
    assert_eq!((lab.state.commit_index, lab.state.peers[1].match_index), (0, 0));
}

#[test]
fn each_follower_gets_the_entries_from_its_own_next_index() {
    let mut lab = Lab::leader(4, &[1, 2]);
    lab.receive(N3, conflict(4, 2, (1, 1, 1)));
    let appends = lab.timer(Timer::Heartbeat).appends();
    assert_eq!(appends[..3], [(2, 2, vec![4], 0), (3, 1, vec![2, 4], 0), (4, 2, vec![4], 0)]);
}

#[test]
fn messages_with_the_same_entries_share_their_memory() {
    let mut lab = Lab::leader(2, &[]);
    lab.receive(N3, success(2, 0, 1));
    let entries = |(_, msg)| match msg {
        Msg::AppendEntries(request) => request.entries,
        _ => None,
    };
    let batches: Vec<_> =
        lab.timer(Timer::Heartbeat).sent.into_iter().filter_map(entries).collect();
    assert_eq!(batches.len(), 3, "n3 needs no entries");
    assert!(batches.iter().all(|batch| Rc::ptr_eq(batch, &batches[0])));
}

#[test]
fn probing_ends_only_when_the_logs_agree_up_to_the_probe() {
    let mut lab = Lab::leader(4, &[1, 2]);
    assert!(lab.receive(N2, success(4, 0, 1)).sent.is_empty());
    assert!(lab.state.peers[1].probing);
    assert_eq!(lab.receive(N2, success(4, 2, 3)).notes, ["follower_matched"]);
    assert!(lab.receive(N2, success(4, 2, 3)).notes.is_empty());
}

#[test]
fn only_a_new_copy_of_an_uncommitted_entry_reports_a_withheld_commit() {
    let mut lab = Lab::with(3, &[1, 2]);
    lab.receive(N2, append(3, (2, 2), &[], 1));
    lab.lead();
    lab.receive(N2, success(4, 1, 2));
    assert!(lab.receive(N3, success(4, 1, 2)).notes.contains(&"commit_withheld"));
    assert!(lab.receive(N3, success(4, 1, 2)).notes.is_empty(), "a duplicate");
    assert!(lab.receive(N4, success(4, 0, 1)).notes.is_empty(), "entry 1 is committed");
}

#[test]
fn a_leader_skips_a_whole_term_that_only_the_follower_has() {
    let mut lab = Lab::leader(5, &[1, 1, 1, 1, 4]);
    // The follower's log has the terms 1, 2, 2, 2, 2.
    let seen = lab.receive(N2, conflict(5, 5, (2, 2, 5)));
    assert_eq!(seen.appends(), [(2, 1, vec![1, 1, 1], 0)]);
}

#[test]
fn the_notes_of_a_follower_say_what_it_stores_and_why_it_refuses() {
    let mut lab = Lab::with(4, &[1]);
    for (previous, id, text) in [
        ((1, 1), "entries_appended", "entries: 2, up to 3"),
        ((1, 1), "entries_known", "2 to 3 are in the log already"),
        ((4, 5), "append_refused", "the log ends at 3, before 5"),
        ((2, 1), "append_refused", "index 1 holds term 1, not 2"),
    ] {
        assert_eq!(lab.receive(N2, append(4, previous, &[4, 4], 0)).text(id), text);
    }
}

/// Exhaustive search treats states with the same hash as one state.
#[test]
fn logs_are_compared_and_hashed_by_their_entries() {
    let (mut log, short) = (entries(&[1, 2]), entries(&[1]));
    assert_ne!(log, short);
    assert_ne!(Digest::of(&log), Digest::of(&short));
    log.truncate_from(2);
    assert_eq!(log, short);
    assert_eq!(Digest::of(&log), Digest::of(&short));
}

/// The followers of Figure 7, and the next step of a leader of term 8 after one refusal.
#[test]
fn one_refusal_finds_where_each_follower_of_figure_7_agrees() {
    let followers: [(&str, &[Term], Index); 6] = [
        ("a", &[1, 1, 1, 4, 4, 5, 5, 6, 6], 9),
        ("b", &[1, 1, 1, 4], 4),
        ("c", &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6], 10),
        ("d", &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7], 10),
        ("e", &[1, 1, 1, 4, 4, 4, 4], 5),
        ("f", &[1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3], 3),
    ];
    for (name, log, agreed) in followers {
        let mut follower = Lab::with(7, log);
        let outcome = follower.receive(N2, append(8, (6, 10), &[8], 0)).outcome();
        let AppendOutcome::Conflict { conflict_term, conflict_index, last_log_index } = outcome
        else {
            assert_eq!((outcome, agreed), (agrees(11), 10), "{name}");
            assert_eq!(follower.terms(), [&FIGURE_7[..], &[8]].concat(), "{name}");
            continue;
        };
        let mut leader = Lab::leader(8, &FIGURE_7);
        let what = (conflict_term, conflict_index, last_log_index);
        let seen = leader.receive(N3, conflict(8, 10, what));
        assert_eq!(seen.appends()[0].1, agreed, "{name}");
    }
}

/// Whatever a follower answers, the leader goes back, but never below the index where the logs agree.
#[test]
fn backing_up_always_ends() {
    for seed in 0..2_000u64 {
        let mut rng = interleave_sim::rng::Rng::new(seed);
        // A common prefix, and then terms that differ everywhere, as log matching allows.
        let mut common = grow(&mut rng, Vec::new(), 0);
        let leaders = grow(&mut rng, common.clone(), 0);
        common.truncate(rng.below(8) as usize);
        let followers = grow(&mut rng, common, 1);
        let mut leader = Lab::leader(60, &leaders);
        let mut follower = Lab::with(59, &followers);
        let mut mail = leader.timer(Timer::Heartbeat).sent.remove(0).1;
        let mut rounds = 0;
        while follower.terms() != leader.terms() {
            rounds += 1;
            assert!(rounds < 40, "seed {seed}: {leaders:?} and {followers:?}");
            let reply = follower.receive(N1, mail).sent.remove(0).1;
            let mut sent = leader.receive(N2, reply).sent;
            mail = match sent.is_empty() {
                false => sent.remove(0).1,
                true => leader.timer(Timer::Heartbeat).sent.remove(0).1,
            };
        }
    }
}

/// Adds up to eight entries with odd or even terms, as `parity` says.
fn grow(rng: &mut interleave_sim::rng::Rng, mut log: Vec<Term>, parity: u64) -> Vec<Term> {
    let mut term = log.last().map_or(2, |term| term / 2 * 2) + parity;
    for _ in 0..rng.below(9) {
        log.push(term);
        term += 2 * rng.below(2);
    }
    log
}
