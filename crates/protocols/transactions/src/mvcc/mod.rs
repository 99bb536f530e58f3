//! # MVCC: reads that do not wait, and the anomalies that each isolation level allows
//!
//! ## Problem
//! Several clients read and change the same rows at the same time, each in a transaction of several
//! statements. Each transaction should run as if it were alone, but without needless waiting.
//! Isolation levels are compromises between the two.
//!
//! ## Idea
//! A write does not replace a row but adds a *version* to it. A transaction reads from a
//! *snapshot*: of each row it sees the latest version that was committed when the snapshot was
//! taken, or its own. So readers never wait for writers, nor writers for readers. If two
//! transactions write the same row, one waits for the other, or one fails. *Vacuum* removes
//! versions that no transaction can see any more.
//!
//! | `level=` | reads see | in addition |
//! |---|---|---|
//! | `read_uncommitted` | the newest version, committed or not | |
//! | `read_committed` | what was committed when the statement began | after a wait, a statement reads the changed row again |
//! | `repeatable_read` | what is committed | rows that were read stay locked |
//! | `snapshot` | what was committed when the first statement began | a transaction fails if it would overwrite a change that it does not see |
//! | `serializable_locks` | what is committed | predicate locks keep others from adding rows to a search |
//! | `serializable_ssi` | as with `snapshot` | a transaction fails if it would complete a dangerous structure |
//!
//! ## Messages
//! There is one server, so there are only the requests of clients and their answers. A client sends
//! one statement at a time. If a statement has to wait, its answer comes later.
//!
//! ## Guarantees
//! Committed transactions show no anomaly that their level forbids (`level_kept`). The isolation
//! checker judges this from statements and answers alone: each transaction when it ends, with those
//! that overlap with it and at least the last 24. The history check covers the whole run. Versions that a snapshot in use shows are
//! kept (`snapshots_kept`), and a row has one writer at a time (`one_writer`).
//!
//! ## How to break it
//! `vacuum_ignores_snapshots`; `second_writer_wins` (snapshots without the rule of the first
//! updater or committer); `read_locks_released`, `write_locks_released` and `no_predicate_locks`
//! (locks released too early, or for rows alone); `ssi_edge_missing`; `snapshot_at_first_write`;
//! `own_writes_unseen`; `dirty_writes`.
//!
//! ## What is left out, and where this differs
//! - One level for all transactions of a run. Databases let each transaction choose.
//! - Snapshots are numbers of commits, not lists of running transactions as in PostgreSQL; both show
//!   the same versions.
//! - Read committed follows PostgreSQL, that is, it has a snapshot for each statement and looks at
//!   changed rows again (EvalPlanQual). Recorded schedules are answered the same.
//! - At read committed, an open transaction that has written or locked a row holds back vacuum, as its
//!   id does in PostgreSQL. Vacuum goes by the order of commits, so it may keep a few versions more.
//! - An `insert` follows PostgreSQL as well: it checks only the index. It may reuse the key of a row
//!   that was deleted after its snapshot, and its transaction then sees both rows. The checker counts
//!   them as different rows. With `winner=first_committer`, such an insert fails.
//! - A predicate lock covers the condition itself (Eswaran et al.), not a range of an index or
//!   pages, so no transaction waits or fails without need.
//! - SSI records every read-write conflict, where Cahill's algorithm has two flags per transaction.
//!   It includes refinements of Ports & Grittner: the last of the three transactions must commit
//!   first (§3.2), and before the snapshot of the first if that one only reads (§4.1). Their safe
//!   snapshots, deferrable transactions and summaries are left out. A transaction fails as soon as
//!   it can no longer commit; PostgreSQL sometimes ends the middle one of the three earlier.
//! - Savepoints, indexes and constraints other than the key are left out.
//! - The log that makes commits durable is not shown. A crash ends every open transaction; its
//!   session learns that with its next statement, as if the log named the losers (ARIES).
//! - Clients have no connections. Serial numbers take their place: the store performs a statement
//!   that arrives twice only once, and if one is missing, the transaction fails.
//!
//! ## Reference
//! Atul Adya, *Weak Consistency*, MIT 1999. Hal Berenson et al., *A Critique of ANSI SQL Isolation
//! Levels*, SIGMOD 1995. K. P. Eswaran et al., *The Notions of Consistency and Predicate Locks in a
//! Database System*, CACM 19(11), 1976. Alan Fekete et al., *Making Snapshot Isolation
//! Serializable*, TODS 30(2), 2005. Michael Cahill, Uwe Röhm and Alan Fekete, *Serializable Isolation
//! for Snapshot Databases*, SIGMOD 2008. Dan Ports and Kevin Grittner, *Serializable Snapshot
//! Isolation in PostgreSQL*, VLDB 2012. PostgreSQL 15 documentation, chapters 13 and 25.

