//! Runs a scenario to its end and evaluates its expectations.

use std::ops::Deref;

pub use super::answers::search_transactions;
pub use super::conclusion::Conclusion;
use super::conclusion::violation;
use super::fact::{Judged, Scene};
use super::{collapse, idle};
use crate::limits::MAX_EVENTS;
use crate::syntax::expect::{Expectation, Fact, HistoryFact, Op, When};
use crate::{Expect, FullScenario, Scenario};
use interleave_check::{Judgement, Limits, turns};
use interleave_model::types::{SECOND, Span, Time};
use interleave_sim::full_verdict::FullVerdict;
use interleave_sim::memory;
use interleave_sim::meter::Metric;
use interleave_sim::meter::SLICE;
use interleave_sim::session::{Session, Watch};
use interleave_sim::verdict::Verdict;
use interleave_sim::{HistoryChecker, RecoveryChecker};

/// How many nodes may be read to evaluate the facts of one run. A run that needs more is undecided.
pub const MAX_LOOKS: u64 = 1_000_000;

/// The property of the user's code that the search through its transactions belongs to.
const RIGHT_ANSWERS: &str = "right_answers";

/// Passing over this many expectations costs about as much as reading a node.
const EXPECTS_PER_LOOK: u64 = 16;

/// A run of a scenario that evaluates its expectations on the way.
pub struct Runner {
    scenario: Scenario,
    session: Box<dyn Session>,
    expects: Vec<Pending>,
    looks: u64,
    stopped: Option<&'static str>,
}

/// The result of a run.
#[doc(hidden)]
#[derive(Clone, Debug)]
pub struct Report {
    /// One for each `expect` line, in their order.
    pub outcomes: Vec<Outcome>,
    /// Violated properties that no `expect` line mentions, with the reasons.
    pub violations: Vec<String>,
    /// Undecided properties that no `expect` line mentions, with the reasons.
    pub doubts: Vec<String>,
    /// Why the run ended early, if it did.
    pub stopped: Option<&'static str>,
    /// How many events there were.
    pub steps: u64,
    /// The virtual time at the end.
    pub time: Time,
    /// The digest of everything that happened.
    pub digest: u64,
    /// The notes that the protocol reported, by their index in `Info::notes`.
    pub notes_reached: u128,
    /// Every property and its state at the end.
    pub verdicts: Vec<Verdict>,
    /// The protocol that ran beside this one, and its report.
    pub beside: Option<(&'static str, Box<Report>)>,
}

/// The result of one run.
///
/// Besides the fields below, it has these by dereferencing:
///
/// | member | content |
/// |---|---|
/// | `passed()`, `has_failed()` | whether all is as expected; whether something is not. With neither, the run is undecided |
/// | `failures()` | what has failed or is undecided, one line each |
/// | `outcomes` | an [`Outcome`] for each `expect` line |
/// | `violations` | the violated properties that no `expect` line mentions, with the reasons |
/// | `stopped` | why the run ended early, if it did |
/// | `steps`, `time`, `digest` | the number of events, the time at the end, and the digest of the run |
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct FullReport {
    /// The part that every release knows.
    #[doc(hidden)]
    pub report: Report,
    /// Every property and its state at the end.
    pub full_verdicts: Vec<FullVerdict>,
    /// The lines of actions that had no effect, with the reasons: a refused command, or a message that
    /// was not in flight. A refusal whose note the scenario expects is not among them.
    pub idle_actions: Vec<(u32, String)>,
    /// Why the run ends without getting back to work, if the real system would not either.
    pub collapse: Option<String>,
}

impl FullReport {
    /// Returns the part that a [`Report`] holds.
    #[doc(hidden)]
    pub fn into_released(self) -> Report {
        self.report
    }
}

impl Deref for FullReport {
    type Target = Report;

    fn deref(&self) -> &Report {
        &self.report
    }
}

/// The outcome of an expectation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outcome {
    /// The line of the `expect`.
    pub line: u32,
    /// What was expected.
    pub text: String,
    /// Whether it holds.
    pub conclusion: Conclusion,
    /// The position from which on that conclusion stands.
    pub since: Position,
}

/// A position of a run: how many events have happened, and the virtual time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Position {
    /// The number of events.
    pub step: u64,
    /// The virtual time.
    pub at: Time,
}

impl Position {
    fn of(session: &dyn Session) -> Position {
        Position { step: session.step_count(), at: session.now() }
    }

