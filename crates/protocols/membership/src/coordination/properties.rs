//! The guarantees of the recipe, and the possible error of a paused client.

use super::client::{Client, Step};
use super::info::Property;
use super::service::Watch;
use super::{Coordination, SERVICE, State};
use interleave_model::types::NodeId;
use interleave_sim::protocol::Servers;
use interleave_sim::verdict::Verdicts;

/// The history of leaders.
#[derive(Clone, Default, Hash)]
pub struct Leaders {
    last: Option<NodeId>,
}

impl Leaders {
    pub(super) fn observe(
        &mut self,
        servers: &Servers<'_, Coordination>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        let State::ServiceState(keeper) = &*servers.states[SERVICE.index()] else { return };
        let name = |node| servers.names.name(node);
        let runs = |client: &Client| keeper.sessions.iter().any(|it| Some(it.id) == client.session);
        let clients = || {
            let all = servers.states.iter().zip((0..).map(NodeId));
            all.filter_map(|(state, node)| match &**state {
                State::Client(client) => Some((client, node)),
                State::ServiceState(_) => None,
            })
        };
        // A session may end while its client leads, and a second client may lead at the same time.
        let leaders: Vec<(&Client, NodeId)> =
            clients().filter(|(client, _)| client.step == Step::Leads).collect();
        let honest: Vec<NodeId> =
            leaders.iter().filter(|(client, _)| runs(client)).map(|(_, node)| *node).collect();
        if let [one, other, ..] = honest[..] {
            verdicts.report(Property::OneLeader, &[one, other], || {
                format!("{} and {} both lead, with open sessions", name(one), name(other))
            });
        }
        if let [(_, one), (_, other), ..] = leaders[..] {
            verdicts.report(Property::TwoBelieve, &[one, other], || {
                format!("{} and {} believe that they lead", name(one), name(other))
            });
        }
        // An event of the service can remove the watch of any client.
        for (client, waiter) in clients().filter(|(_, client)| node == SERVICE || node == *client) {
            let Step::Waits(watched) = client.step else { continue };
            let is_own = |it: &Watch| it.node == watched && Some(it.session) == client.session;
            if !keeper.watches.iter().any(is_own) && runs(client) {
                verdicts.report(Property::NoVainWait, &[waiter], || {
                    format!("{} waits for node {watched}, but will never be woken", name(waiter))
                });
            }
        }
        if let State::ServiceState(_) = &*servers.states[node.index()] {
            let orphan = keeper
                .nodes
                .iter()
                .find(|node| !keeper.sessions.iter().any(|session| session.id == node.session));
            if let Some(orphan) = orphan {
                verdicts.report(Property::NodesEnd, &[SERVICE], || {
                    format!("node {} stays although its session has ended", orphan.number)
                });
            }
            return;
        }
        let State::Client(client) = &*servers.states[node.index()] else { return };
        match client.step {
            Step::Leads => {
                let before = self.last.replace(node);
                if before.is_some_and(|before| before != node) {
                    verdicts.report(Property::TakenOver, &[node], || name(node));
                }
            }
            Step::Waits(watched) => {
                let own = keeper.nodes.iter().find(|it| it.number == watched);
                if own.is_some_and(|own| Some(own.session) == client.session) {
                    verdicts.report(Property::NoWaitForItself, &[node], || {
                        format!("{} waits for its own node {watched}", name(node))
                    });
                }
            }
            _ => {}
        }
    }
}
