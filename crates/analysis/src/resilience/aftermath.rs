//! What follows a fault: an outage, and the state in which the system stays.
//!
//! Two periods decide the verdict, and neither depends on the text's `until`:
//! - The 30 s after the fault, or after the script's last change, must keep the goals about the
//!   whole run. A slow failover lengthens this period, and a run with very many events shortens it.
//! - The lasting state must keep every goal. It begins halfway through the first period, or later
//!   if the design needs longer to react. If a cache stands in for a lost part, the lasting state
//!   begins after the cache's time to live.
//!
//! The lasting state outlasts the delays of the design. It is extended further while its verdict is
//! uncertain: it has few requests, a node is saturated, or a value is close to its bound.

use serde::{Deserialize, Serialize};

use super::bound::SAMPLE;
use super::goal::{Goal, Standing, any_broken, worst};
use super::period::Period;
use super::study::FaultTimes;
use super::timing::{self, MOST_EVENTS, USUAL_EVENTS};
use super::trial::Trial;
use super::words::{show_share, show_time};
use super::{backlog, cause, hidden};
use interleave_design::WHOLE;
use interleave_model::types::{SECOND, Time};
use interleave_sim::meter::{Metric, SLICE};

/// The time after a fault over which a goal about the whole run is judged.
const WATCH: Time = 30 * SECOND;
/// The least and the greatest length of the lasting state, unless the design needs more.
const LASTING: (Time, Time) = (2 * SECOND, 300 * SECOND);
/// Failures up to twice the usual share and this one, in parts per million, are no outage.
const NOISE: u64 = 1_000;
/// A backlog that has grown to less than this may only be on its way to a stable length.
const SHORT_BACKLOG: u32 = 100;

/// What a fault leaves behind.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Aftermath {
    /// The time from the fault to the last request that fails or stalls by it. `None` if failures go on.
    pub outage_us: Option<Time>,
    /// The requests that fail between the fault and the lasting state.
    pub failed: u64,
    /// The time from which the state counts as lasting.
    pub lasting_from_us: Time,
    /// The share of the requests that fail in that state.
    pub errors_ppm: u64,
    /// The 99th percentile of its latency, if there are answers.
    pub p99_us: Option<Time>,
    /// The longest queue at its end.
    pub backlog: u32,
    /// The node with that queue.
    pub backlog_at: Option<String>,
}

/// The times by which all faults of a run are judged.
#[derive(Clone, Copy)]
pub struct Plan {
    pub times: FaultTimes,
    /// The beginning of the lasting state.
    settled: Time,
    /// The end of the time over which a goal about the whole run is judged.
    pub watched: Time,
}

/// What a run has without a fault.
#[derive(Clone, Copy)]
pub struct Usual {
    errors_ppm: u64,
    slowest: Time,
    /// See [`Period::bad_percent`].
    bad_seconds: usize,
}

/// A run, judged by what follows the time of its fault.
pub struct Judged {
    pub goals: Vec<Standing>,
    /// True if the lasting state keeps all goals.
    pub is_well: bool,
    /// True if another seed could well break one: a value is near its bound, or a node is saturated.
    pub is_narrow: bool,
    /// `None` without a load.
    pub aftermath: Option<Aftermath>,
    /// The lasting state, to compare other runs with.
    pub state: Usual,
    pub text: String,
}

impl Usual {
    /// For the run without a fault, in which single bad seconds do not count.
    pub const UNKNOWN: Usual = Usual { errors_ppm: 0, slowest: 0, bad_seconds: 100 };
}

impl Plan {
    /// The plan for a run that has reached the time of its faults.
    pub fn of(trial: &Trial, times: FaultTimes) -> Plan {
        let watch = WATCH.min(trial.time_of(USUAL_EVENTS).saturating_sub(times.quiet));
        let settled = times.quiet + times.reaction.max((watch / 2).next_multiple_of(SECOND));
        Plan { times, settled, watched: (times.quiet + watch).max(settled + LASTING.0) }
    }

