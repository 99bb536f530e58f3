//! The guarantees of SWIM, and the mistakes that it cannot avoid.

use super::info::Property;
use super::{Probe, Status, Swim};
use interleave_model::types::NodeId;
use interleave_sim::protocol::Servers;
use interleave_sim::verdict::Verdicts;

/// Each member's opinions after its latest event.
#[derive(Clone, Default, Hash)]
pub struct Opinions {
    before: Vec<Vec<Opinion>>,
    /// For each member, the latest incarnation that was declared dead after a suspicion.
    dead: Vec<Option<u32>>,
    /// For each member, its failed probe if it has asked too few others.
    lone_probes: Vec<Option<Probe>>,
}

/// An incarnation, and the state that it is in. Later ones are greater.
type Opinion = (u32, Status);

/// Returns each member that does not consider another one alive, that other one, and the opinion.
pub(super) fn false_alarms(
    servers: &Servers<'_, Swim>,
) -> impl Iterator<Item = (NodeId, NodeId, Status)> {
    let opinions = servers.states.iter().flat_map(|state| {
        let members = (0..).map(NodeId).zip(&state.members);
        members.map(|(about, member)| (state.me, about, member.status))
    });
    opinions.filter(|(_, _, status)| *status != Status::Alive)
}

/// Returns true if two members consider each other dead, so that neither probes the other.
pub(super) fn are_estranged(servers: &Servers<'_, Swim>, one: NodeId, other: NodeId) -> bool {
    [(one, other), (other, one)].into_iter().all(|(member, about)| {
        let opinion = servers.states[member.index()].members.get(about.index());
        opinion.is_some_and(|opinion| opinion.status == Status::Dead)
    })
}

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
        self.lone_probes.resize(servers.states.len(), None);
        let is_lone =
            |it: &Probe| !it.answered && it.asked.is_some_and(|(asked, wanted)| asked < wanted);
        let lone_probe =
            std::mem::replace(&mut self.lone_probes[node.index()], state.probe.filter(is_lone));
        let before = &mut self.before[node.index()];
        if state.members.is_empty() {
            // It has crashed, and has forgotten everything.
            return before.clear();
        }
        before.resize(state.members.len(), (0, Status::Alive));
        for ((known, before), about) in state.members.iter().zip(before).zip((0..).map(NodeId)) {
            let now = (known.incarnation, known.status);
            let old = std::mem::replace(before, now);
            if now == old {
                continue;
            }
            let told = || match now.1 {
                Status::Suspect => format!("{} suspects {}", name(node), name(about)),
                status => format!("{} considers {} {}", name(node), name(about), status.word()),
            };
            let has_ended = |probe: &Probe| state.probe.is_none_or(|it| it.number != probe.number);
            if lone_probe.filter(has_ended).is_some_and(|probe| probe.target == about) {
                verdicts.report(Property::OthersAsked, &[node, about], || {
                    format!("{}, only because of the link between them", told())
                });
            }
            if now < old {
                verdicts.report(Property::NewerClaimsOnly, &[node, about], || {
                    format!("{}, because it believes an outdated message", told())
                });
            }
            if old.1 == Status::Suspect && now.1 == Status::Alive {
                verdicts.report(Property::SuspicionWithdrawn, &[node, about], told);
            }
            if now.1 != Status::Dead {
                continue;
            }
            let dead = &mut self.dead[about.index()];
            if old == (now.0, Status::Suspect) {
                *dead = (*dead).max(Some(now.0));
            } else if *dead < Some(now.0) {
                verdicts.report(Property::SuspectedFirst, &[node, about], || {
                    format!("{}, although {} had no time to object", told(), name(about))
                });
            }
            let accused = &servers.states[about.index()];
            if accused.incarnation <= now.0 && accused.journal.accusation >= Some(now.0) {
                verdicts.report(Property::SuspicionRefuted, &[about, node], || {
                    format!("{}, although {} has heard of the suspicion", told(), name(about))
                });
            }
            if servers.up[about.index()] {
                verdicts.report(Property::FalseDeath, &[node, about], told);
            }
            let others = servers.states.iter().zip(servers.up);
            let mut others = others.filter(|(other, up)| **up && other.me != about);
            let knows = |status: Option<&super::Member>| {
                status.is_some_and(|member| member.status == Status::Dead)
            };
            if !servers.up[about.index()]
                && others.all(|(other, _)| knows(other.members.get(about.index())))
            {
                verdicts.report(Property::CrashKnown, &[about], told);
            }
        }
    }
}
