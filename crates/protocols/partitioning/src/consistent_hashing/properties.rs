//! The properties, checked after every event.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::disks::Disk;
use super::info::Property;
use super::keys::{Key, Version};
use super::membership::{has, members};
use super::state::State;
use super::{ConsistentHashing, MANAGER};
use interleave_blocks::placement::Server;
use interleave_blocks::quorum::bit;
use interleave_model::types::NodeId;
use interleave_sim::protocol::Servers;
use interleave_sim::verdict::Verdicts;

/// What the properties remember.
#[derive(Clone, Default, Hash)]
pub struct Past {
    /// The state of each server when it was last checked.
    seen: Vec<Seen>,
    /// The latest version of each key that a client was told of.
    acknowledged: Rc<BTreeMap<Key, Version>>,
    /// The servers that owned keys under the last quiet membership.
    owners: Vec<u32>,
    /// Whether a server was given up since.
    gave_up: bool,
    /// Whether a server on the ring has lost its disk, and is not yet refilled or removed.
    lacks_disk: bool,
}

#[derive(Clone, Default, Hash)]
struct Seen {
    disk: Disk,
    number: u64,
    dropped: u64,
    acknowledged: u64,
}

type All<'a> = Servers<'a, ConsistentHashing>;

impl Past {
    /// Checks the properties after an event at one server.
    pub(super) fn observe(
        &mut self,
        protocol: &ConsistentHashing,
        servers: &All<'_>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        if self.seen.is_empty() {
            self.begin(protocol, servers);
        }
        let state = &*servers.states[node.index()];
        if state.disk != self.seen[node.index()].disk {
            return self.lose_disk(servers, node, verdicts);
        }
        let seen = self.seen[node.index()].clone();
        let (number, dropped) = (state.number(), state.journal.dropped);
        if number < seen.number {
            verdicts.report(Property::MembershipsInOrder, &[node], || {
                format!(
                    "{} went back from membership {} to {number}",
                    servers.names.name(node),
                    seen.number
                )
            });
        }
        let all = state.journal.acknowledged.len();
        for (key, version) in state.journal.acknowledged.range(seen.acknowledged, all) {
            self.acknowledge(key, *version);
            for other in servers.names.servers() {
                kept(servers, other, key, *version, verdicts);
            }
            if is_settled(servers, node) && !self.lacks_disk {
                copied(protocol, servers, node, (key, *version), verdicts);
            }
        }
        self.seen[node.index()] = Seen { disk: state.disk, number, dropped, acknowledged: all };
        if number == seen.number && dropped == seen.dropped {
            return;
        }
        let twin = |other: &NodeId| {
            *other != node && servers.states[other.index()].number() == state.number()
        };
        // Servers with the same tables agree on every key.
        let differs = |twin: &NodeId| {
            let (mine, other) = (&state.layout, &servers.states[twin.index()].layout);
            !mine.shares_tables_with(other)
                || protocol.misplaces_copies() && mine.membership != other.membership
        };
        let mut twin = servers.names.servers().find(twin).filter(differs);
        for (key, version) in self.acknowledged.iter() {
            kept(servers, node, key, *version, verdicts);
            // Only the first disagreement is reported.
            twin = twin.filter(|twin| agreed(servers, (node, *twin), key, verdicts));
        }
        if node == MANAGER {
            self.managed(protocol, servers, state, verdicts);
        }
    }

    fn begin(&mut self, protocol: &ConsistentHashing, servers: &All<'_>) {
        // Without a flaw, servers agree at first and have all their keys, so nothing is checked.
        let first = protocol.first_membership();
        let number = if protocol.misplaces_copies() { 0 } else { first.number };
        self.seen = vec![Seen { number, ..Seen::default() }; servers.states.len()];
        let keys = protocol.first_keys().all().iter();
        self.acknowledged = Rc::new(keys.map(|key| (key.clone(), Version::FIRST)).collect());
        self.owners = first.owners.iter().map(|server| server.id).collect();
    }

    /// Checks that a server has not taken the last copy of a write with its disk. Later, any request
    /// for the key would hide the loss behind a newer version.
    fn lose_disk(&mut self, servers: &All<'_>, node: NodeId, verdicts: &mut Verdicts) {
        let (state, seen) = (&servers.states[node.index()], &mut self.seen[node.index()]);
        (seen.disk, seen.number) = (state.disk, state.number());

        let layout = &servers.states[MANAGER.index()].layout;
        let lost = self.acknowledged.iter().find(|(key, version)| {
            let has_copy = |holder: NodeId| has_it(&servers.states[holder.index()], key, **version);
            !members(layout.holder_set(key.hash)).any(has_copy)
        });
        if let Some((key, _)) = lost {
            for property in [Property::AcknowledgedWritesKept, Property::CopiesKept] {
                verdicts.report(property, &[node], || {
                    let name = servers.names.name(node);
                    format!("{name} has lost its disk, and no other owner has {}", key.name)
                });
            }
        }
        if layout.membership.all_servers().contains(&node.0) {
            self.lacks_disk = true;
            verdicts.waive(Property::CopiesKept, Some("a lost disk is not refilled yet"));
        }
    }

    fn acknowledge(&mut self, key: &Key, version: Version) {
        let known = Rc::make_mut(&mut self.acknowledged).entry(key.clone()).or_insert(version);
        *known = version.max(*known);
    }

    /// Checks the keys when the manager has decided on another membership.
    fn managed(
        &mut self,
        protocol: &ConsistentHashing,
        servers: &All<'_>,
        state: &State,
        verdicts: &mut Verdicts,
    ) {
        let membership = &state.layout.membership;
        self.gave_up |= !membership.gone.is_empty();
        let is_empty = |owner: &Server| {
            servers.states[owner.id as usize].disk != membership.disks.of(NodeId(owner.id))
        };
        if !membership.quiet() || membership.owners.iter().any(is_empty) {
            return;
        }
        if std::mem::take(&mut self.lacks_disk) {
            verdicts.waive(Property::CopiesKept, None);
        }
        for (key, version) in self.acknowledged.iter() {
            copied(protocol, servers, MANAGER, (key, *version), verdicts);
        }
        let new = membership.owners.iter().find(|server| !self.owners.contains(&server.id));
        if let Some(new) = new.map(|server| NodeId(server.id)) {
            verdicts.report(Property::KeysJoined, &[new], || {
                format!("{} has", servers.names.name(new))
            });
        }
        if self.gave_up {
            let lost = self.owners.iter().filter(|id| !has(&membership.owners, **id));
            let lost: Vec<NodeId> = lost.map(|id| NodeId(*id)).collect();
            verdicts
                .report(Property::CopiesRestored, &lost, || format!("under {}", membership.number));
        }
        self.gave_up = false;
        self.owners = membership.owners.iter().map(|server| server.id).collect();
    }
}

