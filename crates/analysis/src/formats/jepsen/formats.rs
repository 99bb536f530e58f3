//! Tells the forms of a history apart, and reads the one with events as maps.

use super::events::{Event, Events, Kind, NEMESIS};
use super::syntax::{FENCE, Parser, Sort, TURN, Value};
use super::{columns, porcupine};
use interleave_check::turns::end_turn;

/// Reads the events of all histories of a text, each with its name if it has one.
pub(super) async fn read(text: &str) -> Result<Vec<(Option<String>, Events)>, String> {
    // The process of the first line of columns may be a map, too.
    let first = text.trim_start().lines().next().unwrap_or_default();
    let is_process = first.split('}').skip(1).any(|rest| rest.trim_start().starts_with(":invoke"));
    if begins_with_map(text) && !is_process {
        return maps(text).await;
    }
    if porcupine::is_page(text) {
        return Ok(vec![(None, porcupine::read(text).await?)]);
    }
    let events = columns::read(text).await?;
    if events.is_empty()
        && let Some(first) = first_event_map(text).await
    {
        let banner = 1 + text.lines().position(|line| !line.trim().is_empty()).unwrap_or(0);
        return Err(format!(
            "line {banner}: this is not an event; remove the text before line {first}"
        ));
    }
    Ok(vec![(None, events)])
}

/// Returns the line from which on a text consists of events as maps. A log may have maps that only
/// look like events, such as the calls that its generator was to make.
async fn first_event_map(text: &str) -> Option<usize> {
    let is_event = |line: &str| begins_with_map(line) && line.contains("type");
    let (before, first) = text.lines().enumerate().find(|(_, line)| is_event(line))?;
    let rest = &text[first.as_ptr().addr() - text.as_ptr().addr()..];
    let has_process = |line: &str| is_event(line) && line.contains("process");
    let is_history = rest.lines().filter(|line| has_process(line)).nth(1).is_some()
        || first.starts_with(['{', '[', '(', '#']) && maps(rest).await.is_ok();
    is_history.then_some(before + 1)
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
        let (line, rest) = (parser.line(), parser.rest());
        let value = parser.value()?;
        let source = &rest[..rest.len() - parser.rest().len()];
        match value.get("history") {
            None if runs_into_next(source) => {
                let why = "this event runs into the next one; a quote or a bracket may be missing";
                return Err(format!("line {line}: {why}"));
            }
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

/// Returns true if the text of one map has several lines that are events. A map that is meant to be
/// inside another one is indented.
fn runs_into_next(source: &str) -> bool {
    let Some((first, rest)) = source.split_once('\n') else { return false };
    let is_event = |line: &str| {
        let begins =
            line.starts_with('{') || line.starts_with([':', '"']) && line.contains("process");
        begins && line.contains("type")
    };
    first.contains("type") && rest.lines().any(|line| is_event(line.trim_start_matches(',')))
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
    // After a lost quote, the texts are outside the quotes, and the following events may be inside.
    let is_plain = |key: &Value<'_>| matches!(key, Value::Word(Sort::Plain, _));
    let is_syntax = |name: &str| name == ":" || name.ends_with(',') || name.contains(['{', '}']);
    let is_damaged =
        |key| is_plain(key) != is_plain(&fields[0].0) || key.word().is_none_or(is_syntax);
    if fields.iter().any(|(key, _)| is_damaged(key)) {
        return Err(format!(
            "line {line}: a field has no name; a quote or a bracket may be missing"
        ));
    }

    let present = |name: &str| map.get(name).filter(|value| **value != Value::Nil);
    let word = |name: &str| match present(name) {
        Some(Value::Word(_, word)) => Ok(Some(&**word)),
        Some(_) => Err(format!("line {line}: `{name}` is not a number or a name")),
        None => Ok(None),
    };
    let process = present("process").map(Value::name);
    let process = process.as_deref();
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
