//! Workers with a bounded queue before them: the part of a server that takes time.
//!
//! Jobs are served in the order of their arrival. The protocol declares a timer for the end of a
//! job, and calls [`Station::finish`] from `on_timer_for` with its key.

use std::collections::{BTreeMap, VecDeque};

use interleave_model::types::Time;
use interleave_sim::Jobs;
use interleave_sim::declare::Unhashed;
use interleave_sim::protocol::{Cx, Protocol, TimerTag};

/// The size of a station.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Size {
    /// How many jobs are served at once.
    pub workers: u32,
    /// How many jobs can wait.
    pub queue: u32,
}

/// The true time of a job's arrival, for the metrics.
type ArrivedAt = Unhashed<Time>;

/// The jobs that wait, and those that are being served. A crash loses all of them.
#[derive(Clone, Debug, Hash)]
pub struct Station<J> {
    size: Size,
    done: TimerTag,
    /// Each job with its service time.
    waiting: VecDeque<(J, Time, ArrivedAt)>,
    running: BTreeMap<u64, (J, ArrivedAt)>,
    started: u64,
    /// See [`Station::count_own`].
    own_waiting: Unhashed<u32>,
}

impl<J> Station<J> {
    /// Creates an idle station. The timer `done` marks the end of a job.
    pub fn new(size: Size, done: impl Into<TimerTag>) -> Station<J> {
        let (waiting, running) = (VecDeque::new(), BTreeMap::new());
        Station { size, done: done.into(), waiting, running, started: 0, own_waiting: Unhashed(0) }
    }

    /// Takes a job with its service time. Returns it if the queue is full.
    pub fn offer<P: Protocol>(&mut self, job: J, time: Time, cx: &mut Cx<'_, P>) -> Result<(), J> {
        if self.len() >= self.size.workers + self.size.queue {
            return Err(job);
        }
        self.waiting.push_back((job, time, Unhashed(cx.true_time())));
        self.start_next(cx);
        Ok(())
    }

    /// Takes work of the server itself, which gets the next free worker however many jobs wait.
    #[doc(hidden)]
    pub fn offer_own<P: Protocol>(&mut self, job: J, time: Time, cx: &mut Cx<'_, P>) {
        self.waiting.push_front((job, time, Unhashed(cx.true_time())));
        self.start_next(cx);
    }

    /// Tells the metrics how much such work waits that has not been offered yet.
    #[doc(hidden)]
    pub fn count_own<P: Protocol>(&mut self, waiting: u32, cx: &mut Cx<'_, P>) {
        if std::mem::replace(&mut *self.own_waiting, waiting) != waiting {
            self.count_jobs(cx);
        }
    }

    /// Like [`Station::finish`] for such work, which does not count in the latency of the server.
    #[doc(hidden)]
    pub fn finish_own<P: Protocol>(&mut self, key: u64, cx: &mut Cx<'_, P>) {
        self.running.remove(&key);
        self.start_next(cx);
    }

    /// Returns the job whose timer has fired, and starts the next one.
    pub fn finish<P: Protocol>(&mut self, key: u64, cx: &mut Cx<'_, P>) -> Option<J> {
        let job = self.running.remove(&key);
        self.start_next(cx);
        let (job, arrived_at) = job?;
        cx.count_finished(*arrived_at);
        Some(job)
    }

    /// The job whose timer has that key. It keeps its worker until [`Station::finish`].
    pub fn served(&self, key: u64) -> Option<&J> {
        self.running.get(&key).map(|(job, _)| job)
    }

    /// Removes the waiting jobs that are no longer wanted, and returns them.
    pub fn discard(&mut self, unwanted: impl Fn(&J) -> bool) -> Vec<J> {
        let (gone, kept): (VecDeque<_>, _) = self.waiting.drain(..).partition(|it| unwanted(&it.0));
        self.waiting = kept;
        gone.into_iter().map(|(job, ..)| job).collect()
    }

    /// The jobs in the queue, the oldest first.
    pub fn waiting(&self) -> impl ExactSizeIterator<Item = &J> + DoubleEndedIterator {
        self.waiting.iter().map(|(job, ..)| job)
    }

    /// The jobs that are being served.
    pub fn running(&self) -> impl ExactSizeIterator<Item = &J> {
        self.running.values().map(|(job, _)| job)
    }

    /// The number of jobs that wait or are being served.
    pub fn len(&self) -> u32 {
        (self.waiting.len() + self.running.len()) as u32
    }

    /// Returns true if the station is idle.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    fn start_next<P: Protocol>(&mut self, cx: &mut Cx<'_, P>) {
        if (self.running.len() as u32) < self.size.workers
            && let Some((job, time, arrived_at)) = self.waiting.pop_front()
        {
            self.started += 1;
            self.running.insert(self.started, (job, arrived_at));
            cx.work(self.done, self.started, time);
        }
        self.count_jobs(cx);
    }

    fn count_jobs<P: Protocol>(&self, cx: &mut Cx<'_, P>) {
        let waiting = self.waiting.len() as u32 + *self.own_waiting;
        cx.count_jobs(Jobs::new(waiting, self.running.len() as u32, self.size.workers));
    }
}
