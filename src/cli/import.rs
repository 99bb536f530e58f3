//! `interleave import`: reads and checks logs with vector clocks.

use clap::Args;
use serde_json::{Value, json};

use super::{Out, Verdict, input, remark};
use crate::diagram::trace::{Log, Trace};
use crate::formats::expression::{Execution, Expression, FORMATS, Source};
use crate::formats::read::{self, Fault};
use crate::formats::{LogLimits, matcher};
use crate::protocols::blocks::phrases::counted;
use crate::scenario::encoding::decode_lossy;

/// The maximum size of all files together.
pub const MAX_BYTES: usize = 128 << 20;
/// The command line draws nothing, so it takes larger logs than the page.
pub const LIMITS: LogLimits = LogLimits { events: 500_000, hosts: 256, clock_entries: 32_000_000 };
/// The maximum number of characters of a line that a remark quotes.
const QUOTED_MAX: usize = 60;

const EXAMPLES: &str = "\
Examples:
  interleave run ping-first --shiviz > ping.log
  interleave import ping.log --trace";

/// Read a ShiViz or GoVector log, and print a summary or its errors
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub struct Options {
    /// A log: one file, a file for each process, or `-` for standard input
    #[arg(value_name = "LOG", required = true)]
    logs: Vec<String>,
    /// A regular expression that matches an event, with the named groups `host`, `clock` and
    /// `event` [default: detected from the log]
    #[arg(long, value_name = "E")]
    expression: Option<String>,
    /// A regular expression that matches the line between two executions
    #[arg(long, value_name = "D")]
    delimiter: Option<String>,
    /// Print every event
    #[arg(long)]
    trace: bool,
    /// Print the result as JSON
    #[arg(long)]
    json: bool,
}

/// The files of one log, read as if each followed the previous one.
#[derive(Default)]
struct Files<'a> {
    /// Each file with the number of lines before it.
    starts: Vec<(&'a str, u32)>,
    lines: u32,
    bytes: usize,
    /// The expression of the first file.
    expression: Option<String>,
    executions: Vec<Execution>,
    /// The number of lines that belong to no event.
    skipped: usize,
}

/// Reads a log and prints its contents or its errors, one line each.
pub fn run(options: Options, out: &mut Out) -> Result<Verdict, String> {
    let mut files = Files::default();
    for word in &options.logs {
        files.add(word, &options)?;
    }
    if let Some(fault) = files.executions.iter().find_map(|one| read::exceeded(one, &LIMITS)) {
        return Err(files.describe(&fault));
    }

    let (mut values, mut errors) = (Vec::new(), Vec::new());
    for execution in &files.executions {
        match read::read_within(&execution.label, execution, &LIMITS, &|line| files.place(line)) {
            Ok(log) if options.json => values.push(as_json(execution, log, options.trace)),
            Ok(log) => print(execution, log, options.trace, out),
            Err(faults) => {
                for fault in faults {
                    let (file, line) = files.locate(fault.line);
                    errors.push(json!({ "file": file, "line": line, "message": fault.message }));
                    if !options.json {
                        out.line(files.describe(&fault));
                    }
                }
            }
        }
    }

    let verdict = if errors.is_empty() { Verdict::Good } else { Verdict::Bad };
    if options.json {
        out.json(&json!({
            "expression": files.expression,
            "executions": values,
            "errors": errors,
            "skipped_lines": files.skipped,
        }));
    }
    Ok(verdict)
}

