//! The kernel: a deterministic simulation of nodes, links and clients.
//!
//! It does not depend on any protocol or front end. In reading order: the description of a protocol
//! and its interface to the kernel; the actions on a run and its observable state; the core; the
//! run with its past.

pub mod info;
pub mod protocol;
pub mod roles;
pub mod verdict;

pub mod action;
pub mod command;
pub mod session;
mod setup;
pub mod status;
pub mod trace;

pub mod explain;

pub mod chunks;
pub mod digest;
pub mod rng;

mod causality;
mod client;
mod clients;
mod clock;
pub mod cluster;
pub mod core;
mod history;
mod intervene;
mod judge;
pub mod memory;
pub mod navigate;
mod network;
pub mod pair;
mod queue;
pub mod recovery;
pub mod run;
mod shell;
pub mod tally;
pub mod tree;
pub mod untimed;
mod world;

mod aliases;
pub use aliases::*;
