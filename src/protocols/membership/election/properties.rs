//! The rules of both algorithms, and the property that neither guarantees.

use super::{Election, Phase};
use crate::sim::protocol::Servers;
use crate::sim::verdict::Verdicts;
use crate::types::NodeId;

pub(super) fn observe(servers: &Servers<'_, Election>, node: NodeId, verdicts: &mut Verdicts) {
    let state = &servers.states[node.index()];
    let name = |node| servers.names.name(node);
    if state.journal.answers && state.phase == Phase::Quiet && !state.leads() {
        verdicts.found("answer_takes_over", &[node], || {
            format!("{} answers an election, and does not hold one", name(node))
        });
    }
    let Some(leader) = state.leader else { return };
    if leader < state.rank() {
        verdicts.found("higher_leads", &[node, leader.server], || {
            let (one, other) = (name(node), name(leader.server));
            format!("{one} has number {} and follows {other} with {}", state.number, leader.number)
        });
    }
    if state.leads() {
        if state.journal.answered {
            verdicts.found("answer_respected", &[node], || {
                format!("{} leads, although a higher number has answered it", name(node))
            });
        }
        let passed = servers.states.iter().filter(|it| state.journal.passed >> it.me.0 & 1 == 1);
        if let Some(higher) = passed.max_by_key(|it| it.rank()).filter(|it| it.rank() > leader) {
            verdicts.found("highest_wins", &[node, higher.me], || {
                format!("{} has won against {}", leader.number, higher.number)
            });
        }
    }
    let running = || servers.states.iter().zip(servers.up).filter(|(_, up)| **up);
    if running().count() > 1 && running().all(|(other, _)| other.leader == Some(leader)) {
        verdicts.found("elected", &[leader.server], || name(leader.server));
    }
    let mut others = running().filter(|(other, _)| other.me != node && other.leads());
    if let (true, Some((other, _))) = (state.leads(), others.next()) {
        verdicts.found("two_leaders", &[node, other.me], || {
            format!("{} and {} lead", name(node), name(other.me))
        });
    }
}
