//! The result of a search for the breaking point, and its explanation.

use serde::{Deserialize, Serialize};

use super::cause::{Cause, Usage};
use super::goal::{Standing, broken_properties};
use super::hidden;
use super::trial::Trial;
use super::words::{show_count, show_rate};
use interleave_design::Kind;
use interleave_model::types::Time;
use interleave_sim::load::MAX_RATE;

/// Two rates between which the goals break.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Limit {
    /// The highest rate that keeps the goals, if any does.
    pub holds: Option<Tried>,
    /// The lowest rate above it that has broken one, if any has.
    pub breaks: Option<Tried>,
    /// The rates below `holds` that have broken one too.
    pub breaks_below: Vec<u32>,
    /// The rates at which chance decides, if they reach far beyond `holds`.
    pub range: Option<Range>,
    /// True if the runs at the rate of `holds` had to end before a slow mechanism could show its effect.
    pub is_cut_short: bool,
    /// What limits the run of `breaks`.
    pub cause: Option<Cause>,
    /// What else there is to say, one sentence each.
    pub remarks: Vec<String>,
    /// The number of runs of the search.
    pub runs: u32,
    /// How it was confirmed. `None` for a first estimate.
    pub measured: Option<Measured>,
}

/// Where the limit lies, if it cannot be determined.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Range {
    /// The highest rate that is known to keep the goals.
    pub from: Option<u32>,
    /// The lowest rate at which every seed has clearly broken them.
    pub to: Option<u32>,
}

/// The runs that have confirmed a limit.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Measured {
    /// The number of seeds that have kept the goals.
    pub seeds: u64,
    /// The length of the run at the rate that holds, or else at the one that breaks.
    pub length_us: Time,
    /// True if one of these runs had a burst.
    pub burst: bool,
    /// By how many per cent of the rate other seeds can move the limit.
    pub margin_percent: u32,
    /// All this in words.
    pub words: String,
}

/// A complete run at one rate.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Tried {
    /// Requests a second.
    pub rate: u32,
    /// The scenario.
    pub text: String,
    /// How it did.
    pub goals: Vec<Standing>,
    /// The time at which it begins to fail, if it breaks a goal.
    pub fails_at: Option<Time>,
}

impl Tried {
    pub(super) fn of(trial: &Trial, rate: u32, goals: Vec<Standing>) -> Tried {
        let fails_at = goals.iter().any(Standing::is_broken).then(|| trial.failure_time(&goals));
        Tried { rate, text: trial.text.clone(), goals, fails_at }
    }
}

impl Limit {
    /// The result in a sentence about some `goals`, such as `other goals`.
    pub fn headline(&self, goals: &str) -> String {
        let the = match self.measured {
            None => "First estimate: the",
            Some(_) if self.is_cut_short => "At first, the",
            Some(_) => "The",
        };
        let how = match (&self.holds, &self.breaks) {
            _ if let Some(Range { from, to }) = self.range => match (from, to.map(show_rate)) {
                (Some(from), Some(to)) => {
                    format!("up to a rate between {} and {to}", show_count(from.into()))
                }
                (Some(from), None) => format!("at {} at least", show_rate(from)),
                (None, to) => {
                    let cannot =
                        if self.measured.is_some() { "Cannot" } else { "Short runs cannot" };
                    let below = to.map_or(String::new(), |to| format!(" below {to}"));
                    return format!("{cannot} tell whether the {goals} hold at any rate{below}.");
                }
            },
            (Some(Tried { rate: MAX_RATE, .. }), _) => {
                format!("at {}, the most that can be simulated", show_rate(MAX_RATE))
            }
            (Some(holds), Some(_)) => format!("up to {}", show_rate(holds.rate)),
            (Some(holds), None) => format!("at {} at least", show_rate(holds.rate)),
            (None, _) => "at no rate".to_string(),
        };
        format!("{the} {goals} hold {how}.")
    }

    /// Says how the result was measured.
    pub fn method(&self) -> &str {
        let estimate = "It comes from short runs with one seed, and the sustained rate can differ.";
        self.measured.as_ref().map_or(estimate, |it| &it.words)
    }

    /// The rate that holds.
    pub fn rate(&self) -> Option<u32> {
        self.holds.as_ref().map(|it| it.rate)
    }

