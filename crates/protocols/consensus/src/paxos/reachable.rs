//! Whether a run of Paxos can have proposed a given value in a given ballot (§2.2, P2c).
//!
//! A given state shows only the last proposal that each acceptor has accepted. The value may have
//! come through earlier ballots that have left no trace, so the check follows it upwards through all
//! ballots that could have carried it. It judges each proposal by itself: a state whose proposals
//! need different pasts passes, but every run from it is still safe.

use super::Paxos;
use super::ballot::Ballot;
use super::state::Given;
use interleave_model::sort::SortShort;
use interleave_model::types::NodeId;

/// Says why no proposer can have made the proposal of `vote`.
pub(super) fn check(paxos: &Paxos, vote: &Given) -> Result<(), String> {
    let Given { accepted: ballot, value, .. } = vote;
    let needed = paxos.quorums.phase1 as usize;
    let promisers = |ballot: Ballot| {
        let acceptors = paxos.given_acceptors();
        acceptors.filter(move |it| it.promise().max(it.accepted) >= ballot)
    };
    let count = promisers(*ballot).count();
    if count < needed {
        return Err(format!(
            "ballot {ballot} needs {needed} promises before it has a value, but only {count} of \
             the acceptors can have promised it"
        ));
    }

    // The highest ballot so far that can have carried the value. Its report outranks lower ones.
    let mut carrier = Ballot::default();
    for candidate in candidates(paxos, vote) {
        let allows = |it: &&Given| it.accepted <= carrier || it.accepted >= candidate;
        if promisers(candidate).filter(allows).count() >= needed {
            carrier = candidate;
        }
    }
    if carrier == *ballot {
        return Ok(());
    }
    Err(format!(
        "ballot {ballot} cannot have the value {value}: any {} that promised it reported another \
         value, which its proposer had to adopt",
        paxos.quorums.word()
    ))
}

/// The ballots that may have carried the value of `vote`, in rising order. Of those between two
/// accepted proposals, the lowest has the most promises, so it stands for all.
fn candidates(paxos: &Paxos, vote: &Given) -> Vec<Ballot> {
    let are_plain = paxos.given.iter().all(|it| it.accepted.node.or(it.promise().node).is_none());
    let mut ballots = Vec::new();
    for &Given { accepted, .. } in paxos.given_acceptors() {
        let next = match are_plain {
            true => Ballot::plain(accepted.round + 1),
            false => Ballot::new(accepted.round, NodeId(accepted.node.map_or(0, |it| it.0 + 1))),
        };
        for ballot in [accepted, next] {
            let is_rival = |it: &Given| it.accepted == ballot && it.value != vote.value;
            if ballot <= vote.accepted && !paxos.given.iter().any(is_rival) {
                ballots.push(ballot);
            }
        }
    }
    ballots.sort_short_by_key(|ballot| *ballot);
    ballots
}
