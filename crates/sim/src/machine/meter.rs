//! What users experience under load: throughput, errors and latency, in total and over time.
//!
//! The meter follows each arrival until it ends. Latency counts from the arrival, however long the
//! request waits before it is sent. Only answered requests have one. Latencies within 1/64 of each other
//! count as the highest of them, so that the meter's size does not grow with the number of requests. So
//! a percentile is never too low, and the maximum is exact.

use std::collections::{BTreeMap, VecDeque};
use std::ops::Range;

use crate::basics::chunks::Chunks;
use crate::description::load::Fate;
use interleave_model::types::{SECOND, Time};

/// The meter's unit of time.
pub const SLICE: Time = SECOND / SLICES_PER_SECOND;
const SLICES_PER_SECOND: u64 = 4;
/// 1 %, in parts per million.
const PERCENT: u32 = 10_000;

/// A number that the meter knows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Metric {
    /// Requests that users wanted to send.
    Arrived,
    /// Requests that were sent, with all retries.
    Attempts,
    /// Requests that servers have worked through, even after their timeout: the throughput.
    Served,
    /// Requests whose user got the answer in time: the useful throughput.
    Answered,
    /// Requests whose user got an error.
    Refused,
    /// Requests whose user stopped waiting.
    TimedOut,
    /// Requests that were refused or timed out.
    Errors,
    /// Requests that have not ended.
    Open,
    /// The mean latency.
    Mean,
    /// The latency that so many per cent of the answers did not exceed.
    Percentile(u8),
    /// The same for a share that is no whole per cent, in parts per million: 999,000 for `p99.9`.
    Quantile(u32),
}

impl Metric {
    /// The metrics by their names in scenarios.
    pub const NAMED: [(&str, Metric); 13] = [
        ("arrived", Metric::Arrived),
        ("attempts", Metric::Attempts),
        ("served", Metric::Served),
        ("answered", Metric::Answered),
        ("refused", Metric::Refused),
        ("timed_out", Metric::TimedOut),
        ("errors", Metric::Errors),
        ("open", Metric::Open),
        ("mean", Metric::Mean),
        ("p50", Metric::Percentile(50)),
        ("p90", Metric::Percentile(90)),
        ("p99", Metric::Percentile(99)),
        ("max", Metric::Percentile(100)),
    ];

    /// The latency that a share of the answers, in parts per million, did not exceed.
    #[doc(hidden)]
    pub fn of_quantile(ppm: u32) -> Metric {
        match ppm.is_multiple_of(PERCENT) {
            true => Metric::Percentile((ppm / PERCENT) as u8),
            false => Metric::Quantile(ppm),
        }
    }

    /// That share, if this is a percentile of either form.
    #[doc(hidden)]
    pub fn quantile(self) -> Option<u32> {
        match self {
            Metric::Percentile(percent) => Some(u32::from(percent) * PERCENT),
            Metric::Quantile(ppm) => Some(ppm),
            _ => None,
        }
    }

    /// Returns true for a time, and false for a count.
    pub fn is_latency(self) -> bool {
        matches!(self, Metric::Mean | Metric::Percentile(_) | Metric::Quantile(_))
    }

    /// Returns true if it counts the requests that have ended in some way.
    pub fn is_fate(self) -> bool {
        matches!(self, Metric::Answered | Metric::Refused | Metric::TimedOut | Metric::Errors)
    }
}

/// The measurements of a run.
#[derive(Clone, Debug, Default)]
pub struct Meter {
    /// When each open request arrived.
    open: BTreeMap<u64, Time>,
    total: Counts,
    /// The slices of the last second, and the current one, with their indices. Empty ones are missing.
    slices: VecDeque<(u64, Counts)>,
    /// A sample for the end of each slice before the last of `slices`.
    past: Chunks<Sample>,
    last_failed: Option<u64>,
    stale_reads: u64,
    last_stale: Option<u64>,
}

/// The second before a time. Counts are rates: in the first second of a run they are scaled up.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Sample {
    /// The end of the second.
    pub at: Time,
    /// See [`Metric::Arrived`].
    pub arrived: u64,
    /// See [`Metric::Attempts`].
    pub attempts: u64,
    /// See [`Metric::Served`].
    pub served: u64,
    /// See [`Metric::Answered`].
    pub answered: u64,
    /// See [`Metric::Errors`].
    pub errors: u64,
    /// The median and the 99th percentile of the latency, if there was an answer.
    pub latency: Option<(Time, Time)>,
    /// See [`Metric::TimedOut`].
    pub timed_out: u64,
    /// The mean and the maximum of the latency, if there was an answer.
    pub mean_and_max: Option<(Time, Time)>,
}

#[derive(Clone, Debug, Default)]
struct Counts {
    arrived: u64,
    attempts: u64,
    served: u64,
    answered: u64,
    refused: u64,
    timed_out: u64,
    latency_sum: Time,
    latencies: Histogram,
}

