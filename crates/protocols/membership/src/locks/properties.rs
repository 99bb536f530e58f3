//! The guarantees of a lock with leases, and those that need the storage's help.

use super::info::Property;
use super::service::Lease;
use super::{Locks, State};
use interleave_model::types::NodeId;
use interleave_sim::protocol::Servers;
use interleave_sim::verdict::Verdicts;

/// The history of the lock service.
#[derive(Clone, Default, Hash)]
pub struct Leases {
    /// The latest lease, until its time is over. The service may have forgotten it.
    running: Option<Lease>,
    /// The token of the service's lease after its latest event.
    granted: Option<u64>,
    /// The highest token so far.
    token: u64,
}

/// The token of the lock that a server believes it holds.
fn token_of(state: &State) -> Option<u64> {
    match state {
        State::Worker(worker) => worker.token(),
        State::Service(_) | State::Storage(_) => None,
    }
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
                let running = self.running.filter(|lease| *service.now < lease.until);
                self.running = service.lease.or(running);
                let before = std::mem::replace(&mut self.granted, service.lease.map(|it| it.token));
                let Some(lease) = service.lease.filter(|it| Some(it.token) != before) else {
                    return;
                };
                let is_used =
                    |old: &Lease| token_of(&servers.states[old.holder.index()]) == Some(old.token);
                if let Some(old) = running.filter(|old| old.holder != lease.holder && is_used(old))
                {
                    verdicts.report(Property::LeaseKept, &[node, old.holder, lease.holder], || {
                        let (old, new) = (name(old.holder), name(lease.holder));
                        format!("{new} gets the lock while the lease of {old} still runs")
                    });
                }
                if lease.token <= self.token {
                    verdicts.report(Property::TokensRise, &[node, lease.holder], || {
                        let (holder, token, last) = (name(lease.holder), lease.token, self.token);
                        format!("{holder} gets token {token}, but token {last} was granted before")
                    });
                }
                self.token = self.token.max(lease.token);
            }
            State::Storage(storage) => {
                if storage.value != storage.writes {
                    verdicts.report(Property::NoLostUpdate, &[node], || {
                        let (value, writes) = (storage.value, storage.writes);
                        format!("an update is lost: the file says {value} after {writes} updates")
                    });
                }
                if let Some(refused) = storage.journal.last().filter(|entry| !entry.accepted) {
                    verdicts.report(Property::OldTokenRefused, &[refused.worker], || {
                        format!("token {} after {}", refused.token, storage.seen)
                    });
                }
            }
            State::Worker(worker) => {
                let Some(own) = worker.token() else { return };
                let all = servers.states.iter().zip((0..).map(NodeId));
                let mut others = all.filter(|(_, other)| *other != node);
                if let Some((_, other)) = others.find(|(state, _)| token_of(state).is_some()) {
                    verdicts.report(Property::TwoBelieve, &[other, node], || {
                        format!("{} has token {own}, but {} works too", name(node), name(other))
                    });
                }
            }
        }
    }
}
