//! The user's own protocol: every node runs the JavaScript in the scenario's text, or a program.
//!
//! Nodes exchange Maelstrom's messages (`doc/protocol.md`, `workloads.md` and `services.md` in
//! github.com/jepsen-io/maelstrom). A *workload* says what clients ask and how their answers are judged,
//! and there is one protocol for each. They are not in the catalog, because they have no algorithm.
//!
//! As in Maelstrom, a client stays with one node and sends each request once. Unlike there, the ids of
//! JavaScript count from 1, and clients are on the network like everyone else.
//!
//! ```text
//! kernel ──event──▶ user_code ──JSON──▶ sandbox: QuickJS as metered WebAssembly
//!    ▲                  │ checks the effects, and keeps the disk
//!    └─────effects──────┘
//! ```
//!
//! The code is one entry of `Setup::given`. The state of a node is the list of its inputs, so
//! keyframes and branches copy only a pointer. One event can cost as much as thousands of ordinary
//! events, so code that limits its work counts `Truth::effort`.
//!
//! The checkers of the workloads judge each answer as it arrives, and share their state between
//! keyframes. `interleave history` replays recorded files to the same checkers, except those of
//! stores and transactions. At the end of a test or a fuzzed run, transactions also go to the
//! checker of whole histories.
//!
//! - The checkers of the workloads see only the clients' calls.
//! - The engine trusts nothing that leaves the sandbox.
//! - Reading a scenario runs none of its code, and inspecting a node does not change the node.
//! - A change of the interpreter, the prelude or a limit can change runs, and needs a new
//!   `revision`.

mod body;
mod budget;
mod checks;
mod display;
mod engine;
mod exact;
mod invariants;
mod lapses;
mod node;
#[cfg(not(target_arch = "wasm32"))]
mod readings;
mod situation;
mod stores;
mod tables;
mod topology;
mod workloads;

pub use checks::{COST, COUNTED_CALLS, UNSEEN};
use engine::UserCode;
use interleave_entry::{Family, Listing, WorkloadInfo, location};
use interleave_model::spec::KeyValue;
use interleave_model::spec::workloads::{
    Broadcast, Counter, Echo, GrowSet, Kafka, ListAppend, PnCounter, RwRegister, UniqueIds,
};
use interleave_sandbox as sandbox;
use workloads::Workload;
#[cfg(not(target_arch = "wasm32"))]
pub use {
    body::is_miss,
    checks::STABLE_LATENCY,
    readings::{lapses_of, last_lines_of, stable_latencies_of},
};
#[cfg(not(target_arch = "wasm32"))]
pub use {
    display::READY,
    tables::Timer,
    workloads::elle::{ElleChoice, ElleModel},
};

#[doc(hidden)]
pub use {
    budget::{Limits, MESSAGES_PER_PEER, TIMERS},
    display::LAST_LINES,
    engine::{FIRST_TOPOLOGY_WAIT, SETUP_WAIT},
    invariants::INVARIANTS_MAX,
    node::DISK_BYTES,
    workloads::TEXT_MAX,
};

macro_rules! listings {
    ($($name:ident: $workload:ty),*) => {
        &[$(Listing::of::<UserCode<$workload>>(
            Family::Communication,
            location!(
                user_code as $name,
                interleave_entry::Entry::of::<UserCode<$workload>>()
                    .with_workload(&const { info_of::<$workload>() })
            ),
        )),*]
    };
}

/// Every workload, the simplest first.
#[doc(hidden)]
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

const fn info_of<W: Workload>() -> WorkloadInfo {
    WorkloadInfo {
        name: W::NAME,
        example: W::EXAMPLE,
        bodies: W::BODIES,
        refused: W::REFUSED,
        services_role: tables::STORE,
        has_transactions: W::CALLS_ARE_TRANSACTIONS,
        probe: |params, calls| W::print_op(&W::probe(params, calls)),
        is_like_probe: |params, op| {
            W::parse(&Vec::from_iter(op.split(' '))).is_ok_and(|op| W::is_like_probe(params, &op))
        },
        operation: |params, number, rng| W::print_op(&W::operation(params, number, rng)),
        aimed: |params, number, aim, rng| W::print_op(&W::aimed(params, number, aim, rng)),
        last_requests: |params, calls| {
            W::last_requests(params, calls).iter().map(W::print_op).collect()
        },
        terms: W::terms,
        deed: |run, node| Some(&run.states::<UserCode<W>>()?[node.index()].deed),
        availability: sandbox::availability,
    }
}
