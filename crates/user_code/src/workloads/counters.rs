//! The workloads `g-counter` and `pn-counter`.

use serde_json::{Value as Json, json};

use super::Workload;
use crate::body::Body;
use crate::tables::{INFO, properties};
use interleave_check::workloads::CounterChecker;
use interleave_model::spec::workloads::{GrowOp, Sum};
use interleave_sim::info::{Info, Params};

const GROWING: Info = Info {
    id: "own_counter",
    title: "Your own counter",
    summary: "Your code keeps a sum to which every node can add.",
    properties: &properties::<6>("Counted once", "A read counts each addition at most once."),
    ..INFO
};

const SIGNED: Info = Info {
    id: "own_pn_counter",
    title: "Your own up-and-down counter",
    summary: "Your code keeps a sum that every node can raise and lower.",
    ..GROWING
};

impl<const IS_SIGNED: bool> Workload for Sum<IS_SIGNED> {
    const NAME: &'static str = if IS_SIGNED { "pn-counter" } else { "g-counter" };
    const PROTOCOL: &'static Info = if IS_SIGNED { &SIGNED } else { &GROWING };
    const EXAMPLE: &'static str = match IS_SIGNED {
        true => include_str!("../examples/pn_counter.scenario"),
        false => include_str!("../examples/counter.scenario"),
    };
    const BODIES: &'static [[&'static str; 2]] =
        &[["add { delta }", "add_ok"], ["read", "read_ok { value }"]];
    type Checker = CounterChecker;

    fn checker(_: &Params) -> CounterChecker {
        CounterChecker::default()
    }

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

    fn probe(_: &Params, _: u64) -> GrowOp {
        GrowOp::Read
    }

    fn last_requests(_: &Params, _: u64) -> Vec<GrowOp> {
        vec![GrowOp::Read]
    }
}
