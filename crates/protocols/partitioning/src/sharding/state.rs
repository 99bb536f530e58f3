//! The states of the router, the directory and the shards.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::rc::Rc;

use super::map::{Map, Place, Span, Spans};
use super::messages::{Batch, Move, Receipt, Row, Ticket};
use super::table::Table;
use interleave_blocks::pacing::{Budget, RoundTrips, Sent, Timeouts};
use interleave_model::spec::{Listing, Query, RecordsOp};
use interleave_model::types::{NodeId, Time};
use interleave_sim::declare::Unhashed;

/// One server.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub enum State {
    Router(Router),
    Directory(Directory),
    Shard(Box<Shard>),
}

/// The server that clients ask. A crash erases all of it.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Router {
    /// Its copy of the map, which may be stale.
    pub map: Option<Map>,
    /// The request of each client that has no answer yet.
    pub pending: BTreeMap<NodeId, Pending>,
    /// The latest query that it answered, for the properties.
    pub answered: Option<(Ticket, Query, Listing)>,
    pub budget: Budget,
    /// How long the requests for a key take, and how long the queries.
    pub round_trips: [RoundTrips; 2],
    pub costs: Unhashed<Costs>,
}

/// A request that the router works on.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Pending {
    pub number: u64,
    pub op: RecordsOp,
    /// True if it waits for a newer map.
    pub needs_map: bool,
    /// The places that a query has not read yet.
    pub unread: Spans,
    /// What it has found so far.
    pub found: Vec<(Rc<str>, Rc<str>)>,
    pub timeouts: Timeouts,
    pub sent: Sent,
    pub cost: Unhashed<Cost>,
}

/// What a request has cost so far.
#[derive(Clone, Copy, Debug, Default)]
#[doc(hidden)]
pub struct Cost {
    pub began_at: Time,
    /// The messages that the router has sent and received for it, without the client's.
    pub messages: u64,
    /// A bit for each shard that was asked.
    pub shards: u64,
}

/// What the answered requests have cost.
#[derive(Clone, Copy, Debug, Default)]
#[doc(hidden)]
pub struct Costs {
    pub writes: Total,
    pub queries: Total,
    /// The number of shards that the latest request needed.
    pub last_shards: u32,
    /// True if a write was answered after the latest query.
    pub wrote_last: bool,
}

/// The sums over requests of one kind.
#[derive(Clone, Copy, Debug, Default)]
#[doc(hidden)]
pub struct Total {
    pub count: u64,
    pub messages: u64,
    pub time: Time,
}

/// The server that keeps the map. All of it is on stable storage.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Directory {
    pub map: Map,
    /// The bucket of each key, if the directory assigns keys one by one.
    pub buckets: Table<Rc<str>, u32>,
    /// The number of moves that have begun.
    pub moves: u64,
    pub running: Option<Move>,
}

/// A server that stores rows. All but the progress of a copy is on stable storage.
#[derive(Clone, Debug, Default, Hash)]
#[doc(hidden)]
pub struct Shard {
    /// The places that it serves. This decides, whatever any map says.
    pub owned: Spans,
    /// Its rows, and copies of those that are moving in or out.
    pub rows: Table<Place, Row>,
    /// The move of which it is the source.
    pub outgoing: Option<Outgoing>,
    /// The move whose rows are arriving.
    pub incoming: Option<Move>,
    /// The latest move in which it has done its part.
    pub finished: u64,
    /// Its part of the global index: for a value and a key, the row's version and whether it has
    /// the value.
    pub index: Table<(Rc<str>, Rc<str>), (u64, bool)>,
    /// The rows with changes that the global index has not confirmed.
    pub lagging: BTreeSet<Place>,
    /// The versions that were written while the timer was already running. Its next timeout spares them.
    pub fresh: BTreeSet<(Place, u64)>,
    /// Its latest operation on a key, for the properties.
    pub performed: Option<Performed>,
    /// The number of operations and searches that it has performed.
    pub served: u64,
    /// The messages that it has sent for the global index.
    pub index_messages: Unhashed<u64>,
}

/// The source's side of a move.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Outgoing {
    pub job: Move,
    pub phase: Phase,
    /// The rows that this phase has still to send.
    pub queue: VecDeque<Place>,
    /// The rows that were written since the phase began.
    pub changed: BTreeSet<Place>,
    /// The rows that the target has not confirmed.
    pub in_flight: Batch,
}

/// The steps of a move.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub enum Phase {
    Copy,
    CatchUp,
    HandOver,
}

/// An operation with the value of its key before and after it.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Performed {
    /// The value of [`Shard::served`] with it.
    pub serial: u64,
    pub place: Place,
    pub before: Option<Rc<str>>,
    pub after: Option<Rc<str>>,
}

impl State {
    pub fn router(&self) -> Option<&Router> {
        if let State::Router(router) = self { Some(router) } else { None }
    }

    pub fn directory(&self) -> Option<&Directory> {
        if let State::Directory(directory) = self { Some(directory) } else { None }
    }

    pub fn shard(&self) -> Option<&Shard> {
        if let State::Shard(shard) = self { Some(shard) } else { None }
    }
}

/// The shards among all servers.
pub fn shards(states: &[Rc<State>]) -> impl Iterator<Item = (NodeId, &Shard)> {
    (0..).map(NodeId).zip(states).filter_map(|(node, state)| Some((node, state.shard()?)))
}

impl Shard {
    pub fn rows_in<'a>(&'a self, span: &'a Span) -> impl Iterator<Item = &'a (Place, Row)> {
        self.rows.starting_at(&span.from).take_while(|(place, _)| *place < span.to)
    }

    /// The keys that it serves, with their values.
    pub fn values(&self) -> impl Iterator<Item = (&Place, &Rc<str>)> {
        let rows = self.owned.iter().flat_map(|span| self.rows_in(span));
        rows.filter_map(|(place, row)| Some((place, row.value.as_ref()?)))
    }

    pub fn value(&self, place: &Place) -> Option<&Rc<str>> {
        self.rows.get(place)?.value.as_ref()
    }

    /// The move in which it has given up a span, and waits for the new owner to confirm.
    pub fn handing_over(&self) -> Option<&Move> {
        self.outgoing.as_ref().filter(|it| it.phase == Phase::HandOver).map(|it| &it.job)
    }

    /// The pairs of value and key in its part of the global index.
    pub fn indexed(&self) -> impl Iterator<Item = &(Rc<str>, Rc<str>)> {
        self.index.iter().filter(|(_, (_, present))| *present).map(|(pair, _)| pair)
    }
}

/// Names the rows of a batch.
pub fn receipt(rows: &Batch) -> Receipt {
    rows.iter().map(|(place, row)| (place.clone(), row.version)).collect()
}
