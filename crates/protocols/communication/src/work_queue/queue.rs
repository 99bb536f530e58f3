//! The queue: visible and hidden jobs, receipt handles and dead letters.

use std::collections::{BTreeMap, VecDeque};

use super::consumer::POLL;
use super::info::Note;
use super::{Job, Msg, PRODUCER, QUEUE, Timer, WorkQueue};
use crate::display::InTransit;
use interleave_blocks::deliveries::Numbers;
use interleave_model::types::{NodeId, Time};
use interleave_sim::Jobs;
use interleave_sim::chunks::Chunks;
use interleave_sim::protocol::Cx;

/// How long a request for a job stands. It outlasts one lost repetition.
const LONG_POLL: Time = 5 * POLL / 2;

#[derive(Clone, Debug, Default, Hash)]
#[doc(hidden)]
pub struct Queue {
    /// The visible and the hidden jobs, by their numbers.
    pub entries: BTreeMap<u64, Entry>,
    /// The visible jobs, in the order in which they are handed out.
    pub visible: VecDeque<u64>,
    pub dead: Chunks<Job>,
    /// The jobs that were ever stored.
    known: Numbers,
    /// The jobs for which there was no room. The producer may know that, so no late copy is stored.
    refused: Numbers,
    /// The number of deliveries, which is also the latest receipt handle.
    pub handles: u64,
    /// The consumers that wait for a job, the longest waiting first.
    idle: VecDeque<NodeId>,
    /// For the properties: the job that a consumer has deleted last, and the numbers of deletions and
    /// of crashes.
    pub last_deleted: Option<u64>,
    deletions: u64,
    pub crashes: u64,
    pub in_transit: InTransit,
}

/// A stored job.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Entry {
    pub job: Job,
    /// How often it was handed out.
    pub receives: u64,
    /// The handle of its latest delivery.
    handle: Option<u64>,
    pub is_hidden: bool,
}

impl Queue {
    /// The queue after a crash. Its timers are gone, so every job is visible.
    pub fn crashed(&self) -> Queue {
        let mut queue = Queue { idle: VecDeque::new(), crashes: self.crashes + 1, ..self.clone() };
        queue.entries.values_mut().for_each(|entry| entry.is_hidden = false);
        queue.visible = queue.entries.keys().copied().collect();
        queue
    }

    /// The queue without its jobs. Handles stay unique.
    pub fn wiped(&self) -> Queue {
        Queue { handles: self.handles, crashes: self.crashes + 1, ..Queue::default() }
    }

    pub fn on_send(&mut self, config: &WorkQueue, job: Job, cx: &mut Cx<'_, WorkQueue>) {
        let number = job.number;
        if self.known.contains(number) && !config.resend_unnoticed {
            cx.report(Note::AlreadyStored, || [number.into()]);
        } else if self.room(config) > 0 && !self.refused.contains(number) {
            cx.report(Note::Stored, || [number.into()]);
            self.store(job);
        } else if !config.dropped_when_full {
            self.refused.insert(number);
            cx.report(Note::Full, || [number.into()]);
            return cx.send(PRODUCER, Msg::Full { number });
        }
        cx.send(PRODUCER, Msg::Stored { number });
        self.hand_out(config, cx);
    }

    pub fn on_receive(&mut self, config: &WorkQueue, from: NodeId, cx: &mut Cx<'_, WorkQueue>) {
        if !self.idle.contains(&from) {
            self.idle.push_back(from);
        }
        cx.set_timer_for(Timer::LongPoll, from.0.into(), LONG_POLL);
        self.hand_out(config, cx);
    }

    pub fn on_silent(&mut self, consumer: NodeId, cx: &mut Cx<'_, WorkQueue>) {
        self.idle.retain(|&other| other != consumer);
        cx.report(Note::RequestExpired, || [consumer.into()]);
    }

    pub fn on_delete(&mut self, number: u64, handle: u64, cx: &mut Cx<'_, WorkQueue>) {
        let Some(entry) = self.entries.get(&number) else { return };
        if entry.handle != Some(handle) {
            return cx.report(Note::StaleHandle, || [number.into()]);
        }
        match entry.is_hidden {
            true => cx.cancel_timer_for(Timer::Visibility, number),
            false => self.visible.retain(|&other| other != number),
        }
        self.entries.remove(&number);
        self.last_deleted = Some(number);
        self.deletions += 1;
        cx.report(Note::Deleted, || [number.into()]);
    }

    pub fn on_visible(&mut self, config: &WorkQueue, number: u64, cx: &mut Cx<'_, WorkQueue>) {
        let Some(entry) = self.entries.get_mut(&number) else { return };
        entry.is_hidden = false;
        self.visible.push_back(number);
        cx.report(Note::VisibleAgain, || [number.into()]);
        self.hand_out(config, cx);
    }

    /// Moves as many dead letters back as there is room for, the latest ones if not all fit.
    pub fn redrive(&mut self, config: &WorkQueue, cx: &mut Cx<'_, WorkQueue>) {
        let staying = self.dead.len().saturating_sub(self.room(config));
        let jobs: Vec<Job> = self.dead.range(staying, self.dead.len()).copied().collect();
        self.dead.truncate(staying);
        cx.report(Note::Redriven, || [(jobs.len() as u64).into(), staying.into()]);
        jobs.into_iter().for_each(|job| self.store(job));
        self.hand_out(config, cx);
    }

    /// Tells the metrics how many jobs wait for a consumer, if this is the queue's node.
    pub fn count_jobs(&self, cx: &mut Cx<'_, WorkQueue>) {
        if cx.me() == QUEUE {
            cx.count_jobs(Jobs::new(self.visible.len() as u32, 0, 0));
        }
    }

    /// The number of jobs that were handed out and can still come back.
    pub fn hidden(&self) -> u64 {
        (self.entries.len() - self.visible.len()) as u64
    }

    /// The number of jobs that were stored, and have left without a consumer's deletion.
    pub fn vanished(&self) -> u64 {
        let explained = self.entries.len() as u64 + self.dead.len() + self.deletions;
        self.known.len().saturating_sub(explained)
    }

    fn room(&self, config: &WorkQueue) -> u64 {
        config.capacity.saturating_sub(self.entries.len() as u64)
    }

    fn store(&mut self, job: Job) {
        self.known.insert(job.number);
        self.entries.entry(job.number).or_insert_with(|| {
            self.visible.push_back(job.number);
            Entry { job, receives: 0, handle: None, is_hidden: false }
        });
    }

    /// Gives visible jobs to idle consumers.
    fn hand_out(&mut self, config: &WorkQueue, cx: &mut Cx<'_, WorkQueue>) {
        while let Some(&consumer) = self.idle.front()
            && let Some(number) = self.visible.pop_front()
            && let Some(entry) = self.entries.remove(&number)
        {
            if config.max_receives.is_some_and(|most| entry.receives >= most) {
                cx.report(Note::DeadLetter, || [number.into(), entry.receives.into()]);
                self.dead.push(entry.job);
                continue;
            }

            self.idle.pop_front();
            cx.cancel_timer_for(Timer::LongPoll, consumer.0.into());
            self.handles += 1;
            cx.send(consumer, Msg::Deliver { job: entry.job, handle: self.handles });
            if config.ack_after_work {
                let (receives, handle) = (entry.receives + 1, Some(self.handles));
                self.entries.insert(number, Entry { receives, handle, is_hidden: true, ..entry });
                cx.set_timer_for(Timer::Visibility, number, config.visibility_us);
            } else {
                self.in_transit.push(number, cx.true_time());
            }
        }
    }
}