    /// Returns true if a run at position `other` has reached this one.
    pub fn reached_at(self, other: Position) -> bool {
        self.step <= other.step && self.at <= other.at
    }
}

impl Report {
    /// Whether everything is as expected.
    pub fn passed(&self) -> bool {
        self.failures().is_empty()
    }

    /// Returns true if something is not as expected. A run that neither passes nor fails is undecided.
    pub fn has_failed(&self) -> bool {
        self.outcomes.iter().any(|outcome| matches!(outcome.conclusion, Conclusion::Fails(_)))
            || !self.violations.is_empty()
            || self.beside.as_ref().is_some_and(|(_, report)| report.has_failed())
    }

    /// Returns what has failed or is undecided, one line each.
    pub fn failures(&self) -> Vec<String> {
        let failed =
            self.outcomes.iter().filter_map(|Outcome { line, text, conclusion, .. }| {
                match conclusion {
                    Conclusion::Holds => None,
                    Conclusion::Undecided(why) => {
                        Some(format!("line {line}: cannot decide `{text}`; {why}"))
                    }
                    Conclusion::Fails(why) => Some(format!("line {line}: expected {text}; {why}")),
                }
            });
        let stopped = self.stopped.map(|why| format!("the run was ended early: {why}"));
        let own = failed.chain(self.violations.iter().chain(&self.doubts).cloned()).chain(stopped);
        let beside = self.beside.iter().flat_map(|(id, report)| {
            report.failures().into_iter().map(move |failure| format!("{id} beside: {failure}"))
        });
        own.chain(beside).collect()
    }
}

/// An expectation and its state.
struct Pending {
    expect: Expect,
    state: State,
    /// A key or value of the run that its fact has missed only by its spelling.
    lookalike: Option<String>,
}

impl Pending {
    /// Says why it may hold by a slip: a line that rules out a misspelt value rules out nothing.
    fn slip(&self) -> Option<String> {
        let rules_out = match &self.expect.what {
            Expectation::Fact(When::Never, _) => true,
            Expectation::Fact(_, Fact::Field(field)) => field.op == Op::NotEqual,
            _ => false,
        };
        let found = self.lookalike.as_ref().filter(|_| rules_out)?;
        Some(format!("the run has `{found}`, which differs only in its spelling"))
    }
}

#[derive(Clone, PartialEq, Eq)]
enum State {
    /// Undecided. `Some` says why the fact did not hold when it was last evaluated.
    Open(Option<String>),
    Held(Position),
    Failed(Position, String),
    /// It is a share of the requests of a second that had none.
    Empty,
}

impl Runner {
    /// A run at its start.
    #[doc(hidden)]
    pub fn new(scenario: &Scenario, watch: Watch) -> Result<Runner, String> {
        Ok(Runner::with(scenario, scenario.start_alone(watch)?))
    }

    /// A run of a scenario at its start: 0, or 1 for the one beside it.
    pub fn of_lane(scenario: &FullScenario, lane: usize, watch: Watch) -> Result<Runner, String> {
        Ok(Runner::with(scenario.lane(lane)?, scenario.start_lane(lane, watch)?))
    }

    fn with(scenario: &Scenario, mut session: Box<dyn Session>) -> Runner {
        session.watch_actions();
        let expects = scenario.expects.iter().cloned();
        let expects = expects
            .map(|expect| Pending { expect, state: State::Open(None), lookalike: None })
            .collect();
        let scenario = scenario.clone();
        let mut runner = Runner { scenario, session, expects, looks: 0, stopped: None };
        runner.look();
        runner
    }

    /// The run.
    pub fn session(&mut self) -> &mut dyn Session {
        &mut *self.session
    }

    /// Executes the next event. Returns false if there is none, or the run is over.
    pub fn step(&mut self) -> bool {
        if self.stopped.is_some() {
            return false;
        }
        let next = self.session.next_at().filter(|&at| at <= self.scenario.until);
        // Clocks change between events, so a fact about a time is judged at that very time.
        while let Some(at) = self.next_named_time().filter(|at| next.is_none_or(|next| *at < next))
        {
            self.settle(at);
            self.session.run_to(at, 1);
            self.settle(at + 1);
        }
        self.settle(next.unwrap_or(Time::MAX));
        if next.is_none() {
            return false;
        }
        if let Err(why) = check_limits(&mut *self.session) {
            self.stopped = Some(why);
            return false;
        }
        self.session.step();
        self.look();
        if self.looks > MAX_LOOKS {
            self.stopped = Some("its expectations take too much work to check");
        }
        self.stopped.is_none()
    }

