//! What each statement does.
//!
//! A statement is executed as a whole. If it has to wait, it changes no row and starts again later;
//! it keeps only the locks that it has taken and its snapshot. So no code here has to know how far
//! a statement has come.
//!
//! These cases follow PostgreSQL:
//! - An update at read committed skips a row that was deleted and inserted again while it waited.
//! - An update or delete of several rows locks them in the order of their versions, as a scan of
//!   the table does.
//! - In a deadlock, the transaction that was the last to wait fails, unless `victim` is set.
//!
//! If two statements wake up together and need the same row, PostgreSQL's answer depends on its
//! scheduler. Here, a statement that fails or skips the row goes first. The others follow in the
//! order in which they reached the row.

use std::rc::Rc;

use super::inserts::shadow;
use super::level::{Level, Rules};
use super::locks::{Mode, Need};
use super::store::{CONCURRENT_UPDATE, Incident, Stop, Store, Work};
use super::versions::{TransactionId, Version, Visibility, value};
use interleave_model::sort::SortShort;
use interleave_model::spec::{Access, Found, Response, Rows, TransactionsOp, sum};

/// A row that a statement is about to change, as it is now.
pub(super) struct Target {
    pub key: Rc<str>,
    number: u64,
    writer: TransactionId,
    value: Rc<str>,
    found: Found,
}

impl Target {
    /// The read that the checker has to know of if the statement depends on the value.
    fn read(&self) -> Access {
        Access::Read { key: self.key.clone(), found: self.found.clone() }
    }
}

impl Store {
    /// Executes a statement, unless it has to wait or fails.
    pub(super) fn perform(
        &mut self,
        work: &mut Work<'_>,
        op: &TransactionsOp,
    ) -> Result<Response, Stop> {
        match op {
            TransactionsOp::Begin | TransactionsOp::Abort => Ok(Response::Ok),
            TransactionsOp::Commit => self.may_commit(work).map(|()| Response::Ok),
            TransactionsOp::Read(rows) => self.read(work, rows),
            TransactionsOp::Lock(rows) => {
                let targets = self.claim(work, rows, Store::selected)?;
                self.conflicts.read(work.me, rows, self.versions.candidates(rows));
                work.accesses.extend(targets.iter().map(Target::read));
                let found = targets.into_iter().map(|target| (target.key, target.value));
                Ok(Response::read(rows, found.collect()))
            }
            TransactionsOp::Write(rows, value) => {
                self.change(work, rows, false, |_| Ok(Some(value.clone())))
            }
            TransactionsOp::Add(rows, more) => {
                self.change(work, rows, true, |old| sum(old, *more).map(Some))
            }
            TransactionsOp::Delete(rows) => self.change(work, rows, false, |_| Ok(None)),
            TransactionsOp::Insert(key, value) => self.insert(work, key, value),
        }
    }

    /// Returns which versions the statement sees. The first statement may take the snapshot.
    pub(super) fn visibility(&mut self, work: &Work<'_>, writes: bool) -> Visibility {
        let level = work.rules.level;
        let now = self.versions.commits;
        let me = work.me;
        if !level.keeps_snapshot() {
            return match level {
                Level::ReadUncommitted => Visibility::Newest,
                Level::ReadCommitted => Visibility::Snapshot(work.began, me),
                _ => Visibility::Snapshot(now, me),
            };
        }
        let Some(transaction) = self.running.iter_mut().find(|running| running.id == me) else {
            return Visibility::Snapshot(now, me);
        };
        if let Some(snapshot) = transaction.snapshot {
            return Visibility::Snapshot(snapshot, me);
        }
        if writes || !work.rules.flaws.snapshot_at_first_write {
            transaction.snapshot = Some(work.began);
            if level == Level::SerializableSsi {
                self.conflicts.begin(me, work.began);
            }
        }
        Visibility::Snapshot(work.began, me)
    }

    fn read(&mut self, work: &mut Work<'_>, rows: &Rows) -> Result<Response, Stop> {
        let mut visibility = self.visibility(work, false);
        if work.rules.level.locks_reads() {
            let locked = self.lock_found(work, rows, Mode::Shared);
            if work.rules.flaws.write_locks_released {
                visibility = Visibility::Newest;
            } else {
                locked?;
            }
        }
        self.conflicts.read(work.me, rows, self.versions.candidates(rows));
        if let (Visibility::Snapshot(snapshot, _), true) =
            (visibility, work.rules.flaws.own_writes_unseen)
        {
            visibility = Visibility::Snapshot(snapshot, 0);
        }
        self.report_reads(work, rows, visibility);
        self.read_shadows(work, rows, visibility);
        let selected = self.selected(work.rules, rows, visibility).into_iter();
        Ok(Response::read(rows, selected.map(|target| (target.key, target.value)).collect()))
    }

