//! `interleave history`: checks recorded histories against a consistency model.

use std::rc::Rc;
use std::sync::Arc;
use std::task::Poll;
use std::time::Duration;

use clap::{Args, ValueEnum};
use serde_json::{Value, json};

use super::values::with_nearest;
use super::watch::Watch;
use super::{Out, Verdict, input};
use crate::check::isolation::{Anomaly, Report};
use crate::check::turns::{Work, turn};
use crate::check::{Judgement, Limits};
use crate::formats::jepsen::judge::{
    Explaining, Judge, KeyCheck, Others, Promised, Question, Runner, SERVICES, decide_first,
    may_lack_initial, summary,
};
use crate::formats::jepsen::packed::unpack;
use crate::formats::jepsen::recording::{self, Counts, Reading, Recording};
use crate::parallel;
use crate::scenario::diagnostic::{one_of, quote, words_of};
use crate::scenario::encoding::{UNDECODED, decode_with};
use crate::scenario::units;
use crate::spec::Consistency;

/// Recordings may be longer than simulated histories: this takes some seconds for each key at worst.
pub const LIMITS: Limits = Limits { states: 20_000_000 };
/// The maximum size of a file.
pub const MAX_BYTES: usize = 256 << 20;
/// The memory for a file and its calls, and the memory for these together with the check.
pub const READING_MEMORY: usize = 1 << 30;
pub const CHECKING_MEMORY: usize = 3 << 29;

const EXAMPLES: &str = "\
Examples:
  interleave history history.edn
  interleave history history.edn --promise sequential --initial 0 --timeout 60s";

/// Check a Jepsen, Maelstrom, Elle or Porcupine history for consistency
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub struct Options {
    /// A recorded history: a file, or `-` for standard input
    file: String,
    /// The consistency model to check, such as `sequential`, `causal` or `snapshot_isolation`
    /// [default: `linearizable` for registers, `serializable` for transactions, `eventual` for
    /// other workloads]
    #[arg(long, value_name = "LEVEL")]
    promise: Option<String>,
    /// The initial value of all keys, or of one key. Can be repeated [default: nil]
    #[arg(long, value_name = "[KEY=]VALUE")]
    initial: Vec<String>,
    /// What a failed compare-and-set means. With `no-effect`, the key may have had any value. With
    /// `mismatch`, the key did not have the expected value, as in Porcupine
    #[arg(
        long,
        value_name = "no-effect|mismatch",
        default_value = "no-effect",
        hide_possible_values = true
    )]
    failed_cas: FailedCas,
    /// The kind of service, `key_value` or `consensus` [default: detected from the operations]
    #[arg(long, value_name = "SERVICE")]
    service: Option<String>,
    /// Stop after this time, such as `60s`. Without a verdict by then, the result is undecided. A
    /// plain number means seconds
    #[arg(long, value_name = "T", value_parser = read_timeout)]
    timeout: Option<Duration>,
    /// Print a JSON list with an object for each history
    #[arg(long)]
    json: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
enum FailedCas {
    NoEffect,
    Mismatch,
}

/// Checks every history of a file.
pub fn run(options: Options, out: &mut Out) -> Result<Verdict, String> {
    let file = options.file.as_str();
    let watch = Arc::new(Watch::new(options.timeout));
    let question = Question {
        promise: read_promise(options.promise.as_deref())?,
        service: read_service(options.service.as_deref())?.map(|judge| judge.info),
        limits: LIMITS,
        runner: Some(on_all_processors(watch.clone())),
    };
    let reading = reading(&options);
    let named = |error: String| format!("{file}: {error}");
    let recordings = read(file, &watch)?;

    watch.limit_memory(CHECKING_MEMORY);
    let (count, is_alone) = (recordings.len(), recordings.len() == 1);
    let (mut verdicts, mut reports, mut total) = (Vec::new(), Vec::new(), Counts::default());
    for recording in recordings {
        let recording = recording.with_reading(reading.clone());
        let name = recording.name.as_deref().unwrap_or(file);
        let (verdict, explaining) = decide(&recording, &question, &watch).map_err(named)?;
        verdicts.push(verdict.judgement.kept);
        total = total + recording.counts();
        if options.json {
            let (promised, rest) = explain(verdict, explaining, &watch);
            reports.push(to_json(&recording, promised, check_others(rest, &watch)));
        } else if is_alone {
            print(&recording, verdict, explaining, &watch, out);
        } else {
            out.line(format!("{name}: {}", headline(&verdict.judgement)));
            out.flush();
        }
    }

    let with = |kept| verdicts.iter().filter(|verdict| **verdict == kept).count();
    let (bad, undecided) = (with(Some(false)), with(None));
    if options.json {
        out.json(&Value::Array(reports));
    } else if !is_alone {
        let open = if undecided > 0 { format!(", {undecided} undecided") } else { String::new() };
        out.line(summary(total));
        out.line(format!("{count} histories, {bad} not as promised{open}"));
    }
    Ok(match (bad, undecided) {
        (0, 0) => Verdict::Good,
        (0, _) => Verdict::Undecided,
        _ => Verdict::Bad,
    })
}

