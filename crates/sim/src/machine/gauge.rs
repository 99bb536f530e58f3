//! What a queue and its workers have done over time: its length, their busy share, and the latency.

use std::sync::Arc;

use super::meter::SLICE;
use interleave_model::types::Time;

/// Shares are counted in millionths.
const WHOLE: u64 = 1_000_000;
/// Copies of a run share their readings in blocks of this many.
const BLOCK: usize = 32;

/// The jobs at a node at one moment.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Jobs {
    /// Jobs that wait for a worker.
    pub waiting: u32,
    /// Jobs that have one.
    pub running: u32,
    /// The number of workers.
    pub workers: u32,
}

impl Jobs {
    /// Returns the jobs with these counts.
    pub fn new(waiting: u32, running: u32, workers: u32) -> Jobs {
        Jobs { waiting, running, workers }
    }

    /// So many jobs at a single worker.
    pub fn at_one_worker(jobs: usize) -> Jobs {
        Jobs { waiting: jobs.saturating_sub(1) as u32, running: u32::from(jobs > 0), workers: 1 }
    }
}

/// How much a node was used in some period.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Usage {
    /// The messages and jobs that waited at the end of the period.
    pub queue: u32,
    /// The share of its workers' time that was used, in tenths of a per cent.
    pub busy_permille: u32,
    /// The mean time from arrival to end of the work that it has finished, if there was any.
    pub latency: Option<Time>,
    /// The messages that found its queue full.
    pub lost: u64,
}

impl Usage {
    /// The usage of a node whose messages pass this queue, and then become jobs in another.
    pub(crate) fn then(self, other: Usage) -> Usage {
        let sum = self.latency.unwrap_or(0) + other.latency.unwrap_or(0);
        Usage {
            queue: self.queue + other.queue,
            busy_permille: self.busy_permille.max(other.busy_permille),
            latency: self.latency.or(other.latency).map(|_| sum),
            lost: self.lost + other.lost,
        }
    }
}

/// The measurements of one queue.
#[derive(Clone, Debug, Default)]
pub struct Gauge {
    latest: Reading,
    is_used: bool,
    /// The last reading of each earlier [`SLICE`] in which something changed. It is no `Chunks`,
    /// because programs rely on `Core` being `Send`.
    past: Arc<Vec<Arc<Vec<Reading>>>>,
}

/// The state from a time on, and sums over all that came before.
#[derive(Clone, Copy, Debug, Default)]
struct Reading {
    at: Time,
    waiting: u32,
    share: u32,
    /// The integral of `share` over time.
    busy: u64,
    finished: u64,
    latency: Time,
    lost: u64,
}

impl Reading {
    fn at(self, at: Time) -> Reading {
        let busy = self.busy + u64::from(self.share) * at.saturating_sub(self.at);
        Reading { at: at.max(self.at), busy, ..self }
    }
}

impl Gauge {
    /// Records the jobs from now on.
    pub fn set(&mut self, jobs: Jobs, now: Time) {
        let share = (WHOLE * u64::from(jobs.running)).checked_div(jobs.workers.into());
        self.is_used |= jobs.waiting + jobs.running > 0;
        let latest = self.advance(now);
        (latest.waiting, latest.share) = (jobs.waiting, share.unwrap_or(0).min(WHOLE) as u32);
    }

    /// Records the end of a job.
    pub fn count_job(&mut self, arrived_at: Time, now: Time) {
        self.is_used = true;
        let latest = self.advance(now);
        latest.finished += 1;
        latest.latency += now - arrived_at;
    }

    /// Records that a message has found the queue full.
    pub fn count_loss(&mut self, now: Time) {
        self.advance(now).lost += 1;
    }

    /// Returns true if it has ever had a job.
    pub fn is_used(&self) -> bool {
        self.is_used
    }

    /// The usage in a period that excludes its end. Each bound is the end of a [`SLICE`], or not before
    /// the present.
    pub fn between(&self, from: Time, to: Time) -> Usage {
        let (first, last) = (self.before(from), self.before(to));
        let share = (last.busy - first.busy).checked_div(to - from).unwrap_or(0);
        Usage {
            queue: last.waiting,
            busy_permille: ((share + 500) / 1_000) as u32,
            latency: (last.latency - first.latency).checked_div(last.finished - first.finished),
            lost: last.lost - first.lost,
        }
    }

    fn advance(&mut self, now: Time) -> &mut Reading {
        if now / SLICE > self.latest.at / SLICE {
            let blocks = Arc::make_mut(&mut self.past);
            match blocks.last_mut().filter(|block| block.len() < BLOCK) {
                Some(block) => Arc::make_mut(block).push(self.latest),
                None => blocks.push(Arc::new(vec![self.latest])),
            }
        }
        self.latest = self.latest.at(now);
        &mut self.latest
    }

    fn before(&self, at: Time) -> Reading {
        if self.latest.at < at || !at.is_multiple_of(SLICE) {
            return self.latest.at(at);
        }
        let earlier = &self.past[..self.past.partition_point(|block| block[0].at < at)];
        let last = earlier.last().and_then(|block| block.iter().rfind(|it| it.at < at));
        last.copied().unwrap_or_default().at(at)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use interleave_model::types::{MILLISECOND, SECOND};

    #[test]
    fn every_slice_of_a_long_run_keeps_its_queue() {
        let mut gauge = Gauge::default();
        for nth in 0..100 {
            gauge.set(Jobs::at_one_worker(nth as usize + 1), nth * SLICE + 1);
        }
        let queues = (0..100).map(|nth| gauge.between(nth * SLICE, (nth + 1) * SLICE).queue);
        assert_eq!(Vec::from_iter(queues), Vec::from_iter(0..100));
    }

    #[test]
    fn a_period_counts_only_its_own_work() {
        let mut gauge = Gauge::default();
        gauge.set(Jobs { waiting: 3, running: 1, workers: 2 }, 600 * MILLISECOND);
        gauge.count_job(600 * MILLISECOND, 2_100 * MILLISECOND);
        gauge.set(Jobs { waiting: 0, running: 0, workers: 2 }, 2_100 * MILLISECOND);

        let usage =
            |queue, busy_permille, latency| Usage { queue, busy_permille, latency, lost: 0 };
        let seconds = [0, 1, 2, 3].map(|nth| gauge.between(nth * SECOND, (nth + 1) * SECOND));
        let ended = usage(0, 50, Some(1_500 * MILLISECOND));
        assert_eq!(seconds, [usage(3, 200, None), usage(3, 500, None), ended, usage(0, 0, None)]);
    }
}
