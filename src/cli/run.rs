//! `interleave run`: runs a scenario and prints its events.

use clap::Args;
use serde_json::{Value, json};

use super::export::{self, Format};
use super::{Out, Verdict, input, properties, remark, values};
use crate::check::Limits;
use crate::formats::json_lines;
use crate::formats::metrics::Measured;
use crate::formats::walk::Window;
use crate::scenario::run::check_limits;
use crate::scenario::{FullScenario, collapse, idle, trace, units};
use crate::sim::pair::Pair;
use crate::sim::session::{Session, Watch};
use crate::sim::tally::{ROWS, Tally};
use crate::sim::verdict::Finding;
use crate::types::{Span, Time};
use crate::view;

const EXAMPLES: &str = "\
The summary has the captions, any load metrics, the number of steps, the virtual time and a digest.
The digest is a hash that identifies the run.

Examples:
  interleave run ping-first --trace
  interleave run ping-first --mermaid --from 100ms --until 300ms
  interleave run balancing-first --csv";

/// Run a scenario and print a summary, or export its events
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub struct Options {
    #[arg(help = values::SCENARIO)]
    scenario: String,
    /// Print every event
    #[arg(long)]
    trace: bool,
    /// Run until this time, such as `1.5s`, instead of the scenario's end
    #[arg(long, value_name = "T", value_parser = units::read_time)]
    until: Option<Time>,
    /// Print the result as JSON
    #[arg(long)]
    json: bool,
    /// Export a log for ShiViz
    #[arg(long)]
    shiviz: bool,
    /// Export the events as JSON lines
    #[arg(long)]
    jsonl: bool,
    /// Export a Mermaid sequence diagram
    #[arg(long)]
    mermaid: bool,
    /// Export the load metrics as CSV, with a row for each second
    #[arg(long)]
    csv: bool,
    /// Export only the events from this time on. Needs `--shiviz`, `--jsonl` or `--mermaid`
    #[arg(long, value_name = "T", value_parser = units::read_time)]
    from: Option<Time>,
}

impl Options {
    /// The format to export, if any.
    fn format(&self) -> Result<Option<Format>, String> {
        let formats = [
            (self.shiviz, Format::Shiviz),
            (self.jsonl, Format::JsonLines),
            (self.mermaid, Format::Mermaid),
            (self.csv, Format::Csv),
        ];
        let mut chosen = formats.into_iter().filter_map(|(on, format)| on.then_some(format));
        let why = match (chosen.next(), chosen.next()) {
            (Some(_), Some(_)) => "a run is written in one format at a time",
            (Some(_), None) if self.json || self.trace => {
                "a run is written in one format; leave out `--json` and `--trace`"
            }
            (None | Some(Format::Csv), _) if self.from.is_some() => {
                "`--from` is for `--shiviz`, `--jsonl` and `--mermaid`"
            }
            (format, _) => return Ok(format),
        };
        Err(why.to_string())
    }
}

/// Runs a scenario and prints what happens. For two protocols side by side, the events of both are
/// in order of time, and a comparison of their costs follows at the end.
pub fn run(options: Options, out: &mut Out) -> Result<Verdict, String> {
    let format = options.format()?;
    let input = input::load(&options.scenario)?;
    let scenario = &input.scenario;
    let until = options.until.unwrap_or(scenario.until);
    if let Some(format) = format {
        let window = Window { from: options.from.unwrap_or(0), until };
        input.warn();
        return export::run(scenario, window, format, out);
    }

    let warn = |warning: &String| remark(&format!("warning: {warning}"));
    let settings = scenario.warnings();
    settings.iter().for_each(warn);
    // The message delays of calls are computed from the trace.
    let traced = options.trace || scenario.beside.is_some();
    let watch = if traced { Watch::ALL } else { Watch::PROPERTIES };
    let mut runs = scenario.start_lanes(watch)?;
    runs.iter_mut().for_each(|run| run.watch_actions());
    let lanes = scenario.lane_titles();
    let mut printer =
        CaptionPrinter { scenario, lanes, said: 0, json: options.json, events: Vec::new() };
    let mut stopped = None;
    while let Some((at, lane)) = next(&mut runs).filter(|(at, _)| *at <= until) {
        let run = &mut *runs[lane];
        stopped = check_limits(run).err();
        if stopped.is_some() {
            break;
        }
        printer.print_before(at, out);
        run.step();
        if options.trace {
            printer.event(lane, run, out);
        }
    }
    if stopped.is_none() {
        for run in &mut runs {
            run.run_to(until, 1);
        }
        printer.print_before(until + 1, out);
    }
    let found =
        [idle::action_warnings(scenario, &runs), collapse::warnings(scenario, &runs)].concat();
    found.iter().for_each(warn);
    input.warn();
    let verdict = if stopped.is_none() { Verdict::Good } else { Verdict::Bad };
    let answers = interleave_exercise::answers::all(scenario, &*runs[0]);
    if options.json {
        let events = std::mem::take(&mut printer.events);
        let mut end = end_as_json(runs, &printer.lanes, events, stopped);
        end["warnings"] = [settings, found].concat().into();
        if !answers.is_empty() {
            end["answers"] = answers
                .iter()
                .map(|it| json!({ "question": it.question, "answer": it.text }))
                .collect();
        }
        out.json(&end);
        return Ok(verdict);
    }
    print_end(runs, &printer.lanes, stopped, out);
    for answer in answers {
        out.text(&format!("{} {}\n", answer.question, answer.text));
    }
    Ok(verdict)
}

