//! Rows as chains of versions, and which of them a transaction sees.
//!
//! Commits are numbered. A snapshot is the number of the last commit that it includes. Of each row
//! it shows the latest version committed by then, or the transaction's own. PostgreSQL's list of
//! running transactions has the same effect: a snapshot hides uncommitted versions and those of
//! transactions that began earlier but committed later.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::identities::Identities;
use interleave_model::spec::{Found, Rows};

/// The number of a transaction, in the order in which they began, from 1.
#[doc(hidden)]
pub type TransactionId = u64;
/// The number of a commit, from 1. As a snapshot: the last that is included.
#[doc(hidden)]
pub type Commit = u64;

/// One version of a row.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Version {
    /// Counted over all writes of the store, from 1. Initial rows have version 0.
    pub number: u64,
    /// The transaction that wrote it.
    pub writer: TransactionId,
    /// The value; none if the row was deleted.
    pub value: Option<Rc<str>>,
    /// The commit of its writer, if it has committed.
    pub commit: Option<Commit>,
}

/// A row: its versions, the oldest first.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Row {
    /// Its key.
    pub key: Rc<str>,
    /// Never empty.
    pub versions: Vec<Version>,
}

/// All rows, in the order of their keys.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Versions {
    rows: Vec<Row>,
    /// The number of the last commit.
    pub commits: Commit,
    /// The number of the last version.
    written: u64,
    /// The version numbers of deletions that vacuum has removed. Only the checker needs them.
    deleted: BTreeMap<Rc<str>, u64>,
    /// For each key, the last commit that deleted its row, even if it inserted another one.
    removed: BTreeMap<Rc<str>, Commit>,
    /// The rows that have had the same key. Only the checker needs them.
    pub(super) identities: Identities,
}

/// Which versions a transaction sees.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Visibility {
    /// The newest, committed or not.
    Newest,
    /// The latest that was committed by then, or the transaction's own.
    Snapshot(Commit, TransactionId),
}

impl Version {
    /// Describes the version to the checker.
    pub fn found(&self) -> Found {
        match self.number {
            0 => Found::Given(self.value.clone()),
            number => Found::Version(number),
        }
    }
}

impl Row {
    /// The version that a transaction sees.
    pub fn seen(&self, visibility: Visibility) -> Option<&Version> {
        let Visibility::Snapshot(snapshot, me) = visibility else { return self.versions.last() };
        let seen = |version: &&Version| {
            version.writer == me || version.commit.is_some_and(|commit| commit <= snapshot)
        };
        self.versions.iter().rev().find(seen)
    }

    /// The last version that was committed.
    pub fn committed(&self) -> Option<&Version> {
        self.versions.iter().rev().find(|version| version.commit.is_some())
    }
}

/// The value of a version, if there is one and it is not a deletion.
pub fn value(version: Option<&Version>) -> Option<&Rc<str>> {
    version.and_then(|version| version.value.as_ref())
}

impl Versions {
    /// Every row.
    pub fn rows(&self) -> &[Row] {
        &self.rows
    }

    /// The rows that a statement can select: that of its key, or all.
    pub(super) fn candidates(&self, wanted: &Rows) -> &[Row] {
        match wanted {
            Rows::Key(key) => self.row(key).map_or(&[], std::slice::from_ref),
            Rows::Where(_) => &self.rows,
        }
    }

    /// The row of a key.
    pub fn row(&self, key: &str) -> Option<&Row> {
        self.place(key).ok().map(|place| &self.rows[place])
    }

    /// Returns true if the row that a snapshot shows under a key was deleted by a later commit.
    pub(super) fn removed_since(&self, key: &str, snapshot: Commit) -> bool {
        self.removed.get(key).is_some_and(|commit| *commit > snapshot)
    }

    /// Describes to the checker what a read of the key finds.
    pub fn found(&self, key: &str, visibility: Visibility) -> Found {
        match self.row(key).and_then(|row| row.seen(visibility)) {
            Some(version) => version.found(),
            None => self.deleted.get(key).map_or(Found::Given(None), |it| Found::Version(*it)),
        }
    }

    /// The same for every key that exists or has existed.
    pub fn found_all(&self, visibility: Visibility) -> Vec<(Rc<str>, Found)> {
        let there = self.rows.iter().map(|row| &row.key);
        let gone = self.deleted.keys().filter(|key| self.row(key).is_none());
        there.chain(gone).map(|key| (key.clone(), self.found(key, visibility))).collect()
    }

    /// Adds a row that exists from the start.
    pub fn given(&mut self, key: &str, value: Rc<str>) {
        let version = Version { number: 0, writer: 0, value: Some(value), commit: Some(0) };
        match self.place(key) {
            Ok(place) => self.rows[place].versions = vec![version],
            Err(place) => {
                self.rows.insert(place, Row { key: key.into(), versions: vec![version] });
            }
        }
    }

