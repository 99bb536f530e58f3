//! Which changes of other transactions a query has seen, and which it has missed.

use super::{Database, Step};
use crate::dialect::{Dialect, Level};
use crate::engine::Write;
use crate::query::Action;
use crate::transactions::Status;
use crate::value::Row;

/// A change of a row that matches the condition of a query, before or after it.
pub struct Sighting<'a> {
    pub reader: &'a Step,
    pub writer: &'a Step,
    pub write: &'a Write,
    /// Whether the old and the new row match.
    pub matched: [bool; 2],
    pub is_missed: bool,
    /// True if the query has seen it before its commit.
    pub is_dirty: bool,
}

impl Database {
    /// Leaves out the changes that were rolled back unseen.
    pub(crate) fn sightings<'a>(&'a self, reader: &'a Step) -> Vec<Sighting<'a>> {
        let (transactions, mut sightings) = (self.transactions(), Vec::new());
        let (Some(me), Some(query), None) = (reader.txn, &reader.query, reader.error()) else {
            return sightings;
        };
        if matches!(query.action, Action::Insert { .. }) {
            return sightings;
        }
        let reads_dirty = self.dialect() == Dialect::MySql
            && transactions[me].level == Level::ReadUncommitted
            && query.action == Action::Read;
        let shown = reader.effects.snapshot.unwrap_or(reader.commits);
        for (place, writer) in self.steps.iter().enumerate() {
            let Some(txn) = writer.txn.filter(|&txn| txn != me && writer.table() == reader.table())
            else {
                continue;
            };
            let is_committed = transactions.commit_of(txn).is_some_and(|commit| commit <= shown);
            let is_dirty =
                reads_dirty && Some(place) < reader.ends_after && self.was_open(txn, reader);
            if transactions[txn].status == Status::RolledBack && !is_dirty {
                continue;
            }
            for write in &writer.effects.writes {
                let matched = [&write.old, &write.new]
                    .map(|row| row.as_ref().is_some_and(|it| query.matches(it) == Ok(true)));
                // After a wait, PostgreSQL follows a row beyond its snapshot.
                let has_followed = query.action != Action::Read
                    && matched[0]
                    && transactions.commit_of(txn).is_some_and(|commit| commit <= reader.commits);
                if matched != [false; 2] {
                    let is_missed = !is_committed
                        && !is_dirty
                        && !has_followed
                        && !self.has_overwritten(reader, writer, write);
                    sightings.push(Sighting {
                        reader,
                        writer,
                        write,
                        matched,
                        is_missed,
                        is_dirty,
                    });
                }
            }
        }
        sightings
    }

    /// Returns true if the reader's transaction has written the same row in between. Its own version
    /// then shows the other change too, whatever its snapshot says.
    fn has_overwritten(&self, reader: &Step, writer: &Step, write: &Write) -> bool {
        let (Some(query), Some(new)) = (&reader.query, &write.new) else { return false };
        let is_same_row =
            |old: &Row| query.definition().key_columns().iter().all(|&it| old[it] == new[it]);
        let commit = writer.txn.and_then(|txn| self.transactions().commit_of(txn));
        let between = self.steps.iter().filter(|step| {
            step.txn == reader.txn
                && step.table() == reader.table()
                && step.number < reader.number
                && commit.is_some_and(|commit| commit <= step.commits)
        });
        between.flat_map(|step| &step.effects.writes).flat_map(|own| &own.old).any(is_same_row)
    }

    /// Returns true if a transaction had not ended when a step did.
    fn was_open(&self, txn: usize, step: &Step) -> bool {
        self.transactions().is_open(txn)
            || self.steps.iter().any(|it| it.txn == Some(txn) && it.ends_after > step.ends_after)
    }
}
