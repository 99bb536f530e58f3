//! The history of a server, for pictures and properties. No handler reads it, so it is not part of
//! the state's hash.

use std::collections::BTreeMap;

use super::News;
use interleave_model::types::{NodeId, Time};

/// The history of a server.
#[derive(Clone, Debug, Default)]
pub(super) struct Journal {
    /// The messages that it has sent to its partners.
    pub sent: u64,
    /// The messages without news for this server.
    pub useless: u64,
    /// When it heard the latest news of each server.
    pub heard: BTreeMap<NodeId, Heard>,
}

/// How a server learned a piece of news.
#[derive(Clone, Copy, Debug)]
pub(super) struct Heard {
    pub news: News,
    pub from: NodeId,
    pub at: Time,
}

impl Journal {
    pub fn learned(&mut self, server: NodeId, news: News, from: NodeId, at: Time) {
        self.heard.insert(server, Heard { news, from, at });
    }
}
