//! The user's own protocol: every node runs the JavaScript in the scenario's text, or a program.
//!
//! Nodes exchange Maelstrom's messages (`doc/protocol.md`, `workloads.md` and `services.md` in
//! github.com/jepsen-io/maelstrom). A *workload* says what clients ask and how their answers are judged,
//! and there is one protocol for each. They are not in the catalog, because they have no algorithm.
//!
//! As in Maelstrom, a client stays with one node and sends each request once. Unlike there, the ids of
//! JavaScript count from 1, and clients are on the network like everyone else.

mod body;
mod budget;
mod checks;
mod display;
mod engine;
mod node;
mod stores;
mod tables;
mod topology;
mod workloads;

use super::listing::{Listing, Location, location};
use super::{Entry, Family};
use crate::guest;
use crate::service::KeyValue;
use crate::service::workloads::{
    Broadcast, Counter, Echo, GrowSet, Kafka, ListAppend, PnCounter, RwRegister, UniqueIds,
};
use crate::sim::info::Params;
use crate::sim::rng::Rng;
use crate::types::{SECOND, Time};
pub use checks::{COST, COUNTED_CALLS};
use engine::Own;
pub use tables::{Available, Terms};
use workloads::Workload;
#[cfg(not(target_arch = "wasm32"))]
pub(crate) use {display::READY, tables::Timer, workloads::consistency_of};

/// How long a client waits for its answer, unless the scenario says otherwise.
pub const CLIENT_TIMEOUT: Time = SECOND;

macro_rules! listings {
    ($($name:ident: $workload:ty),*) => {
        &[$(Listing::of::<Own<$workload>>(
            Family::Communication,
            location!(own as $name, Entry {
                workload: Some(&const { WorkloadInfo::of::<$workload>() }),
                ..Entry::of::<Own<$workload>>()
            }),
        )),*]
    };
}

/// Every workload, the simplest first.
pub static LISTINGS: &[Listing] = listings!(
    echo: Echo,
    ids: UniqueIds,
    broadcast: Broadcast,
    set: GrowSet,
    counter: Counter,
    pn_counter: PnCounter,
    kv: KeyValue,
    kafka: Kafka,
    rw_register: RwRegister,
    list_append: ListAppend
);

/// A workload without its types.
pub struct WorkloadInfo {
    /// Maelstrom's name for it: `g-set`.
    pub name: &'static str,
    /// A scenario to start from. Its code works as long as nothing fails.
    pub example: &'static str,
    /// The body of each request, with that of its answer.
    pub bodies: &'static [[&'static str; 2]],
    /// The operation that shows what a node knows after so many random operations.
    pub probe: fn(&Params, u64) -> String,
    /// Returns true if an operation does no more than a probe.
    pub is_like_probe: fn(&Params, &str) -> bool,
    /// The words of a random operation, given its number in the run.
    pub operation: fn(&Params, u64, &mut Rng) -> String,
    /// What one client at each node sends in turn, when so many random operations have settled. It is
    /// empty if Maelstrom has no final phase.
    pub last_requests: fn(&Params, u64) -> Vec<String>,
    pub terms: fn(&Params) -> Terms,
    /// Says how to get the interpreter, if the program lacks it.
    pub availability: fn() -> Result<(), String>,
}

impl WorkloadInfo {
    const fn of<W: Workload>() -> WorkloadInfo {
        WorkloadInfo {
            name: W::NAME,
            example: W::EXAMPLE,
            bodies: W::BODIES,
            probe: |params, calls| W::print_op(&W::probe(params, calls)),
            is_like_probe: |params, op| {
                W::parse(&Vec::from_iter(op.split(' ')))
                    .is_ok_and(|op| W::is_like_probe(params, &op))
            },
            operation: |params, number, rng| W::print_op(&W::operation(params, number, rng)),
            last_requests: |params, calls| {
                W::last_requests(params, calls).iter().map(W::print_op).collect()
            },
            terms: W::terms,
            availability: guest::availability,
        }
    }
}
