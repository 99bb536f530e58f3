//! # Write-ahead log: a crash leaves no transaction half done
//!
//! ## Problem
//! A transfer changes two accounts, which stand on two pages of a disk. The disk writes one at a
//! time, in an order of its own, and the machine may crash at any moment.
//!
//! ## Idea
//! Each change is described in a log before its page is written. A transaction has committed when its
//! commit record is on disk; the pages can follow later. After a crash, recovery repeats what the log
//! has and the pages do not, and then undoes what has no commit record.
//!
//! ## Messages
//! None between servers: there is one. What takes time are the writes to its disk. Records that are
//! ready while the log is being written go to disk together in the next write (group commit).
//!
//! ## Guarantees
//! A transfer that was acknowledged survives every crash. A transfer that was not has happened as a
//! whole or not at all, also if the machine crashes again during recovery. A request that is sent
//! again happens once: the last record of a transaction names its request, and a checkpoint holds the
//! latest answer to each client.
//!
//! ## How to break it
//! Acknowledge before the commit record is on disk, write a page before its log record, trust the end
//! of the log without a checksum, repeat changes that a page already has, or undo changes
//! without a record of it.
//!
//! ## What is left out
//! - A page holds one balance and is written as a whole or not at all. Larger pages can be torn like
//!   log records, which databases mend with a copy of the page in the log or beside it.
//! - A transaction locks all its accounts when it begins, so there are no deadlocks. It releases them
//!   when its last record is in the log in memory. A client that reads them then waits until that
//!   record is on disk. Savepoints, nested top actions and media recovery are missing.
//! - The place of the last checkpoint is written at once.
//!
//! ## Reference
//! Mohan, Haderle, Lindsay, Pirahesh & Schwarz 1992, *ARIES: A Transaction Recovery Method Supporting
//! Fine-Granularity Locking and Partial Rollbacks Using Write-Ahead Logging*, §3, §5 and §6; DeWitt et
//! al. 1984, *Implementation Techniques for Main Memory Database Systems*, §5.2, on group commit.

mod disk;
mod info;
mod promises;
mod properties;
mod recovery;
mod state;
#[cfg(test)]
mod tests;
mod view;

use std::rc::Rc;

use crate::protocols::blocks::payments::{CallId, PAID_ONCE};
use crate::protocols::blocks::sessions::Status;
use crate::service::{Account, Bank, BankOp, BankOut};
use crate::sim::command::Command;
use crate::sim::info::{Info, Params};
use crate::sim::protocol::{Answer, Cx, Protocol, Request, Servers, TimerTag};
use crate::sim::verdict::Verdicts;
use crate::types::{NodeId, NodeNames, SECOND, Time};
use crate::view::{MessageView, NodeView, Panel};

use disk::{Checkpoint, Loser, Lsn, Persisted, Record};
use promises::Transfer;
use state::{Active, Mode, PageWrite, Queued, Stage, State, Sync};

const WORK: TimerTag = TimerTag(0);
const LOG: TimerTag = TimerTag(1);
const PAGE: TimerTag = TimerTag(2);
const WRITER: TimerTag = TimerTag(3);
const CHECKPOINT: TimerTag = TimerTag(4);

/// The parameters.
#[derive(Clone, Debug)]
pub struct WriteAheadLog {
    work_us: Time,
    disk_us: Time,
    writer_us: Time,
    checkpoint_us: Time,
    group_commit: bool,
    /// What remains of a write after a crash; `None` for a random part.
    left: Option<Persisted>,
    acknowledged_early: bool,
    page_before_log: bool,
    no_checksum: bool,
    page_number_ignored: bool,
    undo_not_logged: bool,
}

/// There are no messages between servers.
#[derive(Clone, Debug, Hash)]
pub enum Msg {}

impl WriteAheadLog {
    /// Starts the transactions whose accounts are free, and answers those that only read.
    fn admit(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        if state.mode != Mode::Running {
            return;
        }
        for queued in std::mem::take(&mut state.queue) {
            let (client, number) = queued.request;
            match state.sessions.status(client, number) {
                Status::New => {}
                Status::Repeated(out) => {
                    cx.reply(client, number, Answer::Done(out));
                    continue;
                }
                Status::InProgress | Status::Overtaken => continue,
            }
            let is_busy = state.active.iter().any(|active| active.log.request.0 == client);
            if is_busy || state.is_locked(&queued.op) {
                state.queue.push(queued);
            } else {
                self.begin(state, queued, cx);
            }
        }
    }

