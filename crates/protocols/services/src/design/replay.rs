//! The writes that a replica has received and not applied.
//!
//! It applies them one at a time and in order, as a standby of PostgreSQL does. That takes one of its
//! connections, ahead of the queries that wait.

use std::collections::{BTreeMap, VecDeque};

use super::store::{Batch, Store};
use interleave_model::types::NodeId;

/// Stands for this work among the ids of jobs, which begin at 1.
pub const REPLAY: u64 = 0;
/// The most batches that a replica keeps while it waits for an earlier one. A snapshot replaces them.
const EARLY_MAX: usize = 1_000;

/// The batches of one epoch. They are in memory.
#[derive(Clone, Debug, Default, Hash)]
pub struct Replay {
    /// Those that follow the store without a gap, each with its sender.
    ready: VecDeque<(NodeId, Batch)>,
    /// Those that have overtaken others, by the position that they follow.
    early: BTreeMap<u64, Batch>,
}

impl Replay {
    /// The position that a store reaches with the writes that are here.
    pub fn end(&self, store: &Store) -> u64 {
        self.ready.back().map_or(store.position, |(_, batch)| batch.end())
    }

    pub fn is_empty(&self) -> bool {
        self.ready.is_empty()
    }

    pub fn add(&mut self, from: NodeId, batch: Batch, store: &Store) {
        if self.early.len() < EARLY_MAX || batch.after <= self.end(store) {
            self.early.insert(batch.after, batch);
        }
        self.follow(from, store);
    }

    /// Drops the batches that a store has, and lines up the early ones that fit now.
    pub fn follow(&mut self, from: NodeId, store: &Store) {
        while self.ready.pop_front_if(|(_, batch)| batch.end() <= store.position).is_some() {}
        let mut end = self.end(store);
        while let Some(first) = self.early.first_entry().filter(|it| *it.key() <= end) {
            let batch = first.remove();
            if batch.end() > end {
                end = batch.end();
                self.ready.push_back((from, batch));
            }
        }
    }

    /// Applies the next write. Returns the sender of its batch if it was the last one of that.
    pub fn apply(&mut self, store: &mut Store) -> Option<NodeId> {
        let (_, batch) = self.ready.front()?;
        let (key, version) = batch.writes[(store.position - batch.after) as usize];
        store.write(key, version);
        Some(self.ready.pop_front_if(|(_, batch)| batch.end() == store.position)?.0)
    }
}
