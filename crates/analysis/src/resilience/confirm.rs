//! Turns an estimate of the breaking point into a rate that is sustained.
//!
//! The first seed searches both ways from the estimate. Each further seed starts at the rate that has
//! held so far, and can only lower it. The answer keeps some distance from the last such rate, because
//! the next seed may be worse than all of these.
//!
//! A run that is too close to call decides nothing: further seeds add [`Evidence`], and a rate that
//! even they leave open does not count as sustained. Other seeds then try higher rates until each
//! clearly breaks a goal. If that is far above the answer, the answer becomes a range.
//!
//! The second seed also gets a burst, from which the system must recover. A last run doubles the rate
//! for a moment, to find a system that stays overloaded. A text that runs as written gets no bursts.

use std::ops;

use super::cause::Usage;
use super::evidence::Evidence;
use super::goal::broken_properties;
use super::limit::{Limit, Measured, Range};
use super::search::{FIRST_RATE, Search, beyond};
use super::study::{BURST, Study};
use super::sustained::{self, Sustained};
use super::trial::{Progress, Trial};
use super::words::{show_rate, show_share, show_time};
use interleave_model::types::{SECOND, Time};
use interleave_sim::load::MAX_RATE;

/// The least and the most seeds. Runs with few events are cheap, and vary more.
const SEEDS: (u64, u64) = (3, 8);
/// The events of all seeds at one rate, if there are more seeds than the least.
const SEEDS_EVENTS: u64 = 2_000_000;
/// The most seeds and events with which each end of a range is tried.
const LUCK_SEEDS: u64 = 32;
const LUCK_EVENTS: u64 = 3_000_000;
/// The per cent by which the burst of the second seed exceeds the rate. A system that never gets over
/// an overload loses that much of its answer, so it must stay well below a rate [`beyond`] it.
const BURST_PERCENT: u32 = 10;
/// The per cent by which the answer stays below the highest rate that all seeds have kept: usually, and
/// if the runs are so [`SHORT`] that they miss rare failures.
const HEADROOM: (u32, u32) = (3, 5);
const SHORT: Time = 30 * SECOND;
/// The least margin of an answer, in per cent.
const MARGIN: u32 = 5;

/// How a search treats a run that is too close to call.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Doubt {
    /// It goes on to higher rates.
    Passes,
    /// The rate fails, unless further seeds show that it holds.
    Fails,
}

/// The long runs for one run of a study.
pub struct Confirmation<'a> {
    study: &'a Study,
    lane: usize,
    /// The goals that do not count, as they follow `expect`.
    ignored: &'a [String],
    /// A rate that the answer lies exactly on one side of.
    required: Option<u32>,
    report: &'a dyn Fn(Progress),
    limit: Limit,
    /// The lowest run that has broken a goal.
    lowest: Option<Sustained>,
    /// The latest run in the search of the text's own seed that has kept them.
    own: Option<Sustained>,
    has_burst: bool,
    /// The highest rate that some seed has not clearly broken, if that is well above the answer.
    luckiest: u32,
    /// The rates at which further seeds have shown that the goals hold.
    settled: Vec<u32>,
    /// A sentence about the last rate that they have left open.
    doubt: Option<String>,
}

impl<'a> Confirmation<'a> {
    pub fn new(
        (study, lane): (&'a Study, usize),
        ignored: &'a [String],
        required: Option<u32>,
        report: &'a dyn Fn(Progress),
    ) -> Confirmation<'a> {
        let (limit, lowest, own) = (Limit::default(), None, None);
        Confirmation {
            study,
            lane,
            ignored,
            required,
            report,
            limit,
            lowest,
            own,
            has_burst: false,
            luckiest: 0,
            settled: Vec::new(),
            doubt: None,
        }
    }

