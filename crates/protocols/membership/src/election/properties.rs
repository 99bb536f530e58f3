//! The rules of both algorithms, and the property that neither guarantees.

use super::info::Property;
use super::{Election, Phase};
use interleave_model::types::NodeId;
use interleave_sim::protocol::Servers;
use interleave_sim::verdict::Verdicts;

pub(super) fn observe(servers: &Servers<'_, Election>, node: NodeId, verdicts: &mut Verdicts) {
    let state = &servers.states[node.index()];
    let name = |node| servers.names.name(node);
    if state.journal.answers && state.phase == Phase::Quiet && !state.leads() {
        verdicts.report(Property::AnswerTakesOver, &[node], || {
            format!("{} answers an election, but does not start one itself", name(node))
        });
    }
    let Some(leader) = state.leader else { return };
    if leader < state.rank() {
        verdicts.report(Property::HigherLeads, &[node, leader.server], || {
            let (one, other) = (name(node), name(leader.server));
            format!("{one} follows {other}, although its own number is higher")
        });
    }
    if state.leads() {
        if state.answered {
            verdicts.report(Property::AnswerRespected, &[node], || {
                format!("{} leads, although a higher number has answered it", name(node))
            });
        }
        let passed = servers.states.iter().filter(|it| state.journal.passed >> it.me.0 & 1 == 1);
        if let Some(higher) = passed.max_by_key(|it| it.rank()).filter(|it| it.rank() > leader) {
            verdicts.report(Property::HighestWins, &[node, higher.me], || {
                let (won, lost) = (leader.number, higher.number);
                format!("number {won} has won, although it has passed number {lost}")
            });
        }
    }
    let running = || servers.states.iter().zip(servers.up).filter(|(_, up)| **up);
    if running().count() > 1 && running().all(|(other, _)| other.leader == Some(leader)) {
        verdicts.report(Property::Elected, &[leader.server], || name(leader.server));
    }
    let mut others = running().filter(|(other, _)| other.me != node && other.leads());
    if let (true, Some((other, _))) = (state.leads(), others.next()) {
        verdicts.report(Property::TwoLeaders, &[node, other.me], || {
            format!("{} and {} lead", name(node), name(other.me))
        });
    }
}
