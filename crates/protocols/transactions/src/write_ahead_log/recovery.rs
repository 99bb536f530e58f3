//! Recovery in three passes (Mohan et al. 1992, §6): analysis, redo, undo.
//!
//! The passes do not depend on time, so that a panel can show what a crash at this moment
//! would leave.

use super::disk::{Checkpoint, Loser, Lsn, NO_REQUEST, Record};
use super::info::Note;
use super::state::{Mode, State};
use super::transactions::note_undo;
use super::{Timer, WriteAheadLog};
use interleave_model::spec::BankOut;
use interleave_sim::protocol::Cx;

impl WriteAheadLog {
    /// Recovery makes one step.
    pub(super) fn recover_on(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        let end = state.end();
        match state.mode {
            Mode::Running => return,
            Mode::Analysis => {
                self.analyse(state);
                if !self.no_checksum {
                    cx.report(Note::LogVerified, || [(end - state.end()).into()]);
                }
                let losers = state.losers.len() as u64;
                cx.report(Note::Analysed, || [state.disk.end().into(), losers.into()]);
            }
            Mode::Redo(first) => self.redo_on(state, first, cx),
            Mode::Undo => {
                if !self.undo(state) {
                    state.mode = Mode::Running;
                    cx.report(Note::Recovered, || []);
                    self.take_checkpoint(state, cx);
                    return self.admit(state, cx);
                }
                cx.report(Note::Undone, || []);
                note_undo(state, end, cx);
            }
        }
        cx.set_timer(Timer::Work, self.work_us, self.work_us);
    }

    /// Makes one step of the redo pass from record `first` on, and reports it.
    fn redo_on(&self, state: &mut State, first: Lsn, cx: &mut Cx<'_, Self>) {
        self.redo(state);
        let redone = match state.mode {
            Mode::Redo(next) => Some(next - 1),
            _ => None,
        };

        let is_change = |lsn: &Lsn| {
            matches!(state.disk.record(*lsn), Some(Record::Change { .. } | Record::Undo { .. }))
        };
        let skipped = (first..redone.unwrap_or(state.disk.end() + 1)).filter(is_change).count();
        if skipped > 0 {
            cx.report(Note::RedoSkipped, || [(skipped as u64).into()]);
        }
        if let Some(lsn) = redone {
            cx.report(Note::Redone, || [lsn.into()]);
        }
    }

    /// Reads the log from the last checkpoint on: which transactions have no outcome, and from where
    /// on pages may be out of date.
    pub(super) fn analyse(&self, state: &mut State) {
        state.disk.cut_off(!self.no_checksum);
        let (start, end) = (state.disk.start, state.disk.end());
        let checkpoint = state.disk.checkpoint;
        let mut tables = match state.disk.record(checkpoint) {
            Some(Record::Checkpoint(tables)) => (**tables).clone(),
            _ => Checkpoint::default(),
        };
        for lsn in (checkpoint + 1).max(start)..=end {
            let Some(record) = state.disk.record(lsn).cloned() else { break };
            note_record(&mut tables, lsn, &record);
        }
        let records = (start..=end).filter_map(|lsn| state.disk.record(lsn));
        let committed: Vec<u64> = records
            .filter_map(|record| match record {
                Record::Commit { txn, .. } => Some(*txn),
                _ => None,
            })
            .collect();
        state.promises.compare(&|txn| committed.contains(&txn));
        state.losers = tables.active;
        state.sessions = tables.sessions;
        let redo = tables.dirty.iter().map(|(_, lsn)| *lsn).min().unwrap_or(end + 1);
        state.mode = Mode::Redo(redo);
    }

    /// Repeats the next change that its page does not have. Returns false if there is none left.
    pub(super) fn redo(&self, state: &mut State) -> bool {
        let Mode::Redo(mut lsn) = state.mode else { return false };
        while lsn <= state.disk.end() {
            let change = match state.disk.record(lsn) {
                Some(
                    Record::Change { account, change, .. } | Record::Undo { account, change, .. },
                ) => Some((*account, *change)),
                _ => None,
            };
            lsn += 1;
            state.mode = Mode::Redo(lsn);
            let Some((account, change)) = change else { continue };
            if self.page_number_ignored || state.frame(account).page.lsn < lsn - 1 {
                state.apply(account, change, lsn - 1);
                return true;
            }
        }
        state.mode = Mode::Undo;
        false
    }

    /// Undoes the latest change of a transaction without an outcome. Returns false if there is
    /// none left.
    pub(super) fn undo(&self, state: &mut State) -> bool {
        let latest = state.losers.iter().enumerate().max_by_key(|(_, loser)| loser.next);
        let Some((place, _)) = latest else { return false };
        let mut loser = state.losers[place];
        let more = self.take_back(state, &mut loser);
        state.losers[place] = loser;
        if !more {
            state.losers.remove(place);
            // The client has no answer and may ask again.
            state.append(Record::End { txn: loser.txn, request: NO_REQUEST });
        }
        true
    }

    /// Undoes one change of a transaction and writes that to the log, so that no later recovery
    /// does it again. Returns false if nothing is left to undo.
    pub(super) fn take_back(&self, state: &mut State, loser: &mut Loser) -> bool {
        let tail = (state.disk.end() + 1, &state.tail);
        let record = match loser.next.checked_sub(tail.0) {
            Some(place) => tail.1.get(place as usize),
            None => state.disk.record(loser.next),
        };
        match record.cloned() {
            Some(Record::Change { txn, account, change, before }) => {
                let undo = Record::Undo { txn, account, change: -change, next: before };
                let lsn = match self.undo_not_logged {
                    true => state.end(),
                    false => state.append(undo),
                };
                state.apply(account, -change, lsn);
                loser.next = before;
            }
            _ => loser.next = 0,
        }
        loser.next != 0
    }

    /// Recovers at once.
    pub(super) fn recover(&self, state: &mut State) {
        self.analyse(state);
        while self.redo(state) {}
        while self.undo(state) {}
        state.mode = Mode::Running;
    }
}

/// What a record changes in the tables of the analysis.
fn note_record(tables: &mut Checkpoint, lsn: Lsn, record: &Record) {
    match record {
        Record::Change { txn, account, .. } | Record::Undo { txn, account, .. } => {
            let next = match record {
                Record::Undo { next, .. } => *next,
                _ => lsn,
            };
            match tables.active.iter_mut().find(|loser| loser.txn == *txn) {
                Some(loser) => loser.next = next,
                None => {
                    tables.active.push(Loser { txn: *txn, request: NO_REQUEST, first: lsn, next });
                }
            }
            if !tables.dirty.iter().any(|(dirty, _)| dirty == account) {
                tables.dirty.push((*account, lsn));
            }
        }
        Record::Commit { txn, request } | Record::End { txn, request } => {
            tables.active.retain(|loser| loser.txn != *txn);
            let out = match record {
                Record::Commit { .. } => BankOut::Ok,
                _ => BankOut::Declined,
            };
            if *request != NO_REQUEST {
                tables.sessions.finish(request.0, request.1, out);
            }
        }
        Record::Checkpoint(_) => {}
    }
}
