//! A consumer: it asks for a job, works on it, and deletes it.

use std::collections::VecDeque;

use super::info::Note;
use super::{Job, Msg, QUEUE, Timer, WorkQueue};
use interleave_blocks::deliveries::{Consumed, Numbers};
use interleave_model::types::{SECOND, Time};
use interleave_sim::Jobs;
use interleave_sim::declare::Unhashed;
use interleave_sim::protocol::Cx;

/// How long an idle consumer waits before it asks again.
pub const POLL: Time = SECOND;

#[derive(Clone, Debug, Default, Hash)]
#[doc(hidden)]
pub struct Consumer {
    /// The job in progress, with its handle. More follow if a repeated request was answered too.
    pub jobs: VecDeque<(Job, u64)>,
    /// The true time at which the job in progress began.
    began_at: Unhashed<Time>,
    handles: Numbers,
    /// The jobs that were completed. Their effects outlast a crash.
    pub done: Consumed,
    pub failures: u64,
}

impl Consumer {
    pub fn crashed(&self) -> Consumer {
        Consumer { jobs: VecDeque::new(), ..self.clone() }
    }

    /// Begins the next job, or asks for one. No job may be in progress.
    pub fn take_next(&mut self, config: &WorkQueue, cx: &mut Cx<'_, WorkQueue>) {
        *self.began_at = cx.true_time();
        cx.count_jobs(Jobs::at_one_worker(self.jobs.len()));
        if let Some((_, handle)) = self.jobs.front() {
            cx.cancel_timer(Timer::Poll);
            cx.work(Timer::Work, *handle, config.work_us);
        } else {
            cx.send(QUEUE, Msg::Receive);
            cx.set_timer(Timer::Poll, POLL, POLL);
        }
    }

    pub fn on_deliver(
        &mut self,
        config: &WorkQueue,
        job: Job,
        handle: u64,
        cx: &mut Cx<'_, WorkQueue>,
    ) {
        if self.handles.insert(handle) {
            self.jobs.push_back((job, handle));
            if self.jobs.len() == 1 {
                self.take_next(config, cx);
            }
        }
    }

    pub fn on_work_done(&mut self, config: &WorkQueue, cx: &mut Cx<'_, WorkQueue>) {
        let Some((Job { number, is_poison }, handle)) = self.jobs.pop_front() else { return };
        cx.count_finished(*self.began_at);
        if is_poison {
            self.failures += 1;
            cx.report(Note::JobFailed, || [number.into()]);
        } else {
            self.done.record(0, number);
            cx.count_served();
            cx.report(Note::JobDone, || [number.into()]);
        }

        if config.ack_after_work && (!is_poison || config.deleted_on_failure) {
            cx.send(QUEUE, Msg::Delete { number, handle });
        }
        self.take_next(config, cx);
    }
}