    /// Returns the limit that is sustained near an estimate.
    pub async fn of(mut self, estimate: &Limit) -> Result<Limit, String> {
        let first = estimate.holds.iter().chain(&estimate.breaks).next().map_or(1, |it| it.rate);
        let most = if estimate.breaks.is_some() { self.study.most()? } else { first };
        let seeds = self.search(first, most).await?;

        let own = self.own.take().filter(|_| seeds > 0);
        if let Some(Sustained { trial, tried, .. }) = &own {
            self.limit.hold(trial, tried.clone());
        }
        let to = Some(beyond(self.luckiest)).filter(|it| *it <= most);
        self.limit.range = (self.luckiest > 0).then(|| Range { from: self.limit.rate(), to });
        match self.lowest.take() {
            Some(mut lowest) => {
                let doing = format!("Completing the run at {}.", show_rate(lowest.tried.rate));
                lowest.complete(&self.progress(doing)).await;
                self.limit.explain(&lowest.trial, lowest.tried.clone());
                // A run as written may be short. Near the limit, chance then decides what is busiest.
                if lowest.trial.steady_from.is_none() && self.limit.cause.is_some() {
                    self.limit.cause = estimate.cause.clone().or(self.limit.cause.take());
                }
                self.limit.remarks.extend(lowest.has_burst.then(|| {
                    let rate = show_rate(lowest.tried.rate);
                    format!("The run at {rate} has the burst, and is judged by what follows it.")
                }));
                self.limit.measured = Some(self.measured(own.as_ref().unwrap_or(&lowest), seeds));
            }
            None => {
                let sure = own.iter().filter(|_| self.doubt.is_none());
                self.limit.remarks.extend(sure.flat_map(without_break));
                self.limit.measured = own.as_ref().map(|it| self.measured(it, seeds));
            }
        }
        self.limit.remarks.extend(self.doubt.take().or_else(|| {
            let rate = show_rate(self.limit.range.map(|_| self.luckiest)?);
            Some(format!("Chance matters here: a lucky run keeps the goals at {rate}."))
        }));
        self.limit.measured.get_or_insert_with(|| {
            let words = "No run has clearly kept or broken the goals.".to_string();
            Measured { seeds: 0, length_us: 0, burst: false, margin_percent: 0, words }
        });
        self.limit.runs += estimate.runs;
        let below = estimate.breaks_below.iter().filter(|it| Some(**it) < self.limit.rate());
        self.limit.breaks_below = below.copied().collect();
        self.limit.tell_breaks_below();
        if let Some(own) = own {
            self.warn(own).await?;
        }
        Ok(self.limit)
    }

    /// Tries all seeds, and last the text's own at the rate of the answer. Returns their number, or 0
    /// if no rate is known to hold.
    async fn search(&mut self, first: u32, most: u32) -> Result<u64, String> {
        let Some(top) = self.highest(0, (first, most), Doubt::Passes).await? else { return Ok(0) };
        let is_clear = self.own.as_ref().is_some_and(|it| it.verdict() == Some(true));
        let held =
            if is_clear { Some(top) } else { self.highest(0, (top, top), Doubt::Fails).await? };
        let events = self.own.as_ref().map_or(1, |it| it.trial.run.step_count().max(1));
        let mut seeds = (SEEDS_EVENTS / events).clamp(SEEDS.0, SEEDS.1);
        let start = held.map(|held| (held, self.with_headroom(held)));
        let mut rates = self.lower(1..seeds, start).await?;

        // Some seeds may keep a goal that others break at every rate. A property allows no such luck.
        let is_split = held.is_some()
            && self.lowest.as_ref().is_some_and(|it| broken_properties(&it.tried.goals).is_none());
        match rates {
            Some((_, safe)) if self.lowest.is_some() || self.doubt.is_some() => {
                self.find_luckiest(safe, first, most).await?;
            }
            None if is_split || self.doubt.is_some() => {
                self.luckiest = top;
                self.find_luckiest(top, first, most).await?;
            }
            _ => {}
        }
        if self.luckiest > 0 {
            let more = (LUCK_EVENTS / events).clamp(seeds, LUCK_SEEDS);
            (rates, seeds) = (self.lower(seeds..more, rates).await?, more);
        }
        let Some((_, safe)) = rates else { return Ok(0) };
        let is_known = self.own.as_ref().is_some_and(|it| it.tried.rate == safe && it.holds());
        let holds = is_known || self.highest(0, (safe, safe), Doubt::Fails).await?.is_some();
        Ok(if holds { seeds } else { 0 })
    }

    /// Lets some seeds lower two `rates`: the one that has held so far, and the answer below it.
    async fn lower(
        &mut self,
        seeds: ops::Range<u64>,
        rates: Option<(u32, u32)>,
    ) -> Result<Option<(u32, u32)>, String> {
        let Some((mut held, mut safe)) = rates else { return Ok(None) };
        for nth in seeds {
            let Some(rate) = self.highest(nth, (held, held), Doubt::Fails).await? else {
                return Ok(None);
            };
            if rate < held {
                // A rate that recovers from a burst has its headroom, except against rare failures.
                let has_headroom = self.has_burst && nth == 1 && !self.is_short();
                safe = safe.min(if has_headroom { rate } else { self.with_headroom(rate) });
            }
            held = rate;
        }
        Ok(Some((held, safe)))
    }