/// Returns the run with the next event, and the time of that event; of two at the same time, the
/// first run.
fn next(runs: &mut [Box<dyn Session>]) -> Option<(Time, usize)> {
    let times = runs.iter_mut().enumerate().filter_map(|(lane, run)| Some((run.next_at()?, lane)));
    times.min()
}

/// Combines two runs into one.
fn joined(mut runs: Vec<Box<dyn Session>>) -> (u64, Box<dyn Session>) {
    let steps = runs.iter().map(|run| run.step_count()).sum();
    let last = runs.pop().expect("a scenario has a run");
    match runs.pop() {
        Some(first) => (steps, Box::new(Pair::new(first, last))),
        None => (steps, last),
    }
}

fn broken(run: &dyn Session) -> Vec<(&'static str, Finding)> {
    let broken = run.full_verdicts().into_iter().filter(|full| full.broken());
    broken.filter_map(|full| Some((full.property.id, full.verdict.finding?))).collect()
}

fn end_as_json(
    mut runs: Vec<Box<dyn Session>>,
    lanes: &[String],
    events: Vec<Value>,
    stopped: Option<&str>,
) -> Value {
    let violated = |run: &dyn Session| {
        let found = broken(run).into_iter().map(|(property, finding)| {
            json!({
                "property": property,
                "step": finding.step,
                "at_us": finding.at,
                "because": finding.because,
            })
        });
        found.collect::<Vec<Value>>()
    };
    let (first, load) = (violated(&*runs[0]), load_as_json(&*runs[0]));
    let states = properties::as_json(&runs[0].full_verdicts());
    let mut beside = Vec::new();
    if runs.len() > 1 {
        for (run, lane) in runs.iter_mut().zip(lanes) {
            let tally = Tally::of(&mut **run);
            beside.push(json!({
                "lane": lane,
                "protocol": run.info().id,
                "steps": run.step_count(),
                "digest": format!("{:016x}", run.digest()),
                "violated": violated(&**run),
                "properties": properties::as_json(&run.full_verdicts()),
                "messages": tally.messages,
                "client_messages": tally.client_messages,
                "lost": tally.lost,
                "calls": tally.calls,
                "answered": tally.answered,
                "message_delays_median": tally.delays.map(|spread| spread.median),
                "message_delays_most": tally.delays.map(|spread| spread.most),
                "latency_us_median": tally.latency.map(|spread| spread.median),
                "latency_us_most": tally.latency.map(|spread| spread.most),
                "unavailable_us": tally.unavailable_us(),
                "load": load_as_json(&**run),
            }));
        }
    }
    let (steps, run) = joined(runs);
    let mut end = json!({
        "steps": steps,
        "time_us": run.now(),
        "digest": format!("{:016x}", run.digest()),
        "finished": stopped.is_none(),
        "stopped": stopped,
        "violated": first,
        "properties": states,
        "load": load,
        "events": events,
    });
    if !beside.is_empty() {
        end["lanes"] = Value::Array(beside);
    }
    end
}

