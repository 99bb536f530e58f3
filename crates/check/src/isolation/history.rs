//! The history of transactions: what each read and wrote, and how it ended.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::anomaly::Anomaly;
use interleave_model::spec::{Access, Statement};

/// Transactions, in the order in which they began.
///
/// There are two ways to fill it. [`History::call`] takes the calls of clients in their order, each
/// with its statements, and puts the transactions together:
///
/// ```
/// # mod interleave { pub use {interleave_check as check, interleave_model::spec}; }
/// use interleave::check::isolation::{History, Status};
/// use interleave::spec::{Access, Found, Statement};
///
/// let mut history = History::new();
/// history.given("x", "10");
/// let read = Access::Read { key: "x".into(), found: Found::Version(0) };
/// let write = Access::Write { key: "x".into(), value: Some("11".into()), version: Some(1) };
/// history.call("c1", [Statement::Begin], 1, Some(2));
/// history.call("c1", [Statement::Access(read)], 3, Some(4));
/// history.call("c1", [Statement::Access(write)], 5, Some(6));
/// history.call("c1", [Statement::Commit], 7, Some(8));
/// assert_eq!(history.transactions()[0].status, Status::Committed);
/// ```
///
/// [`History::add`] takes complete transactions.
///
/// If the store reports which version each read returned ([`Found::Version`]) and numbers the
/// versions that it writes, the checker relies on that. Otherwise it infers from values, as far as
/// they determine it, which write each read returned and in which order the versions came.
///
/// [`Found::Version`]: interleave_model::spec::Found::Version
#[derive(Clone, Debug, Default)]
pub struct History {
    transactions: Vec<Transaction>,
    given: BTreeMap<Rc<str>, Rc<str>>,
    /// The initial value of all other keys, if that is known.
    pub(super) others_given: Option<Option<Rc<str>>>,
    /// True if a call without an answer may have made versions that no access names, as an update
    /// by a predicate does.
    pub(super) has_unreported: bool,
    /// The open transaction of each session, by its place.
    open: Vec<(Rc<str>, usize)>,
    names: Vec<(usize, Rc<str>)>,
    calls: usize,
}

/// A transaction. Positions may be steps, times or line numbers: only their order counts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Transaction {
    /// The session. Its transactions run one after the other.
    pub session: Rc<str>,
    /// When it began.
    pub began_at: u64,
    /// When the answer to its end came, if it did.
    pub ended_at: Option<u64>,
    /// Its outcome.
    pub status: Status,
    /// Its reads and writes, in order.
    pub accesses: Vec<Access>,
    /// For each access, the number of its call, counted from 0. In a recorded history, any number
    /// that identifies the place in the recording.
    pub calls: Vec<usize>,
    /// The call that ended it, or the last one so far.
    pub last_call: usize,
}

/// The outcome of a transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    /// It committed.
    Committed,
    /// It was rolled back: no transaction may see its writes.
    Aborted,
    /// Open or unknown. It committed if a committed transaction saw its writes.
    Unknown,
}

impl History {
    /// A history without transactions.
    pub fn new() -> History {
        History::default()
    }

    /// Sets the initial value of a key, its version 0.
    pub fn given(&mut self, key: &str, value: &str) {
        self.given.entry(key.into()).or_insert_with(|| value.into());
    }

    /// Sets the initial value of all other keys; `None` if they are absent. Without this, a value
    /// that is read but never written counts as the initial value of its key.
    pub fn given_all(&mut self, value: Option<&str>) {
        self.others_given = Some(value.map(Rc::from));
    }

    /// Adds a complete transaction and returns its place. The order of adding does not matter.
    pub fn add(&mut self, transaction: Transaction) -> usize {
        self.transactions.push(transaction);
        self.transactions.len() - 1
    }

