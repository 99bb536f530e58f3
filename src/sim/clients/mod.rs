//! Clients: nodes that send requests, retry them, and record the history of their calls.

pub(super) mod client;
pub(super) mod group;
pub(super) mod judge;
