//! Transactions on lists or registers: no answer shows an anomaly that their model forbids.
//!
//! [`crate::isolation`] judges a whole history at once, which is too slow to repeat after each of
//! thousands of answers. This checker adds only what an answer tells. Like Elle (Kingsbury & Alvaro,
//! VLDB 2020), it infers the order of versions and searches for none. So it can miss an anomaly among
//! writes whose order nothing shows, which is left to the other checker at the end of a run.

mod graph;
mod model;
mod order;

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use super::shared_map::SharedMap;
use super::{Anomaly, Call, Checker};
use interleave_model::spec::workloads::{Performed, Step};
pub use model::IsolationModel;
use model::{Anomalies, DIRTY_READS, FRACTURES, LONG_FORKS, LOST_UPDATES, Succession, VANISHINGS};
use order::{Id, Order, Reason, Version};

const AMBIGUOUS: &str =
    "a value is written to the same key twice, so a read does not tell its writer";

/// The error is the sentence of an anomaly.
type Finding<T = ()> = Result<T, String>;

#[derive(Clone)]
pub struct TransactionChecker {
    has_lists: bool,
    order: Order,
    transactions: SharedMap<Id, Transaction>,
    versions: SharedMap<Version, Facts>,
    /// The longest list that was read under each key.
    lists: SharedMap<i64, Rc<[i64]>>,
    /// Each client's last transaction.
    last: BTreeMap<Rc<str>, Id>,
    /// The version of each key that a client has last read or written, if sessions matter.
    sessions: SharedMap<(Rc<str>, i64), Version>,
    /// Counts beginnings and answers.
    position: u64,
    /// The verdict on all further answers, once nothing can be inferred any more.
    closed: Option<Result<(), Anomaly>>,
}

#[derive(Clone)]
struct Transaction {
    steps: Rc<[Step]>,
    status: Status,
}

#[derive(Clone, Copy, PartialEq)]
enum Status {
    Open,
    /// It has no answer, but this transaction has read that write of it.
    Seen(Id, Version),
    Committed,
    Refused,
}

/// What is known about a version.
#[derive(Clone, Default)]
struct Facts {
    writer: Option<Id>,
    readers: Vec<Id>,
    /// Some versions that come after it.
    later: Vec<Version>,
    /// True for a committed element that is in no list so far.
    is_unlisted: bool,
    /// The positions of the first answers that show it, and a later version.
    shown_at: Option<u64>,
    replaced_at: Option<u64>,
}

impl Checker for TransactionChecker {
    type Op = Rc<[Step]>;
    type Out = Performed;

    fn begin(&mut self, call: &Call<'_, Rc<[Step]>>) {
        if self.closed.is_some() {
            return;
        }
        self.position += 1;
        let id = self.position;
        self.last.insert(call.client.into(), id);
        self.transactions.insert(id, Transaction { steps: call.op.clone(), status: Status::Open });
        self.order.begin(id, call.client, writes(call.op).next().is_some());
        for &Step { key, .. } in call.op.iter() {
            self.versions.or_insert_with(Version { key, value: None }, Facts::default);
        }
        for version in writes(call.op) {
            if self
                .versions
                .insert(version, Facts { writer: Some(id), ..Facts::default() })
                .is_some()
            {
                self.closed = Some(Err(Anomaly::Undecided(AMBIGUOUS)));
            }
        }
    }

    fn refuse(&mut self, call: &Call<'_, Rc<[Step]>>) -> Result<(), Anomaly> {
        self.judge(call.client, |this, id| {
            match std::mem::replace(&mut this.transactions[id].status, Status::Refused) {
                Status::Seen(reader, version) => this.see(reader, version).map(drop),
                _ => Ok(()),
            }
        })
    }

    fn answer(&mut self, call: &Call<'_, Rc<[Step]>>, out: &Performed) -> Result<(), Anomaly> {
        if !out.iter().map(|(step, _)| step).eq(call.op.iter()) {
            return Err(Anomaly::Misfit);
        }
        self.position += 1;
        self.judge(call.client, |this, id| {
            this.commit(id, Status::Committed)?;
            let mut sources = Vec::new();
            for (place, (step, found)) in out.iter().enumerate() {
                if step.written.is_none() {
                    sources.extend(this.read(id, &call.op[..place], step.key, found)?);
                }
            }
            this.infer_from_atomicity(id, &sources)?;
            if !this.has_lists {
                this.infer_for_registers(id, &sources)?;
            }
            this.order.end(id)
        })
    }
}

impl TransactionChecker {
    pub fn new(model: IsolationModel, has_lists: bool) -> TransactionChecker {
        TransactionChecker {
            has_lists,
            order: Order::new(model),
            transactions: SharedMap::default(),
            versions: SharedMap::default(),
            lists: SharedMap::default(),
            last: BTreeMap::new(),
            sessions: SharedMap::default(),
            position: 0,
            closed: None,
        }
    }

