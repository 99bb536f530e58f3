//! The state of a scenario's `expect` lines while its run is watched.
//!
//! The scenario runs once in the background, with the runner that tests and the command line also
//! use. It determines the position from which each outcome is certain. So playing and stepping back
//! only need a comparison, and only an edit or an intervention starts another run.

use std::cell::Cell;
use std::rc::Rc;

use yew::{hook, use_effect_with, use_state};

use crate::check::Limits;
use crate::player::scene::Scene;
use crate::scenario::run::{Conclusion, Outcome, Position, Runner};
use crate::scenario::{FullScenario, LANES, parse_full};
use crate::sim::session::Watch;
use crate::types::Time;
use crate::ui::hooks::browser;
use interleave_model::sort::SortShort;

/// The length of one slice of the run, and of the pause after it, in milliseconds.
pub const SLICE_MS: f64 = 5.0;
pub const PAUSE_MS: f64 = 15.0;
/// The maximum work for one check of the clients' history.
const LIMITS: Limits = Limits { states: 20_000 };
/// A position that no run reaches.
const NEVER: Position = Position { step: u64::MAX, at: Time::MAX };

/// An `expect` line.
#[derive(Clone, Debug, PartialEq)]
pub struct Expectation {
    /// The line, from 1.
    pub line: u32,
    /// What is expected.
    pub text: String,
    /// The outcome in each run that the line applies to: one run, or both of two.
    outcomes: Vec<LaneOutcome>,
}

/// An outcome, and the index of its run. No run reaches it until the one in the background has ended.
type LaneOutcome = (usize, Outcome);

/// The state of an expectation at one position.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Status {
    /// It is met.
    Met,
    /// Its outcome is not certain yet.
    Pending,
    /// The run has neither confirmed nor refuted it.
    Undecided,
    /// It has failed.
    Failed,
}

impl Status {
    /// Returns its name.
    pub fn word(self) -> &'static str {
        match self {
            Status::Met => "met",
            Status::Pending => "pending",
            Status::Undecided => "undecided",
            Status::Failed => "failed",
        }
    }

    /// Returns its sign.
    pub fn sign(self) -> &'static str {
        match self {
            Status::Met => "✓",
            Status::Pending => "○",
            Status::Undecided => "?",
            Status::Failed => "✗",
        }
    }

    /// Returns the state of one run's outcome at the position that a scene shows.
    fn of((lane, outcome): &LaneOutcome, scene: &Scene) -> Status {
        let beside = scene.beside.as_deref().filter(|_| scene.lane != *lane);
        let scene = beside.unwrap_or(scene);
        let here = Position { step: scene.step, at: scene.now };
        match outcome.conclusion {
            _ if !outcome.since.reached_at(here) => Status::Pending,
            Conclusion::Holds => Status::Met,
            Conclusion::Undecided(_) => Status::Undecided,
            Conclusion::Fails(_) => Status::Failed,
        }
    }
}

impl Expectation {
    /// Groups the outcomes of `runs` runs by their lines.
    fn of_lines(mut outcomes: Vec<LaneOutcome>, runs: usize) -> Vec<Expectation> {
        outcomes.sort_short_by_key(|(lane, outcome)| (outcome.line, *lane));
        let lines = outcomes.chunk_by(|(_, one), (_, next)| one.line == next.line);
        let expectation = |outcomes: &[LaneOutcome]| {
            let (lane, Outcome { line, text, .. }) = &outcomes[0];
            let one = outcomes.len() < runs;
            let text = if one { format!("{} {text}", LANES[*lane]) } else { text.clone() };
            Expectation { line: *line, text, outcomes: outcomes.to_vec() }
        };
        lines.map(expectation).collect()
    }

    /// Returns its state at the position that a scene shows: met if it is met in every run.
    pub fn status(&self, scene: &Scene) -> Status {
        let states = self.outcomes.iter().map(|outcome| Status::of(outcome, scene));
        states.max().unwrap_or(Status::Pending)
    }

