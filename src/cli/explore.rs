//! `interleave explore`: searches every order of events within bounds for the shortest violation.

#![expect(clippy::disallowed_types, reason = "measuring states per second needs the host's clock")]

use std::time::Instant;

use clap::Args;
use serde_json::{Value, json};

use super::progress::Progress;
use super::{Out, Verdict, input, remark, values};
use crate::explore::schedules::{Bounds, Schedules};
use crate::explore::{End, Gap, Gaps, Limits, Search};
use crate::parallel;
use crate::protocols::blocks::phrases::counted;
use crate::scenario::Scenario;
use crate::scenario::expect::Expectation;
use crate::sim::info::Faults;

/// The default maximum number of states.
const STATES: u64 = 2_000_000;
/// The number of ranges that are expanded before their results are combined, and the number of
/// states in a range. The result does not depend on the number of processors.
const AT_ONCE: (usize, u32) = (16, 512);

const EXAMPLES: &str = "\
Example:
  interleave explore ping-first --timeouts 2 --crashes 0";

/// Try every order of events within bounds, and print the shortest violation
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub struct Options {
    #[arg(help = values::SCENARIO)]
    scenario: String,
    /// The maximum number of steps in a run [default: no limit]
    #[arg(long, value_name = "N", value_parser = values::positive)]
    depth: Option<u64>,
    /// Give up after this many distinct states
    #[arg(long, value_name = "N", value_parser = values::positive, default_value_t = STATES)]
    states: u64,
    /// The maximum number of server timeouts in a run. Delaying a message until a deadline has
    /// passed also counts as a timeout
    #[arg(long, value_name = "N", value_parser = values::number, default_value_t = Bounds::default().timeouts.into())]
    timeouts: u64,
    /// The maximum number of client timeouts in a run. A client retries after each timeout
    #[arg(long, value_name = "N", value_parser = values::number, default_value_t = Bounds::default().retries.into())]
    retries: u64,
    /// The maximum number of crashes in a run. A crashed server may restart at any time
    #[arg(long, value_name = "N", value_parser = values::number, default_value_t = Bounds::default().crashes.into())]
    crashes: u64,
    /// The maximum number of lost messages in a run
    #[arg(long, value_name = "N", value_parser = values::number, default_value_t = Bounds::default().losses.into())]
    losses: u64,
    /// The maximum number of duplicated messages in a run
    #[arg(long, value_name = "N", value_parser = values::number, default_value_t = Bounds::default().duplicates.into())]
    duplicates: u64,
    /// Also find states from which the cluster cannot recover
    #[arg(long)]
    progress: bool,
    /// Print the result as JSON
    #[arg(long)]
    json: bool,
}

/// Searches a scenario.
pub fn run(options: Options, out: &mut Out) -> Result<Verdict, String> {
    let scenario = input::load(&options.scenario)?.scenario.into_released().map_err(|it| {
        format!("line {}, column {}: the search does not support {}", it.line, it.column, it.cause)
    })?;
    let bounds = bounds(&options);
    let limits = Limits {
        depth: options.depth.map_or(u32::MAX, as_u32),
        states: as_u32(options.states),
        ..Limits::default()
    };
    let mut model = Schedules::new(&scenario, bounds)?;
    if options.progress {
        model = model.with_progress();
    }
    if model.entry().tolerates(&scenario.setup.params) == Faults::Crashes {
        let title = model.entry().info.title;
        remark(&format!("{title} assumes that a timeout proves a crash; the search does not"));
    }
    let start = Instant::now();
    let mut search = Search::new(model, limits);
    let progress = Progress::bar("Exploring", options.states, "states at most");
    while search.end().is_none() {
        progress.describe(|| format!("Exploring depth {}", search.depth()));
        progress.reach(search.distinct().into());
        let (count, size) = AT_ONCE;
        let mut expansions = Vec::with_capacity(count);
        let expand = |range: &std::ops::Range<u32>| search.expand(range.clone());
        parallel::for_each(&search.ranges(count, size), expand, |done| expansions.push(done));
        expansions.into_iter().for_each(|expansion| search.absorb(expansion));
    }
    let outcome = Outcome::of(&search, (bounds, limits), &scenario, start.elapsed().as_secs_f64());
    match options.json {
        true => out.json(&outcome.to_json()),
        false => outcome.print(out),
    }
    Ok(outcome.verdict())
}

fn bounds(options: &Options) -> Bounds {
    Bounds {
        timeouts: as_u32(options.timeouts),
        retries: as_u32(options.retries),
        crashes: as_u32(options.crashes),
        losses: as_u32(options.losses),
        duplicates: as_u32(options.duplicates),
    }
}

/// States have numbers of 32 bits.
fn as_u32(number: u64) -> u32 {
    number.min(u64::from(u32::MAX - 1)) as u32
}

/// The result of a search.
struct Outcome {
    id: &'static str,
    bounds: Bounds,
    limits: Limits,
    end: End,
    gaps: Gaps,
    /// True if the scenario has clients, whose history the search does not judge.
    has_clients: bool,
    /// The lines that expect something of the scenario's own run, which the search does not judge.
    unchecked: Vec<String>,
    generated: u64,
    levels: Vec<u32>,
    seconds: f64,
    bytes: usize,
    found: Option<Found>,
}

