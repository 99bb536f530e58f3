//! What an engine reports about the one request that a run follows.
//!
//! Runs are deterministic, so nothing is recorded in advance: to show a request, a copy of the run goes
//! back to before its arrival and plays on with a journal. The journal is no part of a state or a digest.

use crate::description::load::Fate;
use interleave_model::types::{NodeId, Time};
use interleave_model::view::Tone;

/// What a request is doing at a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Wait {
    /// Its call or its reply is on a link.
    Network,
    /// It waits for a worker, a connection, or a node that is paused.
    Queue,
    /// The node works on it.
    Work,
    /// It waits for a call that the node has made.
    Call,
    /// It waits before a retry.
    Backoff,
    /// A write waits until replicas have it.
    Replicas,
    /// It waits for the value that another request fetches.
    Fetch,
    /// Its message lies in a broker.
    Stored,
    /// It was lost, and its caller does not know that yet.
    Silence,
}

/// Names a row of a trace.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[doc(hidden)]
pub enum Visit {
    /// The request at its user.
    User,
    /// An attempt of a call or the backoff before it, by its caller and a number of that node.
    Call(NodeId, u64),
    /// A message that a broker keeps through crashes, by a number of that node.
    Kept(u64),
}

/// A report of an engine. The kernel itself sees what becomes of messages, and which nodes crash.
#[derive(Clone, Debug)]
#[doc(hidden)]
pub enum Waypoint {
    /// The users begin the request. The words say what it asks.
    Begin(String),
    /// The node has just sent an attempt of a call.
    Call { visit: Visit, parent: Visit, is_awaited: bool, purpose: String },
    /// The node begins a wait that needs a row of its own.
    Open { visit: Visit, parent: Visit, is_awaited: bool, wait: Wait, purpose: String },
    /// That wait is over.
    Close(Visit),
    /// From now on, the request does this at the node.
    Waits(Visit, Wait),
    /// Something has happened that readers should know: a hit, a refusal.
    Remark(Visit, Tone, String),
    /// The node has just sent its reply.
    Reply(Visit),
    /// The caller stops waiting for the reply.
    TimeOut(Visit),
    /// The node starts, and keeps no message of the request.
    Forgotten,
}

/// A waypoint with its circumstances.
#[derive(Clone, Debug)]
pub(crate) struct Entry {
    pub node: NodeId,
    /// The number of the node's latest message.
    pub sent: u32,
    pub waypoint: Waypoint,
}

/// The reports about one request, in their order.
#[derive(Clone, Debug)]
pub(crate) struct Journal {
    pub request: u64,
    pub entries: Vec<Entry>,
    /// When and how the request has ended for its user.
    pub end: Option<(Time, Fate)>,
}
