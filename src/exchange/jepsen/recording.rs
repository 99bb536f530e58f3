//! Parses the text of a history and combines its events into calls.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use super::edn::{Edn, Reader};
use super::service::{Answers, REGISTER, Request, answer, words};
use crate::check::isolation::{self, Status, Transaction};
use crate::check::{History, Outcome};
use crate::scenario::diagnostic::quote;
use crate::service::{Access, Found};

/// The types of events, and what they mean for a call.
const TYPES: [(&str, Option<Ending>); 4] = [
    ("invoke", None),
    ("ok", Some(Ending::Ok)),
    ("fail", Some(Ending::Fail)),
    ("info", Some(Ending::Info)),
];

/// A recorded history.
#[derive(Debug)]
pub struct Recording {
    /// Its name, if it has one.
    pub name: Option<String>,
    calls: Vec<Call>,
}

/// A call and its outcome. Positions are indices of events.
#[derive(Debug)]
struct Call {
    process: String,
    asked: Request,
    called_at: u64,
    line: usize,
    end: Option<End>,
}

#[derive(Debug)]
struct End {
    kind: Ending,
    value: Edn,
    /// True if the event gives a reason why the call did not succeed.
    error: bool,
    at: u64,
    line: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Ending {
    Ok,
    Fail,
    Info,
}

/// Parses all histories of a text. The error names the line.
pub fn read(text: &str) -> Result<Vec<Recording>, String> {
    let text = text.trim_start_matches('\u{feff}');
    let mut whole = Vec::new();
    let mut events = Events::default();
    let mut reader = Reader::new(text, 1);
    // The events may stand in one list.
    reader.skip(&['[', '(', ']', ')']);
    if reader.rest().starts_with(['{', '#']) {
        while !reader.rest().is_empty() {
            let line = reader.line();
            let value = reader.value()?;
            if let Some(history) = value.get("history") {
                let history = history.list();
                let history = history.ok_or(format!("line {line}: `history` is not a list"))?;
                let mut events = Events::default();
                history.iter().try_for_each(|event| events.event(event, line))?;
                let name = value.get("id").and_then(Edn::word).map(ToString::to_string);
                whole.push(Recording { name, calls: events.calls });
            } else if value.get("type").is_some() || value.get("meta").is_none() {
                events.event(&value, line)?;
            }
            reader.skip(&['[', '(', ']', ')']);
        }
    } else {
        for (number, line) in (1..).zip(text.lines()) {
            events.line(line, number)?;
        }
    }
    if !events.calls.is_empty() {
        whole.push(Recording { name: None, calls: events.calls });
    }
    if whole.is_empty() { Err("the history contains no events".to_string()) } else { Ok(whole) }
}

/// Matches the ends of calls with their beginnings.
#[derive(Default)]
struct Events {
    calls: Vec<Call>,
    /// The open call of each process.
    open: BTreeMap<String, usize>,
    count: u64,
}

impl Events {
    /// Adds an event given as a map: `{:type :invoke, :process 0, :f :read, :value nil}`.
    fn event(&mut self, event: &Edn, line: usize) -> Result<(), String> {
        let field = |name: &str| {
            let word = event.get(name).and_then(Edn::word);
            word.ok_or_else(|| format!("line {line}: an event lacks its `{name}`"))
        };
        let process = field("process")?;
        let value = event.get("value").cloned().unwrap_or(Edn::Nil);
        let request = Request {
            function: event.get("f").and_then(Edn::word).cloned(),
            key: event.get("key").cloned(),
            value,
        };
        let error = event.get("error").is_some_and(|error| *error != Edn::Nil);
        self.add(process, field("type")?, request, error, line)
    }