/// A violated property, and the path to it.
struct Found {
    property: String,
    because: String,
    scenario: Scenario,
}

impl Outcome {
    fn of(
        search: &Search<Schedules>,
        (bounds, limits): (Bounds, Limits),
        scenario: &Scenario,
        seconds: f64,
    ) -> Outcome {
        let model = search.model();
        let unchecked = scenario
            .expects
            .iter()
            .filter(|it| !matches!(it.what, Expectation::Holds(_) | Expectation::Violated(_)));
        let end = search.end().unwrap_or(End::States);
        let found = match end {
            End::Violated(state, _) => {
                let (actions, states) = search.path(state);
                let violation = states.last().and_then(|last| model.violation(last));
                violation.map(|violation| Found {
                    property: violation.kind.name(model.entry().info),
                    because: violation.because,
                    scenario: model.counterexample(&actions, &states),
                })
            }
            _ => None,
        };
        Outcome {
            id: model.entry().info.id,
            bounds,
            limits,
            end,
            gaps: model.gaps(),
            has_clients: scenario.names().clients > 0,
            unchecked: unchecked
                .map(|it| format!("line {}, `expect {}`", it.line, it.text))
                .collect(),
            generated: search.generated(),
            levels: search.levels(),
            seconds,
            bytes: search.bytes(),
            found,
        }
    }

    /// Only a search that has left out no run within its bounds passes.
    fn verdict(&self) -> Verdict {
        match self.end {
            _ if self.found.is_some() => Verdict::Bad,
            End::Exhausted | End::Depth if self.gaps.is_empty() => Verdict::Good,
            _ => Verdict::Undecided,
        }
    }

    fn distinct(&self) -> u64 {
        self.levels.iter().map(|states| u64::from(*states)).sum()
    }

    fn states_per_second(&self) -> u64 {
        (self.generated as f64 / self.seconds.max(1e-6)) as u64
    }

    fn print(&self, out: &mut Out) {
        let comment = if self.found.is_some() { "# " } else { "" };
        let (id, distinct, generated) =
            (self.id, self.distinct(), counted(self.generated, "state"));
        let depth = counted(self.levels.len().saturating_sub(1) as u64, "step");
        let rate = self.states_per_second();
        let megabytes = self.bytes as f64 / 1e6;
        out.line(format!(
            "{comment}{id}: {generated}, {distinct} distinct, {depth} deep; \
             {rate} states/s, {megabytes:.1} MB"
        ));
        out.line(format!("{comment}{id}: within {}", describe(&self.bounds)));
        match &self.found {
            Some(found) => {
                let steps = counted(found.scenario.setup.script.len() as u64, "step");
                let (property, because) = (&found.property, &found.because);
                out.line(format!("# {id}: {property} is violated after {steps}: {because}"));
                out.text(&found.scenario.to_text());
            }
            None => {
                if self.has_clients {
                    out.line(format!("{id}: checks the properties, not the clients' history"));
                }
                for line in &self.unchecked {
                    out.line(format!("{id}: does not check {line}; `check` does"));
                }
                out.line(format!("{id}: {}", self.coverage()));
                self.gaps.iter().for_each(|gap| out.line(format!("{id}: {}", gap.sentence())));
            }
        }
    }

    /// Says which runs are known to violate no property.
    fn coverage(&self) -> String {
        let depth = counted(self.limits.depth.into(), "step");
        match (self.end, self.gaps.is_empty()) {
            (End::States, _) => {
                "undecided: no violation so far; the search has reached `--states`".to_string()
            }
            (End::Depth, true) => format!("no violation within {depth}"),
            (End::Depth, false) => {
                format!(
                    "undecided: no violation found within {depth}, but the search is incomplete"
                )
            }
            (_, true) => "no violation; there are no other states".to_string(),
            (_, false) => "undecided: no violation found, but the search is incomplete".to_string(),
        }
    }

    fn to_json(&self) -> Value {
        let found = self.found.as_ref().map(|found| {
            json!({
                "broken": found.property,
                "because": found.because,
                "steps": found.scenario.setup.script.len(),
                "scenario": found.scenario.to_text(),
            })
        });
        json!({
            "protocol": self.id,
            "result": self.verdict().word(),
            "bounds": describe(&self.bounds),
            "exhausted": self.end == End::Exhausted && self.gaps.is_empty(),
            "gaps": self.gaps.iter().map(Gap::id).collect::<Vec<_>>(),
            "states": self.generated,
            "distinct": self.distinct(),
            "levels": self.levels,
            "states_per_second": self.states_per_second(),
            "bytes": self.bytes,
            "counterexample": found,
        })
    }
}

fn describe(bounds: &Bounds) -> String {
    let Bounds { timeouts, retries, crashes, losses, duplicates } = *bounds;
    let all = [
        (timeouts, "timeout", "timeouts"),
        (retries, "retry", "retries"),
        (crashes, "crash", "crashes"),
        (losses, "loss", "losses"),
        (duplicates, "duplicate", "duplicates"),
    ];
    all.map(|(count, one, many)| format!("{count} {}", if count == 1 { one } else { many }))
        .join(", ")
}
