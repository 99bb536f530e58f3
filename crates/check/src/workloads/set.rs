//! Broadcast and sets: a read lists only what was added, each number once, and everything that has settled.

use std::rc::Rc;

use super::shared_map::SharedMap;
use super::{Anomaly, Call, Checker};
use interleave_model::spec::workloads::GrowOp;
use interleave_model::types::Time;

#[derive(Clone)]
pub struct SetChecker {
    numbers: SharedMap<i64, Number>,
    /// What findings call an update, as a noun and as a participle.
    words: [&'static str; 2],
    /// The latest beginning of a read that has its answer.
    read_at: Time,
}

/// What clients know about one number.
#[derive(Clone)]
struct Number {
    sent_at: Time,
    /// Its additions that were not refused.
    attempts: u32,
    /// When a client first learned that it has taken effect, and how.
    known: Option<(Time, Rc<str>)>,
    /// The beginning of the last read that missed it.
    missed_at: Time,
}

impl Checker for SetChecker {
    type Op = GrowOp;
    type Out = Option<Rc<[i64]>>;

    fn begin(&mut self, call: &Call<'_, GrowOp>) {
        if let GrowOp::Add(value) = *call.op {
            let new = Number { sent_at: call.now, attempts: 0, known: None, missed_at: call.now };
            self.numbers.or_insert_with(value, || new).attempts += 1;
        }
    }

    fn refuse(&mut self, call: &Call<'_, GrowOp>) -> Result<(), Anomaly> {
        let GrowOp::Add(value) = *call.op else { return Ok(()) };
        let Number { attempts, known, .. } = &mut self.numbers[value];
        *attempts -= 1;
        match known.as_ref().filter(|_| *attempts == 0) {
            Some((_, how)) => {
                let Call { client, server, .. } = call;
                Err(Anomaly::Wrong(format!("{server} refuses {client}'s {value}, although {how}")))
            }
            None => Ok(()),
        }
    }

    fn answer(&mut self, call: &Call<'_, GrowOp>, out: &Self::Out) -> Result<(), Anomaly> {
        match (*call.op, out) {
            (GrowOp::Read, Some(values)) => self.read(call, values),
            (GrowOp::Add(value), None) => {
                let how = format!("{}'s {value} was acknowledged", call.client);
                self.numbers[value].known.get_or_insert((call.now, how.into()));
                Ok(())
            }
            _ => Err(Anomaly::Misfit),
        }
    }

    fn lags(&self) -> Vec<Time> {
        let known = self.numbers.iter().filter(|(_, number)| number.known.is_some());
        known.map(|(_, number)| number.missed_at - number.sent_at).collect()
    }

    fn stable_latencies(&self) -> Vec<Time> {
        let stable = self.numbers.iter().filter(|(_, number)| number.missed_at < self.read_at);
        stable
            .filter_map(|(_, it)| Some(it.missed_at.saturating_sub(it.known.as_ref()?.0)))
            .collect()
    }
}

impl SetChecker {
    pub fn of_broadcasts() -> SetChecker {
        SetChecker { numbers: SharedMap::default(), words: ["broadcast"; 2], read_at: 0 }
    }

    pub fn of_additions() -> SetChecker {
        SetChecker { numbers: SharedMap::default(), words: ["addition", "added"], read_at: 0 }
    }

    /// Walks along the values and the known numbers at once; both are in rising order.
    fn read(&mut self, call: &Call<'_, GrowOp>, mut values: &[i64]) -> Result<(), Anomaly> {
        let (Call { client, server, .. }, [addition, added]) = (call, self.words);
        let wrong = |value, why: &str| Err(Anomaly::Wrong(format!("{server} lists {value}{why}")));
        self.read_at = self.read_at.max(call.called_at);
        let (before, mut lost) = (self.numbers.clone(), None);
        for (value, number) in before.iter() {
            match values {
                [first, ..] if first < value => break,
                [first, rest @ ..] if first == value => {
                    if number.attempts == 0 {
                        return wrong(value, &format!(", whose {addition} was refused"));
                    } else if rest.first() == Some(value) {
                        return wrong(value, " twice");
                    } else if number.known.is_none() {
                        let how = format!("{client} has read {value}");
                        self.numbers[*value].known = Some((call.now, how.into()));
                    }
                    values = rest;
                }
                _ => {
                    self.numbers[*value].missed_at = number.missed_at.max(call.called_at);
                    lost = lost.or(number.known.as_ref().filter(|(at, _)| call.has_settled(*at)));
                }
            }
        }
        match (values, lost) {
            ([value, ..], _) => wrong(value, &format!(", which nobody has {added}")),
            ([], Some((_, how))) => Err(Anomaly::Lost(format!(
                "{how}, but {server} lacks it {}afterwards",
                call.long()
            ))),
            ([], None) => Ok(()),
        }
    }
}
