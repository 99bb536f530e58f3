//! The workloads `broadcast` and `g-set`.

use std::rc::Rc;

use serde_json::{Value as Json, json};

use super::{SHARED, Workload, list};
use crate::body::Body;
use crate::tables::{INFO, Param, params_with, properties};
use crate::topology::Topology;
use interleave_check::workloads::SetChecker;
use interleave_model::spec::workloads::{Broadcast, GrowOp, GrowSet};
use interleave_sim::info::{Info, ParamInfo, Params};
use interleave_sim::keys::Choice;
use interleave_sim::rng::Rng;

const TOPOLOGY: Choice<Topology> = Choice::new("topology", SHARED, Topology::WORDS, &Topology::ALL);

impl Workload for Broadcast {
    const NAME: &'static str = "broadcast";
    const PROTOCOL: &'static Info = &Info {
        id: "own_broadcast",
        title: "Your own broadcast",
        summary: "Your code brings each number to every node.",
        params: &params_with::<{ SHARED + 1 }>(&[ParamInfo::choice(
            TOPOLOGY.name,
            Topology::WORDS,
            "The neighbours that the message `topology` suggests.",
        )]),
        properties: &properties::<6>(
            "Nothing invented",
            "A read lists only numbers that were broadcast, and each once.",
        ),
        ..INFO
    };
    const EXAMPLE: &'static str = include_str!("../examples/broadcast.scenario");
    const BODIES: &'static [[&'static str; 2]] = &[
        ["broadcast { message }", "broadcast_ok"],
        ["read", "read_ok { messages }"],
        ["topology { topology }", "topology_ok"],
    ];
    type Checker = SetChecker;

    fn checker(_: &Params) -> SetChecker {
        SetChecker::of_broadcasts()
    }

    fn request(op: &GrowOp) -> Option<Json> {
        Some(match op {
            GrowOp::Add(number) => json!({ "type": "broadcast", "message": number }),
            GrowOp::Read => json!({ "type": "read" }),
        })
    }

    fn answer(body: &Body) -> Result<Self::Out, String> {
        answer(body, ["broadcast_ok", "messages"], sorted)
    }

    fn answer_of_program(body: &Body) -> Result<Self::Out, String> {
        answer(body, ["broadcast_ok", "messages"], distinct)
    }

    fn introduction(params: &Params, ids: &[String]) -> Option<Json> {
        let (shape, count) = (TOPOLOGY.get(params), ids.len());
        let of = |node| match Param::LIKE_MAELSTROM.get(params) {
            true => shape.in_order_of_maelstrom(node, count),
            false => shape.neighbours(node, count).collect(),
        };
        let named = |node| Json::from_iter(of(node).into_iter().map(|it| ids[it].as_str()));
        let all = ids.iter().enumerate().map(|(node, id)| (id, named(node)));
        Some(json!({ "type": "topology", "msg_id": 2, "topology": Json::from_iter(all) }))
    }

    fn operation(params: &Params, number: u64, rng: &mut Rng) -> GrowOp {
        if Param::LIKE_MAELSTROM.get(params) {
            return counting_from_zero(number.saturating_sub(1));
        }
        if rng.below(2) == 0 { GrowOp::Read } else { GrowOp::Add(number as i64) }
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

impl Workload for GrowSet {
    const NAME: &'static str = "g-set";
    const PROTOCOL: &'static Info = &Info {
        id: "own_set",
        title: "Your own set",
        summary: "Your code keeps a set to which every node can add.",
        properties: &properties::<6>(
            "Nothing invented",
            "A read lists only numbers that were added, and each once.",
        ),
        ..INFO
    };
    const EXAMPLE: &'static str = include_str!("../examples/set.scenario");
    const BODIES: &'static [[&'static str; 2]] =
        &[["add { element }", "add_ok"], ["read", "read_ok { value }"]];
    type Checker = SetChecker;

    fn checker(_: &Params) -> SetChecker {
        SetChecker::of_additions()
    }

    fn request(op: &GrowOp) -> Option<Json> {
        Some(match op {
            GrowOp::Add(number) => json!({ "type": "add", "element": number }),
            GrowOp::Read => json!({ "type": "read" }),
        })
    }

    fn answer(body: &Body) -> Result<Self::Out, String> {
        answer(body, ["add_ok", "value"], sorted)
    }

    fn answer_of_program(body: &Body) -> Result<Self::Out, String> {
        answer(body, ["add_ok", "value"], distinct)
    }

    fn operation(params: &Params, number: u64, rng: &mut Rng) -> GrowOp {
        Broadcast::operation(params, number, rng)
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

/// Returns the operation after so many others. Maelstrom adds 0, 1, 2 and so on, at random among as many
/// reads. An operation knows only its place, so each 64 of them follow a pattern with 32 additions.
fn counting_from_zero(earlier: u64) -> GrowOp {
    let (block, place) = (earlier / 64, earlier % 64);
    let half = Rng::new(block).next_u64() as u32 | 1;
    let additions = u64::from(!half) << 32 | u64::from(half);
    if additions >> place & 1 == 0 {
        return GrowOp::Read;
    }
    let before = additions & ((1 << place) - 1);
    GrowOp::Add(32 * block as i64 + i64::from(before.count_ones()))
}

/// Reads an answer, given the type that acknowledges an addition, and the field of a read.
fn answer(
    body: &Body,
    [added, field]: [&str; 2],
    numbers: fn(&Json) -> Option<Vec<i64>>,
) -> Result<Option<Rc<[i64]>>, String> {
    match body.kind() {
        "read_ok" => Ok(Some(body.read(field, "an array of whole numbers", numbers)?.into())),
        kind if kind == added => Ok(None),
        _ => Err(body.unexpected(&format!("`{added}` or `read_ok`"))),
    }
}

fn sorted(array: &Json) -> Option<Vec<i64>> {
    let mut numbers = list(array, Json::as_i64)?;
    numbers.sort_unstable();
    Some(numbers)
}

/// For Maelstrom, null is an empty list, and Jepsen's `set-full` never finds a duplicate.
fn distinct(array: &Json) -> Option<Vec<i64>> {
    let mut numbers = if array.is_null() { Vec::new() } else { sorted(array)? };
    numbers.dedup();
    Some(numbers)
}
