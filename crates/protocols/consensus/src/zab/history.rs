//! Transactions, their numbers, and the sequence of them that a server has accepted.

use std::fmt;
use std::rc::Rc;

use interleave_blocks::sessions::{Machine, Session};
use interleave_model::spec::{KeyValue, KeyValueOp, KeyValueOut, Service};
use interleave_model::view::Value;
use interleave_sim::chunks::Chunks;
use interleave_sim::protocol::Request;

/// The number of a transaction. Counter 0 stands for the history with which an epoch begins.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[doc(hidden)]
pub struct Zxid {
    /// The epoch of the leader that proposed it.
    pub epoch: u64,
    /// Its place among that leader's transactions, from 1.
    pub counter: u64,
}

impl fmt::Display for Zxid {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.epoch, self.counter)
    }
}

impl From<Zxid> for Value {
    fn from(zxid: Zxid) -> Value {
        Value::text(zxid.to_string())
    }
}

/// The result of a request that the leader has executed. It is right only after the transactions
/// that the leader had executed before.
#[derive(Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Transaction {
    pub(super) zxid: Zxid,
    pub(super) request: Request<KeyValueOp>,
    /// A put or a delete; `None` if the request changed nothing.
    change: Option<KeyValueOp>,
    answer: KeyValueOut,
}

impl Transaction {
    /// Executes a request on the leader's store, and records the result.
    pub(super) fn execute(zxid: Zxid, request: Request<KeyValueOp>, store: &mut KeyValue) -> Self {
        let answer = store.apply(&request.op);
        let change = match &request.op {
            KeyValueOp::Get(_) => None,
            _ if answer == KeyValueOut::Mismatch => None,
            KeyValueOp::Delete(key) => Some(KeyValueOp::Delete(key.clone())),
            KeyValueOp::Put(key, _) | KeyValueOp::Append(key, _) | KeyValueOp::Cas(key, ..) => {
                store.get(key).map(|value| KeyValueOp::Put(key.clone(), value.into()))
            }
        };
        Transaction { zxid, request, change, answer }
    }

    /// Applies the change, and records the answer in the client's session.
    pub(super) fn apply(&self, machine: &mut Machine) {
        if let Some(change) = &self.change {
            machine.store.apply(change);
        }
        let Request { client, number, .. } = self.request;
        let session = Session { client, number, answer: self.answer.clone() };
        match machine.sessions.iter_mut().find(|known| known.client == client) {
            Some(known) => *known = session,
            None => machine.sessions.push(session),
        }
    }

    /// The change in a few letters: `x=1`.
    pub(super) fn short(&self) -> String {
        match (&self.change, &self.answer) {
            (Some(change), _) => change.short(),
            (None, KeyValueOut::Mismatch) => "no change".to_string(),
            (None, _) => self.request.op.short(),
        }
    }
}

impl fmt::Display for Transaction {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} ({})", self.short(), self.zxid)
    }
}

/// Transactions in the order of their zxids. Copies share their common parts.
#[derive(Clone, Debug, Default, Hash)]
#[doc(hidden)]
pub struct History(pub(super) Chunks<Rc<Transaction>>);

impl History {
    pub(super) fn len(&self) -> u64 {
        self.0.len()
    }

    /// The zxid of the last transaction; `0:0` if there is none.
    pub(super) fn last(&self) -> Zxid {
        self.0.last().map(|transaction| transaction.zxid).unwrap_or_default()
    }

    /// How far the history has got in an epoch.
    pub(super) fn end_of(&self, epoch: u64) -> Zxid {
        let last = self.last();
        Zxid { epoch, counter: if last.epoch == epoch { last.counter } else { 0 } }
    }

    /// The number of transactions up to a zxid.
    pub(super) fn count_to(&self, zxid: Zxid) -> u64 {
        self.0.partition_point(|transaction| transaction.zxid <= zxid)
    }

    /// The transactions after a zxid.
    pub(super) fn after(&self, zxid: Zxid) -> impl Iterator<Item = &Rc<Transaction>> {
        self.0.range(self.count_to(zxid), u64::MAX)
    }

    /// Its first transactions.
    pub(super) fn prefix(&self, len: u64) -> History {
        let mut prefix = self.clone();
        prefix.0.truncate(len);
        prefix
    }

    /// The length of the prefix that two histories share. Equal transactions have equal prefixes.
    pub(super) fn shared_with(&self, other: &History) -> u64 {
        let is_shared = |own: &Rc<Transaction>| {
            let place = other.count_to(own.zxid).checked_sub(1);
            place.and_then(|place| other.0.get(place)) == Some(own)
        };
        self.0.partition_point(is_shared)
    }
}
