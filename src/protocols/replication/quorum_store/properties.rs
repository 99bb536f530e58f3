//! A write disappears only if a later one had seen it, and a hint only when its write is handed over.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::{Copy, QuorumStore};
use crate::protocols::blocks::siblings::{Dot, Seen};
use crate::sim::protocol::Servers;
use crate::sim::verdict::Verdicts;
use crate::view::NodeId;

/// The history of writes.
#[derive(Clone, Default, Hash)]
pub struct Monitor {
    /// All writes of each key, with the writes that their clients had seen.
    writes: BTreeMap<Rc<str>, Vec<(Dot, Seen)>>,
    servers: Vec<Checked>,
}

/// The checked state of a server.
#[derive(Clone, Default, Hash)]
struct Checked {
    taken: u64,
    copies: BTreeMap<Rc<str>, Copy>,
    hints: Vec<(NodeId, Rc<str>)>,
}

impl Monitor {
    pub(super) fn observe(
        &mut self,
        engine: &QuorumStore,
        servers: &Servers<'_, QuorumStore>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        let state = &servers.states[node.index()];
        self.servers.resize(servers.states.len(), Checked::default());
        let known = &mut self.servers[node.index()];
        let taken = &state.journal.taken;
        for (key, dot, past) in taken.range(known.taken, taken.len()) {
            self.writes.entry(key.clone()).or_default().push((*dot, past.clone()));
        }
        known.taken = taken.len();
        for (home, key) in &known.hints {
            if state.hints.contains(&(*home, key.clone())) {
                continue;
            }
            let (Some(kept), there) =
                (known.copies.get(key), servers.states[home.index()].copy(key))
            else {
                continue;
            };
            if kept.values.iter().any(|(dot, _)| !there.seen.has(*dot)) {
                let (name, home) = (servers.names.name(node), servers.names.name(*home));
                verdicts.found("hint_kept", &[node], || {
                    format!("{name} drops its hint for {home}, which lacks the write of {key}")
                });
            }
            verdicts.found("hint_handed_over", &[node], || format!("a hint for {key}"));
        }
        known.hints.clone_from(&state.hints);
        for (key, copy) in state.copies.entries() {
            let before = known.copies.get(key);
            if before == Some(copy) {
                continue;
            }
            if copy.values.len() > 1 {
                verdicts
                    .found("siblings_seen", &[node], || format!("{} values", copy.values.len()));
            }
            let writes = self.writes.get(key).map_or(&[][..], Vec::as_slice);
            for (dot, _) in writes {
                // If a known write has disappeared, another client must have seen it.
                let gone =
                    copy.seen.has(*dot) && !copy.values.iter().any(|(other, _)| other == dot);
                if !gone || writes.iter().any(|(_, past)| past.has(*dot)) {
                    continue;
                }
                let property = if engine.siblings { "no_lost_update" } else { "write_dropped" };
                verdicts.found(property, &[node], || {
                    let (name, by) = (servers.names.name(node), servers.names.name(dot.0));
                    format!("{name} has dropped a write of {key} by {by}, which no client had read")
                });
            }
            known.copies.insert(key.clone(), copy.clone());
        }
        let has = |key: &Rc<str>| state.copies.get(key).is_some();
        known.copies.retain(|key, _| has(key));
    }
}
