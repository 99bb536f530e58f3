//! The properties: one outcome for all, no commit without all votes, no money lost, and no request
//! paid twice.

use super::info::Property;
use super::state::{Id, Outcome};
use super::{AtomicCommit, COORDINATOR, Knowledge};
use interleave_blocks::accounts::Total;
use interleave_blocks::numbered::Numbered;
use interleave_blocks::payments::Payments;
use interleave_blocks::quorum::nodes;
use interleave_model::spec::Account;
use interleave_model::types::NodeId;
use interleave_sim::protocol::Servers;
use interleave_sim::verdict::Verdicts;

/// The first decision on each transaction, and the server that made it.
#[derive(Clone, Default, Hash)]
pub struct Decisions {
    first: Numbered<(bool, NodeId)>,
    /// How many outcomes of each server have been looked at.
    seen: Vec<u64>,
    payments: Payments,
    /// True once the total was wrong. Finding the cause again would search all outcomes.
    money_missed: bool,
}

/// Checks the properties after an event at `node`.
pub fn observe(
    monitor: &mut Decisions,
    servers: &Servers<'_, AtomicCommit>,
    node: NodeId,
    verdicts: &mut Verdicts,
) {
    let state = &servers.states[node.index()];
    monitor.seen.resize(servers.states.len(), 0);
    let ended = state.live.ended.len();
    // After a crash, outcomes that were not on disk are gone.
    let seen = monitor.seen[node.index()].min(ended);
    monitor.seen[node.index()] = ended;
    for outcome in state.live.ended.range(seen, ended).filter_map(|id| state.live.outcome(*id)) {
        judge(monitor, servers, node, outcome, verdicts);
    }
    if state.is_blocked() {
        verdicts.report(Property::Blocking, &[node], || {
            format!("{} knows no outcome and keeps its locks", servers.names.name(node))
        });
    }
    if !monitor.money_missed && (ended > seen || state.joined.is_empty()) {
        count_money(monitor, servers, verdicts);
    }
}

fn judge(
    monitor: &mut Decisions,
    servers: &Servers<'_, AtomicCommit>,
    node: NodeId,
    outcome: &Outcome,
    verdicts: &mut Verdicts,
) {
    let (id, commit) = (outcome.task.id, outcome.commit);
    let name = |node| servers.names.name(node);
    let word = |commit| if commit { "committed" } else { "aborted" };
    if let Some(&(first, other)) = monitor.first.get(id) {
        if first != commit {
            verdicts.report(Property::Atomicity, &[other, node], || {
                let (one, two) = (word(first), word(commit));
                format!("{} has {one} T{id}, but {} has {two} it", name(other), name(node))
            });
        }
        return;
    }
    monitor.first.insert(id, (commit, node));
    if commit && !outcome.task.op.is_read_only() {
        monitor.payments.record(outcome.task.call, id);
        monitor.payments.judge(node, servers.names, verdicts);
    }
    verdicts.report(if commit { Property::Commit } else { Property::Abort }, &[node], || {
        format!("T{id}")
    });
    if !servers.up[0] && node != NodeId(0) {
        verdicts.report(Property::FinishedWithoutCoordinator, &[node], || format!("T{id}"));
    }
    let voted = |peer: &NodeId| {
        let disk = &servers.states[peer.index()].disk;
        disk.is_prepared(id) || disk.outcome(id).is_some_and(|outcome| outcome.commit)
    };
    if let Some(peer) = nodes(outcome.task.peers).into_iter().find(|peer| !voted(peer))
        && commit
    {
        verdicts.report(Property::VotesOnDisk, &[node, peer], || {
            format!("T{id} commits, but {} has no yes vote on its disk", name(peer))
        });
    }
}

/// The balances of all servers.
pub fn balances(servers: &Servers<'_, AtomicCommit>) -> Vec<(Account, i64)> {
    servers.states.iter().flat_map(|state| &state.live.balances).copied().collect()
}

/// Returns true while a participant is in doubt. Others may have changed their accounts already.
pub fn is_under_way(servers: &Servers<'_, AtomicCommit>) -> bool {
    servers.states.iter().any(|state| !state.live.prepared.is_empty())
}

/// Adds up all balances when no transaction is half done.
fn count_money(
    monitor: &mut Decisions,
    servers: &Servers<'_, AtomicCommit>,
    verdicts: &mut Verdicts,
) {
    if is_under_way(servers) {
        return;
    }
    let Some(total) = Total::changed(&balances(servers)) else { return };
    monitor.money_missed = true;
    let name = |node| servers.names.name(node);
    if let Some((id, done, open)) = half_done(servers) {
        verdicts.report(Property::MoneyConserved, &[COORDINATOR, done, open], || {
            let wrong = total.difference();
            format!("{wrong}: {} has committed T{id}, and {} has not", name(done), name(open))
        });
    } else {
        let all: Vec<NodeId> = servers.names.servers().collect();
        verdicts.report(Property::MoneyConserved, &all, || total.violation());
    }
}

/// A transaction that one participant has committed and another one has not.
fn half_done(servers: &Servers<'_, AtomicCommit>) -> Option<(Id, NodeId, NodeId)> {
    let outcomes = servers.states.iter().flat_map(|state| state.live.outcomes.latest());
    let mut transfers = outcomes.filter(|outcome| !outcome.task.op.is_read_only());
    transfers.find_map(|outcome| {
        let id = outcome.task.id;
        let find = |commit: bool| {
            let knows = |peer: &NodeId| servers.states[peer.index()].live.knows(id);
            let mut peers = nodes(outcome.task.peers).into_iter();
            peers.find(|peer| knows(peer) == Knowledge::Outcome(commit))
        };
        Some((id, find(true)?, find(false)?))
    })
}
