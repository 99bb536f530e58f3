//! The answers of services, as recordings have them.

use std::rc::Rc;

use interleave_model::spec::{Consensus, KeyValue, KeyValueOp, KeyValueOut, Propose, Service};

/// A service whose answers can be read from a recording.
pub trait Answers: Service {
    /// Returns the answer to a successful operation from the recorded value.
    fn answer(op: &Self::Op, value: Option<&Rc<str>>) -> Option<Self::Out>;

    /// The answer that a failure without an error means in Porcupine's reading.
    fn failure(_op: &Self::Op) -> Option<Self::Out> {
        None
    }
}

impl Answers for KeyValue {
    fn answer(op: &KeyValueOp, value: Option<&Rc<str>>) -> Option<KeyValueOut> {
        Some(match op {
            KeyValueOp::Get(_) => KeyValueOut::Value(value.cloned()),
            KeyValueOp::Cas(..) if is_mismatch(value) => KeyValueOut::Mismatch,
            // Many tools repeat the request as the value.
            _ => KeyValueOut::Ok,
        })
    }

    fn failure(op: &KeyValueOp) -> Option<KeyValueOut> {
        matches!(op, KeyValueOp::Cas(..)).then_some(KeyValueOut::Mismatch)
    }
}

impl Answers for Consensus {
    fn answer(_op: &Propose, value: Option<&Rc<str>>) -> Option<Rc<str>> {
        value.cloned()
    }
}

/// Returns true if a `cas` was answered, but with a word that says that it found another value.
pub(super) fn is_mismatch(answer: Option<&Rc<str>>) -> bool {
    answer.is_some_and(|word| ["mismatch", "false"].contains(&&**word))
}
