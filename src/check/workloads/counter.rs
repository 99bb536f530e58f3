//! Counter: a read is the sum of some additions, among them all that have settled.

use std::collections::BTreeMap;

use super::{Anomaly, Call, Checker};
use crate::service::workloads::{Counter, GrowOp};
use crate::types::Time;

/// With more additions in doubt, only the least and the greatest sum are checked.
const DOUBTFUL_MAX: usize = 10;

#[derive(Clone, Default)]
pub struct CounterChecker {
    additions: Vec<Addition>,
    /// The index of each client's last addition.
    last: BTreeMap<String, usize>,
}

#[derive(Clone)]
struct Addition {
    /// 0 once it was refused.
    delta: i64,
    acknowledged_at: Option<Time>,
}

impl Checker<Counter> for CounterChecker {
    fn begin(&mut self, call: &Call<'_, Counter>) {
        if let GrowOp::Add(delta) = *call.op {
            self.last.insert(call.client.to_string(), self.additions.len());
            self.additions.push(Addition { delta, acknowledged_at: None });
        }
    }

    fn refuse(&mut self, call: &Call<'_, Counter>) {
        if *call.op != GrowOp::Read {
            self.additions[self.last[call.client]].delta = 0;
        }
    }

    fn answer(&mut self, call: &Call<'_, Counter>, out: &Option<i64>) -> Result<(), Anomaly> {
        match (call.op, out) {
            (GrowOp::Read, Some(value)) => self.read(call, *value),
            (GrowOp::Add(_), None) => {
                self.additions[self.last[call.client]].acknowledged_at = Some(call.now);
                Ok(())
            }
            _ => Err(call.misfit()),
        }
    }
}

impl CounterChecker {
    fn read(&self, call: &Call<'_, Counter>, value: i64) -> Result<(), Anomaly> {
        let (mut least, mut doubtful) = (0, Vec::new());
        for addition in self.additions.iter().filter(|it| it.delta != 0) {
            match addition.acknowledged_at.is_some_and(|at| call.has_settled(at)) {
                true => least += addition.delta,
                false => doubtful.push(addition.delta),
            }
        }
        let most = least + doubtful.iter().sum::<i64>();
        let reads = format!("{} reads {value} at {}", call.client, call.server);
        if value > most {
            Err(Anomaly::Wrong(format!("{reads}, but clients have added only {most}")))
        } else if (0..least).contains(&value) {
            Err(Anomaly::Lost(format!("{reads}, long after a total of {least} was acknowledged")))
        } else if value < 0 || doubtful.len() <= DOUBTFUL_MAX && !is_sum(value - least, &doubtful) {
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
