//! Registers for stores that accept concurrent writes: a read may find several values.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::{
    Access, Consistency, Found, OpError, OpInfo, Service, ServiceInfo, Shortcut, Statement,
};

/// The registers. Without concurrent writes, each has at most one value.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct MultiValue {
    values: BTreeMap<Rc<str>, Rc<str>>,
}

/// An operation on a register.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum MultiValueOp {
    /// Read every value that the key has.
    Get(Rc<str>),
    /// Replace the values that the client has read.
    Put(Rc<str>, Rc<str>),
    /// Delete the values that the client has read.
    Delete(Rc<str>),
}

/// An answer of the store.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum MultiValueOut {
    /// Done.
    Ok,
    /// What a read found, in order: nothing, one value, or several from concurrent writes.
    Values(Vec<Rc<str>>),
}

impl MultiValueOp {
    /// The key.
    pub fn key(&self) -> &Rc<str> {
        match self {
            MultiValueOp::Get(key) | MultiValueOp::Put(key, _) | MultiValueOp::Delete(key) => key,
        }
    }
}

impl Service for MultiValue {
    const INFO: ServiceInfo = ServiceInfo {
        id: "multi_value",
        title: "Multi-value registers",
        promise: Consistency::Linearizable,
        ops: &[
            OpInfo { name: "get", args: &["key"], doc: "Reads all values that a key has." },
            OpInfo {
                name: "put",
                args: &["key", "value"],
                doc: "Replaces the values that the client has read.",
            },
            OpInfo {
                name: "delete",
                args: &["key"],
                doc: "Removes the values that the client has read.",
            },
        ],
    };
    type Op = MultiValueOp;
    type Out = MultiValueOut;

    fn apply(&mut self, op: &MultiValueOp) -> MultiValueOut {
        match op {
            MultiValueOp::Get(key) => {
                return MultiValueOut::Values(self.values.get(key).cloned().into_iter().collect());
            }
            MultiValueOp::Put(key, value) => drop(self.values.insert(key.clone(), value.clone())),
            MultiValueOp::Delete(key) => drop(self.values.remove(key)),
        }
        MultiValueOut::Ok
    }

    fn parse(words: &[&str]) -> Result<MultiValueOp, OpError> {
        let place = Self::INFO.find(words)?;
        let key = words[1].into();
        Ok(match place {
            0 => MultiValueOp::Get(key),
            1 => MultiValueOp::Put(key, words[2].into()),
            _ => MultiValueOp::Delete(key),
        })
    }

    fn print_op(op: &MultiValueOp) -> String {
        match op {
            MultiValueOp::Get(key) => format!("get {key}"),
            MultiValueOp::Put(key, value) => format!("put {key} {value}"),
            MultiValueOp::Delete(key) => format!("delete {key}"),
        }
    }

    fn print_out(out: &MultiValueOut) -> String {
        match out {
            MultiValueOut::Ok => "ok".to_string(),
            MultiValueOut::Values(values) if values.is_empty() => "absent".to_string(),
            MultiValueOut::Values(values) => values.join(" | "),
        }
    }

    fn rows(&self) -> Vec<(String, String)> {
        let rows = self.values.iter();
        rows.map(|(key, value)| (key.to_string(), value.to_string())).collect()
    }

    fn generate(choose: &mut dyn FnMut(u32) -> u32) -> MultiValueOp {
        let key: Rc<str> = ["x", "y", "z"][choose(3) as usize].into();
        match choose(10) {
            0..=4 => MultiValueOp::Get(key),
            5 => MultiValueOp::Delete(key),
            _ => MultiValueOp::Put(key, choose(100).to_string().into()),
        }
    }

    fn shortcuts(key: &str, value: u64) -> Vec<Shortcut> {
        let patterns = [
            ("Put {key} = {value}", "put {key} {value}"),
            ("Get {key}", "get {key}"),
            ("Delete {key}", "delete {key}"),
        ];
        super::fill(&patterns, key, value)
    }

    fn part(op: &MultiValueOp) -> Option<&str> {
        Some(op.key())
    }

    fn statements(op: &MultiValueOp, out: Option<&MultiValueOut>) -> Vec<Statement> {
        let key = op.key().clone();
        let access = match op {
            MultiValueOp::Get(_) => {
                let found = match out {
                    Some(MultiValueOut::Values(values)) if values.len() < 2 => {
                        Found::Value(values.first().cloned())
                    }
                    Some(MultiValueOut::Values(values)) => Found::Siblings(values.to_vec()),
                    _ => Found::Unknown,
                };
                Access::Read { key, found }
            }
            MultiValueOp::Put(_, value) => {
                Access::Write { key, value: Some(value.clone()), version: None }
            }
            MultiValueOp::Delete(_) => Access::Write { key, value: None, version: None },
        };
        vec![Statement::Access(access)]
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_operation_prints_as_it_parses_and_does_what_it_says() {
        let mut store = MultiValue::default();
        for (text, answer) in
            [("get x", "absent"), ("put x 1", "ok"), ("get x", "1"), ("delete x", "ok")]
        {
            let words: Vec<&str> = text.split(' ').collect();
            let op = MultiValue::parse(&words).expect(text);
            assert_eq!(MultiValue::print_op(&op), text);
            assert_eq!(MultiValue::print_out(&store.apply(&op)), answer);
        }
        let both = MultiValueOut::Values(vec!["1".into(), "2".into()]);
        assert_eq!(MultiValue::print_out(&both), "1 | 2");
    }
}
