//! The services that clients use, independent of the protocol that provides them.
//!
//! A service is a sequential specification: a state, and what each operation does to it. Raft and
//! Multi-Paxos replicate the same service and run the same client scripts. The checkers judge the
//! clients' history against the service without knowing the protocol.

mod bank;
mod consensus;
mod consistency;
mod key_value;
mod multi_value;
mod nothing;
mod records;
mod statement;
mod transactions;
#[doc(hidden)]
pub mod workloads;

use std::fmt::Debug;
use std::hash::Hash;

pub use bank::{ACCOUNTS, Account, Bank, BankOp, BankOut, OPENING};
pub use consensus::{Consensus, Propose};
pub use consistency::{Consistency, ConsistencyInfo};
pub use key_value::{KeyValue, KeyValueOp, KeyValueOut};
pub use multi_value::{MultiValue, MultiValueOp, MultiValueOut};
pub use nothing::Nothing;
pub use records::{Listing, Query, Records, RecordsOp, RecordsOut};
pub use statement::{Access, Found, Predicate, Statement};
pub use transactions::{
    DUPLICATE_KEY, HAS_FAILED, Response, Rows, Transactions, TransactionsOp, TransactionsOut, sum,
};

/// A sequential specification. `Self` is the state, and `default()` the initial one.
pub trait Service: Clone + Default + Eq + Hash + Debug + 'static {
    /// Its name, its promise and its operations.
    const INFO: ServiceInfo;
    /// The names of the operations whose answers the checker of histories accepts unseen.
    const UNJUDGED: &'static [&'static str] = &[];
    /// True if each call is a whole transaction on keys that start empty, as its statements describe it.
    #[doc(hidden)]
    const CALLS_ARE_TRANSACTIONS: bool = false;
    /// An operation with its arguments.
    type Op: Clone + Eq + Hash + Debug + 'static;
    /// The answer to an operation.
    type Out: Clone + Eq + Hash + Debug + 'static;

    /// Performs one operation.
    fn apply(&mut self, op: &Self::Op) -> Self::Out;

    /// Reads an operation from the words of a scenario line, the operation's name first.
    fn parse(words: &[&str]) -> Result<Self::Op, OpError>;

    /// Writes an operation as [`Service::parse`] reads it.
    fn print_op(op: &Self::Op) -> String;

    /// Writes an answer in short form.
    fn print_out(out: &Self::Out) -> String;

    /// The number of rows in an answer that lists some. Its size on a link grows with them.
    fn rows_in(_out: &Self::Out) -> usize {
        0
    }

    /// Returns true if an answer reports an error. Under load, its request counts as refused.
    fn is_error(_out: &Self::Out) -> bool {
        false
    }

    /// The state as rows of key and value, for display.
    fn rows(&self) -> Vec<(String, String)>;

    /// Returns a random operation; `choose(n)` returns a number below `n`.
    fn generate(choose: &mut dyn FnMut(u32) -> u32) -> Self::Op;

    /// An example of each operation, the most common ones first. The examples use `key` and `value`
    /// where an operation takes them.
    fn shortcuts(_key: &str, _value: u64) -> Vec<Shortcut> {
        Vec::new()
    }

    /// The part of the state that an operation concerns, if the service consists of independent
    /// parts. Checkers judge each part by itself.
    fn part(op: &Self::Op) -> Option<&str>;

    /// Describes a call and its answer, if one came: the keys that were read and written and, if
    /// the service promises transactions ([`ServiceInfo::promise`]), how these begin and end. The
    /// checkers need this for isolation, and for models that are weaker than linearizability.
    fn statements(_op: &Self::Op, _out: Option<&Self::Out>) -> Vec<Statement> {
        Vec::new()
    }
}

