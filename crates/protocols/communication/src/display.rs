//! What the views of the family's engines share.

use std::collections::VecDeque;

use interleave_blocks::deliveries::Tally;
use interleave_model::types::{MILLISECOND, Time};
use interleave_model::view::{Field, NodeView, Value};
use interleave_sim::declare::Unhashed;
use interleave_sim::info::{Importance, NoteInfo, RoleInfo};
use interleave_sim::truth::Truth;

/// How long a message that no node holds counts as on its way, before it counts as missing.
const TRANSIT: Time = 200 * MILLISECOND;

/// The note of a node that gets a command which is meant for another role.
pub const WRONG_NODE: NoteInfo = NoteInfo::new(
    "wrong_node",
    Importance::Step,
    "A node got a command that is meant for another role.",
    "`{0}` is for {1}",
    "{node} ignores “{0}”, which is a command for {1}.",
);

/// The messages that a node has just sent without keeping a copy. Only pictures read them.
#[derive(Clone, Debug, Default, Hash)]
pub struct InTransit(Unhashed<VecDeque<(Time, u64)>>);

impl InTransit {
    /// Adds a message that leaves at the true time `now`.
    pub fn push(&mut self, number: u64, now: Time) {
        while self.0.front().is_some_and(|(sent_at, _)| sent_at + TRANSIT <= now) {
            self.0.pop_front();
        }
        self.0.push_back((now, number));
    }

    /// The messages that are not overdue at the true time `now`.
    pub fn at(&self, now: Time) -> impl Iterator<Item = u64> {
        let recent = self.0.iter().filter(move |(sent_at, _)| now < sent_at + TRANSIT);
        recent.map(|(_, number)| *number)
    }
}

/// Returns true if more messages are missing than the network can still deliver. `tally` counts at a
/// time, which is slow, so a long run does that only after some of its events.
pub fn is_lost_for_good(truth: Truth<'_>, tally: impl FnOnce(Time) -> Tally) -> bool {
    let (names, events) = (truth.names(), truth.effort());
    let from = |from| names.servers().map(move |to| u64::from(truth.in_flight(from, to)));
    events.is_multiple_of(1 + events / 500)
        && tally(Time::MAX).lost > names.servers().flat_map(from).sum()
}

/// The word for messages that are neither delivered nor held. One that was sent without keeping a
/// copy may only be late, and no node can tell.
pub fn undelivered(is_copy_kept: bool) -> &'static str {
    if is_copy_kept { "lost" } else { "missing" }
}

/// Prepares a user's text for display. Whatever is shown has the ids of nodes replaced by their
/// names, so an invisible word joiner goes into each word that could be taken for an id.
pub fn verbatim(text: &str) -> String {
    let is_id = |word: &str| {
        let number = word.strip_prefix(['n', 'c']).unwrap_or_default();
        !number.is_empty() && number.bytes().all(|byte| byte.is_ascii_digit())
    };
    let is_gap = |letter: char| !letter.is_alphanumeric();
    let pieces = text.split_inclusive(is_gap).map(|piece| match piece.trim_end_matches(is_gap) {
        word if is_id(word) => format!("{}\u{2060}{}", &piece[..1], &piece[1..]),
        _ => piece.to_string(),
    });
    pieces.collect()
}

/// A field that a crash erases.
pub fn field(name: &'static str, value: impl Into<Value>) -> Field {
    Field { name, paper: name, value: value.into(), durable: false }
}

/// A field that survives a crash.
pub fn durable(name: &'static str, value: impl Into<Value>) -> Field {
    Field { durable: true, ..field(name, value) }
}

/// The view of a node that keeps its role for the whole run.
pub fn node_view(role: &RoleInfo, headline: String, fields: Vec<Field>) -> NodeView {
    NodeView {
        role: role.id,
        letter: role.id.chars().next().unwrap_or('?').to_ascii_uppercase(),
        tone: role.tone,
        generation: None,
        headline,
        fields,
        panels: Vec::new(),
        quorums: Vec::new(),
    }
}
