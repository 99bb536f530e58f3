//! Histories of `echo` and of `generate`.

use super::replay::{Exchange, read, read_answer};
use crate::formats::jepsen::events::{Call, Calls};
use crate::formats::jepsen::values::Datum;
use interleave_check::workloads::{EchoChecker, UniqueIdsChecker};

/// Maelstrom records the whole body of an answer.
pub fn echoes(Calls { all, words, .. }: &Calls) -> Result<Vec<Exchange<EchoChecker>>, String> {
    let text = |value: &Datum| {
        Some(value.word().map_or_else(|| words.print(value), |it| words.spell(it)).into())
    };
    let is_echo = |name: &Datum| name.word().is_some_and(|it| words.letters(it) == "echo");
    let echoed = |body: &Datum| {
        let field = body.map().unwrap_or_default().iter().find(|(name, _)| is_echo(name));
        text(field.map_or(body, |(_, value)| value))
    };
    let exchange = |(place, call): (usize, &Call)| {
        let op = read((&call.value, call.line), "a text in quotes", |value| {
            // Without its quotes, a text would end at its first space.
            text(value).filter(|_| !words.print(value).starts_with(char::is_alphabetic))
        })?;
        Ok(Exchange { call: place, op, out: read_answer(call, "a text", echoed)? })
    };
    all.iter().enumerate().map(exchange).collect()
}

pub fn ids(Calls { all, words, .. }: &Calls) -> Result<Vec<Exchange<UniqueIdsChecker>>, String> {
    let exchange = |(place, call)| {
        let out = read_answer(call, "an id", |id| Some(words.print(id).into()))?;
        Ok(Exchange { call: place, op: (), out })
    };
    all.iter().enumerate().map(exchange).collect()
}
