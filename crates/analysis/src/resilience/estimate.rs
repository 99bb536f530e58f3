//! The first estimate of the breaking point, from short runs with the text's own seed.
//!
//! The search assumes that a higher rate is never easier to sustain, and ends a run as soon as a
//! goal is out of reach. There is one exception: the text's own rate is tried even if a lower rate
//! has broken a goal, because a cache with a time to live hits more often under more load.
//!
//! If a goal breaks at a low rate while no node of a design is busy, the goals hold at no rate.

use super::cause::Usage;
use super::evidence::Evidence;
use super::limit::{Limit, Range, Tried};
use super::search::{FIRST_RATE, Search, beyond};
use super::study::Study;
use super::trial::{Progress, Trial};
use super::words::show_rate;
use interleave_scenario::limits::MAX_EVENTS;
use interleave_sim::load::MAX_RATE;
use interleave_sim::meter::Metric;

/// The search for the limit of one run of a study.
pub struct Estimate<'a> {
    pub study: &'a Study,
    pub lane: usize,
    /// The goals that do not count, as they follow `expect`.
    pub ignored: &'a [String],
    pub report: &'a dyn Fn(Progress),
}

impl Estimate<'_> {
    /// Searches from a `first` rate. If the text's own rate is above the result, it is tried too.
    pub async fn find(&self, first: u32) -> Result<Limit, String> {
        let limit = self.search(first).await?;
        let Some(lowest) = limit.breaks.as_ref().map(|it| it.rate) else { return Ok(limit) };
        let Some(own) = self.study.own_rate().filter(|own| *own > lowest && *own != first) else {
            return Ok(limit);
        };
        if limit.properties().is_some() || !self.try_rate(own, None).await?.1 {
            return Ok(Limit { runs: limit.runs + 1, ..limit });
        }
        let mut higher = self.search(own).await?;
        higher.runs += limit.runs + 1;
        higher.breaks_below = vec![lowest, first.clamp(lowest, own)];
        higher.breaks_below.retain(|rate| *rate < own);
        higher.tell_breaks_below();
        Ok(higher)
    }

    /// Plays a run until it is decided, and returns it with true if it keeps the goals.
    async fn try_rate(&self, rate: u32, known: Option<u32>) -> Result<(Trial, bool), String> {
        let known = known.map(|it| format!("The goals hold at {}.", show_rate(it)));
        let (doing, known) = (format!("Trying {}.", show_rate(rate)), known.unwrap_or_default());
        let report = |percent| {
            (self.report)(Progress { doing: doing.clone(), known: known.clone(), percent })
        };
        report(0);
        let mut trial = Trial::new(self.study.at_rate(rate, None)?, self.lane, self.ignored)?;
        let has_held = trial.decide(&report).await;
        Ok((trial, has_held))
    }

    async fn search(&self, first: u32) -> Result<Limit, String> {
        let (mut search, mut limit) = (Search::new(self.study.most()?), Limit::default());
        // The lowest run that breaks a goal is kept, because it may have been cut short.
        let (mut next, mut lowest, mut busiest) = (Some(first.min(search.most)), None, None);
        let mut cap =
            "A higher rate would take a later `load` line beyond the limit of the simulation.";
        // The lowest rate that has broken a goal by more than chance.
        let mut too_high = None;
        while let Some(rate) = next {
            limit.runs += 1;
            let (trial, has_held) = self.try_rate(rate, limit.rate()).await?;
            let affordable = affordable(&trial, rate);
            if affordable < search.most {
                search.most = affordable;
                cap = "A run at a higher rate would be too large for the simulation.";
            }
            if let Some(why) = trial.stopped {
                let low = limit.rate().unwrap_or(0);
                next = Some(search.most).filter(|most| *most > low);
                if next.is_none() && low == 0 {
                    return Err(format!("the run at {} was ended early: {why}", show_rate(rate)));
                }
                continue;
            }

            let usage = Usage::of(&trial);
            let estimate =
                if has_held { usage.limit(rate) } else { throughput(&trial, &usage, rate) };
            let is_hopeless =
                !has_held && limit.holds.is_none() && usage.is_idle() && rate <= FIRST_RATE;
            next = search.next(rate, has_held, estimate).filter(|_| !is_hopeless);
            if has_held {
                busiest = usage.busiest();
                limit.hold(&trial, Tried::of(&trial, rate, trial.standings()));
            } else {
                if usage.is_saturated() || Evidence::of_one(&trial.standings()) == Some(false) {
                    too_high = Some(rate);
                }
                lowest = Some((trial, rate));
            }
        }

        let Some((mut trial, rate)) = lowest else {
            let is_capped = limit.rate().is_some_and(|it| it < MAX_RATE);
            limit.remarks.extend(is_capped.then(|| cap.to_string()).into_iter().chain(busiest));
            return Ok(limit);
        };
        let doing = format!("Completing the run at {}.", show_rate(rate));
        let known = limit.headline("goals");
        let progress = |percent| Progress { doing: doing.clone(), known: known.clone(), percent };
        trial.finish(&|percent| (self.report)(progress(percent))).await;
        let goals = trial.standings();
        let is_near = too_high.is_some_and(|it| it <= beyond(rate));
        let is_chance = !is_near && Evidence::of_one(&goals).is_none();
        limit.range = is_chance.then(|| Range { from: limit.rate(), to: too_high });
        limit.explain(&trial, Tried::of(&trial, rate, goals));
        Ok(limit)
    }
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
