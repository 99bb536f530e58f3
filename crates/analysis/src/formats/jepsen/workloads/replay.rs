//! Shows recorded calls to a checker as if they were happening. Times are the numbers of events.

use crate::formats::jepsen::events::{Call, Calls, Kind};
use crate::formats::jepsen::values::Datum;
use interleave_check::turns::end_turn;
use interleave_check::workloads::{self, Anomaly, Checker};

/// The number of events in a turn.
const TURN: usize = 64;

/// A call in the types of a checker.
pub struct Exchange<C: Checker> {
    /// Its place among the recorded calls.
    pub call: usize,
    pub op: C::Op,
    pub out: Option<C::Out>,
}

/// A call whose end shows a violation, and a sentence about it without a final stop.
pub struct Finding {
    pub call: usize,
    pub why: String,
}

/// Reads the value of a request, or of an answer. The error says that it should be `wanted`.
pub fn read<'a, T>(
    (value, line): (&'a Datum, u32),
    wanted: &str,
    read: impl FnOnce(&'a Datum) -> Option<T>,
) -> Result<T, String> {
    match value {
        Datum::Missing => Err(format!("line {line}: an event lacks its `value`")),
        _ => read(value).ok_or_else(|| format!("line {line}: expected {wanted}")),
    }
}

/// The same for the answer of a call, if it has succeeded.
pub fn read_answer<'a, T>(
    call: &'a Call,
    wanted: &str,
    answer: impl FnOnce(&'a Datum) -> Option<T>,
) -> Result<Option<T>, String> {
    call.ok().map(|end| read((&end.value, end.line), wanted, answer)).transpose()
}

/// Returns the first violation. A call that `is_fresh` has to show all that was known when it began.
pub async fn replay<C: Checker>(
    calls: &Calls,
    exchanges: &[Exchange<C>],
    checker: &mut C,
    is_fresh: &dyn Fn(usize) -> bool,
) -> Option<Finding> {
    let mut events = Vec::new();
    for (place, exchange) in exchanges.iter().enumerate() {
        let Call { at, end, .. } = &calls.all[exchange.call];
        let end = end.as_ref().filter(|end| end.kind == Kind::Fail || exchange.out.is_some());
        events.push((*at, true, place));
        events.extend(end.map(|end| (end.at, false, place)));
    }
    events.sort_unstable();

    for (count, (now, begins, place)) in (1..).zip(events) {
        let Exchange { call, op, out } = &exchanges[place];
        let Call { process, at, .. } = calls.all[*call];
        let client = &calls.processes[process as usize];
        let observed = &workloads::Call {
            client,
            server: &format!("the node of {client}"),
            op,
            called_at: at.into(),
            now: now.into(),
            settled: is_fresh(*call).then_some(at.into()),
        };
        let verdict = match out {
            _ if begins => {
                checker.begin(observed);
                Ok(())
            }
            Some(out) => checker.answer(observed, out),
            None => checker.refuse(observed),
        };
        // Each answer was read by the form of its request, and these checkers never give up.
        if let Err(Anomaly::Wrong(why) | Anomaly::Lost(why)) = verdict {
            return Some(Finding { call: *call, why });
        }
        if count % TURN == 0 {
            end_turn().await;
        }
    }
    None
}