    /// Records the deleted rows that a read returns beside the transaction's own rows of the same keys.
    fn read_shadows(&mut self, work: &mut Work<'_>, rows: &Rows, visibility: Visibility) {
        for row in self.versions.candidates(rows) {
            let shadow = target(&row.key, shadow(work.rules, row, visibility));
            if let Some(shadow) = shadow.filter(|it| rows.select(&it.key, Some(&it.value)))
                && let Some(deletion) = row.committed()
            {
                work.accesses.push(shadow.read());
                self.conflicts.precedes(work.me, deletion.writer);
            }
        }
    }

    /// Tells the checker what a statement has read.
    fn report_reads(&self, work: &mut Work<'_>, rows: &Rows, visibility: Visibility) {
        work.accesses.push(match rows {
            Rows::Key(key) => {
                Access::Read { key: key.clone(), found: self.versions.found(key, visibility) }
            }
            Rows::Where(predicate) => Access::Scan {
                predicate: predicate.clone(),
                rows: self.versions.found_all(visibility),
            },
        });
    }

    /// Locks every row whose committed or newest version the statement selects. A key can be locked
    /// even if no row has it. Rows that a predicate may select later need a predicate lock.
    fn lock_found(&mut self, work: &mut Work<'_>, rows: &Rows, mode: Mode) -> Result<(), Stop> {
        let gaps = work.rules.locks_predicates();
        let mut keys = Vec::new();
        for row in self.versions.candidates(rows) {
            let values = [value(row.committed()), value(row.versions.last())];
            let mut values = values.into_iter();
            if values.any(|value| rows.select(&row.key, value.map(|value| &**value))) {
                keys.push(row.key.clone());
            }
        }
        let reads = work.rules.level.locks_reads();
        if let (Rows::Key(key), true, true) = (rows, reads, keys.is_empty()) {
            keys.push(key.clone());
        }
        for key in keys {
            self.acquire(work.me, Need::Row(key, mode))?;
        }
        if let (Rows::Where(predicate), true) = (rows, gaps) {
            let lock = (work.me, predicate.clone());
            if !self.locks.predicates.contains(&lock) {
                self.locks.predicates.push(lock);
            }
        }
        Ok(())
    }

    /// Takes a lock, or waits for it.
    pub(super) fn acquire(&mut self, me: TransactionId, need: Need) -> Result<(), Stop> {
        if self.locks.acquire(me, &need) { Ok(()) } else { Err(Stop::Wait(need)) }
    }

    /// Returns the rows that a statement will change, locked if writers wait for each other. With
    /// snapshots, it locks them in the order in which `select` returns them.
    fn claim(
        &mut self,
        work: &mut Work<'_>,
        rows: &Rows,
        select: fn(&Store, &Rules, &Rows, Visibility) -> Vec<Target>,
    ) -> Result<Vec<Target>, Stop> {
        let rules = work.rules;
        let visibility = self.visibility(work, true);
        let snapshots =
            matches!(visibility, Visibility::Snapshot(..)) && !rules.level.locks_reads();
        if !snapshots {
            self.lock_found(work, rows, Mode::Exclusive)?;
            let now = Visibility::Snapshot(self.versions.commits, work.me);
            self.record_reads(work, rows, now);
            return Ok(self.selected(rules, rows, now));
        }
        self.record_reads(work, rows, visibility);
        let mut targets = Vec::new();
        for seen in select(self, rules, rows, visibility) {
            if rules.level.keeps_snapshot() {
                if seen.writer != work.me || !rules.locks_writes() {
                    self.check_unchanged(work, &seen.key)?;
                }
                if rules.locks_writes() {
                    self.acquire(work.me, Need::Row(seen.key.clone(), Mode::Exclusive))?;
                }
                targets.push(seen);
                continue;
            }
            targets.extend(self.claim_current(work, rows, seen)?);
        }
        Ok(targets)
    }

    /// Read committed: locks a row that the statement has seen. If the row has changed since, the
    /// condition is checked again on its current version.
    fn claim_current(
        &mut self,
        work: &mut Work<'_>,
        rows: &Rows,
        seen: Target,
    ) -> Result<Option<Target>, Stop> {
        // A row that was inserted under the key of a deleted one is another row.
        let is_gone = seen.writer != work.me && self.versions.removed_since(&seen.key, work.began);
        if !is_gone {
            self.acquire(work.me, Need::Row(seen.key.clone(), Mode::Exclusive))?;
        }
        let now = Visibility::Snapshot(self.versions.commits, work.me);
        let current = self.versions.row(&seen.key).and_then(|row| row.seen(now));
        if current.is_some_and(|version| version.number == seen.number) {
            return Ok(Some(seen));
        }

        work.incidents.push(Incident::LookedAgain(work.me, seen.key.clone()));
        let found = self.versions.found(&seen.key, now);
        work.accesses.push(Access::Read { key: seen.key.clone(), found });
        let current = target(&seen.key, current).filter(|_| !is_gone);
        Ok(current.filter(|target| rows.select(&target.key, Some(&target.value))))
    }

