//! The workload `kafka`.

use std::collections::BTreeMap;
use std::rc::Rc;

use serde_json::{Value as Json, json};

use super::key_pool::KeyPool;
use super::{SHARED, Workload, list, short};
use crate::body::Body;
use crate::tables::{INFO, Param, params_with, properties};
use interleave_check::workloads::KafkaChecker;
use interleave_model::spec::workloads::{Kafka, KafkaOp, KafkaOut, Offsets};
use interleave_sim::info::{Info, Params};
use interleave_sim::protocol::EarlierCalls;
use interleave_sim::rng::Rng;

/// The number of recent keys in a poll.
const POLLED_KEYS: usize = 3;
/// The last polls take this many keys at once, and go on for at most so many rounds.
const LAST_KEYS: usize = 16;
const ROUNDS_MAX: i64 = 32;

impl Workload for Kafka {
    const NAME: &'static str = "kafka";
    const PROTOCOL: &'static Info = &Info {
        id: "own_kafka",
        title: "Your own Kafka-style log",
        summary: "Your code keeps logs that clients append to and poll.",
        params: &params_with::<{ SHARED + 2 }>(&[KeyPool::KEY_COUNT, KeyPool::WRITES_MAX]),
        properties: &properties::<6>(
            "One log",
            "Each message has one offset of its own, and polls neither skip nor repeat any.",
        ),
        ..INFO
    };
    const EXAMPLE: &'static str = include_str!("../examples/kafka.scenario");
    const BODIES: &'static [[&'static str; 2]] = &[
        ["send { key, msg }", "send_ok { offset }"],
        ["poll { offsets }", "poll_ok { msgs }, for each key a list of [offset, msg]"],
        ["commit_offsets { offsets }", "commit_offsets_ok"],
        ["list_committed_offsets { keys }", "list_committed_offsets_ok { offsets }"],
    ];
    type Checker = KafkaChecker;

    fn checker(params: &Params) -> KafkaChecker {
        let servers = Self::terms(params).peers as usize;
        match Param::STRICT.get(params) {
            // Maelstrom is content if any node delivers a message.
            true if Param::LIKE_MAELSTROM.get(params) => KafkaChecker::judging_commits(servers),
            true => KafkaChecker::judging_commits(1),
            false => KafkaChecker::new(servers),
        }
    }

    fn reads(op: &KafkaOp) -> bool {
        matches!(op, KafkaOp::Poll(_))
    }

    fn updates(op: &KafkaOp) -> bool {
        matches!(op, KafkaOp::Send(..))
    }

    fn request(op: &KafkaOp) -> Option<Json> {
        let object =
            |all: &Offsets| Json::from_iter(all.iter().map(|(key, it)| (&**key, it.unwrap_or(0))));
        Some(match op {
            KafkaOp::Send(key, message) => json!({ "type": "send", "key": key, "msg": message }),
            KafkaOp::Poll(from) => json!({ "type": "poll", "offsets": object(from) }),
            KafkaOp::Commit(to) => json!({ "type": "commit_offsets", "offsets": object(to) }),
            KafkaOp::List(keys) => json!({ "type": "list_committed_offsets", "keys": keys }),
        })
    }

    fn answer(body: &Body) -> Result<KafkaOut, String> {
        let pair = |it: &Json| list(it, Json::as_i64)?.try_into().ok();
        let logs = |it: &Json| by_key(it, |log| list(log, pair)).map(KafkaOut::Polled);
        let offsets =
            |it: &Json| by_key(it, |offset| offset.as_i64().map(Some)).map(KafkaOut::Listed);
        match body.kind() {
            "send_ok" => body.read("offset", "a whole number", Json::as_i64).map(KafkaOut::Sent),
            "poll_ok" => body.read("msgs", "an object with arrays of [offset, msg]", logs),
            "commit_offsets_ok" => Ok(KafkaOut::Committed),
            "list_committed_offsets_ok" => {
                body.read("offsets", "an object with whole numbers", offsets)
            }
            _ => Err(body.unexpected("the type of its request with `_ok`")),
        }
    }

    /// Go writes an empty map as null, or leaves it out. That costs Maelstrom only the one call.
    fn answer_of_program(body: &Body) -> Result<KafkaOut, String> {
        let lacks = |name| body.get(name).is_none_or(Json::is_null);
        match body.kind() {
            "poll_ok" if lacks("msgs") => Ok(KafkaOut::Polled(Rc::default())),
            "list_committed_offsets_ok" if lacks("offsets") => Ok(KafkaOut::Listed(Rc::default())),
            _ => Self::answer(body),
        }
    }

    /// Like Maelstrom's client, it has a position only in the keys of its last poll.
    fn complete(op: &KafkaOp, earlier: EarlierCalls<'_, Kafka>) -> Option<KafkaOp> {
        let (KafkaOp::Poll(keys) | KafkaOp::Commit(keys)) = op else { return None };
        let positions = positions(earlier);
        let position = |key: &Rc<str>| positions.get(key).copied().unwrap_or(0);
        let polled = keys.iter().map(|(key, it)| (key.clone(), it.or(Some(position(key) - 1))));
        let polled = Offsets::from_iter(polled.filter(|(_, offset)| *offset >= Some(0)));
        if matches!(op, KafkaOp::Commit(_)) && !polled.is_empty() {
            return Some(KafkaOp::Commit(polled));
        }
        Some(KafkaOp::Poll(
            keys.iter().map(|(key, it)| (key.clone(), it.or(Some(position(key))))).collect(),
        ))
    }

    fn operation(params: &Params, number: u64, rng: &mut Rng) -> KafkaOp {
        let (pool, sends) = (KeyPool::new(params), sends_among(number));
        if sends > sends_among(number.saturating_sub(1)) {
            let (key, message) = pool.write(sends);
            return KafkaOp::Send(name(key), message);
        }
        let mut keys = pool.recent_keys(sends, POLLED_KEYS);
        keys.extend(Some(pool.random_key(sends, rng)).filter(|key| !keys.contains(key)));
        match rng.below(8) {
            0 => KafkaOp::List(keys.into_iter().map(name).collect()),
            1 | 2 => KafkaOp::Commit(offsets(&keys, None)),
            _ => KafkaOp::Poll(offsets(&keys, None)),
        }
    }

    fn probe(params: &Params, calls: u64) -> KafkaOp {
        KafkaOp::Poll(offsets(
            &KeyPool::new(params).recent_keys(sends_among(calls), POLLED_KEYS),
            None,
        ))
    }

    fn is_like_probe(_: &Params, op: &KafkaOp) -> bool {
        !matches!(op, KafkaOp::Send(..))
    }

    /// Polls every log from its start, and so often that one message at a time reaches its end.
    fn last_requests(params: &Params, calls: u64) -> Vec<KafkaOp> {
        let (pool, mut lengths) = (KeyPool::new(params), BTreeMap::new());
        lengths.extend((1..=sends_among(calls)).map(|number| pool.write(number)));
        let mut polls = Vec::new();
        for keys in Vec::from_iter(lengths.keys().copied()).chunks(LAST_KEYS) {
            let rounds = keys.iter().map(|key| lengths[key]).max().unwrap_or(0).min(ROUNDS_MAX);
            polls.push(KafkaOp::Poll(offsets(keys, Some(0))));
            polls.extend((0..rounds).map(|_| KafkaOp::Poll(offsets(keys, None))));
        }
        polls
    }
}

