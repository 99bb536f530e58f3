//! What a sweep keeps of each run.

use serde::{Deserialize, Serialize};

use crate::formats::metrics::{Measured, show_time};
use interleave_check::turns::end_turn;
use interleave_model::view::Unit;
use interleave_scenario::parse;
use interleave_scenario::run::check_limits;
use interleave_sim::load::decimal;
use interleave_sim::meter::Metric;
use interleave_sim::session::{Session, Watch};

/// The number of events in a turn.
const TURN: u64 = 64;

/// A number by which runs are compared.
pub struct Figure {
    /// Its name in tables and options.
    pub name: &'static str,
    /// Its name in a plot.
    pub label: &'static str,
    /// The end of its column's name in a file.
    pub suffix: &'static str,
    /// Microseconds, or thousandths.
    pub unit: Unit,
    of: fn(Measured<'_>) -> Option<u64>,
}

/// All figures.
pub const FIGURES: [Figure; 9] = [
    Figure::share("answered", "answers a second", "_per_s", |it| Some(it.rate(Metric::Answered))),
    Figure::share("errors", "failed requests, %", "_percent", |it| {
        let errors = it.total(Metric::Errors)?;
        (errors * 100_000).checked_div(errors + it.total(Metric::Answered)?)
    }),
    Figure::time("mean", "mean latency", |it| it.total(Metric::Mean)),
    Figure::time("p50", "median latency", |it| it.total(Metric::Percentile(50))),
    Figure::time("p99", "latency, 99% within", |it| it.total(Metric::Percentile(99))),
    Figure::time("max", "longest latency", |it| it.total(Metric::Percentile(100))),
    Figure::share("busy", "busiest server, % busy", "_percent", |it| {
        it.servers().iter().map(|(_, usage)| u64::from(usage.busy_permille) * 100).max()
    }),
    Figure::share("lost", "messages lost at full queues, a second", "_per_s", |it| {
        Some(it.rate_of(it.servers().iter().map(|(_, usage)| usage.lost).sum()))
    }),
    Figure::time("backlog", "wait for bandwidth at the end", |it| it.backlog()),
];

type Of = fn(Measured<'_>) -> Option<u64>;

impl Figure {
    const fn time(name: &'static str, label: &'static str, of: Of) -> Figure {
        Figure { name, label, suffix: "_ms", unit: Unit::Time, of }
    }

    const fn share(
        name: &'static str,
        label: &'static str,
        suffix: &'static str,
        of: Of,
    ) -> Figure {
        Figure { name, label, suffix, unit: Unit::Thousandths, of }
    }

    /// Writes a value for people.
    pub fn show(&self, value: u64) -> String {
        let tenths = decimal((value + 50) / 100, 10);
        match self.suffix {
            "_ms" => show_time(value),
            "_percent" if (1..50).contains(&value) => "<0.1%".to_string(),
            "_percent" => tenths + "%",
            _ => tenths + "/s",
        }
    }
}

/// The result of a run.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Figures {
    /// One for each of [`FIGURES`]. A latency is missing if no request was answered.
    pub values: Vec<Option<u64>>,
    /// The requests that had not ended, and which therefore are in no figure.
    pub open: u64,
    /// The name of the server that was busiest or, without one, its role at the end.
    pub busiest: Option<String>,
    /// A limit that ended the run early, or a property that it has violated.
    pub problem: Option<String>,
}

/// Runs one of a plan's texts, in short turns.
pub async fn measure(text: &str) -> Figures {
    let missing = || vec![None; FIGURES.len()];
    let start = |it: interleave_scenario::Scenario| {
        Some((it.start_alone(Watch::PROPERTIES).ok()?, it.until))
    };
    let Some((mut run, until)) = parse(text).scenario.and_then(start) else {
        let problem = Some("the run could not start".to_string());
        return Figures { values: missing(), problem, ..Figures::default() };
    };
    let mut stopped = None;
    while stopped.is_none() && run.run_to(until, TURN) >= TURN {
        stopped = check_limits(&mut *run).err().map(|why| format!("ended early: {why}"));
        end_turn().await;
    }

    let broken = run.full_verdicts().into_iter().find(|verdict| verdict.breaks_promise());
    let problem = stopped.or(broken.map(|verdict| format!("violated {}", verdict.property.id)));
    let Some(measured) = Measured::of(&*run) else {
        return Figures { values: missing(), problem, ..Figures::default() };
    };
    Figures {
        values: FIGURES.iter().map(|figure| (figure.of)(measured)).collect(),
        open: measured.total(Metric::Open).unwrap_or(0),
        busiest: busiest(&*run, measured),
        problem,
    }
}

fn busiest(run: &dyn Session, measured: Measured<'_>) -> Option<String> {
    let (server, _) = measured.servers().into_iter().max_by_key(|(_, it)| it.busy_permille)?;
    let cast = run.cast();
    Some(match cast.is_named(server) {
        true => cast.name(server).to_string(),
        false => run.node(server).view.role.to_string(),
    })
}
