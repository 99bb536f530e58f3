//! Running transactions: from the request, through their changes, to the answer.

use super::disk::{Loser, Lsn, Record};
use super::info::Note;
use super::promises::Transfer;
use super::state::{Active, Mode, Queued, Stage, State};
use super::{Timer, WriteAheadLog};
use interleave_blocks::sessions::Status;
use interleave_model::spec::{Bank, BankOut, Service};
use interleave_sim::protocol::{Answer, Cx};

impl WriteAheadLog {
    /// Starts the transactions whose accounts are free, and answers those that only read.
    pub(super) fn admit(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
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
            cx.report(Note::Begun, || [txn.into(), Bank::print_op(&op).into()]);
            state.promises.open.push(Transfer { txn, call, op: op.clone() });
            if !state.active.iter().any(|active| !matches!(active.stage, Stage::Ending(..))) {
                cx.set_timer(Timer::Work, self.work_us, self.work_us);
            }
            (txn, Stage::Changing(0))
        };
        let _ = state.sessions.admit(request.0, request.1);
        state.active.push(Active { log: Loser { txn, request, first: 0, next: 0 }, op, stage });
    }

    /// Every transaction makes one step.
    pub(super) fn work(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        for place in 0..state.active.len() {
            let active = &state.active[place];
            let (mut log, stage) = (active.log, active.stage);
            let txn = log.txn;
            let (changes, end) = (active.op.changes(), state.end());
            let stage = match stage {
                Stage::Ending(..) => continue,
                // The last account is credited before the first is debited.
                Stage::Changing(done) if usize::from(done) < changes.len() => {
                    let (account, change) = changes[changes.len() - 1 - usize::from(done)];
                    if state.balance(account) + change < 0 {
                        cx.report(Note::RolledBack, || [txn.into()]);
                        Stage::TakingBack
                    } else {
                        let record = Record::Change { txn, account, change, before: log.next };
                        log.next = state.append(record);
                        log.first = if log.first == 0 { log.next } else { log.first };
                        state.apply(account, change, log.next);
                        let change = || format!("{} {change:+}", account.name());
                        cx.report(Note::ChangeLogged, || [log.next.into(), change().into()]);
                        Stage::Changing(done + 1)
                    }
                }
                Stage::Changing(_) => {
                    let lsn = state.append(Record::Commit { txn, request: log.request });
                    cx.report(Note::CommitLogged, || [lsn.into(), txn.into()]);
                    Stage::Ending(lsn, BankOut::Ok)
                }
                Stage::TakingBack if self.take_back(state, &mut log) => Stage::TakingBack,
                Stage::TakingBack => {
                    state.promises.take_back(txn);
                    let lsn = state.append(Record::End { txn, request: log.request });
                    Stage::Ending(lsn, BankOut::Declined)
                }
            };
            note_undo(state, end, cx);
            state.active[place].log = log;
            state.active[place].stage = stage;
        }
        self.answer(state, cx);
        self.write_log(state, cx);
        if state.active.iter().any(|active| !matches!(active.stage, Stage::Ending(..))) {
            cx.set_timer(Timer::Work, self.work_us, self.work_us);
        }
    }

    /// Answers the clients whose transactions are on disk, and starts others.
    pub(super) fn answer(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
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
                        cx.report(Note::Committed, || [log.txn.into()]);
                    }
                }
                _ => place += 1,
            }
        }
        state.promises.reached(end);
        self.admit(state, cx);
    }
}

/// Reports the record after `end`, if that record undoes a change.
pub(super) fn note_undo(state: &State, end: Lsn, cx: &mut Cx<'_, WriteAheadLog>) {
    if let Some(Record::Undo { txn, .. }) = state.tail.get((end - state.disk.end()) as usize) {
        cx.report(Note::UndoLogged, || [(end + 1).into(), (*txn).into()]);
    }
}
