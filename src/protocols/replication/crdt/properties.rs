//! Replicas with the same updates must be equal, and consistent with these updates.

use std::collections::BTreeSet;
use std::rc::Rc;

use super::{Crdt, Document, Update};
use crate::protocols::blocks::siblings::Dot;
use crate::sim::chunks::Chunks;
use crate::sim::protocol::Servers;
use crate::sim::verdict::Verdicts;
use crate::view::NodeId;

/// The history of updates.
#[derive(Clone, Default, Hash)]
pub struct Monitor {
    /// The updates of each replica.
    updates: Vec<Chunks<Update>>,
    /// How many updates of each replica every replica had when it was last checked.
    known: Vec<Vec<u64>>,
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
        self.known.resize(count, Vec::new());
        let made = &mut self.updates[node.index()];
        for update in state.journal.0.range(made.len(), state.journal.0.len()) {
            made.push(update.clone());
        }
        let document = &state.document;
        let names = servers.names;
        for other in servers.states.iter().filter(|other| other.me != node) {
            if other.document.updates != document.updates {
                continue;
            }
            if other.document != *document {
                verdicts.found("converged", &[node, other.me], || {
                    let (one, other) = (names.name(node), names.name(other.me));
                    format!("{one} and {other} have the same updates and different documents")
                });
            } else if document.updates.iter().filter(|count| **count > 0).count() > 1 {
                verdicts.found("edits_merged", &[node, other.me], || "equal documents".to_string());
            }
        }
        if self.known[node.index()] == document.updates {
            return;
        }
        self.known[node.index()].clone_from(&document.updates);
        if let Some(wrong) = self.wrong(document) {
            verdicts.found("as_specified", &[node], || format!("{} has {wrong}", names.name(node)));
        }
    }

    /// Returns the part of a document that does not follow from its updates: the counter must be
    /// their sum, and a tag is present if no removal has seen some addition of it.
    fn wrong(&self, document: &Document) -> Option<String> {
        let updates = || {
            let all = self.updates.iter().zip(&document.updates);
            all.flat_map(|(updates, known)| updates.range(0, (*known).min(updates.len())))
        };
        let likes = updates().map(|update| match update {
            Update::Like(more) => {
                if *more {
                    1
                } else {
                    -1
                }
            }
            _ => 0,
        });
        let likes: i64 = likes.sum();
        if likes != document.likes() {
            return Some(format!("{} likes instead of {likes}", document.likes()));
        }
        let removed = |dot: Dot| {
            updates().any(|update| matches!(update, Update::Untag(seen, _) if seen.has(dot)))
        };
        let tags: BTreeSet<Rc<str>> = updates()
            .filter_map(|update| match update {
                Update::Tag(dot, tag) if !removed(*dot) => Some(tag.clone()),
                _ => None,
            })
            .collect();
        let tags: Vec<Rc<str>> = tags.into_iter().collect();
        let found = document.tags();
        (tags != found).then(|| format!("the tags [{}], not [{}]", found.join(" "), tags.join(" ")))
    }
}
