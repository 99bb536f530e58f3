//! A recorded history, and its calls in the forms that the checkers take.

use std::borrow::Cow;
use std::rc::Rc;
use std::sync::Arc;

pub use super::events::Counts;
use super::events::{Calls, Kind};
use super::operations::{self, Function, Operation, REGISTER};
pub use super::register::Reading;
use super::register::{Change, Register, RegisterOp};
use super::service::Answers;
use super::values::{Speller, Word};
use super::workloads::Workload;
use super::{formats, transactions};
use interleave_check::turns::finish;
use interleave_check::{History, Outcome, isolation};
use interleave_scenario::diagnostic::quote;

/// A recorded history. Clones share the calls.
#[derive(Clone, Debug)]
pub struct Recording {
    /// Its name, if it has one.
    pub name: Option<String>,
    pub(super) calls: Arc<Calls>,
    reading: Reading,
}

/// Parses all histories of a text. The error names the line.
pub fn read(text: &str) -> Result<Vec<Recording>, String> {
    finish(read_in_turns(text))
}

/// The same, done in turns.
pub async fn read_in_turns(text: &str) -> Result<Vec<Recording>, String> {
    let text = with_line_feeds(text.trim_start_matches('\u{feff}'));
    let mut recordings = Vec::new();
    for (name, events) in formats::read(&text).await? {
        let calls = Arc::new(events.finish()?);
        recordings.push(Recording { name, calls, reading: Reading::default() });
    }
    match recordings.iter().all(|recording| recording.calls.all.is_empty()) {
        true => Err("the history contains no events".to_string()),
        false => Ok(recordings),
    }
}

/// Turns carriage returns that end a line by themselves into line feeds.
fn with_line_feeds(text: &str) -> Cow<'_, str> {
    let is_alone = |(at, _): (usize, &str)| !text[at + 1..].starts_with(['\n', '\r']);
    match text.match_indices('\r').any(is_alone) {
        true => text.replace("\r\n", "\n").replace('\r', "\n").into(),
        false => text.into(),
    }
}

impl Recording {
    /// Returns the same calls with initial values, or with another meaning of failures.
    pub fn with_reading(self, reading: Reading) -> Recording {
        Recording { reading, ..self }
    }

    /// What is assumed beyond the file.
    pub(super) fn reading(&self) -> &Reading {
        &self.reading
    }

    /// Returns an error if an initial value is for a key that the history does not have.
    pub(super) fn check_reading(&self) -> Result<(), String> {
        let is_known = |key: &&String| **key == *REGISTER || self.calls.words.has_spelling(key);
        match self.reading.initial_by_key.keys().find(|key| !is_known(key)) {
            Some(key) => Err(format!("{} has an initial value, but is not a key here", quote(key))),
            None => Ok(()),
        }
    }

    /// How many events were read, and how many ignored.
    pub fn counts(&self) -> Counts {
        self.calls.counts
    }

    /// The number of calls.
    pub fn call_count(&self) -> usize {
        self.calls.all.len()
    }

    /// Returns true if some call is known to have taken effect.
    pub fn has_success(&self) -> bool {
        self.calls.all.iter().any(|call| call.ok().is_some())
    }

    /// The process of a call, its event, and the event that ends it unless its outcome is unknown.
    pub(super) fn interval(&self, call: usize) -> (&str, u64, Option<u64>) {
        let call = &self.calls.all[call];
        let end = call.end.as_ref().filter(|end| end.kind != Kind::Info);
        (&self.calls.processes[call.process as usize], call.at.into(), end.map(|end| end.at.into()))
    }

    /// The event at which a call succeeded, if it did.
    pub(super) fn succeeded_at(&self, call: usize) -> Option<u64> {
        self.calls.all[call].ok().map(|end| end.at.into())
    }

    /// Returns true if its calls are transactions, false if they are operations of a service.
    pub fn of_transactions(&self) -> bool {
        transactions::are_transactions(&self.calls)
    }

    /// Its workload, if that has rules of its own. Transactions may have functions of any name.
    pub(super) fn workload(&self) -> Option<Workload> {
        Workload::of(&self.calls).filter(|it| *it == Workload::Kafka || !self.of_transactions())
    }

