//! Events as columns in the lines of a log: process, type, function, value and error.

use rustc_hash::FxHashSet;

use super::events::{Event, Events, Kind, NEMESIS};
use super::operations::is_function;
use super::syntax::{FENCE, Parser, TURN};
use interleave_check::turns::end_turn;

/// A line that has the columns of an event.
struct Columns<'a> {
    /// Whether other words precede them, as in a log.
    has_prefix: bool,
    process: Option<&'a str>,
    kind: Kind,
    function: &'a str,
    /// The position of the value, which an error may follow.
    rest: usize,
}

/// What an event has in common with a quotation of it: all but the value, and of that the last word
/// if it is an answer. Results leave out keys, and fill in the calls of reads.
type Gist<'a> = (Option<&'a str>, u8, &'a str, &'a str);

/// Reads all events, and counts the other lines.
pub(super) async fn read(text: &str) -> Result<Events, String> {
    let is_log = text.lines().find_map(split).is_some_and(|first| first.has_prefix);
    let (mut events, mut in_turn) = (Events::default(), 0);
    let (mut logged, mut follows_event) = (FxHashSet::default(), false);
    let mut follows_failure = false;
    for (number, line) in (1..).zip(text.lines()) {
        in_turn += line.len() + 1;
        if in_turn >= TURN {
            in_turn = 0;
            end_turn().await;
        }
        if line.trim().is_empty() {
            continue;
        }

        // A log may quote events again below a heading of its results, without a time or a logger.
        let is_quoted = |it: &Columns<'_>| {
            is_log && !it.has_prefix && !follows_event && logged.contains(&it.gist(line))
        };
        let columns = split(line);
        // The reason of a failure may go on for lines, with a list that has a number on each.
        let is_reason =
            follows_failure && line.starts_with(' ') && line.trim().parse::<u64>().is_ok();
        if columns.is_none() && !is_reason && is_broken_event(line, is_log, &events) {
            let expected = "expected `0 :invoke :read nil`";
            return Err(format!("line {number}: this is not an event; {expected}"));
        }
        let columns = columns.filter(|it| !is_quoted(it));
        follows_event = columns.is_some();
        match columns {
            Some(columns) => {
                follows_failure = matches!(columns.kind, Kind::Fail | Kind::Info);
                logged.extend(is_log.then(|| columns.gist(line)));
                add(&mut events, &columns, line, number)?;
            }
            None if line.starts_with(FENCE) => {}
            None => events.ignore_line(),
        }
    }
    Ok(events)
}

impl<'a> Columns<'a> {
    fn gist(&self, line: &'a str) -> Gist<'a> {
        let mut words = line[self.rest..].rsplit([' ', '\t', '[', ']']);
        let answer = words.find(|word| !word.is_empty()).filter(|_| self.kind == Kind::Ok);
        (self.process, self.kind as u8, self.function, answer.unwrap_or_default())
    }
}

/// Returns the columns of a line if its first type has a process before it and a function after it.
fn split(line: &str) -> Option<Columns<'_>> {
    let kind_of = |word: &str| Kind::find(word.strip_prefix(':')?);
    let mut words = line.split_whitespace();
    let mut word = words.find(|word| kind_of(word).is_some())?;
    let mut function = words.next()?;
    if kind_of(function).is_some() {
        (word, function) = (function, words.next()?);
    }
    let before = |word: &str| &line[..word.as_ptr().addr() - line.as_ptr().addr()];
    let (kind, rest) = (kind_of(word)?, before(function).len() + function.len());
    let (prefix, written) = split_process(before(word).trim_end());
    let has_tabs = before(word).ends_with('\t') && before(function).ends_with('\t');
    let (is_keyword, function) = (function.starts_with(':'), function.trim_start_matches(':'));
    let process = (!written.is_empty()).then(|| name(written));