    /// Checks the end of a client's transaction. The first anomaly is the last.
    fn judge(
        &mut self,
        client: &str,
        check: impl FnOnce(&mut Self, Id) -> Finding,
    ) -> Result<(), Anomaly> {
        if let Some(verdict) = &self.closed {
            return verdict.clone();
        }
        let id = self.last[client];
        check(self, id).map_err(Anomaly::Wrong).inspect_err(|_| self.closed = Some(Ok(())))
    }

    /// Records that a transaction has taken effect. Its writes come after all that is listed without them.
    fn commit(&mut self, id: Id, status: Status) -> Finding {
        let before = std::mem::replace(&mut self.transactions[id].status, status);
        if before != Status::Open || !self.forbids(DIRTY_READS) {
            return Ok(());
        }
        for version in writes(&self.transactions[id].steps.clone()) {
            let list = self.list(version.key);
            let is_listed = list.iter().any(|it| Some(*it) == version.value);
            if !is_listed && (self.has_lists || self.is_final(version)) {
                self.versions[version].is_unlisted = self.has_lists;
                self.precede(Version { value: list.last().copied(), ..version }, version)?;
            }
        }
        Ok(())
    }

    /// Checks a read after some steps. Returns the version that it has found, unless that is its own.
    fn read(
        &mut self,
        id: Id,
        before: &[Step],
        key: i64,
        found: &[i64],
    ) -> Finding<Option<Version>> {
        let own =
            Vec::from_iter(before.iter().filter(|it| it.key == key).filter_map(|it| it.written));
        let visible = &own[if self.has_lists { 0 } else { own.len().saturating_sub(1) }..];
        if self.forbids(VANISHINGS) && !found.ends_with(visible) {
            let written = Version { key, value: own.last().copied() };
            let client = self.order.client(id);
            return Err(format!("{client} writes {written}, but then reads something else there"));
        }
        let source = Version { key, value: found.iter().rfind(|it| !own.contains(it)).copied() };
        if self.has_lists {
            self.read_list(id, key, found)?;
        } else if source.value.is_none() && !own.is_empty() {
            return Ok(None);
        }

        let writer = self.see(id, source)?;
        if let Some(writer) = writer.filter(|_| self.forbids(DIRTY_READS)) {
            if writer == id {
                return self.wrong_read(id, source, " before the same transaction writes it");
            } else if !self.is_final(source) {
                let why =
                    format!(" from the middle of {}'s transaction", self.order.client(writer));
                return self.wrong_read(id, source, &why);
            }
            self.order.require(writer, id, Reason::Reads(source))?;
        }
        if self.forbids(LOST_UPDATES) {
            self.versions[source].readers.push(id);
            self.versions[source].later.clone().into_iter().try_for_each(|it| self.miss(id, it))?;
        }
        Ok(Some(source).filter(|it| self.is_final(*it) && (self.has_lists || own.is_empty())))
    }

    /// Checks the elements of a list that are new, and takes the order of their writes from it.
    fn read_list(&mut self, id: Id, key: i64, found: &[i64]) -> Finding {
        let known = self.list(key);
        let common = known.iter().zip(found).take_while(|(one, other)| one == other).count();
        if common == found.len() {
            return Ok(());
        }
        let after = |count: usize| Version { key, value: found[..count].last().copied() };
        let mut distinct = BTreeSet::from_iter(&found[..common]);
        for (place, element) in found.iter().enumerate().skip(common) {
            self.see(id, after(place + 1))?;
            if !distinct.insert(element) {
                return self.wrong_read(id, after(place + 1), " twice in one list");
            }
        }
        match known.get(common) {
            Some(other) if self.forbids(DIRTY_READS) => {
                let why = format!(" at the place where an earlier read has {other}");
                return self.wrong_read(id, after(common + 1), &why);
            }
            Some(_) => return Ok(()),
            None => self.lists.insert(key, found.into()),
        };
        for place in common..found.len() {
            self.versions[after(place + 1)].is_unlisted = false;
            self.precede(after(place), after(place + 1))?;
        }
        let unlisted = self.versions_of(key, |facts| facts.is_unlisted);
        unlisted.into_iter().try_for_each(|it| self.precede(after(found.len()), it))
    }

    /// Checks that a version may be read at all. Returns its writer.
    fn see(&mut self, reader: Id, version: Version) -> Finding<Option<Id>> {
        let Some(&Facts { writer, .. }) = self.versions.get(&version) else {
            return self.wrong_read(reader, version, ", which nobody has written");
        };
        let must_commit = writer.filter(|_| self.forbids(DIRTY_READS));
        match must_commit.map(|id| (id, self.transactions[id].status)) {
            Some((id, Status::Open)) => self.commit(id, Status::Seen(reader, version))?,
            Some((id, Status::Refused)) => {
                let why =
                    format!(" from a transaction of {} that is refused", self.order.client(id));
                return self.wrong_read(reader, version, &why);
            }
            _ => {}
        }
        Ok(writer)
    }

