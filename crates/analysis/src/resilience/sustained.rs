//! A run that shows whether a system can go on at a rate.
//!
//! The run lasts ten minutes, or until it has used the usual number of events. It may use more
//! events to last twice as long as the slowest delay of its design: a time to live, the rounds of
//! autoscaling, or the time in which a small overload fills a queue. The answer names each delay
//! that does not fit.

use super::evidence::Evidence;
use super::goal::{any_broken, last_named};
use super::limit::Tried;
use super::period::Period;
use super::study::BURST;
use super::timing::{self, AFTER_FAULT, MOST_EVENTS, USUAL_EVENTS};
use super::trial::Trial;
use super::words::show_time;
use interleave_model::types::{SECOND, Time};
use interleave_sim::meter::Metric;

/// The length of a steady load, as far as the events allow.
const LENGTH: Time = 600 * SECOND;
/// The longest time in which a burst is worked off, unless a design needs more to react.
const RECOVERY: Time = 30 * SECOND;

/// A long run that has been judged.
pub struct Sustained {
    pub trial: Trial,
    pub tried: Tried,
    pub has_burst: bool,
    /// What is slow in its design and does not fit into a run, in words.
    pub too_slow: Vec<String>,
}

/// The times of a long run.
struct Plan {
    /// The beginning of the period that is judged by itself.
    settled: Time,
    end: Time,
    /// The end if only a bad start breaks a goal.
    longest: Time,
    too_slow: Vec<String>,
}

impl Plan {
    /// The plan for a run whose load has been steady for a second, `from` a time.
    fn of(trial: &Trial, from: Time, has_burst: bool) -> Plan {
        let (most, mut too_slow, mut settling) = (trial.time_of(MOST_EVENTS), Vec::new(), 0);
        for delay in trial.design.iter().flat_map(timing::delays) {
            if from + delay.time + AFTER_FAULT <= most {
                settling = settling.max(delay.time);
            } else {
                too_slow.push(format!("{} ({})", delay.words, show_time(delay.time)));
            }
        }
        let usual = trial.time_of(USUAL_EVENTS).min(from + LENGTH);
        let needed = 2 * settling.max(if has_burst { RECOVERY / 2 } else { 0 }) + AFTER_FAULT;
        let end = usual.max(most.min(from + needed)).max(trial.scenario.until);
        let half = (end - from) / 2;
        let wait = if has_burst { settling.max(recovery(trial, half)) } else { settling };
        let settled =
            (from + wait.min(half)).max(last_named(&trial.goals)).next_multiple_of(SECOND);
        Plan { settled, end, longest: most.min(from + LENGTH).max(end), too_slow }
    }
}

/// The time from the beginning of a steady load until its burst is worked off, if `most` allows it.
fn recovery(trial: &Trial, most: Time) -> Time {
    let reaction = timing::after_fault(trial.design.as_slice());
    (SECOND + BURST + RECOVERY.max(reaction)).min(most)
}

