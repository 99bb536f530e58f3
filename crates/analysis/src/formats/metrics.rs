//! Writes the metrics of a run with load: a summary in words, and a row for each second as CSV or JSON.
//!
//! `docs/reference/load-reference.md` has every column and field. They are only ever added.

use super::csv;
use super::json_lines::Object;
use interleave_model::types::{MILLISECOND, NodeId, SECOND, Time};
use interleave_sim::Usage;
use interleave_sim::action::Action;
use interleave_sim::load::decimal;
use interleave_sim::meter::{Meter, Metric, SLICE, Sample};
use interleave_sim::session::Session;
use interleave_sim::truth::Truth;

/// A run in which requests have arrived, at its current position.
#[derive(Clone, Copy)]
pub struct Measured<'a> {
    run: &'a dyn Session,
    truth: Truth<'a>,
    meter: &'a Meter,
}

impl<'a> Measured<'a> {
    /// Returns `None` if no request has arrived.
    pub fn of(run: &'a dyn Session) -> Option<Measured<'a>> {
        let truth = run.truth().filter(|truth| truth.total(Metric::Arrived) > 0)?;
        Some(Measured { run, truth, meter: truth.meter()? })
    }

    /// A metric of the whole run.
    pub fn total(self, metric: Metric) -> Option<u64> {
        self.meter.total(metric)
    }

    /// A count as a rate since the load began, in thousandths a second.
    pub fn rate(self, metric: Metric) -> u64 {
        self.rate_of(self.truth.total(metric))
    }

    /// The same for any count.
    pub fn rate_of(self, count: u64) -> u64 {
        count * SECOND * 1_000 / (self.truth.now() - self.began_at()).max(1)
    }

    /// The usage of each server that has needed time, since the load began.
    pub fn servers(self) -> Vec<(NodeId, Usage)> {
        let period = [(self.began_at() / SLICE * SLICE, self.truth.now())];
        let usage = |server| Some((server, self.truth.usages(server, &period)?.pop()?));
        self.run.names().servers().filter_map(usage).collect()
    }

    /// How long the link with the longest queue needs to send what waits, if anything does.
    pub fn backlog(self) -> Option<Time> {
        Some(self.truth.longest_backlog()?.1)
    }

    /// The summary, as pairs of a subject and its figures.
    pub fn summary(self) -> Vec<(String, String)> {
        let count = |metric| self.truth.total(metric);
        let rate = |metric| decimal((self.rate(metric) + 50) / 100, 10);
        let [arrived, answered] = [Metric::Arrived, Metric::Answered]
            .map(|metric| format!("{} ({} a second)", count(metric), rate(metric)));
        let (refused, timed_out) = (count(Metric::Refused), count(Metric::TimedOut));
        let mut lines = vec![
            ("arrived", arrived),
            ("answered", answered),
            (
                "errors",
                format!("{} ({refused} refused, {timed_out} timed out)", refused + timed_out),
            ),
            ("open", count(Metric::Open).to_string()),
            (
                "work",
                format!("{} attempts, {} served", count(Metric::Attempts), count(Metric::Served)),
            ),
        ];
        let latencies = Metric::NAMED.iter().filter(|(_, metric)| metric.is_latency());
        let latencies: Vec<String> = latencies
            .filter_map(|(name, metric)| {
                Some(format!("{name} {}", show_time(self.total(*metric)?)))
            })
            .collect();
        lines.extend((!latencies.is_empty()).then(|| ("latency", latencies.join(", "))));

        let cast = self.run.cast();
        let servers = self.servers().into_iter().map(|(server, usage)| {
            let (busy, queue) = (decimal(usage.busy_permille.into(), 10), usage.queue);
            let latency = usage.latency.map(|it| format!(", latency {}", show_time(it)));
            let lost = (usage.lost > 0).then(|| format!(", {} lost at its full queue", usage.lost));
            let rest: String = latency.into_iter().chain(lost).collect();
            (cast.name(server).to_string(), format!("{busy} % busy, {queue} waiting{rest}"))
        });
        let link = self.truth.longest_backlog().map(|(ends, time)| {
            let ([from, to], time) = (ends.map(|node| cast.name(node)), show_time(time));
            ("link".to_string(), format!("{from} > {to} needs {time} to send what waits"))
        });
        let lines = lines.into_iter().map(|(name, figures)| (name.to_string(), figures));
        lines.chain(servers).chain(link).collect()
    }

    /// The totals, the servers and the seconds as a JSON object.
    pub fn json(self) -> String {
        let mut object = Object::default();
        for (name, metric) in Metric::NAMED {
            let unit = if metric.is_latency() { "_us" } else { "" };
            object.number(&format!("{name}{unit}"), self.total(metric));
        }
        object.raw("servers", self.usages_as_json(&self.servers()));
        object.number("backlog_us", self.backlog());
        let seconds = self.seconds().into_iter().map(|(sample, usages)| {
            let mut second = Object::default();
            second.raw("end_us", sample.at);
            COUNTS.iter().for_each(|(name, of)| second.raw(name, of(&sample)));
            LATENCIES
                .iter()
                .for_each(|(name, of)| second.number(&format!("{name}_us"), of(&sample)));
            second.raw("servers", self.usages_as_json(&usages));
            second.end()
        });
        object.list("seconds", seconds);
        object.end()
    }

    fn usages_as_json(self, usages: &[(NodeId, Usage)]) -> String {
        let mut servers = Object::default();
        for (server, usage) in usages {
            let mut object = Object::default();
            object.raw("queue", usage.queue);
            object.raw("busy_percent", decimal(usage.busy_permille.into(), 10));
            object.number("latency_us", usage.latency);
            object.raw("lost", usage.lost);
            servers.raw(&self.run.names().name(*server), object.end());
        }
        servers.end()
    }

    /// Each second, with the usage of the servers that have needed time in the run.
    fn seconds(self) -> Vec<(Sample, Vec<(NodeId, Usage)>)> {
        let samples = self.meter.seconds(self.truth.now());
        let periods: Vec<_> = (0..).zip(&samples).map(|(nth, it)| (nth * SECOND, it.at)).collect();
        let mut seconds: Vec<_> = samples.into_iter().map(|sample| (sample, Vec::new())).collect();
        for server in self.run.names().servers() {
            let usages = self.truth.usages(server, &periods).unwrap_or_default();
            seconds.iter_mut().zip(usages).for_each(|(second, it)| second.1.push((server, it)));
        }
        seconds
    }

    fn began_at(self) -> Time {
        let mut script = self.run.setup().script.iter();
        let first = script.find(|it| matches!(it.action, Action::Load(load) if load.rate > 0));
        first.map_or(0, |it| it.moment.at)
    }
}

type Column<T> = (&'static str, fn(&Sample) -> T);

const COUNTS: [Column<u64>; 6] = [
    ("arrived", |it| it.arrived),
    ("attempts", |it| it.attempts),
    ("served", |it| it.served),
    ("answered", |it| it.answered),
    ("refused", |it| it.errors - it.timed_out),
    ("timed_out", |it| it.timed_out),
];

const LATENCIES: [Column<Option<Time>>; 4] = [
    ("mean", |it| Some(it.mean_and_max?.0)),
    ("p50", |it| Some(it.latency?.0)),
    ("p99", |it| Some(it.latency?.1)),
    ("max", |it| Some(it.mean_and_max?.1)),
];

/// Returns a table with a row for each second of each run, or `None` if no request has arrived.
pub fn table(runs: &[(&str, &dyn Session)]) -> Option<String> {
    let measured = runs.iter().filter_map(|(title, run)| Some((*title, Measured::of(*run)?)));
    let measured: Vec<(&str, Measured<'_>)> = measured.collect();
    let names = measured.first()?.1.run.names();
    let is_used =
        |server: &NodeId| measured.iter().any(|(_, it)| it.truth.usage(*server).is_some());
    let servers: Vec<NodeId> = names.servers().filter(is_used).collect();

    let mut head: Vec<String> = (runs.len() > 1).then(|| "run".to_string()).into_iter().collect();
    head.push("end_s".to_string());
    head.extend(COUNTS.map(|(name, _)| name.to_string()));
    head.extend(LATENCIES.map(|(name, _)| format!("{name}_ms")));
    for server in &servers {
        let columns = ["queue", "busy_percent", "latency_ms", "lost"];
        head.extend(columns.map(|column| format!("{}_{column}", names.name(*server))));
    }

    let mut rows = vec![head];
    for (title, run) in measured {
        for (sample, usages) in run.seconds() {
            let mut row: Vec<String> =
                (runs.len() > 1).then(|| csv::text(title)).into_iter().collect();
            row.push(decimal(sample.at, SECOND));
            row.extend(COUNTS.map(|(_, of)| of(&sample).to_string()));
            row.extend(LATENCIES.map(|(_, of)| milliseconds(of(&sample))));
            for server in &servers {
                let usage = usages.iter().find(|(other, _)| other == server).map(|it| it.1);
                let Usage { queue, busy_permille, latency, lost, .. } = usage.unwrap_or_default();
                row.extend([
                    queue.to_string(),
                    decimal(busy_permille.into(), 10),
                    milliseconds(latency),
                    lost.to_string(),
                ]);
            }
            rows.push(row);
        }
    }
    Some(csv::table(&rows))
}

/// A cell with a time in milliseconds. It is empty if there is none.
pub fn milliseconds(time: Option<Time>) -> String {
    time.map_or(String::new(), |time| decimal(time, MILLISECOND))
}

/// Writes a latency with three significant digits.
pub fn show_time(time: Time) -> String {
    let unit = 10u64.pow(time.checked_ilog10().unwrap_or(0).saturating_sub(2));
    interleave_model::types::Span((time + unit / 2) / unit * unit).to_string()
}
