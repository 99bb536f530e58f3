//! Nodes that serve calls and make calls: what `overload` and `microservices` share.
//!
//! A call that arrives becomes a *job*. It waits for a worker, takes its service time, and then
//! makes the calls of its [`Service`], stage by stage. It keeps the worker until it replies, as a
//! server with a thread for each request does. A user's request is a job that needs no worker.
//!
//! Each call consists of *attempts*: the first one, retries, and a hedge. The node's [`Policy`]
//! says which cures apply to them. If the call's stage has several replicas, each attempt goes to another
//! one than the attempt before it, and to none behind an open breaker while there is a choice.

mod caller;
mod config;
mod job;
mod node;
pub mod notes;
mod pace;
mod travel;
pub mod view;

pub use config::{Flaws, Policy, Service, Stage, Target};
pub use job::{AttemptId, Deed, Failure};
pub use node::Node;

use interleave_model::types::Time;
use interleave_sim::declare::Unhashed;
use interleave_sim::protocol::Protocol;

/// A protocol that consists of such nodes.
pub trait Rpc: Protocol<Msg = Msg> {}

impl<P: Protocol<Msg = Msg>> Rpc for P {}

interleave_sim::messages! {
    /// The messages between callers and servers.
    #[derive(Clone, Debug, Hash)]
    pub enum Msg {
        /// An attempt of a call. With deadlines, it says how long the caller will wait.
        Call {
            attempt: AttemptId,
            /// A length of time, as in gRPC, so that clocks need not agree.
            timeout: Time,
            /// How long the caller expects the call and its answer to travel.
            travel: Time,
            /// How much longer they may take.
            margin: Time,
            /// The caller's clock.
            sent_at: Time,
            /// How long the user's attempt has been inside of nodes. Only properties read it.
            age: Time,
            /// The servers that wait for this call, with a bit for each. They reveal a loop, as the
            /// header `CDN-Loop` does (RFC 8586).
            path: u32,
            /// True if the user's request needs no further work after this call. Only metrics read it.
            is_last: Unhashed<bool>,
        },
        /// The result of a call.
        Answer {
            attempt: AttemptId,
            /// `sent_at` plus the time at the server. What the caller's clock shows beyond it is travel.
            echo: Time,
        } as reply,
        /// The server has refused the call, or one of its own calls has failed.
        Error { attempt: AttemptId, failure: Failure, echo: Time } as reply,
    }
}

interleave_sim::timers! {
    pub enum Timer {
        /// A worker has done its own part of a job.
        Work = "work",
        /// The caller stops waiting for an attempt.
        Timeout = "timeout",
        /// A further attempt is due: a retry after its backoff, or a hedge.
        Again = "again",
    }
}
