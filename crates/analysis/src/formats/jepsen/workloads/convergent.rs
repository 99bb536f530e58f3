//! Histories of sets and counters, and which of their reads have to be complete.
//!
//! There may be one under each key. `jepsen.independent` then writes each value as `[key value]`.

use std::collections::{BTreeMap, BTreeSet};

use super::replay::{Exchange, Finding, read, read_answer};
use crate::formats::jepsen::events::{Call, Calls};
use crate::formats::jepsen::values::Datum;
use interleave_check::workloads::{Checker, CounterChecker, SetChecker};
use interleave_model::spec::workloads::GrowOp;

/// The calls of one set or counter.
pub struct Object<C: Checker> {
    pub key: Option<String>,
    pub exchanges: Vec<Exchange<C>>,
}

/// As in Jepsen's `set-full`, nil is empty and an element may be listed twice. Other values than whole
/// numbers are left to [`foreign_element`].
pub fn sets(calls: &Calls) -> Result<Vec<Object<SetChecker>>, String> {
    objects(calls, i64::MAX, "a list of whole numbers", |found| {
        let items = if *found == Datum::Nil { &[] } else { found.list()? };
        let mut numbers = Vec::from_iter(items.iter().filter_map(|it| calls.words.integer(it)));
        numbers.sort_unstable();
        numbers.dedup();
        Some(numbers.into())
    })
}

/// Nil is 0. The deltas are so small that no sum overflows.
pub fn counters(calls: &Calls) -> Result<Vec<Object<CounterChecker>>, String> {
    objects(calls, i32::MAX.into(), "a whole number", |found| match found {
        Datum::Nil => Some(0),
        _ => calls.words.integer(found),
    })
}

/// Returns true if the reads find numbers, and not lists.
pub fn are_counters(calls: &Calls) -> bool {
    let (layout, reads) = (Layout::of(calls), calls.all.iter().filter(|it| is_read(calls, it)));
    let mut found = reads.filter_map(|call| layout.found(call));
    found.find(|it| **it != Datum::Nil).is_some_and(|it| it.word().is_some())
}

fn objects<T, C: Checker<Op = GrowOp, Out = Option<T>>>(
    calls: &Calls,
    most: i64,
    wanted: &str,
    found: impl Fn(&Datum) -> Option<T>,
) -> Result<Vec<Object<C>>, String> {
    let (layout, mut by_key) = (Layout::of(calls), BTreeMap::<_, Vec<_>>::new());
    for (place, call) in calls.all.iter().enumerate() {
        let key = match layout.key(call) {
            // A read may name its key only in the answer.
            Err(_) if is_read(calls, call) && call.ok().is_none() => continue,
            key => key?.map(|key| calls.words.print(key)),
        };
        let (op, out) = if is_read(calls, call) {
            let out = read_answer(call, wanted, |value| found(layout.without_key(value)))?;
            (GrowOp::Read, out.map(Some))
        } else {
            let value = (layout.without_key(&call.value), call.line);
            let number = read(value, "a whole number", |it| calls.words.integer(it))?;
            if number.saturating_abs() > most {
                return Err(format!(
                    "line {}: expected a number from -{most} to {most}",
                    call.line
                ));
            }
            (GrowOp::Add(number), call.ok().map(|_| None))
        };
        by_key.entry(key).or_default().push(Exchange { call: place, op, out });
    }
    let mut all =
        Vec::from_iter(by_key.into_iter().map(|(key, exchanges)| Object { key, exchanges }));
    all.sort_by_key(|object| object.exchanges[0].call);
    Ok(all)
}

/// Where the events of a history have their key.
#[derive(Clone, Copy, PartialEq)]
enum Layout {
    NoKey,
    Field,
    Pair,
}

impl Layout {
    /// The first addition decides.
    fn of(calls: &Calls) -> Layout {
        match calls.all.iter().find(|call| !is_read(calls, call)) {
            Some(call) if call.key != Datum::Missing => Layout::Field,
            Some(call) if pair(&call.value).is_some() => Layout::Pair,
            _ => Layout::NoKey,
        }
    }

