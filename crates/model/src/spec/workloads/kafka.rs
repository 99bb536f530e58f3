//! Logs in the style of Kafka: each key has messages at rising offsets, and a committed offset.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use super::{LISTED, NUMBERS, RANDOM_VALUES, joined, number};
use crate::spec::{Consistency, OpError, OpInfo, Service, ServiceInfo, Shortcut, fill};

/// Commas or spaces separate the keys of a poll. This many numbers with offsets fit into a word of a
/// scenario.
const KEYS_PER_WORD: usize = 16;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Kafka {
    logs: BTreeMap<Rc<str>, Vec<i64>>,
    committed: BTreeMap<Rc<str>, i64>,
}

/// Keys, each with an offset unless that is left to the client.
pub type Offsets = Rc<[(Rc<str>, Option<i64>)]>;
/// Keys, each with pairs of an offset and its message.
pub type Polled = Rc<[(Rc<str>, Vec<[i64; 2]>)]>;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum KafkaOp {
    Send(Rc<str>, i64),
    Poll(Offsets),
    Commit(Offsets),
    List(Rc<[Rc<str>]>),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum KafkaOut {
    Sent(i64),
    Polled(Polled),
    Committed,
    Listed(Offsets),
}

impl Service for Kafka {
    const INFO: ServiceInfo = ServiceInfo {
        id: "kafka",
        title: "Logs",
        promise: Consistency::Linearizable,
        ops: &[
            OpInfo { name: "send", args: &["key", "number"], doc: "Appends to the log of a key." },
            OpInfo {
                name: "poll",
                args: &["keys"],
                doc: "Reads new messages of keys such as `a,b`. `a:0` reads from offset 0.",
            },
            OpInfo {
                name: "commit",
                args: &["keys"],
                doc: "Commits the offsets of the last poll. If there are none, the client polls.",
            },
            OpInfo { name: "list", args: &["keys"], doc: "Lists the committed offsets." },
        ],
    };
    const UNJUDGED: &'static [&'static str] = &["send", "poll", "commit", "list"];
    type Op = KafkaOp;
    type Out = KafkaOut;

    fn apply(&mut self, op: &KafkaOp) -> KafkaOut {
        match op {
            KafkaOp::Send(key, message) => {
                let log = self.logs.entry(key.clone()).or_default();
                log.push(*message);
                KafkaOut::Sent(log.len() as i64 - 1)
            }
            KafkaOp::Poll(offsets) => {
                let found = offsets.iter().filter_map(|(key, from)| {
                    let all = (0..).zip(self.logs.get(key)?).map(|(offset, it)| [offset, *it]);
                    Some((key.clone(), all.skip(from.unwrap_or(0) as usize).collect()))
                });
                KafkaOut::Polled(found.collect())
            }
            KafkaOp::Commit(offsets) => {
                let given = offsets.iter().filter_map(|(key, it)| Some((key.clone(), (*it)?)));
                self.committed.extend(given);
                KafkaOut::Committed
            }
            KafkaOp::List(keys) => {
                let found = keys.iter().filter_map(|key| self.committed.get_key_value(key));
                KafkaOut::Listed(found.map(|(key, it)| (key.clone(), Some(*it))).collect())
            }
        }
    }

    fn parse(words: &[&str]) -> Result<KafkaOp, OpError> {
        if let ["poll", keys @ ..] = words {
            return offsets(keys).map(KafkaOp::Poll);
        }
        let place = Self::INFO.find(words)?;
        let parts = words[1].split(',');
        Ok(match place {
            0 => KafkaOp::Send(key(words[1], 1)?, number(words[2], 2, NUMBERS)?),
            2 => KafkaOp::Commit(offsets(&words[1..])?),
            _ => KafkaOp::List(parts.map(|part| key(part, 1)).collect::<Result<_, _>>()?),
        })
    }

    fn print_op(op: &KafkaOp) -> String {
        match op {
            KafkaOp::Send(key, message) => format!("send {key} {message}"),
            KafkaOp::Poll(offsets) => {
                let words = offsets.chunks(KEYS_PER_WORD).map(print_offsets);
                joined(["poll".to_string()].into_iter().chain(words), " ")
            }
            KafkaOp::Commit(offsets) => format!("commit {}", print_offsets(offsets)),
            KafkaOp::List(keys) => format!("list {}", keys.join(",")),
        }
    }

    fn print_out(out: &KafkaOut) -> String {
        match out {
            KafkaOut::Sent(offset) => format!("offset {offset}"),
            KafkaOut::Polled(logs) => {
                let all = logs.iter().flat_map(|(key, log)| log.iter().map(move |it| (key, it)));
                match all.clone().count() {
                    0 => "nothing".to_string(),
                    1..=LISTED => {
                        joined(all.map(|(key, [at, it])| format!("{key}:{at}={it}")), " ")
                    }
                    count => format!("{count} messages"),
                }
            }
            KafkaOut::Committed => "ok".to_string(),
            KafkaOut::Listed(offsets) if offsets.is_empty() => "nothing".to_string(),
            KafkaOut::Listed(offsets) => print_offsets(offsets),
        }
    }

    fn rows(&self) -> Vec<(String, String)> {
        self.logs.iter().map(|(key, log)| (key.to_string(), joined(log, " "))).collect()
    }

    fn generate(choose: &mut dyn FnMut(u32) -> u32) -> KafkaOp {
        let keys = ["0", "1"].map(Rc::<str>::from);
        match choose(8) {
            0 => KafkaOp::List(keys.into()),
            1 => KafkaOp::Commit(keys.map(|key| (key, None)).into()),
            2 | 3 => KafkaOp::Poll(keys.map(|key| (key, None)).into()),
            _ => KafkaOp::Send(keys[choose(2) as usize].clone(), choose(RANDOM_VALUES).into()),
        }
    }

    fn shortcuts(key: &str, value: u64) -> Vec<Shortcut> {
        let patterns = [
            ("Send {value} to {key}", "send {key} {value}"),
            ("Poll {key}", "poll {key}"),
            ("Commit {key}", "commit {key}"),
            ("List the offset of {key}", "list {key}"),
        ];
        fill(&patterns, key, value)
    }

    fn part(_: &KafkaOp) -> Option<&str> {
        None
    }
}

fn key(text: &str, word: usize) -> Result<Rc<str>, OpError> {
    if text.is_empty() || text.contains([',', ':']) {
        return Err(OpError { word, message: "expected a key without `,` and `:`".to_string() });
    }
    Ok(text.into())
}

/// Reads the words after the name of an operation.
fn offsets(words: &[&str]) -> Result<Offsets, OpError> {
    let (mut all, mut known) = (Vec::new(), BTreeSet::new());
    for (word, text) in (1..).zip(words) {
        for part in text.split(',') {
            let (name, offset) = match part.split_once(':') {
                Some((name, offset)) => {
                    (key(name, word)?, Some(number(offset, word, 0..=i64::MAX)?))
                }
                None => (key(part, word)?, None),
            };
            if !known.insert(name.clone()) {
                return Err(OpError { word, message: format!("`{name}` is named twice") });
            }
            all.push((name, offset));
        }
    }
    Ok(all.into())
}

fn print_offsets(offsets: &[(Rc<str>, Option<i64>)]) -> String {
    let parts = offsets.iter().map(|(key, offset)| match offset {
        Some(offset) => format!("{key}:{offset}"),
        None => key.to_string(),
    });
    joined(parts, ",")
}
