//! The two servers must agree on one history.

use super::info::Property;
use super::log::Log;
use super::server::Role;
use super::{SplitBrain, State};
use interleave_model::types::NodeId;
use interleave_sim::protocol::Servers;
use interleave_sim::verdict::Verdicts;

/// The writes that some server has finished.
#[derive(Clone, Default, Hash)]
pub struct History {
    /// A log that begins with these writes.
    log: Log,
    /// Their number.
    finished: u64,
    /// The role of each server after its latest event.
    roles: [Option<Role>; 2],
}

impl History {
    pub(super) fn observe(
        &mut self,
        servers: &Servers<'_, SplitBrain>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        let State::Server(server) = &*servers.states[node.index()] else { return };
        let name = |node| servers.names.name(node);
        let both_finished = |place: &u64| *place < self.finished.min(server.finished);
        match self.log.first_difference(&server.log).filter(both_finished) {
            Some(place) => {
                let logs = [&self.log, &server.log].into_iter();
                let writers: Vec<NodeId> =
                    logs.filter_map(|log| Some(log.get(place)?.by)).collect();
                verdicts.report(Property::OneHistory, &writers, || {
                    let (one, other) = (name(writers[0]), name(writers[1]));
                    let write = place + 1;
                    format!("the history has split: {one} and {other} each made write {write}")
                });
            }
            None if server.finished > self.finished => {
                (self.log, self.finished) = (server.log.clone(), server.finished);
            }
            None => {}
        }
        let before = self.roles[node.index()].replace(server.role);
        match (before, server.role) {
            (Some(Role::Standby), Role::Alone) => {
                verdicts.report(Property::TakenOver, &[node], || name(node));
            }
            (Some(Role::Outdated), Role::Standby) => {
                verdicts.report(Property::BackInStep, &[node], || name(node));
            }
            _ => {}
        }
        let writes = |state: &State, up: bool| match state {
            State::Server(server) => up && server.writes(),
            State::Arbiter(_) => false,
        };
        let active =
            servers.states.iter().zip(servers.up).filter(|(state, up)| writes(state, **up));
        if active.count() > 1 {
            verdicts
                .report(Property::TwoActive, &[NodeId(0), NodeId(1)], || "both write".to_string());
        }
    }
}
