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

/// The events of calls, in the order of those that have the same number.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Phase {
    Answer,
    Call,
    Refusal,
}

pub enum Verdict {
    /// With a finding that only a stricter reading of the history would count.
    Valid(Option<Finding>),
    Invalid(Finding),
    Undecided(String),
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

/// Judges the calls up to the first violation. A call that `is_fresh` has to show all that was known when it began.
pub async fn replay<C: Checker>(
    calls: &Calls,
    exchanges: &[Exchange<C>],
    checker: &mut C,
    is_fresh: &dyn Fn(usize) -> bool,
) -> Verdict {
    let mut events = Vec::new();
    for (place, exchange) in exchanges.iter().enumerate() {
        let Call { at, end, .. } = &calls.all[exchange.call];
        events.push((*at, Phase::Call, place));
        match end {
            // A call that fails never had an effect, so no answer may show it in the meantime.
            Some(end) if end.kind == Kind::Fail => events.push((*at, Phase::Refusal, place)),
            Some(end) if exchange.out.is_some() => events.push((end.at, Phase::Answer, place)),
            _ => {}
        }
    }
    events.sort_unstable();

    let mut result = Verdict::Valid(None);
    for (count, (now, phase, place)) in (1..).zip(events) {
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
            _ if phase == Phase::Call => {
                checker.begin(observed);
                Ok(())
            }
            Some(out) => checker.answer(observed, out),
            None => checker.refuse(observed),
        };
        match verdict {
            Err(Anomaly::Wrong(why) | Anomaly::Lost(why)) => {
                return Verdict::Invalid(Finding { call: *call, why });
            }
            Err(Anomaly::Undecided(why)) => result = Verdict::Undecided(why.into()),
            // Each answer was read by the form of its request, so it fits that.
            Ok(()) | Err(Anomaly::Misfit) => {}
        }
        if count % TURN == 0 {
            end_turn().await;
        }
    }
    result
}
