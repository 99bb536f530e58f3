//! The producer: it sends each job until the queue answers, or its attempts are used up.

use std::collections::BTreeMap;

use super::info::Note;
use super::{Job, Msg, QUEUE, Timer, WorkQueue};
use interleave_blocks::deliveries::Numbers;
use interleave_model::types::{MILLISECOND, Time};
use interleave_sim::load::Fate;
use interleave_sim::protocol::Cx;

/// How often a job is sent, and how long the producer waits each time.
const ATTEMPTS: u64 = 3;
const TIMEOUT: Time = 300 * MILLISECOND;

#[derive(Clone, Debug, Default, Hash)]
#[doc(hidden)]
pub struct Producer {
    /// The number of the last job. It is on stable storage, so that no number is used twice.
    pub produced: u64,
    pub unconfirmed: BTreeMap<u64, Attempts>,
    /// The jobs that the queue has confirmed, and the latest of them.
    pub confirmed: Numbers,
    pub last_confirmed: Option<u64>,
    pub refused: u64,
}

/// A job that waits for the queue's answer.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Attempts {
    job: Job,
    count: u64,
    /// The user's request that it stands for, if it comes from the load.
    arrival: Option<u64>,
}

impl Producer {
    pub fn crashed(&self) -> Producer {
        Producer { unconfirmed: BTreeMap::new(), ..self.clone() }
    }

    pub fn produce(&mut self, is_poison: bool, arrival: Option<u64>, cx: &mut Cx<'_, WorkQueue>) {
        self.produced += 1;
        let job = Job { number: self.produced, is_poison };
        let mut attempts = Attempts { job, count: 0, arrival };
        attempts.send(cx);
        self.unconfirmed.insert(job.number, attempts);
    }

    pub fn on_stored(&mut self, number: u64, cx: &mut Cx<'_, WorkQueue>) {
        if self.end(number, Fate::Answered, cx) {
            self.confirmed.insert(number);
            self.last_confirmed = Some(number);
        }
    }

    pub fn on_full(&mut self, number: u64, cx: &mut Cx<'_, WorkQueue>) {
        self.refused += u64::from(self.end(number, Fate::Refused, cx));
    }

    pub fn on_timeout(&mut self, number: u64, cx: &mut Cx<'_, WorkQueue>) {
        match self.unconfirmed.get_mut(&number) {
            Some(attempts) if attempts.count < ATTEMPTS => attempts.send(cx),
            _ => {
                cx.report(Note::GaveUp, || [number.into()]);
                self.end(number, Fate::TimedOut, cx);
            }
        }
    }

    /// Stops sending a job. Returns false if it had ended before.
    fn end(&mut self, number: u64, fate: Fate, cx: &mut Cx<'_, WorkQueue>) -> bool {
        let Some(attempts) = self.unconfirmed.remove(&number) else { return false };
        cx.cancel_timer_for(Timer::Resend, number);
        if let Some(arrival) = attempts.arrival {
            cx.finish(arrival, fate);
        }
        true
    }
}

impl Attempts {
    fn send(&mut self, cx: &mut Cx<'_, WorkQueue>) {
        self.count += 1;
        cx.count_attempt();
        cx.send(QUEUE, Msg::Send { job: self.job });
        cx.set_timer_for(Timer::Resend, self.job.number, TIMEOUT);
    }
}
