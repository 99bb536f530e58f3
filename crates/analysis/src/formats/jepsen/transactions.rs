//! Calls as transactions: lists of reads, writes and appends.

use std::rc::Rc;

use rustc_hash::FxHashSet;

use super::events::{Call, Calls, Kind};
use super::register::Reading;
use super::values::{Datum, Speller};
use interleave_check::isolation::{History, Status, Transaction};
use interleave_model::spec::{Access, Found};
use interleave_scenario::diagnostic::quote;

/// The names of the steps of a transaction.
const STEPS: [&str; 5] = ["r", "read", "w", "write", "append"];

/// Returns true if the calls are transactions, false if they are single operations.
pub(super) fn are_transactions(calls: &Calls) -> bool {
    let is_step = |step: &Datum| match step.list() {
        Some([Datum::Word(kind), _, _]) => STEPS.contains(&calls.words.letters(*kind)),
        _ => false,
    };
    calls.all.iter().any(|call| match call.function {
        Some(function) if calls.words.letters(function) == "txn" => true,
        Some(_) => call.value.list().unwrap_or_default().iter().any(is_step),
        None => call.value.list().is_some(),
    })
}

/// Returns the calls as transactions. The error names the line.
pub(super) fn history(calls: &Calls, reading: &Reading) -> Result<History, String> {
    let mut history = History::new();
    history.given_all(reading.initial.as_deref());
    reading.initial_by_key.iter().for_each(|(key, value)| history.given(key, value));

    let sessions: Vec<Rc<str>> = calls.processes.iter().map(|name| name.as_str().into()).collect();
    let (mut speller, mut appended) = (Speller::new(&calls.words), FxHashSet::default());
    for (place, call) in calls.all.iter().enumerate() {
        let accesses = accesses(call, &mut speller)?;
        for access in &accesses {
            if let Access::Append { key, element } = access
                && !appended.insert((key.clone(), element.clone()))
            {
                let line = call.ok().map_or(call.line, |end| end.line);
                return Err(format!(
                    "line {line}: {element} is appended to {key} a second time, so that its writer \
                     is ambiguous"
                ));
            }
        }
        history.add(Transaction {
            session: sessions[call.process as usize].clone(),
            began_at: call.at.into(),
            ended_at: call.ok().map(|end| end.at.into()),
            status: match call.end.as_ref().map(|end| end.kind) {
                Some(Kind::Ok) => Status::Committed,
                Some(Kind::Fail) => Status::Aborted,
                _ => Status::Unknown,
            },
            calls: vec![place; accesses.len()],
            accesses,
            last_call: place,
        });
    }
    Ok(history)
}

/// Returns the steps of a call: as its answer has them, or else as it asked for them.
fn accesses(call: &Call, speller: &mut Speller<'_>) -> Result<Vec<Access>, String> {
    let (value, line) = call.ok().map_or((&call.value, call.line), |end| (&end.value, end.line));
    let function = call.function.map(|function| speller.letters(function));
    let steps = match (value, function) {
        (Datum::List(steps), _) => steps,
        (Datum::Missing, _) => return Err(format!("line {line}: an event lacks its `value`")),
        (_, None | Some("txn")) => return Err(format!("line {line}: a value is not a list")),
        (_, Some(other)) => {
            let other = quote(other);
            return Err(format!("line {line}: {other} is not supported among transactions"));
        }
    };

    if call.value.list().is_some_and(|asked| !are_alike(asked, steps, speller)) {
        let asked = call.line;
        return Err(format!(
            "line {line}: this answer has other steps than its call on line {asked}"
        ));
    }

    let read = |(at, step)| {
        access(step, call.ok().is_some(), speller).ok_or_else(|| {
            format!(
                "line {line}: part {at} is none of [\"append\",key,value], [\"w\",key,value], \
                 [\"r\",key,found], with numbers or texts as values"
            )
        })
    };
    (1..).zip(steps).map(read).collect()
}

/// Returns true if two lists of steps differ at most in what their reads have found.
fn are_alike(asked: &[Datum], answered: &[Datum], speller: &Speller<'_>) -> bool {
    let is_alike = |(one, other): (&Datum, &Datum)| match (one.list(), other.list()) {
        (Some(one @ [Datum::Word(kind), _, ..]), Some(other @ [_, _, ..]))
            if matches!(speller.letters(*kind), "r" | "read") =>
        {
            one[..2] == other[..2]
        }
        _ => one == other,
    };
    asked.len() == answered.len() && asked.iter().zip(answered).all(is_alike)
}

/// Converts one step. The value of a read is known only if the call was answered.
fn access(step: &Datum, is_answered: bool, speller: &mut Speller<'_>) -> Option<Access> {
    let [kind, key, value] = step.list()? else { return None };
    let (kind, key) = (speller.letters(kind.word()?), speller.spell(key.word()?));
    let mut scalar = |datum: &Datum| Some(datum.scalar()?.map(|word| speller.spell(word)));
    Some(match kind {
        "append" => Access::Append { key, element: scalar(value)?? },
        "w" | "write" => Access::Write { key, value: scalar(value)?, version: None },
        "r" | "read" => {
            let found = match value {
                _ if !is_answered => Found::Unknown,
                Datum::List(list) => {
                    Found::List(list.iter().map(|item| scalar(item)?).collect::<Option<_>>()?)
                }
                value => Found::Value(scalar(value)?),
            };
            Access::Read { key, found }
        }
        _ => return None,
    })
}
