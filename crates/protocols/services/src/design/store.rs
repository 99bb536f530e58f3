//! The data of a database node: the version of each key, and the history that has led to it.

use std::rc::Rc;

use super::table::Table;

/// The data on stable storage.
#[derive(Clone, Debug, Hash)]
pub struct Store {
    /// The epoch of the primary that it follows, or its own.
    pub epoch: u64,
    /// The number of writes in its history.
    pub position: u64,
    /// The earlier epochs of that history, each with the position at which it ended.
    ended: Vec<(u64, u64)>,
    versions: Table<u64>,
}

/// Writes of one primary, each a key and its version, that follow the position `after`.
#[derive(Clone, Debug, Hash)]
pub struct Batch {
    pub epoch: u64,
    pub after: u64,
    pub writes: Rc<[(u32, u64)]>,
}

impl Batch {
    /// The position of its last write.
    pub fn end(&self) -> u64 {
        self.after + self.writes.len() as u64
    }
}

impl Store {
    /// An empty store.
    pub fn new(epoch: u64) -> Store {
        Store { epoch, position: 0, ended: Vec::new(), versions: Table::default() }
    }

    /// The version of a key; 0 if it was never written.
    pub fn version(&self, key: u32) -> u64 {
        self.versions.get(key.into())
    }

    /// The rows that another store needs to become this one: the writes after its place in this history,
    /// or all keys if those are fewer, or if it has left this history.
    pub fn rows_after(&self, (epoch, position): (u64, u64)) -> usize {
        let keys = self.versions.iter().filter(|version| *version > 0).count();
        if position > self.end_of(epoch) {
            return keys;
        }
        keys.min((self.position - position) as usize)
    }

    /// Appends a write. The newer version wins, so a late or repeated write does no harm.
    pub fn write(&mut self, key: u32, version: u64) {
        let stored = self.versions.get_mut(key.into());
        *stored = version.max(*stored);
        self.position += 1;
    }

    /// Continues the history under a new primary.
    pub fn begin(&mut self, epoch: u64) {
        self.ended.push((self.epoch, self.position));
        self.epoch = epoch;
    }

    /// The position up to which the writes of an epoch are part of this history.
    pub fn end_of(&self, epoch: u64) -> u64 {
        let all = self.ended.iter().copied().chain([(self.epoch, self.position)]);
        all.rev().find(|(it, _)| *it == epoch).map_or(0, |(_, end)| end)
    }
}
