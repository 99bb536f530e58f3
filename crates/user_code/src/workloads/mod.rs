//! Each workload: its description, and its operations and answers as Maelstrom's bodies.

mod counters;
#[cfg(not(target_arch = "wasm32"))]
pub mod elle;
mod kafka;
mod key_pool;
mod key_value;
mod sets;
mod single;
mod transactions;

use std::rc::Rc;

use serde_json::Value as Json;

use super::body::Body;
use super::tables::{Param, Property};
use interleave_check::workloads::Checker;
use interleave_entry::{Aim, Terms};
use interleave_model::spec::{Consistency, Service};
use interleave_model::view::writing::is_hidden;
use interleave_sim::info::{Info, Params};
use interleave_sim::protocol::EarlierCalls;
use interleave_sim::rng::Rng;

/// The number of settings that all workloads have. Those of a single one follow them.
const SHARED: usize = Param::INFOS.len();
/// The longest text in an answer, in bytes. Every value that a scenario can send fits.
pub const TEXT_MAX: usize = 1_000;
/// The most random operations among which one with an aim is looked for.
const DRAWS_MAX: usize = 32;

/// A service as Maelstrom tests it. [`super::WorkloadInfo`] explains what is not explained here.
pub trait Workload: Service {
    const NAME: &'static str;
    const PROTOCOL: &'static Info;
    const EXAMPLE: &'static str;
    const BODIES: &'static [[&'static str; 2]];
    const REFUSED: &'static [&'static str] = &[];
    /// The error codes with which a node counts as available, unless it promises total availability.
    const EXCUSES: &'static [i64] = &[];
    /// True if it has the property `nothing_lost`.
    const HAS_UPDATES_TO_LOSE: bool = Self::PROTOCOL.properties.len() == Property::INFOS.len();
    type Checker: Checker<Op = Self::Op, Out = Self::Out>;

    fn checker(params: &Params) -> Self::Checker;

    /// What the history of a run is judged by. `Eventual` leaves all to the properties.
    fn promise(_params: &Params) -> Consistency {
        if Self::UNJUDGED.is_empty() { Consistency::Linearizable } else { Consistency::Eventual }
    }

    /// Returns true for an operation whose answer shows the state.
    fn reads(_op: &Self::Op) -> bool {
        false
    }

    /// Returns true for an operation that changes the state whenever it succeeds.
    fn updates(_op: &Self::Op) -> bool {
        false
    }

    /// The body of a request, if Maelstrom has that operation.
    fn request(op: &Self::Op) -> Option<Json>;

    /// Reads an answer that is no `error`.
    fn answer(body: &Body) -> Result<Self::Out, String>;

    /// The same, but each value keeps its type and all its digits. It applies unless `strict` is off.
    fn exact_answer(body: &Body) -> Result<Self::Out, String> {
        Self::answer(body)
    }

    /// The same for a program that was written for Maelstrom, which lets more pass.
    fn answer_of_program(body: &Body) -> Result<Self::Out, String> {
        Self::exact_answer(body)
    }

    /// The answer that an error code stands for, if it tells something about the state.
    fn answer_in_error(_params: &Params, _code: i64) -> Option<Self::Out> {
        None
    }

    /// What an answer means for a certain operation.
    fn understand(_op: &Self::Op, out: Self::Out) -> Self::Out {
        out
    }

    /// Fills in what an operation leaves to its client, if anything.
    fn complete(_op: &Self::Op, _earlier: EarlierCalls<'_, Self>) -> Option<Self::Op> {
        None
    }

    /// The body that each node gets after `init`, if there is one.
    fn introduction(_params: &Params, _ids: &[String]) -> Option<Json> {
        None
    }

    /// A random operation, given its number in the run.
    fn operation(_params: &Params, _number: u64, rng: &mut Rng) -> Self::Op {
        simple_operation::<Self>(rng)
    }

    fn aimed(params: &Params, number: u64, aim: Aim, rng: &mut Rng) -> Self::Op {
        let mut drawn = (0..DRAWS_MAX).map(|_| Self::operation(params, number, rng));
        let update = drawn.find(|op| aim != Aim::Read && !Self::is_like_probe(params, op));
        update.unwrap_or_else(|| Self::probe(params, number))
    }

    fn probe(params: &Params, calls: u64) -> Self::Op;

    fn is_like_probe(params: &Params, op: &Self::Op) -> bool {
        *op == Self::probe(params, 0)
    }

    fn last_requests(_params: &Params, _calls: u64) -> Vec<Self::Op> {
        Vec::new()
    }

    fn terms(params: &Params) -> Terms {
        crate::tables::terms(params)
    }
}

/// A random operation as the service's specification draws it.
fn simple_operation<S: Service>(rng: &mut Rng) -> S::Op {
    S::generate(&mut |bound| rng.below(bound.into()) as u32)
}

/// Returns a text of an answer, unless it is too long to keep or unsafe to show.
fn short(text: &str) -> Option<Rc<str>> {
    let is_unsafe = text.contains(|it| is_hidden(it) && it != '\t');
    (text.len() <= TEXT_MAX && !is_unsafe).then(|| text.into())
}

/// Reads every item of an array.
fn list<T>(array: &Json, read: impl Fn(&Json) -> Option<T>) -> Option<Vec<T>> {
    array.as_array()?.iter().map(read).collect()
}

#[cfg(test)]
mod tests;
