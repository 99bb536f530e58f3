//! Transactions that are a single request: some reads and writes of numbered keys.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::{NUMBERS, RANDOM_VALUES, joined, number};
use crate::spec::{
    Access, Consistency, Found, OpError, OpInfo, Service, ServiceInfo, Shortcut, Statement, fill,
};

/// Commas or spaces separate the steps. This many always fit into a word of a scenario.
const STEPS_PER_WORD: usize = 6;

/// The values of each key. A write appends to a list, and replaces the value of a register.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Table<const HAS_LISTS: bool>(BTreeMap<i64, Vec<i64>>);

pub type ListAppend = Table<true>;
pub type RwRegister = Table<false>;

/// One access of a transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Step {
    pub key: i64,
    /// `None` for a read.
    pub written: Option<i64>,
}

/// The steps of an answer, each with the values that it has read.
pub type Performed = Rc<[(Step, Vec<i64>)]>;

impl<const HAS_LISTS: bool> Table<HAS_LISTS> {
    /// The name of a step that writes.
    pub const WRITE: &str = if HAS_LISTS { "append" } else { "w" };
}

impl<const HAS_LISTS: bool> Service for Table<HAS_LISTS> {
    const INFO: ServiceInfo = ServiceInfo {
        id: if HAS_LISTS { "list_append" } else { "rw_register" },
        title: if HAS_LISTS { "Transactions on lists" } else { "Transactions on registers" },
        promise: Consistency::Linearizable,
        ops: &[OpInfo {
            name: "txn",
            args: &["steps"],
            doc: match HAS_LISTS {
                true => "Runs a transaction: `r:1,append:2:7` reads key 1, and appends 7 to key 2.",
                false => "Runs a transaction: `r:1,w:2:7` reads key 1, and writes 7 to key 2.",
            },
        }],
    };
    const UNJUDGED: &'static [&'static str] = &["txn"];
    const CALLS_ARE_TRANSACTIONS: bool = true;
    type Op = Rc<[Step]>;
    type Out = Performed;

    fn apply(&mut self, steps: &Rc<[Step]>) -> Performed {
        let perform = |step: &Step| {
            let values = self.0.entry(step.key).or_default();
            let Some(value) = step.written else { return (*step, values.clone()) };
            if !HAS_LISTS {
                values.clear();
            }
            values.push(value);
            (*step, Vec::new())
        };
        steps.iter().map(perform).collect()
    }

    fn parse(words: &[&str]) -> Result<Rc<[Step]>, OpError> {
        Self::INFO.find(&words[..words.len().min(2)])?;
        let steps = (1..words.len()).flat_map(|at| words[at].split(',').map(move |it| (it, at)));
        steps.map(|(step, word)| Step::parse(step, word, Self::WRITE)).collect()
    }

    fn print_op(steps: &Rc<[Step]>) -> String {
        let word = |steps: &[Step]| joined(steps.iter().map(|step| step.print(Self::WRITE)), ",");
        format!("txn {}", joined(steps.chunks(STEPS_PER_WORD).map(word), " "))
    }

    fn print_out(steps: &Performed) -> String {
        let reads = steps.iter().filter(|(step, _)| step.written.is_none());
        let reads = reads.map(|(Step { key, .. }, found)| match found.first() {
            _ if HAS_LISTS => format!("{key}=[{}]", joined(found, ",")),
            Some(value) => format!("{key}={value}"),
            None => format!("{key}=null"),
        });
        Some(joined(reads, " ")).filter(|it| !it.is_empty()).unwrap_or_else(|| "ok".to_string())
    }

    fn rows(&self) -> Vec<(String, String)> {
        self.0.iter().map(|(key, values)| (key.to_string(), joined(values, " "))).collect()
    }

    fn generate(choose: &mut dyn FnMut(u32) -> u32) -> Rc<[Step]> {
        let steps = (0..=choose(4)).map(|_| Step {
            key: choose(3).into(),
            written: (choose(2) == 0).then(|| i64::from(1 + choose(RANDOM_VALUES))),
        });
        steps.collect()
    }

    fn shortcuts(key: &str, value: u64) -> Vec<Shortcut> {
        let write = match HAS_LISTS {
            true => ("Append {value} to keys 1 and 2", "txn append:1:{value},append:2:{value}"),
            false => ("Write {value} to keys 1 and 2", "txn w:1:{value},w:2:{value}"),
        };
        fill(&[write, ("Read keys 1 and 2", "txn r:1,r:2")], key, value)
    }

    fn part(_: &Rc<[Step]>) -> Option<&str> {
        None
    }

    fn statements(steps: &Rc<[Step]>, out: Option<&Performed>) -> Vec<Statement> {
        let statement = |(place, step): (usize, &Step)| {
            let found = out.and_then(|out| out.get(place)).filter(|(done, _)| done == step);
            Statement::Access(step.access(found.map(|(_, values)| &values[..]), HAS_LISTS))
        };
        steps.iter().enumerate().map(statement).collect()
    }
}

impl Step {
    /// `found` are the values that a read has found, if that is known.
    fn access(self, found: Option<&[i64]>, has_lists: bool) -> Access {
        let text = |number: &i64| Rc::<str>::from(number.to_string());
        let key = text(&self.key);
        match (self.written.as_ref().map(text), found) {
            (Some(element), _) if has_lists => Access::Append { key, element },
            (value @ Some(_), _) => Access::Write { key, value, version: None },
            (None, None) => Access::Read { key, found: Found::Unknown },
            (None, Some(list)) if has_lists => {
                Access::Read { key, found: Found::List(list.iter().map(text).collect()) }
            }
            (None, Some(value)) => {
                Access::Read { key, found: Found::Value(value.first().map(text)) }
            }
        }
    }

    fn parse(text: &str, word: usize, write: &str) -> Result<Step, OpError> {
        let (key, written) = match Vec::from_iter(text.split(':'))[..] {
            ["r", key] => (key, None),
            [name, key, value] if name == write => {
                (key, Some(number(value, word, 1..=*NUMBERS.end())?))
            }
            _ => {
                let message = format!("expected steps such as `r:1,{write}:2:7`");
                return Err(OpError { word, message });
            }
        };
        Ok(Step { key: number(key, word, NUMBERS)?, written })
    }

    fn print(self, write: &str) -> String {
        match self.written {
            Some(value) => format!("{write}:{}:{value}", self.key),
            None => format!("r:{}", self.key),
        }
    }
}
