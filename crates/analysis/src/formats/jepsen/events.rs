//! Combines the events of a history into calls.

use std::collections::BTreeMap;
use std::ops::Add;

use super::syntax::{Sort, Value};
use super::values::{Datum, Word, Words};
use interleave_scenario::diagnostic::quote;
use interleave_scenario::encoding::UNDECODED;

/// The process that injects faults and sends no requests.
pub(super) const NEMESIS: &str = "nemesis";
/// The process of events that name none.
const ANONYMOUS: &str = "client";

/// Events are out of order if a time falls by this share of the whole history's duration, or by
/// `GROSS_NANOSECONDS`. Jepsen's own files have smaller inversions, because its threads read the
/// clock before they record an event.
const GROSS_SHARE: f64 = 0.1;
const GROSS_NANOSECONDS: f64 = 1e10;

/// The type of an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    /// A call begins.
    Invoke,
    /// The call took effect.
    Ok,
    /// The call had no effect.
    Fail,
    /// The call may have taken effect, or may still do so.
    Info,
}

impl Kind {
    /// Returns the type with that name.
    pub fn find(name: &str) -> Option<Kind> {
        match name {
            "invoke" => Some(Kind::Invoke),
            "ok" => Some(Kind::Ok),
            "fail" => Some(Kind::Fail),
            "info" => Some(Kind::Info),
            _ => None,
        }
    }

    /// Like [`Kind::find`], with an error that lists the types.
    pub fn named(name: &str) -> Result<Kind, String> {
        let expected = "expected `invoke`, `ok`, `fail` or `info`";
        Kind::find(name)
            .ok_or_else(|| format!("{} is not a type of event; {expected}", quote(name)))
    }
}

/// An event as a file has it.
pub(super) struct Event<'a> {
    pub line: usize,
    pub process: Option<&'a str>,
    pub kind: Kind,
    pub function: Option<&'a str>,
    pub key: Option<&'a Value<'a>>,
    pub value: Option<&'a Value<'a>>,
    /// Whether it says why the call did not succeed.
    pub has_error: bool,
    /// Its time, or else its index.
    pub time: Option<f64>,
}

/// A call and its outcome.
#[derive(Debug)]
pub(super) struct Call {
    /// The place of its process in [`Calls::processes`].
    pub process: u32,
    pub function: Option<Word>,
    /// The field `key`.
    pub key: Datum,
    pub value: Datum,
    /// True if the request is a text as in a scenario, `put x 1`, and so is its answer.
    pub is_printed: bool,
    /// The number of its event, from 1.
    pub at: u32,
    pub line: u32,
    pub end: Option<End>,
}

/// The event that ends a call.
#[derive(Debug)]
pub(super) struct End {
    pub kind: Kind,
    /// The answer of a call that succeeded.
    pub value: Datum,
    pub has_error: bool,
    pub at: u32,
    pub line: u32,
}

impl Call {
    /// The end of the call if it took effect.
    pub fn ok(&self) -> Option<&End> {
        self.end.as_ref().filter(|end| end.kind == Kind::Ok)
    }
}

/// How much of a file a history uses.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    /// The events of clients. All of them are judged.
    pub read: usize,
    /// The events of the nemesis, and notes of other processes that are no clients.
    pub ignored: usize,
    /// The lines of a log that are no events, without the empty ones.
    pub ignored_lines: usize,
    /// The first line whose time is far before that of an earlier line. If there is one, the events
    /// are judged and numbered in the order of their times.
    pub out_of_order: Option<usize>,
}

impl Add for Counts {
    type Output = Counts;

    fn add(self, other: Counts) -> Counts {
        Counts {
            read: self.read + other.read,
            ignored: self.ignored + other.ignored,
            ignored_lines: self.ignored_lines + other.ignored_lines,
            out_of_order: self.out_of_order.or(other.out_of_order),
        }
    }
}

/// The calls of a history, in the order in which they began.
#[derive(Debug, Default)]
pub(super) struct Calls {
    pub all: Vec<Call>,
    pub words: Words,
    pub processes: Vec<String>,
    pub counts: Counts,
}

impl Calls {
    /// The name of a call's function; empty if it has none.
    pub fn function(&self, call: &Call) -> &str {
        call.function.map_or("", |function| self.words.letters(function))
    }
}

/// Matches the ends of calls with their beginnings.
#[derive(Default)]
pub(super) struct Events {
    calls: Calls,
    /// The place of each process, by its name in the file.
    places: BTreeMap<String, u32>,
    /// The latest call of each process.
    latest: Vec<Option<usize>>,
    /// The time and the line of each event, by its number. Ignored events have no time.
    times: Vec<(Option<f64>, u32)>,
    /// The first event of a client, which sets the form of all others.
    first: Option<First>,
}