use interleave_blocks::sessions;
use interleave_check::isolation::Status;
use interleave_model::spec::{
    Consistency, HAS_FAILED, Response, Rows, Shortcut, Transactions, TransactionsOp,
    TransactionsOut,
};
use interleave_model::types::{NodeId, NodeNames, SECOND, Time};
use interleave_model::view::{Card, MessageView, NodeView, Panel};
use interleave_sim::Demand;
use interleave_sim::Need;
use interleave_sim::command::Command;
use interleave_sim::info::{Info, Knob, Params, StagePart};
use interleave_sim::load::Arrival;
use interleave_sim::protocol::{
    Answer, Cx, Dashboard, Protocol, Question, Request, Servers, TimerTag,
};
use interleave_sim::rng::Rng;
use interleave_sim::rules::RuleGroup;
use interleave_sim::session::Setup;
use interleave_sim::verdict::Verdicts;

pub mod conflicts;
pub mod journal;
pub mod level;
pub mod locks;
pub mod state;
pub mod store;
pub mod versions;

mod card;
mod identities;
mod dashboard;
mod info;
mod inserts;
mod notes;
mod properties;
mod questions;
mod rules;
mod statements;
#[cfg(test)]
mod tests;
mod view;

use crate::numbering::Numbering;
use crate::workload;
use info::{Flaw, Note, Param};
use level::{Flaws, Rules};
pub use state::State;
use store::{Incident, Report};
use versions::TransactionId;

interleave_sim::timers! {
    enum Timer {
        /// Vacuum deletes versions that no transaction can see.
        Vacuum = "vacuum",
        /// The database looks for transactions that wait for each other.
        Deadlock = "deadlock",
    }
}

/// The word of the `given` line that numbers the transactions as an exercise does.
const NUMBERS: &str = "numbers";

/// The parameters.
#[derive(Clone, Debug)]
pub struct Mvcc {
    rules: Rules,
    vacuum_us: Time,
    deadlock_us: Time,
    dirty_writes: bool,
    numbering: Numbering,
}

/// There is only one server, so there are no messages between servers.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub enum Msg {}

