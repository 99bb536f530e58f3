//! Histories of sets and counters, and which of their reads have to be complete.

use std::collections::{BTreeMap, BTreeSet};

use super::replay::{Exchange, read, read_answer};
use crate::formats::jepsen::events::{Call, Calls};
use crate::formats::jepsen::values::Datum;
use interleave_check::workloads::{Checker, CounterChecker, SetChecker};
use interleave_model::spec::workloads::GrowOp;

/// As in Jepsen's `set-full`, nil is empty, an element may be listed twice, and other values are ignored.
pub fn sets(calls: &Calls) -> Result<Vec<Exchange<SetChecker>>, String> {
    exchanges(calls, i64::MAX, "a list of whole numbers", |found| {
        let items = if *found == Datum::Nil { &[] } else { found.list()? };
        let mut numbers = Vec::from_iter(items.iter().filter_map(|it| calls.words.integer(it)));
        numbers.sort_unstable();
        numbers.dedup();
        Some(numbers.into())
    })
}

/// The deltas are so small that no sum overflows.
pub fn counters(calls: &Calls) -> Result<Vec<Exchange<CounterChecker>>, String> {
    exchanges(calls, i32::MAX.into(), "a whole number", |found| calls.words.integer(found))
}

fn exchanges<T, C: Checker<Op = GrowOp, Out = Option<T>>>(
    calls: &Calls,
    most: i64,
    wanted: &str,
    found: impl Fn(&Datum) -> Option<T>,
) -> Result<Vec<Exchange<C>>, String> {
    let exchange = |(place, call): (usize, &Call)| {
        if call.key != Datum::Missing || !is_read(calls, call) && call.value.list().is_some() {
            return Err(format!(
                "line {}: sets and counters under keys are not supported",
                call.line
            ));
        } else if is_read(calls, call) {
            let out = read_answer(call, wanted, &found)?.map(Some);
            return Ok(Exchange { call: place, op: GrowOp::Read, out });
        }
        let number =
            read((&call.value, call.line), "a whole number", |it| calls.words.integer(it))?;
        if number.saturating_abs() > most {
            return Err(format!("line {}: expected a number from -{most} to {most}", call.line));
        }
        Ok(Exchange { call: place, op: GrowOp::Add(number), out: call.ok().map(|_| None) })
    };
    calls.all.iter().enumerate().map(exchange).collect()
}

/// Returns a value in the answer to a read that is no whole number, such as a number in quotes.
pub fn foreign_element(calls: &Calls, read: usize) -> Option<String> {
    let found = calls.all[read].ok()?.value.list()?;
    found.iter().find(|it| calls.words.integer(it).is_none()).map(|it| calls.words.print(it))
}

pub fn is_read(calls: &Calls, call: &Call) -> bool {
    calls.function(call) == "read"
}

/// The successful read that began last.
pub fn last_read(calls: &Calls) -> Option<usize> {
    calls.all.iter().rposition(|call| is_read(calls, call) && call.ok().is_some())
}

/// The successful reads with which processes end, after every addition. In a finished run of Maelstrom
/// these are the ones with `:final?`, a mark that `history.txt` lacks.
pub fn final_reads(calls: &Calls) -> BTreeSet<usize> {
    let additions = calls.all.iter().filter(|call| !is_read(calls, call));
    let end = additions.map(|call| call.end.as_ref().map_or(call.at, |end| end.at)).max();
    let mut last = BTreeMap::new();
    last.extend(calls.all.iter().enumerate().map(|(place, call)| (call.process, place)));
    let is_final = |call: &Call| Some(call.at) >= end && call.ok().is_some();
    last.into_values().filter(|place| is_final(&calls.all[*place])).collect()
}
