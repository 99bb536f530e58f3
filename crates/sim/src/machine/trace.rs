//! The trace: one [`Event`] for each step, with its cause and its logical times.

use super::network::LossReason;
use super::status::ClusterStatus;
use crate::description::action::Action;
pub use crate::description::info::Note;
use interleave_model::types::{MessageName, NodeId, Time};

/// One event.
#[derive(Clone, Debug, PartialEq)]
pub struct Event {
    /// Its number, from 1.
    pub step: u64,
    /// Its time.
    pub at: Time,
    /// The node; `None` for an action on the whole network.
    pub node: Option<NodeId>,
    /// What happened.
    pub kind: EventKind,
    /// The event that caused it: the sending of the received message, or the setting of the timer
    /// that fired.
    pub cause: Option<u64>,
    /// Lamport time at the node after the event: `max(local, received) + 1`. An event that
    /// receives and sends is one event, and what it sends carries this time.
    pub lamport: u64,
    /// Vector time at the node after the event, one entry for each node; the node's own entry
    /// grows by one with each of its events.
    pub vector: Box<[u32]>,
    /// The messages that it sent.
    pub sent: Vec<Sent>,
    /// The notes that the protocol reported.
    pub notes: Vec<Note>,
    /// The state of all nodes after the event, if it is an action.
    pub status: Option<Box<ClusterStatus>>,
    /// The timestamps of the protocol's own clocks.
    pub stamps: Vec<Stamp>,
    /// The properties that it violated, by their index in `Info::properties`.
    pub broke: Vec<u32>,
    /// The `sometimes` properties that it reached first.
    pub reached: Vec<u32>,
}

/// The id of the kernel's note that says why a node that is not down has missed a message.
pub(crate) const LOST: &str = "lost";

impl Event {
    /// Why the message of an [`EventKind::Missed`] was lost, unless the node is down.
    #[doc(hidden)]
    pub fn loss(&self) -> Option<&str> {
        self.notes.iter().find(|note| note.id == LOST).map(|note| note.text.as_str())
    }
}

/// What happened in an event.
#[derive(Clone, Debug, PartialEq)]
pub enum EventKind {
    /// A message arrived.
    Receive {
        /// The message's name.
        message: MessageName,
        /// Its kind.
        kind: &'static str,
        /// Its contents, in one line.
        summary: String,
    },
    /// A message arrived at a crashed node, a full queue or the end of a cut link, and is lost.
    Missed {
        /// The message's name.
        message: MessageName,
        /// Its kind.
        kind: &'static str,
    },
    /// A timer fired.
    Timer(&'static str),
    /// A pause ended.
    Wake,
    /// A user or the scenario took an action.
    Action {
        /// The action.
        action: Action,
        /// Why it had no effect, if it had none: the message had already arrived, for example.
        no_effect: Option<String>,
    },
}

/// A message that an event sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sent {
    /// Its name.
    pub message: MessageName,
    /// The receiver.
    pub to: NodeId,
    /// Its kind.
    pub kind: &'static str,
    /// When it will arrive; `None` in a manual run.
    pub due_at: Option<Time>,
    /// Why it is lost, if the network lost it at once.
    pub lost: Option<LossReason>,
}

/// The `clock` of a [`Stamp`] that puts its event on a cut. Its value is the number of the cut.
pub const CUT: &str = "cut";

/// A timestamp of one of the protocol's clocks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stamp {
    /// One of `Info::clocks`.
    pub clock: &'static str,
    /// Its value.
    pub value: Box<[u64]>,
}
