//! The lemma behind atomicity: versions never decrease.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::info::Property;
use super::{AtomicRegister, State, Version, show};
use interleave_blocks::quorum::majority;
use interleave_model::types::NodeId;
use interleave_sim::protocol::Servers;
use interleave_sim::verdict::Verdicts;

/// The history of operations.
#[derive(Clone, Default, Hash)]
pub struct Monitor {
    /// The latest version of each key with which an operation ended.
    ended: BTreeMap<Rc<str>, Version>,
    /// The operations that have started, by server and number.
    begun: BTreeMap<(NodeId, u64), Begun>,
    /// How many ended operations of each server were checked.
    seen: BTreeMap<NodeId, u64>,
}

/// An operation at its start.
#[derive(Clone, Hash)]
struct Begun {
    key: Rc<str>,
    write: bool,
    /// The latest version with which an operation had ended before it started.
    least: Version,
}

/// The number of servers that have this version of a key, or a later one.
pub(super) fn copies(servers: &Servers<'_, AtomicRegister>, key: &str, version: Version) -> u32 {
    let stored = |state: &&Rc<State>| state.copy(key).version >= version;
    servers.states.iter().filter(stored).count() as u32
}

impl Monitor {
    pub(super) fn observe(
        &mut self,
        servers: &Servers<'_, AtomicRegister>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        let state = &servers.states[node.index()];
        for operation in &state.running {
            let key = &operation.key;
            let least = self.ended.get(key).copied().unwrap_or_default();
            let write = operation.write.is_some();
            let begun = || Begun { key: key.clone(), write, least };
            self.begun.entry((node, operation.id)).or_insert_with(begun);
        }
        let ended = &state.ended.0;
        let seen = self.seen.insert(node, ended.len()).unwrap_or(0);
        for &(id, _, version) in ended.range(seen, ended.len()) {
            let Some(Begun { key, write, least }) = self.begun.remove(&(node, id)) else {
                continue;
            };
            if version < least || write && version == least {
                verdicts.report(Property::Atomic, &[node], || {
                    let what = if write { "write" } else { "read" };
                    let (version, least) = (show(version), show(least));
                    format!(
                        "a {what} of {key} used version {version}, although an earlier operation \
                         had ended with {least}"
                    )
                });
            }
            let count = copies(servers, &key, version);
            if count < majority(servers.names.servers) {
                verdicts.report(Property::MajorityStored, &[node], || {
                    let version = show(version);
                    let all = servers.names.servers;
                    format!(
                        "a client got its answer while only {count} of {all} servers had version \
                         {version} of {key}"
                    )
                });
            }
            let latest = self.ended.entry(key).or_default();
            *latest = version.max(*latest);
            let what = if write { Property::WriteDone } else { Property::ReadDone };
            verdicts.report(what, &[node], || format!("version {}", show(version)));
        }
        let runs = |id: u64| state.running.iter().any(|operation| operation.id == id);
        self.begun.retain(|&(server, id), _| server != node || runs(id));
    }
}
