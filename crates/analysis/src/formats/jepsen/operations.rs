//! Calls as single operations: which key each concerns, what it asks, and what it was answered.

use super::events::{Call, Calls, Kind};
use super::values::{Datum, Word};
use interleave_scenario::diagnostic::quote;

/// The key of a store with a single key.
pub(super) const REGISTER: &str = "register";

const NOT_SCALAR: &str = "a value must be a number, a text or nil";
const READ_OF_LIST: &str = "reads of lists or maps are not supported in a bank workload, or in any \
                            other without `add` or `broadcast`; a value must be a number, a text or nil";

/// Answers to a write that do not repeat its value.
const ACKNOWLEDGEMENTS: [&str; 3] = ["ok", "OK", "true"];

/// What an operation does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Function {
    Get,
    Put,
    Append,
    Cas,
    Delete,
    Propose,
}

impl Function {
    fn named(name: &str) -> Result<Function, String> {
        Ok(match name {
            "read" | "r" | "get" => Function::Get,
            "write" | "w" | "put" => Function::Put,
            "append" => Function::Append,
            "cas" => Function::Cas,
            "delete" => Function::Delete,
            "propose" => Function::Propose,
            _ => {
                return Err(format!(
                    "the workload with the function {} is not supported; expected `read`, `write`, \
                     `cas`, `append` or `delete` of a key-value store, `propose`, `txn`, `echo`, \
                     `generate`, `broadcast`, `add`, `send` or `poll`",
                    quote(name)
                ));
            }
        })
    }

    /// Its name in a scenario.
    pub fn name(self) -> &'static str {
        ["get", "put", "append", "cas", "delete", "propose"][self as usize]
    }

    /// The number of its arguments after the key.
    pub fn arity(self) -> usize {
        match self {
            Function::Get | Function::Delete => 0,
            Function::Put | Function::Append | Function::Propose => 1,
            Function::Cas => 2,
        }
    }
}

/// Returns true if a function with this name can be checked.
pub(super) fn is_function(name: &str) -> bool {
    ["txn", "echo", "generate", "broadcast", "add", "send", "poll"].contains(&name)
        || Function::named(name).is_ok()
}

/// An operation. `None` stands for nil among its values.
#[derive(Clone, Copy, Debug)]
pub(super) struct Operation {
    pub function: Function,
    /// `None` in a store with a single key.
    pub key: Option<Word>,
    /// As many as the function takes.
    pub arguments: [Option<Word>; 2],
    /// The value that it returned if it succeeded.
    pub answer: Option<Word>,
}

/// Returns the operation of each call. The error names the line.
pub(super) fn read(calls: &Calls) -> Result<Vec<Operation>, String> {
    // The values of an unsupported workload would give less helpful errors.
    let function = |call: &Call| {
        let name = call.function.ok_or_else(|| "an event lacks its `f`".to_string());
        let function = name.and_then(|name| Function::named(calls.words.letters(name)));
        function.map_err(|why| format!("line {}: {why}", call.line))
    };
    let functions: Vec<Function> = calls.all.iter().map(function).collect::<Result<_, _>>()?;

    let all = || calls.all.iter().zip(functions.iter().copied());
    let shown = all().find_map(|(call, function)| Some((shows_key(call, function)?, call.line)));
    let (has_keys, first_line) = shown.unwrap_or_default();
    let reader = Reader { calls, has_keys, first_line };
    let operations = all().map(|(call, function)| reader.operation(call, function));
    let mut operations: Vec<Operation> = operations.collect::<Result<_, _>>()?;

    // Porcupine's store, with `get` and `append`, returns an empty text for a key without a value.
    let is_empty = |word: &Word| calls.words.letters(*word).is_empty();
    let is_porcupine = |name: Word| ["get", "append"].contains(&calls.words.letters(name));
    if calls.all.iter().filter_map(|call| call.function).any(is_porcupine)
        && !operations.iter().flat_map(|op| op.arguments.iter().flatten()).any(is_empty)
    {
        operations.iter_mut().for_each(|op| op.answer = op.answer.filter(|word| !is_empty(word)));
    }
    Ok(operations)
}

/// Returns whether a call has a key, if its form shows that. The one value of a read may be its key,
/// or the value that it will return.
fn shows_key(call: &Call, function: Function) -> Option<bool> {
    let count = request(call).ok()?.len();
    match function.arity() {
        _ if call.key != Datum::Missing => Some(true),
        0 => (count > 0 && call.value.list().is_some()).then_some(true),
        arity => (count >= arity).then_some(count > arity),
    }
}

/// Returns the key and the arguments of a call as one list.
fn request(call: &Call) -> Result<Vec<Option<Word>>, &'static str> {
    let mut words = Vec::new();
    flatten(&call.key, &mut words)?;
    flatten(&call.value, &mut words)?;
    Ok(words)
}

