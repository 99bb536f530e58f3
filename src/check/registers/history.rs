//! A history of reads and writes of keys.

use std::rc::Rc;

use crate::check::{self, Interval, Outcome};
use crate::service::{Access, Found, Service, Statement};

/// What a key holds; `None` if it is absent.
pub(super) type Value = Option<Rc<str>>;

/// Calls that read and write keys, in the order in which they were made.
#[derive(Clone, Debug, Default)]
pub struct History {
    pub(super) calls: Vec<Call>,
    clients: Vec<Rc<str>>,
    keys: Vec<Rc<str>>,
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

    /// Returns true if a read of that value may have found what this write left behind.
    pub fn may_leave(&self, value: &Value) -> bool {
        match self {
            Write::Set(own) => own == value,
            Write::Append(text) => value.as_ref().is_some_and(|value| value.ends_with(&**text)),
        }
    }
}

impl Call {
    /// Returns true if the call is known to have happened.
    pub fn done(&self) -> bool {
        self.end == End::Done
    }

    /// Returns true if both calls read the same value, or the same siblings in any order.
    pub fn agrees_with(&self, other: &Call) -> bool {
        let includes = |a: &Call, b: &Call| b.siblings.iter().all(|it| a.siblings.contains(it));
        self.read == other.read && includes(self, other) && includes(other, self)
    }
}

impl History {
    /// Converts the history of a service, as far as its calls read and write keys.
    pub fn of<S: Service>(calls: &check::History<S>) -> History {
        let mut history = History::default();
        for Interval { client, op, outcome, .. } in calls.calls() {
            let (out, end) = match outcome {
                Outcome::Done { out, .. } => (Some(out), End::Done),
                Outcome::Unknown => (None, End::Unknown),
                Outcome::Refused => (None, End::Refused),
            };
            history.call(client, &S::statements(op, out), end);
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

    fn call(&mut self, client: &str, statements: &[Statement], end: End) {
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
            key = Some(place(&mut self.keys, of));
            write = wrote.or(write);
        }
        self.foreign |= key.is_none() && end != End::Refused;
        let client = place(&mut self.clients, client);
        let key = key.unwrap_or(0);
        self.calls.push(Call { client, key, read, siblings, write, end, quiet: false });
    }

    /// The number of clients.
    pub(super) fn clients(&self) -> usize {
        self.clients.len()
    }

    /// The name of a client.
    pub(super) fn client(&self, place: usize) -> &str {
        &self.clients[place]
    }

    /// The number of keys.
    pub(super) fn keys(&self) -> usize {
        self.keys.len()
    }

    /// The name of a call's key.
    pub(super) fn key(&self, call: usize) -> &str {
        self.keys.get(self.calls[call].key).map_or("", |key| key)
    }

    /// Returns the calls whose write a call may have read; `None` stands for what the key held before
    /// any write. The likeliest comes first: the latest that was made before the read.
    pub(super) fn sources(&self, read: usize) -> Vec<Option<usize>> {
        let Call { key, read: Some(value), .. } = &self.calls[read] else { return Vec::new() };
        let fits = |&at: &usize| {
            let call = &self.calls[at];
            let leaves = call.write.as_ref().is_some_and(|write| write.may_leave(value));
            at != read && call.key == *key && call.end != End::Refused && leaves
        };
        let earlier = (0..read).rev().filter(fits).map(Some);
        let first = value.is_none().then_some(None);
        earlier.chain(first).chain((read..self.calls.len()).filter(fits).map(Some)).collect()
    }
}

/// The place of a name in a list, to which it is added if it is new.
fn place(names: &mut Vec<Rc<str>>, name: &str) -> usize {
    names.iter().position(|known| **known == *name).unwrap_or_else(|| {
        names.push(name.into());
        names.len() - 1
    })
}
