//! Calls to one key of a store, in terms of its values. The checker is much quicker with these than
//! with a service that it can only run.

use std::any::{Any, TypeId};

use interleave_model::spec::{
    KeyValue, KeyValueOp, KeyValueOut, MultiValue, MultiValueOp, MultiValueOut, Service,
};

/// A call to a key. `V` is what a key holds, by default a text or nil.
#[derive(Clone, Copy, Debug)]
pub struct KeyCall<'a, V = Option<&'a str>> {
    /// What the key held before the first call.
    pub initial: V,
    /// What the call does.
    pub act: Act<'a, V>,
    /// What its answer says about the value before it.
    pub saw: Saw<V>,
}

/// What a call does to its key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Act<'a, V> {
    /// Nothing.
    Get,
    /// Stores a value.
    Put(V),
    /// Appends a text, to an empty one if the key holds nil.
    Append(&'a str),
    /// Stores `new` if the key holds `old`.
    Cas { old: V, new: V },
}

/// What an answer says about the value that its call found.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Saw<V> {
    /// Nothing, or there was no answer.
    Any,
    /// It was this one.
    Value(V),
    /// It was not this one.
    Other(V),
    /// No value gives this answer.
    Impossible,
}

impl<'a> KeyCall<'a> {
    /// Describes a call with an answer of the key-value store.
    #[doc(hidden)]
    pub fn new(
        initial: Option<&'a str>,
        act: Act<'a, Option<&'a str>>,
        out: Option<&'a KeyValueOut>,
    ) -> KeyCall<'a> {
        let saw = match (act, out) {
            (_, None) | (Act::Put(_) | Act::Append(_), Some(KeyValueOut::Ok)) => Saw::Any,
            (Act::Get, Some(KeyValueOut::Value(value))) => Saw::Value(value.as_deref()),
            (Act::Cas { old, .. }, Some(KeyValueOut::Ok)) => Saw::Value(old),
            (Act::Cas { old, .. }, Some(KeyValueOut::Mismatch)) => Saw::Other(old),
            _ => Saw::Impossible,
        };
        KeyCall { initial, act, saw }
    }

    /// Describes a call to a simulated service, if that is a store of keys.
    pub(super) fn of<S: Service>(op: &'a S::Op, out: Option<&'a S::Out>) -> Option<KeyCall<'a>> {
        let (op, out) = (op as &dyn Any, out.map(|out| out as &dyn Any));
        if TypeId::of::<S>() == TypeId::of::<KeyValue>() {
            Some(KeyCall::of_key_value(op.downcast_ref()?, out.and_then(<dyn Any>::downcast_ref)))
        } else if TypeId::of::<S>() == TypeId::of::<MultiValue>() {
            Some(KeyCall::of_multi_value(op.downcast_ref()?, out.and_then(<dyn Any>::downcast_ref)))
        } else {
            None
        }
    }

    /// Returns true if the call may change its key to a value.
    pub(super) fn may_leave(&self, value: Option<&str>) -> bool {
        match self.act {
            Act::Append(text) => value.is_some_and(|value| value.ends_with(text)),
            _ => self.stores() == Some(value),
        }
    }

    fn of_key_value(op: &'a KeyValueOp, out: Option<&'a KeyValueOut>) -> KeyCall<'a> {
        let act = match op {
            KeyValueOp::Get(_) => Act::Get,
            KeyValueOp::Put(_, value) => Act::Put(Some(&**value)),
            KeyValueOp::Delete(_) => Act::Put(None),
            KeyValueOp::Append(_, text) => Act::Append(text),
            KeyValueOp::Cas(_, old, new) => Act::Cas { old: Some(&**old), new: Some(&**new) },
        };
        KeyCall::new(None, act, out)
    }

    fn of_multi_value(op: &'a MultiValueOp, out: Option<&'a MultiValueOut>) -> KeyCall<'a> {
        let act = match op {
            MultiValueOp::Get(_) => Act::Get,
            MultiValueOp::Put(_, value) => Act::Put(Some(&**value)),
            MultiValueOp::Delete(_) => Act::Put(None),
        };
        let saw = match (act, out) {
            (_, None) | (Act::Put(_), Some(MultiValueOut::Ok)) => Saw::Any,
            (Act::Get, Some(MultiValueOut::Values(values))) if values.len() < 2 => {
                Saw::Value(values.first().map(|value| &**value))
            }
            _ => Saw::Impossible,
        };
        KeyCall { initial: None, act, saw }
    }
}

impl<'a, V: Copy> KeyCall<'a, V> {
    /// The value with which the call may replace that of its key, whatever it answered.
    pub(super) fn stores(&self) -> Option<V> {
        match self.act {
            Act::Put(new) | Act::Cas { new, .. } => Some(new),
            Act::Get | Act::Append(_) => None,
        }
    }

    /// Returns true if the call appends.
    pub(super) fn appends(&self) -> bool {
        matches!(self.act, Act::Append(_))
    }

    /// The same call with its values in another form.
    pub(super) fn map<W>(&self, convert: &mut dyn FnMut(V) -> W) -> KeyCall<'a, W> {
        let act = match self.act {
            Act::Get => Act::Get,
            Act::Put(value) => Act::Put(convert(value)),
            Act::Append(text) => Act::Append(text),
            Act::Cas { old, new } => Act::Cas { old: convert(old), new: convert(new) },
        };
        let saw = match self.saw {
            Saw::Any => Saw::Any,
            Saw::Value(value) => Saw::Value(convert(value)),
            Saw::Other(value) => Saw::Other(convert(value)),
            Saw::Impossible => Saw::Impossible,
        };
        KeyCall { initial: convert(self.initial), act, saw }
    }
}
