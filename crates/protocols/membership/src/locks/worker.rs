//! The workers: each takes the lock, reads the file, works, and writes the file.

use super::info::Note;
use super::{Locks, Msg, SERVICE, STORAGE, Timer};
use interleave_model::types::Time;
use interleave_sim::declare::Unhashed;
use interleave_sim::protocol::Cx;

/// The state of a worker.
#[derive(Clone, Debug, Default, Hash)]
#[doc(hidden)]
pub struct Worker {
    /// The number of its latest update: on stable storage.
    pub update: u64,
    /// What it is doing.
    pub task: Task,
    /// When its lease ends, by its own clock.
    pub until: Time,
    /// Its updates that were written.
    pub done: u64,
    /// How often it has repeated a request of its present update, for the check of recovery.
    pub repeats: Unhashed<u64>,
}

/// The current task of a worker. The first number is its token.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub enum Task {
    /// Nothing.
    #[default]
    Rests,
    /// It waits for the lock.
    Waits,
    /// It reads the file.
    Reads(u64),
    /// It computes the new value from the content of the file.
    Works(u64, u64),
    /// It writes this value.
    Writes(u64, u64),
}

impl Worker {
    /// The token of the lock that the worker believes it holds.
    pub fn token(&self) -> Option<u64> {
        match self.task {
            Task::Rests | Task::Waits => None,
            Task::Reads(token) | Task::Works(token, _) | Task::Writes(token, _) => Some(token),
        }
    }

    /// Returns the state after a crash.
    pub(super) fn crashed(&self) -> Worker {
        Worker { update: self.update, ..Worker::default() }
    }
}

impl Locks {
    pub(super) fn rest(&self, cx: &mut Cx<'_, Self>) {
        if let Some((lo, hi)) = self.rest {
            cx.set_timer(Timer::Rest, lo, hi);
        }
    }

    /// Starts an update, unless one is in progress.
    pub(super) fn update(&self, worker: &mut Worker, cx: &mut Cx<'_, Self>) {
        if worker.task != Task::Rests {
            return cx.report(Note::Busy, || []);
        }
        cx.cancel_timer(Timer::Rest);
        worker.update += 1;
        worker.task = Task::Waits;
        self.ask(worker, cx);
    }

    /// Sends the next request. A timer repeats it if no answer comes.
    pub(super) fn ask(&self, worker: &Worker, cx: &mut Cx<'_, Self>) {
        match worker.task {
            Task::Rests | Task::Works(..) => return,
            Task::Waits => cx.send(SERVICE, Msg::Acquire(worker.update)),
            Task::Reads(token) => cx.send(STORAGE, Msg::Read(token)),
            Task::Writes(token, value) => cx.send(STORAGE, Msg::Write(token, value)),
        }
        cx.set_timer(Timer::Again, self.again_us, self.again_us);
    }

    pub(super) fn on_granted(
        &self,
        worker: &mut Worker,
        update: u64,
        token: u64,
        lease: Time,
        cx: &mut Cx<'_, Self>,
    ) {
        if worker.task == Task::Waits && worker.update == update {
            worker.task = Task::Reads(token);
            worker.until = cx.clock() + lease;
            cx.report(Note::Locked, || [token.into()]);
            self.ask(worker, cx);
        } else if worker.token() != Some(token) {
            cx.send(SERVICE, Msg::Release(token));
        }
    }

    pub(super) fn on_content(
        &self,
        worker: &mut Worker,
        token: u64,
        value: u64,
        cx: &mut Cx<'_, Self>,
    ) {
        if worker.task == Task::Reads(token) {
            worker.task = Task::Works(token, value);
            cx.cancel_timer(Timer::Again);
            cx.set_timer(Timer::Work, self.work.0, self.work.1);
        }
    }

    pub(super) fn on_work_done(&self, worker: &mut Worker, cx: &mut Cx<'_, Self>) {
        let Task::Works(token, value) = worker.task else { return };
        if self.clock_checked && cx.clock() >= worker.until {
            cx.report(Note::TooLate, || [token.into()]);
            return self.finish(worker, token, cx);
        }
        worker.task = Task::Writes(token, value + 1);
        self.ask(worker, cx);
    }

    pub(super) fn on_written(&self, worker: &mut Worker, token: u64, cx: &mut Cx<'_, Self>) {
        if matches!(worker.task, Task::Writes(own, _) if own == token) {
            worker.done += 1;
            self.finish(worker, token, cx);
        }
    }

    pub(super) fn on_refused(
        &self,
        worker: &mut Worker,
        token: u64,
        seen: u64,
        cx: &mut Cx<'_, Self>,
    ) {
        if worker.token() == Some(token) {
            cx.report(Note::FencedOff, || [token.into(), seen.into()]);
            self.finish(worker, token, cx);
        }
    }

    fn finish(&self, worker: &mut Worker, token: u64, cx: &mut Cx<'_, Self>) {
        worker.task = Task::Rests;
        *worker.repeats = 0;
        cx.cancel_timer(Timer::Again);
        cx.report(Note::Unlocked, || [token.into()]);
        cx.send(SERVICE, Msg::Release(token));
        self.rest(cx);
    }
}
