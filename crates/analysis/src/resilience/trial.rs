//! One run of a study, judged by its goals.

use serde::{Deserialize, Serialize};

use super::goal::{Goal, Standing};
use super::record::Record;
use super::study::{blueprint, ending_at, read};
use super::{backlog, hidden};
use interleave_check::turns::end_turn;
use interleave_design::Blueprint;
use interleave_model::types::{NodeId, SECOND, Time};
use interleave_scenario::expect::Expectation;
use interleave_scenario::limits::MAX_TIME;
use interleave_scenario::run::check_limits;
use interleave_scenario::{Document, Scenario};
use interleave_sim::Curve;
use interleave_sim::meter::{Meter, Metric, SLICE};
use interleave_sim::session::{Session, Watch};

/// The number of events in a turn.
const TURN: u64 = 256;
/// The same while a goal must hold at every moment. It is judged after each turn.
const WATCHED_TURN: u64 = 16;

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
    pub goals: Vec<Goal>,
    pub record: Record,
    /// See [`hidden::not_guaranteed`].
    not_guaranteed: Vec<(String, &'static str)>,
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
        Ok(Trial {
            text,
            design: blueprint(&scenario),
            scenario,
            run,
            steady_from,
            stopped: None,
            record: Record::new(&goals),
            goals,
            not_guaranteed: hidden::not_guaranteed(&full, lane),
            ignored,
        })
    }

    /// Moves the end of the run and of its text to a whole second.
    pub fn end_at(&mut self, until: Time) {
        self.scenario.until = until.next_multiple_of(SECOND).min(MAX_TIME);
        self.text = self.text_until(self.scenario.until);
    }

    /// Its text with another end.
    pub fn text_until(&self, until: Time) -> String {
        ending_at(&Document::parse(&self.text), until)
    }

    /// The whole second at which it will have had so many events, at the pace of its last second.
    pub fn time_of(&self, events: u64) -> Time {
        let left = events.saturating_sub(self.run.step_count());
        MAX_TIME.min((self.run.now() / SECOND + left / self.record.pace().max(1)) * SECOND)
    }

    /// Runs to the end.
    pub async fn finish(&mut self, report: &dyn Fn(u32)) {
        self.run_to(self.scenario.until, report).await;
    }

    /// Runs to the end, or until a goal cannot hold any more. Returns true if all goals hold.
    pub async fn decide(&mut self, report: &dyn Fn(u32)) -> bool {
        let requests = self.most_requests(0, self.scenario.until);
        // The next rate is estimated from a second of this one.
        self.run_to(self.steady_from.map_or(0, |from| from + SECOND), report).await;
        while !self.has_ended() {
            if self.has_lost_for_good() || self.is_out_of_reach(self.meter(), requests) {
                return false;
            }
            self.run_to((self.run.now() / SLICE + 1) * SLICE, report).await;
        }
        self.stopped.is_none() && !self.standings().iter().any(Standing::is_broken)
    }

    /// Returns true at its end, or at a limit.
    pub fn has_ended(&self) -> bool {
        self.stopped.is_some() || self.run.now() >= self.scenario.until
    }

    /// The most requests that can be expected in a period: five standard deviations of a Poisson process.
    pub fn most_requests(&self, from: Time, to: Time) -> u64 {
        let sent = |time| Curve::expected_requests(&self.scenario.setup.script, time);
        let expected = sent(to) - sent(from);
        expected + 5 * expected.isqrt() + 5
    }

    /// Returns true if it has broken a goal that must hold at every moment.
    pub fn has_lost_for_good(&self) -> bool {
        self.record.first_breach().is_some() || self.first_violation().is_some()
    }

    /// The time at which a property among its goals was violated first.
    pub fn first_violation(&self) -> Option<Time> {
        let is_goal =
            |id| self.goals.iter().any(|it| matches!(it, Goal::Property(it) if it.id == id));
        let verdicts = self.run.full_verdicts().into_iter().filter(|it| is_goal(it.property.id));
        verdicts.filter_map(|it| Some(it.finding.as_ref()?.at)).min()
    }

    /// Returns true if a meter cannot keep a goal any more, even after so many `requests`.
    pub fn is_out_of_reach(&self, meter: Option<&Meter>, requests: u64) -> bool {
        meter.is_some_and(|meter| self.goals.iter().any(|it| it.is_out_of_reach(meter, requests)))
    }

    /// Runs up to a time, and reports the per cent of the whole run that are done.
    pub async fn run_to(&mut self, time: Time, report: &dyn Fn(u32)) {
        let (until, time) = (self.scenario.until, time.min(self.scenario.until));
        let turn = if self.record.is_watching() { WATCHED_TURN } else { TURN };
        while self.stopped.is_none() {
            let next = time.min((self.run.now() / SLICE + 1) * SLICE);
            let has_arrived = self.run.run_to(next, turn) < turn;
            self.record.look(&*self.run, &self.goals, has_arrived);
            self.stopped = check_limits(&mut *self.run).err();
            report((self.run.now() * 100 / until) as u32);
            end_turn().await;
            if has_arrived && next == time {
                return;
            }
        }
    }

    /// The goals of the text, and then those that need no line and that are broken: the promised
    /// properties, that no backlog grows, and that queues give up no messages.
    pub fn standings(&self) -> Vec<Standing> {
        let run = &*self.run;
        let mut standings = Vec::from_iter((0..self.goals.len()).map(|it| self.standing(it)));
        for verdict in run.full_verdicts().iter().filter(|it| it.breaks_promise()) {
            let goal = Goal::Property(verdict.property);
            let known = standings.iter().filter_map(|it| it.expect.as_ref()).chain(&self.ignored);
            if !Vec::from_iter(known).contains(&&goal.expect()) {
                standings.push(goal.standing(run));
            }
        }
        standings.extend(hidden::unwritten_goals(run, self.design.as_ref(), self.steady_from, &[]));
        standings
    }

    fn standing(&self, place: usize) -> Standing {
        let (goal, mut it) = (&self.goals[place], self.goals[place].standing(&*self.run));
        match (goal, self.record.breach(place)) {
            (Goal::Load(_), _) => it.holds = it.holds.or(Some(false)),
            (Goal::Bound(_), Some(breach)) => (it.holds, it.value) = (Some(false), breach),
            (Goal::Bound(_), None) => it.holds = it.holds.or(Some(true)),
            (Goal::Property(_), _) => {
                let why = self.not_guaranteed.iter().find(|(expect, _)| *expect == goal.expect());
                it.not_guaranteed = why.map(|(_, why)| why.to_string());
            }
        }
        it
    }

    /// The time at which some broken goals begin to fail.
    pub fn failure_time(&self, goals: &[Standing]) -> Time {
        let is_broken = |place: &usize| {
            let expect = Some(self.goals[*place].expect());
            goals.iter().any(|it| it.is_broken() && it.expect == expect)
        };
        let onsets = (0..self.goals.len()).filter(is_broken).filter_map(|it| self.record.onset(it));
        let first = onsets.chain(self.first_violation()).min();
        first.or(self.steady_from).unwrap_or(0).min(self.run.now())
    }

    /// The measurements of the load.
    pub fn meter(&self) -> Option<&Meter> {
        self.run.truth()?.meter()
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

    /// A metric of the run so far.
    pub fn total(&self, metric: Metric) -> u64 {
        self.run.truth().map_or(0, |truth| truth.total(metric))
    }
}
