//! What a test tells beside its verdict: what Maelstrom would reject, and the end of a node that has stopped.

use std::collections::BTreeMap;

use super::driver::Tested;
use crate::sim::session::Session;
use crate::types::NodeId;
use interleave_user_code::{lapses_of, last_lines_of};

/// The end of the log of a node that has stopped.
pub struct LastLines {
    pub node: String,
    pub lines: Vec<String>,
}

impl LastLines {
    pub fn heading(&self) -> String {
        format!("The last lines that {} wrote to standard error:", self.node)
    }
}

impl Tested {
    /// Adds a sentence for each further kind of thing that passes here, but not in Maelstrom.
    pub fn add_warnings(&self, by_kind: &mut BTreeMap<String, String>) {
        let cast = self.run.cast();
        for node in (0..self.nodes()).map(NodeId) {
            for (kind, what) in lapses_of(&self.run.node(node).view) {
                by_kind.entry(kind.clone()).or_insert_with(|| {
                    format!("Maelstrom would fail on a message of {}: {what}.", cast.name(node))
                });
            }
        }
    }

    /// `None` unless a node has stopped, and has a log.
    pub fn last_lines(&self) -> Option<LastLines> {
        let mut views = (0..self.nodes()).map(NodeId).map(|it| (it, self.run.node(it).view));
        let (node, view) = views.find(|(_, view)| view.field("error").is_some())?;
        let (node, lines) = (self.run.cast().name(node).to_string(), last_lines_of(&view));
        (!lines.is_empty()).then_some(LastLines { node, lines })
    }
}