struct First {
    line: usize,
    process: u32,
    has_process: bool,
    /// If it is not a call, the history consists of answers.
    is_call: bool,
}

impl Events {
    /// Returns true if no client has an event.
    pub fn is_empty(&self) -> bool {
        self.first.is_none()
    }

    /// Returns true if a process of this name has an event.
    pub fn has_process(&self, name: &str) -> bool {
        self.places.contains_key(name)
    }

    /// Returns true if a process has a call that has not ended.
    pub fn is_calling(&self, name: &str) -> bool {
        self.places.get(name).is_some_and(|&process| self.open_call(process).is_some())
    }

    /// Counts a line that is no event.
    pub fn ignore_line(&mut self) {
        self.calls.counts.ignored_lines += 1;
    }

    /// Counts an event that is not a client's.
    pub fn ignore_event(&mut self) {
        self.calls.counts.ignored += 1;
        self.times.push((None, 0));
    }

    /// Adds an event. The error names its line.
    pub fn add(&mut self, event: Event<'_>) -> Result<(), String> {
        let (line, process) = (event.line, self.process(event.process));
        let open = self.open_call(process);
        let is_named = event.process.is_some_and(|name| name.parse::<i64>().is_err());
        let has_calls = self.first.as_ref().is_none_or(|first| first.is_call);
        if event.kind == Kind::Info && is_named && open.is_none() && has_calls {
            self.ignore_event();
            return Ok(());
        }
        if [event.key, event.value].into_iter().flatten().any(has_replaced_bytes) {
            return Err(format!("line {line}: a value is not UTF-8 text; save the file as UTF-8"));
        }

        let (has_process, is_call) = (event.process.is_some(), event.kind == Kind::Invoke);
        let first = self.first.get_or_insert(First { line, process, has_process, is_call });
        let no_call = |line, process: u32| {
            let name = &self.calls.processes[process as usize];
            Err(format!("line {line}: {name} has an answer without a call"))
        };
        match (first.is_call, is_call, open) {
            _ if has_process != first.has_process => {
                let line = if has_process { first.line } else { line };
                return Err(format!("line {line}: an event lacks its `process`"));
            }
            (false, true, _) => return no_call(first.line, first.process),
            (true, false, None) => return no_call(line, process),
            (true, true, Some(open)) => return Err(self.overlap(&event, process, open)),
            _ => {}
        }

        self.calls.counts.read += 1;
        self.times.push((event.time.filter(|time| time.is_finite()), line as u32));
        let call = open.unwrap_or_else(|| self.begin(&event, process));
        if is_call { Ok(()) } else { self.end(&event, call) }
    }

    /// Returns the calls. The error names a line.
    pub fn finish(mut self) -> Result<Calls, String> {
        if let Some(line) = self.out_of_order() {
            self.calls.counts.out_of_order = Some(line);
            self.order_by_time(line)?;
        }
        Ok(self.calls)
    }

    fn open_call(&self, process: u32) -> Option<usize> {
        self.latest[process as usize].filter(|&call| self.calls.all[call].end.is_none())
    }

    fn process(&mut self, name: Option<&str>) -> u32 {
        let name = name.unwrap_or(ANONYMOUS);
        if let Some(&place) = self.places.get(name) {
            return place;
        }
        let place = self.latest.len() as u32;
        let prefix = if name.parse::<u64>().is_ok() { "p" } else { "" };
        // The checkers tell clients apart by their names, and `1` is not the process `p1`.
        let namesake = match name.strip_prefix('p') {
            Some(number) if number.parse::<u64>().is_ok() => number.to_string(),
            _ => format!("{prefix}{name}"),
        };
        let mark = if self.has_process(&namesake) { "'" } else { "" };
        self.calls.processes.push(format!("{prefix}{name}{mark}"));
        self.places.insert(name.to_string(), place);
        self.latest.push(None);
        place
    }

    fn overlap(&self, event: &Event<'_>, process: u32, open: usize) -> String {
        let (line, open) = (event.line, self.calls.all[open].line);
        match event.process {
            Some(_) => {
                let name = &self.calls.processes[process as usize];
                format!("line {line}: {name} calls before its call of line {open} has ended")
            }
            None => format!(
                "line {line}: an event lacks its `process`, and the call of line {open} has not ended"
            ),
        }
    }

