//! Inserts, which a unique index decides as in PostgreSQL: it ignores snapshots and row locks, and
//! waits only for a transaction that is changing the row.

use std::rc::Rc;

use super::level::{Level, Rules};
use super::locks::{Mode, Need};
use super::store::{Stop, Store, Transaction, Work};
use super::versions::{Row, Version, Visibility, value};
use interleave_model::spec::{DUPLICATE_KEY, Response, TransactionsOp};

impl Store {
    /// Adds a row, unless its key is in use.
    pub(super) fn insert(
        &mut self,
        work: &mut Work<'_>,
        key: &Rc<str>,
        new: &Rc<str>,
    ) -> Result<Response, Stop> {
        let (rules, mut visibility) = (work.rules, self.visibility(work, true));
        if self.is_duplicate(rules, key) {
            return Err(Stop::Fail(DUPLICATE_KEY));
        }
        if rules.locks_writes() {
            self.acquire(work.me, Need::Row(key.clone(), Mode::Exclusive))?;
            visibility = Visibility::Snapshot(self.versions.commits, work.me);
        }
        let before = self.versions.row(key).and_then(|row| row.seen(visibility)).cloned();
        if value(before.as_ref()).is_some() {
            return Err(Stop::Fail(DUPLICATE_KEY));
        }
        if !rules.locks_writes() {
            self.check_unchanged(work, key)?;
        }
        self.may_change(work, key, [None, Some(new.clone())])?;
        let version = self.write(work, key, None, Some(new.clone()));

        // The key may be free only because of a deletion that the snapshot does not show.
        let snapshot = self.transaction(work.me).and_then(|transaction| transaction.snapshot);
        if let Some(deletion) = before.filter(|before| before.commit > snapshot) {
            match rules.level {
                Level::Snapshot => self.versions.identities.begin(key, version),
                Level::SerializableSsi => self.conflicts.precedes(deletion.writer, work.me),
                _ => {}
            }
        }
        Ok(Response::Count(1))
    }

    /// Returns true if an insert fails without a wait: the key has a committed row that no
    /// transaction is changing.
    pub(super) fn is_duplicate(&self, rules: &Rules, key: &str) -> bool {
        let last = self.versions.row(key).and_then(|row| row.versions.last());
        let Some(committed) = value(last.filter(|version| version.commit.is_some())) else {
            return false;
        };
        let changes = |other| self.has_passed(rules, other, key, committed);
        rules.locks_writes() && !rules.level.locks_reads() && !self.running.iter().any(changes)
    }

    /// Returns true if a statement that changes rows has passed this one and waits for another. It
    /// writes all rows at its end, but PostgreSQL would have written this one.
    fn has_passed(&self, rules: &Rules, other: &Transaction, key: &str, now: &str) -> bool {
        use TransactionsOp::{Add, Delete, Write};
        let Some((Write(rows, _) | Add(rows, _) | Delete(rows), began)) = &other.statement else {
            return false;
        };
        let Some(wait) = self.locks.waits.iter().find(|wait| wait.who == other.id) else {
            return false;
        };
        let visibility = Visibility::Snapshot(other.snapshot.unwrap_or(*began), other.id);
        let targets = self.in_table_order(rules, rows, visibility);
        let mut passed = targets.iter().take_while(|target| target.key != *wait.need.key());
        let holds = self.locks.held.iter().any(|held| held.by == other.id && *held.key == *key);
        holds && rows.select(key, Some(now)) && passed.any(|target| *target.key == *key)
    }
}

/// The deleted row that a snapshot still shows beside the row that its transaction has inserted under
/// the same key.
pub(super) fn shadow<'a>(
    rules: &Rules,
    row: &'a Row,
    visibility: Visibility,
) -> Option<&'a Version> {
    let Visibility::Snapshot(snapshot, _) = visibility else { return None };
    let is_own = row.seen(visibility)?.commit.is_none();
    // Without these rules, an update can replace an unseen version as well.
    let only_inserts = rules.locks_writes() && !rules.flaws.second_writer_wins;
    if !is_own || !only_inserts || row.committed()?.commit <= Some(snapshot) {
        return None;
    }
    row.seen(Visibility::Snapshot(snapshot, 0)).filter(|version| version.value.is_some())
}