    /// Like [`Runner::finish_full`], for the part that a [`Report`] holds.
    #[doc(hidden)]
    pub fn finish(self, limits: &Limits) -> Report {
        self.finish_full(limits).into_released()
    }

    /// Runs to the end. `limits` bounds the work of each check of the clients' history.
    pub fn finish_full(mut self, limits: &Limits) -> FullReport {
        while self.step() {}
        if self.stopped.is_none() {
            // No event is left: only time passes.
            self.session.run_to(self.scenario.until, 1);
        }
        let mut verdicts = self.session.full_verdicts();
        self.search_transactions(&mut verdicts, limits);
        let outcomes = self.expects.iter().map(|pending| self.outcome(pending, &verdicts, limits));
        let report = Report {
            outcomes: outcomes.collect(),
            violations: self.violations(&verdicts),
            doubts: self.doubts(&verdicts),
            stopped: self.stopped,
            steps: self.session.step_count(),
            time: self.session.now(),
            digest: self.session.digest(),
            notes_reached: self.session.notes_reached(),
            verdicts: verdicts.iter().cloned().map(FullVerdict::into_released).collect(),
            beside: None,
        };
        let idle_actions = idle::actions(&self.scenario, &*self.session);
        let collapse = collapse::warning(self.scenario.entry, &*self.session);
        FullReport { report, full_verdicts: verdicts, idle_actions, collapse }
    }

    /// Completes the verdict on the answers of the user's code, unless the scenario itself expects
    /// them to be wrong.
    fn search_transactions(&self, verdicts: &mut [FullVerdict], limits: &Limits) {
        let refutes = |it: &Expect| {
            matches!(it.what, Expectation::History(HistoryFact::IsNot(_) | HistoryFact::Shows(_)))
        };
        let is_open = |it: &&mut FullVerdict| it.property.id == RIGHT_ANSWERS && !it.broken();
        if self.scenario.entry.runs_code()
            && !self.scenario.expects.iter().any(refutes)
            && let Some(answers) = verdicts.iter_mut().find(is_open)
        {
            match turns::finish(search_transactions(&*self.session, *limits)) {
                Ok(finding) => answers.verdict.finding = finding,
                Err(doubt) => answers.doubts.raise(doubt),
            }
        }
    }

    /// The first later time at which an open fact is to be judged, if there is one before the end.
    fn next_named_time(&mut self) -> Option<Time> {
        let later = self.session.now() + 1..=self.scenario.until;
        let times = open_facts(&mut self.expects).filter_map(|(when, ..)| match when {
            When::At(at) | When::During(at, _) => Some(at),
            _ => None,
        });
        times.filter(|at| later.contains(at)).min()
    }

    /// Evaluates the facts after an event, or before the first one.
    fn look(&mut self) {
        let here = Position::of(&*self.session);
        let scene = Scene::new(&*self.session);
        for (when, fact, state, lookalike) in open_facts(&mut self.expects) {
            state.follow(when, here, || scene.judge(fact));
            *lookalike = scene.take_lookalike().or(lookalike.take());
        }
        self.looks += scene.looks() + self.expects.len() as u64 / EXPECTS_PER_LOOK;
    }

    /// Decides the expectations about times before `next`, the time of the next event.
    fn settle(&mut self, next: Time) {
        let Position { step, at: now } = Position::of(&*self.session);
        let passed = |at: Time| Position { step, at: at.min(self.scenario.until) };
        let scene = Scene::new(&*self.session);
        for (when, fact, state, lookalike) in open_facts(&mut self.expects) {
            if matches!(fact, Fact::Load(fact) if fact.recent) {
                for at in slice_ends(now).take_while(|&at| at < next && at <= self.scenario.until) {
                    if matches!(state, State::Open(_)) {
                        state.follow(when, passed(at), || scene.judge_at(fact, at));
                    }
                }
                if !matches!(state, State::Open(_)) {
                    continue;
                }
            }
            match when {
                When::At(at) if at < next && scene.is_share_of_nothing(fact) => {
                    *state = State::Empty
                }
                When::At(at) if at < next => {
                    *state = match scene.judge(fact) {
                        Ok(()) => State::Held(passed(at)),
                        Err(why) => State::Failed(passed(at), why),
                    };
                }
                When::By(until) if until < next => {
                    let State::Open(why) = state else { continue };
                    let why = why.take().unwrap_or_else(|| "it did not hold".to_string());
                    *state = State::Failed(passed(until), why);
                }
                When::During(from, to) if from < next => {
                    if now <= from {
                        state.keep(scene.judge(fact), passed(from));
                    }
                    if to < next && *state == State::Open(None) {
                        *state = State::Held(passed(to));
                    }
                }
                _ => {}
            }
            *lookalike = scene.take_lookalike().or(lookalike.take());
        }
        self.looks += scene.looks();
    }

