//! The key-value store of a recording. Unlike the simulated one, it has initial values, and nil is a
//! value that `cas` can compare and set.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::service::{Answers, is_mismatch};
use interleave_check::key::{Act, KeyCall};
use interleave_model::spec::{
    Access, Found, KeyValue, KeyValueOp, KeyValueOut, OpError, Service, ServiceInfo, Statement,
};

/// What a file does not say about its history. The default is Jepsen's meaning.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Reading {
    /// The initial value of every key; `None` for nil.
    pub initial: Option<String>,
    /// Initial values of single keys.
    pub initial_by_key: BTreeMap<String, String>,
    /// True for Porcupine's reading: a `cas` that fails without an error has found another value. In
    /// Jepsen, a failure only says that the call had no effect.
    pub failed_cas_mismatches: bool,
}

impl Reading {
    /// Adds an initial value: `5` for every key, or `x=5` for one.
    pub fn add_initial(&mut self, word: &str) {
        match word.split_once('=') {
            Some((key, value)) => {
                self.initial_by_key.insert(key.trim_start_matches(':').into(), value.into());
            }
            None => self.initial = Some(word.to_string()).filter(|word| word != "nil"),
        }
    }

    /// The initial value of a key.
    pub fn initial_of(&self, key: &str) -> Option<&str> {
        self.initial_by_key.get(key).or(self.initial.as_ref()).map(String::as_str)
    }
}

/// What a key holds; `None` for nil.
pub(super) type Value = Option<Rc<str>>;

/// One key of the store and its value, or `None` before its first operation. The checker judges each
/// key by itself, so a state needs no more.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Register(Option<(Rc<str>, Value)>);

/// An operation on a key.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct RegisterOp {
    pub key: Rc<str>,
    /// The initial value of the key.
    pub initial: Value,
    pub change: Change,
}

/// What an operation does to its key.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Change {
    Get,
    Put(Value),
    Append(Rc<str>),
    Cas { old: Value, new: Value },
}

impl RegisterOp {
    /// Describes the operation and its answer for the checker.
    pub fn key_call<'a>(&'a self, out: Option<&'a KeyValueOut>) -> Option<KeyCall<'a>> {
        let act = match &self.change {
            Change::Get => Act::Get,
            Change::Put(value) => Act::Put(value.as_deref()),
            Change::Append(text) => Act::Append(text),
            Change::Cas { old, new } => Act::Cas { old: old.as_deref(), new: new.as_deref() },
        };
        Some(KeyCall::new(self.initial.as_deref(), act, out))
    }
}

impl From<KeyValueOp> for RegisterOp {
    fn from(op: KeyValueOp) -> RegisterOp {
        let (key, change) = match op {
            KeyValueOp::Get(key) => (key, Change::Get),
            KeyValueOp::Put(key, value) => (key, Change::Put(Some(value))),
            KeyValueOp::Delete(key) => (key, Change::Put(None)),
            KeyValueOp::Append(key, text) => (key, Change::Append(text)),
            KeyValueOp::Cas(key, old, new) => (key, Change::Cas { old: Some(old), new: Some(new) }),
        };
        RegisterOp { key, initial: None, change }
    }
}

impl Service for Register {
    const INFO: ServiceInfo = KeyValue::INFO;
    type Op = RegisterOp;
    type Out = KeyValueOut;

    fn apply(&mut self, op: &RegisterOp) -> KeyValueOut {
        let (_, value) = self.0.get_or_insert_with(|| (op.key.clone(), op.initial.clone()));
        match &op.change {
            Change::Get => return KeyValueOut::Value(value.clone()),
            Change::Cas { old, .. } if old != value => return KeyValueOut::Mismatch,
            Change::Put(new) | Change::Cas { new, .. } => value.clone_from(new),
            Change::Append(text) => {
                *value = Some(format!("{}{text}", value.as_deref().unwrap_or_default()).into());
            }
        }
        KeyValueOut::Ok
    }

    fn parse(words: &[&str]) -> Result<RegisterOp, OpError> {
        KeyValue::parse(words).map(RegisterOp::from)
    }

    fn print_op(RegisterOp { key, change, .. }: &RegisterOp) -> String {
        match change {
            Change::Get => format!("get {key}"),
            Change::Put(None) => format!("delete {key}"),
            Change::Put(Some(value)) => format!("put {key} {value}"),
            Change::Append(text) => format!("append {key} {text}"),
            Change::Cas { old, new } => {
                let [old, new] = [old, new].map(|value| value.as_deref().unwrap_or("nil"));
                format!("cas {key} {old} {new}")
            }
        }
    }

    fn print_out(out: &KeyValueOut) -> String {
        KeyValue::print_out(out)
    }

    fn rows(&self) -> Vec<(String, String)> {
        let row = self.0.iter().filter_map(|(key, value)| Some((key, value.as_ref()?)));
        row.map(|(key, value)| (key.to_string(), value.to_string())).collect()
    }

    fn generate(choose: &mut dyn FnMut(u32) -> u32) -> RegisterOp {
        KeyValue::generate(choose).into()
    }

    fn part(op: &RegisterOp) -> Option<&str> {
        Some(&op.key)
    }

    fn statements(op: &RegisterOp, out: Option<&KeyValueOut>) -> Vec<Statement> {
        // In the weaker models every key starts as nil, so nil and the initial value swap names.
        let swapped = |value: &Value| match value {
            None => op.initial.clone(),
            _ if *value == op.initial => None,
            _ => value.clone(),
        };
        let key = || op.key.clone();
        let read = |value: Option<&Value>| {
            let found = value.map_or(Found::Unknown, |value| Found::Value(swapped(value)));
            Access::Read { key: key(), found }
        };
        let write = |value| Access::Write { key: key(), value: swapped(value), version: None };

        let accesses = match (&op.change, out) {
            (Change::Get, Some(KeyValueOut::Value(value))) => vec![read(Some(value))],
            (Change::Get, _) | (Change::Cas { .. }, Some(KeyValueOut::Mismatch)) => {
                vec![read(None)]
            }
            (Change::Cas { old, new }, Some(_)) => vec![read(Some(old)), write(new)],
            (Change::Put(new) | Change::Cas { new, .. }, _) => vec![write(new)],
            // No swap of names covers a text that begins with the initial value.
            (Change::Append(_), _) if op.initial.is_some() => Vec::new(),
            (Change::Append(text), _) => vec![Access::Append { key: key(), element: text.clone() }],
        };
        accesses.into_iter().map(Statement::Access).collect()
    }
}

impl Answers for Register {
    fn answer(op: &RegisterOp, value: Option<&Rc<str>>) -> Option<KeyValueOut> {
        Some(match op.change {
            Change::Get => KeyValueOut::Value(value.cloned()),
            Change::Cas { .. } if is_mismatch(value) => KeyValueOut::Mismatch,
            _ => KeyValueOut::Ok,
        })
    }

    fn failure(op: &RegisterOp) -> Option<KeyValueOut> {
        matches!(op.change, Change::Cas { .. }).then_some(KeyValueOut::Mismatch)
    }
}
