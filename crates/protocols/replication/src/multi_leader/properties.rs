//! Sites with the same edits must agree. Also finds edits that the strategies lose.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::info::Property;
use super::{Items, MultiLeader, Stamp};
use interleave_blocks::siblings::{Dot, Siblings};
use interleave_model::types::NodeId;
use interleave_sim::protocol::Servers;
use interleave_sim::verdict::Verdicts;

/// The history of edits.
#[derive(Clone, Default, Hash)]
pub struct Monitor {
    /// For each list written under last writer wins, the list that it changed.
    built_on: BTreeMap<Stamp, Stamp>,
    /// Removals from the merged list.
    removed: BTreeMap<Dot, Rc<str>>,
    /// The checked state of each site.
    sites: Vec<Seen>,
}

/// The checked part of a site's history, and its latest list.
#[derive(Clone, Copy, Default, Hash)]
struct Seen {
    written: u64,
    removed: u64,
    latest: Stamp,
}

impl Monitor {
    pub(super) fn observe(
        &mut self,
        servers: &Servers<'_, MultiLeader>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        let state = &servers.states[node.index()];
        let name = |node| servers.names.name(node);
        self.sites.resize(servers.states.len(), Seen::default());
        let seen = &mut self.sites[node.index()];
        let (written, removed) = (&state.journal.written, &state.journal.removed);
        let new = written.range(seen.written, written.len());
        // Other lists were discarded at once, and no later list builds on them.
        self.built_on.extend(new.filter(|(stamp, before)| before < stamp).copied());
        self.removed.extend(removed.range(seen.removed, removed.len()).cloned());
        let latest = state.lists.latest.0;
        let last = written.last().filter(|_| written.len() > seen.written).map(|(stamp, _)| *stamp);
        // The previous list of this site, or the one just written here that lost.
        let before = last.filter(|stamp| *stamp != latest).unwrap_or(seen.latest);
        *seen = Seen { written: written.len(), removed: removed.len(), latest };
        if before != latest && before != Stamp::default() && !self.builds_on(latest, before) {
            verdicts.report(Property::EditLost, &[node], || {
                let (loser, winner) = (name(NodeId(before.1)), name(NodeId(latest.1)));
                format!("the list of {winner} has replaced that of {loser} without having seen it")
            });
        }
        let merged = &state.lists.merged.values;
        // Siblings have not seen each other's writes.
        let removals = merged.iter().filter_map(|(dot, _)| self.removed.get_key_value(dot));
        for (dot, item) in removals.filter(|_| merged.len() > 1) {
            if merged.iter().any(|(_, items)| items.contains(item)) {
                verdicts.report(Property::RemovedReturns, &[node], || {
                    format!("{item} was removed at {} and is back", name(dot.0))
                });
            }
        }
        for other in servers.states.iter().filter(|other| other.me != node) {
            let (one, two) = (&state.shared, &other.shared);
            let settled = one.known == two.known && one.open.is_empty() && two.open.is_empty();
            let differ = |own: &Siblings<Items>, theirs: &Siblings<Items>| {
                own.seen == theirs.seen && own != theirs
            };
            let (own, theirs) = (&state.lists, &other.lists);
            let lists = own.latest.0 == theirs.latest.0 && own.latest != theirs.latest
                || differ(&own.siblings, &theirs.siblings)
                || differ(&own.merged, &theirs.merged);
            if settled && one.items != two.items || lists {
                verdicts.report(Property::Converged, &[node, other.me], || {
                    let (one, two) = (one.items.join(" "), two.items.join(" "));
                    let (here, there) = (name(node), name(other.me));
                    format!("after the same edits, {here} has “{one}”, but {there} has “{two}”")
                });
            } else if settled && one.known > 1 {
                verdicts.report(Property::EditsAgreed, &[node, other.me], || one.items.join(" "));
            }
        }
    }

    /// Returns true if a list was made from another one by any number of edits.
    fn builds_on(&self, list: Stamp, other: Stamp) -> bool {
        let mut at = list;
        while at > other {
            let Some(before) = self.built_on.get(&at) else { return false };
            at = *before;
        }
        at == other
    }
}