    /// Adds an event given as columns: process, type, function, value, error. Other lines of a log
    /// are ignored.
    fn line(&mut self, text: &str, line: usize) -> Result<(), String> {
        let words: Vec<&str> = text.split_whitespace().collect();
        let kind = words.iter().position(|word| {
            let name = word.strip_prefix(':').unwrap_or_default();
            TYPES.iter().any(|(known, _)| *known == name)
        });
        let Some((before, [kind, function, ..])) =
            kind.and_then(|kind| words.split_at_checked(kind))
        else {
            // An event that cannot be parsed is an error, so that the check does not miss it.
            return match words.first().is_some_and(|word| word.parse::<u64>().is_ok()) {
                true => Err(format!(
                    "line {line}: this is not an event; expected `0 :invoke :read nil`"
                )),
                false => Ok(()),
            };
        };
        let Some(process) = before.last() else { return Ok(()) };
        let process = process.trim_start_matches(':');
        if process != "nemesis" && process.parse::<u64>().is_err() {
            return Ok(());
        }
        // The value may have spaces that matter.
        let after = [*kind, *function]
            .iter()
            .try_fold(text, |rest, word| rest.split_once(word).map(|(_, rest)| rest));
        let mut reader = Reader::new(after.unwrap_or_default(), line);
        let mut value = Edn::Nil;
        let mut error = false;
        reader.skip(&[]);
        if !reader.rest().is_empty() {
            // A failed call may have the reason instead of the value.
            error = reader.rest().starts_with(':');
            value = match *kind {
                ":invoke" | ":ok" => reader.value()?,
                _ => reader.value().unwrap_or(Edn::Nil),
            };
            reader.skip(&[]);
            error |= !reader.rest().is_empty();
        }
        let function = Some(function.trim_start_matches(':').into());
        let request = Request { function, key: None, value };
        self.add(process, kind.trim_start_matches(':'), request, error, line)
    }

    fn add(
        &mut self,
        process: &str,
        kind: &str,
        asked: Request,
        error: bool,
        line: usize,
    ) -> Result<(), String> {
        self.count += 1;
        let at = self.count;
        // The nemesis injects faults and sends no requests.
        if process == "nemesis" {
            return Ok(());
        }
        let process = match process.parse::<u64>() {
            Ok(_) => format!("p{process}"),
            Err(_) => process.to_string(),
        };
        let Some((_, kind)) = TYPES.iter().find(|(known, _)| *known == kind) else {
            let message = format!("line {line}: {} is not a type of event", quote(kind));
            return Err(format!("{message}; expected `invoke`, `ok`, `fail` or `info`"));
        };
        let Some(kind) = *kind else {
            if let Some(&open) = self.open.get(&process) {
                let open = self.calls[open].line;
                return Err(format!(
                    "line {line}: {process} calls before its call of line {open} has ended"
                ));
            }
            self.open.insert(process.clone(), self.calls.len());
            self.calls.push(Call { process, asked, called_at: at, line, end: None });
            return Ok(());
        };
        let Some(call) = self.open.remove(&process) else {
            return Err(format!("line {line}: {process} has an answer without a call"));
        };
        let called = &self.calls[call];
        if differ(&called.asked.function, &asked.function) || differ(&called.asked.key, &asked.key)
        {
            let other = called.line;
            return Err(format!(
                "line {line}: the function or the key differs from the call of line {other}"
            ));
        }
        self.calls[call].end = Some(End { kind, value: asked.value, error, at, line });
        Ok(())
    }
}

/// Returns true if both events have a field, with different values.
fn differ<T: PartialEq>(call: &Option<T>, end: &Option<T>) -> bool {
    call.is_some() && end.is_some() && call != end
}

impl Recording {
    /// Returns true if its calls are transactions, false if they are operations of a service.
    pub fn of_transactions(&self) -> bool {
        self.calls.iter().any(|call| {
            let steps = call.asked.value.list().unwrap_or_default();
            steps.iter().any(|step| access(step, false).is_some())
                || call.asked.function.as_deref() == Some("txn")
                || call.asked.function.is_none() && call.asked.value.list().is_some()
        })
    }