    /// Whether the goals hold at a `required` rate, or else at any. `None` if the runs cannot tell.
    pub fn meets(&self, required: Option<u32>) -> Option<bool> {
        let rate = required.unwrap_or(0);
        if self.breaks_below.contains(&rate) {
            return Some(false);
        }
        if self.rate() >= Some(rate) {
            return (!self.is_cut_short).then_some(true);
        }
        let breaks_from = match (self.range, &self.holds) {
            (Some(range), _) => range.to?,
            (None, Some(_)) => self.breaks.as_ref()?.rate,
            (None, None) => self.breaks.as_ref().map(|_| 0)?,
        };
        (rate >= breaks_from).then_some(false)
    }

    /// The properties that break above it, as they follow `expect`, if nothing else does.
    pub(super) fn properties(&self) -> Option<Vec<String>> {
        broken_properties(&self.breaks.as_ref()?.goals).filter(|it| !it.is_empty())
    }

    /// Takes a run that keeps the goals.
    pub(super) fn hold(&mut self, trial: &Trial, tried: Tried) {
        let failed = trial.failed_calls().into_iter();
        self.remarks = failed.map(|it| format!("At this rate, {it}.")).collect();
        self.holds = Some(tried);
    }

    /// Takes the lowest run that breaks a goal, and explains it.
    pub(super) fn explain(&mut self, trial: &Trial, tried: Tried) {
        if tried.goals.iter().any(|it| it.expect.is_none()) {
            let remark =
                "Work that piles up or is given up always counts, even if users do not notice it.";
            self.remarks.push(remark.to_string());
        }
        self.breaks = Some(tried);
        if self.properties().is_some() {
            self.remarks.push(String::from(match self.holds {
                Some(_) => {
                    "Each request can break this goal, so at a lower rate it holds only by chance."
                }
                None => "More capacity would not keep this goal.",
            }));
            return;
        }
        let cause = cause_of(trial);
        let with_room = trial.design.as_ref().filter(|_| !Usage::of(trial).is_saturated());
        if let Some(cache) = cold_cache(trial, &cause) {
            self.remarks.push(format!(
                "This is the limit after a cold start, while {cache} fills. With a warm cache it is higher."
            ));
        } else if let Some(words) = with_room.and_then(|it| hidden::stampede(&*trial.run, it)) {
            self.remarks.push(words);
        } else if trial.has_recovered() && cause.kind != "none" && has_start_up(trial) {
            self.remarks.push(String::from(
                "The last second of that run keeps the goals. With `load.recent`, a goal leaves out the \
                 time in which caches fill or replicas start.",
            ));
        }
        self.cause = Some(cause);
    }

    /// Says that lower rates have broken the goals, if they have.
    pub(super) fn tell_breaks_below(&mut self) {
        if let Some(rate) = self.breaks_below.iter().max() {
            self.remarks.push(format!(
                "A lower rate is not always better: the goals break at {}. A cache with a time to \
                 live, for example, hits more often under more load.",
                show_rate(*rate)
            ));
        }
    }
}

/// What limits a run. A cold cache can break a goal before the load is steady.
fn cause_of(trial: &Trial) -> Cause {
    let steady = Usage::of(trial).cause();
    let early = (steady.kind == "none").then(|| Usage::at_worst(trial).cause());
    early.filter(|it| cold_cache(trial, it).is_some()).unwrap_or(steady)
}

/// The name of a cache that has been filling before the part which limits a run.
fn cold_cache<'a>(trial: &'a Trial, cause: &Cause) -> Option<&'a str> {
    let design = trial.design.as_ref()?;
    let part = design.find(cause.part.as_ref()?)?;
    let fails_early =
        trial.record.first_bad_second().is_some_and(|at| Some(at) < trial.steady_from);
    Some(&hidden::cold_cache(&*trial.run, design, part, fails_early)?.name)
}

/// Returns true if a design needs time to reach its capacity.
fn has_start_up(trial: &Trial) -> bool {
    let mut parts = trial.design.iter().flat_map(|design| &design.parts);
    parts.any(|it| it.kind == Kind::Cache || it.scaling().is_some() && trial.steady_from.is_none())
}
