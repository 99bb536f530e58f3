//! Histories of `jepsen.tests.kafka`. They do not say where a poll begins, so that follows from the
//! earlier polls of its process.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::replay::{Exchange, Finding, read, read_answer};
use crate::formats::jepsen::events::{Call, Calls, Kind};
use crate::formats::jepsen::values::{Datum, Words};
use interleave_check::workloads::KafkaChecker;
use interleave_model::spec::workloads::{KafkaOp, KafkaOut, Polled};

/// Where a process has come in the logs that are assigned to it.
type Positions = BTreeMap<Rc<str>, i64>;

/// The sends and polls of a history.
#[derive(Default)]
pub struct Logs {
    pub exchanges: Vec<Exchange<KafkaChecker>>,
    /// The first poll with a message that is no whole number, as all that are sent are.
    pub foreign: Option<Finding>,
    /// The line of the last poll that has succeeded, but whose answer the file lacks.
    pub unrecorded: Option<u32>,
}

impl Logs {
    pub fn of(calls: &Calls) -> Result<Logs, String> {
        // Subscribers may be moved to other logs and offsets at any time.
        let has_subscribers = calls.all.iter().any(|call| calls.function(call) == "subscribe");
        let mut positions = vec![Positions::new(); calls.processes.len()];
        let (words, mut logs) = (&calls.words, Logs::default());
        for (place, call) in calls.all.iter().enumerate() {
            let positions = &mut positions[call.process as usize];
            if has_subscribers {
                positions.clear();
            }
            let answer = call.ok().and_then(|end| only_step(&end.value));
            let (op, out) = match (calls.function(call), answer) {
                ("send", _) => send(words, call)?,
                ("poll", Some([_])) => {
                    logs.unrecorded = call.ok().map(|end| end.line);
                    positions.clear();
                    continue;
                }
                ("poll", _) => match answer.and_then(|step| foreign_message(words, step)) {
                    Some(why) => {
                        logs.foreign.get_or_insert(Finding { call: place, why });
                        continue;
                    }
                    None => poll(words, call, positions)?,
                },
                ("assign", _) if call.end.as_ref().is_some_and(|end| end.kind != Kind::Fail) => {
                    let keys = read((&call.value, call.line), "a list of keys", Datum::list)?;
                    let kept =
                        keys.iter().filter_map(|it| positions.remove_entry(&key(words, it)?));
                    *positions = kept.collect();
                    continue;
                }
                _ => continue,
            };
            logs.exchanges.push(Exchange { call: place, op, out });
        }
        Ok(logs)
    }
}

/// A sentence about a message in the answer to a poll that is no whole number.
fn foreign_message(words: &Words, step: &[Datum]) -> Option<String> {
    step.get(1)?.map()?.iter().find_map(|(name, pairs)| {
        pairs.list()?.iter().find_map(|pair| {
            let [offset, message] = pair.list()? else { return None };
            let offset = words.integer(offset).filter(|_| words.integer(message).is_none())?;
            let (name, message) = (key(words, name)?, words.print(message));
            Some(format!(
                "a poll has {message} at offset {offset} of key {name}, but no client has sent that"
            ))
        })
    })
}

fn send(words: &Words, call: &Call) -> Result<(KafkaOp, Option<KafkaOut>), String> {
    let wanted = "[[:send key number]]; transactions on logs are not supported";
    let (name, message) = read((&call.value, call.line), wanted, |value| {
        let [_, name, message] = only_step(value)? else { return None };
        key(words, name).zip(words.integer(message))
    })?;
    let out = read_answer(call, "the key and the message of the call, with an offset", |value| {
        let [_, answered, sent] = only_step(value)? else { return None };
        let [offset, sent] = pair(words, sent)?;
        (key(words, answered)? == name && sent == message).then_some(KafkaOut::Sent(offset))
    })?;
    Ok((KafkaOp::Send(name, message), out))
}

fn poll(
    words: &Words,
    call: &Call,
    positions: &mut Positions,
) -> Result<(KafkaOp, Option<KafkaOut>), String> {
    let log = |(name, pairs): &(Datum, Datum)| {
        let pairs = if *pairs == Datum::Nil { &[] } else { pairs.list()? };
        key(words, name).zip(pairs.iter().map(|it| pair(words, it)).collect::<Option<_>>())
    };
    let wanted = "[[:poll {key [[offset number] …]}]]; transactions on logs are not supported";
    let polled = read_answer(call, wanted, |value| match only_step(value)? {
        [_, Datum::Nil] => Some(Polled::default()),
        [_, logs] => logs.map()?.iter().map(log).collect(),
        _ => None,
    })?;
    let from = polled.as_deref().unwrap_or_default().iter().filter_map(|(name, pairs)| {
        Some((name.clone(), positions.insert(name.clone(), pairs.last()?[0].saturating_add(1))))
    });
    Ok((KafkaOp::Poll(from.collect()), polled.map(KafkaOut::Polled)))
}

fn only_step(value: &Datum) -> Option<&[Datum]> {
    let [step] = value.list()? else { return None };
    step.list()
}

fn key(words: &Words, name: &Datum) -> Option<Rc<str>> {
    Some(words.letters(name.word()?).into())
}

fn pair(words: &Words, pair: &Datum) -> Option<[i64; 2]> {
    let [offset, message] = pair.list()? else { return None };
    Some([words.integer(offset)?, words.integer(message)?])
}
