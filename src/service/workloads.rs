//! The services of Maelstrom's workloads, apart from the key-value store.
//!
//! None of them promises one order of all calls. [`crate::check::workloads`] judges their answers.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;
use std::rc::Rc;

use super::{Consistency, OpError, OpInfo, Service, ServiceInfo, Shortcut, fill};

/// The numbers in requests. JavaScript adds millions of them without rounding.
const NUMBERS: RangeInclusive<i64> = 0..=1_000_000_000;
/// How many values of a set an answer lists.
const LISTED: usize = 12;

/// Returns the text that it is sent.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Echo;

/// Hands out ids. An id is any JSON value, as its text.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct UniqueIds(u64);

/// A set of numbers that only grows.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Broadcast(BTreeSet<i64>);

/// A number that only grows.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Counter(i64);

/// An operation on a [`Broadcast`] or a [`Counter`]. Only a read's answer has a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum GrowOp {
    Add(i64),
    Read,
}

impl GrowOp {
    fn parse(info: &ServiceInfo, words: &[&str]) -> Result<GrowOp, OpError> {
        info.find(words)?;
        let Some(word) = words.get(1) else { return Ok(GrowOp::Read) };
        let number = word.parse().ok().filter(|number| NUMBERS.contains(number));
        let message = format!("expected a number from {} to {}", NUMBERS.start(), NUMBERS.end());
        number.map(GrowOp::Add).ok_or(OpError { word: 1, message })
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

impl Service for Echo {
    const INFO: ServiceInfo = ServiceInfo {
        id: "echo",
        title: "Echo",
        promise: Consistency::Linearizable,
        ops: &[OpInfo { name: "echo", args: &["text"], doc: "Asks for the same text back." }],
    };
    const UNJUDGED: &'static [&'static str] = &["echo"];
    type Op = Rc<str>;
    type Out = Rc<str>;

    fn apply(&mut self, text: &Rc<str>) -> Rc<str> {
        text.clone()
    }

    fn parse(words: &[&str]) -> Result<Rc<str>, OpError> {
        Self::INFO.find(words).map(|_| words[1].into())
    }

    fn print_op(text: &Rc<str>) -> String {
        format!("echo {text}")
    }

    fn print_out(text: &Rc<str>) -> String {
        text.to_string()
    }

    fn rows(&self) -> Vec<(String, String)> {
        Vec::new()
    }

    fn generate(choose: &mut dyn FnMut(u32) -> u32) -> Rc<str> {
        format!("hello{}", choose(100)).into()
    }

    fn shortcuts(key: &str, value: u64) -> Vec<Shortcut> {
        fill(&[("Echo hello{value}", "echo hello{value}")], key, value)
    }

    fn part(_: &Rc<str>) -> Option<&str> {
        None
    }
}

impl Service for UniqueIds {
    const INFO: ServiceInfo = ServiceInfo {
        id: "unique_ids",
        title: "Unique ids",
        promise: Consistency::Linearizable,
        ops: &[OpInfo { name: "generate", args: &[], doc: "Asks for an id that nobody has." }],
    };
    const UNJUDGED: &'static [&'static str] = &["generate"];
    type Op = ();
    type Out = Rc<str>;

    fn apply(&mut self, (): &()) -> Rc<str> {
        self.0 += 1;
        self.0.to_string().into()
    }

    fn parse(words: &[&str]) -> Result<(), OpError> {
        Self::INFO.find(words).map(drop)
    }

    fn print_op((): &()) -> String {
        "generate".to_string()
    }

    fn print_out(id: &Rc<str>) -> String {
        id.trim_matches('"').to_string()
    }

    fn rows(&self) -> Vec<(String, String)> {
        vec![("ids".to_string(), self.0.to_string())]
    }

    fn generate(_: &mut dyn FnMut(u32) -> u32) {}

    fn shortcuts(_: &str, _: u64) -> Vec<Shortcut> {
        vec![Shortcut::new("Generate an id", "generate")]
    }

    fn part((): &()) -> Option<&str> {
        None
    }
}

impl Service for Broadcast {
    const INFO: ServiceInfo = ServiceInfo {
        id: "broadcast",
        title: "Broadcast",
        promise: Consistency::Linearizable,
        ops: &[
            OpInfo { name: "broadcast", args: &["number"], doc: "Gives a number to all nodes." },
            OpInfo { name: "read", args: &[], doc: "Lists the numbers that a node has." },
        ],
    };
    const UNJUDGED: &'static [&'static str] = &["broadcast", "read"];
    type Op = GrowOp;
    /// The numbers of a read are in rising order.
    type Out = Option<Rc<[i64]>>;

    fn apply(&mut self, op: &GrowOp) -> Self::Out {
        let GrowOp::Add(number) = op else { return Some(self.0.iter().copied().collect()) };
        self.0.insert(*number);
        None
    }

    fn parse(words: &[&str]) -> Result<GrowOp, OpError> {
        GrowOp::parse(&Self::INFO, words)
    }

    fn print_op(op: &GrowOp) -> String {
        op.print("broadcast")
    }

    fn print_out(out: &Self::Out) -> String {
        match out.as_deref() {
            None => "ok".to_string(),
            Some([]) => "nothing".to_string(),
            Some(all) if all.len() > LISTED => format!("{} numbers", all.len()),
            Some(all) => Vec::from_iter(all.iter().map(i64::to_string)).join(" "),
        }
    }

    fn rows(&self) -> Vec<(String, String)> {
        vec![("numbers".to_string(), self.0.len().to_string())]
    }

    fn generate(choose: &mut dyn FnMut(u32) -> u32) -> GrowOp {
        GrowOp::generate(choose, 999)
    }

    fn shortcuts(key: &str, value: u64) -> Vec<Shortcut> {
        fill(&[("Broadcast {value}", "broadcast {value}"), ("Read", "read")], key, value)
    }

    fn part(_: &GrowOp) -> Option<&str> {
        None
    }
}

impl Service for Counter {
    const INFO: ServiceInfo = ServiceInfo {
        id: "counter",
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
        GrowOp::parse(&Self::INFO, words)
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
        GrowOp::generate(choose, 5)
    }

    fn shortcuts(key: &str, value: u64) -> Vec<Shortcut> {
        fill(&[("Add {value}", "add {value}"), ("Read", "read")], key, value)
    }

    fn part(_: &GrowOp) -> Option<&str> {
        None
    }
}
