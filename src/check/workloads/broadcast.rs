//! Broadcast: a read lists only what was broadcast, each number once, and everything that has settled.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::{Anomaly, Call, Checker};
use crate::service::workloads::{Broadcast, GrowOp};
use crate::types::Time;

#[derive(Clone, Default)]
pub struct BroadcastChecker {
    numbers: BTreeMap<i64, Number>,
}

/// What clients know about one number.
#[derive(Clone)]
struct Number {
    sent_at: Time,
    /// Its broadcasts that were not refused.
    attempts: u32,
    /// When a client first learned that it has taken effect, and how.
    known: Option<(Time, Rc<str>)>,
    /// The beginning of the last read that missed it.
    missed_at: Time,
}

impl Checker<Broadcast> for BroadcastChecker {
    fn begin(&mut self, call: &Call<'_, Broadcast>) {
        if let GrowOp::Add(value) = *call.op {
            let new = Number { sent_at: call.now, attempts: 0, known: None, missed_at: call.now };
            self.numbers.entry(value).or_insert(new).attempts += 1;
        }
    }

    fn refuse(&mut self, call: &Call<'_, Broadcast>) {
        if let GrowOp::Add(value) = *call.op {
            self.numbers.entry(value).and_modify(|number| number.attempts -= 1);
        }
    }

    fn answer(
        &mut self,
        call: &Call<'_, Broadcast>,
        out: &Option<Rc<[i64]>>,
    ) -> Result<(), Anomaly> {
        match (*call.op, out) {
            (GrowOp::Read, Some(values)) => self.read(call, values),
            (GrowOp::Add(value), None) => {
                if let Some(number) = self.numbers.get_mut(&value) {
                    let how = format!("{}'s {value} was acknowledged", call.client);
                    number.known.get_or_insert((call.now, how.into()));
                }
                Ok(())
            }
            _ => Err(call.misfit()),
        }
    }

    fn lags(&self) -> Vec<Time> {
        let known = self.numbers.values().filter(|number| number.known.is_some());
        known.map(|number| number.missed_at - number.sent_at).collect()
    }
}

impl BroadcastChecker {
    /// Walks along the values and the known numbers at once; both are in rising order.
    fn read(&mut self, call: &Call<'_, Broadcast>, mut values: &[i64]) -> Result<(), Anomaly> {
        let Call { client, server, .. } = *call;
        let wrong = |value, why| Err(Anomaly::Wrong(format!("{server} lists {value}{why}")));
        let mut lost = None;
        for (value, number) in &mut self.numbers {
            match values {
                [first, ..] if first < value => break,
                [first, rest @ ..] if first == value => {
                    if number.attempts == 0 {
                        return wrong(value, ", whose broadcast was refused");
                    } else if rest.first() == Some(value) {
                        return wrong(value, " twice");
                    }
                    let how = || (call.now, format!("{client} has read {value}").into());
                    number.known.get_or_insert_with(how);
                    values = rest;
                }
                _ => {
                    number.missed_at = number.missed_at.max(call.called_at);
                    lost = lost.or(number.known.as_ref().filter(|(at, _)| call.has_settled(*at)));
                }
            }
        }
        match (values, lost) {
            ([value, ..], _) => wrong(value, ", which nobody has broadcast"),
            ([], Some((_, how))) => {
                Err(Anomaly::Lost(format!("{how}, but {server} lacks it long afterwards")))
            }
            ([], None) => Ok(()),
        }
    }
}