    /// The highest rate up to `most` at which the `nth` seed keeps the goals, searched from `first`.
    async fn highest(
        &mut self,
        nth: u64,
        (first, most): (u32, u32),
        doubt: Doubt,
    ) -> Result<Option<u32>, String> {
        let (mut search, mut next, mut held) = (Search::new(most), Some(first), None);
        while let Some(rate) = next {
            let burst = (rate + (rate * BURST_PERCENT).div_ceil(100)).min(MAX_RATE);
            let burst = Some(burst).filter(|it| nth == 1 && *it > rate);
            let run = self.play(nth, rate, burst, "Confirming").await?;
            if let Some(why) =
                run.trial.stopped.filter(|_| run.trial.run.now() < run.trial.scenario.until)
            {
                let error = format!("the run at {} was ended early: {why}", show_rate(rate));
                return held.map(Some).ok_or(error);
            }
            let (holds, run) = match run.verdict() {
                None if doubt == Doubt::Passes => (Some(true), run),
                None if nth > 0 && self.settled.contains(&rate) => (Some(true), run),
                None => self.settle(run).await?,
                verdict => (verdict, run),
            };

            next = search.next(rate, holds == Some(true), Some(rate));
            next = next.or(self.required.filter(|it| search.is_open(*it)));
            if holds == Some(true) {
                held = Some(rate);
                self.own = if nth == 0 { Some(run) } else { self.own.take() };
                continue;
            }
            // Lower rates would leave a doubt open as well, if no node is busy.
            let is_hopeless = match holds {
                None => held.is_none() && Usage::of(&run.trial).is_idle(),
                Some(_) => is_hopeless(&run),
            };
            if holds.is_some() {
                self.lowest = Some(run);
                self.doubt.take_if(|_| is_hopeless);
            }
            if is_hopeless {
                return Ok(None);
            }
        }
        Ok(held)
    }

    /// Adds seeds to a run that is too close to call. Returns their verdict, and a run that shows it.
    async fn settle(&mut self, run: Sustained) -> Result<(Option<bool>, Sustained), String> {
        let (rate, mut evidence) = (run.tried.rate, Evidence::default());
        let (mut next, mut examples) = (Some(run), [None, None]);
        while let Some(run) = next.take() {
            evidence.add(&run.tried.goals, run.trial.run.step_count());
            examples[usize::from(run.holds())].replace(run);
            if evidence.wants_more() {
                next = Some(self.play(LUCK_SEEDS + evidence.runs(), rate, None, "Sampling").await?);
            }
        }
        let (holds, [broken, kept]) = (evidence.holds(), examples);
        match holds {
            Some(true) => self.settled.push(rate),
            Some(false) => {}
            None => self.doubt = Some(format!("At {}, {}.", show_rate(rate), evidence.doubt())),
        }
        let example = if holds == Some(true) { kept.or(broken) } else { broken.or(kept) };
        Ok((holds, example.expect("the first run is one of them")))
    }

    /// Raises a rate in steps, until all seeds without a burst clearly break a goal. Up to the `estimate`,
    /// short runs hold, so a failure takes time and more seeds must show it.
    async fn find_luckiest(&mut self, from: u32, estimate: u32, most: u32) -> Result<(), String> {
        let mut events = 0;
        for nth in (0..LUCK_SEEDS).filter(|nth| *nth != 1) {
            while let rate = beyond(from.max(self.luckiest))
                && rate <= most
                && (nth < if rate <= estimate { SEEDS.1 } else { SEEDS.0 } || events < LUCK_EVENTS)
            {
                let run = self.play(nth, rate, None, "Trying").await?;
                if run.verdict() == Some(false) {
                    events += run.trial.run.step_count();
                    break;
                }
                (self.luckiest, events) = (rate, 0);
            }
        }
        Ok(())
    }

    /// Plays a long run with the `nth` seed. The progress names it after a `verb`.
    async fn play(
        &mut self,
        nth: u64,
        rate: u32,
        burst: Option<u32>,
        verb: &str,
    ) -> Result<Sustained, String> {
        let text = self.study.with_seed(nth)?.at_rate(rate, burst)?;
        let trial = Trial::new(text, self.lane, self.ignored)?;
        let has_burst = burst.is_some() && trial.steady_from.is_some();
        let doing = format!("{verb} {} with seed {}.", show_rate(rate), trial.scenario.setup.seed);
        self.limit.runs += 1;
        self.has_burst |= has_burst;
        Ok(Sustained::play(trial, rate, has_burst, &self.progress(doing)).await)
    }

