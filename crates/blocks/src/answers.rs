//! The picture of what clients of replicated registers see: their latest calls, and the copies behind
//! the answers.

use interleave_model::sort::SortShort;
use interleave_model::types::{NodeId, NodeNames};
use interleave_model::view::{Head, MatrixRow, Panel, Pointer, Spot, Tone};
use interleave_sim::session::{Call, Outcome};

/// The number of calls that are shown. This many fit on a phone, even with two runs side by side.
const CALLS_MAX: usize = 3;
/// The answer to a read of a key without a value.
const ABSENT: &str = "absent";
/// The separator of concurrent values.
const SIBLINGS: &str = " | ";

/// Returns the latest calls with their answers, and below them the copies of the last call's key.
/// `copies` returns the servers that store a key, each with its value.
pub fn answers(
    mut calls: Vec<Call>,
    names: NodeNames,
    copies: &dyn Fn(&str) -> Vec<(NodeId, String)>,
) -> Panel {
    calls.retain(|call| call.attempts > 0);
    calls.sort_short_by_key(|call| {
        // In the order of their start, a slow write would seem to precede reads that rightly miss it.
        let end = match call.outcome {
            Outcome::Open => u64::MAX,
            Outcome::Done { at, .. } | Outcome::Refused { at, .. } | Outcome::Unknown { at } => at,
        };
        (end, call.called_step, call.client)
    });
    let row = |head, spot| MatrixRow { head, spots: vec![Some(spot)], marks: Vec::new() };
    let mut rows = Vec::new();
    for (id, call) in (1..).zip(&calls).skip(calls.len().saturating_sub(CALLS_MAX)) {
        let (label, tone) = answer(call, &calls);
        let head = Head::new(format!("{} {}", names.name(call.client), call.op));
        rows.push(row(head, Spot::new(id, label).tone(tone).of(Pointer::Node(call.client))));
    }
    if let Some(key) = calls.last().map(key) {
        rows.push(row(Head::new(format!("copies of {key}")), summary(copies(key), names)));
    }
    Panel::Matrix { title: "answers", columns: vec![Head::new("answer")], rows, durable: false }
}

fn answer(call: &Call, calls: &[Call]) -> (String, Tone) {
    match &call.outcome {
        Outcome::Open => ("waiting".to_string(), Tone::Neutral),
        Outcome::Refused { .. } => ("refused".to_string(), Tone::Suspect),
        Outcome::Unknown { .. } => ("no answer".to_string(), Tone::Suspect),
        Outcome::Done { out, .. } if out.contains(SIBLINGS) => {
            (format!("{out} (conflict)"), Tone::Trying)
        }
        Outcome::Done { out, .. } if written(call).is_none() && is_stale(call, out, calls) => {
            (format!("{out} (stale)"), Tone::Violated)
        }
        Outcome::Done { out, .. } => (out.clone(), Tone::Settled),
    }
}

/// Groups servers by their value: `3 on n1, 2 on n2 n3`.
fn summary(copies: Vec<(NodeId, String)>, names: NodeNames) -> Spot {
    let mut groups: Vec<(String, String)> = Vec::new();
    for (server, value) in copies {
        let name = names.name(server);
        match groups.iter_mut().find(|(other, _)| *other == value) {
            Some((_, servers)) => servers.push_str(&format!(" {name}")),
            None => groups.push((value, name)),
        }
    }
    let agreed = matches!(&groups[..], [(value, _)] if !value.contains(SIBLINGS));
    let groups = groups.iter().map(|(value, servers)| format!("{value} on {servers}"));
    let tone = if agreed { Tone::Neutral } else { Tone::Trying };
    Spot::new(0, groups.collect::<Vec<_>>().join(", ")).tone(tone)
}

fn key(call: &Call) -> &str {
    call.op.split(' ').nth(1).unwrap_or_default()
}

/// The value that a call writes; `None` for a read.
fn written(call: &Call) -> Option<&str> {
    (!call.op.starts_with("get ")).then(|| call.op.splitn(3, ' ').nth(2).unwrap_or(ABSENT))
}

/// Returns true if a client had written or read a newer value than `value` before `read` began. A
/// value counts as newer only if its write began after all writes of `value` had ended.
fn is_stale(read: &Call, value: &str, calls: &[Call]) -> bool {
    let ended = |call: &Call| match call.outcome {
        Outcome::Done { step, .. } => step,
        _ => u64::MAX,
    };
    let calls = || calls.iter().filter(|it| key(it) == key(read) && it.called_step < ended(read));
    let stored = calls().filter(|call| written(call) == Some(value)).map(ended).max().unwrap_or(0);
    let newer = |value: &str| {
        let first = calls().filter(|it| written(it) == Some(value)).map(|it| it.called_step).min();
        value != ABSENT && first.is_some_and(|step| step > stored)
    };
    calls().any(|call| match &call.outcome {
        Outcome::Done { out, step, .. } if (stored..read.called_step).contains(step) => {
            if written(call).is_some() {
                call.called_step > stored
            } else {
                out != value && newer(out)
            }
        }
        _ => false,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The label of the last of some calls, each with its answer and its first and last step.
    fn label(calls: &[(&str, &str, u64, u64)]) -> String {
        let call = |&(op, out, called_step, step): &(&str, &str, u64, u64)| Call {
            client: NodeId(1),
            op: op.to_string(),
            called_at: 0,
            called_step,
            attempts: 1,
            outcome: Outcome::Done { out: out.to_string(), at: 0, step },
        };
        let calls: Vec<Call> = calls.iter().map(call).collect();
        answer(&calls[calls.len() - 1], &calls).0
    }

    #[test]
    fn a_read_is_stale_only_after_a_newer_value_was_written_or_read() {
        let (first, read) = (("put x 1", "ok", 1, 3), ("get x", "1", 8, 9));
        let slow = ("put x 2", "ok", 4, 20);
        assert_eq!(label(&[first, ("put x 2", "ok", 4, 5), read]), "1 (stale)");
        assert_eq!(label(&[first, slow, ("get x", "2", 5, 6), read]), "1 (stale)");
        assert_eq!(label(&[first, ("get x", "absent", 8, 9)]), "absent (stale)");
        assert_eq!(label(&[first, slow, read]), "1");
        assert_eq!(label(&[first, ("put x 2", "ok", 2, 5), read]), "1");
        assert_eq!(label(&[first, ("put y 2", "ok", 4, 5), read]), "1");
    }
}
