//! The guarantees of SWIM, and the mistakes that it cannot avoid.

use super::{Status, Swim};
use crate::sim::protocol::Servers;
use crate::sim::verdict::Verdicts;
use crate::view::NodeId;

/// Each member's opinions after its latest event.
#[derive(Clone, Default, Hash)]
pub struct Opinions {
    before: Vec<Vec<Opinion>>,
    /// For each member, the latest incarnation that was declared dead after a suspicion.
    dead: Vec<Option<u32>>,
}

/// An incarnation, and the state that it is in. Later ones are greater.
type Opinion = (u32, Status);

impl Opinions {
    pub(super) fn observe(
        &mut self,
        servers: &Servers<'_, Swim>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        let state = &servers.states[node.index()];
        let name = |node| servers.names.name(node);
        self.before.resize(servers.states.len(), Vec::new());
        self.dead.resize(servers.states.len(), None);
        let before = &mut self.before[node.index()];
        if state.members.is_empty() {
            // It has crashed, and has forgotten everything.
            return before.clear();
        }
        before.resize(state.members.len(), (0, Status::Alive));
        if let Some(accusation) = state.journal.accusation.filter(|it| *it >= state.incarnation) {
            verdicts.found("suspicion_refuted", &[node], || {
                format!("{} knows that its incarnation {accusation} is suspected", name(node))
            });
        }
        if let Some(probe) = state.probe
            && let Some((asked, wanted)) = probe.asked.filter(|(asked, wanted)| asked < wanted)
        {
            verdicts.found("others_asked", &[node, probe.target], || {
                let (node, target) = (name(node), name(probe.target));
                format!("{node} got no answer from {target} and asked {asked} of {wanted} others")
            });
        }
        for ((known, before), about) in state.members.iter().zip(before).zip((0..).map(NodeId)) {
            let now = (known.incarnation, known.status);
            let old = std::mem::replace(before, now);
            if now == old {
                continue;
            }
            let told = || format!("{} thinks that {} is {}", name(node), name(about), now.1.word());
            if now < old {
                verdicts.found("newer_claims_only", &[node, about], told);
            }
            if old.1 == Status::Suspect && now.1 == Status::Alive {
                verdicts.found("suspicion_withdrawn", &[node, about], told);
            }
            if now.1 != Status::Dead {
                continue;
            }
            let dead = &mut self.dead[about.index()];
            if old == (now.0, Status::Suspect) {
                *dead = (*dead).max(Some(now.0));
            } else if *dead < Some(now.0) {
                verdicts.found("suspected_first", &[node, about], told);
            }
            if servers.up[about.index()] {
                verdicts.found("false_death", &[node, about], told);
            }
            let others = servers.states.iter().zip(servers.up);
            let mut others = others.filter(|(other, up)| **up && other.me != about);
            let knows = |status: Option<&super::Member>| {
                status.is_some_and(|member| member.status == Status::Dead)
            };
            if !servers.up[about.index()]
                && others.all(|(other, _)| knows(other.members.get(about.index())))
            {
                verdicts.found("crash_known", &[about], told);
            }
        }
    }
}
