//! Each workload: its description, and its operations and answers as Maelstrom's bodies.

use std::rc::Rc;

use serde_json::{Value as Json, json};

use super::body::{Body, FAILED_PRECONDITION, MISSING_KEY, plain};
use super::tables::{INFO, Param, Terms, params_with, properties};
use super::topology::Topology;
use crate::check::workloads::*;
use crate::service::workloads::{Broadcast, Counter, Echo, GrowOp, UniqueIds};
use crate::service::{KeyValue, KeyValueOp, KeyValueOut, Service};
use crate::sim::info::{Info, ParamInfo, ParamKind, Params};
use crate::sim::keys::{Choice, Flag};
use crate::sim::rng::Rng;
use crate::view::writing::is_hidden;

const TOPOLOGY: Choice<Topology> =
    Choice::new("topology", Param::INFOS.len(), Topology::WORDS, &Topology::ALL);
const CAS: Flag = Flag::new("cas", Param::INFOS.len());

/// The longest text in an answer, in bytes. Every value that a scenario can send fits.
const TEXT_MAX: usize = 1_000;
/// Random operations move on to another key after this many, which keeps each history short.
const CALLS_PER_KEY: u64 = 100;

/// A service as Maelstrom tests it. [`super::WorkloadInfo`] explains the texts.
pub trait Workload: Service {
    const PROTOCOL: &'static Info;
    const EXAMPLE: &'static str;
    const BODIES: &'static [[&'static str; 2]];
    const PROBE: &'static str;
    type Checker: Checker<Self>;

    /// The body of a request, if Maelstrom has that operation.
    fn request(op: &Self::Op) -> Option<Json>;

    /// Reads an answer that is no `error`.
    fn answer(body: &Body) -> Result<Self::Out, String>;

    /// The answer that an error code stands for, if it tells something about the state.
    fn answer_in_error(_code: i64) -> Option<Self::Out> {
        None
    }

    /// What an answer means for a certain operation.
    fn understand(_op: &Self::Op, out: Self::Out) -> Self::Out {
        out
    }

    /// The body that each node gets after `init`, if there is one.
    fn introduction(_params: &Params, _ids: &[String]) -> Option<Json> {
        None
    }

    /// A random operation, given its number in the run.
    fn operation(_params: &Params, _number: u64, rng: &mut Rng) -> Self::Op {
        Self::generate(&mut |bound| rng.below(bound.into()) as u32)
    }

    fn terms(params: &Params) -> Terms {
        Terms::new(params)
    }
}

impl Workload for Echo {
    const PROTOCOL: &'static Info = &Info {
        id: "own_echo",
        title: "Your own echo",
        summary: "Your code answers each request with its text.",
        properties: &properties::<4>("Same text", "An answer has the text of its request."),
        ..INFO
    };
    const EXAMPLE: &'static str = include_str!("examples/echo.scenario");
    const BODIES: &'static [[&'static str; 2]] = &[["echo { echo }", "echo_ok { echo }"]];
    const PROBE: &'static str = "echo hello";
    type Checker = EchoChecker;

    fn request(text: &Rc<str>) -> Option<Json> {
        Some(json!({ "type": "echo", "echo": **text }))
    }

    fn answer(body: &Body) -> Result<Rc<str>, String> {
        match body.kind() {
            "echo_ok" => body.read("echo", "the text of the request", |it| short(it.as_str()?)),
            _ => Err(body.unexpected("`echo_ok`")),
        }
    }
}

impl Workload for UniqueIds {
    const PROTOCOL: &'static Info = &Info {
        id: "own_unique_ids",
        title: "Your own unique ids",
        summary: "Your code hands out ids, and never the same one twice.",
        properties: &properties::<4>("Unique ids", "No two answers have the same id."),
        ..INFO
    };
    const EXAMPLE: &'static str = include_str!("examples/unique_ids.scenario");
    const BODIES: &'static [[&'static str; 2]] = &[["generate", "generate_ok { id }"]];
    const PROBE: &'static str = "generate";
    type Checker = UniqueIdsChecker;

    fn request((): &()) -> Option<Json> {
        Some(json!({ "type": "generate" }))
    }

    fn answer(body: &Body) -> Result<Rc<str>, String> {
        match body.kind() {
            "generate_ok" => body.read("id", "a short value", |it| short(&it.to_string())),
            _ => Err(body.unexpected("`generate_ok`")),
        }
    }
}