    /// Begins a transaction, or answers a read.
    fn begin(&self, state: &mut State, queued: Queued, cx: &mut Cx<'_, Self>) {
        let Queued { request, call, op } = queued;
        let (txn, stage) = if op.is_read_only() {
            let balances = op.changes().into_iter().map(|(account, _)| state.balance(account));
            let (last, out) = (state.last_ending(), BankOut::Amount(balances.sum()));
            if last <= state.disk.end() {
                return cx.reply(request.0, request.1, Answer::Done(out));
            }
            // A crash could still undo what it has read.
            (0, Stage::Ending(last, out))
        } else {
            let txn = state.next;
            state.next += 1;
            state.promises.open.push(Transfer { txn, call, op: op.clone() });
            if !state.active.iter().any(|active| !matches!(active.stage, Stage::Ending(..))) {
                cx.set_timer(WORK, self.work_us, self.work_us);
            }
            (txn, Stage::Changing(0))
        };
        let _ = state.sessions.admit(request.0, request.1);
        state.active.push(Active { log: Loser { txn, request, first: 0, next: 0 }, op, stage });
    }

    /// Every transaction makes one step.
    fn work(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        for place in 0..state.active.len() {
            let active = &state.active[place];
            let (mut log, stage) = (active.log, active.stage);
            let txn = log.txn;
            let changes = active.op.changes();
            let stage = match stage {
                Stage::Ending(..) => continue,
                // The last account is credited before the first is debited.
                Stage::Changing(done) if usize::from(done) < changes.len() => {
                    let (account, change) = changes[changes.len() - 1 - usize::from(done)];
                    if state.balance(account) + change < 0 {
                        cx.note("rolled_back", || [txn.into()]);
                        Stage::TakingBack
                    } else {
                        let record = Record::Change { txn, account, change, before: log.next };
                        log.next = state.append(record);
                        log.first = if log.first == 0 { log.next } else { log.first };
                        state.apply(account, change, log.next);
                        Stage::Changing(done + 1)
                    }
                }
                Stage::Changing(_) => {
                    let lsn = state.append(Record::Commit { txn, request: log.request });
                    Stage::Ending(lsn, BankOut::Ok)
                }
                Stage::TakingBack if self.take_back(state, &mut log) => Stage::TakingBack,
                Stage::TakingBack => {
                    state.promises.take_back(txn);
                    let lsn = state.append(Record::End { txn, request: log.request });
                    Stage::Ending(lsn, BankOut::Declined)
                }
            };
            state.active[place].log = log;
            state.active[place].stage = stage;
        }
        self.answer(state, cx);
        self.write_log(state, cx);
        if state.active.iter().any(|active| !matches!(active.stage, Stage::Ending(..))) {
            cx.set_timer(WORK, self.work_us, self.work_us);
        }
    }

    /// Answers the clients whose transactions are on disk, and starts others.
    fn answer(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        let end = state.disk.end();
        let mut place = 0;
        while place < state.active.len() {
            let Active { log, stage, .. } = &state.active[place];
            let (log, stage) = (*log, *stage);
            match stage {
                Stage::Ending(lsn, out) if lsn <= end || self.acknowledged_early => {
                    state.active.remove(place);
                    state.sessions.finish(log.request.0, log.request.1, out);
                    cx.reply(log.request.0, log.request.1, Answer::Done(out));
                    if out == BankOut::Ok {
                        state.commits += 1;
                        state.promises.acknowledge(log.txn, lsn);
                        cx.note("committed", || [log.txn.into()]);
                    }
                }
                _ => place += 1,
            }
        }
        state.promises.reached(end);
        self.admit(state, cx);
    }

    /// Writes records to disk, if one of them is waited for and the log is not being written.
    fn write_log(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        let end = state.disk.end();
        let ending = state.active.iter().map(|active| match active.stage {
            Stage::Ending(lsn, _) => lsn,
            _ => 0,
        });
        let wanted = ending.chain([state.checkpoint, state.page_copy.map_or(0, |page| page.lsn)]);
        let wanted = wanted.filter(|lsn| *lsn > end);
        let first = match self.group_commit {
            true => wanted.max().map(|_| state.end()),
            false => wanted.min(),
        };
        let Some(last) = first.filter(|_| state.sync.is_none()) else { return };
        let count = ((last - end) as u32).min(state.tail.len() as u32);
        if count > 0 {
            let chance = Persisted::Some(cx.choose(u32::MAX));
            state.sync = Some(Sync { count, left: self.left.unwrap_or(chance) });
            cx.set_timer(LOG, self.disk_us, self.disk_us);
        }
    }

