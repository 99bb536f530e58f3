//! What lists and the client promise. The monitor remembers leases across the registry's crashes.

use std::collections::BTreeMap;

use super::client::Client;
use super::info::Property;
use super::registry::{Act, Registry};
use super::{CLIENT, Discovery, Node, REGISTRY};
use interleave_blocks::phrases::counted;
use interleave_model::types::{NodeId, NodeNames, Time};
use interleave_sim::protocol::Servers;
use interleave_sim::truth::Truth;
use interleave_sim::verdict::Verdicts;

/// The leases that the registry has granted.
#[derive(Clone, Default, Hash)]
pub struct Leases {
    /// The number of the last act that was seen.
    seen: u64,
    /// The end of each instance's last lease, by the registry's clock.
    ends: BTreeMap<NodeId, Time>,
}

impl Leases {
    pub(super) fn observe(
        &mut self,
        protocol: &Discovery,
        registry: &Registry,
        (clock, names): (Time, NodeNames),
        verdicts: &mut Verdicts,
    ) {
        let Some((number, act)) = &registry.latest else {
            self.seen = 0;
            return;
        };
        if std::mem::replace(&mut self.seen, *number) == *number {
            return;
        }
        match act {
            Act::Granted(instance) => _ = self.ends.insert(*instance, clock + protocol.lease_us),
            Act::Revoked(instance) => _ = self.ends.remove(instance),
            Act::Listed(list) => {
                self.check_list(protocol, (registry, list), (clock, names), verdicts)
            }
        }
    }

    fn check_list(
        &self,
        protocol: &Discovery,
        (registry, list): (&Registry, &[NodeId]),
        (clock, names): (Time, NodeNames),
        verdicts: &mut Verdicts,
    ) {
        let has_lease = |instance: &NodeId| self.ends.get(instance).is_some_and(|end| clock < *end);
        if let Some(&stale) = list.iter().find(|instance| !has_lease(instance)) {
            verdicts.report(Property::ListedOnlyWithLease, &[REGISTRY, stale], || {
                format!("the list names {}, whose lease has ended", names.name(stale))
            });
        }

        let is_healthy =
            |it: &NodeId| registry.entries.get(it).is_none_or(|it| it.is_healthy(protocol));
        let mut due = self.ends.keys().filter(|it| has_lease(it) && is_healthy(it));
        if let Some(&missing) = due.find(|instance| !list.contains(instance)) {
            verdicts.report(Property::LeasesHonoured, &[REGISTRY, missing], || {
                format!("the list lacks {}, whose lease still lasts", names.name(missing))
            });
        }
    }
}

pub fn check_client(client: &Client, truth: Truth<'_>, verdicts: &mut Verdicts) {
    client.users.check(truth, verdicts);
    if let Some((request, listed @ 1..)) = client.untried {
        verdicts.report(Property::AlwaysTries, &[CLIENT], || {
            let listed = counted(listed.into(), "instance");
            format!(
                "request {request} is refused without an attempt, although the list has {listed}"
            )
        });
    }
}

/// Names an instance about which the client's list is wrong, as far as the checks could know.
pub fn wrong_entry(protocol: &Discovery, servers: &Servers<'_, Discovery>) -> Option<String> {
    let Node::Client(client) = &servers.states[CLIENT.index()].0 else { return None };
    servers.names.servers().find_map(|node| {
        let Node::Instance(instance) = &servers.states[node.index()].0 else { return None };
        let belongs = servers.up[node.index()] && !instance.has_left && instance.passes(protocol);
        let verb = if belongs { "lacks" } else { "still has" };
        let is_wrong = belongs != client.list.contains(&node);
        is_wrong.then(|| format!("the client's list {verb} {}", servers.names.name(node)))
    })
}