impl Protocol for Mvcc {
    const INFO: &'static Info = info::INFO;
    const RULES: &'static [RuleGroup] = rules::RULES;
    const KNOBS: &'static [Knob] = info::KNOBS;
    const DASHBOARD: Dashboard<Self> = dashboard::DASHBOARD;
    const QUESTIONS: &'static [Question<Self>] = questions::QUESTIONS;
    const TOPICS: &'static [&'static str] = &["table", "changes", "waits", "final"];
    const PICTURES: &'static [StagePart] = &[StagePart::Picture(view::WHO_SEES_WHAT)];
    const NEEDS: &'static [Need] = &[
        Need::one_of(
            Flaw::VacuumIgnoresSnapshots.id(),
            Param::LEVEL.name,
            &["read_committed", "snapshot", "serializable_ssi"],
        ),
        Need::one_of(
            Flaw::SecondWriterWins.id(),
            Param::LEVEL.name,
            &["snapshot", "serializable_ssi"],
        ),
        Need::one_of(
            Flaw::SnapshotAtFirstWrite.id(),
            Param::LEVEL.name,
            &["snapshot", "serializable_ssi"],
        ),
        Need::one_of(
            Flaw::ReadLocksReleased.id(),
            Param::LEVEL.name,
            &["repeatable_read", "serializable_locks"],
        ),
        Need::one_of(
            Flaw::WriteLocksReleased.id(),
            Param::LEVEL.name,
            &["repeatable_read", "serializable_locks"],
        ),
        Need::one_of(Flaw::NoPredicateLocks.id(), Param::LEVEL.name, &["serializable_locks"]),
        Need::one_of(Flaw::SsiEdgeMissing.id(), Param::LEVEL.name, &["serializable_ssi"]),
        Need::one_of(
            Flaw::OwnWritesUnseen.id(),
            Param::LEVEL.name,
            &[
                "read_committed",
                "repeatable_read",
                "snapshot",
                "serializable_locks",
                "serializable_ssi",
            ],
        ),
        Need::one_of(Param::WINNER.name, Param::LEVEL.name, &["snapshot", "serializable_ssi"]),
    ];
    type State = State;
    type Msg = Msg;
    type Service = Transactions;
    type Monitor = properties::Monitor;

    fn new(params: &Params) -> Mvcc {
        Mvcc {
            rules: Rules {
                level: Param::LEVEL.get(params),
                winner: Param::WINNER.get(params),
                victim: Param::VICTIM.get(params),
                flaws: Flaws {
                    vacuum_ignores_snapshots: Flaw::VacuumIgnoresSnapshots.is_on(params),
                    second_writer_wins: Flaw::SecondWriterWins.is_on(params),
                    read_locks_released: Flaw::ReadLocksReleased.is_on(params),
                    write_locks_released: Flaw::WriteLocksReleased.is_on(params),
                    no_predicate_locks: Flaw::NoPredicateLocks.is_on(params),
                    ssi_edge_missing: Flaw::SsiEdgeMissing.is_on(params),
                    snapshot_at_first_write: Flaw::SnapshotAtFirstWrite.is_on(params),
                    own_writes_unseen: Flaw::OwnWritesUnseen.is_on(params),
                },
            },
            vacuum_us: Param::VACUUM.get(params),
            deadlock_us: Param::DEADLOCK.get(params),
            dirty_writes: Flaw::DirtyWrites.is_on(params),
            numbering: Numbering::default(),
        }
    }

    fn of_setup(setup: &Setup) -> Mvcc {
        Mvcc { numbering: Numbering::of_setup(setup, NUMBERS), ..Mvcc::new(&setup.params) }
    }

    fn init(&self, _me: NodeId) -> State {
        let mut state = State::default();
        state.store.begun = self.numbering.highest();
        state.journal.highest_given = self.numbering.highest();
        state
    }

    fn promise(&self) -> Consistency {
        self.rules.level.promise()
    }

    fn on_start(&self, _state: &mut State, cx: &mut Cx<'_, Self>) {
        cx.set_timer(Timer::Vacuum, self.vacuum_us, self.vacuum_us);
    }

    fn on_crash(&self, old: &State, _me: NodeId) -> State {
        old.after_crash()
    }

    fn on_message(&self, _state: &mut State, _from: NodeId, msg: Msg, _cx: &mut Cx<'_, Self>) {
        match msg {}
    }

    fn on_timer(&self, state: &mut State, timer: TimerTag, cx: &mut Cx<'_, Self>) {
        match Timer::from(timer) {
            Timer::Vacuum => {
                self.vacuum(state, cx);
                cx.set_timer(Timer::Vacuum, self.vacuum_us, self.vacuum_us);
            }
            Timer::Deadlock => {
                let mut report = Report::default();
                state.store.end_deadlocks(&self.rules, &mut report);
                self.deliver(state, report, cx);
            }
        }
    }

    fn on_command(&self, state: &mut State, _vacuum: &Command, cx: &mut Cx<'_, Self>) {
        self.vacuum(state, cx);
    }

    fn on_request(
        &self,
        state: &mut State,
        request: Request<TransactionsOp>,
        cx: &mut Cx<'_, Self>,
    ) {
        let Request { client, number, op } = request;
        let session = state.session(client);
        match sessions::Status::of(number, session.number, session.answer.as_ref()) {
            sessions::Status::New => {}
            sessions::Status::Repeated(answer) => {
                return cx.reply(client, number, Answer::Done(answer.clone()));
            }
            sessions::Status::InProgress | sessions::Status::Overtaken => return,
        }

        let given_up = session.number > 0 && session.answer.is_none();
        let missing = given_up || number > session.number + 1;
        session.number = number;
        session.answer = None;
        if missing {
            self.break_off(state, client, &op, cx);
        }
        self.statement(state, client, op, cx);
    }

    fn operation(&self, arrival: Arrival, rng: &mut Rng) -> Option<TransactionsOp> {
        Some(workload::statement(arrival, rng))
    }

    fn kind(msg: &Msg) -> usize {
        match *msg {}
    }

    fn view(&self, state: &State, names: NodeNames) -> NodeView {
        view::node(&self.rules, state, names)
    }

    fn message_view(&self, msg: &Msg, _names: NodeNames) -> MessageView {
        match *msg {}
    }

    fn node_name(&self, node: NodeId, names: NodeNames) -> Option<String> {
        (!names.is_client(node)).then(|| "Database".to_string())
    }

    fn card(&self, node: NodeId, servers: &Servers<'_, Self>) -> Card {
        card::database(self.rules.level, &servers.states[node.index()], servers.names)
    }

    fn shortcuts(&self, _state: &State, _me: NodeId, _names: NodeNames) -> Vec<Shortcut> {
        vec![Shortcut::new("Run vacuum", "vacuum")]
    }

    fn picture(&self, servers: &Servers<'_, Self>) -> Vec<Panel> {
        view::picture(&self.rules, &servers.states[0], servers.names)
    }

    fn bottleneck(params: &Params, _demand: Demand) -> Option<String> {
        Some(workload::bottleneck(params))
    }

    /// The end of one deadlock may lead to the next, among the other clients. Until the last one,
    /// the next transaction of each victim may join another.
    fn recovery_time(params: &Params) -> Time {
        let deadlocks = (2 * Time::from(params.clients)).saturating_sub(3);
        (deadlocks * Param::DEADLOCK.get(params) + SECOND / 2).max(2 * SECOND)
    }

    fn unrecovered(&self, servers: &Servers<'_, Self>) -> Option<String> {
        let stale = servers.leftover(
            "the lock of a transaction that has ended",
            |State { store, .. }| {
                store.locks.held.iter().any(|held| store.transaction(held.by).is_none())
            },
        );
        stale.or_else(|| {
            servers.leftover("a deadlock", |state| state.store.locks.circle().is_some())
        })
    }

    /// A statement waits for a lock until the transaction that holds it ends. Deadlocks are broken.
    fn may_wait(&self, servers: &Servers<'_, Self>, client: NodeId) -> bool {
        let State { store, sessions, .. } = &*servers.states[0];
        let session = sessions.iter().find(|session| session.client == client);
        let transaction = session.and_then(|session| session.transaction);
        let waits = store.locks.waits.iter().any(|wait| Some(wait.who) == transaction);
        waits && store.locks.circle().is_none()
    }

    fn observe(
        &self,
        monitor: &mut properties::Monitor,
        servers: &Servers<'_, Self>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        properties::observe(self, monitor, &servers.states[node.index()], node, verdicts);
    }

    /// `given n1 alice=on bob=on`: sets the initial rows. `given n1 numbers 2 1`: the first
    /// transaction of c1 is T2 and that of c2 is T1, whichever begins first.
    fn given(&self, state: &mut State, words: &[&str]) -> Result<(), String> {
        if let [NUMBERS, numbers @ ..] = words {
            return self.numbering.check(numbers);
        }
        let form = "expected rows such as `x=10 y=20`";
        if !std::mem::replace(&mut state.given, true) {
            state.store.versions.clear();
        }
        for word in words {
            let (key, value) = word.split_once('=').ok_or(form)?;
            match Rows::parse(key) {
                Ok(Rows::Key(key)) if !value.is_empty() => {
                    state.store.versions.given(&key, value.into());
                }
                _ => return Err(form.to_string()),
            }
        }
        if words.is_empty() { Err(form.to_string()) } else { Ok(()) }
    }

    fn waive(&self, verdicts: &mut Verdicts) {
        verdicts.waive(
            info::Property::OneWriter,
            (!self.rules.locks_writes())
                .then_some("with `winner=first_committer`, writers do not wait for each other"),
        );
    }
}

