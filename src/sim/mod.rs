//! The kernel: a deterministic simulation of nodes, links and clients.
//!
//! It does not depend on any protocol or front end. The folders are in reading order, and each uses
//! only those above it. Other layers import their modules from here: `sim::protocol`, `sim::run`.

mod basics;
pub use basics::{chunks, digest, rng};

mod description;
pub use description::{action, command, info, roles, verdict};

mod machine;
pub use machine::{core, status, trace};

mod contract;
pub use contract::{declare, protocol, rules, session, testing};

mod clients;

mod engine;
pub use engine::{cluster, recovery, untimed};

mod analysis;
pub use analysis::{explain, navigate, tally};

mod timeline;
pub use timeline::{memory, pair, run, tree};

mod aliases;
pub use aliases::*;