    /// Returns its transactions. The error names the line.
    pub fn transactions(&self) -> Result<isolation::History, String> {
        let mut history = isolation::History::new();
        let mut appended = BTreeSet::new();
        for (place, call) in self.calls.iter().enumerate() {
            let ended = call.end.as_ref().filter(|end| end.kind == Ending::Ok);
            let (value, line) = match ended {
                Some(end) => (&end.value, end.line),
                None => (&call.asked.value, call.line),
            };
            let steps = value.list().ok_or(format!("line {line}: a value is not a list"))?;
            let mut accesses = Vec::new();
            for (at, step) in steps.iter().enumerate() {
                let access = access(step, ended.is_some())
                    .ok_or_else(|| format!("line {line}: {}", wrong_access(at)))?;
                if let Access::Append { key, element } = &access
                    && !appended.insert((key.clone(), element.clone()))
                {
                    return Err(format!(
                        "line {line}: {element} is appended to {key} a second time, so that \
                         its writer is ambiguous"
                    ));
                }
                accesses.push(access);
            }
            let kind = call.end.as_ref().map(|end| end.kind);
            history.add(Transaction {
                session: call.process.as_str().into(),
                began_at: call.called_at,
                ended_at: ended.map(|end| end.at),
                status: match kind {
                    Some(Ending::Ok) => Status::Committed,
                    Some(Ending::Fail) => Status::Aborted,
                    Some(Ending::Info) | None => Status::Unknown,
                },
                calls: vec![place; accesses.len()],
                accesses,
                last_call: place,
            });
        }
        Ok(history)
    }

    /// Returns its calls as operations of a service. The error names the line.
    pub fn calls<S: Answers>(&self) -> Result<History<S>, String> {
        let asked = self.calls.iter().map(|call| {
            words(&call.asked, S::INFO.ops).map_err(|why| format!("line {}: {why}", call.line))
        });
        let asked: Vec<Vec<Rc<str>>> = asked.collect::<Result<_, _>>()?;
        let has_key = |words: &Vec<Rc<str>>| words.get(1).is_some_and(|key| **key != *REGISTER);
        if let Some(odd) = asked.iter().position(|words| has_key(words) != has_key(&asked[0])) {
            let (line, first) = (self.calls[odd].line, self.calls[0].line);
            return Err(format!(
                "line {line}: only one of this call and that of line {first} has a key; \
                 a read of a single register is `:invoke :read nil`"
            ));
        }
        // Some stores return an empty text for a key that was never written.
        let empty = asked.iter().flatten().any(|word| word.is_empty());
        let mut history = History::new();
        for (call, words) in self.calls.iter().zip(asked) {
            let words: Vec<&str> = words.iter().map(|word| &**word).collect();
            let op = S::parse(&words);
            let op = op.map_err(|error| format!("line {}: {}", call.line, error.message))?;
            let place = history.call(&call.process, op.clone(), call.called_at);
            let Some(end) = &call.end else { continue };
            let out = match end.kind {
                Ending::Ok => {
                    let answer = answer(&words, &end.value);
                    let answer = answer.map_err(|why| format!("line {}: {why}", end.line))?;
                    let answer = answer.word().filter(|word| empty || !word.is_empty());
                    let out = S::answer(&op, answer, call.asked.function.is_none());
                    Some(out.ok_or(format!("line {}: an answer is missing", end.line))?)
                }
                Ending::Fail if !end.error => S::failure(&op),
                _ => None,
            };
            history.close(
                place,
                match (out, end.kind) {
                    (Some(out), _) => Outcome::Done { out, at: end.at },
                    (None, Ending::Fail) => Outcome::Refused,
                    (None, _) => Outcome::Unknown,
                },
            );
        }
        Ok(history)
    }
}

fn wrong_access(at: usize) -> String {
    format!(
        "part {} is none of [\"append\",key,value], [\"w\",key,value], [\"r\",key,found], \
         with numbers or texts as values",
        at + 1
    )
}

/// Parses one operation of a transaction. The value of a read is known only if the call was answered.
fn access(step: &Edn, answered: bool) -> Option<Access> {
    let [kind, key, value] = step.list()? else { return None };
    let key = key.word()?.clone();
    Some(match &**kind.word()? {
        "append" => Access::Append { key, element: value.word()?.clone() },
        "w" => Access::Write { key, value: value.scalar()?, version: None },
        "r" => {
            let words = |list: &[Edn]| {
                list.iter().map(|item| item.word().cloned()).collect::<Option<Vec<_>>>()
            };
            let found = match value {
                _ if !answered => Found::Unknown,
                Edn::List(list) => Found::List(words(list)?),
                value => Found::Value(value.scalar()?),
            };
            Access::Read { key, found }
        }
        _ => return None,
    })
}
