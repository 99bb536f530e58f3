//! A key-value store that can also be scanned by key and searched by value.
//!
//! Operations on one key are linearizable. A query reads many keys at different moments, so no
//! sequential specification describes its answer. The checker of histories accepts every
//! [`Listing`], and a protocol must judge its queries with properties of its own.

use std::hash::{Hash, Hasher};
use std::rc::Rc;

use super::{
    Consistency, KeyValue, KeyValueOp, KeyValueOut, OpError, OpInfo, Service, ServiceInfo, Shortcut,
};

/// The rows at the start, so that a query has something to find.
const FIRST_ROWS: [(&str, &str); 9] = [
    ("apple", "red"),
    ("corn", "yellow"),
    ("fig", "purple"),
    ("kale", "green"),
    ("lemon", "yellow"),
    ("pea", "green"),
    ("radish", "red"),
    ("tomato", "red"),
    ("yam", "orange"),
];
/// The keys of random operations.
const RANDOM_KEYS: [&str; 4] = ["apple", "kale", "plum", "yam"];
/// The values of random operations.
const RANDOM_VALUES: [&str; 4] = ["red", "green", "yellow", "blue"];
/// The part of the service that queries concern. No key is empty.
const QUERIES: &str = "";

/// The store. It starts with nine fruits and vegetables, each with its colour.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Records(KeyValue);

/// An operation on the store.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum RecordsOp {
    /// An operation on one key.
    Key(KeyValueOp),
    /// A read of many keys.
    Query(Query),
}

/// A read of many keys.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Query {
    /// The keys from the first text up to, but without, the second one.
    Scan(Rc<str>, Rc<str>),
    /// The keys with this value.
    Find(Rc<str>),
}

/// An answer of the store.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum RecordsOut {
    /// The answer to an operation on one key.
    Key(KeyValueOut),
    /// The rows of a scan.
    Scanned(Listing),
    /// The rows of a search by value.
    Found(Listing),
}

/// Keys with their values, in the order of the keys. All listings compare as equal, because the
/// specification allows any of them.
#[derive(Clone, Debug)]
pub struct Listing(pub Rc<[(Rc<str>, Rc<str>)]>);

impl PartialEq for Listing {
    fn eq(&self, _other: &Listing) -> bool {
        true
    }
}

impl Eq for Listing {}

impl Hash for Listing {
    fn hash<H: Hasher>(&self, _hasher: &mut H) {}
}

impl Query {
    /// Returns true if the query asks for this row.
    pub fn matches(&self, key: &str, value: &str) -> bool {
        match self {
            Query::Scan(from, to) => (&**from..&**to).contains(&key),
            Query::Find(wanted) => **wanted == *value,
        }
    }

    /// The answer that consists of these rows.
    pub fn answer(&self, rows: Listing) -> RecordsOut {
        match self {
            Query::Scan(..) => RecordsOut::Scanned(rows),
            Query::Find(_) => RecordsOut::Found(rows),
        }
    }
}

impl Default for Records {
    fn default() -> Records {
        let mut store = KeyValue::default();
        for (key, value) in FIRST_ROWS {
            store.apply(&KeyValueOp::Put(key.into(), value.into()));
        }
        Records(store)
    }
}

