//! Converts recorded calls to operations of a service.

use std::rc::Rc;

use super::edn::Edn;
use crate::service::{Consensus, KeyValue, KeyValueOp, KeyValueOut, OpInfo, Propose, Service};

/// The key of a store with a single key.
pub(super) const REGISTER: &str = "register";

const NOT_SCALAR: &str = "a value must be a number, a text or nil";

/// Other tools' names for our operations.
const NAMES: [(&str, &str); 4] = [("read", "get"), ("r", "get"), ("write", "put"), ("w", "put")];

/// The request of a call: a function and its argument, or only the argument if it is complete.
#[derive(Debug)]
pub(super) struct Request {
    pub function: Option<Rc<str>>,
    pub key: Option<Edn>,
    pub value: Edn,
}

/// A service whose answers can be read from a recording.
pub trait Answers: Service {
    /// Returns the answer to a successful operation from the recorded value. `printed`: the value
    /// has the form of [`Service::print_out`], with words such as "absent".
    fn answer(op: &Self::Op, value: Option<&Rc<str>>, printed: bool) -> Option<Self::Out>;

    /// The answer that a failure without an error means.
    fn failure(_op: &Self::Op) -> Option<Self::Out> {
        None
    }
}

impl Answers for KeyValue {
    fn answer(op: &KeyValueOp, value: Option<&Rc<str>>, printed: bool) -> Option<KeyValueOut> {
        let value = value.filter(|word| !(printed && ***word == *"absent"));
        Some(match op {
            KeyValueOp::Get(_) => KeyValueOut::Value(value.cloned()),
            KeyValueOp::Cas(..)
                if value.is_some_and(|word| ["mismatch", "false"].contains(&&**word)) =>
            {
                KeyValueOut::Mismatch
            }
            // Many tools repeat the request as the value.
            _ => KeyValueOut::Ok,
        })
    }

    fn failure(op: &KeyValueOp) -> Option<KeyValueOut> {
        matches!(op, KeyValueOp::Cas(..)).then_some(KeyValueOut::Mismatch)
    }
}

impl Answers for Consensus {
    fn answer(_op: &Propose, value: Option<&Rc<str>>, _printed: bool) -> Option<Rc<str>> {
        value.cloned()
    }
}

/// The words of a request as in a scenario: the operation, then its arguments. A store without keys
/// is treated as one with a single key.
pub(super) fn words(request: &Request, ops: &[OpInfo]) -> Result<Vec<Rc<str>>, &'static str> {
    let Some(function) = &request.function else {
        let text = request.value.word().ok_or("a request is neither a text nor a function")?;
        return Ok(text.split(' ').map(Rc::from).collect());
    };
    let mut args = Vec::new();
    request.key.iter().chain([&request.value]).try_for_each(|arg| flatten(arg, &mut args))?;
    let mut name = NAMES
        .iter()
        .find(|(theirs, _)| **theirs == **function)
        .map_or(&**function, |&(_, ours)| ours);
    if name == "put" && args.last() == Some(&None) {
        name = "delete";
    }
    if name == "cas" && args.iter().rev().take(2).any(Option::is_none) {
        return Err("a `cas` from or to nil cannot be checked; write an initial value first");
    }
    let mut words: Vec<Rc<str>> = args.into_iter().flatten().collect();
    let wanted = ops.iter().find(|op| op.name == name).map_or(&[][..], |op| op.args);
    if wanted.first() == Some(&"key") && words.len() + 1 == wanted.len() {
        words.insert(0, REGISTER.into());
    }
    words.insert(0, name.into());
    Ok(words)
}

/// The value that a request returned. A read may name its key before the value.
pub(super) fn answer<'a>(request: &[&str], value: &'a Edn) -> Result<&'a Edn, &'static str> {
    let (key, value) = match value.list() {
        Some([key, value]) => (Some(key), value),
        _ => (None, value),
    };
    match request {
        ["get", asked] if key.is_some_and(|key| *key != Edn::Word((*asked).into())) => {
            Err("the answer is a pair that does not begin with the key of its read")
        }
        ["get", _] if value.scalar().is_none() => Err(NOT_SCALAR),
        _ => Ok(value),
    }
}

fn flatten(value: &Edn, words: &mut Vec<Option<Rc<str>>>) -> Result<(), &'static str> {
    if let Edn::List(list) = value {
        return list.iter().try_for_each(|item| flatten(item, words));
    }
    words.push(value.scalar().ok_or(NOT_SCALAR)?);
    Ok(())
}
