//! One run of a study, judged by its goals.

use serde::{Deserialize, Serialize};

use super::goal::{Goal, Standing};
use super::study::{blueprint, read};
use super::{backlog, hidden};
use interleave_check::turns::end_turn;
use interleave_design::Blueprint;
use interleave_model::types::{NodeId, SECOND, Time};
use interleave_scenario::Scenario;
use interleave_scenario::expect::{Expectation, LoadFact};
use interleave_scenario::limits::MAX_TIME;
use interleave_scenario::run::check_limits;
use interleave_sim::Curve;
use interleave_sim::meter::{Metric, SLICE};
use interleave_sim::session::{Session, Watch};

/// The number of events in a turn.
const TURN: u64 = 256;
/// If 1 % of the requests fail, one of so many does with a probability of 95 %.
const SAMPLE: u64 = 300;
/// The longest time for which a run goes on to collect them.
const SAMPLING_MAX: Time = 60 * SECOND;

/// What a question is doing.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Progress {
    /// A sentence.
    pub doing: String,
    /// What it has found so far, in a sentence; may be empty.
    pub known: String,
    /// How much of its present work is done, in per cent.
    pub percent: u32,
}

/// A run that can be continued.
pub struct Trial {
    /// The text, with the run beside it.
    pub text: String,
    pub scenario: Scenario,
    pub design: Option<Blueprint>,
    pub run: Box<dyn Session>,
    /// The time from which the load is steady, if it is.
    pub steady_from: Option<Time>,
    /// The limit that has ended it early.
    pub stopped: Option<&'static str>,
    goals: Vec<Goal>,
    /// The goals that do not count, as they follow `expect`.
    ignored: Vec<String>,
}

impl Trial {
    /// Starts one of the runs of a text.
    pub fn new(
        (text, steady_from): (String, Option<Time>),
        lane: usize,
        ignored: &[String],
    ) -> Result<Trial, String> {
        let full = read(&text)?;
        let run = full.start_lane(lane, Watch::PROPERTIES)?;
        let scenario = full.lanes().nth(lane).unwrap_or(&full).clone();
        let mut ignored = ignored.to_vec();
        ignored.extend(scenario.expects.iter().filter_map(|expect| match expect.what {
            Expectation::Violated(at) => Some(Goal::Property(&run.info().properties[at]).expect()),
            _ => None,
        }));
        let mut goals = Goal::all(&scenario);
        goals.retain(|goal| !ignored.contains(&goal.expect()));
        let design = blueprint(&scenario);
        Ok(Trial { text, scenario, design, run, steady_from, stopped: None, goals, ignored })
    }

    /// Runs to the end.
    pub async fn finish(&mut self, report: &dyn Fn(u32)) {
        self.run_to(self.scenario.until, report).await;
    }

    /// Runs to the end, or until a goal cannot hold any more. Returns true if all goals hold.
    pub async fn decide(&mut self, report: &dyn Fn(u32)) -> bool {
        let expected = Curve::expected_requests(&self.scenario.setup.script, self.scenario.until);
        // Five standard deviations of a Poisson process.
        let requests = expected + 5 * expected.isqrt() + 5;
        // The next rate is estimated from a second of this one.
        self.run_to(self.steady_from.map_or(0, |from| from + SECOND), report).await;
        while self.stopped.is_none() && self.run.now() < self.scenario.until {
            let meter = self.run.truth().and_then(|truth| truth.meter());
            let is_lost = |goal: &Goal| match goal {
                Goal::Load(_) => meter.is_some_and(|meter| goal.is_out_of_reach(meter, requests)),
                Goal::Property(_) => goal.standing(&*self.run).is_broken(),
            };
            if self.goals.iter().any(is_lost) {
                return false;
            }
            self.run_to((self.run.now() / SLICE + 1) * SLICE, report).await;
        }
        self.stopped.is_none() && !self.standings().iter().any(Standing::is_broken)
    }

