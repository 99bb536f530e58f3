//! The two servers must agree on one history.

use super::server::{Role, Write};
use super::{SplitBrain, State};
use crate::sim::protocol::Servers;
use crate::sim::verdict::Verdicts;
use crate::view::NodeId;

/// The writes that some server has finished.
#[derive(Clone, Default, Hash)]
pub struct History {
    finished: Vec<Write>,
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
        for (place, write) in server.log.iter().take(server.finished as usize).enumerate() {
            match self.finished.get(place) {
                None => self.finished.push(*write),
                Some(known) if known != write => {
                    verdicts.found("one_history", &[known.by, write.by], || {
                        let (one, other) = (name(known.by), name(write.by));
                        format!("write {} was made by both {one} and {other}", place + 1)
                    });
                    break;
                }
                Some(_) => {}
            }
        }
        let before = self.roles[node.index()].replace(server.role);
        match (before, server.role) {
            (Some(Role::Standby), Role::Alone) => {
                verdicts.found("taken_over", &[node], || name(node));
            }
            (Some(Role::Outdated), Role::Standby) => {
                verdicts.found("back_in_step", &[node], || name(node));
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
            verdicts.found("two_active", &[NodeId(0), NodeId(1)], || "both write".to_string());
        }
    }
}