    /// Records what a write depends on: which rows a predicate selects, or that a row is missing. A
    /// write to an existing row does not depend on its old value.
    fn record_reads(&mut self, work: &mut Work<'_>, rows: &Rows, visibility: Visibility) {
        let there = match rows {
            Rows::Key(key) => value(self.versions.row(key).and_then(|row| row.seen(visibility))),
            Rows::Where(_) => None,
        };
        if there.is_none() {
            self.conflicts.read(work.me, rows, self.versions.candidates(rows));
            self.report_reads(work, rows, visibility);
        }
    }

    /// The rows that a statement sees and selects, in the order of their keys.
    fn selected(&self, rules: &Rules, rows: &Rows, visibility: Visibility) -> Vec<Target> {
        let all = self.versions.candidates(rows).iter().flat_map(|row| {
            [shadow(rules, row, visibility), row.seen(visibility)].map(|it| target(&row.key, it))
        });
        all.flatten().filter(|target| rows.select(&target.key, Some(&target.value))).collect()
    }

    /// The same in the order in which a scan of the table meets them: new versions are at its end.
    pub(super) fn in_table_order(
        &self,
        rules: &Rules,
        rows: &Rows,
        visibility: Visibility,
    ) -> Vec<Target> {
        let mut targets = self.selected(rules, rows, visibility);
        targets.sort_short_by_key(|target| target.number);
        targets
    }

    /// Fails if the row has changed since the transaction's snapshot: a write would lose that
    /// update.
    pub(super) fn check_unchanged(&self, work: &mut Work<'_>, key: &Rc<str>) -> Result<(), Stop> {
        if !self.would_lose_update(work.rules, work.me, key) {
            return Ok(());
        }
        work.incidents.push(Incident::ConcurrentUpdate(work.me, key.clone()));
        Err(Stop::Fail(CONCURRENT_UPDATE))
    }

    fn change(
        &mut self,
        work: &mut Work<'_>,
        rows: &Rows,
        reads: bool,
        new: impl Fn(&str) -> Result<Option<Rc<str>>, &'static str>,
    ) -> Result<Response, Stop> {
        let mut changes = Vec::new();
        for target in self.claim(work, rows, Store::in_table_order)? {
            let new = new(&target.value).map_err(Stop::Fail)?;
            self.may_change(work, &target.key, [Some(target.value.clone()), new.clone()])?;
            changes.push((target, new));
        }
        let count = changes.len() as u32;
        for (target, new) in changes {
            if reads {
                work.accesses.push(target.read());
            }
            self.write(work, &target.key, Some(target.value), new);
        }
        Ok(Response::Count(count))
    }

    /// Checks that no other transaction has a predicate lock on the old or the new value.
    pub(super) fn may_change(
        &mut self,
        work: &Work<'_>,
        key: &Rc<str>,
        values: [Option<Rc<str>>; 2],
    ) -> Result<(), Stop> {
        if !work.rules.locks_predicates() {
            return Ok(());
        }
        self.acquire(work.me, Need::Change(key.clone(), values))
    }

    /// Adds a version, and returns its number.
    pub(super) fn write(
        &mut self,
        work: &mut Work<'_>,
        key: &Rc<str>,
        old: Option<Rc<str>>,
        new: Option<Rc<str>>,
    ) -> u64 {
        let missing = work.rules.flaws.ssi_edge_missing;
        self.conflicts.write(work.me, key, [&old, &new], missing);
        let version = self.versions.write(work.me, key, new.clone());
        work.accesses.push(Access::Write { key: key.clone(), value: new, version: Some(version) });
        version
    }

    /// First committer wins: fails if a row that it wrote has changed since the snapshot.
    fn may_commit(&mut self, work: &mut Work<'_>) -> Result<(), Stop> {
        if work.rules.locks_writes() {
            return Ok(());
        }
        let me = work.me;
        let mine = |version: &Version| version.writer == me && version.commit.is_none();
        let rows = self.versions.rows().iter().filter(|row| row.versions.iter().any(mine));
        let keys: Vec<Rc<str>> = rows.map(|row| row.key.clone()).collect();
        keys.iter().try_for_each(|key| self.check_unchanged(work, key))
    }
}

fn target(key: &Rc<str>, version: Option<&Version>) -> Option<Target> {
    let version = version?;
    let value = version.value.clone()?;
    Some(Target {
        key: key.clone(),
        number: version.number,
        writer: version.writer,
        value,
        found: version.found(),
    })
}