    fn key(self, call: &Call) -> Result<Option<&Datum>, String> {
        let line = call.line;
        match (self, &call.key) {
            (Layout::Field, Datum::Missing) => {
                Err(format!("line {line}: an event lacks its `key`"))
            }
            (Layout::Field, key) => Ok(Some(key)),
            (Layout::NoKey, Datum::Missing) => Ok(None),
            (Layout::Pair, Datum::Missing) => {
                let answer = call.ok().and_then(|end| pair(&end.value));
                match [pair(&call.value), answer].map(|it| it.map(|[key, _]| key)) {
                    [Some(one), Some(other)] if one != other => {
                        Err(format!("line {line}: the answer to this call has another key"))
                    }
                    [Some(key), _] | [_, Some(key)] => Ok(Some(key)),
                    [None, None] => Err(format!("line {line}: expected [key value]")),
                }
            }
            _ => {
                Err(format!("line {line}: this event has a `key`, but the first addition has none"))
            }
        }
    }

    fn without_key(self, value: &Datum) -> &Datum {
        pair(value).filter(|_| self == Layout::Pair).map_or(value, |[_, value]| value)
    }

    /// What a read has found, if it has succeeded.
    fn found(self, call: &Call) -> Option<&Datum> {
        Some(self.without_key(&call.ok()?.value))
    }
}

fn pair(value: &Datum) -> Option<&[Datum; 2]> {
    value.list()?.try_into().ok()
}

/// Finds a value in the answer to a read that is no whole number, as all that are added are.
pub fn foreign_element(calls: &Calls, read: &Exchange<SetChecker>) -> Option<Finding> {
    let call = (read.op == GrowOp::Read).then_some(&calls.all[read.call])?;
    let found = Layout::of(calls).found(call)?.list()?;
    let foreign = calls.words.print(found.iter().find(|it| calls.words.integer(it).is_none())?);
    let why = format!("a read lists {foreign}, but only whole numbers were added");
    Some(Finding { call: read.call, why })
}

/// Returns true if all calls are reads, and one finds an empty list, as only sets can be.
pub fn are_reads_of_nothing(calls: &Calls) -> bool {
    let is_empty = |call: &Call| call.ok().is_some_and(|end| end.value.list() == Some(&[]));
    calls.all.iter().all(|call| is_read(calls, call)) && calls.all.iter().any(is_empty)
}

fn is_read(calls: &Calls, call: &Call) -> bool {
    calls.function(call) == "read"
}

impl<C: Checker<Op = GrowOp>> Object<C> {
    /// The successful read that began last.
    pub fn last_read(&self) -> Option<&Exchange<C>> {
        self.exchanges.iter().rfind(|it| it.op == GrowOp::Read && it.out.is_some())
    }

    /// The successful reads with which processes end here, after every addition. In a finished run of
    /// Maelstrom these are the ones with `:final?`, a mark that `history.txt` lacks.
    pub fn final_reads(&self, calls: &Calls) -> BTreeSet<usize> {
        self.closing_reads(calls, |_| true)
    }

    /// The same, as if the calls that did not succeed had not been made.
    pub fn last_answered_reads(&self, calls: &Calls) -> BTreeSet<usize> {
        self.closing_reads(calls, |call| call.ok().is_some())
    }

    fn closing_reads(&self, calls: &Calls, counts: fn(&Call) -> bool) -> BTreeSet<usize> {
        let additions = self.exchanges.iter().filter(|it| it.op != GrowOp::Read);
        let additions = additions.map(|it| &calls.all[it.call]).filter(|call| counts(call));
        let end = additions.map(|call| call.end.as_ref().map_or(call.at, |end| end.at)).max();
        let mut last = BTreeMap::new();
        let counted = self.exchanges.iter().filter(|it| counts(&calls.all[it.call]));
        last.extend(counted.map(|it| (calls.all[it.call].process, it.call)));
        let is_final = |call: &Call| Some(call.at) >= end && call.ok().is_some();
        last.into_values().filter(|place| is_final(&calls.all[*place])).collect()
    }
}

impl Object<CounterChecker> {
    /// Returns true if a read shows an addition, or has begun after one had succeeded.
    pub fn tests_additions(&self, calls: &Calls) -> bool {
        let additions = self.exchanges.iter().filter(|it| it.op != GrowOp::Read);
        let first = additions.filter_map(|it| Some(calls.all[it.call].ok()?.at)).min();
        self.exchanges.iter().any(|read| match read.out {
            Some(Some(0)) => first.is_some_and(|first| first <= calls.all[read.call].at),
            out => out.flatten().is_some(),
        })
    }
}