/// Groups of nearly equal latencies, in rising order.
#[derive(Clone, Debug, Default)]
struct Histogram(Vec<Group>);

#[derive(Clone, Copy, Debug)]
struct Group {
    /// The highest latency, and a request that had it.
    most: Time,
    request: u64,
    count: u64,
}

impl Histogram {
    /// A group has latencies whose so many highest bits are equal.
    const BITS: u32 = 7;

    fn add(&mut self, new: Group) {
        let shift = (Time::BITS - new.most.leading_zeros()).saturating_sub(Histogram::BITS);
        let place = self.0.partition_point(|it| it.most >> shift < new.most >> shift);
        match self.0.get_mut(place).filter(|it| it.most >> shift == new.most >> shift) {
            Some(old) if old.most < new.most => {
                *old = Group { count: old.count + new.count, ..new }
            }
            Some(old) => old.count += new.count,
            None => self.0.insert(place, new),
        }
    }

    /// The group with the latency of that rank, counted from 1.
    fn nth(&self, rank: u64) -> Option<&Group> {
        let mut seen = 0;
        self.0.iter().find(|group| {
            seen += group.count;
            seen >= rank
        })
    }
}

impl Counts {
    /// Adds the counts of a later period. Latencies take long, so they are optional.
    fn add(&mut self, other: &Counts, with_latencies: bool) {
        self.arrived += other.arrived;
        self.attempts += other.attempts;
        self.served += other.served;
        self.answered += other.answered;
        self.refused += other.refused;
        self.timed_out += other.timed_out;
        self.latency_sum += other.latency_sum;
        for group in other.latencies.0.iter().filter(|_| with_latencies) {
            self.latencies.add(*group);
        }
    }

    /// Takes away the counts of a period that is part of this one.
    fn subtract(&mut self, part: &Counts) {
        self.arrived -= part.arrived;
        self.attempts -= part.attempts;
        self.served -= part.served;
        self.answered -= part.answered;
        self.refused -= part.refused;
        self.timed_out -= part.timed_out;
        self.latency_sum -= part.latency_sum;
        let groups = &mut self.latencies.0;
        for old in &part.latencies.0 {
            let place = groups.partition_point(|it| it.most < old.most);
            groups[place].count -= old.count;
        }
        groups.retain(|group| group.count > 0);
    }

    fn percentile(&self, percent: u8) -> Option<Time> {
        Some(self.group(u32::from(percent) * PERCENT)?.most)
    }

    fn group(&self, ppm: u32) -> Option<&Group> {
        self.latencies.nth((self.answered * u64::from(ppm)).div_ceil(1_000_000))
    }

    /// The counts as a sample, scaled up to a second if they cover only so many slices.
    fn sample(&self, at: Time, slices: u64) -> Sample {
        let rate = |count: u64| count * SLICES_PER_SECOND / slices;
        Sample {
            at,
            arrived: rate(self.arrived),
            attempts: rate(self.attempts),
            served: rate(self.served),
            answered: rate(self.answered),
            errors: rate(self.refused + self.timed_out),
            latency: self.percentile(50).zip(self.percentile(99)),
            timed_out: rate(self.timed_out),
            mean_and_max: self.latency_sum.checked_div(self.answered).zip(self.percentile(100)),
        }
    }
}

impl Meter {
    /// A metric of the whole run. `None` for a latency if nothing was answered.
    pub fn total(&self, metric: Metric) -> Option<u64> {
        self.read(&self.total, metric)
    }

    /// A metric of the last second that ends with a whole [`SLICE`].
    pub fn recent(&self, metric: Metric, now: Time) -> Option<u64> {
        let needs_latencies = metric.quantile().is_some();
        self.read(&self.sum(last_second(now), needs_latencies), metric)
    }

    /// A count of [fates](Metric::is_fate) as a share of the requests that have ended, in parts per
    /// million: in the whole run, or in the `recent` second. [Overdue](Meter::overdue) requests count as
    /// timed out, so a stalled system has errors however patient its users are. Only none is 0, and only
    /// all is 100 %.
    pub fn share(&self, metric: Metric, recent: bool, now: Time) -> u64 {
        let count = |metric| if recent { self.recent(metric, now) } else { self.total(metric) };
        let (count, overdue) = (|metric| count(metric).unwrap_or(0), self.overdue(now));
        let all = count(Metric::Answered) + count(Metric::Errors) + overdue;
        let is_overdue = matches!(metric, Metric::TimedOut | Metric::Errors);
        match count(metric) + if is_overdue { overdue } else { 0 } {
            0 => 0,
            part => (part * 1_000_000 / all).max(1),
        }
    }

