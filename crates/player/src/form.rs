//! A form for exact values: its subject, its fields and their values.

use std::rc::Rc;

use interleave_model::types::{MessageName, NodeId};
use interleave_scenario::revise::HeadPlace;
use interleave_sim::action::Direction;

/// A change of a form.
#[derive(Clone, Debug)]
pub enum FormCommand {
    /// Open a form.
    Open(Subject),
    /// Set the value of a field.
    Fill(usize, Rc<str>),
    /// Choose another random seed.
    Reseed(usize),
    /// Check the fields again, after a protocol has been loaded.
    Validate,
    /// Close the form, and discard its changes. Any other way of closing it keeps them.
    Cancel,
    /// Execute the form.
    Submit,
}

/// The subject of a form.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subject {
    /// A node pauses for a given time.
    Pause(NodeId),
    /// Set a node's clock or its drift.
    Clock(NodeId),
    /// A client's operation, by its index in the service's list.
    Request(NodeId, usize),
    /// A command to a server, by its index in the protocol's list.
    Command(NodeId, usize),
    /// The conditions on a link, one way or both.
    Link(NodeId, NodeId, Direction),
    /// The conditions on every link.
    Network,
    /// A change of the load, perhaps as a ramp or a spike.
    Load,
    /// Delay a message.
    Delay(MessageName),
    /// A partition of the network.
    Sides,
    /// The head of the scenario: protocol, parameters and settings.
    Run,
}

/// An open form.
#[derive(Clone, Debug, PartialEq)]
pub struct FormState {
    /// Its heading.
    pub title: String,
    /// Its purpose, in a sentence.
    pub doc: &'static str,
    /// The fields.
    pub fields: Vec<FormField>,
    /// Errors that belong to no single field.
    pub errors: Vec<String>,
    /// The words before the fields; empty for the head of the text.
    pub(super) words: String,
    pub(super) subject: Subject,
}

/// A field.
#[derive(Clone, Debug, PartialEq)]
pub struct FormField {
    /// The heading under which it stands.
    pub group: &'static str,
    /// Its name.
    pub label: String,
    /// Its meaning, and the allowed values.
    pub doc: String,
    /// The kind of input.
    pub kind: Kind,
    /// The current value.
    pub value: Rc<str>,
    /// The error in that value.
    pub error: Option<String>,
    pub(super) was: Rc<str>,
    /// The beginning of its line in the text; empty if the form is a single line.
    pub line: Rc<str>,
    pub(super) name: &'static str,
}

/// The kind of input.
#[derive(Clone, Debug, PartialEq)]
pub enum Kind {
    /// A text, with suggestions.
    Text(&'static [&'static str]),
    /// A number, or a random one.
    Seed,
    /// One of these words.
    Choice(Vec<&'static str>),
    /// On or off.
    Check,
}

impl FormState {
    /// The name under which the unsent value of a field is kept.
    pub(super) fn unsent_name(&self, field: &FormField) -> String {
        format!("form {}/{}/{}", self.words, field.line, field.label)
    }
}

impl FormField {
    pub(super) fn changed(&self) -> bool {
        self.value != self.was
    }

    pub(super) fn place(&self) -> HeadPlace<'_> {
        HeadPlace { line: &self.line, name: self.name }
    }
}
