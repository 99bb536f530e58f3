//! Sets and counters: additions in any order give the same state.

use std::collections::BTreeSet;
use std::rc::Rc;

use super::{LISTED, NUMBERS, joined, number};
use crate::spec::{Consistency, OpError, OpInfo, Service, ServiceInfo, Shortcut, fill};

/// A set of numbers that only grows.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Set<const IS_BROADCAST: bool>(BTreeSet<i64>);

pub type Broadcast = Set<true>;
pub type GrowSet = Set<false>;

/// The sum of all additions.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Sum<const IS_SIGNED: bool>(i64);

pub type Counter = Sum<false>;
pub type PnCounter = Sum<true>;

/// An operation on a `Set` or a [`Sum`]. Only a read's answer has a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum GrowOp {
    Add(i64),
    Read,
}

impl GrowOp {
    fn parse(info: &ServiceInfo, words: &[&str], least: i64) -> Result<GrowOp, OpError> {
        info.find(words)?;
        let Some(word) = words.get(1) else { return Ok(GrowOp::Read) };
        number(word, 1, least..=*NUMBERS.end()).map(GrowOp::Add)
    }

    fn print(self, verb: &str) -> String {
        match self {
            GrowOp::Add(number) => format!("{verb} {number}"),
            GrowOp::Read => "read".to_string(),
        }
    }

    fn generate(choose: &mut dyn FnMut(u32) -> u32, most: u32) -> GrowOp {
        if choose(2) == 0 { GrowOp::Read } else { GrowOp::Add(i64::from(1 + choose(most))) }
    }
}

impl<const IS_BROADCAST: bool> Service for Set<IS_BROADCAST> {
    const INFO: ServiceInfo = ServiceInfo {
        id: if IS_BROADCAST { "broadcast" } else { "set" },
        title: if IS_BROADCAST { "Broadcast" } else { "Set" },
        promise: Consistency::Linearizable,
        ops: &[
            OpInfo {
                name: if IS_BROADCAST { "broadcast" } else { "add" },
                args: &["number"],
                doc: "Gives a number to all nodes.",
            },
            OpInfo { name: "read", args: &[], doc: "Lists the numbers that a node has." },
        ],
    };
    const UNJUDGED: &'static [&'static str] = &[Self::INFO.ops[0].name, "read"];
    type Op = GrowOp;
    /// The numbers of a read are in rising order.
    type Out = Option<Rc<[i64]>>;

    fn apply(&mut self, op: &GrowOp) -> Self::Out {
        let GrowOp::Add(number) = op else { return Some(self.0.iter().copied().collect()) };
        self.0.insert(*number);
        None
    }

    fn parse(words: &[&str]) -> Result<GrowOp, OpError> {
        GrowOp::parse(&Self::INFO, words, 0)
    }

    fn print_op(op: &GrowOp) -> String {
        op.print(Self::INFO.ops[0].name)
    }

    fn print_out(out: &Self::Out) -> String {
        match out.as_deref() {
            None => "ok".to_string(),
            Some([]) => "nothing".to_string(),
            Some(all) if all.len() > LISTED => format!("{} numbers", all.len()),
            Some(all) => joined(all, " "),
        }
    }

    fn rows(&self) -> Vec<(String, String)> {
        vec![("numbers".to_string(), self.0.len().to_string())]
    }

    fn generate(choose: &mut dyn FnMut(u32) -> u32) -> GrowOp {
        GrowOp::generate(choose, 999)
    }

    fn shortcuts(key: &str, value: u64) -> Vec<Shortcut> {
        let add = match IS_BROADCAST {
            true => ("Broadcast {value}", "broadcast {value}"),
            false => ("Add {value}", "add {value}"),
        };
        fill(&[add, ("Read", "read")], key, value)
    }

    fn part(_: &GrowOp) -> Option<&str> {
        None
    }
}

impl<const IS_SIGNED: bool> Service for Sum<IS_SIGNED> {
    const INFO: ServiceInfo = ServiceInfo {
        id: if IS_SIGNED { "pn_counter" } else { "counter" },
        title: "Counter",
        promise: Consistency::Linearizable,
        ops: &[
            OpInfo { name: "add", args: &["number"], doc: "Adds to the counter." },
            OpInfo { name: "read", args: &[], doc: "Reads the counter." },
        ],
    };
    const UNJUDGED: &'static [&'static str] = &["add", "read"];
    type Op = GrowOp;
    type Out = Option<i64>;

    fn apply(&mut self, op: &GrowOp) -> Option<i64> {
        let GrowOp::Add(delta) = op else { return Some(self.0) };
        self.0 += delta;
        None
    }

    fn parse(words: &[&str]) -> Result<GrowOp, OpError> {
        GrowOp::parse(&Self::INFO, words, if IS_SIGNED { -NUMBERS.end() } else { 0 })
    }

    fn print_op(op: &GrowOp) -> String {
        op.print("add")
    }

    fn print_out(out: &Option<i64>) -> String {
        out.map_or("ok".to_string(), |value| value.to_string())
    }

    fn rows(&self) -> Vec<(String, String)> {
        vec![("value".to_string(), self.0.to_string())]
    }

    fn generate(choose: &mut dyn FnMut(u32) -> u32) -> GrowOp {
        match GrowOp::generate(choose, 5) {
            GrowOp::Add(delta) if IS_SIGNED && choose(2) == 0 => GrowOp::Add(-delta),
            op => op,
        }
    }

    fn shortcuts(key: &str, value: u64) -> Vec<Shortcut> {
        let all = [
            ("Add {value}", "add {value}"),
            ("Read", "read"),
            ("Subtract {value}", "add -{value}"),
        ];
        fill(&all[..2 + usize::from(IS_SIGNED)], key, value)
    }

    fn part(_: &GrowOp) -> Option<&str> {
        None
    }
}
