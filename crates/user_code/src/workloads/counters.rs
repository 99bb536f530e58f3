//! The workloads `g-counter` and `pn-counter`.

use serde_json::{Value as Json, json};

use super::{Workload, simple_operation};
use crate::body::Body;
use crate::tables::{INFO, Param, properties};
use interleave_check::workloads::CounterChecker;
use interleave_model::spec::workloads::{GrowOp, Sum};
use interleave_sim::info::{Info, Params};
use interleave_sim::rng::Rng;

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

    /// Maelstrom reads half of the time, or adds −5 to 4. For a counter that only grows, it leaves out
    /// the negative additions.
    fn operation(params: &Params, _: u64, rng: &mut Rng) -> GrowOp {
        if !Param::LIKE_MAELSTROM.get(params) {
            return simple_operation::<Self>(rng);
        }
        match rng.between(if IS_SIGNED { 0 } else { 5 }, 19) as i64 - 5 {
            delta @ ..5 => GrowOp::Add(delta),
            _ => GrowOp::Read,
        }
    }

    fn reads(op: &GrowOp) -> bool {
        *op == GrowOp::Read
    }

    fn updates(op: &GrowOp) -> bool {
        *op != GrowOp::Read
    }

    fn probe(_: &Params, _: u64) -> GrowOp {
        GrowOp::Read
    }

    fn last_requests(_: &Params, _: u64) -> Vec<GrowOp> {
        vec![GrowOp::Read]
    }
}