fn flatten(datum: &Datum, words: &mut Vec<Option<Word>>) -> Result<(), &'static str> {
    match datum {
        Datum::Missing => {}
        Datum::List(list) => list.iter().try_for_each(|item| flatten(item, words))?,
        scalar => words.push(scalar.scalar().ok_or(NOT_SCALAR)?),
    }
    Ok(())
}

struct Reader<'a> {
    calls: &'a Calls,
    has_keys: bool,
    /// The line that shows whether the calls have keys.
    first_line: u32,
}

impl Reader<'_> {
    fn operation(&self, call: &Call, function: Function) -> Result<Operation, String> {
        let on_line = |line: u32| move |why: String| format!("line {line}: {why}");
        let mut words = request(call).map_err(String::from).map_err(on_line(call.line))?;
        if let Some(end) = call.ok().filter(|_| matches!(function, Function::Put | Function::Cas)) {
            self.complete(call, function, &end.value, &mut words).map_err(on_line(end.line))?;
        }
        let mut operation = self.asked(call, function, &words).map_err(on_line(call.line))?;
        if let Some(end) = call.ok() {
            operation.answer = answer(&operation, &end.value).map_err(on_line(end.line))?;
        }
        Ok(operation)
    }

    /// Takes the values of a write from its answer if the call has none, as Knossos does. If both
    /// have values, they must be the same.
    fn complete(
        &self,
        call: &Call,
        function: Function,
        answer: &Datum,
        asked: &mut Vec<Option<Word>>,
    ) -> Result<(), String> {
        let keys = usize::from(self.has_keys);
        let mut repeated = Vec::new();
        let is_flat = flatten(&call.key, &mut repeated).and(flatten(answer, &mut repeated)).is_ok();
        let is_value = |word: &Option<Word>| {
            word.is_some_and(|word| !ACKNOWLEDGEMENTS.contains(&self.calls.words.letters(word)))
        };
        let repeats = is_flat && !call.is_printed && repeated.len() == keys + function.arity();
        if !repeats || !repeated[keys..].iter().any(is_value) || repeated == *asked {
            return Ok(());
        }

        let is_open =
            |(at, word): (usize, &Option<Word>)| word.is_none() || repeated.get(at) == Some(word);
        if !asked.iter().enumerate().all(is_open) {
            return Err(format!("the value differs from that of the call of line {}", call.line));
        }
        *asked = repeated;
        Ok(())
    }

    /// Splits the words of a request into key and arguments.
    fn asked(
        &self,
        call: &Call,
        function: Function,
        words: &[Option<Word>],
    ) -> Result<Operation, String> {
        let arity = function.arity();
        if arity > 0
            && call.value == Datum::Missing
            && words.len() < usize::from(self.has_keys) + arity
        {
            return Err("an event lacks its `value`".to_string());
        }
        let mixed = || {
            format!(
                "only one of this call and that of line {} has a key; a read of a single register \
                 is `:invoke :read nil`",
                self.first_line
            )
        };
        if shows_key(call, function).is_some_and(|has_key| has_key != self.has_keys) {
            return Err(mixed());
        }
        let (key, values) = match words {
            _ if !self.has_keys => (None, words),
            [Some(key), values @ ..] => (Some(*key), values),
            _ => return Err(mixed()),
        };

        let arguments = match (function, values) {
            // The value in the call of a read means nothing.
            (Function::Get | Function::Delete, [] | [_]) => [None, None],
            (Function::Put, &[value]) => [value, None],
            (Function::Append, &[Some(value)]) => [Some(value), None],
            (Function::Propose, &[Some(value)]) if key.is_none() => [Some(value), None],
            (Function::Cas, &[old, new]) => [old, new],
            (Function::Cas, _) => return Err("a `cas` needs an old and a new value".to_string()),
            (_, [] | [None]) => return Err(format!("`{}` needs a value", function.name())),
            _ => return Err(NOT_SCALAR.to_string()),
        };
        Ok(Operation { function, key, arguments, answer: None })
    }
}

/// Returns the value that an operation returned. A read may name its key before the value.
fn answer(operation: &Operation, value: &Datum) -> Result<Option<Word>, String> {
    let why = if operation.function == Function::Get { READ_OF_LIST } else { NOT_SCALAR };
    let scalar = |value: &Datum| value.scalar().ok_or_else(|| why.to_string());
    match (operation.function, value) {
        (Function::Get | Function::Propose, Datum::Missing) => {
            Err("an event lacks its `value`".to_string())
        }
        (Function::Get, Datum::List(pair)) if pair.len() == 2 => match operation.key {
            Some(key) if pair[0].word() == Some(key) => scalar(&pair[1]),
            Some(_) => {
                Err("the answer is a pair that does not begin with the key of its read".into())
            }
            None => Err(format!("the answer is a pair, but its read has no key; {why}")),
        },
        (Function::Get | Function::Propose, value) => scalar(value),
        (_, value) => Ok(value.word()),
    }
}

/// Returns true if a call failed and gives no reason.
pub(super) fn failed_plainly(call: &Call) -> bool {
    call.end.as_ref().is_some_and(|end| end.kind == Kind::Fail && !end.has_error)
}
