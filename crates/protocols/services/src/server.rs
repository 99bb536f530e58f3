//! A plain server: one worker behind a bounded queue, and what its card shows.

use std::collections::VecDeque;

use interleave_blocks::station::{Size, Station};
use interleave_model::types::{MILLISECOND, NodeId, NodeNames, SECOND, Time};
use interleave_model::view::{Card, Field, Tone, Value};
use interleave_sim::declare::Unhashed;
use interleave_sim::protocol::{Cx, Protocol, TimerTag};
use interleave_sim::truth::Truth;

/// How far [`Usage`] looks back.
const WINDOW: Time = SECOND;
/// From this share of busy time on, in per cent, a card warns.
const NEARLY_FULL: u64 = 95;

/// A worker with its queue. A crash loses all jobs.
#[derive(Clone, Debug, Hash)]
pub struct Server<J> {
    station: Station<J>,
    served: u64,
    usage: Unhashed<Usage>,
}

impl<J> Server<J> {
    /// Creates an idle server at which `queue` jobs can wait. The timer `done` ends a job.
    pub fn new(queue: u32, done: impl Into<TimerTag>) -> Server<J> {
        let station = Station::new(Size { workers: 1, queue }, done);
        Server { station, served: 0, usage: Unhashed::default() }
    }

    /// Takes a job with its service time. Returns it if the queue is full.
    pub fn offer<P: Protocol>(&mut self, job: J, time: Time, cx: &mut Cx<'_, P>) -> Result<(), J> {
        self.station.offer(job, time, cx)?;
        self.usage.set(true, cx.true_time());
        Ok(())
    }

    /// Returns the job whose timer has fired, and starts the next one.
    pub fn finish<P: Protocol>(&mut self, key: u64, cx: &mut Cx<'_, P>) -> Option<J> {
        let job = self.station.finish(key, cx)?;
        self.served += 1;
        self.usage.set(!self.station.is_empty(), cx.true_time());
        Some(job)
    }

    /// Removes all jobs from the queue. The worker continues with its job.
    pub fn clear_queue(&mut self) {
        self.station.discard(|_| true);
    }

    /// The jobs in the queue, the oldest first.
    pub fn waiting(&self) -> impl ExactSizeIterator<Item = &J> {
        self.station.waiting()
    }

    /// The job that the worker has.
    pub fn running(&self) -> Option<&J> {
        self.station.running().next()
    }

    /// The fields `waiting`, `jobs` (with the one at the worker) and `served`.
    pub fn fields(&self) -> Vec<Field> {
        let waiting = self.waiting().len() as u64;
        vec![
            field("waiting", waiting),
            field("jobs", self.station.len()),
            field("served", self.served),
        ]
    }

    /// The field `busy_percent`, of the last second.
    pub fn busy_field(&self, truth: Truth<'_>) -> Field {
        field("busy_percent", self.usage.percent(truth.now()))
    }

    /// Adds to a card how busy the server was in the last second.
    pub fn with_usage(&self, card: Card, truth: Truth<'_>) -> Card {
        self.usage.add_to(card, truth.now())
    }
}

/// When a worker was busy lately, in true time. It is only for pictures.
#[derive(Clone, Debug, Default)]
pub struct Usage {
    /// The start and end of each busy period that has ended within the window.
    periods: VecDeque<(Time, Time)>,
    busy_since: Option<Time>,
}

impl Usage {
    /// Records whether the worker is busy from now on.
    pub fn set(&mut self, is_busy: bool, now: Time) {
        if is_busy {
            self.busy_since.get_or_insert(now);
        } else if let Some(start) = self.busy_since.take() {
            while self.periods.front().is_some_and(|(_, end)| end + WINDOW < now) {
                self.periods.pop_front();
            }
            self.periods.push_back((start, now));
        }
    }

    /// The share of the last second in which the worker was busy, in per cent.
    pub fn percent(&self, now: Time) -> u64 {
        let from = now.saturating_sub(WINDOW);
        let periods = self.periods.iter().copied().chain(self.busy_since.map(|start| (start, now)));
        let busy: Time = periods.map(|(start, end)| end.saturating_sub(start.max(from))).sum();
        (100 * busy).checked_div(now - from).unwrap_or(0)
    }

    /// Adds that share to a card.
    pub fn add_to(&self, card: Card, now: Time) -> Card {
        let percent = self.percent(now);
        let tone = if percent >= NEARLY_FULL { Tone::Suspect } else { Tone::Neutral };
        card.about("busy").text(format!("{percent} % busy"), tone)
    }
}

/// The name of a server in a row of equal ones that begins with `first`: `A`, `B`, … If there are
/// more servers than letters, all keep their ids.
pub fn letter(node: NodeId, first: NodeId, names: NodeNames) -> Option<String> {
    let mut letters = 'A'..='Z';
    let fits = names.servers - first.0 <= letters.clone().count() as u32;
    letters.nth(node.0.checked_sub(first.0)? as usize).filter(|_| fits).map(String::from)
}

/// A time in whole milliseconds, for a card: `45 ms`.
pub fn millis(time: Time) -> String {
    format!("{} ms", time.saturating_add(MILLISECOND / 2) / MILLISECOND)
}

/// A field that a crash erases.
pub fn field(name: &'static str, value: impl Into<Value>) -> Field {
    Field { name, paper: name, value: value.into(), durable: false }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn usage_covers_only_the_last_second() {
        let mut usage = Usage::default();
        for (is_busy, ms) in [(true, 0), (true, 100), (false, 400), (true, 1_100)] {
            usage.set(is_busy, ms * MILLISECOND);
        }
        assert_eq!([1_100, 1_500, 9_000].map(|ms| usage.percent(ms * MILLISECOND)), [30, 40, 100]);
    }
}
