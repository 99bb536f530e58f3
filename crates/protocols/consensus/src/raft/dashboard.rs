//! The verbs and the status line.

use super::{Raft, card};
use interleave_blocks::outlook::{Replicas, WRITE_AND_READ, those};
use interleave_model::types::NodeId;
use interleave_sim::protocol::{Dashboard, Servers};
use interleave_sim::{Outlook, Reach};

pub(super) const DASHBOARD: Dashboard<Raft> =
    Dashboard::new(WRITE_AND_READ).outlook(outlook).token(card::token);

fn outlook(raft: &Raft, servers: &Servers<'_, Raft>, reach: Reach<'_>) -> Outlook {
    let state = |node: NodeId| &*servers.states[node.index()];
    let newest = servers.states.iter().max_by_key(|state| state.last_entry());
    let is_quorum = |node, peers| raft.is_quorum(state(node), peers);
    let elects = |candidate, peers| {
        // §5.4.1: a server votes only for a log that is as up to date as its own.
        let voters = those(servers.states, |it| it.last_entry() <= state(candidate).last_entry());
        raft.may_campaign(state(candidate)) && is_quorum(candidate, peers & voters)
    };
    let replicas = Replicas {
        members: newest.map_or(0, |state| raft.configuration(state).all_voters()),
        leaders: those(servers.states, |state| state.is_leader()),
        epoch: &|node| state(node).current_term,
        commits: &is_quorum,
        elects: &elects,
    };
    replicas.outlook(reach)
}
