//! Statistics of a run: messages, latency and availability, by which two protocols of the same
//! service are compared.
//!
//! They are computed from the trace and the calls, so they work for every protocol. In a run
//! without calls, the requests of its load take their place.
//!
//! Links count messages, calls are intervals, and the chain of causes from an answer back to its
//! call gives the number of message delays.

use std::collections::BTreeMap;

use crate::contract::session::{Call, Outcome, Session};
use crate::machine::meter::{Meter, Metric, SLICE};
use crate::machine::trace::EventKind;
use interleave_model::sort::SortShort;
use interleave_model::types::{NodeNames, Time};

/// The statistics of a run at its current position.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Tally {
    /// Messages that servers sent each other.
    pub messages: u64,
    /// Messages between clients and servers, both ways.
    pub client_messages: u64,
    /// How many of these messages were lost.
    pub lost: u64,
    /// Calls that clients have made.
    pub calls: u32,
    /// How many calls were answered.
    pub answered: u32,
    /// The latency of answered calls in microseconds, with their wait behind earlier calls.
    pub latency: Option<Spread>,
    /// The message delays of answered calls: the length of the chain of messages that led from the
    /// call to its answer. Two delays are a round trip. `None` if the run keeps no trace.
    pub delays: Option<Spread>,
    /// The times at which the service was unavailable, in order, without overlaps: a call took
    /// longer than the client's timeout, or has been open for longer. Under load: requests failed,
    /// and none had been answered for a second.
    pub outages: Vec<(Time, Time)>,
}

/// The median and the maximum of some numbers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Spread {
    /// The median; of two, the lower.
    pub median: u64,
    /// The maximum.
    pub most: u64,
}

impl Spread {
    /// Summarizes numbers; `None` if there are none.
    fn of(mut numbers: Vec<u64>) -> Option<Spread> {
        numbers.sort_short_by_key(|number| *number);
        let most = *numbers.last()?;
        Some(Spread { median: numbers[(numbers.len() - 1) / 2], most })
    }
}

/// The names of the statistics, in the order of [`Tally::shown`], and their meaning.
pub const ROWS: [(&str, &str); 8] = [
    ("messages", "Messages that servers sent each other."),
    ("messages per call", "The messages for each answered call, on average."),
    ("client messages", "Requests and replies, including retries and redirections."),
    ("lost", "Messages that never arrived."),
    ("answered", "How many of all calls were answered."),
    (
        "round trips",
        "Half the length of the chain of messages from a call to its answer: the median and the \
         maximum of the answered calls.",
    ),
    (
        "latency",
        "How long a call took, with its wait behind earlier calls: the median and the longest of the answered calls.",
    ),
    (
        "unavailable",
        "The total time spent in calls that took longer than the client's timeout. Under load: the time in which requests failed and none was answered.",
    ),
];

/// A cache of the message delays of calls, by the steps of call and answer. They do not change as
/// long as the run stays on the same branch.
#[derive(Clone, Debug, Default)]
pub struct DelayCache(BTreeMap<(u64, u64), u64>);

impl Tally {
    /// The formatted statistics, one for each of [`ROWS`].
    pub fn shown(&self) -> [String; ROWS.len()] {
        let spread = |spread: Option<Spread>, show: fn(u64) -> String| match spread {
            Some(Spread { median, most }) if median == most => show(median),
            Some(Spread { median, most }) => format!("{}, at most {}", show(median), show(most)),
            None => "–".to_string(),
        };
        let tenths = |hundredths: u64| tenths((hundredths + 5) / 10);
        [
            self.messages.to_string(),
            self.messages_per_call().map_or("–".to_string(), tenths),
            self.client_messages.to_string(),
            self.lost.to_string(),
            format!("{} of {}", self.answered, self.calls),
            spread(self.delays, round_trips),
            spread(self.latency, milliseconds),
            milliseconds(self.unavailable_us()),
        ]
    }

    /// Computes the statistics of a run up to its current position.
    pub fn of(session: &mut dyn Session) -> Tally {
        Tally::with(session, &mut DelayCache::default(), u64::MAX)
    }

    /// The same with a cache, for a caller that repeats it on the same branch of the run. At most
    /// `limit` forgotten events are computed again to follow causes. Calls that need more are left
    /// out of the message delays.
    pub fn with(session: &mut dyn Session, cache: &mut DelayCache, mut limit: u64) -> Tally {
        let mut tally = Tally::default();
        tally.count_messages(session);
        let calls = session.calls();
        let meter = session.truth().and_then(|truth| truth.meter());
        if let Some(meter) = meter.filter(|_| calls.is_empty()) {
            tally.count_requests(meter, session.now());
            return tally;
        }

        tally.calls = calls.len() as u32;
        let (latency, mut delays) = (session.latencies(), Vec::new());
        for call in &calls {
            if let Outcome::Done { step, .. } = call.outcome {
                let key = (call.called_step, step);
                let mut known = cache.0.get(&key).copied();
                if known.is_none() {
                    known = message_delays(session, key, &mut limit);
                    known.map(|count| cache.0.insert(key, count));
                }
                delays.extend(known);
            }
        }
        tally.answered = latency.len() as u32;
        tally.latency = Spread::of(latency);
        tally.delays = Spread::of(delays);
        let patience = session.setup().clients.timeout;
        let meter = session.truth().and_then(|truth| truth.meter());
        tally.outages = match meter.filter(|it| it.total(Metric::Arrived) > Some(0)) {
            Some(meter) => outages_of_load(meter, session.now()),
            None => outages(&calls, patience, session.now()),
        };
        tally
    }

