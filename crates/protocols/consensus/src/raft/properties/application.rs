//! What holds for the state machines: state machine safety and exactly-once.

use std::rc::Rc;

use super::{Applied, Monitor, Scene, changed};
use crate::raft::info::Property;
use crate::raft::log::{Command, Index};
use crate::raft::view::entry_text;
use interleave_model::types::NodeId;
use interleave_sim::chunks::Chunks;
use interleave_sim::verdict::Verdicts;

impl Monitor {
    /// All servers apply the same entry at an index, and a request takes effect at one index.
    pub(super) fn application(&mut self, scene: &Scene<'_>, verdicts: &mut Verdicts) {
        let Scene { node, state, before, names, .. } = *scene;
        // A restarted server applies everything again, so everything is checked again.
        let first = match state.last_applied < before.last_applied {
            true => 1,
            false => before.last_applied + 1,
        };
        if first <= *state.loaded {
            self.loaded_snapshot(scene, verdicts);
        }
        let first = first.max(*state.loaded + 1).max(state.log.snapshot_index() + 1);
        let count = state.last_applied.saturating_sub(first - 1) as usize;
        for (entry, index) in changed(state, first).take(count) {
            match self.applied.get(index - 1) {
                None => self.applied.push(Applied { entry: entry.clone(), by: node }),
                Some(applied) if applied.entry == *entry => {}
                Some(Applied { entry: other, by }) => {
                    verdicts.report(Property::StateMachineSafety, &[*by, node], || {
                        let (a, b) = (names.name(*by), names.name(node));
                        let (one, other) = (entry_text(other, names), entry_text(entry, names));
                        format!("{a} applied {one} at index {index}, but {b} applied {other}")
                    });
                }
            }
            if state.took_effect(index) == Some(true)
                && let Command::Client(request) = &entry.command
            {
                if !self.reached.applied {
                    self.reached.applied = true;
                    verdicts.report(Property::CommandApplied, &[node], || entry_text(entry, names));
                }
                self.effect(scene, request.client, request.number, index, verdicts);
            }
        }
        if *state.loaded + state.journal.len() != state.last_applied {
            verdicts.report(Property::ExactlyOnce, &[node], || {
                let (steps, last) = (state.journal.len(), state.last_applied);
                format!("{} applied {steps} entries up to index {last}", names.name(node))
            });
        }
    }

    /// A snapshot that a server loads ends with the entry that the others have applied there.
    fn loaded_snapshot(&self, scene: &Scene<'_>, verdicts: &mut Verdicts) {
        let Scene { node, state, names, .. } = *scene;
        let index = state.log.snapshot_index();
        let term = self.applied.get(index - 1).map(|applied| applied.entry.term);
        if term != state.log.term(index) {
            verdicts.report(Property::StateMachineSafety, &[node], || {
                let name = names.name(node);
                format!("{name} loaded a snapshot with another entry at index {index}")
            });
        }
    }

    /// A request takes effect at one index at most, on all servers.
    fn effect(
        &mut self,
        scene: &Scene<'_>,
        client: NodeId,
        number: u64,
        index: Index,
        verdicts: &mut Verdicts,
    ) {
        let Scene { node, names, .. } = *scene;
        let at = match self.effects.iter().position(|(other, _)| *other == client) {
            Some(at) => at,
            None => {
                Rc::make_mut(&mut self.effects).push((client, Chunks::new()));
                self.effects.len() - 1
            }
        };
        match self.effects[at].1.get(number) {
            Some(&known) if known == index => {}
            Some(&known) if known != 0 => {
                verdicts.report(Property::ExactlyOnce, &[node], || {
                    let (client, node) = (names.name(client), names.name(node));
                    format!(
                        "request {number} of {client} took effect at index {known}, and again \
                         at index {index} on {node}"
                    )
                });
            }
            Some(_) => {
                let effects = &mut Rc::make_mut(&mut self.effects)[at].1;
                *effects.get_mut(number).expect("within the length") = index;
            }
            None => {
                let effects = &mut Rc::make_mut(&mut self.effects)[at].1;
                while effects.len() < number {
                    effects.push(0);
                }
                effects.push(index);
            }
        }
    }
}
