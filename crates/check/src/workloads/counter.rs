//! Counters: a read is the sum of some additions, among them all that have settled.

use super::shared_map::SharedMap;
use super::{Anomaly, Call, Checker};
use interleave_model::spec::workloads::GrowOp;
use interleave_model::types::Time;

/// With more additions in doubt, only the least and the greatest sum are checked.
pub const DOUBTFUL_MAX: i64 = 10;

#[derive(Clone, Default)]
pub struct CounterChecker {
    /// The additions that were not refused, and those of them that were acknowledged.
    sent: Totals,
    acknowledged: Totals,
    /// Each acknowledged delta by its time and number, with the totals of those before it.
    log: SharedMap<(Time, i64), (i64, Totals)>,
    /// How many additions of each delta have no answer.
    open: SharedMap<i64, usize>,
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
            *self.open.or_insert_with(delta, || 0) += 1;
        }
    }

    fn refuse(&mut self, call: &Call<'_, GrowOp>) -> Result<(), Anomaly> {
        if let GrowOp::Add(delta) = *call.op
            && delta != 0
        {
            self.sent.add(delta, -1);
            self.open[delta] -= 1;
        }
        Ok(())
    }

    fn answer(&mut self, call: &Call<'_, GrowOp>, out: &Option<i64>) -> Result<(), Anomaly> {
        match (*call.op, *out) {
            (GrowOp::Read, Some(value)) => self.read(call, value),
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
        let recent = || self.log.iter_from((call.settled.map_or(0, |at| at + 1), 0)).map(|it| it.1);
        let settled = recent().next().map_or(self.acknowledged, |(_, before)| before);
        let (sent, total) = (self.sent, settled.positive + settled.negative);
        let possible = settled.positive + sent.negative..=sent.positive + settled.negative;
        let is_in_gap = || {
            let open =
                self.open.iter().flat_map(|&(delta, count)| std::iter::repeat_n(delta, count));
            let doubtful = recent().map(|(delta, _)| delta).chain(open);
            sent.count - settled.count <= DOUBTFUL_MAX
                && !is_sum(value - total, &Vec::from_iter(doubtful))
        };

        let reads = format!("{} reads {value} at {}", call.client, call.server);
        if value > sent.positive {
            Err(Anomaly::Wrong(format!("{reads}, but clients have added only {}", sent.positive)))
        } else if value >= sent.negative && !possible.contains(&value) {
            let long = call.long();
            Err(Anomaly::Lost(format!("{reads}, {long}after a total of {total} was acknowledged")))
        } else if value < sent.negative || is_in_gap() {
            Err(Anomaly::Wrong(format!("{reads}, which the additions cannot add up to")))
        } else {
            Ok(())
        }
    }
}

/// Returns true if some of the numbers add up to `sum`.
fn is_sum(sum: i64, numbers: &[i64]) -> bool {
    let Some((first, rest)) = numbers.split_first() else { return sum == 0 };
    is_sum(sum - first, rest) || is_sum(sum, rest)
}
