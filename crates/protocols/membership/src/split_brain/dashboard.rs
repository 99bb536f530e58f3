//! The status line.

use super::server::Role;
use super::{ARBITER, Arbiter, SplitBrain, State};
use interleave_blocks::outlook::those;
use interleave_blocks::quorum::nodes;
use interleave_model::types::NodeId;
use interleave_sim::protocol::{Dashboard, Servers};
use interleave_sim::{Outlook, Prospect, Reach};

pub(super) const DASHBOARD: Dashboard<SplitBrain> = Dashboard::new(&[]).outlook(outlook);

fn outlook(pair: &SplitBrain, servers: &Servers<'_, SplitBrain>, reach: Reach<'_>) -> Outlook {
    let with_role = |role: Role| {
        nodes(those(
            servers.states,
            |state| matches!(&**state, State::Server(it) if it.role == role && reach.runs(it.me)),
        ))
    };
    let (one, other) = (NodeId(0), NodeId(1));
    match (&with_role(Role::Alone)[..], &with_role(Role::Active)[..]) {
        ([_, _], _) => {
            return Prospect::Maybe.says("Both servers write alone, so their files diverge");
        }
        ([alone], _) => {
            let name = servers.names.name(*alone);
            return Prospect::Yes.says(format!("Writes complete: {name} continues alone"));
        }
        (_, [active]) if reach.connects(one, other) => {
            let name = servers.names.name(*active);
            return Prospect::Yes.says(format!("Writes complete: {name} reaches its partner"));
        }
        _ => {}
    }
    if reach.connects(one, other) {
        return Prospect::Maybe.says("Writes wait until the servers agree which of them is active");
    }
    let has_arbiter =
        !matches!(pair.arbiter, Arbiter::Quorum) && servers.states.len() > ARBITER.index();
    let may_continue =
        |node| pair.no_arbiter && reach.runs(node) || has_arbiter && reach.connects(node, ARBITER);
    if may_continue(one) || may_continue(other) {
        return Prospect::Maybe.says("Writes wait until an up-to-date server may continue alone");
    }
    Prospect::No.says("No write can complete: neither server reaches its partner or an arbiter")
}