fn load_as_json(run: &dyn Session) -> Option<Value> {
    let mut load: Value = serde_json::from_str(&Measured::of(run)?.json()).ok()?;
    load["history"] = history_of_users(run).into();
    Some(load)
}

/// The verdict on the calls of a run with load, if its users are clients.
fn history_of_users(run: &dyn Session) -> Option<String> {
    let is_judged = Measured::of(run).is_some() && run.names().clients > 0;
    is_judged.then(|| run.judge(run.promise(), &Limits::default()).title())
}

/// The nodes of a design with the counts that their usage does not show, unless those are 0.
fn counts_of_parts(run: &dyn Session) -> Vec<(String, String)> {
    const COUNTS: [&str; 5] = ["stale_reads", "hits", "misses", "dead_letters", "unnoticed"];
    let nodes = run.board().stacks.into_iter().flat_map(|stack| stack.nodes);
    let counted = nodes.filter_map(|node| {
        let counts = run.node(node).view.fields.into_iter().filter_map(|it| match it.value {
            view::Value::Int(count @ 1..) if COUNTS.contains(&it.name) => {
                Some(format!("{} {count}", it.name))
            }
            _ => None,
        });
        let counts = Vec::from_iter(counts).join(", ");
        (!counts.is_empty()).then(|| (run.cast().name(node).to_string(), counts))
    });
    counted.collect()
}

fn print_end(
    mut runs: Vec<Box<dyn Session>>,
    lanes: &[String],
    stopped: Option<&str>,
    out: &mut Out,
) {
    let pair = runs.len() > 1;
    for (run, lane) in runs.iter().zip(lanes) {
        let lane = if pair { format!("{lane}: ") } else { String::new() };
        for (id, finding) in broken(&**run) {
            let (step, at, because) =
                (finding.step, Span(finding.at), trace::with_names(&**run, &finding.because));
            out.line(format!("{lane}violated: {id} at step {step}, {at}: {because}"));
        }
        for (subject, figures) in Measured::of(&**run).map(Measured::summary).unwrap_or_default() {
            out.line(format!("{lane}{subject:<9} {figures}"));
        }
        for (name, counts) in counts_of_parts(&**run) {
            out.line(format!("{lane}{name:<9} {counts}"));
        }
        if let Some(verdict) = history_of_users(&**run) {
            out.line(format!("{lane}{:<9} {verdict}", "history"));
        }
    }
    if pair {
        let counted = runs.iter_mut().map(|run| Tally::of(&mut **run).shown());
        let counted: Vec<_> = counted.collect();
        out.line(format!("{:<18} {:>26} {:>26}", "", lanes[0], lanes[1]));
        for (place, (name, _)) in ROWS.iter().enumerate() {
            out.line(format!("{name:<18} {:>26} {:>26}", counted[0][place], counted[1][place]));
        }
    }
    if let Some(why) = stopped {
        out.line(format!("the run was ended early: {why}"));
    }
    let (steps, run) = joined(runs);
    let (now, digest) = (Span(run.now()), run.digest());
    out.line(format!("steps {steps}, time {now}, digest {digest:016x}"));
}

/// The captions of a scenario during a run.
struct CaptionPrinter<'a> {
    scenario: &'a FullScenario,
    lanes: Vec<String>,
    said: usize,
    json: bool,
    events: Vec<Value>,
}

impl CaptionPrinter<'_> {
    /// Prints the captions before time `at`.
    fn print_before(&mut self, at: Time, out: &mut Out) {
        while let Some(say) = self.scenario.says.get(self.said).filter(|say| say.at < at) {
            if !self.json {
                out.line(format!("{}: {}", Span(say.at), say.text));
            }
            self.said += 1;
        }
    }

    fn event(&mut self, lane: usize, session: &mut dyn Session, out: &mut Out) {
        let (names, info) = (session.names(), session.info());
        let Some(event) = session.event(session.step_count()) else { return };
        if !self.json {
            let line = trace::with_names(session, &trace::line(&event, names, info));
            return match self.lanes.len() {
                1 => out.line(line),
                _ => out.line(format!("{:<14} {line}", self.lanes[lane])),
            };
        }
        let title = (self.lanes.len() > 1).then(|| self.lanes[lane].as_str());
        let object = json_lines::event(session, title, &event);
        self.events.push(serde_json::from_str(&object).unwrap_or_default());
    }
}
