//! The workload `lin-kv`.

use std::rc::Rc;

use serde_json::{Value as Json, json};

use super::{DRAWS_MAX, SHARED, Workload, short};
use crate::body::{Body, FAILED_PRECONDITION, MISSING_KEY, plain};
use crate::tables::{INFO, Param, params_with, properties};
use interleave_check::workloads::KeyValueChecker;
use interleave_entry::{Aim, Terms};
use interleave_model::spec::{KeyValue, KeyValueOp, KeyValueOut, Service};
use interleave_sim::info::{Info, ParamInfo, Params};
use interleave_sim::keys::{Choice, Flag};
use interleave_sim::rng::Rng;

const CAS: Flag = Flag::new("cas", SHARED);
const HAS_NUMBERS: Choice<bool> =
    Choice::new("keys", SHARED + 1, &["words", "numbers"], &[false, true]);

/// Random operations move on to another key after this many, which keeps each history short.
const CALLS_PER_KEY: u64 = 100;
/// With numbered keys, there is one at a time for this many clients, because a search among more calls
/// at once may stay undecided. The keys take turns after a few calls.
const CLIENTS_PER_KEY: u32 = 10;
const CALLS_PER_TURN: u64 = 5;
/// Maelstrom writes the numbers below this one, again and again.
const MAELSTROM_VALUES: u64 = 5;
/// One in eight of the first operations has this key.
const SIDE_KEY: &str = "y";

impl Workload for KeyValue {
    const NAME: &'static str = "lin-kv";
    const PROTOCOL: &'static Info = &Info {
        id: "own_kv",
        title: "Your own key-value store",
        summary: "Your code makes several nodes act like a single store.",
        params: &params_with::<{ SHARED + 2 }>(&[
            ParamInfo::flag(CAS.name, true, "Whether random requests include `cas`."),
            ParamInfo::choice(
                HAS_NUMBERS.name,
                HAS_NUMBERS.words,
                "The kind of keys in random requests. Maelstrom uses numbers.",
            ),
        ]),
        properties: &properties::<5>(
            "Linearizable",
            "Each operation takes effect at one moment between its request and its answer.",
        ),
        ..INFO
    };
    const EXAMPLE: &'static str = include_str!("../examples/kv.scenario");
    const BODIES: &'static [[&'static str; 2]] = &[
        ["read { key }", "read_ok { value }, or error 20 without that key"],
        ["write { key, value }", "write_ok"],
        ["cas { key, from, to }", "cas_ok, or error 22 if the value is not `from`"],
    ];
    const REFUSED: &'static [&'static str] = &["append", "delete"];
    const EXCUSES: &'static [i64] = &[MISSING_KEY, FAILED_PRECONDITION];
    type Checker = KeyValueChecker;

    fn checker(_: &Params) -> KeyValueChecker {
        KeyValueChecker::default()
    }

    fn request(op: &KeyValueOp) -> Option<Json> {
        Some(match op {
            KeyValueOp::Get(key) => json!({ "type": "read", "key": typed(key) }),
            KeyValueOp::Put(key, value) => {
                json!({ "type": "write", "key": typed(key), "value": typed(value) })
            }
            KeyValueOp::Cas(key, from, to) => {
                json!({ "type": "cas", "key": typed(key), "from": typed(from), "to": typed(to) })
            }
            KeyValueOp::Append(..) | KeyValueOp::Delete(_) => return None,
        })
    }

    fn answer(body: &Body) -> Result<KeyValueOut, String> {
        answer(body, plain)
    }

    /// A value that no word stands for is named with its type, so it equals none that was written.
    fn exact_answer(body: &Body) -> Result<KeyValueOut, String> {
        answer(body, |value| match plain(value) {
            word if typed(&word) == *value => word,
            _ if value.is_string() => format!("the text {value}"),
            _ => format!("the JSON {value}"),
        })
    }

    /// For Maelstrom, these codes only say that the request has no effect.
    fn answer_in_error(params: &Params, code: i64) -> Option<KeyValueOut> {
        match code {
            _ if Param::LIKE_MAELSTROM.get(params) => None,
            MISSING_KEY => Some(KeyValueOut::Value(None)),
            FAILED_PRECONDITION => Some(KeyValueOut::Mismatch),
            _ => None,
        }
    }

    fn understand(op: &KeyValueOp, out: KeyValueOut) -> KeyValueOut {
        match (op, out) {
            (KeyValueOp::Cas(..), KeyValueOut::Value(None)) => KeyValueOut::Mismatch,
            (_, out) => out,
        }
    }

    /// With simple inputs no value is written twice, so that each read names its write.
    fn operation(params: &Params, number: u64, rng: &mut Rng) -> KeyValueOp {
        let keys = u64::from(params.clients.div_ceil(CLIENTS_PER_KEY));
        let key = match number / CALLS_PER_KEY {
            round if keys > 1 && HAS_NUMBERS.get(params) => {
                key(params, round / keys * keys + number / CALLS_PER_TURN % keys)
            }
            0 => key(params, (rng.below(8) == 0).into()),
            later => key(params, later + 1),
        };
        if Param::LIKE_MAELSTROM.get(params) {
            return with_few_values(key, CAS.get(params), rng);
        }
        let value = |number: u64| number.to_string().into();
        match rng.below(if CAS.get(params) { 5 } else { 4 }) {
            0 | 1 => KeyValueOp::Get(key),
            2 | 3 => KeyValueOp::Put(key, value(number)),
            _ => {
                KeyValueOp::Cas(key, value(number.saturating_sub(rng.between(1, 3))), value(number))
            }
        }
    }

    /// Avoids the side key, so that operations in a row meet.
    fn aimed(params: &Params, number: u64, aim: Aim, rng: &mut Rng) -> KeyValueOp {
        let is_conditional = aim == Aim::Conditional && CAS.get(params);
        let fits = |op: &KeyValueOp| match op {
            _ if KeyValue::part(op) == Some(SIDE_KEY) => false,
            KeyValueOp::Get(_) => aim == Aim::Read,
            KeyValueOp::Cas(..) => is_conditional,
            _ => aim != Aim::Read && !is_conditional,
        };
        let found = (0..DRAWS_MAX).map(|_| Self::operation(params, number, rng)).find(fits);
        found.unwrap_or_else(|| Self::probe(params, number))
    }

    /// The nodes may first have to elect a leader.
    fn terms(params: &Params) -> Terms {
        let terms = crate::tables::terms(params);
        Terms { ready_at: terms.settle, ..terms }
    }

    fn reads(op: &KeyValueOp) -> bool {
        matches!(op, KeyValueOp::Get(_))
    }

    fn updates(op: &KeyValueOp) -> bool {
        matches!(op, KeyValueOp::Put(..))
    }

    fn probe(params: &Params, _: u64) -> KeyValueOp {
        KeyValueOp::Get(key(params, 0))
    }
}

