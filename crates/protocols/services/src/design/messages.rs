//! The messages and timers.

use std::rc::Rc;

use super::directory::{Directory, Report};
use super::store::{Batch, Store};
use interleave_design::Access;

interleave_sim::messages! {
    #[derive(Clone, Debug, Hash)]
    #[doc(hidden)]
    pub enum Msg {
        /// Read or write this key for a request.
        Call { id: u64, ask: Ask },
        /// Done, with what was read and written.
        Answer { id: u64, receipts: Vec<Receipt> } as reply,
        /// The cache lacks the key. Fetch it, and fill it in under this lease.
        Miss { id: u64, lease: u64 } as reply,
        /// The call has failed.
        Error { id: u64, why: Failure } as reply,
        /// The value that the cache has missed, or the news that it could not be fetched.
        Fill { ask: Ask, lease: u64, value: Option<Vec<Receipt>> },
        /// Are you there?
        Probe,
        /// I am.
        Alive as reply,
        /// The primary's next writes.
        Replicate(Batch),
        /// The data of the primary, for a replica that cannot follow its writes. It is as large as the
        /// `rows` that the replica lacks.
        Snapshot { store: Rc<Store>, rows: usize },
        /// How far a replica has come.
        Replicated { epoch: u64, position: u64 } as reply,
        /// A node tells the control how it is.
        Report(Report),
        /// The control says which nodes are primaries, and which replicas are to run.
        Orders(Rc<Directory>),
        /// Have you got my writes up to this position? The round counts the snapshots sent to you.
        Compare { epoch: u64, position: u64, round: u64 },
        /// No, I am at this position, and cannot get there with the writes that I have.
        Behind { epoch: u64, position: u64, round: u64 } as reply,
    }
}

interleave_sim::timers! {
    pub enum Timer {
        /// A worker has done its own work on a request.
        Work = "work",
        /// An attempt has had no answer in time.
        Timeout = "timeout",
        /// The wait before a retry is over.
        Backoff = "backoff",
        /// The next health checks are due.
        Check = "check",
        /// A caller has not filled in the key that it has missed.
        Lease = "lease",
        /// Writes are due at the replicas.
        Ship = "ship",
        /// Time to see whether a replica needs a snapshot.
        Repair = "repair",
        /// A node's next report is due, or the control's next decision.
        Report = "report",
        /// A replica that autoscaling has started is ready.
        Startup = "startup",
    }
}

/// What a call asks.
#[derive(Clone, Copy, Debug, Hash)]
pub struct Ask {
    /// The number of the user's request. A write uses it as the version of its key.
    pub number: u64,
    pub key: u32,
    /// The index of the kind of request.
    pub request: u8,
    pub access: Access,
    /// 0 for an ordinary call. Otherwise it goes to a cache beside the callee of that number, where
    /// a read is a lookup and a write removes the key.
    pub beside: u8,
    /// The databases that the request has written before this call, a bit for each part.
    pub wrote: u64,
    /// False after a call with `mode=async`, whose writes the user's answer does not acknowledge.
    pub is_promised: bool,
    /// True if the user's request needs no further work after this call.
    pub is_last: bool,
}

/// What a request has read or written. A value is the list of the reads from which it was made.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Receipt {
    /// This version of the key was read from a database.
    Read { part: u8, version: u64 },
    /// Such a read has missed a write of its own request. No value keeps this receipt.
    Missed { part: u8, version: u64 },
    /// The key was written at this place in the history of a shard.
    Wrote { shard: u8, epoch: u64, position: u64 },
    /// A queue has taken a message, whose consumers will write to these parts, a bit for each.
    Queued { parts: u64 },
}

/// Why a call has failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Failure {
    Timeout,
    /// A call further down has timed out.
    Late,
    Full,
    RateLimit,
    /// The share `errors` of a service.
    Bug,
    Breaker,
    Bulkhead,
    /// The node is no primary, or has no data yet.
    WrongNode,
    NoCallee,
    /// The request for whose fetch a cache let this one wait has failed.
    Fetch,
}

impl Failure {
    /// The cause in a few words.
    pub fn words(self) -> &'static str {
        match self {
            Failure::Timeout | Failure::Late => "timed out",
            Failure::Full => "queue full",
            Failure::RateLimit => "rate limit",
            Failure::Bug => "failed",
            Failure::Breaker => "breaker open",
            Failure::Bulkhead => "bulkhead full",
            Failure::WrongNode => "wrong node",
            Failure::NoCallee => "no node to call",
            Failure::Fetch => "fetch failed",
        }
    }
}

/// How a call or a job ends.
pub type Outcome = Result<Vec<Receipt>, Failure>;
