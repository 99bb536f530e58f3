//! The state of one server.

use std::rc::Rc;

use super::log::{Log, Position};
use interleave_blocks::sessions::{Machine, Requests};
use interleave_model::types::{NodeId, Time};

/// The role of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub enum Role {
    /// Receives the writes.
    Primary,
    /// Copies the primary's log.
    Replica,
    /// Asks the others to make it the primary.
    Candidate,
}

/// The state of one server.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct State {
    /// The server itself.
    pub me: NodeId,
    /// Durable: the latest epoch that it knows. It rejects primaries of earlier ones.
    pub epoch: u64,
    /// The role. Durable, except that of a candidate.
    pub role: Role,
    /// Durable: the log.
    pub log: Log,
    /// Durable: how many entries of the log have been applied.
    pub applied: u64,
    /// Durable: the data.
    pub machine: Rc<Machine>,
    /// The primary of its epoch, if it knows it. The candidate of a pair names itself if an
    /// operator has promoted it.
    pub primary: Option<NodeId>,
    /// Candidates: the servers that agree, a bit for each.
    pub agreed: u64,
    /// Primaries: the state of each replica's log. The primary's own element is unused.
    pub peers: Vec<Peer>,
    /// Primaries: the writes that are not answered yet.
    pub requests: Requests,
    /// Reads that wait until this server's data are recent enough, at most one for each client.
    pub reads: Vec<Read>,
}

/// A primary's knowledge of a replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Peer {
    /// How many entries the replica has confirmed.
    pub confirmed: u64,
    /// How many entries were sent to it.
    pub sent: u64,
    /// The batch that is on its way while the replica is far behind.
    pub batch: Option<Batch>,
}

/// When a primary has sent a batch.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Batch {
    /// The length of its log.
    pub log: u64,
    /// When the next heartbeat is due, on its monotonic clock.
    pub heartbeat_at: Time,
}

/// A waiting read.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Read {
    /// The client.
    pub client: NodeId,
    /// The serial number of the request.
    pub number: u64,
    /// The key to read.
    pub key: Rc<str>,
    /// The version that the client has already seen.
    pub seen: Position,
}

impl State {
    /// Returns the state of a server that has never run. The first server is the primary of the
    /// first epoch.
    pub fn new(me: NodeId) -> State {
        State {
            me,
            epoch: 1,
            role: if me == NodeId(0) { Role::Primary } else { Role::Replica },
            log: Log::default(),
            applied: 0,
            machine: Rc::default(),
            primary: Some(NodeId(0)),
            agreed: 0,
            peers: Vec::new(),
            requests: Requests::default(),
            reads: Vec::new(),
        }
    }

    /// Returns true if this server is the primary.
    pub fn is_primary(&self) -> bool {
        self.role == Role::Primary
    }

    /// The version of the data.
    pub fn version(&self) -> Position {
        (self.log.epoch(self.applied).unwrap_or(0), self.applied)
    }
}
