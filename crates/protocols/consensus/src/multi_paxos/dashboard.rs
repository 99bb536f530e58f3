//! The verbs and the status line.

use super::MultiPaxos;
use interleave_blocks::outlook::{Replicas, WRITE_AND_READ, first, those};
use interleave_model::types::NodeId;
use interleave_sim::protocol::{Dashboard, Servers};
use interleave_sim::{Outlook, Reach};

pub(super) const DASHBOARD: Dashboard<MultiPaxos> = Dashboard::new(WRITE_AND_READ).outlook(outlook);

fn outlook(paxos: &MultiPaxos, servers: &Servers<'_, MultiPaxos>, reach: Reach<'_>) -> Outlook {
    let promised = |node: NodeId| servers.states[node.index()].promised;
    let replicas = Replicas {
        members: first(paxos.servers),
        leaders: those(servers.states, |state| state.is_leader()),
        epoch: &|node| {
            servers.states.iter().filter(|it| it.promised < promised(node)).count() as u64
        },
        commits: &|_, peers| peers.count_ones() >= paxos.quorum(paxos.quorums.phase2),
        elects: &|_, peers| {
            paxos.flaws.skip_phase_1 || peers.count_ones() >= paxos.quorum(paxos.quorums.phase1)
        },
    };
    replicas.outlook(reach)
}