    /// The total time of unavailability, in microseconds.
    pub fn unavailable_us(&self) -> Time {
        self.outages.iter().map(|(from, to)| to - from).sum()
    }

    /// The number of messages between servers for each answered call, in hundredths.
    pub fn messages_per_call(&self) -> Option<u64> {
        (self.messages * 100).checked_div(u64::from(self.answered))
    }

    fn count_requests(&mut self, meter: &Meter, now: Time) {
        let total = |metric| meter.total(metric).unwrap_or(0) as u32;
        (self.calls, self.answered) = (total(Metric::Arrived), total(Metric::Answered));
        let percentile = |percent| meter.total(Metric::Percentile(percent));
        self.latency =
            percentile(50).zip(percentile(100)).map(|(median, most)| Spread { median, most });
        self.outages = outages_of_load(meter, now);
    }

    fn count_messages(&mut self, session: &dyn Session) {
        let names: NodeNames = session.names();
        for from in names.all() {
            for to in names.all().filter(|&to| to != from) {
                let link = session.link(from, to);
                self.lost += link.lost;
                match names.is_client(from) || names.is_client(to) {
                    true => self.client_messages += link.sent,
                    false => self.messages += link.sent,
                }
            }
        }
    }
}

fn tenths(tenths: u64) -> String {
    format!("{}.{}", tenths / 10, tenths % 10)
}

fn milliseconds(us: Time) -> String {
    format!("{} ms", tenths((us + 50) / 100))
}

/// Formats message delays as round trips: two delays are one, a single delay is half.
fn round_trips(delays: u64) -> String {
    match delays % 2 {
        0 => (delays / 2).to_string(),
        _ => tenths(delays * 5),
    }
}

/// Returns the length of the chain of messages that led from a call to its answer.
fn message_delays(
    session: &mut dyn Session,
    (called, answered): (u64, u64),
    limit: &mut u64,
) -> Option<u64> {
    let (mut delays, mut step) = (0, answered);
    while step > called {
        session.recall(step, limit);
        let event = session.event(step)?;
        delays += u64::from(matches!(event.kind, EventKind::Receive { .. }));
        match event.cause {
            Some(cause) => step = cause,
            None => break,
        }
    }
    Some(delays)
}

/// The periods in which requests failed, and none had been answered for a second.
fn outages_of_load(meter: &Meter, now: Time) -> Vec<(Time, Time)> {
    let failing =
        meter.history(now, now).into_iter().filter(|it| it.errors > 0 && it.answered == 0);
    merged(failing.map(|sample| (sample.at - SLICE, sample.at)).collect())
}

/// The periods during which a call was open for longer than `patience`.
fn outages(calls: &[Call], patience: Time, now: Time) -> Vec<(Time, Time)> {
    let mut spans: Vec<(Time, Time)> = Vec::new();
    for call in calls {
        let end = match call.outcome {
            Outcome::Open => now,
            Outcome::Done { at, .. } | Outcome::Refused { at, .. } | Outcome::Unknown { at } => at,
        };
        if end > call.called_at + patience {
            spans.push((call.called_at, end));
        }
    }
    merged(spans)
}

/// Sorts spans of time, and joins those that touch.
fn merged(mut spans: Vec<(Time, Time)>) -> Vec<(Time, Time)> {
    spans.sort_short_by_key(|(from, to)| (*from, *to));
    let mut merged: Vec<(Time, Time)> = Vec::new();
    for (from, to) in spans {
        match merged.last_mut() {
            Some(last) if from <= last.1 => last.1 = last.1.max(to),
            _ => merged.push((from, to)),
        }
    }
    merged
}

#[doc(hidden)]
#[deprecated = "renamed to `DelayCache`"]
pub type Ledger = DelayCache;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn outages_are_joined_if_they_overlap_touch_or_contain_each_other() {
        let spans = vec![(20, 30), (0, 10), (2, 4), (8, 12), (12, 14), (21, 22), (31, 32)];
        let tally = Tally { outages: merged(spans), ..Tally::default() };
        assert_eq!(tally.outages, [(0, 14), (20, 30), (31, 32)]);
        assert_eq!(tally.unavailable_us(), 25);
    }

    #[test]
    fn figures_are_rounded_to_tenths_and_the_median_of_two_is_the_lower() {
        let tally = Tally {
            messages: 20,
            client_messages: 7,
            lost: 1,
            calls: 4,
            answered: 3,
            latency: Spread::of(vec![9_950, 1_249, 50, 2_000]),
            delays: Spread::of(vec![3, 3, 3]),
            outages: vec![(100, 400)],
        };
        let shown = ["20", "6.7", "7", "1", "3 of 4", "1.5", "1.2 ms, at most 10.0 ms", "0.3 ms"];
        assert_eq!(tally.shown(), shown);
    }
}