    /// The outcome of an expectation at the end of the run.
    fn outcome(&self, pending: &Pending, verdicts: &[FullVerdict], limits: &Limits) -> Outcome {
        let (run, mut since) = (&*self.session, Position::of(&*self.session));
        let Expect { line, text, what } = pending.expect.clone();
        if let Expectation::Holds(place) | Expectation::Violated(place) = what
            && let Some(finding) = verdicts[place].failure()
        {
            since = Position { step: finding.step, at: finding.at };
        }
        let unfinished = || Conclusion::Undecided("the run did not get that far".to_string());
        let arrivals = || run.truth()?.meter()?.total(Metric::Arrived).filter(|it| *it > 0);
        let conclusion = match (what, &pending.state) {
            (Expectation::Fact(_, Fact::Load(it)), _)
                if it.metric != Metric::Arrived && arrivals().is_none() =>
            {
                Conclusion::Undecided("no request of a `load` has arrived".to_string())
            }
            (_, State::Empty) => {
                Conclusion::Undecided("no request has ended in that second".to_string())
            }
            (_, State::Held(position)) => {
                since = *position;
                Conclusion::Holds
            }
            (_, State::Failed(position, why)) => {
                since = *position;
                Conclusion::Fails(why.clone())
            }
            (Expectation::Holds(place), _) if verdicts[place].failure().is_some() => {
                Conclusion::on_property(&verdicts[place], run)
            }
            (Expectation::Violated(place), _) if verdicts[place].failure().is_some() => {
                Conclusion::Holds
            }
            _ if self.stopped.is_some() => unfinished(),
            (Expectation::Fact(When::Always | When::Never, _), _) => Conclusion::Holds,
            (Expectation::Fact(..), _) => unfinished(),
            (Expectation::Holds(_), _)
                if let Some(blame) = self.scenario.entry.kind.given.blame(run.setup()) =>
            {
                // The properties are checked step by step, on top of a sound start.
                Conclusion::Undecided(blame)
            }
            (Expectation::Holds(place), _) => Conclusion::on_property(&verdicts[place], run),
            (Expectation::Violated(_), _) => Conclusion::Fails("it was not violated".to_string()),
            (Expectation::Recovered(is_wanted), _) => {
                Conclusion::on_recovery(run.recovery_with(RecoveryChecker::link()), is_wanted)
            }
            (Expectation::History(fact), _) => {
                Conclusion::on_history(fact, &self.judge(fact, limits))
            }
        };
        let slip = pending.slip().map_or(Conclusion::Holds, Conclusion::Undecided);
        Outcome { line, text, conclusion: conclusion.max(slip), since }
    }

    /// Checks the clients' history against an expectation.
    fn judge(&self, fact: HistoryFact, limits: &Limits) -> Judgement {
        let promise = match fact {
            HistoryFact::Is(promise) | HistoryFact::IsNot(promise) => promise,
            HistoryFact::Shows(_) => self.session.promise(),
        };
        turns::finish(self.session.judge_with(HistoryChecker::link(), promise, *limits))
    }

    /// The violated properties that are promised and that no `expect` line mentions.
    fn violations(&self, verdicts: &[FullVerdict]) -> Vec<String> {
        let broken = self.unmentioned(verdicts).filter(|verdict| verdict.breaks_promise());
        broken
            .filter_map(|verdict| {
                let why = violation(verdict.finding.as_ref()?, &*self.session);
                Some(format!("{} is violated, which was not expected; {why}", verdict.property.id))
            })
            .collect()
    }

    /// The undecided properties that no `expect` line mentions. A violation has decided the run.
    fn doubts(&self, verdicts: &[FullVerdict]) -> Vec<String> {
        let is_decided = verdicts.iter().any(FullVerdict::breaks_promise);
        let open = self.unmentioned(verdicts).filter(|_| !is_decided);
        open.filter_map(FullVerdict::undecided).collect()
    }

