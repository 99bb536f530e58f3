//! The state of the store: the rows, the sessions, and what remains of them after a crash.

use super::journal::Journal;
use super::store::Store;
use super::versions::TransactionId;
use interleave_check::isolation::Status;
use interleave_model::spec::{Response, Service, Transactions, TransactionsOut};
use interleave_model::types::NodeId;

/// The answer to a statement that waited when the store crashed.
const CRASHED: &str = "the store has crashed";

/// The store.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct State {
    /// The rows and the transactions.
    pub store: Store,
    /// The sessions of all clients that have sent a statement.
    pub sessions: Vec<Session>,
    /// Whether the scenario has set the initial rows.
    pub given: bool,
    /// The transcript and the history.
    pub journal: Journal,
}

/// What the store knows of a client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Session {
    /// The client.
    pub client: NodeId,
    /// The number of its last statement.
    pub number: u64,
    /// The answer to that statement; none while it waits.
    pub answer: Option<TransactionsOut>,
    /// The open transaction.
    pub transaction: Option<TransactionId>,
    /// Whether its last statement is `commit`.
    pub asked_to_commit: bool,
    /// Whether its transaction has failed and the client has not ended it yet.
    pub failed: bool,
}

impl Default for State {
    /// The store before its first start, with the rows of the service.
    fn default() -> State {
        let mut store = Store::default();
        for (key, value) in Transactions::default().rows() {
            store.versions.given(&key, value.as_str().into());
        }
        State { store, sessions: Vec::new(), given: false, journal: Journal::default() }
    }
}

impl State {
    /// Returns what remains after a crash: the committed rows and, for each session, its last
    /// statement, the answer and whether a transaction was open. An open transaction has failed.
    pub fn after_crash(&self) -> State {
        let mut left = self.clone();
        for transaction in &self.store.running {
            left.store.versions.abort(transaction.id);
            left.journal.ended(transaction.id, Status::Aborted);
        }
        left.store.forget_running();
        left.store.locks = Default::default();
        left.store.conflicts = Default::default();
        for session in &mut left.sessions {
            session.failed |= session.transaction.take().is_some();
            session.answer.get_or_insert_with(|| Response::Failed(CRASHED).into());
        }
        left
    }

    /// The session of a client.
    pub fn session(&mut self, client: NodeId) -> &mut Session {
        let place = self.sessions.partition_point(|session| session.client < client);
        if self.sessions.get(place).is_none_or(|session| session.client != client) {
            let session = Session {
                client,
                number: 0,
                answer: None,
                transaction: None,
                asked_to_commit: false,
                failed: false,
            };
            self.sessions.insert(place, session);
        }
        &mut self.sessions[place]
    }

    /// Returns the client of an open transaction.
    pub fn owner(&self, id: TransactionId) -> Option<NodeId> {
        let session = self.sessions.iter().find(|session| session.transaction == Some(id));
        session.map(|session| session.client)
    }
}
