//! The messages and timers, and the rows that they carry.

use std::rc::Rc;

use super::map::{Map, Place, Span, Spans};
use interleave_blocks::sessions::Sessions;
use interleave_model::spec::{KeyValueOp, KeyValueOut, Query};
use interleave_model::types::NodeId;

/// A client's request, by its serial number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Ticket {
    pub client: NodeId,
    pub number: u64,
}

/// Everything that belongs to a key, and moves with it.
#[derive(Clone, Debug, Default, Hash)]
#[doc(hidden)]
pub struct Row {
    /// The number of writes so far.
    pub version: u64,
    /// `None` if the key was deleted or never set.
    pub value: Option<Rc<str>>,
    /// The latest write of each client, so that a retry at the next owner has no second effect.
    pub sessions: Sessions<KeyValueOut>,
    /// The changes that the global index has not confirmed, at most one for each value.
    pub unindexed: Vec<Change>,
}

/// A change of the global index: a key has gained or lost a value.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Change {
    pub value: Rc<str>,
    /// The version of the row that made the change.
    pub version: u64,
    pub present: bool,
}

/// The transfer of a span from one shard to another.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Move {
    /// Moves happen one after the other, and are numbered from 1.
    pub number: u64,
    pub span: Span,
    pub from: NodeId,
    pub to: NodeId,
}

/// Rows on their way to another shard.
pub type Batch = Rc<[(Place, Row)]>;
/// The rows of a batch, each by its place and version.
pub type Receipt = Vec<(Place, u64)>;

interleave_sim::messages! {
    /// The messages between servers.
    #[derive(Clone, Debug, Hash)]
    #[doc(hidden)]
    pub enum Msg {
        /// Perform this operation, if you own its key.
        Execute { ticket: Ticket, place: Place, op: KeyValueOp },
        /// The result of the operation.
        Executed { ticket: Ticket, out: KeyValueOut } as reply,
        /// The client has gone on to a later request, so this one must have no effect.
        Obsolete { ticket: Ticket } as reply,
        /// Send the rows of these ranges that match the query.
        Search { ticket: Ticket, query: Query, spans: Spans },
        /// The matching rows.
        Matches { ticket: Ticket, spans: Spans, rows: Vec<(Place, Rc<str>)> } as reply,
        /// I do not own these keys.
        WrongShard { ticket: Ticket } as reply,
        /// Send the current map.
        GetMap,
        /// The current map.
        CurrentMap { map: Map } as reply,
        /// Which shard has this key?
        Locate { ticket: Ticket, key: Rc<str> },
        /// The shard of the key.
        Location { ticket: Ticket, place: Place, shard: NodeId } as reply,
        /// Move this range to another shard.
        Migrate { job: Move },
        /// The range has its new owner.
        Migrated { number: u64 } as reply,
        /// Store these rows, but do not serve them yet.
        Copy { job: Move, rows: Batch },
        /// The rows are stored.
        Copied { number: u64, receipt: Receipt } as reply,
        /// I no longer serve the range. Here are its last changes, and it is yours.
        HandOver { job: Move, rows: Batch },
        /// I own the range.
        TookOver { number: u64 } as reply,
        /// A key has gained or lost a value that you index.
        Index { place: Place, change: Change },
        /// The index has the change.
        Indexed { place: Place, change: Change } as reply,
    }
}

interleave_sim::timers! {
    pub enum Timer {
        /// The router repeats what it has sent for a client's request.
        Request = "request",
        /// The directory or the old owner repeats its last message of a move.
        Move = "move",
        /// A shard repeats the changes that the global index has not confirmed.
        Index = "index",
    }
}