    /// A round rate a little below one that has held, unless none has broken. A required one stays.
    fn with_headroom(&self, rate: u32) -> u32 {
        if self.lowest.is_none() {
            return rate;
        }
        let percent = if self.is_short() { HEADROOM.1 } else { HEADROOM.0 };
        let lower = rate - (rate * percent + 50) / 100;
        let round = if lower >= 500 { lower / 10 * 10 } else { lower };
        round.max(self.required.filter(|it| *it <= rate).unwrap_or(0))
    }

    fn is_short(&self) -> bool {
        self.own.as_ref().is_some_and(|it| it.trial.scenario.until < SHORT)
    }

    /// Says how the limit was measured. `run` is the one that holds, if one does.
    fn measured(&self, run: &Sustained, seeds: u64) -> Measured {
        let (length_us, burst) = (run.trial.scenario.until, self.has_burst && run.holds());
        let length = show_time(length_us);
        if !run.holds() {
            let words = format!("This was measured in a run of {length}.");
            return Measured { seeds: 0, length_us, burst, margin_percent: 0, words };
        }
        let rate = run.tried.rate;
        let farthest =
            self.limit.breaks.as_ref().map_or(rate, |it| it.rate).max(beyond(self.luckiest));
        let margin_percent = ((farthest - rate) * 100).div_ceil(rate).max(MARGIN);
        let how = match run.trial.steady_from {
            None => ", as written".to_string(),
            Some(_) if burst => format!(", one of them after {}", burst_words()),
            Some(_) => String::new(),
        };
        let words = match self.limit.range {
            Some(_) => format!(
                "The lower rate is confirmed with {seeds} seeds in runs of about {length}{how}."
            ),
            None => format!(
                "Confirmed with {seeds} seeds in runs of about {length}{how}. The margin is {margin_percent} %."
            ),
        };
        Measured { seeds, length_us, burst, margin_percent, words }
    }

    /// Says what the runs could not outlast, and whether a larger burst ends in a collapse.
    async fn warn(&mut self, own: Sustained) -> Result<(), String> {
        let Sustained { tried, too_slow, trial, .. } = own;
        drop(trial);
        if !too_slow.is_empty() {
            self.limit.is_cut_short = true;
            self.limit.remarks.push(format!(
                "Cannot tell whether this rate lasts: the limit on events ends a run before {}.",
                too_slow.join(" and ")
            ));
        }
        let burst = MAX_RATE.min(2 * tried.rate);
        if !self.has_burst || burst == tried.rate {
            return Ok(());
        }
        let trial =
            Trial::new(self.study.at_rate(tried.rate, Some(burst))?, self.lane, self.ignored)?;
        let (burst, length) = (show_rate(burst), show_time(BURST));
        let report = self.progress(format!("Trying a burst of {burst}."));
        self.limit.runs += 1;
        if let Some((errors, after)) = sustained::collapse(trial, &report).await {
            self.limit.remarks.push(format!(
                "At {}, the system does not recover from a burst of {burst} for {length}: {} later, {} of \
                 the requests still fail. Shorter queues or fewer retries keep servers from working for \
                 callers that have given up.",
                show_rate(tried.rate),
                show_time(after),
                show_share(errors)
            ));
        }
        Ok(())
    }

    fn progress(&self, doing: String) -> impl Fn(u32) + use<'a> {
        let report = self.report;
        move |percent| report(Progress { doing: doing.clone(), known: String::new(), percent })
    }
}

fn burst_words() -> String {
    format!("a burst of {BURST_PERCENT} % more for {}", show_time(BURST))
}

/// Returns true if a run breaks a goal that a lower rate would keep at most by chance.
fn is_hopeless(Sustained { trial, tried, .. }: &Sustained) -> bool {
    let usage = Usage::of(trial);
    let mut broken = tried.goals.iter().filter(|it| it.is_broken());
    usage.is_idle() && tried.rate <= FIRST_RATE
        || broken.all(|it| it.not_guaranteed.is_some()) && !usage.is_saturated()
}

/// The remarks on a run that holds when no rate breaks: why no higher one was tried, and how busy it is.
fn without_break(own: &Sustained) -> Vec<String> {
    let is_capped = own.tried.rate < MAX_RATE;
    let why = is_capped
        .then(|| "A run at a higher rate would exceed a limit of the simulation.".to_string());
    why.into_iter().chain(Usage::of(&own.trial).busiest()).collect()
}
