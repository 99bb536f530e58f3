//! What a node with the user's code has done in one event, as someone who taps its wires would see it.

use interleave_model::types::{MessageName, NodeId};

/// One event of a node.
#[derive(Clone, Default)]
pub struct Deed {
    /// Counts the events of the node.
    pub number: u64,
    pub cause: Cause,
    /// True if it has changed its disk.
    pub wrote: bool,
    pub sent: Vec<Dispatch>,
}

#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub enum Cause {
    /// Also a start.
    #[default]
    Timer,
    Request,
    Message {
        from: NodeId,
        shape: Shape,
    },
}

/// A message on its way.
#[derive(Clone, Copy)]
pub struct Dispatch {
    pub name: MessageName,
    pub to: NodeId,
    pub shape: Shape,
}

/// Tells sorts of message apart, without their meaning.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Shape {
    /// A digest of the `type`.
    pub kind: u64,
    /// A digest of its flags, and of which lists are empty. So a refusal differs from a consent.
    pub form: u64,
}