/// Reads an answer. `word` gives a value as a scenario would write it.
fn answer(body: &Body, word: fn(&Json) -> String) -> Result<KeyValueOut, String> {
    let value = |it: &Json| if it.is_null() { Some(None) } else { short(&word(it)).map(Some) };
    let wanted = "what was written, or null if nothing was";
    match body.kind() {
        "write_ok" | "cas_ok" => Ok(KeyValueOut::Ok),
        "read_ok" => body.read("value", wanted, value).map(KeyValueOut::Value),
        _ => Err(body.unexpected("`read_ok`, `write_ok` or `cas_ok`")),
    }
}

/// The mix of Jepsen's `linearizable_register.clj`: half are reads, and there are two `cas` for each write.
fn with_few_values(key: Rc<str>, has_cas: bool, rng: &mut Rng) -> KeyValueOp {
    let [old, new] = [(); 2].map(|()| rng.below(MAELSTROM_VALUES).to_string().into());
    match rng.below(6) {
        0..3 => KeyValueOp::Get(key),
        3 | 4 if has_cas => KeyValueOp::Cas(key, old, new),
        _ => KeyValueOp::Put(key, new),
    }
}

/// The name of a key of random operations, counted from 0.
fn key(params: &Params, number: u64) -> Rc<str> {
    match number {
        _ if HAS_NUMBERS.get(params) => number.to_string().into(),
        0 => "x".into(),
        1 => SIDE_KEY.into(),
        _ => format!("x{}", number - 1).into(),
    }
}

/// A word of a scenario as a number, if JavaScript would write that number in the same way.
fn typed(word: &str) -> Json {
    let number = word.parse::<i32>().ok().filter(|number| number.to_string() == word);
    number.map_or_else(|| word.into(), Json::from)
}