    /// Plays a run that has not passed the time of its fault, for as long as its verdict needs.
    pub async fn judge(&self, trial: &mut Trial, usual: Usual, report: &dyn Fn(u32)) -> Judged {
        trial.end_at(self.watched);
        trial.run_to(self.times.at.saturating_sub(1), report).await;
        let after = Period::begin(trial, usual.bad_seconds);
        trial.run_to(self.settled, report).await;
        let mut lasting = Period::begin(trial, usual.bad_seconds);
        trial.finish(report).await;
        let watched = whole_run_goals(trial, &after);
        let requests = after.meter(trial).total(Metric::Arrived).unwrap_or(0);

        // A cache stands in for a lost part only until its values expire.
        let ttl = trial.design.as_ref().and_then(|it| hidden::covering_ttl(&*trial.run, it));
        if let Some(ttl) = ttl.filter(|_| !any_broken(&lasting.standings(trial))) {
            trial.end_at(self.watched + ttl);
            trial.run_to(self.settled + ttl, report).await;
            lasting = Period::begin(trial, usual.bad_seconds);
            trial.finish(report).await;
        }
        while let Some(end) = later_end(trial, &lasting).filter(|_| !any_broken(&watched)) {
            trial.end_at(end);
            trial.finish(report).await;
        }

        let is_narrow = |standing: &Standing| {
            let goal = trial.goals.iter().find(|it| Some(it.expect()) == standing.expect);
            goal.zip(standing.number).is_some_and(|(goal, value)| goal.is_narrow(value, requests))
        };
        let is_narrow = watched.iter().any(is_narrow) || cause::Usage::of(trial).is_saturated();
        let state = lasting.standings(trial);
        let mut goals = state.clone();
        for standing in watched {
            match goals.iter_mut().find(|it| it.goal == standing.goal) {
                Some(same) => same.join(standing, true),
                None => goals.push(standing),
            }
        }
        let goals = worst(goals, lasting.with_whole_run(trial));
        let (meter, now) = (lasting.meter(trial), trial.run.now());
        let own = Usual {
            errors_ppm: meter.share(Metric::Errors, false, now),
            slowest: meter.total(Metric::Percentile(100)).unwrap_or(0),
            bad_seconds: lasting.bad_percent(trial),
        };
        Judged {
            is_well: !any_broken(&state),
            is_narrow,
            aftermath: Aftermath::of(trial, [&after, &lasting], own, usual),
            state: own,
            text: lasting.text(trial, &goals, self.settled),
            goals,
        }
    }
}

/// How a period does by the goals that are about all of a run, which count its outage too.
fn whole_run_goals(trial: &Trial, period: &Period) -> Vec<Standing> {
    let meter = period.meter(trial);
    let whole = trial.goals.iter().filter(|it| matches!(it, Goal::Load(fact) if !fact.recent));
    let whole = whole.filter_map(|goal| goal.standing_by(&meter, trial.run.now()));
    let letters = trial.design.as_ref().and_then(|it| hidden::dead_letters(&*trial.run, it, &[]));
    whole.filter(|it| it.holds.is_some()).chain(letters.map(|(_, it)| it)).collect()
}

