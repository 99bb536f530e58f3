//! What holds for the logs themselves: leader append-only and log matching.

use super::{Monitor, Scene, Slot, Written, changed};
use crate::raft::info::Property;
use crate::raft::log::Index;
use crate::raft::view::entry_text;
use interleave_blocks::quorum::bit;
use interleave_sim::verdict::Verdicts;

impl Monitor {
    /// A leader never overwrites or deletes entries in its log.
    pub(super) fn leader_append_only(&mut self, scene: &Scene<'_>, verdicts: &mut Verdicts) {
        let Scene { node, before, state, names, .. } = *scene;
        if state.log.truncations().0 == before.truncations {
            return;
        }
        if before.leads && state.is_leader() && before.term == state.current_term {
            verdicts.report(Property::LeaderAppendOnly, &[node], || {
                let (name, term) = (names.name(node), before.term);
                format!(
                    "{name} leads term {term} and changed its log from index {}",
                    scene.changed_from
                )
            });
        } else if !self.reached.repaired {
            self.reached.repaired = true;
            verdicts.report(Property::LogRepaired, &[node], || {
                format!("{} changed its log from index {}", names.name(node), scene.changed_from)
            });
        }
    }

    /// All log entries with the same index and term must have the same command and the same term of
    /// the previous entry. By induction over the index, this implies log matching.
    pub(super) fn log_matching(&mut self, scene: &Scene<'_>, verdicts: &mut Verdicts) {
        let Scene { node, state, names, .. } = *scene;
        let from = scene.changed_from;
        let mut prev_term = state.log.term(from - 1).unwrap_or(0);
        for (entry, index) in changed(state, from) {
            let here = Written { entry: entry.clone(), prev_term, by: node, stored_in_term: 0 };
            let known = self.written(index, here);
            if entry.term == state.current_term {
                known.stored_in_term |= bit(node);
            }
            let same = known.entry == *entry && known.prev_term == prev_term;
            if !same {
                let (by, other_term) = (known.by, known.prev_term);
                let other = known.entry.clone();
                verdicts.report(Property::LogMatching, &[by, node], || {
                    let (a, b, term) = (names.name(by), names.name(node), entry.term);
                    if other != *entry {
                        let (one, other) = (entry_text(&other, names), entry_text(entry, names));
                        return format!("{a} has {one} at index {index}, but {b} has {other}");
                    }
                    format!(
                        "{a} and {b} share entry {index} of term {term}, but the entries before it \
                         have the terms {other_term} and {prev_term}"
                    )
                });
            }
            prev_term = entry.term;
        }
    }

    /// The record of an entry's index and term. It is created from the first such entry.
    fn written(&mut self, index: Index, here: Written) -> &mut Written {
        if index > self.all_logs.len() {
            self.all_logs.push(Slot { first: here, others: Vec::new() });
            return &mut self.all_logs.get_mut(index - 1).expect("just pushed").first;
        }
        let slot = self.all_logs.get_mut(index - 1).expect("within the length");
        if slot.first.entry.term == here.entry.term {
            return &mut slot.first;
        }
        let known = slot.others.iter().position(|other| other.entry.term == here.entry.term);
        let at = known.unwrap_or_else(|| {
            slot.others.push(here);
            slot.others.len() - 1
        });
        &mut slot.others[at]
    }
}
