//! Searches the highest rate that keeps the goals.

use serde::{Deserialize, Serialize};

use super::cause::{AUTOSCALING, Cause, Usage};
use super::goal::Standing;
use super::hidden;
use super::search::Search;
use super::study::Study;
use super::trial::{Progress, Trial};
use super::words::show_rate;
use interleave_design::Kind;
use interleave_scenario::limits::MAX_EVENTS;
use interleave_sim::load::MAX_RATE;
use interleave_sim::meter::Metric;

/// The first rate: cheap, and high enough to measure how busy it keeps the nodes.
const FIRST_RATE: u32 = 200;

/// The answer for one run.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct BreakingPoint {
    /// The limit with all goals.
    pub limit: Limit,
    /// If that limit breaks only properties, which more machines would not cure: the limit without them.
    pub others: Option<Limit>,
    /// True if the runs begin with all replicas that autoscaling can start.
    pub is_scaled_up: bool,
}

/// Two rates between which the goals break.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Limit {
    /// The highest rate that has kept the goals, if any has.
    pub holds: Option<Tried>,
    /// The lowest rate that has broken one, if any has.
    pub breaks: Option<Tried>,
    /// What limits that run.
    pub cause: Option<Cause>,
    /// What else there is to say, one sentence each.
    pub remarks: Vec<String>,
    /// The number of runs of the search.
    pub runs: u32,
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
}

impl BreakingPoint {
    /// Answers the question for one run of a study. A `first` rate is tried before all others, so the
    /// answer lies exactly on one side of it.
    pub async fn find(
        study: &Study,
        lane: usize,
        first: Option<u32>,
        report: &dyn Fn(Progress),
    ) -> Result<BreakingPoint, String> {
        let first = first.unwrap_or(FIRST_RATE);
        let found = BreakingPoint::of(study, lane, first, report).await?;
        // Further replicas count only if autoscaling starts them before a goal breaks.
        let may_grow = found.capacity().cause.as_ref().is_some_and(|it| it.kind != AUTOSCALING);
        let Some((study, sentence)) = study.scaled_up(lane)?.filter(|_| may_grow) else {
            return Ok(found);
        };
        let mut larger = BreakingPoint::of(&study, lane, first, report).await?;
        larger.limit.remarks.insert(0, sentence);
        let rate = |run: &Option<Tried>| run.as_ref().map(|it| it.rate);
        let has_helped = rate(&larger.capacity().holds) >= rate(&found.capacity().breaks);
        Ok(if has_helped { BreakingPoint { is_scaled_up: true, ..larger } } else { found })
    }

    /// The limit that more machines can raise.
    fn capacity(&self) -> &Limit {
        self.others.as_ref().unwrap_or(&self.limit)
    }

    async fn of(
        study: &Study,
        lane: usize,
        first: u32,
        report: &dyn Fn(Progress),
    ) -> Result<BreakingPoint, String> {
        let (limit, properties) = search(study, lane, first, &[], report).await?;
        let others = match properties {
            Some(ignored) => Some(search(study, lane, FIRST_RATE, &ignored, report).await?.0),
            None => None,
        };
        Ok(BreakingPoint { limit, others, is_scaled_up: false })
    }
}

impl Limit {
    /// The result in a sentence about some `goals`.
    pub fn headline(&self, goals: &str) -> String {
        match (&self.holds, &self.breaks) {
            (Some(Tried { rate: MAX_RATE, .. }), _) => {
                format!("{goals} hold at {}, the most that can be simulated.", show_rate(MAX_RATE))
            }
            (Some(holds), Some(_)) => format!("{goals} hold up to {}.", show_rate(holds.rate)),
            (Some(holds), None) => format!("{goals} hold at {} at least.", show_rate(holds.rate)),
            (None, _) => format!("{goals} hold at no rate."),
        }
    }
}

