//! Writing to disk: the log, the pages after their log records, and checkpoints.

use std::rc::Rc;

use super::disk::{Checkpoint, Lsn, Persisted, Record, Sector};
use super::info::Note;
use super::state::{Mode, PageWrite, Stage, State, Sync};
use super::{Timer, WriteAheadLog};
use interleave_model::spec::Account;
use interleave_sim::protocol::Cx;

impl WriteAheadLog {
    /// Writes records to disk, if one of them is waited for and the log is not being written.
    pub(super) fn write_log(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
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
            cx.set_timer(Timer::Log, self.disk_us, self.disk_us);
        }
    }

    /// The records that were being written are on disk.
    pub(super) fn log_written(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        let Some(Sync { count, .. }) = state.sync.take() else { return };
        let records: Vec<Record> = state.tail.drain(..count as usize).collect();
        state.disk.log.extend(records.into_iter().map(Sector::Whole));
        state.syncs += 1;
        cx.report(Note::LogWritten, || [state.disk.end().into()]);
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
                cx.report(Note::PageWaits, || [account.name().into(), page.lsn.into()]);
                return self.write_log(state, cx);
            }
            state.to_write.remove(0);
            let arrives = match self.left {
                Some(left) => left == Persisted::Everything,
                None => cx.choose(2) == 0,
            };
            state.page_write = Some(PageWrite { account, page, arrives });
            cx.set_timer(Timer::Page, self.disk_us, self.disk_us);
        }
    }

    /// The page that was being written is on disk.
    pub(super) fn page_written(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        let Some(PageWrite { account, page, .. }) = state.page_write.take() else { return };
        state.disk.pages[usize::from(account.0)] = page;
        let frame = state.frame(account);
        frame.dirty = if frame.page.lsn == page.lsn { 0 } else { page.lsn + 1 };
        cx.report(Note::PageWritten, || [account.name().into()]);
        self.write_page(state, cx);
    }

    /// Begins to write all changed pages. Those that are left from the last round go first.
    pub(super) fn write_pages(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        for account in Account::all() {
            if state.frame(account).dirty != 0 && !state.to_write.contains(&account) {
                state.to_write.push(account);
            }
        }
        self.write_page(state, cx);
    }

    /// Appends a record with what recovery needs to know of the log so far.
    pub(super) fn take_checkpoint(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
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
        cx.report(Note::Checkpoint, || [lsn.into()]);
    }
}
