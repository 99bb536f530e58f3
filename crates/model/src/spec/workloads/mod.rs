//! The services of Maelstrom's workloads, apart from the key-value store.
//!
//! None of them promises one order of all calls. `check::workloads` judges their answers.

mod convergent;
mod kafka;
mod transactions;

use std::ops::RangeInclusive;
use std::rc::Rc;

use super::{Consistency, OpError, OpInfo, Service, ServiceInfo, Shortcut, fill};
pub use convergent::{Broadcast, Counter, GrowOp, GrowSet, PnCounter, Sum};
pub use kafka::{Kafka, KafkaOp, KafkaOut, Offsets, Polled};
pub use transactions::{ListAppend, Performed, RwRegister, Step, Table};

/// The numbers in requests. JavaScript adds millions of them without rounding.
const NUMBERS: RangeInclusive<i64> = 0..=1_000_000_000;
/// Random values that should differ are drawn from this many.
const RANDOM_VALUES: u32 = 999_999_999;
/// How many values of a set an answer lists.
const LISTED: usize = 12;
/// How much of an id an answer shows.
const ID_CHARS: usize = 1_000;

/// Returns the text that it is sent.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Echo;

/// Hands out ids. An id is any JSON value, as its text.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct UniqueIds(u64);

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
        Self::INFO.find(&words[..words.len().min(2)]).map(|_| words[1..].join(" ").into())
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
        ops: &[OpInfo { name: "generate", args: &[], doc: "Asks for a new, unique id." }],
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
        let id = id.trim_matches('"');
        match id.char_indices().nth(ID_CHARS) {
            Some((end, _)) => format!("{}…", &id[..end]),
            None => id.to_string(),
        }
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

/// Reads a number that is the word at some place of an operation, or a part of it.
fn number(text: &str, word: usize, range: RangeInclusive<i64>) -> Result<i64, OpError> {
    text.parse().ok().filter(|number| range.contains(number)).ok_or_else(|| {
        let message = format!("expected a number from {} to {}", range.start(), range.end());
        OpError { word, message }
    })
}

fn joined(items: impl IntoIterator<Item: ToString>, separator: &str) -> String {
    Vec::from_iter(items.into_iter().map(|item| item.to_string())).join(separator)
}
