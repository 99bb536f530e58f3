//! The verbs and the status line.

use super::Zab;
use interleave_blocks::outlook::{Replicas, WRITE_AND_READ, first, those};
use interleave_sim::protocol::{Dashboard, Servers};
use interleave_sim::{Outlook, Reach};

pub(super) const DASHBOARD: Dashboard<Zab> = Dashboard::new(WRITE_AND_READ).outlook(outlook);

fn outlook(zab: &Zab, servers: &Servers<'_, Zab>, reach: Reach<'_>) -> Outlook {
    let is_quorum = |_, peers| zab.is_quorum(peers);
    let replicas = Replicas {
        members: first(zab.servers),
        leaders: those(servers.states, |it| it.is_established() && it.leader() == Some(it.me)),
        epoch: &|node| servers.states[node.index()].accepted_epoch,
        commits: &is_quorum,
        elects: &is_quorum,
    };
    replicas.outlook(reach)
}