    /// Starts a call, and returns its place.
    fn begin(&mut self, event: &Event<'_>, process: u32) -> usize {
        let previous = self.latest[process as usize].replace(self.calls.all.len());
        let at = match (event.kind, event.process, previous) {
            (Kind::Invoke, ..) => self.times.len() as u32,
            // Only the answer was recorded. The call began after the previous one of its process.
            (_, Some(_), Some(call)) => self.calls.all[call].end.as_ref().map_or(0, |end| end.at),
            _ => 0,
        };

        let words = &mut self.calls.words;
        let mut datum =
            |field: Option<&Value<'_>>| field.map_or(Datum::Missing, |it| words.datum(it));
        let (key, mut value) = (datum(event.key), datum(event.value));
        let mut function = event.function.map(|name| words.add(Sort::Keyword, name));
        let printed = event.value.and_then(Value::word).filter(|_| function.is_none());
        if let Some(text) = printed {
            let mut parts = text.split(' ');
            function = parts.next().map(|name| words.add(Sort::Keyword, name));
            value =
                Datum::List(parts.map(|part| Datum::Word(words.add(Sort::Text, part))).collect());
        }

        let (is_printed, line) = (printed.is_some(), event.line as u32);
        self.calls.all.push(Call {
            process,
            function,
            key,
            value,
            is_printed,
            at,
            line,
            end: None,
        });
        self.calls.all.len() - 1
    }

    fn end(&mut self, event: &Event<'_>, call: usize) -> Result<(), String> {
        let Calls { all, words, .. } = &mut self.calls;
        let (call, line) = (&mut all[call], event.line);
        let function = call.function.map(|function| words.letters(function));
        let other_function = function.zip(event.function).is_some_and(|(call, end)| call != end);
        let key = event.key.filter(|_| call.key != Datum::Missing);
        if other_function || key.is_some_and(|key| words.datum(key) != call.key) {
            let other = call.line;
            return Err(format!(
                "line {line}: the function or the key differs from the call of line {other}"
            ));
        }

        let value = match event.value.filter(|_| event.kind == Kind::Ok) {
            Some(Value::Word(_, text)) if call.is_printed => {
                Datum::Word(words.add(Sort::Text, text))
            }
            Some(value) => words.datum(value),
            None => Datum::Missing,
        };
        let (at, line) = (self.times.len() as u32, line as u32);
        call.end = Some(End { kind: event.kind, value, has_error: event.has_error, at, line });
        Ok(())
    }

    /// Returns the first line whose time is far before that of an earlier line.
    fn out_of_order(&self) -> Option<usize> {
        let timed = || self.times.iter().filter_map(|&(time, line)| Some((time?, line)));
        let times = || timed().map(|(time, _)| time);
        let duration = times().reduce(f64::max)? - times().reduce(f64::min)?;
        let gross = (duration * GROSS_SHARE).min(GROSS_NANOSECONDS);

        let mut latest = f64::NEG_INFINITY;
        let early = timed().find(|&(time, _)| {
            latest = latest.max(time);
            latest - time > gross
        });
        early.map(|(_, line)| line as usize)
    }

    /// Numbers the events in the order of their times. `early` is the line that made this necessary.
    fn order_by_time(&mut self, early: usize) -> Result<(), String> {
        let cause = format!("line {early}: the events are not in the order of their times");
        let mut timed = Vec::new();
        for (number, &(time, line)) in (1..).zip(&self.times).filter(|(_, (_, line))| *line > 0) {
            let time = time.ok_or_else(|| format!("{cause}, and line {line} has no time"))?;
            timed.push((time, number));
        }
        timed.sort_by(|one, other| one.0.total_cmp(&other.0));
        let mut numbers = vec![0; self.times.len() + 1];
        (1..).zip(timed).for_each(|(new, (_, old))| numbers[old] = new);

        let mut latest = vec![0; self.latest.len()];
        for call in &mut self.calls.all {
            let end = call.end.iter_mut().map(|end| (&mut end.at, end.line));
            for (at, line) in [(&mut call.at, call.line)].into_iter().chain(end) {
                *at = numbers[*at as usize];
                if *at > 0 && std::mem::replace(&mut latest[call.process as usize], *at) > *at {
                    return Err(format!(
                        "{cause}, and on line {line} the time of a process goes back"
                    ));
                }
            }
        }
        self.calls.all.sort_by_key(|call| call.at);
        Ok(())
    }
}

/// Returns true if a value had bytes that are not UTF-8. Different values could then look equal.
fn has_replaced_bytes(value: &Value<'_>) -> bool {
    match value {
        Value::Word(_, word) => !word.is_ascii() && word.contains(UNDECODED),
        Value::List(items) => items.iter().any(has_replaced_bytes),
        Value::Map(all) => all.iter().flat_map(|(key, it)| [key, it]).any(has_replaced_bytes),
        Value::Nil => false,
    }
}
