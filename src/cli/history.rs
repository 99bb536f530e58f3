//! `interleave history`: checks recorded histories against a consistency model.

use serde_json::{Value, json};

use super::{Options, Out, Verdict, input, with_nearest};
use crate::check::isolation::{Anomaly, Report};
use crate::check::turns::finish;
use crate::check::{Judgement, Limits};
use crate::exchange::jepsen::judge::{Judge, SERVICES, judge, strongest};
use crate::exchange::jepsen::recording::{self, Recording};
use crate::scenario::diagnostic::{one_of, quote, words_of};
use crate::service::Consistency;

/// Recordings may be longer than simulated histories: this takes some seconds at worst.
const LIMITS: Limits = Limits { states: 20_000_000 };
/// The maximum size of a file.
const MAX_BYTES: usize = 256 << 20;

/// Checks every history of a file.
pub fn run(options: Options, out: &mut Out) -> Result<Verdict, String> {
    let file = options.only("a recorded history, or `-` for standard input")?;
    let service = read_service(options.service.as_deref())?;
    let promise = read_promise(options.promise.as_deref())?;
    let bytes = input::read(file, MAX_BYTES, "a recording")?;
    let text = String::from_utf8(bytes).map_err(|_| format!("{file}: this is not UTF-8 text"))?;
    let wrong = |error: String| format!("{file}: {error}");
    let recordings = recording::read(&text).map_err(wrong)?;
    let alone = recordings.len() == 1;
    let (mut bad, mut undecided) = (0, 0);
    let mut reports = Vec::new();
    for recording in &recordings {
        let work = judge(recording, promise, service, LIMITS).map_err(wrong)?;
        let (judgement, report) = finish(work);
        bad += usize::from(judgement.kept == Some(false));
        undecided += usize::from(judgement.kept.is_none());
        if options.json {
            reports.push(to_json(recording, &judgement, report.as_ref()));
            continue;
        }
        let name = recording.name.as_deref().unwrap_or(file);
        if !alone {
            let why =
                judgement.explanation.first().filter(|_| judgement.kept != Some(true)).cloned();
            out.line(format!("{name}: {}", why.unwrap_or_else(|| judgement.title())));
            continue;
        }
        judgement.explanation.iter().for_each(|line| out.line(line));
        if let Some(report) = report {
            out.line(strongest(&report));
        }
    }
    if options.json {
        out.json(&Value::Array(reports));
    } else if !alone {
        let open = if undecided > 0 { format!(", {undecided} undecided") } else { String::new() };
        out.line(format!("{} histories, {bad} not as promised{open}", recordings.len()));
    }
    Ok(match (bad, undecided) {
        (0, 0) => Verdict::Good,
        (0, _) => Verdict::Undecided,
        _ => Verdict::Bad,
    })
}

fn read_promise(word: Option<&str>) -> Result<Option<Consistency>, String> {
    let Some(word) = word else { return Ok(None) };
    if let Some(info) = Consistency::ALL.iter().find(|info| info.id == word) {
        return Ok(Some(info.what));
    }
    let ids = words_of(Consistency::ALL, |info| info.id);
    let message = format!("{} is not a consistency model", quote(word));
    Err(with_nearest(message, word, &ids, &one_of(&ids)))
}

fn read_service(word: Option<&str>) -> Result<Option<&'static Judge>, String> {
    let Some(word) = word else { return Ok(None) };
    let found = SERVICES.iter().find(|judge| judge.info.id == word);
    let ids = words_of(SERVICES, |judge| judge.info.id);
    let message = || format!("there is no service {}", quote(word));
    found.map(Some).ok_or_else(|| with_nearest(message(), word, &ids, &one_of(&ids)))
}

fn to_json(recording: &Recording, judgement: &Judgement, report: Option<&Report>) -> Value {
    let mut value = json!({
        "name": recording.name,
        "promise": judgement.promise.info().id,
        "kept": judgement.kept,
        "told": judgement.explanation,
    });
    if let Some(report) = report {
        value["levels"] = words_of(&report.levels(), |level| level.info().id).into();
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