fn read(file: &str, watch: &Watch) -> Result<Vec<Recording>, String> {
    let bytes = input::read(file, MAX_BYTES, "a recording")?;
    let bytes = unpack(bytes, MAX_BYTES).map_err(|error| format!("{file}: {error}"))?;
    watch.limit_memory(READING_MEMORY);
    watch.describe(|| "Reading the history".to_string());
    let read = watch.finish(recording::read_in_turns(&decode_with(&bytes, UNDECODED)));
    let read = read.unwrap_or_else(|limit| Err(format!("cannot read all of it: {limit}")));
    read.map_err(|error| format!("{file}: {error}"))
}

/// Returns the verdict on the promise, and the work for its explanation unless a limit was reached.
fn decide(
    recording: &Recording,
    question: &Question,
    watch: &Watch,
) -> Result<(Promised, Option<Explaining>), String> {
    let promise = question.promise_for(recording)?;
    watch.take_limit();
    watch.describe(|| format!("Checking {}", promise.info().title));
    let (mut verdict, mut explaining) = match watch.finish(decide_first(recording, question)?) {
        Ok((verdict, explaining)) => (verdict, Some(explaining)),
        Err(_) => {
            let explanation = vec!["Undecided: the check was stopped.".to_string()];
            let judgement = Judgement { kept: None, explanation, ..Judgement::of_nothing(promise) };
            (Promised { judgement, calls: Vec::new(), report: None }, None)
        }
    };
    if let (None, Some(limit)) = (verdict.judgement.kept, watch.take_limit()) {
        verdict.judgement.explanation.push(format!("The check ended early: {limit}."));
        let ended = verdict.clone();
        explaining = explaining.map(|work| Box::pin(async { (ended, work.await.1) }) as Explaining);
    }
    Ok((verdict, explaining))
}

/// Returns a verdict with its explanation, and the work for the other models. A limit that ends the
/// explanation leaves the verdict as it is.
fn explain(
    mut verdict: Promised,
    explaining: Option<Explaining>,
    watch: &Watch,
) -> (Promised, Option<Work<Others>>) {
    let Some(mut explaining) = explaining else { return (verdict, None) };
    watch.describe(|| "Explaining the verdict".to_string());
    // Most verdicts come with their explanation, which no limit must withhold.
    let explained = match turn(explaining.as_mut()) {
        Poll::Ready(explained) => Ok(explained),
        Poll::Pending => watch.finish(explaining),
    };
    match explained {
        Ok((promised, rest)) => (promised, Some(rest)),
        Err(limit) => {
            verdict.judgement.explanation.push(format!("The explanation was not found: {limit}."));
            (verdict, None)
        }
    }
}

fn check_others(work: Option<Work<Others>>, watch: &Watch) -> Others {
    let Some(work) = work else { return Others::default() };
    watch.describe(|| "Checking the other models".to_string());
    watch.finish(work).unwrap_or_else(|limit| Others {
        remarks: vec![format!("Other models were not checked: {limit}.")],
        report: None,
    })
}

fn on_all_processors(watch: Arc<Watch>) -> Rc<Runner> {
    Rc::new(move |count: usize, check: &KeyCheck<'_>| {
        let work = |&key: &usize| watch.finish(check(key)).ok().flatten();
        // A short history takes less time than the start of a thread.
        if count == 1 {
            return vec![work(&0)];
        }
        let keys: Vec<usize> = (0..count).collect();
        let mut verdicts = Vec::with_capacity(count);
        parallel::for_each(&keys, work, |verdict| {
            verdicts.push(verdict);
            watch.describe(|| format!("Checked {} of {count} keys", verdicts.len()));
        });
        verdicts
    })
}

