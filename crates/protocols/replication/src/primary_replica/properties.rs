//! Checks the properties against the servers' logs.

use std::collections::BTreeMap;

use super::info::Property;
use super::{PrimaryReplica, State};
use interleave_blocks::sessions::Command;
use interleave_model::types::NodeId;
use interleave_sim::chunks::Chunks;
use interleave_sim::protocol::Servers;
use interleave_sim::verdict::Verdicts;

/// The history of the logs.
#[derive(Clone, Default, Hash)]
pub struct Monitor {
    /// The primary of each epoch.
    primaries: BTreeMap<u64, NodeId>,
    /// The write in each entry, by epoch and number: the client and its request.
    written: BTreeMap<(u64, u64), Option<(NodeId, u64)>>,
    /// The acknowledged entries by number: the epoch, and whether a client got an answer.
    acknowledged: Chunks<(u64, bool)>,
    /// The checked state of each server.
    servers: Vec<Seen>,
}

/// The checked state of a server.
#[derive(Clone, Default, Hash)]
struct Seen {
    /// The epochs of its log.
    log: Chunks<u64>,
    applied: u64,
}

impl Monitor {
    /// Checks a server after an event. `safe`: writes are acknowledged only when every majority has
    /// them.
    pub(super) fn observe(
        &mut self,
        safe: bool,
        servers: &Servers<'_, PrimaryReplica>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        let state = &*servers.states[node.index()];
        self.servers.resize(servers.states.len(), Seen::default());
        self.compare_log(servers, state, verdicts);
        let seen = &mut self.servers[node.index()];
        let before = std::mem::replace(&mut seen.applied, state.applied).min(state.applied);
        if !state.is_primary() {
            return;
        }
        let name = |node| servers.names.name(node);
        let epoch = state.epoch;
        match self.primaries.get(&epoch) {
            None => {
                if !self.primaries.is_empty() {
                    verdicts.report(Property::TakenOver, &[node], || {
                        format!("{} is the primary of epoch {epoch}", name(node))
                    });
                }
                self.primaries.insert(epoch, node);
                // A primary of an earlier epoch cannot know what a later one has acknowledged.
                if self.acknowledged.last().is_none_or(|(last, _)| *last <= epoch) {
                    self.check_lost_writes(safe, servers, state, verdicts);
                }
            }
            Some(other) if *other != node => {
                let other = *other;
                verdicts.report(Property::OnePrimary, &[node, other], || {
                    format!("{} and {} are primaries of epoch {epoch}", name(node), name(other))
                });
            }
            Some(_) => {}
        }
        for number in before + 1..=state.applied {
            self.acknowledge(safe, servers, (state, number), verdicts);
        }
    }

    /// Compares the new entries of a server with entries of the same epoch and number elsewhere.
    fn compare_log(
        &mut self,
        servers: &Servers<'_, PrimaryReplica>,
        state: &State,
        verdicts: &mut Verdicts,
    ) {
        let seen = &mut self.servers[state.me.index()].log;
        let last = state.log.len();
        if seen.len() == last && seen.last().copied().unwrap_or(0) == state.log.position().0 {
            return;
        }
        let mut same = seen.len().min(last);
        while same > 0 && seen.get(same - 1).copied() != state.log.epoch(same) {
            same -= 1;
        }
        if seen.len() > same {
            let count = seen.len() - same;
            verdicts.report(Property::OldEndDropped, &[state.me], || {
                format!("{} drops {count} entries", servers.names.name(state.me))
            });
        }
        seen.truncate(same);
        for number in same + 1..=last {
            let Some(entry) = state.log.get(number) else { break };
            seen.push(entry.epoch);
            let write = match &entry.command {
                Command::NoOp => None,
                Command::Client(request) => Some((request.client, request.number)),
            };
            let known = *self.written.entry((entry.epoch, number)).or_insert(write);
            if known != write {
                verdicts.report(Property::SameLog, &[state.me], || {
                    let name = servers.names.name(state.me);
                    format!("entry {number} of {name} differs from that entry on another server")
                });
            }
        }
    }

    /// Checks that a new primary has all acknowledged entries.
    fn check_lost_writes(
        &mut self,
        safe: bool,
        servers: &Servers<'_, PrimaryReplica>,
        state: &State,
        verdicts: &mut Verdicts,
    ) {
        let known = (1..).zip(self.acknowledged.iter());
        let known =
            known.take_while(|(number, (epoch, _))| state.log.epoch(*number) == Some(*epoch));
        let known = known.count() as u64;
        if known < self.acknowledged.len() {
            self.lost(safe, servers, (state, known), verdicts);
        }
    }

    /// Records that a primary applies an entry, which acknowledges it.
    fn acknowledge(
        &mut self,
        safe: bool,
        servers: &Servers<'_, PrimaryReplica>,
        (state, number): (&State, u64),
        verdicts: &mut Verdicts,
    ) {
        // Logs that agree on an entry agree on all earlier ones.
        let last = number.min(self.acknowledged.len());
        let epoch = last.checked_sub(1).and_then(|last| self.acknowledged.get(last));
        if epoch.is_some_and(|(epoch, _)| state.log.epoch(last) != Some(*epoch)) {
            self.check_lost_writes(safe, servers, state, verdicts);
        }
        for number in self.acknowledged.len() + 1..=number {
            let Some(entry) = state.log.get(number) else { return };
            let client = entry.command != Command::NoOp;
            self.acknowledged.push((entry.epoch, client));
            if client {
                verdicts
                    .report(Property::WriteAcknowledged, &[state.me], || format!("entry {number}"));
            }
        }
    }

    /// Reports that a primary lacks acknowledged entries after number `kept`.
    fn lost(
        &mut self,
        safe: bool,
        servers: &Servers<'_, PrimaryReplica>,
        (state, kept): (&State, u64),
        verdicts: &mut Verdicts,
    ) {
        let lost =
            self.acknowledged.range(kept, self.acknowledged.len()).any(|(_, client)| *client);
        if lost {
            let because = || {
                let name = servers.names.name(state.me);
                format!(
                    "write {} was acknowledged, but the primary {name} does not have it",
                    kept + 1
                )
            };
            verdicts.report(Property::AcknowledgedKept, &[state.me], because);
            if !safe {
                verdicts.report(Property::WriteLost, &[state.me], because);
            }
        }
        self.acknowledged.truncate(kept);
    }
}
