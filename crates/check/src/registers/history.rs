//! A history of reads and writes of keys.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::{Interval, Outcome};
use interleave_model::spec::{Access, Found, Service, Statement};

/// What a key holds; `None` if it is absent.
pub(super) type Value = Option<Rc<str>>;

/// Calls that read and write keys, in the order in which they were made.
#[derive(Clone, Debug, Default)]
pub struct History {
    pub(super) calls: Vec<Call>,
    clients: Names,
    keys: Names,
    /// True if some call is neither a read nor a write, which the models do not cover.
    pub(super) foreign: bool,
}

/// One call.
#[derive(Clone, Debug)]
pub(super) struct Call {
    /// The place of its client.
    pub client: usize,
    /// The place of its key.
    pub key: usize,
    /// The value that it read, if known.
    pub read: Option<Value>,
    /// What it read instead, if that was more than one value.
    pub siblings: Vec<Rc<str>>,
    /// What it wrote.
    pub write: Option<Write>,
    /// Its outcome.
    pub end: End,
    /// The position of the call.
    pub called_at: u64,
    /// The position of the answer; `u64::MAX` if there is none.
    pub answered_at: u64,
    /// True if it was made after a quiet phase: long after the last write and the last fault.
    pub quiet: bool,
}

/// The effect of a write.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Write {
    /// Sets this value.
    Set(Value),
    /// Appends this text to the old value.
    Append(Rc<str>),
}

/// The outcome of a call.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum End {
    /// It was answered.
    Done,
    /// It may have taken effect, or may still do so.
    Unknown,
    /// It did not happen and never will.
    Refused,
}

/// Names, numbered in the order of their first use.
#[derive(Clone, Debug, Default)]
struct Names {
    names: Vec<Rc<str>>,
    places: BTreeMap<Rc<str>, usize>,
}

impl Write {
    /// Returns what the key holds after the write.
    pub fn after(&self, before: &Value) -> Value {
        match self {
            Write::Set(value) => value.clone(),
            Write::Append(text) => {
                Some(format!("{}{text}", before.as_deref().unwrap_or_default()).into())
            }
        }
    }
}

impl Call {
    /// Returns true if the call is known to have happened.
    pub fn done(&self) -> bool {
        self.end == End::Done
    }

    /// The value that it read, if it was answered and found at most one.
    pub fn found(&self) -> Option<&Value> {
        self.read.as_ref().filter(|_| self.done())
    }

    /// What it wrote or may have written.
    pub fn written(&self) -> Option<&Write> {
        self.write.as_ref().filter(|_| self.end != End::Refused)
    }

    /// Returns true if both calls read the same value, or the same siblings in any order.
    pub fn agrees_with(&self, other: &Call) -> bool {
        let includes = |a: &Call, b: &Call| b.siblings.iter().all(|it| a.siblings.contains(it));
        self.read == other.read && includes(self, other) && includes(other, self)
    }
}

impl History {
    /// Converts the history of a service, as far as its calls read and write keys.
    pub fn of<S: Service>(calls: &crate::History<S>) -> History {
        let mut history = History::default();
        for Interval { client, op, called_at, outcome } in calls.calls() {
            let (out, end, answered_at) = match outcome {
                Outcome::Done { out, at } => (Some(out), End::Done, *at),
                Outcome::Unknown => (None, End::Unknown, u64::MAX),
                Outcome::Refused => (None, End::Refused, u64::MAX),
            };
            history.call(client, &S::statements(op, out), end, (*called_at, answered_at));
        }
        history
    }

    /// The calls that may have written, by their places.
    pub fn writes(&self) -> impl Iterator<Item = usize> {
        let calls = self.calls.iter().enumerate();
        calls.filter(|(_, call)| call.write.is_some()).map(|(place, _)| place)
    }

    /// Marks the calls that were made after a quiet phase, in which replicas had time to agree.
    pub fn settle(&mut self, quiet: impl Fn(usize) -> bool) {
        for (place, call) in self.calls.iter_mut().enumerate() {
            call.quiet = quiet(place);
        }
    }

    fn call(
        &mut self,
        client: &Rc<str>,
        statements: &[Statement],
        end: End,
        (called_at, answered_at): (u64, u64),
    ) {
        let (mut key, mut read, mut write) = (None, None, None);
        let mut siblings = Vec::new();
        for statement in statements {
            let Statement::Access(access) = statement else { continue };
            let (of, wrote) = match access {
                Access::Read { key, found } => {
                    match found {
                        Found::Value(value) | Found::Given(value) => read = Some(value.clone()),
                        Found::Siblings(values) => siblings.clone_from(values),
                        _ => {}
                    }
                    (key, None)
                }
                Access::Write { key, value, .. } => (key, Some(Write::Set(value.clone()))),
                Access::Append { key, element } => (key, Some(Write::Append(element.clone()))),
                Access::Scan { .. } => continue,
            };
            key = Some(self.keys.place(of));
            write = wrote.or(write);
        }
        self.foreign |= key.is_none() && end != End::Refused;
        let client = self.clients.place(client);
        let key = key.unwrap_or(0);
        self.calls.push(Call {
            client,
            key,
            read,
            siblings,
            write,
            end,
            called_at,
            answered_at,
            quiet: false,
        });
    }

    /// The number of clients.
    pub(super) fn clients(&self) -> usize {
        self.clients.names.len()
    }

    /// The name of a client.
    pub(super) fn client(&self, place: usize) -> &str {
        &self.clients.names[place]
    }

    /// The number of keys.
    pub(super) fn keys(&self) -> usize {
        self.keys.names.len()
    }

    /// The name of a call's key.
    pub(super) fn key(&self, call: usize) -> &str {
        self.keys.names.get(self.calls[call].key).map_or("", |key| key)
    }
}

impl Names {
    /// The place of a name, which is added if it is new.
    fn place(&mut self, name: &Rc<str>) -> usize {
        *self.places.entry(name.clone()).or_insert_with(|| {
            self.names.push(name.clone());
            self.names.len() - 1
        })
    }
}
