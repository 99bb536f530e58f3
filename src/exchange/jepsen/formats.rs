//! The two forms of a history: events as maps, and events as columns in the lines of a log.

use super::events::{Event, Events, Kind, NEMESIS};
use super::syntax::{Parser, Value};
use crate::check::turns::end_turn;

/// The number of bytes that are read in one turn.
const TURN: usize = 1 << 16;
/// The line before and after a block of code in Markdown begins with this.
const FENCE: &str = "```";

/// Reads the events of all histories of a text, each with its name if it has one.
pub(super) async fn read(text: &str) -> Result<Vec<(Option<String>, Events)>, String> {
    if begins_with_map(text) {
        return maps(text).await;
    }
    let events = columns(text).await?;
    let first_map = text.lines().position(|line| begins_with_map(line) && line.contains("type"));
    if let Some(first_map) = first_map.filter(|_| events.is_empty()) {
        let banner = text.lines().position(|line| !line.trim().is_empty()).unwrap_or(0);
        let (banner, first_map) = (banner + 1, first_map + 1);
        return Err(format!(
            "line {banner}: this is not an event; remove the text before line {first_map}"
        ));
    }
    Ok(vec![(None, events)])
}

fn begins_with_map(text: &str) -> bool {
    let mut parser = Parser::new(text, 1);
    skip_between_maps(&mut parser, &mut Vec::new());
    let rest = parser.rest();
    let tag = rest.strip_prefix('#').map(|tag| tag.trim_start_matches(is_tag_letter).trim_start());
    tag.unwrap_or(rest).starts_with('{')
}

fn is_tag_letter(letter: char) -> bool {
    letter.is_alphanumeric() || "./-_:".contains(letter)
}

/// Passes over space, code fences, and the brackets of a list of events. `open` has the line of each
/// bracket that is not closed.
fn skip_between_maps(parser: &mut Parser<'_>, open: &mut Vec<usize>) {
    loop {
        parser.skip_space();
        match parser.rest().bytes().next() {
            Some(b'[' | b'(') => open.push(parser.line()),
            Some(b']' | b')') => drop(open.pop()),
            _ if parser.rest().starts_with(FENCE) => {
                parser.skip_line();
                continue;
            }
            _ => return,
        }
        parser.advance(1);
    }
}

/// Reads maps that are events, or that contain a whole history.
async fn maps(text: &str) -> Result<Vec<(Option<String>, Events)>, String> {
    let (mut histories, mut events) = (Vec::new(), Events::default());
    let (mut parser, mut open) = (Parser::new(text, 1), Vec::new());
    let mut left_at_turn = text.len();
    loop {
        skip_between_maps(&mut parser, &mut open);
        if parser.rest().is_empty() {
            break;
        }
        let line = parser.line();
        let value = parser.value()?;
        match value.get("history") {
            _ if value.get("type").is_some() => add_map(&mut events, &value, line)?,
            Some(Value::List(history)) => {
                let mut events = Events::default();
                history.iter().try_for_each(|event| add_map(&mut events, event, line))?;
                histories.push((value.get("id").and_then(Value::word).map(String::from), events));
            }
            Some(_) => return Err(format!("line {line}: `history` is not a list")),
            None if value.get("meta").is_some() => events.ignore_line(),
            None => add_map(&mut events, &value, line)?,
        }
        if left_at_turn - parser.rest().len() >= TURN {
            left_at_turn = parser.rest().len();
            end_turn().await;
        }
    }

    if let Some(line) = open.pop() {
        return Err(format!("line {line}: this list is not closed; the file may be cut off"));
    }
    if !events.is_empty() || histories.is_empty() {
        histories.push((None, events));
    }
    Ok(histories)
}