    fn log_written(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        let Some(Sync { count, .. }) = state.sync.take() else { return };
        let records: Vec<Record> = state.tail.drain(..count as usize).collect();
        state.disk.log.extend(records.into_iter().map(disk::Sector::Whole));
        state.syncs += 1;
        if state.checkpoint != 0 && state.checkpoint <= state.disk.end() {
            self.use_checkpoint(state, cx);
        }
        self.answer(state, cx);
        self.write_page(state, cx);
        self.write_log(state, cx);
    }

    /// Writes the next page of this round, after the log records of its changes.
    fn write_page(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        while state.page_write.is_none()
            && let Some(&account) = state.to_write.first()
        {
            let frame = *state.frame(account);
            if frame.dirty == 0 {
                state.to_write.remove(0);
                continue;
            }
            let page = state.page_copy.take().unwrap_or(frame.page);
            if page.lsn > state.disk.end() && !self.page_before_log {
                state.page_copy = Some(page);
                return self.write_log(state, cx);
            }
            state.to_write.remove(0);
            let arrives = match self.left {
                Some(left) => left == Persisted::Everything,
                None => cx.choose(2) == 0,
            };
            state.page_write = Some(PageWrite { account, page, arrives });
            cx.set_timer(PAGE, self.disk_us, self.disk_us);
        }
    }

    fn page_written(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        let Some(PageWrite { account, page, .. }) = state.page_write.take() else { return };
        state.disk.pages[usize::from(account.0)] = page;
        let frame = state.frame(account);
        frame.dirty = if frame.page.lsn == page.lsn { 0 } else { page.lsn + 1 };
        cx.note("page_written", || [account.name().into()]);
        self.write_page(state, cx);
    }

    /// Begins to write all changed pages. Those that are left from the last round go first.
    fn write_pages(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        for account in Account::all() {
            if state.frame(account).dirty != 0 && !state.to_write.contains(&account) {
                state.to_write.push(account);
            }
        }
        self.write_page(state, cx);
    }

    /// Appends a record with what recovery needs to know of the log so far.
    fn take_checkpoint(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        if state.mode != Mode::Running || state.checkpoint != 0 {
            return;
        }
        let mut tables = Checkpoint { sessions: state.sessions.durable(), ..Checkpoint::default() };
        for active in &state.active {
            match active.stage {
                Stage::Ending(_, out) => {
                    let (client, number) = active.log.request;
                    tables.sessions.finish(client, number, out);
                }
                _ if active.log.first != 0 => tables.active.push(active.log),
                _ => {}
            }
        }
        for account in Account::all() {
            let dirty = state.frames[usize::from(account.0)].dirty;
            if dirty != 0 {
                tables.dirty.push((account, dirty));
            }
        }
        state.checkpoint = state.append(Record::Checkpoint(Rc::new(tables)));
        self.write_log(state, cx);
    }

    /// From now on recovery begins at the new checkpoint. Older records may go, unless a change in
    /// them is missing on a page or may have to be undone.
    fn use_checkpoint(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        let lsn = std::mem::take(&mut state.checkpoint);
        let Some(Record::Checkpoint(tables)) = state.disk.record(lsn) else { return };
        let first = tables.active.iter().map(|loser| loser.first);
        let first = first.chain(tables.dirty.iter().map(|(_, lsn)| *lsn));
        let first: Lsn = first.min().unwrap_or(lsn).min(lsn);
        state.disk.checkpoint = lsn;
        state.disk.forget_before(first);
        cx.note("checkpoint", || [lsn.into()]);
    }

    /// Recovery makes one step.
    fn recover_on(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        match state.mode {
            Mode::Running => return,
            Mode::Analysis => {
                self.analyse(state);
                let losers = state.losers.len() as u64;
                cx.note("analysed", || [state.disk.end().into(), losers.into()]);
            }
            Mode::Redo(_) => {
                if self.redo(state) {
                    let Mode::Redo(next) = state.mode else { return };
                    cx.note("redone", || [(next - 1).into()]);
                }
            }
            Mode::Undo => {
                if self.undo(state) {
                    cx.note("undone", || []);
                } else {
                    state.mode = Mode::Running;
                    cx.note("recovered", || []);
                    self.take_checkpoint(state, cx);
                    return self.admit(state, cx);
                }
            }
        }
        cx.set_timer(WORK, self.work_us, self.work_us);
    }
}