    /// A last second with few requests can keep a bound on their share by luck. This plays further
    /// seconds, and if their mean breaks the bound, returns the end of the first that does.
    pub async fn relapse(mut self) -> Option<Time> {
        let (end, script) = (self.scenario.until, &self.scenario.setup.script);
        let sent = |time| Curve::expected_requests(script, time);
        let rate = sent(end) - sent(end.saturating_sub(SECOND));
        let more = SAMPLING_MAX.min(SAMPLE.checked_div(rate)? * SECOND);
        self.scenario.until = MAX_TIME.min(end + more);

        let bounds = self.goals.iter().filter_map(|goal| match goal {
            Goal::Load(fact) if fact.recent && fact.is_share => Some((fact.clone(), Vec::new())),
            _ => None,
        });
        let mut bounds: Vec<(LoadFact, Vec<(Time, u64)>)> = bounds.collect();
        while !bounds.is_empty() && self.stopped.is_none() && self.run.now() < self.scenario.until {
            self.run_to(self.run.now() + SECOND, &|_| ()).await;
            for (fact, shares) in &mut bounds {
                let share = Goal::Load(fact.clone()).standing(&*self.run).number;
                shares.extend(share.map(|share| (self.run.now(), share)));
            }
        }
        bounds.iter().find_map(|(fact, shares)| {
            let breaks = |share| !fact.op.compare(share, fact.value);
            let (first, _) = shares.iter().find(|(_, share)| breaks(*share))?;
            let sum: u64 = shares.iter().map(|(_, share)| share).sum();
            breaks(sum / shares.len() as u64).then_some(*first)
        })
    }

    /// Runs up to a time, and reports the per cent of the whole run that are done.
    pub async fn run_to(&mut self, time: Time, report: &dyn Fn(u32)) {
        let until = self.scenario.until;
        while self.stopped.is_none() && self.run.run_to(time.min(until), TURN) >= TURN {
            self.stopped = check_limits(&mut *self.run).err();
            report((self.run.now() * 100 / until) as u32);
            end_turn().await;
        }
        end_turn().await;
    }

    /// The goals of the text, and then those that need no line and that are broken: the promised
    /// properties, that no backlog grows, and that queues give up no messages.
    pub fn standings(&self) -> Vec<Standing> {
        let run = &*self.run;
        let judged = |goal: &Goal| match (goal, goal.standing(run)) {
            (Goal::Load(_), it) => Standing { holds: it.holds.or(Some(false)), ..it },
            (Goal::Property(_), it) => it,
        };
        let mut standings: Vec<Standing> = self.goals.iter().map(judged).collect();
        for verdict in run.full_verdicts().iter().filter(|it| it.breaks_promise()) {
            let goal = Goal::Property(verdict.property);
            let known = standings.iter().filter_map(|it| it.expect.as_ref()).chain(&self.ignored);
            if !Vec::from_iter(known).contains(&&goal.expect()) {
                standings.push(goal.standing(run));
            }
        }
        standings.extend(hidden::unwritten_goals(run, self.design.as_ref(), self.steady_from));
        standings
    }

    /// See [`hidden::failed_calls`].
    pub fn failed_calls(&self) -> Vec<String> {
        self.design.iter().flat_map(|design| hidden::failed_calls(&*self.run, design)).collect()
    }

    /// The node whose backlog grows without bound, and its length.
    pub fn backlog(&self) -> Option<(NodeId, u32)> {
        backlog::growing(&*self.run, self.design.as_ref(), self.steady_from.unwrap_or(0))
    }

    /// Returns true if only bounds on the whole run are broken, and the last second keeps them all.
    pub fn has_recovered(&self) -> bool {
        let standings = self.standings();
        let (mut broken, run) = (standings.iter().filter(|it| it.is_broken()), &*self.run);
        let mut at_last = self.goals.iter().filter_map(Goal::at_last);
        broken.clone().next().is_some()
            && broken.all(|it| it.number.is_some())
            && at_last.all(|goal| goal.standing(run).holds == Some(true))
    }

    /// The broken properties as they follow `expect`, if no other goal is broken.
    pub fn broken_properties(&self) -> Option<Vec<String>> {
        let broken = self.standings().into_iter().filter(Standing::is_broken);
        broken.map(|it| it.expect.filter(|expect| expect.starts_with("always"))).collect()
    }

    /// A metric of the run so far.
    pub fn total(&self, metric: Metric) -> u64 {
        self.run.truth().map_or(0, |truth| truth.total(metric))
    }
}