impl Workload for Broadcast {
    const PROTOCOL: &'static Info = &Info {
        id: "own_broadcast",
        title: "Your own broadcast",
        summary: "Your code brings each number to every node.",
        params: &params_with(ParamInfo::choice(
            TOPOLOGY.name,
            Topology::WORDS,
            "The neighbours that the message `topology` suggests.",
        )),
        properties: &properties::<5>(
            "Nothing invented",
            "A read lists only numbers that were broadcast, and each once.",
        ),
        ..INFO
    };
    const EXAMPLE: &'static str = include_str!("examples/broadcast.scenario");
    const BODIES: &'static [[&'static str; 2]] = &[
        ["broadcast { message }", "broadcast_ok"],
        ["read", "read_ok { messages }"],
        ["topology { topology }", "topology_ok"],
    ];
    const PROBE: &'static str = "read";
    type Checker = BroadcastChecker;

    fn request(op: &GrowOp) -> Option<Json> {
        Some(match op {
            GrowOp::Add(number) => json!({ "type": "broadcast", "message": number }),
            GrowOp::Read => json!({ "type": "read" }),
        })
    }

    fn answer(body: &Body) -> Result<Self::Out, String> {
        let numbers = |list: &Json| {
            let mut all = list.as_array()?.iter().map(Json::as_i64).collect::<Option<Vec<_>>>()?;
            all.sort_unstable();
            Some(all.into())
        };
        match body.kind() {
            "broadcast_ok" => Ok(None),
            "read_ok" => body.read("messages", "an array of whole numbers", numbers).map(Some),
            _ => Err(body.unexpected("`broadcast_ok` or `read_ok`")),
        }
    }

    fn introduction(params: &Params, ids: &[String]) -> Option<Json> {
        let of = |node| TOPOLOGY.get(params).neighbours(node, ids.len()).map(|it| ids[it].as_str());
        let all = ids.iter().enumerate().map(|(node, id)| (id, Json::from_iter(of(node))));
        Some(json!({ "type": "topology", "msg_id": 2, "topology": Json::from_iter(all) }))
    }

    fn operation(_: &Params, number: u64, rng: &mut Rng) -> GrowOp {
        if rng.below(2) == 0 { GrowOp::Read } else { GrowOp::Add(number as i64) }
    }
}

impl Workload for Counter {
    const PROTOCOL: &'static Info = &Info {
        id: "own_counter",
        title: "Your own counter",
        summary: "Your code keeps a sum to which every node can add.",
        properties: &properties::<5>("Counted once", "A read counts each addition at most once."),
        ..INFO
    };
    const EXAMPLE: &'static str = include_str!("examples/counter.scenario");
    const BODIES: &'static [[&'static str; 2]] =
        &[["add { delta }", "add_ok"], ["read", "read_ok { value }"]];
    const PROBE: &'static str = "read";
    type Checker = CounterChecker;

    fn request(op: &GrowOp) -> Option<Json> {
        Some(match op {
            GrowOp::Add(delta) => json!({ "type": "add", "delta": delta }),
            GrowOp::Read => json!({ "type": "read" }),
        })
    }

    fn answer(body: &Body) -> Result<Option<i64>, String> {
        match body.kind() {
            "add_ok" => Ok(None),
            "read_ok" => body.read("value", "a whole number", Json::as_i64).map(Some),
            _ => Err(body.unexpected("`add_ok` or `read_ok`")),
        }
    }
}

impl Workload for KeyValue {
    const PROTOCOL: &'static Info = &Info {
        id: "own_kv",
        title: "Your own key-value store",
        summary: "Your code makes several nodes act like a single store.",
        params: &params_with(ParamInfo {
            name: CAS.name,
            doc: "Whether a load and the fuzzer also send `cas`.",
            kind: ParamKind::Flag { default: true },
        }),
        properties: &properties::<4>(
            "Linearizable",
            "Each operation takes effect at one moment between its request and its answer.",
        ),
        ..INFO
    };
    const EXAMPLE: &'static str = include_str!("examples/kv.scenario");
    const BODIES: &'static [[&'static str; 2]] = &[
        ["read { key }", "read_ok { value }, or error 20 without that key"],
        ["write { key, value }", "write_ok"],
        ["cas { key, from, to }", "cas_ok, or error 22 if the value is not `from`"],
    ];
    const PROBE: &'static str = "get x";
    type Checker = KeyValueChecker;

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
        let value = |it: &Json| if it.is_null() { Some(None) } else { short(&plain(it)).map(Some) };
        let wanted = "what was written, or null if nothing was";
        match body.kind() {
            "write_ok" | "cas_ok" => Ok(KeyValueOut::Ok),
            "read_ok" => body.read("value", wanted, value).map(KeyValueOut::Value),
            _ => Err(body.unexpected("`read_ok`, `write_ok` or `cas_ok`")),
        }
    }

    fn answer_in_error(code: i64) -> Option<KeyValueOut> {
        match code {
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

    /// No value is written twice, so that each read names its write.
    fn operation(params: &Params, number: u64, rng: &mut Rng) -> KeyValueOp {
        let key = match number / CALLS_PER_KEY {
            0 => if rng.below(8) == 0 { "y" } else { "x" }.into(),
            later => format!("x{later}").into(),
        };
        let value = |number: u64| number.to_string().into();
        match rng.below(if CAS.get(params) { 5 } else { 4 }) {
            0 | 1 => KeyValueOp::Get(key),
            2 | 3 => KeyValueOp::Put(key, value(number)),
            _ => {
                KeyValueOp::Cas(key, value(number.saturating_sub(rng.between(1, 3))), value(number))
            }
        }
    }

    /// The nodes may first have to elect a leader.
    fn terms(params: &Params) -> Terms {
        let terms = Terms::new(params);
        Terms { ready_at: terms.settle, ..terms }
    }
}

/// Returns a text of an answer, unless it is too long to keep or unsafe to show.
fn short(text: &str) -> Option<Rc<str>> {
    let is_unsafe = text.contains(|it| is_hidden(it) && it != '\t');
    (text.len() <= TEXT_MAX && !is_unsafe).then(|| text.into())
}

/// A word of a scenario as a number, if JavaScript would write that number in the same way.
fn typed(word: &str) -> Json {
    let number = word.parse::<i32>().ok().filter(|number| number.to_string() == word);
    number.map_or_else(|| word.into(), Json::from)
}