/// The number of sends among the first operations. One of each two sends, and the Thue–Morse sequence
/// says which: with a period, some of the clients that take turns would never send.
fn sends_among(calls: u64) -> u64 {
    let pairs = calls / 2;
    pairs + u64::from(calls % 2 == 1 && pairs.count_ones().is_multiple_of(2))
}

/// The offsets at which a client's last poll has ended.
fn positions(earlier: EarlierCalls<'_, Kafka>) -> BTreeMap<Rc<str>, i64> {
    let mut positions = BTreeMap::new();
    for (op, out) in earlier {
        let KafkaOp::Poll(from) = op else { continue };
        positions.extend(from.iter().map(|(key, offset)| (key.clone(), offset.unwrap_or(0))));
        if let Some(KafkaOut::Polled(logs)) = out {
            for (key, log) in logs.iter() {
                let position = positions.entry(key.clone()).or_default();
                *position =
                    log.iter().map(|[at, _]| at.saturating_add(1)).fold(*position, i64::max);
            }
        }
        break;
    }
    positions
}

fn name(key: i64) -> Rc<str> {
    key.to_string().into()
}

fn offsets(keys: &[i64], offset: Option<i64>) -> Offsets {
    keys.iter().map(|key| (name(*key), offset)).collect()
}

/// Reads the values of an object. A key with null counts as left out.
fn by_key<T, All: FromIterator<(Rc<str>, T)>>(
    object: &Json,
    read: impl Fn(&Json) -> Option<T>,
) -> Option<All> {
    let present = object.as_object()?.iter().filter(|(_, value)| !value.is_null());
    present.map(|(key, value)| short(key).zip(read(value))).collect()
}