impl Sustained {
    /// Plays a run until it has outlasted all that is slow in its design, or a goal is out of reach. Its
    /// goals must hold in the whole run, and from the time at which it has settled. A run with a burst
    /// is judged only by the latter. A run without a steady load keeps its length.
    pub async fn play(
        mut trial: Trial,
        rate: u32,
        has_burst: bool,
        report: &dyn Fn(u32),
    ) -> Sustained {
        let (least, Some(from)) = (trial.scenario.until, trial.steady_from) else {
            trial.finish(report).await;
            let tried = Tried::of(&trial, rate, trial.standings());
            return Sustained { trial, tried, has_burst, too_slow: Vec::new() };
        };
        trial.run_to(from + SECOND, &|_| ()).await;
        let plan = Plan::of(&trial, from, has_burst);
        trial.end_at(plan.end);
        let all = trial.most_requests(0, plan.longest);
        let is_lost = |trial: &Trial| {
            !has_burst && (trial.has_lost_for_good() || trial.is_out_of_reach(trial.meter(), all))
        };
        advance(&mut trial, plan.settled, &is_lost, report).await;
        // A run that is lost by now has no settled period.
        let period = (!is_lost(&trial)).then(|| Period::begin(&trial, 0));
        if let Some(period) = &period {
            let requests = trial.most_requests(period.from, plan.end);
            let is_lost = |trial: &Trial| {
                is_lost(trial) || trial.is_out_of_reach(Some(&period.meter(trial)), requests)
            };
            advance(&mut trial, plan.end, &is_lost, report).await;
        }
        let is_start_bad = |it: &Period| {
            !any_broken(&it.standings(&trial)) && any_broken(&it.with_whole_run(&trial))
        };
        if !has_burst && period.as_ref().is_some_and(is_start_bad) {
            trial.end_at(plan.longest);
            advance(&mut trial, plan.longest, &is_lost, report).await;
        }
        trial.end_at(least.max(trial.run.now() / SECOND * SECOND));
        trial.finish(report).await;

        let goals = match &period {
            Some(period) if has_burst => period.standings(&trial),
            Some(period) => period.with_whole_run(&trial),
            None => trial.standings(),
        };
        let mut tried = Tried::of(&trial, rate, goals);
        if let Some(period) = period {
            tried.text = period.text(&trial, &tried.goals, least);
        }
        // The run may be kept while others need the memory.
        while trial.run.forget_one() {}
        Sustained { trial, tried, has_burst, too_slow: plan.too_slow }
    }

    /// Returns true if it keeps the goals.
    pub fn holds(&self) -> bool {
        !any_broken(&self.tried.goals)
    }

    /// The same, or `None` if it is too close to call.
    pub fn verdict(&self) -> Option<bool> {
        Evidence::of_one(&self.tried.goals)
    }

    /// If only its settled period breaks a goal, goes on until the whole run does, so that its text fails.
    pub async fn complete(&mut self, report: &dyn Fn(u32)) {
        let Sustained { trial, tried, .. } = self;
        let mut broken = tried.goals.iter().zip(&trial.goals).filter(|(it, _)| it.is_broken());
        if trial.steady_from.is_none() || broken.any(|(_, goal)| goal.is_recent()) {
            return;
        }
        while trial.stopped.is_none() && !any_broken(&trial.standings()) {
            let end = (trial.run.now() / 4 * 5).min(trial.time_of(MOST_EVENTS)).min(2 * LENGTH);
            if end <= trial.run.now() {
                return;
            }
            trial.end_at(end);
            trial.finish(report).await;
            tried.text = trial.text.clone();
        }
    }
}

/// Plays a run with a burst. If it then stays overloaded, returns the share of the requests that fail
/// in parts per million, and the time since the burst.
pub async fn collapse(mut trial: Trial, report: &dyn Fn(u32)) -> Option<(u64, Time)> {
    let from = trial.steady_from?;
    trial.run_to(from + SECOND, &|_| ()).await;
    let settled = from + recovery(&trial, trial.time_of(USUAL_EVENTS).saturating_sub(from));
    let waited = settled.checked_sub(from + SECOND + BURST).filter(|it| *it >= AFTER_FAULT)?;
    trial.end_at(settled + AFTER_FAULT);
    trial.run_to(settled, report).await;
    let period = Period::begin(&trial, 0);
    trial.finish(report).await;
    let errors = period.meter(&trial).share(Metric::Errors, false, trial.run.now());
    let mut goals = trial.goals.iter().zip(period.standings(&trial));
    let is_down = goals.any(|(goal, it)| {
        goal.bounds_errors() && it.is_broken() && it.number.is_some_and(|it| !goal.is_close(it))
    });
    is_down.then_some((errors, waited))
}

/// Runs second by second up to a time, unless it is lost or has used up its events before.
async fn advance(
    trial: &mut Trial,
    to: Time,
    is_lost: &dyn Fn(&Trial) -> bool,
    report: &dyn Fn(u32),
) {
    while trial.run.now() < to && !trial.has_ended() && !is_lost(trial) {
        if trial.run.step_count() >= MOST_EVENTS {
            return;
        }
        trial.run_to((trial.run.now() / SECOND + 1) * SECOND, report).await;
    }
}