    // Printed results have the same keywords, as in `{:type :ok :f :read}` and `[0 :ok :read 1]`.
    let count = |brackets: [char; 3]| written.matches(brackets).count();
    let is_result = || {
        written == ":type"
            || count(['[', '{', '(']) > count([']', '}', ')']) && !written.ends_with('"')
    };
    let is_plain = || written.chars().all(|c| c.is_alphanumeric() || "-_.".contains(c));
    let is_event = has_tabs
        || written.parse::<u64>().is_ok()
        || is_keyword && process.is_some_and(|name| name == NEMESIS || is_plain())
        || (is_keyword && kind == Kind::Invoke || is_function(function)) && !is_result();
    is_event.then_some(Columns { has_prefix: !prefix.is_empty(), process, kind, function, rest })
}

/// The name of a process, without its colon or its quotes.
fn name(written: &str) -> &str {
    written.trim_start_matches(':').trim_matches('"')
}

/// Splits the text before the type of an event into what a logger has added, and the process.
fn split_process(text: &str) -> (&str, &str) {
    let (mut open, mut is_quoted) = (0, false);
    let before_last = |letter: char| {
        match letter {
            '"' => is_quoted = !is_quoted,
            ']' | '}' | ')' if !is_quoted => open += 1,
            '[' | '{' | '(' if !is_quoted => open -= 1,
            _ => {}
        }
        letter.is_whitespace() && open <= 0 && !is_quoted
    };
    let (prefix, last) = text.rsplit_once(before_last).unwrap_or(("", text));
    // A name may have several words, as `client 1`. A logger writes a time, a level or punctuation.
    let is_plain =
        |word: &str| word.chars().all(char::is_alphabetic) && word.contains(char::is_lowercase);
    match prefix.trim() {
        prefix if prefix.split(' ').all(is_plain) => ("", text.trim()),
        prefix => {
            let logger = prefix.trim_end_matches(|c: char| c.is_alphabetic() || c == ' ');
            let mut words = prefix[logger.len()..].split(' ');
            let has_words = logger.ends_with(['-', ':', ']', '|']) && words.next() == Some("");
            match has_words && words.all(is_plain) {
                true => (logger, text.trim()[logger.len()..].trim()),
                false => (prefix, last),
            }
        }
    }
}

/// Returns true if a line that is no event looks like one, or like the start of one. Ignoring it could
/// hide a violation.
fn is_broken_event(line: &str, is_log: bool, events: &Events) -> bool {
    let is_process = |word: &str| word.parse::<u64>().is_ok() || events.has_process(name(word));
    // Jepsen puts a tab between the process and the type.
    if let Some((before, _)) = line.split_once("\t:")
        && let (prefix, process) = split_process(before.trim_end())
        && is_log != prefix.is_empty()
        && is_process(process)
    {
        return true;
    }
    let mut words = line.split_whitespace();
    let (first, second) = (words.next().unwrap_or_default(), words.next().unwrap_or_default());
    let is_function = |word: &str| is_function(word.trim_start_matches(':'));
    let lacks_colon = Kind::find(second).is_some() && words.next().is_some_and(is_function);
    let is_map = line.starts_with('{') && line.contains("process") && line.contains("type");
    let begins = match first.parse::<u64>() {
        Ok(_) => !second.starts_with(['{', '[', '(']),
        Err(_) => is_process(first) && (second.is_empty() || second.starts_with(':')),
    };
    !is_log && (begins || lacks_colon || is_map && !events.is_empty())
}

fn add(events: &mut Events, columns: &Columns<'_>, text: &str, line: usize) -> Result<(), String> {
    let Columns { process, kind, function, rest, .. } = *columns;
    if process == Some(NEMESIS) {
        events.ignore_event();
        return Ok(());
    }

    let mut parser = Parser::new(text, line);
    parser.advance(rest);
    parser.skip_space();
    // A call that did not succeed may have the reason instead of the value, in any form.
    let is_reason = parser.rest().starts_with(':');
    let value = match kind {
        _ if parser.rest().is_empty() => None,
        Kind::Invoke | Kind::Ok => Some(parser.value()?),
        Kind::Fail | Kind::Info => parser.value().ok(),
    };
    parser.skip_space();
    let has_error = is_reason || !parser.rest().is_empty();

    let (function, value) = (Some(function), value.as_ref());
    events.add(Event { line, process, kind, function, key: None, value, has_error, time: None })
}
