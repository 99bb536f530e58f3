//! The HTML page on which Porcupine shows a history. Its script has the calls as JSON, each with the
//! description that the model gave it.

use super::events::{Event, Events, Kind};
use super::syntax::{Parser, Sort, Value};
use interleave_check::turns::end_turn;
use interleave_scenario::diagnostic::quote;

/// What precedes the JSON.
const MARK: &str = "const data = ";
/// The number of events that are added in one turn.
const TURN: usize = 1_024;

/// A call of the page.
struct Call<'a> {
    client: &'a str,
    /// The times of its call and of its answer.
    times: [i128; 2],
    function: &'a str,
    key: Option<Value<'a>>,
    /// The values of its two events.
    values: [Value<'a>; 2],
    end: Kind,
}

/// Returns true if a text is such a page.
pub(super) fn is_page(text: &str) -> bool {
    text.trim_start().starts_with('<') && text.contains(MARK) && text.contains("\"ClientId\"")
}

/// Reads the calls of a page as events. The error names the line.
pub(super) async fn read(text: &str) -> Result<Events, String> {
    let mut parser = Parser::new(text, 1);
    parser.advance(text.find(MARK).map_or(0, |at| at + MARK.len()));
    let (line, data) = (parser.line(), parser.value()?);
    let mut calls = Vec::new();
    // Early versions have the list of partitions by itself.
    for partition in items(data.get("Partitions").or(Some(&data))) {
        let first = calls.len();
        for entry in items(partition.get("History")) {
            calls.push(call(entry).map_err(|why| format!("line {line}: {why}"))?);
        }
        mark_timeouts(&mut calls[first..], items(partition.get("PartialLinearizations")));
    }

    // At equal times calls come first, because Porcupine's intervals are closed.
    let mut moments: Vec<(usize, usize)> =
        (0..calls.len()).flat_map(|it| [(it, 0), (it, 1)]).collect();
    moments.sort_by_key(|&(call, side)| (calls[call].times[side], side));
    let (mut events, mut processes) = (Events::default(), vec![String::new(); calls.len()]);
    for (count, (place, side)) in moments.into_iter().enumerate() {
        let Call { client, function, key, values, end, .. } = &calls[place];
        // The calls of one client may overlap there.
        if side == 0 {
            let is_free = !events.is_calling(client);
            processes[place] =
                if is_free { client.to_string() } else { format!("p{client}.{place}") };
        }
        events.add(Event {
            line,
            process: Some(&processes[place]),
            kind: if side == 0 { Kind::Invoke } else { *end },
            function: Some(function),
            key: key.as_ref(),
            value: Some(&values[side]),
            has_error: false,
            time: None,
        })?;
        if count % TURN == TURN - 1 {
            end_turn().await;
        }
    }
    Ok(events)
}

/// Porcupine's model of etcd describes a read that has timed out as `read() -> null`, like one that
/// finds nothing. But only the first can stand in a linearization where the register has a value.
fn mark_timeouts(calls: &mut [Call<'_>], linearizations: &[Value<'_>]) {
    for steps in linearizations {
        let mut has_value = false;
        for step in items(Some(steps)) {
            let place = step.get("Index").and_then(Value::word).and_then(|it| it.parse().ok());
            let Some(call) = place.and_then(|place: usize| calls.get_mut(place)) else { continue };
            match (call.function, &call.values[1]) {
                ("write", _) if call.end == Kind::Ok => has_value = true,
                ("read", Value::Nil) if has_value => call.end = Kind::Info,
                _ => {}
            }
        }
    }
}

fn items<'a, 't>(list: Option<&'a Value<'t>>) -> &'a [Value<'t>] {
    match list {
        Some(Value::List(items)) => items,
        _ => &[],
    }
}

fn call<'a>(entry: &'a Value<'_>) -> Result<Call<'a>, String> {
    let word = |name: &str| {
        entry.get(name).and_then(Value::word).ok_or_else(|| format!("a call lacks its `{name}`"))
    };
    let time = |name: &str| word(name)?.parse().map_err(|_| format!("`{name}` is not a number"));
    let (times, description) = ([time("Start")?, time("End")?], word("Description")?);
    if times[0] > times[1] {
        return Err(format!("{} ends before it starts", quote(description)));
    }
    described(word("ClientId")?, times, description).ok_or_else(|| {
        format!(
            "{} on Porcupine's HTML page is not supported; expected calls such as `put('k', 'a')`, \
             `get('k') -> 'a'`, `append('k', 'a')` or `cas(1, 2) -> ok`",
            quote(description)
        )
    })
}

/// Reads a description as Porcupine's own models of a register and of a key-value store write it.
fn described<'a>(client: &'a str, times: [i128; 2], text: &'a str) -> Option<Call<'a>> {
    let (function, rest) = text.split_once('(')?;
    let (arguments, answer) =
        rest.split_once(") -> ").or(rest.strip_suffix(')').zip(Some("ok")))?;
    let mut arguments: Vec<&str> = match arguments.strip_prefix('\'') {
        Some(quoted) => quoted.strip_suffix('\'')?.split("', '").collect(),
        None => arguments.split(", ").filter(|word| !word.is_empty()).collect(),
    };
    let arity = match function {
        "get" | "read" | "delete" => 0,
        "put" | "write" | "append" => 1,
        "cas" => 2,
        _ => return None,
    };
    let word = |text: &'a str| Value::Word(Sort::Text, text.into());
    let key = (arguments.len() == arity + 1).then(|| word(arguments.remove(0)));
    let asked = match *arguments {
        _ if arguments.len() != arity => return None,
        [] => Value::Nil,
        [value] => word(value),
        _ => Value::List(arguments.into_iter().map(word).collect()),
    };
    let is_read = matches!(function, "get" | "read");
    let (end, answered) = match answer {
        "unknown" => (Kind::Info, Value::Nil),
        "null" | "nil" if is_read => (Kind::Ok, Value::Nil),
        _ if is_read && text.contains(") -> ") => {
            let quoted = answer.strip_prefix('\'').and_then(|rest| rest.strip_suffix('\''));
            (Kind::Ok, word(quoted.unwrap_or(answer)))
        }
        "ok" if !is_read => (Kind::Ok, asked.clone()),
        "fail" => (Kind::Fail, Value::Nil),
        _ => return None,
    };
    Some(Call { client, times, function, key, values: [asked, answered], end })
}
