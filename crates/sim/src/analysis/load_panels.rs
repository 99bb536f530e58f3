//! The pictures of every run with load. A protocol or a scenario puts them on the stage by their titles.

use crate::description::info::StagePart;
use crate::machine::gauge::Usage;
use crate::machine::meter::{Meter, Metric, Sample, rounded};
use crate::machine::truth::Truth;
use interleave_model::types::{MILLISECOND, NodeId, NodeNames, SECOND, Span, Time};
use interleave_model::view::{Axis, Count, Form, Panel, Series, Tone, Unit};

/// The title of the plot of arrivals, throughput and errors.
pub const THROUGHPUT: &str = "requests a second";
/// The title of the plot of the median and the 99th percentile.
pub const LATENCY: &str = "latency";
/// The title of two large numbers about the whole run: the 99th percentile, and the errors.
pub const OUTCOME: &str = "what users get";

/// The title of the table of how busy each server is.
pub const BUSY: &str = "busy servers";

/// The pictures as parts of a stage.
#[doc(hidden)]
pub const STAGE_PARTS: [StagePart; 4] = [
    StagePart::Picture(THROUGHPUT),
    StagePart::Picture(LATENCY),
    StagePart::Counts(OUTCOME),
    StagePart::Picture(BUSY),
];

/// How far the plots look back.
const SHOWN: Time = 60 * SECOND;
/// The least width of a plot.
const LEAST_SHOWN: Time = 2 * SECOND;

/// Returns the three panels.
pub fn panels(meter: &Meter, now: Time) -> [Panel; 3] {
    let samples = meter.history(now, SHOWN);
    let plot = |title, y, series| {
        let (from, to) = (now.saturating_sub(SHOWN), now.max(LEAST_SHOWN));
        let x = Axis::from("time", Unit::Time, from as i64, to as i64);
        Panel::Plot { title, x, y, series, levels: Vec::new() }
    };
    let latency = vec![
        curve("99% within", Tone::Suspect, &samples, |it| Some(it.latency?.1)),
        curve("half within", Tone::Leading, &samples, |it| Some(it.latency?.0)),
    ];
    [
        plot(THROUGHPUT, Axis::from(THROUGHPUT, Unit::Number, 0, 1), throughput(meter, &samples)),
        plot(LATENCY, Axis::from("latency", Unit::Time, 0, MILLISECOND as i64), latency),
        outcome(meter),
    ]
}

/// Returns the table of the servers' queues, and of their busy shares in the last second.
pub(crate) fn servers(truth: Truth<'_>, names: NodeNames) -> Panel {
    let row = |server: NodeId| {
        let Usage { queue, busy_permille, .. } = truth.recent_usage(server)?;
        Some((names.name(server), format!("{} % busy, {queue} waiting", busy_permille / 10)))
    };
    Panel::Table { title: BUSY, rows: names.servers().filter_map(row).collect(), durable: false }
}

/// The curves of counts. One that would only repeat another is left out.
fn throughput(meter: &Meter, samples: &[Sample]) -> Vec<Series> {
    let total = |metric| meter.total(metric).unwrap_or(0);
    let mut series = vec![curve("wanted", Tone::Neutral, samples, |it| Some(it.arrived))];
    if total(Metric::Attempts) > total(Metric::Arrived) {
        series.push(curve("with retries", Tone::Suspect, samples, |it| Some(it.attempts)));
    }
    if total(Metric::Served) > total(Metric::Answered) + total(Metric::Open) {
        series.push(curve("served", Tone::Leading, samples, |it| Some(it.served)));
    }
    series.push(curve("answered", Tone::Settled, samples, |it| Some(it.answered)));
    if total(Metric::Errors) > 0 {
        series.push(curve("failed", Tone::Violated, samples, |it| Some(it.errors)));
    }
    series
}

fn curve(label: &str, tone: Tone, samples: &[Sample], of: fn(&Sample) -> Option<u64>) -> Series {
    let points = samples.iter().filter_map(|it| Some((it.at as i64, of(it)? as i64))).collect();
    Series { label: label.to_string(), form: Form::Curve, generation: None, tone, points }
}

fn outcome(meter: &Meter) -> Panel {
    let total = |metric| meter.total(metric).unwrap_or(0);
    let (errors, answered) = (total(Metric::Errors), total(Metric::Answered));
    let mean = Span(rounded(total(Metric::Mean)));
    let slowest = Count {
        number: total(Metric::Percentile(99)).div_ceil(MILLISECOND),
        label: "ms for 99% of answers".to_string(),
        // The stage may have room for only this number, and requests that failed have no latency.
        detail: match errors {
            0 => format!("{mean} on average"),
            _ => format!("but {errors} failed"),
        },
        total: 0,
        tone: if errors == 0 { Tone::Leading } else { Tone::Violated },
    };
    let failed = Count {
        number: errors,
        label: if errors == 1 { "request failed" } else { "requests failed" }.to_string(),
        detail: format!("{answered} answered"),
        total: 0,
        tone: if errors == 0 { Tone::Settled } else { Tone::Violated },
    };
    let counts = if answered == 0 { vec![failed] } else { vec![slowest, failed] };
    Panel::Counts { title: OUTCOME, counts }
}
