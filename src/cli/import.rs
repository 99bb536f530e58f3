//! `interleave import`: reads and checks a log with vector clocks.

use serde_json::json;

use super::{Options, Out, Verdict, input, remark};
use crate::diagram::trace::{Log, Trace};
use crate::exchange::expression::{Execution, Expression, FORMATS, Source};
use crate::exchange::{MAX_LOG, matcher, read};

/// Reads a log and prints its contents or its errors, one line each.
pub fn run(options: Options, out: &mut Out) -> Result<Verdict, String> {
    let word = options.only("a log")?;
    let text = input::read(word, MAX_LOG, "a log")?;
    let text = String::from_utf8(text).map_err(|error| {
        let at = error.utf8_error().valid_up_to();
        format!("{word}: this is not UTF-8 text, from byte {at} on")
    })?;
    if text.trim().is_empty() {
        return Err(format!("{word}: the log is empty"));
    }
    let source = Source::new(&text);
    let given = options.expression.as_ref().map(|event| Expression {
        event: event.clone(),
        delimiter: options.delimiter.clone().unwrap_or_default(),
    });
    let expression = given.or(source.expression.clone()).ok_or_else(|| {
        let known: Vec<&str> = FORMATS.iter().map(|format| format.title).collect();
        format!(
            "{word}: the log is not in a known format ({}); describe an event with \
             `--expression`, as in ShiViz: '{}'",
            known.join("; "),
            FORMATS[0].event
        )
    })?;
    let executions = matcher::find(&source, &expression).map_err(|why| format!("{word}: {why}"))?;
    let unread = source.unread(&executions, !expression.delimiter.is_empty());
    if let Some((line, text)) = unread {
        let text: String = text.chars().take(60).collect();
        remark(&format!("line {line} belongs to no event, and is left out: {text}"));
    }
    if executions.is_empty() {
        return Err(format!("{word}: the expression matches no event: {}", expression.event));
    }
    let mut verdict = Verdict::Good;
    let mut values = Vec::new();
    for execution in &executions {
        match read::read(&execution.label, execution) {
            Ok(log) if options.json => values.push(as_json(execution, log, options.trace)),
            Ok(log) => print(execution, log, options.trace, out),
            Err(faults) => {
                verdict = Verdict::Bad;
                for fault in faults {
                    out.line(fault.to_string());
                }
            }
        }
    }
    if options.json && matches!(verdict, Verdict::Good) {
        out.json(&json!({ "expression": expression.event, "executions": values }));
    }
    Ok(verdict)
}

fn print(execution: &Execution, mut log: Log, trace: bool, out: &mut Out) {
    if !execution.label.is_empty() {
        out.line(format!("=== {} ===", execution.label));
    }
    let hosts = log.hosts();
    if trace {
        let width = hosts.iter().map(|host| host.name.chars().count()).max().unwrap_or(0);
        for number in 1..=log.count() {
            let host = log.entry(number).and_then(|entry| entry.host).unwrap_or(0) as usize;
            let [what, _] = log.describe(number);
            out.line(format!("{number:>5}  {:<width$}  {what}", hosts[host].name));
        }
    }
    let (ordered, concurrent) = read::pairs(&mut log);
    let names: Vec<&str> = hosts.iter().map(|host| &*host.name).collect();
    out.line(format!(
        "{} events of {} hosts ({}); pairs: {ordered} ordered, {concurrent} concurrent",
        log.count(),
        names.len(),
        names.join(", ")
    ));
}

fn as_json(execution: &Execution, mut log: Log, trace: bool) -> serde_json::Value {
    let hosts = log.hosts();
    let names: Vec<&str> = hosts.iter().map(|host| &*host.name).collect();
    let (ordered, concurrent) = read::pairs(&mut log);
    let count = if trace { log.count() } else { 0 };
    let events = (1..=count).filter_map(|number| {
        let entry = log.entry(number)?;
        let [what, more] = log.describe(number);
        let host = names[entry.host? as usize];
        let vector = names.iter().zip(&entry.clock).filter(|(_, count)| **count > 0);
        let vector = vector.map(|(name, count)| (name.to_string(), json!(count)));
        let vector: serde_json::Map<_, _> = vector.collect();
        let from: Vec<u64> = entry.messages.iter().map(|message| message.sent).collect();
        Some(json!({
            "event": number, "host": host, "vector": vector, "heard_from": from,
            "text": what, "more": more,
        }))
    });
    let events: Vec<_> = events.collect();
    json!({
        "label": execution.label,
        "hosts": names,
        "event_count": log.count(),
        "ordered_pairs": ordered,
        "concurrent_pairs": concurrent,
        "events": events,
    })
}