    /// The number of open requests that have waited for more than a second, and longer than any
    /// answered one.
    pub fn overdue(&self, now: Time) -> u64 {
        let usual = self.total.latencies.0.last().map_or(0, |group| group.most).max(SECOND);
        self.open.values().filter(|arrived_at| **arrived_at + usual < now).count() as u64
    }

    /// The request whose latency is that percentile of the whole run.
    pub(crate) fn example(&self, percent: u8) -> Option<u64> {
        Some(self.total.group(u32::from(percent) * PERCENT)?.request)
    }

    /// The last request that was refused or timed out.
    pub(crate) fn last_failed(&self) -> Option<u64> {
        self.last_failed
    }

    /// The number of stale reads that the engine has counted, and the request of the last one.
    #[doc(hidden)]
    pub fn stale_reads(&self) -> (u64, Option<u64>) {
        (self.stale_reads, self.last_stale)
    }

    pub(crate) fn read_stale(&mut self, request: u64) {
        self.stale_reads += 1;
        self.last_stale = Some(request);
    }

    /// Returns true if a request has arrived and not ended.
    pub fn is_open(&self, request: u64) -> bool {
        self.open.contains_key(&request)
    }

    /// The number of open requests.
    pub fn open(&self) -> usize {
        self.open.len()
    }

    /// The last second that ends with a whole [`SLICE`].
    pub fn sample(&self, now: Time) -> Sample {
        let end = now / SLICE;
        let known = end.checked_sub(1).and_then(|last| self.past.get(last));
        known.copied().unwrap_or_else(|| {
            self.sum(last_second(now), true).sample(end * SLICE, end.clamp(1, SLICES_PER_SECOND))
        })
    }

    /// The samples of the last `span` before `now`, one for each [`SLICE`].
    pub fn history(&self, now: Time, span: Time) -> Vec<Sample> {
        let slices = now.saturating_sub(span) / SLICE..now / SLICE;
        slices.map(|index| self.sample((index + 1) * SLICE)).collect()
    }

    /// A sample for each second up to the present. The last one includes its end, may be shorter, and is
    /// not scaled up: so the counts add up to the totals.
    #[doc(hidden)]
    pub fn seconds(&self, now: Time) -> Vec<Sample> {
        let whole = now.saturating_sub(1) / SECOND;
        let last =
            self.sum(whole * SLICES_PER_SECOND..u64::MAX, true).sample(now, SLICES_PER_SECOND);
        (1..=whole).map(|nth| self.sample(nth * SECOND)).chain([last]).collect()
    }

    /// A copy whose totals count only what has happened since an `earlier` state of this meter.
    #[doc(hidden)]
    pub fn since(&self, earlier: &Meter) -> Meter {
        let mut later = self.clone();
        later.total.subtract(&earlier.total);
        later
    }

    /// Counts a request that is refused as it arrives.
    pub(crate) fn refuse(&mut self, now: Time) {
        self.count(now, &|counts| {
            counts.arrived += 1;
            counts.refused += 1;
        });
        self.last_failed = Some(self.total.arrived);
    }

    pub(crate) fn arrive(&mut self, request: u64, now: Time) {
        self.open.insert(request, now);
        self.count(now, &|counts| counts.arrived += 1);
    }

    pub(crate) fn attempt(&mut self, now: Time) {
        self.count(now, &|counts| counts.attempts += 1);
    }

    pub(crate) fn serve(&mut self, now: Time) {
        self.count(now, &|counts| counts.served += 1);
    }

    /// Ends a request, unless it has ended before.
    pub(crate) fn end(&mut self, request: u64, fate: Fate, now: Time) {
        let Some(arrived_at) = self.open.remove(&request) else { return };
        if fate != Fate::Answered {
            self.last_failed = Some(request);
        }
        self.count(now, &|counts| match fate {
            Fate::Refused => counts.refused += 1,
            Fate::TimedOut => counts.timed_out += 1,
            Fate::Answered => {
                counts.answered += 1;
                counts.latency_sum += now - arrived_at;
                counts.latencies.add(Group { most: now - arrived_at, request, count: 1 });
            }
        });
    }

    /// Ends all open requests.
    pub(crate) fn end_all(&mut self, fate: Fate, now: Time) {
        while let Some((&request, _)) = self.open.first_key_value() {
            self.end(request, fate, now);
        }
    }

    fn count(&mut self, now: Time, change: &dyn Fn(&mut Counts)) {
        let index = now / SLICE;
        if self.slices.back().is_none_or(|(last, _)| *last < index) {
            for ended in self.past.len()..index {
                self.past.push(self.sample((ended + 1) * SLICE));
            }
            self.slices.retain(|(old, _)| old + SLICES_PER_SECOND >= index);
            self.slices.push_back((index, Counts::default()));
        }
        change(&mut self.total);
        self.slices.back_mut().into_iter().for_each(|(_, counts)| change(counts));
    }

