//! Clients: nodes that send requests, retry them, and record the history of their calls.
//!
//! They belong to the kernel because retries, redirections and timeouts are alike for all
//! protocols, and because their links must be breakable. Like servers, they can be paused, and
//! their clocks can drift.
//!
//! A protocol never sees a client's state, nor a client a server's. They share a request (client,
//! serial number, operation, token) and an answer (done, redirect, refused). A token is like a
//! cookie: it can say how recent the data are that the client has seen, or which versions its write
//! replaces.

pub(super) mod client;
pub(super) mod group;
pub(super) mod judge;