/// Checks that a server has an acknowledged write if it owns the key.
fn kept(servers: &All<'_>, node: NodeId, key: &Key, version: Version, verdicts: &mut Verdicts) {
    let state = &servers.states[node.index()];
    let owns = match state.layout.authority_set(key.hash) {
        0 => state.layout.primary(key.hash) == Some(node),
        authorities => authorities & bit(node) != 0,
    };
    if !owns || state.number() < version.0 || has_it(state, key, version) {
        return;
    }
    verdicts.report(Property::AcknowledgedWritesKept, &[node], || {
        let (name, number) = (servers.names.name(node), state.number());
        let what = match state.keys.get(key) {
            Some(_) => "has lost its latest write",
            None => "does not have it",
        };
        format!("{name} owns {} under membership {number}, but {what}", key.name)
    });
    if state.layout.membership.disks.has_new() {
        verdicts.allow_breach(Property::CopiesKept, "a write was lost with a disk");
    }
}

/// Returns true if a server's membership is quiet and the latest.
fn is_settled(servers: &All<'_>, node: NodeId) -> bool {
    let membership = &servers.states[node.index()].layout.membership;
    membership.quiet() && membership.number == servers.states[MANAGER.index()].number()
}

/// Checks that a key has all its copies under the membership of a server that is settled.
fn copied(
    protocol: &ConsistentHashing,
    servers: &All<'_>,
    node: NodeId,
    (key, version): (&Key, Version),
    verdicts: &mut Verdicts,
) {
    let layout = &servers.states[node.index()].layout;
    let wanted = protocol.copies.min(layout.membership.owners.len() as u32);
    let has_copy = |node: &NodeId| has_it(&servers.states[node.index()], key, version);
    if members(layout.holder_set(key.hash)).filter(has_copy).count() as u32 >= wanted {
        return;
    }

    let holders: Vec<NodeId> = layout.holders(key.hash).into_iter().filter(has_copy).collect();
    if (holders.len() as u32) < wanted {
        verdicts.report(Property::CopiesKept, &holders, || {
            format!("{} has only {} of its {wanted} copies", key.name, holders.len())
        });
    }
}

/// Checks that two servers with the same membership name the same holders of a key. Returns true
/// if they do.
fn agreed(
    servers: &All<'_>,
    (one, other): (NodeId, NodeId),
    key: &Key,
    verdicts: &mut Verdicts,
) -> bool {
    let holders = |node: NodeId| servers.states[node.index()].layout.holders(key.hash);
    let agrees = holders(one) == holders(other);
    if !agrees {
        verdicts.report(Property::OwnersAgree, &[one, other], || {
            let says = |node: NodeId| {
                let holders = holders(node).into_iter().map(|holder| servers.names.name(holder));
                let holders: Vec<String> = holders.collect();
                format!("{} says {}", servers.names.name(node), holders.join(" "))
            };
            format!(
                "two servers disagree on who holds {}: {}, and {}",
                key.name,
                says(one),
                says(other)
            )
        });
    }
    agrees
}

fn has_it(state: &State, key: &Key, version: Version) -> bool {
    state.keys.get(key).is_some_and(|entry| entry.version >= version)
}