/// The end up to which a run must go on, if a longer one could have another verdict.
fn later_end(trial: &Trial, lasting: &Period) -> Option<Time> {
    let (now, standings) = (trial.run.now(), lasting.standings(trial));
    let is_close = |(place, standing): (usize, &Standing)| {
        if standing.goal == backlog::GOAL {
            return trial.backlog().is_some_and(|(_, length)| length < SHORT_BACKLOG);
        }
        trial.goals.get(place).zip(standing.number).is_some_and(|(goal, it)| goal.is_close(it))
    };
    let is_clear = standings.iter().enumerate().any(|it| it.1.is_broken() && !is_close(it));
    if trial.stopped.is_some() || is_clear || trial.has_lost_for_good() {
        return None;
    }
    let delays = trial.design.iter().flat_map(timing::delays).map(|it| lasting.from + it.time);
    let outlasting = delays.filter(|end| *end <= trial.time_of(MOST_EVENTS)).max();
    if outlasting > Some(now) {
        return outlasting;
    }
    let arrived = lasting.meter(trial).total(Metric::Arrived).unwrap_or(0);
    let is_uncertain = (1..SAMPLE).contains(&arrived)
        || standings.iter().enumerate().any(is_close)
        || trial.record.is_watching()
        || cause::Usage::of(trial).is_saturated()
        || any_broken(&lasting.with_whole_run(trial));
    let longest = trial.time_of(USUAL_EVENTS).min(lasting.from + LASTING.1);
    Some(longest.min(2 * now - lasting.from)).filter(|end| is_uncertain && *end > now)
}

impl Aftermath {
    fn of(
        trial: &Trial,
        [after, lasting]: [&Period; 2],
        own: Usual,
        usual: Usual,
    ) -> Option<Aftermath> {
        let (run, meter) = (&*trial.run, lasting.meter(trial));
        meter.total(Metric::Arrived).filter(|it| *it > 0)?;
        let queue = |node| Some((run.truth()?.recent_usage(node)?.queue, node));
        let longest = run.names().servers().filter_map(queue).max().filter(|(it, _)| *it > 0);
        let noise = 2 * usual.errors_ppm + NOISE;
        let slow = 2 * usual.slowest.max(own.slowest);
        Some(Aftermath {
            outage_us: (own.errors_ppm <= noise).then(|| outage(trial, after.from, noise, slow)),
            failed: after.meter(trial).total(Metric::Errors)? - meter.total(Metric::Errors)?,
            lasting_from_us: lasting.from,
            errors_ppm: own.errors_ppm,
            p99_us: meter.total(Metric::Percentile(99)),
            backlog: longest.map_or(0, |(length, _)| length),
            backlog_at: longest.map(|(_, node)| run.cast().name(node).to_string()),
        })
    }

    /// `an outage of 1.25 s; then 0 % fail, the p99 is 12 ms, and nothing waits`.
    pub fn words(&self) -> String {
        let outage = match (self.outage_us, self.failed) {
            (None, _) => "the failures do not end:".to_string(),
            (Some(0), _) => "no outage:".to_string(),
            (Some(length), 0) => format!("{} of slow answers; then", show_time(length)),
            (Some(length), _) => format!("an outage of {}; then", show_time(length)),
        };
        let latency = match self.p99_us {
            Some(p99) => format!("p99 {}", show_time(p99)),
            None => "no answers".to_string(),
        };
        let backlog = match &self.backlog_at {
            Some(node) => format!("a backlog of {} at {node}", self.backlog),
            None => "no backlog".to_string(),
        };
        format!("{outage} {} fail, {latency}, {backlog}", show_share(self.errors_ppm))
    }
}

/// The time from a fault to the last `slow` answer, or to the end of the failures that exceed a share.
/// That end is where their sum is furthest above it, so that stray failures do not move it.
fn outage(trial: &Trial, at: Time, noise_ppm: u64, slow: Time) -> Time {
    let now = trial.run.now();
    let (mut excess, mut highest, mut end) = (0, 0, 0);
    for second in trial.meter().iter().flat_map(|it| it.history(now, now - at)) {
        let allowed = (second.errors + second.answered) * noise_ppm;
        excess += (second.errors * u64::from(WHOLE)) as i64 - allowed as i64;
        if excess > highest || second.mean_and_max.is_some_and(|(_, max)| max > slow) {
            (highest, end) = (highest.max(excess), second.at);
        }
    }
    // The last second that shows a request begins with that request's slice.
    end.saturating_sub(at + 1 + SECOND - SLICE)
}
