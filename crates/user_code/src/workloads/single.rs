//! The workloads `echo` and `unique-ids`, which have a single request.

use std::rc::Rc;

use serde_json::{Value as Json, json};

use super::{Workload, short, simple_operation};
use crate::body::Body;
use crate::tables::{INFO, Param, properties};
use interleave_check::workloads::{EchoChecker, UniqueIdsChecker};
use interleave_model::spec::workloads::{Echo, UniqueIds};
use interleave_model::view::writing::is_hidden;
use interleave_sim::info::{Info, Params};
use interleave_sim::rng::Rng;

impl Workload for Echo {
    const NAME: &'static str = "echo";
    const PROTOCOL: &'static Info = &Info {
        id: "own_echo",
        title: "Your own echo",
        summary: "Your code answers each request with its text.",
        properties: &properties::<5>("Same text", "An answer has the text of its request."),
        ..INFO
    };
    const EXAMPLE: &'static str = include_str!("../examples/echo.scenario");
    const BODIES: &'static [[&'static str; 2]] = &[["echo { echo }", "echo_ok { echo }"]];
    type Checker = EchoChecker;

    fn checker(_: &Params) -> EchoChecker {
        EchoChecker
    }

    fn request(text: &Rc<str>) -> Option<Json> {
        Some(json!({ "type": "echo", "echo": **text }))
    }

    fn answer(body: &Body) -> Result<Rc<str>, String> {
        match body.kind() {
            "echo_ok" => body.read("echo", "the text of the request", |it| short(it.as_str()?)),
            _ => Err(body.unexpected("`echo_ok`")),
        }
    }

    fn operation(params: &Params, _: u64, rng: &mut Rng) -> Rc<str> {
        match Param::LIKE_MAELSTROM.get(params) {
            true => format!("Please echo {}", rng.below(128)).into(),
            false => simple_operation::<Echo>(rng),
        }
    }

    fn probe(_: &Params, _: u64) -> Rc<str> {
        "hello".into()
    }
}

impl Workload for UniqueIds {
    const NAME: &'static str = "unique-ids";
    const PROTOCOL: &'static Info = &Info {
        id: "own_unique_ids",
        title: "Your own unique ids",
        summary: "Your code hands out ids, and never the same one twice.",
        properties: &properties::<5>("Unique ids", "No two answers have the same id."),
        ..INFO
    };
    const EXAMPLE: &'static str = include_str!("../examples/unique_ids.scenario");
    const BODIES: &'static [[&'static str; 2]] = &[["generate", "generate_ok { id }"]];
    type Checker = UniqueIdsChecker;

    fn checker(_: &Params) -> UniqueIdsChecker {
        UniqueIdsChecker::default()
    }

    fn request((): &()) -> Option<Json> {
        Some(json!({ "type": "generate" }))
    }

    fn answer(body: &Body) -> Result<Rc<str>, String> {
        match body.kind() {
            "generate_ok" => body.read("id", "a short value", |it| short(&it.to_string())),
            _ => Err(body.unexpected("`generate_ok`")),
        }
    }

    fn exact_answer(body: &Body) -> Result<Rc<str>, String> {
        match body.kind() {
            "generate_ok" => body.read("id", "any value", |_| {
                Some(safe_to_show(&body.exact().field("id").to_string()).into())
            }),
            _ => Err(body.unexpected("`generate_ok`")),
        }
    }

    fn probe(_: &Params, _: u64) {}
}

/// Returns the same JSON with escapes for the characters that would disturb a display.
fn safe_to_show(json: &str) -> String {
    let mut safe = String::new();
    for letter in json.chars() {
        match is_hidden(letter) {
            true => safe += &format!("\\u{:04x}", u32::from(letter)),
            false => safe.push(letter),
        }
    }
    safe
}