    /// Removes all rows.
    pub fn clear(&mut self) {
        self.rows.clear();
    }

    /// Adds a version and returns its number.
    pub fn write(&mut self, writer: TransactionId, key: &Rc<str>, value: Option<Rc<str>>) -> u64 {
        self.written += 1;
        let version = Version { number: self.written, writer, value, commit: None };
        match self.place(key) {
            Ok(place) => self.rows[place].versions.push(version),
            Err(place) => {
                self.rows.insert(place, Row { key: key.clone(), versions: vec![version] });
            }
        }
        self.written
    }

    /// Commits a transaction: of each row that it wrote, its last version stays.
    pub fn commit(&mut self, writer: TransactionId) -> Commit {
        self.commits += 1;
        for row in &mut self.rows {
            let mut later = false;
            for version in row.versions.iter_mut().rev() {
                if version.writer == writer && version.commit.is_none() {
                    version.commit = (!later).then_some(self.commits);
                    later = true;
                    if version.value.is_none() {
                        self.removed.insert(row.key.clone(), self.commits);
                    }
                }
            }
            row.versions.retain(|version| version.writer != writer || version.commit.is_some());
        }
        self.commits
    }

    /// Removes the versions of a transaction that is rolled back.
    pub fn abort(&mut self, writer: TransactionId) {
        for row in &mut self.rows {
            row.versions.retain(|version| version.writer != writer || version.commit.is_some());
        }
        self.rows.retain(|row| !row.versions.is_empty());
    }

    /// Removes the versions that no snapshot from `horizon` on can see: of each row, those older
    /// than the version that `horizon` shows, and that one too if it is a deletion. Returns their
    /// number.
    pub fn vacuum(&mut self, horizon: Commit) -> u32 {
        let mut removed = 0;
        for row in &mut self.rows {
            let old = |version: &Version| version.commit.is_some_and(|commit| commit <= horizon);
            let Some(mut keep) = row.versions.iter().rposition(old) else { continue };
            let kept = &row.versions[keep];
            if kept.value.is_none() {
                self.deleted.insert(row.key.clone(), kept.number);
                keep += 1;
            }
            removed += row.versions.drain(..keep).count() as u32;
        }
        self.rows.retain(|row| !row.versions.is_empty());
        removed
    }

    fn place(&self, key: &str) -> Result<usize, usize> {
        self.rows.binary_search_by(|row| (*row.key).cmp(key))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn values(versions: &Versions, visibility: Visibility) -> String {
        let rows = versions.rows().iter();
        let shown =
            rows.filter_map(|row| Some(format!("{}={}", row.key, value(row.seen(visibility))?)));
        shown.collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn a_snapshot_shows_earlier_commits_and_own_writes() {
        let mut versions = Versions::default();
        versions.given("x", "0".into());
        let x: Rc<str> = "x".into();
        // Transaction 1 begins first and commits last.
        versions.write(1, &"y".into(), Some("1".into()));
        versions.write(2, &x, Some("2".into()));
        assert_eq!(versions.commit(2), 1);
        assert_eq!(values(&versions, Visibility::Snapshot(0, 9)), "x=0");
        assert_eq!(values(&versions, Visibility::Snapshot(1, 9)), "x=2");
        assert_eq!(values(&versions, Visibility::Snapshot(0, 1)), "x=0 y=1");
        assert_eq!(values(&versions, Visibility::Newest), "x=2 y=1");
        assert_eq!(versions.commit(1), 2);
        assert_eq!(values(&versions, Visibility::Snapshot(1, 9)), "x=2");
        assert_eq!(values(&versions, Visibility::Snapshot(2, 9)), "x=2 y=1");
    }

    #[test]
    fn vacuum_leaves_the_newest_version_that_the_oldest_snapshot_sees() {
        let mut versions = Versions::default();
        versions.given("x", "0".into());
        let x: Rc<str> = "x".into();
        for writer in 1..=3 {
            versions.write(writer, &x, Some(writer.to_string().into()));
            versions.commit(writer);
        }
        versions.write(4, &x, None);
        versions.commit(4);
        assert_eq!(versions.vacuum(2), 2, "0 and 1 go, 2 stays although it is old");
        assert_eq!(values(&versions, Visibility::Snapshot(2, 9)), "x=2");
        assert_eq!(versions.vacuum(4), 3, "a deletion that everybody sees goes as well");
        assert!(versions.rows().is_empty());
    }

    #[test]
    fn the_last_of_several_writes_wins() {
        let mut versions = Versions::default();
        let x: Rc<str> = "x".into();
        versions.write(1, &x, Some("1".into()));
        versions.write(1, &x, Some("2".into()));
        versions.write(2, &x, Some("3".into()));
        versions.abort(2);
        versions.commit(1);
        assert_eq!(versions.row("x").expect("a row").versions.len(), 1);
        assert_eq!(values(&versions, Visibility::Snapshot(1, 9)), "x=2");
    }
}