    /// Returns why it has failed or is undecided, with the run if it speaks of two.
    pub fn failure(&self, scene: &Scene) -> Option<String> {
        let status = Some(self.status(scene)).filter(|status| *status > Status::Pending)?;
        let (lane, outcome) = self.outcomes.iter().find(|it| Status::of(it, scene) == status)?;
        let why = outcome.conclusion.reason()?.replace('`', "");
        Some(if self.outcomes.len() > 1 { format!("{} run: {why}", LANES[*lane]) } else { why })
    }

    /// Returns the time since which the outcome is certain, once that is known.
    pub fn decided_at(&self) -> Option<Time> {
        self.outcomes.iter().map(|(_, it)| it.since.at).max().filter(|at| *at != NEVER.at)
    }
}

/// Returns the expectations of a scenario text, in the order of their lines.
#[hook]
pub fn use_expectations(text: Rc<str>) -> Rc<Vec<Expectation>> {
    let known = use_state(|| (Rc::<str>::default(), Rc::<Vec<Expectation>>::default()));
    let setter = known.setter();
    use_effect_with(text.clone(), move |text| {
        let current = Rc::new(Cell::new(true));
        let expects =
            |scenario: &FullScenario| scenario.lanes().any(|lane| !lane.expects.is_empty());
        if text.contains("expect")
            && let Some(scenario) = parse_full(text).ok().filter(expects)
        {
            let text = text.clone();
            let publish = move |list| setter.set((text.clone(), Rc::new(list)));
            publish(pending(&scenario));
            Evaluation::new(scenario).advance(current.clone(), publish);
        }
        move || current.set(false)
    });
    let (of, list) = &*known;
    if *of == text { list.clone() } else { Rc::default() }
}

/// Returns the expectations with pending outcomes.
fn pending(scenario: &FullScenario) -> Vec<Expectation> {
    let lanes = scenario.lanes().enumerate();
    let all = lanes.flat_map(|(lane, scenario)| {
        scenario.expects.iter().map(move |expect| {
            let (line, text) = (expect.line, expect.text.clone());
            (lane, Outcome { line, text, conclusion: Conclusion::Holds, since: NEVER })
        })
    });
    Expectation::of_lines(all.collect(), scenario.lanes().count())
}

/// Runs that are still to be evaluated, and the outcomes of the others.
struct Evaluation {
    runs: usize,
    runners: Vec<(usize, Runner)>,
    done: Vec<LaneOutcome>,
}

impl Evaluation {
    fn new(scenario: FullScenario) -> Evaluation {
        let lanes = scenario.lanes().enumerate().filter(|(_, lane)| !lane.expects.is_empty());
        let start =
            |(lane, _)| Some((lane, Runner::of_lane(&scenario, lane, Watch::PROPERTIES).ok()?));
        let (runs, done) = (scenario.lanes().count(), Vec::new());
        Evaluation { runs, runners: lanes.filter_map(start).collect(), done }
    }

    /// Runs a slice, then the next one after a pause, while `current` is true. Publishes the outcomes
    /// when all runs have ended.
    fn advance(mut self, current: Rc<Cell<bool>>, publish: impl Fn(Vec<Expectation>) + 'static) {
        let begin = browser::now_ms();
        while let Some((_, runner)) = self.runners.last_mut() {
            while runner.step() {
                if runner.session().step_count() % 32 == 0 && browser::now_ms() - begin > SLICE_MS {
                    browser::later(PAUSE_MS, move || {
                        if current.get() {
                            self.advance(current, publish);
                        }
                    });
                    return;
                }
            }
            let (lane, runner) = self.runners.pop().expect("it was the last one");
            let full = runner.finish_full(&LIMITS);
            self.done.extend(full.report.outcomes.into_iter().map(|outcome| (lane, outcome)));
        }
        publish(Expectation::of_lines(self.done, self.runs));
    }
}