impl Mvcc {
    fn vacuum(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        let removed = state.store.vacuum(&self.rules);
        if removed > 0 {
            cx.report(Note::Vacuumed, || [removed.into()]);
        }
        notes::versions_kept(self, state, cx);
    }

    /// Ends the transaction of a client that has given up a statement, or whose statement was lost.
    /// Nothing is known of the missing part, so the transaction fails.
    fn break_off(
        &self,
        state: &mut State,
        client: NodeId,
        next: &TransactionsOp,
        cx: &mut Cx<'_, Self>,
    ) {
        let session = state.session(client);
        let open = session.transaction.take();
        session.failed |= open.is_some() || *next != TransactionsOp::Begin;
        cx.report(Note::SessionBroken, || [client.into()]);
        if let Some(id) = open {
            state.journal.ended(id, Status::Aborted);
            let mut report = Report::default();
            state.store.cancel(&self.rules, id, &mut report);
            self.deliver(state, report, cx);
        }
    }

    /// Executes a client's statement.
    fn statement(
        &self,
        state: &mut State,
        client: NodeId,
        op: TransactionsOp,
        cx: &mut Cx<'_, Self>,
    ) {
        let ends = matches!(op, TransactionsOp::Commit | TransactionsOp::Abort);
        let session = state.session(client);
        session.asked_to_commit = op == TransactionsOp::Commit;
        let answer = match (session.failed, session.transaction) {
            (true, _) if op == TransactionsOp::Abort => Some(Response::Ok),
            (true, _) => Some(Response::Failed(HAS_FAILED)),
            (false, None) if ends => Some(Response::Ok),
            _ => None,
        };
        let Some(response) = answer else {
            let given = self.numbering.of(client).filter(|_| session.number == 1);
            let id = session.transaction.unwrap_or_else(|| {
                let id = match given {
                    Some(id) => state.store.begin_as(id),
                    None => state.store.begin(),
                };
                state.session(client).transaction = Some(id);
                state.journal.began(id, client, cx.names());
                id
            });
            state.journal.asked(client, Some(id), &op, cx.clock_for_display());
            let snapshot = |state: &State| state.store.transaction(id)?.snapshot;
            let (before, mut report) = (snapshot(state), Report::default());
            state.store.execute(&self.rules, id, op, &mut report);
            if let (None, Some(commit)) = (before, snapshot(state))
                && !self.rules.flaws.snapshot_at_first_write
            {
                cx.report(Note::SnapshotTaken, || [id.into(), client.into(), commit.into()]);
            }
            if self.dirty_writes {
                state.store.locks.release(id);
            }
            return self.deliver(state, report, cx);
        };
        session.failed &= !ends;
        state.journal.asked(client, None, &op, cx.clock_for_display());
        self.answer(state, client, response.into(), cx);
    }