    /// The name of that workload.
    #[cfg(not(target_arch = "wasm32"))]
    #[doc(hidden)]
    pub fn workload_name(&self) -> Option<&'static str> {
        self.workload().map(Workload::name)
    }

    /// Returns its transactions. The error names the line.
    pub fn transactions(&self) -> Result<isolation::History, String> {
        transactions::history(&self.calls, &self.reading)
    }

    /// Returns its calls as operations of a service, in which every key starts as nil. The error
    /// names the line.
    pub fn calls<S: Answers>(&self) -> Result<History<S>, String> {
        let operations = self.operations()?;
        operations.history(0..self.call_count(), |operation, texts| {
            let Operation { function, key, arguments, .. } = *operation;
            let name = match (function, arguments) {
                (Function::Put, [None, _]) => "delete",
                (Function::Cas, [None, _] | [_, None]) => {
                    return Err("this service has no `cas` from or to nil".to_string());
                }
                _ => function.name(),
            };
            let key = (function != Function::Propose).then(|| texts.key(key));
            let values = arguments.into_iter().flatten().map(|word| texts.value(word));
            let rest: Vec<Rc<str>> = key.into_iter().chain(values).collect();
            let words: Vec<&str> = [name].into_iter().chain(rest.iter().map(|it| &**it)).collect();
            S::parse(&words).map_err(|error| error.message)
        })
    }

    /// Returns its calls as single operations. The error names the line.
    pub(super) fn operations(&self) -> Result<Operations, String> {
        let all = operations::read(&self.calls)?;
        let has_appends = all.iter().any(|operation| operation.function == Function::Append);
        Ok(Operations { recording: self.clone(), all, has_appends })
    }
}

/// The operations of a recording, by the places of their calls. Threads can share them.
pub(super) struct Operations {
    recording: Recording,
    pub all: Vec<Operation>,
    has_appends: bool,
}

/// The keys and values of operations as texts.
struct Texts<'a> {
    speller: Speller<'a>,
    register: Rc<str>,
    /// True if values are joined, which makes all of them texts.
    are_joined: bool,
}

impl Texts<'_> {
    fn key(&mut self, key: Option<Word>) -> Rc<str> {
        key.map_or_else(|| self.register.clone(), |key| self.speller.spell(key))
    }

    fn value(&mut self, word: Word) -> Rc<str> {
        if self.are_joined { self.speller.letters(word).into() } else { self.speller.spell(word) }
    }
}

impl Operations {
    /// The name of the key of a call.
    pub fn key(&self, call: usize) -> String {
        self.all[call].key.map_or(REGISTER.into(), |key| self.recording.calls.words.spell(key))
    }

    /// Returns some of the calls as operations on keys. The error names the line.
    pub fn registers(
        &self,
        calls: impl IntoIterator<Item = usize>,
    ) -> Result<History<Register>, String> {
        let history = self.history(calls, |operation, texts| {
            let key = texts.key(operation.key);
            let [first, second] = operation.arguments.map(|word| word.map(|it| texts.value(it)));
            let change = match operation.function {
                Function::Get => Change::Get,
                Function::Put | Function::Delete => Change::Put(first),
                Function::Append => Change::Append(first.unwrap_or_default()),
                Function::Cas => Change::Cas { old: first, new: second },
                Function::Propose => {
                    return Err("`propose` is not an operation of a key-value store".to_string());
                }
            };
            let initial = self.recording.reading.initial_of(&key).map(Rc::from);
            Ok(RegisterOp { key, initial, change })
        })?;
        Ok(history.of_keys(RegisterOp::key_call))
    }

    fn history<S: Answers>(
        &self,
        places: impl IntoIterator<Item = usize>,
        convert: impl Fn(&Operation, &mut Texts<'_>) -> Result<S::Op, String>,
    ) -> Result<History<S>, String> {
        let Recording { calls, reading, .. } = &self.recording;
        let speller = Speller::new(&calls.words);
        let mut texts = Texts { speller, register: REGISTER.into(), are_joined: self.has_appends };

        let mut history = History::new();
        for place in places {
            let (call, operation) = (&calls.all[place], &self.all[place]);
            let op = convert(operation, &mut texts);
            let op = op.map_err(|why| format!("line {}: {why}", call.line))?;
            let outcome = match &call.end {
                Some(end) if end.kind == Kind::Ok => {
                    // A printed answer has the form of `Service::print_out`.
                    let is_nil = |word| call.is_printed && calls.words.letters(word) == "absent";
                    let answer = operation.answer.filter(|word| !is_nil(*word));
                    let out = S::answer(&op, answer.map(|word| texts.value(word)).as_ref());
                    let out =
                        out.ok_or_else(|| format!("line {}: an answer is missing", end.line))?;
                    Outcome::Done { out, at: end.at.into() }
                }
                Some(end) if end.kind == Kind::Fail => {
                    let tells = reading.failed_cas_mismatches && operations::failed_plainly(call);
                    let out = S::failure(&op).filter(|_| tells);
                    out.map_or(Outcome::Refused, |out| Outcome::Done { out, at: end.at.into() })
                }
                _ => Outcome::Unknown,
            };
            let place = history.call(&calls.processes[call.process as usize], op, call.at.into());
            history.close(place, outcome);
        }
        Ok(history)
    }
}
