//! Counters: a read is the sum of some additions, among them all that have settled.

use std::rc::Rc;

use super::shared_map::SharedMap;
use super::subset_sum::is_sum;
use super::{Anomaly, Call, Checker};
use interleave_model::spec::workloads::GrowOp;
use interleave_model::types::Time;

const TOO_MANY_SUMS: &str = "the additions that a read may have missed have too many sums to try";

#[derive(Clone, Default)]
pub struct CounterChecker {
    /// The additions that were not refused, and those of them that were acknowledged.
    sent: Totals,
    acknowledged: Totals,
    /// Each acknowledged delta by its time and number, with the totals of those before it.
    log: SharedMap<(Time, i64), (i64, Totals)>,
    /// How many additions of each delta have no answer.
    open: SharedMap<i64, usize>,
    /// The reads that were answered while an addition was open, by their time and number.
    reads: SharedMap<(Time, u64), Read>,
    read_count: u64,
    /// The greatest common divisor of all deltas, and the greatest distance of a delta from 0.
    unit: i64,
    largest: i64,
}

#[derive(Clone, Default)]
struct Read {
    client: Rc<str>,
    value: i64,
    /// The additions that had begun by its answer, and were not refused since.
    sent: Totals,
}

/// Some additions other than 0.
#[derive(Clone, Copy, Default)]
struct Totals {
    count: i64,
    positive: i64,
    negative: i64,
}

impl Totals {
    fn add(&mut self, delta: i64, times: i64) {
        self.count += times;
        self.positive += times * delta.max(0);
        self.negative += times * delta.min(0);
    }
}

impl Checker for CounterChecker {
    type Op = GrowOp;
    type Out = Option<i64>;

    fn begin(&mut self, call: &Call<'_, GrowOp>) {
        if let GrowOp::Add(delta) = *call.op
            && delta != 0
        {
            self.sent.add(delta, 1);
            self.unit = gcd(self.unit, delta.abs());
            self.largest = self.largest.max(delta.abs());
            *self.open.or_insert_with(delta, || 0) += 1;
        }
    }

    fn refuse(&mut self, call: &Call<'_, GrowOp>) -> Result<(), Anomaly> {
        let GrowOp::Add(delta @ (..=-1 | 1..)) = *call.op else { return Ok(()) };
        self.sent.add(delta, -1);
        self.open[delta] -= 1;
        for key in Vec::from_iter(self.reads.iter_from((call.called_at + 1, 0)).map(|it| it.0)) {
            let Read { client: reader, value, sent } = &mut self.reads[key];
            sent.add(delta, -1);
            if !(sent.negative..=sent.positive).contains(value) {
                let Call { client, server, .. } = call;
                return Err(Anomaly::Wrong(format!(
                    "{server} refuses {client}'s addition of {delta}, but nothing else explains that \
                     {reader} reads {value}"
                )));
            }
        }
        Ok(())
    }

    fn answer(&mut self, call: &Call<'_, GrowOp>, out: &Option<i64>) -> Result<(), Anomaly> {
        match (*call.op, *out) {
            (GrowOp::Read, Some(value)) => {
                self.read(call, value)?;
                if self.sent.count > self.acknowledged.count {
                    self.read_count += 1;
                    let read = Read { client: call.client.into(), value, sent: self.sent };
                    self.reads.insert((call.now, self.read_count), read);
                }
                Ok(())
            }
            (GrowOp::Add(0), None) => Ok(()),
            (GrowOp::Add(delta), None) => {
                self.log.insert((call.now, self.acknowledged.count), (delta, self.acknowledged));
                self.acknowledged.add(delta, 1);
                self.open[delta] -= 1;
                Ok(())
            }
            _ => Err(Anomaly::Misfit),
        }
    }
}

impl CounterChecker {
    fn read(&self, call: &Call<'_, GrowOp>, value: i64) -> Result<(), Anomaly> {
        let mut recent = self.log.iter_from((call.settled.map_or(0, |at| at + 1), 0));
        let settled = recent.next().map_or(self.acknowledged, |(_, (_, before))| *before);
        let (sent, total) = (self.sent, settled.positive + settled.negative);
        let possible = settled.positive + sent.negative..=sent.positive + settled.negative;

        let reads = format!("{} reads {value} at {}", call.client, call.server);
        let impossible =
            || Anomaly::Wrong(format!("{reads}, which the additions cannot add up to"));
        if value > sent.positive {
            Err(Anomaly::Wrong(format!("{reads}, but clients have added only {}", sent.positive)))
        } else if value < sent.negative {
            Err(impossible())
        } else if !possible.contains(&value) {
            let long = call.long();
            Err(Anomaly::Lost(format!("{reads}, {long}after a total of {total} was acknowledged")))
        } else {
            let can_miss = self.can_miss(sent.positive + sent.negative - value, settled);
            can_miss.ok_or(Anomaly::Undecided(TOO_MANY_SUMS))?.then_some(()).ok_or_else(impossible)
        }
    }

    /// Returns whether some additions that have not settled add up to `missed`, if that can be decided.
    fn can_miss(&self, missed: i64, settled: Totals) -> Option<bool> {
        let unit = self.unit.max(1);
        if missed % unit != 0 {
            return Some(false);
        }
        // A read mostly misses the latest additions, so these come first.
        let open = self.open.iter().flat_map(|&(delta, count)| std::iter::repeat_n(delta, count));
        let recent = self.log.iter().rev().take((self.acknowledged.count - settled.count) as usize);
        let deltas = open.chain(recent.map(|(_, (delta, _))| *delta)).map(|delta| delta / unit);
        let bounds = [self.sent.negative - settled.negative, self.sent.positive - settled.positive];
        is_sum(missed / unit, deltas, bounds.map(|it| it / unit), self.largest / unit)
    }
}

fn gcd(one: i64, other: i64) -> i64 {
    if other == 0 { one } else { gcd(other, one % other) }
}
