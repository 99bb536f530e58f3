//! Who could win an election in a new term, with the logs as they are (§5.4.1).
//!
//! Earlier votes do not matter, because a candidate can time out until its term is the highest.

use super::Cluster;
use crate::raft::{Raft, State};
use interleave_blocks::outlook::those;
use interleave_blocks::quorum::{bit, nodes};
use interleave_model::view::Value;
use interleave_sim::Solution;

pub(super) fn could_win(
    raft: &Raft,
    cluster: &Cluster<'_>,
    _: &[&str],
) -> Result<Solution, String> {
    let winners = |running: u64| {
        running
            & those(cluster.servers.states, |it| {
                raft.is_quorum(it, votes(raft, cluster, it) & running)
            })
    };
    let (now, later) = (winners(running(cluster)), winners(u64::MAX));
    let voters = match is_blind(raft) {
        true => ", and with this flaw they do not compare logs",
        false => " whose logs are not more up to date than its own",
    };
    let mut text = format!(
        "{} could win a new term, if its messages arrive. A winner needs a {} of running \
         servers{voters}.",
        list(cluster, now, " or "),
        raft.quorum_word()
    );
    if later != now {
        text += &format!(" After restarts, so could {}.", list(cluster, later & !now, " or "));
    }
    Ok(Solution::set(Value::Nodes(nodes(now)), text))
}

pub(super) fn voters(
    raft: &Raft,
    cluster: &Cluster<'_>,
    args: &[&str],
) -> Result<Solution, String> {
    let node = cluster.server(args[0])?;
    let candidate = &cluster.servers.states[node.index()];
    let votes = votes(raft, cluster, candidate) & (running(cluster) | bit(node));
    let (term, index) = candidate.last_entry();
    let rule = match is_blind(raft) {
        true => "With this flaw, voters do not compare logs.",
        false => "Voters compare the term first, then the index.",
    };
    let text = format!(
        "{} would vote for {} in a new term, which is {}enough. Its log ends at index {index} with \
         term {term}. {rule} Crashed servers do not vote.",
        list(cluster, votes, " and "),
        cluster.servers.names.name(node),
        if raft.is_quorum(candidate, votes) { "" } else { "not " },
    );
    Ok(Solution::set(Value::Nodes(nodes(votes)), text))
}

/// The voters that accept a candidate's log.
fn votes(raft: &Raft, cluster: &Cluster<'_>, candidate: &State) -> u64 {
    if !raft.may_campaign(candidate) {
        return 0;
    }
    let willing = those(cluster.servers.states, |it| {
        is_blind(raft) || it.last_entry() <= candidate.last_entry()
    });
    willing & raft.configuration(candidate).all_voters()
}

/// A poll compares the logs even with the flaw.
fn is_blind(raft: &Raft) -> bool {
    raft.flaws.vote_without_log_check && !raft.pre_vote
}

fn running(cluster: &Cluster<'_>) -> u64 {
    those(cluster.servers.up, |up| *up)
}

/// The subject of a sentence: `n1, n2 or n3`.
fn list(cluster: &Cluster<'_>, set: u64, conjunction: &str) -> String {
    let names: Vec<String> =
        nodes(set).into_iter().map(|it| cluster.servers.names.name(it)).collect();
    match &names[..] {
        [] => "No server".to_string(),
        [only] => only.clone(),
        [first @ .., last] => first.join(", ") + conjunction + last,
    }
}
