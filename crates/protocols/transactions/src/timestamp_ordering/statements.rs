//! The rules for reads and writes, and the statements that consist of them.

use std::rc::Rc;

use super::TimestampOrdering;
use super::info::Note;
use super::state::{Read, Session, State};
use super::table::{Timestamp, Version};
use super::transcript::LATE_WRITE;
use interleave_model::spec::{
    Access, DUPLICATE_KEY, Response, Rows, TransactionsOp, TransactionsOut, sum,
};
use interleave_model::types::NodeId;
use interleave_sim::protocol::Cx;

const LATE_DELETE: &str = "a younger transaction has written the row";

/// The error is the reason for which the transaction must abort.
type Tried<T> = Result<T, &'static str>;

/// A statement that is being executed.
struct Statement<'a, 'b> {
    protocol: &'a TimestampOrdering,
    state: &'a mut State,
    cx: &'a mut Cx<'b, TimestampOrdering>,
    client: NodeId,
    timestamp: Timestamp,
    accesses: Vec<Access>,
}

/// Executes a statement of a client's open transaction.
pub fn execute(
    protocol: &TimestampOrdering,
    state: &mut State,
    client: NodeId,
    op: &TransactionsOp,
    cx: &mut Cx<'_, TimestampOrdering>,
) -> Tried<TransactionsOut> {
    let timestamp = state.session(client).transaction.timestamp;
    let mut statement = Statement { protocol, state, cx, client, timestamp, accesses: Vec::new() };
    let response = statement.perform(op)?;
    Ok(TransactionsOut { response, accesses: statement.accesses.into() })
}

impl Statement<'_, '_> {
    /// Reads the version with the largest write timestamp up to the transaction's own.
    fn read(&mut self, key: &Rc<str>) -> Version {
        self.state.ensure_row(key);
        let row = self.state.table.row(key);
        let place = row.place_at(self.timestamp);
        let version = &mut row.versions[place];
        version.read = version.read.max(self.timestamp);
        let version = version.clone();

        let read = Read { key: key.clone(), written: version.written, number: version.number() };
        let reads = &mut self.state.session_mut(self.client).transaction.reads;
        if version.written != self.timestamp && !reads.contains(&read) {
            reads.push(read);
        }
        self.report(Note::VersionRead, key, version.written);
        version
    }

    /// Adds a version after the one that a read would take, unless a younger transaction has read that.
    fn write(&mut self, key: &Rc<str>, value: Option<Rc<str>>) -> Tried<()> {
        let timestamp = self.timestamp;
        let row = self.state.table.row(key);
        let mut place = row.place_at(timestamp);
        let Version { read, written, .. } = row.versions[place];
        if read > timestamp && !self.protocol.late_write_accepted {
            self.report(Note::WriteTooLate, key, read);
            return Err(LATE_WRITE);
        }
        if value.is_none() && place + 1 < row.versions.len() {
            return Err(LATE_DELETE);
        }

        let is_new = written != timestamp;
        if is_new {
            place += 1;
            let version = Version { written: timestamp, read: timestamp, ..Version::default() };
            row.versions.insert(place, version);
        } else {
            row.versions[place].rewrites += 1;
        }
        row.versions[place].value = value.clone();
        let version = Some(row.versions[place].number());
        self.accesses.push(Access::Write { key: key.clone(), value, version });

        let in_use = self.state.sessions.iter().filter_map(Session::timestamp_in_use);
        row.trim(|span| in_use.clone().any(|it| span.contains(&it)));
        if is_new {
            self.state.session_mut(self.client).transaction.writes.push(key.clone());
        }
        self.report(Note::VersionWritten, key, timestamp);
        Ok(())
    }

    fn perform(&mut self, op: &TransactionsOp) -> Tried<Response> {
        use TransactionsOp::*;
        match op {
            Begin | Commit | Abort => Ok(Response::Ok),
            Read(rows) | Lock(rows) => Ok(Response::read(rows, self.select(rows))),
            // The write of the textbooks, which reads nothing.
            Write(Rows::Key(key), value) if self.surely_exists(key) => {
                self.write(key, Some(value.clone()))?;
                Ok(Response::Count(1))
            }
            Write(rows, value) => self.change(rows, |_| Ok(Some(value.clone()))),
            Add(rows, more) => self.change(rows, |old| sum(old, *more).map(Some)),
            Delete(rows) => self.change(rows, |_| Ok(None)),
            Insert(key, value) => {
                if !self.select(&Rows::Key(key.clone())).is_empty() {
                    return Err(DUPLICATE_KEY);
                }
                self.write(key, Some(value.clone()))?;
                Ok(Response::Count(1))
            }
        }
    }

    fn surely_exists(&self, key: &str) -> bool {
        self.state.table.find(key).is_some_and(|row| row.surely_exists(self.timestamp))
    }

    /// Reads a key or searches all rows, and returns the selected keys with their values.
    fn select(&mut self, rows: &Rows) -> Vec<(Rc<str>, Rc<str>)> {
        let predicate = match rows {
            Rows::Where(predicate) => predicate,
            Rows::Key(key) => {
                let version = self.read(key);
                self.accesses.push(Access::Read { key: key.clone(), found: version.found() });
                return Vec::from_iter(version.value.map(|value| (key.clone(), value)));
            }
        };
        self.state.table.searched = self.state.table.searched.max(self.timestamp);
        self.state.session_mut(self.client).transaction.has_searched = true;
        let (mut seen, mut selected) = (Vec::new(), Vec::new());
        for place in 0..self.state.table.rows.len() {
            let key = self.state.table.rows[place].key.clone();
            let version = self.read(&key);
            seen.push((key.clone(), version.found()));
            if let Some(value) = version.value.filter(|it| predicate.selects(Some(it))) {
                selected.push((key, value));
            }
        }
        self.accesses.push(Access::Scan { predicate: predicate.clone(), rows: seen });
        selected
    }

    fn change(
        &mut self,
        rows: &Rows,
        new: impl Fn(&str) -> Tried<Option<Rc<str>>>,
    ) -> Tried<Response> {
        let selected = self.select(rows);
        for (key, old) in &selected {
            self.write(key, new(old)?)?;
        }
        Ok(Response::Count(selected.len() as u32))
    }

    fn report(&mut self, note: Note, key: &Rc<str>, timestamp: Timestamp) {
        self.cx.report(note, || [self.client.into(), key.clone().into(), timestamp.into()]);
    }
}
