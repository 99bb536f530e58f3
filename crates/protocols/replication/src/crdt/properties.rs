//! Replicas with the same updates must be equal, and consistent with these updates.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::{Rc, Weak};

use super::info::Property;
use super::{Crdt, Document, Update};
use interleave_blocks::siblings::Dot;
use interleave_model::types::NodeId;
use interleave_sim::chunks::Chunks;
use interleave_sim::declare::Unhashed;
use interleave_sim::protocol::Servers;
use interleave_sim::verdict::Verdicts;

/// The history of updates.
#[derive(Clone, Default, Hash)]
pub struct Monitor {
    /// The updates of each replica.
    updates: Vec<Chunks<Update>>,
    /// What each replica must contain.
    expected: Vec<Expected>,
    /// The document of each replica at its last check. A change moves a document away from its weak
    /// reference. This only saves work.
    checked: Unhashed<Vec<Weak<Document>>>,
}

/// The counter and the set that follow from the updates that a replica has.
#[derive(Clone, Default, Hash)]
struct Expected {
    /// How many updates of each replica are included.
    known: Vec<u64>,
    likes: i64,
    /// The additions that no removal has seen.
    tags: BTreeMap<Dot, Rc<str>>,
}

impl Monitor {
    pub(super) fn observe(
        &mut self,
        servers: &Servers<'_, Crdt>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        let state = &servers.states[node.index()];
        let count = servers.states.len();
        self.updates.resize(count, Chunks::new());
        self.expected
            .resize_with(count, || Expected { known: vec![0; count], ..Expected::default() });
        let made = &mut self.updates[node.index()];
        for update in state.journal.0.range(made.len(), state.journal.0.len()) {
            made.push(update.clone());
        }

        let document = &state.document;
        self.checked.resize(count, Weak::new());
        let before = std::mem::replace(&mut self.checked[node.index()], Rc::downgrade(document));
        if before.as_ptr() == Rc::as_ptr(document) {
            return;
        }

        let names = servers.names;
        // The others with these updates have been compared with each other.
        let mut others = servers.states.iter().filter(|other| other.me != node);
        if let Some(other) = others.find(|other| other.document.updates == document.updates) {
            if other.document != *document {
                verdicts.report(Property::Converged, &[node, other.me], || {
                    let (one, other) = (names.name(node), names.name(other.me));
                    format!(
                        "the copies of {one} and {other} differ, although both have the same edits"
                    )
                });
            } else if document.updates.iter().filter(|count| **count > 0).count() > 1 {
                verdicts.report(Property::EditsMerged, &[node, other.me], || {
                    "equal documents".to_string()
                });
            }
        }
        let expected = &mut self.expected[node.index()];
        if expected.known == document.updates {
            return;
        }
        expected.include(&self.updates, &document.updates);
        if let Some(wrong) = expected.difference(document) {
            verdicts.report(Property::AsSpecified, &[node], || {
                format!("the copy of {} has {wrong}", names.name(node))
            });
        }
    }
}

impl Expected {
    /// Includes the updates of each replica up to its number in `known`. The counter is their sum,
    /// and a tag is present if no removal has seen some addition of it.
    fn include(&mut self, updates: &[Chunks<Update>], known: &[u64]) {
        let ranges = self.known.iter().zip(known);
        let new = updates.iter().zip(ranges).flat_map(|(all, (from, to))| all.range(*from, *to));
        for update in new.clone() {
            match update {
                Update::Like(more) => self.likes += if *more { 1 } else { -1 },
                Update::Tag(dot, tag) => drop(self.tags.insert(*dot, tag.clone())),
                _ => {}
            }
        }
        for update in new {
            if let Update::Untag(seen, _) = update {
                self.tags.retain(|dot, _| !seen.has(*dot));
            }
        }
        self.known = known.to_vec();
    }

    /// Returns the part of a document that is not as expected.
    fn difference(&self, document: &Document) -> Option<String> {
        if self.likes != document.likes() {
            return Some(format!("{} likes instead of {}", document.likes(), self.likes));
        }
        let tags: BTreeSet<Rc<str>> = self.tags.values().cloned().collect();
        let tags: Vec<Rc<str>> = tags.into_iter().collect();
        let found = document.tags();
        let lost = tags.iter().find(|tag| !found.contains(tag));
        let lost =
            lost.map(|tag| format!("lost the tag “{tag}”, whose addition no removal had seen"));
        let extra = found.iter().find(|tag| !tags.contains(tag));
        lost.or_else(|| extra.map(|tag| format!("the tag “{tag}”, which was removed")))
    }
}
