//! The trace of a request as JSON and as text.

use serde_json::{Value, json};

use interleave_sim::load::Fate;
use interleave_sim::request::{RequestTrace, Row};

/// Returns the trace of a run, with that of a second one as `beside`. Times count from the run's start.
pub fn json(traces: &[(String, RequestTrace)]) -> Value {
    let mut runs = traces.iter().map(|(_, it)| trace(it));
    let mut first = runs.next().unwrap_or_default();
    runs.for_each(|second| first["beside"] = second);
    first
}

/// Returns the traces in words, each under the name of its run if it has one.
pub fn text(traces: &[(String, RequestTrace)]) -> String {
    let texts = traces.iter().map(|(name, trace)| {
        let heading = if name.is_empty() { String::new() } else { format!("{name}:\n") };
        heading + &trace.text().join("\n") + "\n"
    });
    texts.collect::<Vec<_>>().join("\n")
}

fn trace(trace: &RequestTrace) -> Value {
    let outcome = match trace.fate {
        Some(Fate::Answered) => "answered",
        Some(Fate::Refused) => "refused",
        Some(Fate::TimedOut) => "timed_out",
        None => "open",
    };
    let waits = trace.shares().into_iter().map(|share| {
        let node = Some(share.name).filter(|name| !name.is_empty());
        json!({ "node": node, "wait": share.wait.id(), "time_us": share.time })
    });
    json!({
        "request": trace.number,
        "arrived_us": trace.arrived_at,
        "latency_us": trace.latency(),
        "outcome": outcome,
        "complete": trace.is_complete,
        "waits": Value::from_iter(waits),
        "rows": Value::from_iter(trace.rows.iter().map(row)),
    })
}

fn row(row: &Row) -> Value {
    let phases = row
        .phases
        .iter()
        .map(|it| json!({ "wait": it.wait.id(), "from_us": it.from, "to_us": it.to }));
    let remarks = row.remarks.iter().map(|it| json!({ "at_us": it.at, "text": it.text }));
    json!({
        "node": row.name,
        "purpose": row.purpose,
        "parent": row.parent,
        "from_us": row.from,
        "to_us": row.to(),
        "awaited_until_us": row.awaited_until,
        "phases": Value::from_iter(phases),
        "remarks": Value::from_iter(remarks),
    })
}
