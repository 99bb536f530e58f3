//! The guarantees of a lock with leases, and those that need the storage's help.

use super::service::Lease;
use super::{Locks, State};
use crate::sim::protocol::Servers;
use crate::sim::verdict::Verdicts;
use crate::view::NodeId;

/// The history of the lock service.
#[derive(Clone, Default, Hash)]
pub struct Leases {
    /// The lease after the service's latest event.
    running: Option<Lease>,
    /// The highest token so far.
    token: u64,
}

impl Leases {
    pub(super) fn observe(
        &mut self,
        servers: &Servers<'_, Locks>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        let name = |node| servers.names.name(node);
        match &*servers.states[node.index()] {
            State::Service(service) => {
                let before = std::mem::replace(&mut self.running, service.lease);
                if let (false, Some(lost), None) = (servers.up[node.index()], before, service.lease)
                {
                    verdicts.found("lease_kept", &[node, lost.holder], || {
                        format!("the lease of {} is forgotten", name(lost.holder))
                    });
                }
                let new = |lease: &Lease| before.is_none_or(|old| old.token != lease.token);
                let Some(lease) = service.lease.filter(new) else { return };
                if lease.token <= self.token {
                    verdicts.found("tokens_rise", &[node, lease.holder], || {
                        format!("token {} comes after {}", lease.token, self.token)
                    });
                }
                self.token = self.token.max(lease.token);
            }
            State::Storage(storage) => {
                if storage.value != storage.writes {
                    verdicts.found("no_lost_update", &[node], || {
                        format!(
                            "{} updates were written, {} are left",
                            storage.writes, storage.value
                        )
                    });
                }
                if let Some(refused) = storage.journal.0.last().filter(|entry| !entry.accepted) {
                    verdicts.found("old_token_refused", &[refused.worker], || {
                        format!("token {} after {}", refused.token, storage.seen)
                    });
                }
            }
            State::Worker(worker) => {
                let holds = |state: &State| match state {
                    State::Worker(worker) => worker.token(),
                    _ => None,
                };
                let Some(own) = worker.token() else { return };
                let all = servers.states.iter().zip((0..).map(NodeId));
                let mut others = all.filter(|(_, other)| *other != node);
                if let Some((_, other)) = others.find(|(state, _)| holds(state).is_some()) {
                    verdicts.found("two_believe", &[other, node], || {
                        format!("{} has token {own}, but {} works too", name(node), name(other))
                    });
                }
            }
        }
    }
}