    /// The counts of some of the latest slices.
    fn sum(&self, slices: Range<u64>, with_latencies: bool) -> Counts {
        let mut sum = Counts::default();
        for (_, counts) in self.slices.iter().filter(|(index, _)| slices.contains(index)) {
            sum.add(counts, with_latencies);
        }
        sum
    }

    fn read(&self, counts: &Counts, metric: Metric) -> Option<u64> {
        Some(match metric {
            Metric::Arrived => counts.arrived,
            Metric::Attempts => counts.attempts,
            Metric::Served => counts.served,
            Metric::Answered => counts.answered,
            Metric::Refused => counts.refused,
            Metric::TimedOut => counts.timed_out,
            Metric::Errors => counts.refused + counts.timed_out,
            Metric::Open => self.open.len() as u64,
            Metric::Mean => counts.latency_sum.checked_div(counts.answered)?,
            Metric::Percentile(percent) => counts.percentile(percent)?,
            Metric::Quantile(ppm) => counts.group(ppm)?.most,
        })
    }
}

/// The slices of the last second that ends with a whole one.
fn last_second(now: Time) -> Range<u64> {
    (now / SLICE).saturating_sub(SLICES_PER_SECOND)..now / SLICE
}

/// Rounds to two significant digits.
pub fn rounded(number: u64) -> u64 {
    let unit = 10u64.pow(number.checked_ilog10().unwrap_or(0).saturating_sub(1));
    (number + unit / 2) / unit * unit
}

#[cfg(test)]
mod tests {
    use super::*;
    use interleave_model::types::MILLISECOND;

    /// The example of the nearest-rank method in Wikipedia's article "Percentile".
    #[test]
    fn percentiles_are_nearest_ranks() {
        let mut meter = Meter::default();
        let latencies = [15, 20, 35, 40, 50];
        latencies.into_iter().for_each(|request| meter.arrive(request, 0));
        latencies.into_iter().for_each(|it| meter.end(it, Fate::Answered, it));
        let found = [5, 30, 40, 50, 100].map(|it| meter.total(Metric::Percentile(it)));
        assert_eq!(found, [15, 20, 20, 35, 50].map(Some));
        let found = [399_000, 401_000, 999_000].map(|it| meter.total(Metric::of_quantile(it)));
        assert_eq!(found, [20, 35, 50].map(Some));
        assert_eq!(meter.total(Metric::Mean), Some(32));
    }

    #[test]
    fn a_percentile_is_never_too_low_and_at_most_a_64th_too_high() {
        let mut rng = crate::basics::rng::Rng::new(1);
        let mut latencies: Vec<Time> = (0..5_000).map(|_| rng.below(3_000).pow(2)).collect();
        let mut histogram = Histogram::default();
        latencies.iter().for_each(|&most| histogram.add(Group { most, request: 0, count: 1 }));
        latencies.sort_unstable();
        for (rank, exact) in (1..).zip(&latencies) {
            let found = histogram.nth(rank).expect("a latency").most;
            assert!((*exact..=exact + exact / 64).contains(&found), "{found} for {exact}");
        }
        assert_eq!(histogram.nth(5_000).map(|group| group.most), latencies.last().copied());
    }

    #[test]
    fn a_period_leaves_out_what_came_before_it() {
        let mut meter = Meter::default();
        (1..=5).for_each(|request| meter.arrive(request, 0));
        meter.end(1, Fate::Answered, 10);
        meter.end(2, Fate::Refused, 10);
        let earlier = meter.clone();
        meter.end(3, Fate::Answered, 10);
        meter.end(4, Fate::Answered, 30);
        meter.end(5, Fate::Answered, 50);
        let period = meter.since(&earlier);
        let metrics = [Metric::Errors, Metric::Answered, Metric::Mean, Metric::Percentile(50)];
        assert_eq!(metrics.map(|it| period.total(it)), [0, 3, 30, 30].map(Some));
    }

    #[test]
    fn the_last_second_moves_on_without_events() {
        let mut meter = Meter::default();
        meter.arrive(1, 1_100 * MILLISECOND);
        meter.end(1, Fate::TimedOut, 1_200 * MILLISECOND);
        meter.end(1, Fate::Answered, 1_200 * MILLISECOND);
        let errors = |ms| meter.recent(Metric::Errors, ms * MILLISECOND);
        assert_eq!([1_200, 1_250, 2_249, 2_250].map(errors), [0, 1, 1, 0].map(Some));
        assert_eq!(meter.total(Metric::Mean), None);

        let before = meter.history(3 * SECOND, 3 * SECOND);
        meter.arrive(2, 9 * SECOND);
        assert_eq!(meter.history(9 * SECOND, 9 * SECOND)[..12], before);
        assert_eq!(before.iter().map(|sample| sample.errors).sum::<u64>(), 4);
    }
}
