//! Serializable snapshot isolation: detects read-write conflicts between transactions.
//!
//! Under snapshots, every history that no serial order explains contains a dangerous structure T1 →
//! T2 → T3: each transaction replaced what the one before it had read, and overlapped with it. T3
//! commits first of the whole cycle (Fekete et al. 2005, as in Ports & Grittner 2012, Theorem 1; T1
//! and T3 may be the same). So a transaction must not complete such a structure by committing. If
//! T1 has written nothing, T3 must even have committed before T1 took its snapshot (there, §4.1).

use std::rc::Rc;

use super::versions::{Commit, Row, TransactionId, Visibility, value};
use interleave_model::spec::Rows;

/// What the store remembers of a transaction while others that overlapped with it still run.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Record {
    /// The transaction.
    pub id: TransactionId,
    /// Its snapshot.
    pub snapshot: Commit,
    /// When it committed, if it has.
    pub commit: Option<Commit>,
    /// Whether it has written anything.
    pub wrote: bool,
    /// What it has read: its SIREAD locks, which block no other transaction.
    pub reads: Vec<Rows>,
    /// The transactions that replaced what it had read, and their commits.
    pub replaced_by: Vec<(TransactionId, Option<Commit>)>,
}

/// Running transactions, and those that overlapped with them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Conflicts {
    /// In the order in which they took their snapshots.
    pub records: Vec<Record>,
}

/// Three transactions, of which each replaced what the one before it had read.
pub type Structure = [TransactionId; 3];

impl Conflicts {
    /// A transaction takes its snapshot.
    pub fn begin(&mut self, id: TransactionId, snapshot: Commit) {
        self.records.push(Record {
            id,
            snapshot,
            commit: None,
            wrote: false,
            reads: Vec::new(),
            replaced_by: Vec::new(),
        });
    }

    /// Records a read. It conflicts with writes that its snapshot does not show.
    pub fn read(&mut self, me: TransactionId, wanted: &Rows, rows: &[Row]) {
        let Some(place) = self.records.iter().position(|record| record.id == me) else { return };
        let visibility = Visibility::Snapshot(self.records[place].snapshot, me);
        if !self.records[place].reads.contains(wanted) {
            self.records[place].reads.push(wanted.clone());
        }
        for row in rows {
            // Uncommitted versions are alternatives: each would replace the last committed one.
            let mut before = value(row.seen(visibility)).cloned();
            let seen = row.seen(visibility).map(|version| version.number);
            for version in row.versions.iter().filter(|version| Some(version.number) > seen) {
                if touches(wanted, &row.key, [&before, &version.value]) {
                    self.edge(place, version.writer);
                }
                if version.commit.is_some() {
                    before.clone_from(&version.value);
                }
            }
        }
    }

    /// Records a write. It conflicts with earlier reads of what it replaces.
    pub fn write(
        &mut self,
        me: TransactionId,
        key: &Rc<str>,
        values: [&Option<Rc<str>>; 2],
        edge_missing: bool,
    ) {
        let Some(mine) = self.records.iter_mut().find(|record| record.id == me) else { return };
        mine.wrote = true;
        let snapshot = mine.snapshot;
        if edge_missing {
            return;
        }
        for place in 0..self.records.len() {
            let other = &self.records[place];
            let overlaps = other.commit.is_none_or(|commit| commit > snapshot);
            let reads = || other.reads.iter().any(|wanted| touches(wanted, key, values));
            if other.id != me && overlaps && reads() {
                self.edge(place, me);
            }
        }
    }

    /// Records that a transaction comes before another one in every serial order, although the two
    /// overlap.
    pub(super) fn precedes(&mut self, first: TransactionId, second: TransactionId) {
        if let Some(place) = self.records.iter().position(|record| record.id == first) {
            self.edge(place, second);
        }
    }

    fn edge(&mut self, reader: usize, writer: TransactionId) {
        let commit = self.records.iter().find(|record| record.id == writer);
        let commit = commit.and_then(|record| record.commit);
        let record = &mut self.records[reader];
        let known = record.replaced_by.iter().any(|(other, _)| *other == writer);
        if record.id != writer && !known {
            record.replaced_by.push((writer, commit));
        }
    }