/// Adds an event given as a map: `{:type :invoke, :process 0, :f :read, :value nil}`.
fn add_map(events: &mut Events, map: &Value<'_>, line: usize) -> Result<(), String> {
    let Value::Map(fields) = map else {
        return Err(format!("line {line}: this is not an event; expected a map with a `type`"));
    };
    let is_event = |value: &Value<'_>| value.get("type").and(value.get("process")).is_some();
    let types = fields.iter().filter(|(key, _)| key.word() == Some("type")).count();
    if types > 1 || fields.iter().any(|(key, _)| is_event(key)) {
        return Err(format!("line {line}: this event contains another one; a `}}` may be missing"));
    }

    let present = |name: &str| map.get(name).filter(|value| **value != Value::Nil);
    let word = |name: &str| match present(name) {
        Some(Value::Word(_, word)) => Ok(Some(&**word)),
        Some(_) => Err(format!("line {line}: `{name}` is not a number or a name")),
        None => Ok(None),
    };
    let process = word("process")?;
    if process == Some(NEMESIS) {
        events.ignore_event();
        return Ok(());
    }

    let kind = word("type")?.ok_or_else(|| format!("line {line}: an event lacks its `type`"))?;
    let number = |name: &str| map.get(name)?.word()?.parse().ok();
    events.add(Event {
        line,
        process,
        kind: Kind::named(kind).map_err(|why| format!("line {line}: {why}"))?,
        function: word("f")?,
        key: present("key"),
        value: map.get("value"),
        has_error: present("error").or(present("exception")).is_some(),
        time: number("time").or_else(|| number("index")),
    })
}

/// A line that has the columns of an event.
struct Columns<'a> {
    /// Whether other words precede them, as in a log.
    has_prefix: bool,
    process: &'a str,
    kind: Kind,
    function: &'a str,
    /// The position of the value, which an error may follow.
    rest: usize,
}

/// Reads lines with the columns process, type, function, value and error.
async fn columns(text: &str) -> Result<Events, String> {
    // A log may quote events again in its results, where they have no time or logger before them.
    let is_log = text.lines().find_map(split).is_some_and(|first| first.has_prefix);

    let (mut events, mut in_turn) = (Events::default(), 0);
    for (number, line) in (1..).zip(text.lines()) {
        match split(line) {
            Some(columns) if columns.has_prefix || !is_log => {
                add_columns(&mut events, &columns, line, number)?;
            }
            None if is_broken_event(line, is_log) => {
                let expected = "expected `0 :invoke :read nil`";
                return Err(format!("line {number}: this is not an event; {expected}"));
            }
            _ if line.trim().is_empty() || line.starts_with(FENCE) => {}
            _ => events.ignore_line(),
        }
        in_turn += line.len() + 1;
        if in_turn >= TURN {
            in_turn = 0;
            end_turn().await;
        }
    }
    Ok(events)
}

fn split(line: &str) -> Option<Columns<'_>> {
    let mut words = line.split_whitespace();
    let (mut process, mut has_prefix) = (words.next()?, false);
    let kind = loop {
        let word = words.next()?;
        match word.strip_prefix(':').and_then(Kind::find) {
            Some(kind) => break kind,
            None => (process, has_prefix) = (word, true),
        }
    };
    let function = words.next()?;

    // Printed results have the same keywords, as in `{:type :ok :f :read}`.
    let is_name = process.chars().all(|c| c.is_alphanumeric() || "-_.".contains(c));
    let is_event = process.parse::<u64>().is_ok()
        || function.starts_with(':') && (is_name || process.strip_prefix(':') == Some(NEMESIS));
    let rest = function.as_ptr().addr() + function.len() - line.as_ptr().addr();
    let [process, function] = [process, function].map(|word| word.trim_start_matches(':'));
    is_event.then_some(Columns { has_prefix, process, kind, function, rest })
}

/// Returns true if a line that is no event looks like the start of one. Ignoring it could hide a
/// violation.
fn is_broken_event(line: &str, is_log: bool) -> bool {
    if is_log {
        // Jepsen puts a tab between the process and the type. Before them is the name of the logger.
        let before = line.split_once("\t:").map_or("", |(before, _)| before.trim());
        let process = before.rsplit_once(char::is_whitespace).map_or("", |(_, process)| process);
        return process.parse::<u64>().is_ok();
    }
    let mut words = line.split_whitespace();
    let is_process = words.next().is_some_and(|word| word.parse::<u64>().is_ok());
    is_process && !words.next().is_some_and(|word| word.starts_with(['{', '[', '(']))
}

fn add_columns(
    events: &mut Events,
    columns: &Columns<'_>,
    text: &str,
    line: usize,
) -> Result<(), String> {
    let Columns { process, kind, function, rest, .. } = *columns;
    if process == NEMESIS {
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

    let (process, function, value) = (Some(process), Some(function), value.as_ref());
    events.add(Event { line, process, kind, function, key: None, value, has_error, time: None })
}