    fn unmentioned<'a>(
        &self,
        verdicts: &'a [FullVerdict],
    ) -> impl Iterator<Item = &'a FullVerdict> {
        let is_mentioned = |place: usize| {
            self.expects.iter().any(|pending| match pending.expect.what {
                Expectation::Holds(property) | Expectation::Violated(property) => property == place,
                _ => false,
            })
        };
        verdicts.iter().enumerate().filter(move |(place, _)| !is_mentioned(*place)).map(|it| it.1)
    }
}

/// The facts that are still undecided, each with the time for which it is expected and its lookalike.
fn open_facts(
    expects: &mut [Pending],
) -> impl Iterator<Item = (When, &Fact, &mut State, &mut Option<String>)> {
    expects.iter_mut().filter_map(|Pending { expect, state, lookalike }| match &expect.what {
        Expectation::Fact(when, fact) if matches!(state, State::Open(_)) => {
            Some((*when, fact, state, lookalike))
        }
        _ => None,
    })
}

/// The times at which the last second of the load can change, if no event follows the one at `now`.
fn slice_ends(now: Time) -> impl Iterator<Item = Time> {
    (1..=SECOND / SLICE + 1).map(move |nth| (now / SLICE + nth) * SLICE)
}

impl State {
    /// Evaluates an open fact at a position, if it is expected for a period that contains it.
    fn follow(&mut self, when: When, here: Position, holds: impl Fn() -> Judged) {
        match when {
            When::By(until) if here.at <= until => {
                *self = match holds() {
                    Ok(()) => State::Held(here),
                    Err(why) => State::Open(Some(why)),
                };
            }
            When::During(from, to) if from < here.at && here.at <= to => self.keep(holds(), here),
            When::Always => self.keep(holds(), here),
            When::Never if holds().is_ok() => {
                *self = State::Failed(here, format!("at {} it was true", Span(here.at)));
            }
            _ => {}
        }
    }

    /// Fails at `position` if the fact, which must hold throughout, does not hold there.
    fn keep(&mut self, judged: Judged, position: Position) {
        if let Err(why) = judged {
            *self = State::Failed(position, format!("at {}, {why}", Span(position.at)));
        }
    }
}

/// Returns an error that names the limit if a run has reached one.
pub fn check_limits(session: &mut dyn Session) -> Result<(), &'static str> {
    if session.step_count() >= MAX_EVENTS {
        return Err("it has too many events");
    }
    memory::has_room(session).then_some(()).ok_or(memory::SPENT)
}

/// The number of events between two checks of the limits.
const AT_ONCE: u64 = 64;

/// Runs up to a time. The error names the limit that the run reached before.
pub fn advance(session: &mut dyn Session, until: Time) -> Result<(), &'static str> {
    // Two runs side by side may go a few events further.
    while session.run_to(until, AT_ONCE) >= AT_ONCE {
        check_limits(session)?;
    }
    Ok(())
}

/// Runs a scenario to its end and checks every property. Each of two runs side by side is evaluated
/// on its own.
#[doc(hidden)]
pub fn run(scenario: &Scenario) -> Result<Report, String> {
    let mut report = Runner::new(scenario, Watch::PROPERTIES)?.finish(&Limits::default());
    if let Some(beside) = &scenario.beside {
        report.beside = Some((beside.entry.info.id, Box::new(run(beside)?)));
    }
    Ok(report)
}

/// Like [`run`], for everything that a text gives.
#[doc(hidden)]
pub fn run_full(scenario: &FullScenario) -> Result<Report, String> {
    Ok(joined(scenario, &run_lanes(scenario)?))
}

/// Runs a scenario to its end, and checks every property and expectation. Returns the report of the
/// run, and then that of the one beside it.
pub fn run_lanes(scenario: &FullScenario) -> Result<Vec<FullReport>, String> {
    let runners =
        (0..scenario.lanes().count()).map(|it| Runner::of_lane(scenario, it, Watch::PROPERTIES));
    runners.map(|runner| Ok(runner?.finish_full(&Limits::default()))).collect()
}

/// Combines the result of [`run_lanes`] into one report.
#[doc(hidden)]
pub fn joined(scenario: &Scenario, lanes: &[FullReport]) -> Report {
    let beside = scenario.beside.as_ref().zip(lanes.get(1));
    let beside = beside.map(|(lane, it)| (lane.entry.info.id, Box::new(it.report.clone())));
    Report { beside, ..lanes[0].report.clone() }
}
