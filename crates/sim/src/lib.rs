//! The kernel: a deterministic simulation of nodes, links and clients.
//!
//! It does not depend on any protocol or front end. The folders are in reading order, and each uses
//! only those above it. Other layers import their modules from here: `sim::protocol`, `sim::run`.
//!
//! The *core* knows time, the queue, messages in flight without their contents, timers and links.
//! The *world* adds logical clocks, verdicts and the digest. The *shell* is the only part that
//! knows a protocol's types. A *cluster* is a world with a shell, and a *run* is a cluster with its
//! past. So everything but the shell is compiled once, and a protocol adds little more than its own
//! code.
//!
//! - The kernel is deterministic. Time is integer microseconds. Nothing that is hashed, seeded or
//!   compared has the width of a pointer. There is no `HashMap`, thread, host clock or entropy, and
//!   floats serve only random distributions, through `libm`. `clippy.toml` rejects
//!   the rest.
//! - A release is compiled in several units without link-time optimization. So the functions on the
//!   way of every event are `#[inline]`.
//! - Observation does not change a run. With trace and properties on or off, it goes through the
//!   same states and has the same digest. `Cx::report` takes a closure, so that its text is
//!   computed only if a trace is kept.
//! - Every node and link has its own random stream. So two branches differ only in what their
//!   actions have affected.
//! - Handlers see only their node's clock. The `Truth`, with the true time, all clocks and the
//!   meter, is for pictures and properties.
//! - A message waits where it really would: at its sender, on the link or at its receiver. An
//!   action affects only the messages in its place.
//! - Load costs nothing until it is used. A run without such actions has no meter and no queues,
//!   and they are no part of its digest.
//! - A property never reads as holding if its check is off, or if a lost disk may have erased its
//!   evidence.

mod basics;
#[doc(hidden)]
pub use basics::quantity;
pub use basics::{chunks, digest, rng};

mod description;
pub use description::{
    action, command, doubt, full_verdict, info, keys, load, region, roles, statement, verdict,
};

mod machine;
#[doc(hidden)]
pub use description::curve::Curve;
pub use description::demand::Demand;
pub use description::exceptions::Exceptions;
pub use description::given_states::GivenStates;
#[doc(hidden)]
pub use description::idle_action::IdleAction;
pub use description::need::Need;
pub use description::outlook::{Outlook, Prospect};
pub use description::question::{QuestionInfo, Solution};
pub use machine::gauge::Jobs;
pub use machine::gauge::Usage;
pub use machine::reach::Reach;
pub use machine::{core, meter, status, trace, truth};
#[doc(hidden)]
pub use machine::{kinds, stream};

mod contract;
#[doc(hidden)]
pub use contract::linked::{HistoryChecker, RecoveryChecker};
pub use contract::{declare, protocol, rules, session, testing};

mod clients;

mod engine;
pub use engine::{cluster, recovery, untimed};

mod analysis;
pub use analysis::{explain, load_panels, navigate, request, tally};

mod timeline;
pub use timeline::{memory, pair, run, tree};

mod compat;
pub use compat::*;