/// Returns the limit without some goals, and the properties that it breaks if it breaks nothing else.
async fn search(
    study: &Study,
    lane: usize,
    first: u32,
    ignored: &[String],
    report: &dyn Fn(Progress),
) -> Result<(Limit, Option<Vec<String>>), String> {
    let mut search = Search::new(study.most()?);
    let mut limit = Limit { holds: None, breaks: None, cause: None, remarks: Vec::new(), runs: 0 };
    // The lowest run that breaks a goal is kept, because it may have been cut short.
    let (mut next, mut lowest, mut busiest) = (Some(first.min(search.most)), None, None);
    let mut cap =
        "A higher rate would take a later `load` line beyond the limit of the simulation.";
    while let Some(rate) = next {
        limit.runs += 1;
        let known =
            limit.holds.as_ref().map(|it| format!("The goals hold at {}.", show_rate(it.rate)));
        let (doing, known) = (format!("Trying {}.", show_rate(rate)), known.unwrap_or_default());
        let report =
            |percent| report(Progress { doing: doing.clone(), known: known.clone(), percent });
        report(0);
        let mut trial = Trial::new(study.at_rate(rate)?, lane, ignored)?;
        let has_held = trial.decide(&report).await;

        let affordable = affordable(&trial, rate);
        if affordable < search.most {
            search.most = affordable;
            cap = "A run at a higher rate would be too large for the simulation.";
        }
        if let Some(why) = trial.stopped {
            let low = limit.holds.as_ref().map_or(0, |it| it.rate);
            next = Some(search.most).filter(|most| *most > low);
            if next.is_none() && low == 0 {
                return Err(format!("the run at {} was ended early: {why}", show_rate(rate)));
            }
            continue;
        }

        let usage = Usage::of(&trial);
        let estimate = if has_held { usage.limit(rate) } else { throughput(&trial, &usage, rate) };
        let is_hopeless =
            !has_held && limit.holds.is_none() && usage.is_idle() && rate <= FIRST_RATE;
        next = search.next(rate, has_held, estimate).filter(|_| !is_hopeless);
        if has_held {
            (busiest, limit.holds) = (usage.busiest(), Some(tried(&trial, rate)));
            let failed = trial.failed_calls().into_iter();
            limit.remarks = failed.map(|it| format!("At this rate, {it}.")).collect();
        } else {
            lowest = Some((trial, rate));
        }
    }

    let Some((mut trial, rate)) = lowest else {
        let is_capped = limit.holds.as_ref().is_some_and(|it| it.rate < MAX_RATE);
        limit.remarks.extend(is_capped.then(|| cap.to_string()).into_iter().chain(busiest));
        return Ok((limit, None));
    };
    let doing = format!("Completing the run at {}.", show_rate(rate));
    let progress =
        |percent| Progress { doing: doing.clone(), known: limit.headline("The goals"), percent };
    trial.finish(&|percent| report(progress(percent))).await;
    let properties = trial.broken_properties().filter(|it| !it.is_empty());
    limit.cause = properties.is_none().then(|| cause_of(&trial));
    limit.breaks = Some(tried(&trial, rate));
    if trial.standings().iter().any(|it| it.expect.is_none()) {
        let remark =
            "Work that piles up or is given up always counts, even if users do not notice it.";
        limit.remarks.push(remark.to_string());
    }
    let is_crowded = limit.cause.as_ref().is_some_and(|it| it.kind != "none");
    if properties.is_some() {
        limit.remarks.push(String::from(match limit.holds {
            Some(_) => {
                "Each request can break this goal, so at a lower rate it holds only by chance."
            }
            None => "More capacity would not keep this goal.",
        }));
    } else if let Some(cache) = limit.cause.as_ref().and_then(|it| cold_cache(&trial, it)) {
        limit.remarks.push(format!(
            "This is the limit after a cold start: most misses of {cache} were the first of their \
             key. With a warm cache it is higher."
        ));
    } else if trial.has_recovered() && is_crowded && has_start_up(&trial) {
        limit.remarks.push(String::from(
            "The last second of that run keeps the goals. With `load.recent`, a goal leaves out the \
             time in which caches fill or replicas start.",
        ));
    }
    Ok((limit, properties))
}

fn tried(trial: &Trial, rate: u32) -> Tried {
    Tried { rate, text: trial.text.clone(), goals: trial.standings() }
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
    Some(&hidden::cold_cache(&*trial.run, design, design.find(cause.part.as_ref()?)?)?.name)
}

/// Returns true if a design needs time to reach its capacity.
fn has_start_up(trial: &Trial) -> bool {
    let mut parts = trial.design.iter().flat_map(|design| &design.parts);
    parts.any(|it| it.kind == Kind::Cache || it.scaling().is_some() && trial.steady_from.is_none())
}

/// The highest rate whose run stays within the limits, judged by the run at one rate.
fn affordable(trial: &Trial, rate: u32) -> u32 {
    match trial.stopped {
        Some(_) => (u64::from(rate) * trial.run.now() * 3 / 4 / trial.scenario.until) as u32,
        None if trial.run.step_count() > MAX_EVENTS / 4 * 3 => rate,
        None => MAX_RATE,
    }
}

/// The limit that a run with a broken goal suggests: what it has answered, if it is crowded.
fn throughput(trial: &Trial, usage: &Usage<'_>, rate: u32) -> Option<u32> {
    let recent = trial.run.truth()?.recent();
    let answered = (u64::from(rate) * recent.answered).checked_div(recent.arrived)?;
    let has_errors = trial.total(Metric::Errors) > 0;
    let is_overloaded = has_errors && answered * 10 < u64::from(rate) * 9;
    (is_overloaded || usage.cause().kind != "none").then_some(answered as u32)
}
