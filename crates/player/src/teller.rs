//! Tells the events of a run as readers know it: with the names of its nodes, and with what went
//! wrong where a property is violated.

use super::describe;
use interleave_model::types::{NodeId, NodeNames};
use interleave_model::view::Cast;
use interleave_sim::action::Action;
use interleave_sim::explain;
use interleave_sim::info::Info;
use interleave_sim::session::Session;
use interleave_sim::trace::Event;
use interleave_sim::verdict::Verdict;

/// The words for one run.
#[derive(Clone, Debug)]
pub struct Teller {
    info: &'static Info,
    names: NodeNames,
    cast: Cast,
    /// The verdicts of the furthest position that is known to violate anything.
    verdicts: Vec<Verdict>,
}

impl Teller {
    /// Creates the teller of a run.
    pub fn new(run: &dyn Session) -> Teller {
        Teller { info: run.info(), names: run.names(), cast: run.cast(), verdicts: run.verdicts() }
    }

    /// Returns true if it can explain all violations of a run, and knows all its users' texts.
    pub(super) fn knows(&self, run: &dyn Session) -> bool {
        let verdicts = run.verdicts();
        let mut pairs = verdicts.iter().zip(&self.verdicts);
        pairs.all(|(new, old)| !new.broken() || new.finding == old.finding)
            && self.cast == run.cast()
    }

    /// The name of a node.
    pub fn name(&self, node: NodeId) -> String {
        self.cast.name(node).to_string()
    }

    /// Replaces the ids of nodes in a text of an engine by their names.
    pub fn retell(&self, text: &str) -> String {
        self.cast.retell(text)
    }

    /// Turns a clause of an engine into a sentence.
    pub fn reason(&self, clause: &str) -> String {
        self.retell(&explain::as_sentence(clause))
    }

    /// Says what an action does, without a full stop.
    pub fn action(&self, action: &Action) -> String {
        self.retell(&explain::action(action, self.names))
    }

    /// Describes an event in one line, without the content of its message.
    pub fn short(&self, event: &Event) -> String {
        self.retell(&describe::short(event, self.names))
    }

    /// Describes an event to learners, by the most important thing that happened in it.
    pub fn sentence(&self, event: &Event) -> String {
        let violation = explain::violation(event, &self.verdicts);
        self.retell(&violation.unwrap_or_else(|| describe::sentence(event, self.info, self.names)))
    }

    /// The details of an event: violations, notes, and the messages that were lost.
    pub fn details(&self, event: &Event) -> String {
        self.retell(&describe::details(event, self.info, self.names, &self.verdicts))
    }
}