    /// Returns the structure that a transaction would complete by committing now. The two others
    /// have committed, so the transaction cannot commit later either.
    pub fn dangerous(&self, me: TransactionId) -> Option<Structure> {
        let mine = self.records.iter().find(|record| record.id == me)?;
        // As T2: T3 is the first to commit of the transactions that replaced what T2 had read.
        if let Some((third, first_commit)) = first_committed(mine) {
            let reader = self.records.iter().find(|record| {
                let replaced = record.replaced_by.iter().any(|(writer, _)| *writer == me);
                let later = record.commit.is_some_and(|commit| first_commit <= commit);
                replaced && later && (record.wrote || first_commit <= record.snapshot)
            });
            if let Some(reader) = reader {
                return Some([reader.id, me, third]);
            }
        }
        // As T1: both others have committed, T3 first.
        mine.replaced_by.iter().find_map(|(second, commit)| {
            let commit = (*commit)?;
            let pivot = self.records.iter().find(|record| record.id == *second)?;
            let (third, first_commit) = first_committed(pivot)?;
            let earlier = first_commit < commit;
            let sees = mine.wrote || first_commit <= mine.snapshot;
            (earlier && sees).then_some([me, *second, third])
        })
    }

    /// Records the commit of a transaction.
    pub fn commit(&mut self, me: TransactionId, at: Commit) {
        for record in &mut self.records {
            if record.id == me {
                record.commit = Some(at);
            }
            for (writer, commit) in &mut record.replaced_by {
                if *writer == me {
                    *commit = Some(at);
                }
            }
        }
    }

    /// Forgets a transaction that was rolled back.
    pub fn abort(&mut self, me: TransactionId) {
        self.records.retain(|record| record.id != me);
        for record in &mut self.records {
            record.replaced_by.retain(|(writer, _)| *writer != me);
        }
    }

    /// Forgets transactions that committed before every running transaction took its snapshot.
    pub fn forget(&mut self, oldest: Commit) {
        self.records.retain(|record| record.commit.is_none_or(|commit| commit > oldest));
    }
}

/// Whether changing a row from one value to the other affects a read of `wanted`.
fn touches(wanted: &Rows, key: &str, values: [&Option<Rc<str>>; 2]) -> bool {
    match wanted {
        Rows::Key(wanted) => **wanted == *key,
        Rows::Where(predicate) => values.iter().any(|value| predicate.selects(value.as_deref())),
    }
}

fn first_committed(record: &Record) -> Option<(TransactionId, Commit)> {
    let committed = record.replaced_by.iter();
    let committed = committed.filter_map(|(writer, commit)| Some((*writer, (*commit)?)));
    committed.min_by_key(|(_, commit)| *commit)
}

#[cfg(test)]
mod tests {
    use super::super::versions::Versions;
    use super::*;
    use interleave_model::spec::Predicate;

    #[test]
    fn an_uncommitted_write_does_not_hide_other_conflicts() {
        let y: Rc<str> = "y".into();
        let mut versions = Versions::default();
        versions.given("y", "0".into());
        let mut conflicts = Conflicts::default();
        (1..=3).for_each(|id| conflicts.begin(id, 0));
        // Transactions 1 and 2 both want to replace the row that transaction 3 selects.
        versions.write(1, &y, Some("1".into()));
        versions.write(2, &y, Some("1".into()));
        let wanted = Rows::Where(Predicate::Multiple(3));
        conflicts.read(3, &wanted, versions.rows());
        assert_eq!(conflicts.records[2].replaced_by, [(1, None), (2, None)]);
    }

    #[test]
    fn the_second_commit_of_a_write_skew_fails() {
        let (x, y): (Rc<str>, Rc<str>) = ("x".into(), "y".into());
        let mut conflicts = Conflicts::default();
        (1..=2).for_each(|id| conflicts.begin(id, 0));
        conflicts.read(1, &Rows::Key(x.clone()), &[]);
        conflicts.read(2, &Rows::Key(y.clone()), &[]);
        conflicts.write(1, &y, [&None, &Some("1".into())], false);
        conflicts.write(2, &x, [&None, &Some("1".into())], false);
        assert_eq!(conflicts.dangerous(1), None, "nobody has committed yet");
        conflicts.commit(1, 1);
        assert_eq!(conflicts.dangerous(2), Some([1, 2, 1]));
    }
}