impl Service for Records {
    const INFO: ServiceInfo = ServiceInfo {
        id: "records",
        title: "Key-value store with queries",
        promise: Consistency::Linearizable,
        ops: &[
            OpInfo { name: "get", args: &["key"], doc: "Reads a key." },
            OpInfo { name: "put", args: &["key", "value"], doc: "Sets a key." },
            OpInfo {
                name: "scan",
                args: &["from", "to"],
                doc: "Reads the keys from the first word up to, but without, the second one. The \
                      check for linearizability leaves it out.",
            },
            OpInfo {
                name: "find",
                args: &["value"],
                doc: "Lists the keys with this value. The check for linearizability leaves it out.",
            },
            OpInfo {
                name: "append",
                args: &["key", "text"],
                doc: "Appends to the value of a key. If it happens twice, the value shows it.",
            },
            OpInfo {
                name: "cas",
                args: &["key", "old", "new"],
                doc: "Sets a key to the new value if it has the old one.",
            },
            OpInfo { name: "delete", args: &["key"], doc: "Removes a key." },
        ],
    };
    const UNJUDGED: &'static [&'static str] = &["scan", "find"];
    type Op = RecordsOp;
    type Out = RecordsOut;

    fn apply(&mut self, op: &RecordsOp) -> RecordsOut {
        match op {
            RecordsOp::Key(op) => RecordsOut::Key(self.0.apply(op)),
            RecordsOp::Query(query) => {
                let rows = self.rows().into_iter().filter(|(key, value)| query.matches(key, value));
                query.answer(Listing(rows.map(|(key, value)| (key.into(), value.into())).collect()))
            }
        }
    }

    fn parse(words: &[&str]) -> Result<RecordsOp, OpError> {
        Self::INFO.find(words)?;
        Ok(match *words {
            ["scan", from, to] => RecordsOp::Query(Query::Scan(from.into(), to.into())),
            ["find", value] => RecordsOp::Query(Query::Find(value.into())),
            _ => RecordsOp::Key(KeyValue::parse(words)?),
        })
    }

    fn print_op(op: &RecordsOp) -> String {
        match op {
            RecordsOp::Key(op) => KeyValue::print_op(op),
            RecordsOp::Query(Query::Scan(from, to)) => format!("scan {from} {to}"),
            RecordsOp::Query(Query::Find(value)) => format!("find {value}"),
        }
    }

    fn rows_in(out: &RecordsOut) -> usize {
        match out {
            RecordsOut::Key(_) => 0,
            RecordsOut::Scanned(rows) | RecordsOut::Found(rows) => rows.0.len(),
        }
    }

    fn print_out(out: &RecordsOut) -> String {
        let words: Vec<String> = match out {
            RecordsOut::Key(out) => return KeyValue::print_out(out),
            RecordsOut::Scanned(rows) => {
                rows.0.iter().map(|(key, value)| format!("{key}={value}")).collect()
            }
            RecordsOut::Found(rows) => rows.0.iter().map(|(key, _)| key.to_string()).collect(),
        };
        if words.is_empty() { "no keys".to_string() } else { words.join(" ") }
    }

    fn rows(&self) -> Vec<(String, String)> {
        self.0.rows()
    }

    fn generate(choose: &mut dyn FnMut(u32) -> u32) -> RecordsOp {
        let kind = choose(20);
        let mut pick = |words: &[&str]| Rc::<str>::from(words[choose(words.len() as u32) as usize]);
        let (key, value) = (pick(&RANDOM_KEYS), pick(&RANDOM_VALUES));
        RecordsOp::Key(match kind {
            0..=6 => KeyValueOp::Put(key, value),
            7..=10 => KeyValueOp::Get(key),
            11 => KeyValueOp::Append(key, pick(&["1", "2", "3"])),
            12 => KeyValueOp::Cas(key, value, pick(&RANDOM_VALUES)),
            13 => KeyValueOp::Delete(key),
            14..=16 => return RecordsOp::Query(Query::Find(value)),
            _ => return RecordsOp::Query(Query::Scan(pick(&["a", "k"]), pick(&["l", "q", "z"]))),
        })
    }

    fn shortcuts(key: &str, value: u64) -> Vec<Shortcut> {
        let mut shortcuts = KeyValue::shortcuts(key, value);
        let queries =
            [Shortcut::new("Scan a to g", "scan a g"), Shortcut::new("Find red", "find red")];
        shortcuts.splice(2..2, queries);
        shortcuts
    }

    fn part(op: &RecordsOp) -> Option<&str> {
        match op {
            RecordsOp::Key(op) => KeyValue::part(op),
            RecordsOp::Query(_) => Some(QUERIES),
        }
    }
}