    /// Records the statements of a session's call ([`Service::statements`]), when it was made and
    /// when it was answered, if it was. Refused calls are recorded without statements, so that
    /// calls are counted correctly.
    ///
    /// [`Service::statements`]: interleave_model::spec::Service::statements
    pub fn call(
        &mut self,
        session: &str,
        statements: impl IntoIterator<Item = Statement>,
        called_at: u64,
        answered_at: Option<u64>,
    ) {
        let call = self.calls;
        self.calls += 1;
        // Accesses outside of a transaction form one of their own.
        let mut alone = None;
        let mut statements = statements.into_iter().peekable();
        while let Some(statement) = statements.next() {
            let names_nothing = statement == Statement::Begin && statements.peek().is_none();
            self.has_unreported |= names_nothing && answered_at.is_none();
            if let Some(place) = self.place(session) {
                self.transactions[place].last_call = call;
            }
            match statement {
                Statement::Begin if self.place(session).is_some() => {}
                Statement::Begin => {
                    let place = self.start(session, called_at, call);
                    self.open.push((session.into(), place));
                }
                Statement::Access(access) => {
                    let place = self.place(session).unwrap_or_else(|| {
                        *alone.get_or_insert_with(|| self.start(session, called_at, call))
                    });
                    self.transactions[place].accesses.push(access);
                    self.transactions[place].calls.push(call);
                }
                Statement::Commit => self.end(session, Status::Committed, answered_at),
                Statement::Abort => self.end(session, Status::Aborted, answered_at),
            }
        }
        if let Some(place) = alone {
            self.close(place, Status::Committed, answered_at);
        }
    }

    /// Names a transaction in explanations. Without a name, it is called by its place, from `T1`
    /// on.
    pub fn rename(&mut self, transaction: usize, name: &str) {
        self.names.push((transaction, name.into()));
    }

    /// The name of a transaction in explanations.
    pub fn name(&self, transaction: usize) -> String {
        let named = self.names.iter().rfind(|(place, _)| *place == transaction);
        named.map_or_else(|| format!("T{}", transaction + 1), |(_, name)| name.to_string())
    }

    /// All transactions. The checker identifies a transaction by its place here.
    pub fn transactions(&self) -> &[Transaction] {
        &self.transactions
    }

    /// The initial value of a key.
    pub fn value_given(&self, key: &str) -> Option<&str> {
        self.given.get(key).map(|value| &**value)
    }

    /// Returns the calls with which the transactions of an anomaly accessed its keys.
    pub fn calls_of(&self, anomaly: &Anomaly) -> Vec<usize> {
        let mut calls = Vec::new();
        for &place in &anomaly.transactions {
            let Transaction { accesses, calls: with, .. } = &self.transactions[place];
            let concerns = |access: &Access| match access {
                Access::Scan { .. } => true,
                Access::Read { key, .. }
                | Access::Write { key, .. }
                | Access::Append { key, .. } => {
                    let keys = anomaly.edges.iter().filter_map(|edge| edge.key.as_ref());
                    anomaly.edges.is_empty() || keys.into_iter().any(|known| known == key)
                }
            };
            let concerned = accesses.iter().zip(with).filter(|(access, _)| concerns(access));
            calls.extend(concerned.map(|(_, call)| *call));
        }
        calls
    }

    fn place(&self, session: &str) -> Option<usize> {
        let found = self.open.iter().find(|(known, _)| **known == *session);
        found.map(|(_, place)| *place)
    }

    fn start(&mut self, session: &str, began_at: u64, call: usize) -> usize {
        self.add(Transaction {
            session: session.into(),
            began_at,
            ended_at: None,
            status: Status::Unknown,
            accesses: Vec::new(),
            calls: Vec::new(),
            last_call: call,
        })
    }

    fn end(&mut self, session: &str, status: Status, at: Option<u64>) {
        let Some(open) = self.open.iter().position(|(known, _)| **known == *session) else {
            return;
        };
        let (_, place) = self.open.swap_remove(open);
        self.close(place, status, at);
    }

    /// A commit without an answer may have happened. An abort without one has happened, because a
    /// store does not commit what its client gave up.
    fn close(&mut self, place: usize, status: Status, at: Option<u64>) {
        let transaction = &mut self.transactions[place];
        transaction.ended_at = at;
        transaction.status = match (status, at) {
            (Status::Committed, None) => Status::Unknown,
            _ => status,
        };
    }
}
