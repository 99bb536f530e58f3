//! The workloads `echo` and `unique-ids`, which have a single request.

use std::rc::Rc;

use serde_json::{Value as Json, json};

use super::{Workload, short};
use crate::body::Body;
use crate::tables::{INFO, properties};
use interleave_check::workloads::{EchoChecker, UniqueIdsChecker};
use interleave_model::spec::workloads::{Echo, UniqueIds};
use interleave_sim::info::{Info, Params};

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

    fn probe(_: &Params, _: u64) {}
}