    /// Notes the incidents of a report and sends its answers.
    fn deliver(&self, state: &mut State, report: Report, cx: &mut Cx<'_, Self>) {
        let mut answers = report.answers.into_iter();
        for incident in &report.incidents {
            notes::incident(state, incident, cx);
            match incident {
                Incident::Answered => {
                    if let Some((id, out)) = answers.next() {
                        self.answered(state, id, out, cx);
                    }
                }
                Incident::Waits(id, _) => {
                    if let Some(client) = state.owner(*id) {
                        state.journal.waits(client);
                    }
                    // Further waits must not put off the end of a deadlock that they are no part of.
                    let locks = &state.store.locks;
                    if locks.circle().is_none() || locks.circles().any(|it| it.contains(id)) {
                        cx.set_timer(Timer::Deadlock, self.deadlock_us, self.deadlock_us);
                    }
                }
                _ => {}
            }
        }
        if state.store.locks.waits.is_empty() {
            cx.cancel_timer(Timer::Deadlock);
        }
    }

    /// Answers a statement, which may have been the last of its transaction.
    fn answered(
        &self,
        state: &mut State,
        id: TransactionId,
        out: TransactionsOut,
        cx: &mut Cx<'_, Self>,
    ) {
        let Some(client) = state.owner(id) else { return };
        state.journal.did(id, &out);
        notes::statement(self, state, (id, client), &out, cx);
        if state.store.transaction(id).is_none() {
            let failed = matches!(out.response, Response::Failed(_));
            let commits = state.session(client).asked_to_commit;
            let status = if commits && !failed { Status::Committed } else { Status::Aborted };
            state.journal.ended(id, status);
            let session = state.session(client);
            session.transaction = None;
            // A failed commit ends the transaction. After other failures, the client has to end it.
            session.failed = failed && !commits;
            let note = if status == Status::Committed { Note::Committed } else { Note::RolledBack };
            cx.report(note, || [id.into(), client.into()]);
        }
        self.answer(state, client, out, cx);
    }

    fn answer(
        &self,
        state: &mut State,
        client: NodeId,
        out: TransactionsOut,
        cx: &mut Cx<'_, Self>,
    ) {
        state.journal.answered(client, &out.response, cx.clock_for_display());
        let session = state.session(client);
        session.answer = Some(out.clone());
        cx.reply(client, session.number, Answer::Done(out));
    }
}