/// The name and the operations of a service.
#[derive(Debug)]
pub struct ServiceInfo {
    /// `key_value`.
    pub id: &'static str,
    /// `Key-value store`.
    pub title: &'static str,
    /// What the service promises unless the protocol says otherwise. This decides how a checker
    /// judges the history: by single operations, as [`Service::apply`] defines them, or by
    /// transactions, as [`Service::statements`] describes them.
    pub promise: Consistency,
    /// Every operation.
    pub ops: &'static [OpInfo],
}

/// One operation of a service, for help, completion and error messages.
#[derive(Debug)]
pub struct OpInfo {
    /// The word in a scenario: `put`.
    pub name: &'static str,
    /// Its arguments: `["key", "value"]`.
    pub args: &'static [&'static str],
    /// Its effect, in a sentence.
    pub doc: &'static str,
}

impl OpInfo {
    /// Its name at the beginning of a label: `Put`.
    pub fn title(&self) -> String {
        match self.name {
            "cas" => "Compare and set".to_string(),
            name => title(name),
        }
    }
}

/// Writes an id as the beginning of a label: `send_all` becomes `Send all`.
pub fn title(id: &str) -> String {
    let mut title = id.replace('_', " ");
    if let Some(first) = title.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    title
}

/// An operation or a command with all its arguments, which a reader can send with one tap.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Shortcut {
    /// The text of its button: `Put x = 1`. The page replaces `n2` by the node's name.
    pub label: String,
    /// Its words in a scenario: `put x 1`.
    pub words: Vec<String>,
}

impl Shortcut {
    /// Creates a shortcut from its label and its words, which spaces separate.
    #[inline(never)]
    pub fn new(label: &str, words: &str) -> Shortcut {
        Shortcut { label: label.to_string(), words: words.split(' ').map(String::from).collect() }
    }
}

/// Creates shortcuts from labels and words in which `{key}` and `{value}` stand for the arguments.
#[inline(never)]
fn fill(patterns: &[(&str, &str)], key: &str, value: u64) -> Vec<Shortcut> {
    let fill = |text: &str| text.replace("{value}", &value.to_string()).replace("{key}", key);
    patterns.iter().map(|(label, words)| Shortcut::new(&fill(label), &fill(words))).collect()
}

impl ServiceInfo {
    /// Finds the operation with that name, and checks the number of its arguments.
    #[inline(never)]
    pub fn find(&self, words: &[&str]) -> Result<usize, OpError> {
        let name = words.first().copied().unwrap_or_default();
        let Some(place) = self.ops.iter().position(|op| op.name == name) else {
            return Err(OpError { word: 0, message: format!("`{name}` is not an operation") });
        };
        let args = self.ops[place].args;
        if words.len() != 1 + args.len() {
            let word = words.len().min(1 + args.len());
            let usage = [&[name], args].concat().join(" ");
            return Err(OpError { word, message: format!("expected `{usage}`") });
        }
        Ok(place)
    }
}

/// The word for random operations: `random 20`.
pub const RANDOM: &str = "random";
/// The largest number of random operations.
#[doc(hidden)]
pub const RANDOM_MAX: u32 = 1_000;

/// How many random operations these words ask for; `None` if they are something else.
#[inline(never)]
pub fn workload(words: &[&str]) -> Result<Option<u32>, OpError> {
    let [RANDOM, rest @ ..] = words else { return Ok(None) };
    let count = match rest {
        [count] => count.parse().ok().filter(|count| (1..=RANDOM_MAX).contains(count)),
        _ => None,
    };
    let message = format!("expected `{RANDOM}` and a number from 1 to {RANDOM_MAX}");
    count.map(Some).ok_or(OpError { word: rest.len().clamp(1, 2), message })
}

/// Why the words of a scenario line are not an operation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OpError {
    /// Which of the words is wrong; the number of words if one is missing.
    pub word: usize,
    /// What is wrong and what was expected.
    pub message: String,
}

#[doc(hidden)]
#[deprecated = "renamed to `Response`"]
pub type Told = Response;
