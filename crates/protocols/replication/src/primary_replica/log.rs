//! The log: writes in the order in which the primary received them, numbered from 1.

use std::rc::Rc;

use interleave_blocks::sessions::Command;
use interleave_sim::chunks::Chunks;

/// The number of missing entries that a server gets at a time.
pub(super) const BATCH: u64 = 64;

/// A write, with the epoch of the primary that received it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Entry {
    /// The epoch.
    pub epoch: u64,
    /// The write, or the no-op with which a primary starts its epoch.
    pub command: Command,
}

/// The position of a log: the epoch of its last entry, then the number of entries. The log with the
/// greater position is more up to date.
#[doc(hidden)]
pub type Position = (u64, u64);

/// A server's log. If two logs have an entry with the same epoch and number, they agree up to that
/// entry.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Log(Chunks<Entry>);

impl Log {
    /// The number of entries.
    pub(super) fn len(&self) -> u64 {
        self.0.len()
    }

    /// The entry of that number.
    pub fn get(&self, number: u64) -> Option<&Entry> {
        self.0.get(number.checked_sub(1)?)
    }

    /// The epoch of an entry: 0 before the first entry, `None` after the last one.
    pub fn epoch(&self, number: u64) -> Option<u64> {
        match number {
            0 => Some(0),
            _ => self.get(number).map(|entry| entry.epoch),
        }
    }

    /// The position of the log.
    pub fn position(&self) -> Position {
        (self.0.last().map_or(0, |entry| entry.epoch), self.len())
    }

    /// The entries after number `after`, up to number `upto`.
    pub fn range(&self, after: u64, upto: u64) -> impl Iterator<Item = &Entry> {
        self.0.range(after.min(upto), upto.min(self.len()))
    }

    /// Adds an entry at the end.
    pub fn push(&mut self, entry: Entry) {
        self.0.push(entry);
    }

    /// A copy of the first `count` entries.
    pub(super) fn prefix(&self, count: u64) -> Log {
        let mut prefix = self.clone();
        prefix.keep(count);
        prefix
    }

    /// Keeps only the first `count` entries.
    pub fn keep(&mut self, count: u64) {
        self.0.truncate(count);
    }

    /// The last entry of each epoch: the epoch and the entry's number.
    pub fn ends(&self) -> Rc<[Position]> {
        let mut ends: Vec<Position> = Vec::new();
        let mut end = 0;
        while let Some(epoch) = self.epoch(end + 1) {
            end = self.0.partition_point(|entry| entry.epoch <= epoch).max(end + 1);
            ends.push((epoch, end));
        }
        ends.into()
    }

    /// How many entries this log has in common with another one, given the last entry of each epoch
    /// there.
    pub fn common(&self, ends: &[Position]) -> u64 {
        let own = self.ends();
        let shared = ends.iter().rev().find_map(|(epoch, end)| {
            let (_, own) = own.iter().find(|(own, _)| own == epoch)?;
            Some(*own.min(end))
        });
        shared.unwrap_or(0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn log(epochs: &[u64]) -> Log {
        let entry = |&epoch| Entry { epoch, command: Command::NoOp };
        Log(epochs.iter().map(entry).collect())
    }

    #[test]
    fn logs_agree_up_to_the_last_epoch_that_both_know() {
        for (one, other, common) in [
            (&[1, 1, 2][..], &[1, 1, 1, 1][..], 2),
            (&[1, 1, 2, 2], &[1, 1, 2], 3),
            (&[1, 1, 3], &[1, 1, 2, 2], 2),
            (&[2], &[1, 1], 0),
            (&[], &[1], 0),
        ] {
            assert_eq!(log(one).common(&log(other).ends()), common, "{one:?} {other:?}");
            assert_eq!(log(other).common(&log(one).ends()), common, "{other:?} {one:?}");
        }
    }

    #[test]
    fn the_log_of_the_later_epoch_knows_more() {
        assert!(log(&[1, 2]).position() > log(&[1, 1, 1]).position());
        assert!(log(&[1, 1]).position() > log(&[1]).position());
        assert_eq!(log(&[]).position(), (0, 0));
    }
}