impl<'a> Files<'a> {
    /// Reads a file, and adds each of its executions to that of the earlier files.
    fn add(&mut self, word: &'a str, options: &Options) -> Result<(), String> {
        let named = |why: String| format!("{word}: {why}");
        let bytes = input::read(word, MAX_BYTES, "a log")?;
        self.bytes += bytes.len();
        if self.bytes > MAX_BYTES {
            return Err(named(format!(
                "the files have more than {} MiB together",
                MAX_BYTES >> 20
            )));
        }
        let source = Source::new(&decode_lossy(&bytes));
        drop(bytes);
        if source.text.trim().is_empty() {
            if options.logs.len() == 1 {
                return Err(named("the log is empty".to_string()));
            }
            // A process may end before its first event.
            remark(&named("the file is empty".to_string()));
            return Ok(());
        }

        let expression = expression(&source, options).map_err(named)?;
        let count = |all: &[Execution]| all.iter().map(|one| one.events.len()).sum::<usize>();
        let room = LIMITS.events - count(&self.executions);
        let mut found = matcher::find_at_most(&source, &expression, room + 1).map_err(named)?;
        if count(&found) > room {
            return Err(named(format!("too many events; a log has at most {}", LIMITS.events)));
        }
        if found.is_empty() {
            return Err(named(format!("the expression matches no event: {}", expression.event)));
        }
        let file = if options.logs.len() > 1 { format!("{word}: ") } else { String::new() };
        self.skipped += report_unread(&file, &source, &expression, &found)?;

        for event in found.iter_mut().flat_map(|execution| &mut execution.events) {
            (event.line, event.last_line) = (event.line + self.lines, event.last_line + self.lines);
        }
        self.starts.push((word, self.lines));
        self.lines += source.skipped + source.text.lines().count() as u32;
        self.expression.get_or_insert(expression.event);
        self.merge(found).map_err(named)
    }

    /// Joins executions by their places: each process names them by its own clock.
    fn merge(&mut self, found: Vec<Execution>) -> Result<(), String> {
        match (self.executions.len(), found.len()) {
            (0, _) => self.executions = found,
            (known, new) if known == new => {
                let pairs = self.executions.iter_mut().zip(found);
                pairs.for_each(|(known, new)| known.events.extend(new.events));
            }
            (known, new) => {
                let first = self.starts[0].0;
                return Err(format!(
                    "the number of executions is {new} here, but {known} in {first}"
                ));
            }
        }
        Ok(())
    }

    /// Returns the file of a line, and its number there.
    fn locate(&self, line: u32) -> (&str, u32) {
        let start = self.starts.iter().rfind(|(_, before)| *before < line);
        start.map_or(("", line), |(file, before)| (file, line - before))
    }

    fn place(&self, line: u32) -> String {
        match (self.starts.len(), self.locate(line)) {
            (1, (_, line)) => format!("line {line}"),
            (_, (file, line)) => format!("line {line} of {file}"),
        }
    }

    fn describe(&self, fault: &Fault) -> String {
        format!("{}: {}", self.place(fault.line), fault.message)
    }
}

/// Returns the expression of the options, completed by that of the log.
fn expression(source: &Source, options: &Options) -> Result<Expression, String> {
    let given = options.expression.clone();
    let given = given.map(|event| Expression { event, delimiter: String::new() });
    let Some(Expression { event, delimiter }) = given.or(source.expression.clone()) else {
        let known: Vec<&str> = FORMATS.iter().map(|format| format.title).collect();
        return Err(format!(
            "the log is not in a known format ({}); describe an event with `--expression`, as in \
             ShiViz: '{}'",
            known.join("; "),
            FORMATS[0].event
        ));
    };
    Ok(Expression { event, delimiter: options.delimiter.clone().unwrap_or(delimiter) })
}

/// Remarks on the lines that belong to no event, and returns their number.
fn report_unread(
    file: &str,
    source: &Source,
    expression: &Expression,
    found: &[Execution],
) -> Result<usize, String> {
    let is_delimiter = matcher::delimiter(expression)?;
    let mut unread = source.unread_lines(found).filter(|(_, text)| !is_delimiter(text));
    let Some((line, text)) = unread.next() else { return Ok(0) };
    let text: String = text.chars().take(QUOTED_MAX).collect();
    remark(&format!("{file}line {line} belongs to no event, and is left out: {text}"));
    let more = unread.count();
    if more > 0 {
        remark(&format!("{file}{} lines are left out in all", 1 + more));
    }
    Ok(1 + more)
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
        "{} of {} ({}); pairs: {ordered} ordered, {concurrent} concurrent",
        counted(log.count(), "event"),
        counted(names.len() as u64, "host"),
        names.join(", ")
    ));
}

fn as_json(execution: &Execution, mut log: Log, trace: bool) -> Value {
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