impl Protocol for WriteAheadLog {
    const INFO: &'static Info = info::INFO;
    const NEEDS_KEYS: &'static [&'static str] = &[PAID_ONCE.id];
    type State = State;
    type Msg = Msg;
    type Service = Bank;
    type Monitor = ();

    fn new(params: &Params) -> WriteAheadLog {
        let flaw = |id| params.flaw(info::INFO, id);
        let duration = |name| params.duration(info::INFO, name);
        WriteAheadLog {
            work_us: duration("work"),
            disk_us: duration("disk"),
            writer_us: duration("writer"),
            checkpoint_us: duration("checkpoint"),
            group_commit: params.flag(info::INFO, "group_commit"),
            left: match params.choice(info::INFO, "interrupted") {
                "nothing" => Some(Persisted::Nothing),
                "torn" => Some(Persisted::Torn),
                "everything" => Some(Persisted::Everything),
                _ => None,
            },
            acknowledged_early: flaw("acknowledged_early"),
            page_before_log: flaw("page_before_log"),
            no_checksum: flaw("no_checksum"),
            page_number_ignored: flaw("page_number_ignored"),
            undo_not_logged: flaw("undo_not_logged"),
        }
    }

    fn init(&self, me: NodeId) -> State {
        State::new(me)
    }

    fn on_crash(&self, old: &State, me: NodeId) -> State {
        let mut promises = old.promises.clone();
        promises.interrupted |= old.mode != Mode::Running;
        State { next: old.next, ..State::from_disk(me, old.crash(), promises) }
    }

    fn on_start(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        if state.mode != Mode::Running {
            cx.set_timer(WORK, self.work_us, self.work_us);
        }
        cx.set_timer(WRITER, self.writer_us, self.writer_us);
        cx.set_timer(CHECKPOINT, self.checkpoint_us, self.checkpoint_us);
    }

    fn on_message(&self, _: &mut State, _: NodeId, msg: Msg, _: &mut Cx<'_, Self>) {
        match msg {}
    }

    fn on_timer(&self, state: &mut State, timer: TimerTag, cx: &mut Cx<'_, Self>) {
        match timer {
            WORK if state.mode == Mode::Running => self.work(state, cx),
            WORK => self.recover_on(state, cx),
            LOG => self.log_written(state, cx),
            PAGE => self.page_written(state, cx),
            WRITER => {
                cx.set_timer(WRITER, self.writer_us, self.writer_us);
                self.write_pages(state, cx);
            }
            _ => {
                cx.set_timer(CHECKPOINT, self.checkpoint_us, self.checkpoint_us);
                self.take_checkpoint(state, cx);
            }
        }
    }

    fn on_command(&self, state: &mut State, command: &Command, cx: &mut Cx<'_, Self>) {
        match command.id {
            "write" => self.write_pages(state, cx),
            _ => self.take_checkpoint(state, cx),
        }
    }

    fn on_request(&self, state: &mut State, request: Request<BankOp>, cx: &mut Cx<'_, Self>) {
        let call = CallId::of(&request, cx);
        let Request { client, number, op } = request;
        state.queue.retain(|queued| queued.request.0 != client || queued.request.1 >= number);
        if !state.queue.iter().any(|queued| queued.request.0 == client) {
            state.queue.push(Queued { request: (client, number), call, op });
            self.admit(state, cx);
        }
    }

    fn kind(msg: &Msg) -> usize {
        match *msg {}
    }

    fn view(&self, state: &State, names: NodeNames) -> NodeView {
        view::node(state, names)
    }

    fn message_view(&self, msg: &Msg, _names: NodeNames) -> MessageView {
        match *msg {}
    }

    fn picture(&self, servers: &Servers<'_, Self>) -> Vec<Panel> {
        view::picture(self, &servers.states[0])
    }

    /// Recovery repeats the changes since pages were last written, which takes as long as making
    /// them. Then each client has at most two transactions left.
    fn recovery_time(params: &Params) -> Time {
        let duration = |name| params.duration(Self::INFO, name);
        (2 * duration("writer") + 30 * duration("disk") + 80 * duration("work")).max(2 * SECOND)
    }

    fn unrecovered(&self, servers: &Servers<'_, Self>) -> Option<String> {
        let runs = |state: &State| state.mode != Mode::Running || !state.active.is_empty();
        let is_wrong = |state: &State| state.wrong_balance().is_some();
        servers
            .leftover("an unfinished transaction", runs)
            .or_else(|| servers.leftover("a balance that the transfers do not explain", is_wrong))
    }

    fn observe(
        &self,
        _monitor: &mut (),
        servers: &Servers<'_, Self>,
        _node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        properties::observe(&servers.states[0], servers.names, verdicts);
    }
}