    /// Who has seen one write of a transaction finds nothing older than its other writes.
    fn infer_from_atomicity(&mut self, id: Id, sources: &[Version]) -> Finding {
        if !self.forbids(VANISHINGS | FRACTURES) {
            return Ok(());
        }
        for (place, &seen) in sources.iter().enumerate() {
            let Some(writer) = self.versions[seen].writer else { continue };
            for &found in &sources[if self.forbids(FRACTURES) { 0 } else { place }..] {
                let Some(written) = self.last_write(writer, found.key) else { continue };
                if found.value.is_none() {
                    let why = format!(", but misses {written} of the same transaction");
                    return self.wrong_read(id, seen, &why);
                }
                self.precede(written, found)?;
            }
        }
        Ok(())
    }

    /// A write comes after what its transaction has read. With snapshots, both also come after what
    /// the transactions before it in its session or in real time have shown.
    fn infer_for_registers(&mut self, id: Id, sources: &[Version]) -> Finding {
        for &source in sources {
            if let Some(written) = self.last_write(id, source.key) {
                self.precede(source, written)?;
            }
        }
        if !self.forbids(LONG_FORKS) {
            return Ok(());
        }
        let written = writes(&self.transactions[id].steps).filter(|it| self.is_final(*it));
        let shown = Vec::from_iter(sources.iter().copied().chain(written));
        match self.order.model.succession {
            Succession::None => Ok(()),
            Succession::Session => self.infer_from_session(id, &shown),
            Succession::RealTime => self.infer_from_real_time(id, &shown),
        }
    }

    fn infer_from_session(&mut self, id: Id, versions: &[Version]) -> Finding {
        let client = Rc::<str>::from(self.order.client(id));
        for &shown in versions {
            if let Some(earlier) = self.sessions.insert((client.clone(), shown.key), shown) {
                self.precede(earlier, shown)?;
            }
        }
        Ok(())
    }

    fn infer_from_real_time(&mut self, id: Id, versions: &[Version]) -> Finding {
        let is_past = |at: Option<u64>| at.is_some_and(|at| at < id);
        for &shown in versions {
            let latest =
                self.versions_of(shown.key, |it| is_past(it.shown_at) && !is_past(it.replaced_at));
            for earlier in latest.into_iter().filter(|it| *it != shown) {
                self.precede(earlier, shown)?;
                self.versions[earlier].replaced_at.get_or_insert(self.position);
            }
            self.versions[shown].shown_at.get_or_insert(self.position);
        }
        Ok(())
    }

    /// Records that a version comes before another one, unless they are the same.
    fn precede(&mut self, earlier: Version, later: Version) -> Finding {
        if earlier == later || self.versions[earlier].later.contains(&later) {
            return Ok(());
        }
        self.versions[earlier].later.push(later);
        self.versions[earlier]
            .readers
            .clone()
            .into_iter()
            .try_for_each(|it| self.miss(it, later))?;
        let writers = self.versions[earlier].writer.zip(self.versions[later].writer);
        writers.map_or(Ok(()), |(from, to)| self.order.require(from, to, Reason::Overwrites(later)))
    }

    /// Records that a transaction has read something older than a version.
    fn miss(&mut self, reader: Id, version: Version) -> Finding {
        let reason = match self.last_write(reader, version.key) {
            Some(_) => Reason::IsMissedByWriter(version),
            None => Reason::IsMissed(version),
        };
        self.versions[version].writer.map_or(Ok(()), |it| self.order.require(reader, it, reason))
    }

    fn wrong_read<T>(&self, reader: Id, version: Version, why: &str) -> Finding<T> {
        Err(format!("{} reads {version}{why}", self.order.client(reader)))
    }

    fn forbids(&self, anomalies: Anomalies) -> bool {
        self.order.model.forbids(anomalies)
    }

    fn list(&self, key: i64) -> Rc<[i64]> {
        self.lists.get(&key).cloned().unwrap_or_default()
    }

    fn versions_of(&self, key: i64, is_wanted: impl Fn(&Facts) -> bool) -> Vec<Version> {
        let all = self.versions.iter_from(Version { key, value: None });
        all.take_while(|it| it.0.key == key).filter(|it| is_wanted(&it.1)).map(|it| it.0).collect()
    }

    fn last_write(&self, id: Id, key: i64) -> Option<Version> {
        writes(&self.transactions[id].steps).filter(|it| it.key == key).last()
    }

    /// Returns false if the writer of a version goes on to write the same key again.
    fn is_final(&self, version: Version) -> bool {
        self.versions[version]
            .writer
            .is_none_or(|id| self.last_write(id, version.key) == Some(version))
    }
}

fn writes(steps: &[Step]) -> impl Iterator<Item = Version> {
    steps
        .iter()
        .filter(|it| it.written.is_some())
        .map(|it| Version { key: it.key, value: it.written })
}

#[cfg(test)]
mod tests;
