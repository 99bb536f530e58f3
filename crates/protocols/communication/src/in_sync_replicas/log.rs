//! A log whose records carry leader epochs, and the search for the place where two logs differ.

use super::super::log_producer::{Record, Stamp};
use interleave_blocks::deliveries::Numbers;
use interleave_sim::chunks::Chunks;
use interleave_sim::rng::mix;

/// A record in a log.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Entry {
    pub record: Record,
    pub stamp: Stamp,
    /// The epoch of the leader that appended it.
    pub epoch: u64,
}

/// The end of a log, or of its first epochs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct End {
    /// The number of records.
    pub offset: u64,
    /// The epoch of the last of them. With `None`, only the offset is compared.
    pub epoch: Option<u64>,
}

/// The log of a broker, or what the consumer has read.
#[derive(Clone, Debug, Default, Hash)]
#[doc(hidden)]
pub struct Log {
    entries: Chunks<Entry>,
    /// For the properties: a digest of each prefix, and the numbers of all records.
    digests: Chunks<u64>,
    numbers: Numbers,
}

impl Log {
    pub fn len(&self) -> u64 {
        self.entries.len()
    }

    pub fn entries(&self) -> &Chunks<Entry> {
        &self.entries
    }

    pub fn numbers(&self) -> &Numbers {
        &self.numbers
    }

    pub fn last_stamp(&self) -> Option<Stamp> {
        self.entries.last().map(|entry| entry.stamp)
    }

    pub fn push(&mut self, entry: Entry) {
        let before = self.digests.last().copied().unwrap_or(0);
        self.digests.push(mix(mix(before ^ entry.record.number) ^ entry.epoch));
        self.numbers.insert(entry.record.number);
        self.entries.push(entry);
    }

    /// Keeps the first `len` records, and returns how many it has removed.
    pub fn truncate(&mut self, len: u64) -> u64 {
        let removed = self.len().saturating_sub(len);
        if removed > 0 {
            self.entries.truncate(len);
            self.digests.truncate(len);
            self.numbers = self.entries.iter().map(|entry| entry.record.number).collect();
        }
        removed
    }

    pub fn end(&self) -> End {
        self.end_at(self.len())
    }

    /// Returns `None` if a log with that end is a prefix of this one. Otherwise this returns its
    /// latest epoch that is not newer than the other log's, with the end of that epoch (KIP-279).
    pub fn diverging(&self, other: End) -> Option<End> {
        let own = other.epoch.map_or(self.end(), |epoch| self.end_of(epoch));
        let lacks_epoch = other.epoch.is_some() && own.epoch != other.epoch;
        (lacks_epoch || own.offset < other.offset).then_some(own)
    }

    /// How many records can be shared with a leader that has answered [`Log::diverging`]. If this log
    /// lacks the leader's epoch, the next fetch asks about an older one.
    pub fn shared_with(&self, leader: End) -> u64 {
        leader.epoch.map_or(0, |epoch| leader.offset.min(self.end_of(epoch).offset))
    }

    /// Compares the records themselves, in constant time.
    pub fn is_prefix_of(&self, other: &Log) -> bool {
        self.len()
            .checked_sub(1)
            .is_none_or(|last| self.digests.get(last) == other.digests.get(last))
    }

    fn end_of(&self, epoch: u64) -> End {
        self.end_at(self.entries.partition_point(|entry| entry.epoch <= epoch))
    }

    fn end_at(&self, offset: u64) -> End {
        let last = offset.checked_sub(1).and_then(|last| self.entries.get(last));
        End { offset, epoch: last.map(|entry| entry.epoch) }
    }
}