/// Prints the verdict, its explanation and the other models, each as soon as it is known.
fn print(
    recording: &Recording,
    verdict: Promised,
    explaining: Option<Explaining>,
    watch: &Watch,
    out: &mut Out,
) {
    let printed = verdict.judgement.explanation.len();
    verdict.judgement.explanation.iter().for_each(|line| out.line(line));
    out.flush();

    let (promised, rest) = explain(verdict, explaining, watch);
    promised.judgement.explanation[printed..].iter().for_each(|line| out.line(line));
    if may_lack_initial(recording, &promised) {
        out.line("Keys start as nil. If they had a value before the test, give it with --initial.");
    }
    out.line(summary(recording.counts()));
    out.flush();

    check_others(rest, watch).remarks.iter().for_each(|line| out.line(line));
}

/// The verdict in one line.
fn headline(judgement: &Judgement) -> String {
    let why = judgement.explanation.first().filter(|_| judgement.kept != Some(true));
    why.cloned().unwrap_or_else(|| judgement.title())
}

fn reading(options: &Options) -> Reading {
    let failed_cas_mismatches = options.failed_cas == FailedCas::Mismatch;
    let mut reading = Reading { failed_cas_mismatches, ..Reading::default() };
    options.initial.iter().for_each(|word| reading.add_initial(word));
    reading
}

/// Reads a time such as `90s`. A number alone means seconds.
fn read_timeout(word: &str) -> Result<Duration, String> {
    let time = if word.parse::<f64>().is_ok() { format!("{word}s") } else { word.to_string() };
    match units::read_time(&time)? {
        0 => Err("this option needs a time above zero".to_string()),
        microseconds => Ok(Duration::from_micros(microseconds)),
    }
}

fn read_promise(word: Option<&str>) -> Result<Option<Consistency>, String> {
    let Some(word) = word else { return Ok(None) };
    // Elle and Maelstrom write `:snapshot-isolation`, and have a second name for the strongest level.
    let id = word.trim_start_matches(':').to_lowercase().replace(['-', ' '], "_");
    let id = if id == "strong_serializable" { "strict_serializable" } else { &id };
    if let Some(info) = Consistency::ALL.iter().find(|info| info.id == id) {
        return Ok(Some(info.what));
    }
    let ids = words_of(Consistency::ALL, |info| info.id);
    let message = format!("{} is not a consistency model", quote(word));
    Err(with_nearest(message, word, &ids, &one_of(&ids)))
}

fn read_service(word: Option<&str>) -> Result<Option<&'static Judge>, String> {
    let Some(word) = word else { return Ok(None) };
    let found = SERVICES.iter().find(|judge| judge.info.id == word.replace('-', "_"));
    let ids = words_of(SERVICES, |judge| judge.info.id);
    let message = || format!("there is no service {}", quote(word));
    found.map(Some).ok_or_else(|| with_nearest(message(), word, &ids, &one_of(&ids)))
}

fn to_json(recording: &Recording, promised: Promised, others: Others) -> Value {
    let Promised { judgement, report, .. } = promised;
    let mut told = judgement.explanation;
    if others.report.is_none() {
        told.extend(others.remarks);
    }
    let counts = recording.counts();
    let mut value = json!({
        "name": recording.name,
        "promise": judgement.promise.info().id,
        "kept": judgement.kept,
        "told": told,
        "events_read": counts.read,
        "events_ignored": counts.ignored,
        "lines_skipped": counts.ignored_lines,
        "sorted_by_time": counts.out_of_order.is_some(),
    });

    if let Some(name) = recording.workload_name() {
        value["workload"] = name.into();
    }
    if judgement.promise.info().transactions {
        let report = others.report.or(report).unwrap_or_else(Report::undecided);
        value["levels"] = words_of(&report.levels(), |level| level.info().id).into();
        value["undecided"] = words_of(&report.undecided, |level| level.info().id).into();
        value["anomalies"] = report.anomalies.iter().map(anomaly_to_json).collect();
    }
    value
}

fn anomaly_to_json(anomaly: &Anomaly) -> Value {
    let edges = anomaly.edges.iter().map(|edge| {
        json!({
            "from": edge.from + 1,
            "to": edge.to + 1,
            "dependency": edge.dependency.label(),
            "key": edge.key,
        })
    });
    let transactions = anomaly.transactions.iter().map(|transaction| transaction + 1);
    json!({
        "id": anomaly.kind.id(),
        "title": anomaly.kind.title(),
        "transactions": transactions.collect::<Vec<_>>(),
        "edges": edges.collect::<Vec<_>>(),
        "told": anomaly.explanation,
    })
}
