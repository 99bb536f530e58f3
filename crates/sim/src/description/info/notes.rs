//! Notes: what a protocol reports while it runs, and the sentences for them.

use interleave_model::types::{NodeId, NodeNames};
use interleave_model::view::Value;

/// The kind of mark that a note has on the scrubber.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum MarkKind {
    /// A fault was injected.
    Fault,
    /// The leader has changed: an election, a take-over.
    Leadership,
    /// Something was settled: committed, chosen.
    Decision,
    /// A client sent a request or got its answer, or a server executed a command.
    Client,
    /// A property broke.
    Violation,
}

/// How much a note matters to a learner.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Importance {
    /// Routine: something late, repeated or known already.
    Detail,
    /// An ordinary step of the protocol.
    Step,
    /// A turning point: a new leader, a decision, a failure.
    Turn,
}

/// A note: an event that a protocol reports while it runs. Also used to measure coverage.
///
/// In both sentences `{0}`, `{1}` … stand for the values that the engine passes with the note, and
/// `{node}` for the node that reports it.
#[derive(Debug)]
pub struct NoteInfo {
    /// `stale_term_rejected`.
    pub id: &'static str,
    /// How much it matters to a learner.
    pub importance: Importance,
    /// Its meaning, in a sentence, for the log and the help.
    pub doc: &'static str,
    /// The details, for experts: `committed up to {0}`.
    pub text: &'static str,
    /// What happened and why, in a full sentence for learners.
    pub plain: &'static str,
    /// The mark on the scrubber, if it has one.
    pub mark: Option<MarkKind>,
}

/// A reported note.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Note {
    /// One of `Info::notes`.
    pub id: &'static str,
    /// The details, for experts.
    pub text: String,
    /// What happened and why, in a full sentence for learners.
    pub plain: String,
}

impl NoteInfo {
    /// A note without a mark on the scrubber.
    pub const fn new(
        id: &'static str,
        importance: Importance,
        doc: &'static str,
        text: &'static str,
        plain: &'static str,
    ) -> NoteInfo {
        NoteInfo { id, importance, doc, text, plain, mark: None }
    }

    /// The same note with a mark.
    pub const fn marked(mut self, mark: MarkKind) -> NoteInfo {
        self.mark = Some(mark);
        self
    }

    /// Fills in the values of both sentences.
    pub fn write(&self, node: NodeId, values: &[Value], names: NodeNames) -> Note {
        let values: Vec<String> = values.iter().map(|value| value.show(names)).collect();
        let node = names.name(node);
        let text = fill(self.text, &node, &values);
        Note { id: self.id, text, plain: fill(self.plain, &node, &values) }
    }
}

/// Replaces the placeholders of a sentence by values. A missing value becomes a `?`.
fn fill(sentence: &str, node: &str, values: &[String]) -> String {
    // Most values are as short as their placeholders.
    let mut filled = String::with_capacity(sentence.len() + 8);
    let mut rest = sentence;
    while let Some((before, (place, after))) =
        rest.split_once('{').and_then(|(before, rest)| Some((before, rest.split_once('}')?)))
    {
        let value = place.parse().ok().and_then(|place: usize| values.get(place));
        filled += before;
        filled += if place == "node" { node } else { value.map_or("?", String::as_str) };
        rest = after;
    }
    filled + rest
}
