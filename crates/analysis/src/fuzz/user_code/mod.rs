//! Tries to break the user's code: random runs with one kind of fault after another.
//!
//! The first failure is shrunk to a few actions. The same plan gives the same result on every machine,
//! so a plan can define a task.

mod cause;
mod mishaps;
mod runs;
mod series;
mod smallest;
mod stage;
mod timed;

use std::cell::Cell;

use serde::{Deserialize, Serialize};

use crate::fuzz::Violation;
use crate::fuzz::shrink::Shrinking;
#[doc(hidden)]
pub use cause::{Explanation, Inquiry};
use interleave_blocks::phrases::counted;
use interleave_model::sort::SortShort;
use interleave_model::view::Panel;
use interleave_scenario::Scenario;
use interleave_sim::action::Action;
use interleave_sim::doubt::{Doubt, Doubts};
use interleave_sim::session::{Session, Watch};
use interleave_user_code::COST;
pub use mishaps::Mishap;
use runs::Runs;
use series::{EFFORT_PER_RUN, Series, Tried};
use smallest::smallest;
pub use stage::Stage;
#[cfg(not(target_arch = "wasm32"))]
#[doc(hidden)]
pub use timed::{Arena, Means, Mind};

/// The usual number of runs of each stage.
pub const RUNS: u32 = 50;
/// The first runs may use the effort of this many more.
const ADVANCE: u64 = 20;

/// What to try.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Plan {
    /// The kinds of fault in their order. Each stage also has some faults of those before it.
    pub stages: Vec<Stage>,
    /// The number of runs of each stage.
    pub runs: u32,
    /// The seed of each stage's first run. The others count on from it.
    pub first_seed: u64,
    /// True if the runs have `strict=off`.
    #[doc(hidden)]
    #[serde(default)]
    pub is_lenient: bool,
    /// What keeps code that survives all runs from passing.
    pub rigour: Rigour,
}

/// Which doubts leave a test undecided.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Rigour {
    /// All of them.
    #[default]
    Full,
    /// All but a given invariant that never decides, which only the author of a task can mend.
    Task,
    /// All but any invariant that never decides and the oversights of the code's own invariants, as a
    /// result that was handed in may have those.
    Result,
    /// Only a failed invariant: the task was published when a test without one, and without another
    /// violation, always passed.
    Lenient,
}

impl Rigour {
    fn minds(self, doubt: &Doubt) -> bool {
        match (self, doubt) {
            (_, Doubt::Unfounded(_)) => true,
            (Rigour::Task, Doubt::Silent(it) | Doubt::Vague(it)) => !it.is_given,
            (Rigour::Result, Doubt::Oversight(it, _)) => it.is_given,
            (Rigour::Lenient, _)
            | (Rigour::Result, Doubt::Silent(_) | Doubt::Vague(_))
            | (_, Doubt::Unmeasured(_)) => false,
            (Rigour::Full | Rigour::Task | Rigour::Result, _) => true,
        }
    }
}

impl Default for Plan {
    fn default() -> Plan {
        Plan {
            stages: Stage::USUAL.to_vec(),
            runs: RUNS,
            first_seed: 0,
            is_lenient: false,
            rigour: Rigour::Full,
        }
    }
}

impl Plan {
    /// The usual stages and the timed ones. Only code for three or four nodes is also tried with five:
    /// that for fewer mostly gives each a role of its own.
    #[doc(hidden)]
    pub fn thorough(scenario: &Scenario) -> Plan {
        let peers = |lane: &Scenario| Some((lane.entry.workload?.terms)(&lane.setup.params).peers);
        let grows = matches!(scenario.lanes().find_map(peers), Some(3 | 4));
        let mut plan = Plan::default();
        plan.stages.push(Stage::Timed);
        plan.stages.extend(grows.then_some(Stage::Five));
        plan
    }

    /// Returns true if it has timed faults.
    #[doc(hidden)]
    pub fn is_timed(&self) -> bool {
        self.stages.iter().any(|stage| stage.is_timed())
    }
}

/// How far a plan has come.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Progress {
    /// The number of stages that the code has survived.
    pub survived: usize,
    /// The number of runs so far in the next stage. After a failure, the last of them has failed.
    pub runs: u32,
    /// True from a failure on.
    pub has_failed: bool,
    /// The number of events in all runs, without those of shrinking.
    pub events: u64,
    /// The number of runs with a history that was too large to judge.
    pub undecided: u32,
}

/// The result of a plan.
#[derive(Clone)]
#[non_exhaustive]
pub struct Outcome {
    /// The names and values of what the code needs under a steady load without faults: messages for each
    /// operation, and latencies. Empty if it has not come that far.
    pub cost: Vec<(String, String)>,
    /// `None` if the code has survived.
    pub failure: Option<Failure>,
    /// Why code that has survived does not pass.
    pub doubt: Option<Doubt>,
}

/// A small run that breaks the code.
#[derive(Clone)]
#[non_exhaustive]
pub struct Failure {
    /// The run. It has neither captions nor expectations, so it stays true when the code changes. Its
    /// poster is the moment of the cause.
    pub scenario: Scenario,
    /// What it violates.
    pub violation: Violation,
    /// The violation in a sentence with the clients' names.
    pub sentence: String,
    /// A sentence that compares its size with that of the run that failed first.
    pub shrunk: String,
    /// Why it fails.
    #[doc(hidden)]
    pub explanation: Explanation,
}

/// Tries a plan on the code, the settings and the network of a scenario, whose actions it ignores. It
/// yields often. The error says why the scenario cannot be tried.
pub async fn run(
    scenario: &Scenario,
    plan: &Plan,
    progress: &Cell<Progress>,
) -> Result<Outcome, String> {
    run_watched(scenario, plan, progress, &Shrinking::default()).await
}

/// The same for a caller that may stop early, and then wants [`Failure::so_far`].
#[doc(hidden)]
pub async fn run_watched(
    scenario: &Scenario,
    plan: &Plan,
    progress: &Cell<Progress>,
    shrinking: &Shrinking,
) -> Result<Outcome, String> {
    let runs = Runs::new(scenario, plan)?;
    let (mut cost, mut so_far) = (Vec::new(), Progress::default());
    let mut doubts = Doubts::default();
    let mut allowance = ADVANCE * EFFORT_PER_RUN;
    for stage in &plan.stages {
        let mut series = Series::new(&runs, *stage);
        for number in 0..plan.runs {
            let Tried { scenario, played, events, effort, undecided, doubts: own } =
                series.play(number).await?;
            doubts.merge(&own);
            so_far.runs += 1;
            so_far.has_failed = played.violation.is_some();
            so_far.events += events;
            so_far.undecided += undecided;
            progress.set(so_far);
            if scenario.setup.has_load() {
                cost = cost_of(&*played.session);
            }
            if let Some(violation) = played.violation {
                let found = (scenario.clone(), violation);
                let small = smallest(&mut series, number, found, shrinking).await?;
                let failure = Failure::new(&scenario, small)?.explained();
                return Ok(Outcome { cost, failure: Some(failure), doubt: None });
            }
            allowance = (allowance + EFFORT_PER_RUN).checked_sub(effort).ok_or(TOO_SLOW)?;
        }
        so_far = Progress { survived: so_far.survived + 1, runs: 0, ..so_far };
        progress.set(so_far);
    }
    let doubt = doubts.remaining().find(|doubt| plan.rigour.minds(doubt)).cloned();
    Ok(Outcome { cost, failure: None, doubt })
}

/// Says that a test is undecided, and why.
pub fn undecided(doubt: &Doubt) -> String {
    format!("The test is undecided, because {doubt}.")
}

const TOO_SLOW: &str = "the code computes too much to be tried in many runs; \
    use fewer nodes, slower timers or smaller messages";

impl Failure {
    /// Returns its cause, and what else its faults have done before the violation, in the order of time.
    pub fn mishaps(&self) -> Vec<Mishap> {
        let Explanation { cause, others, .. } = &self.explanation;
        let mut all = Vec::from_iter(cause.iter().chain(others).cloned());
        all.sort_short_by_key(|mishap| mishap.step);
        all
    }

    /// Returns the smallest failure that a plan has found so far. This plays nothing, so it is not yet
    /// [explained](Failure::explained).
    #[doc(hidden)]
    pub fn so_far(shrinking: &Shrinking) -> Option<Failure> {
        Failure::new(&shrinking.first()?, shrinking.smallest()?).ok()
    }

    /// Plays the run twice: to see what has failed, and to find its cause.
    #[doc(hidden)]
    pub fn explained(mut self) -> Failure {
        let start = |watch| self.scenario.start_alone(watch);
        let (Ok(mut failed), Ok(mut run)) = (start(Watch::PROPERTIES), start(Watch::ALL)) else {
            return self;
        };
        failed.run_to(self.violation.at, u64::MAX);
        let mut inquiry = Inquiry::new(&*failed);
        while run.run_to(self.violation.at, 1) == 1
            && let Some(event) = run.event(run.step_count())
        {
            inquiry.note(&mut *run, &event);
            if !event.broke.is_empty() {
                break;
            }
        }
        self.explanation = inquiry.explanation(&*run);
        self.scenario.poster =
            self.explanation.cause.as_ref().map(|it| it.at).or(self.scenario.poster);
        self
    }

    fn new(
        first: &Scenario,
        (scenario, violation): (Scenario, Violation),
    ) -> Result<Failure, String> {
        let sentence = scenario.start(Watch::RAW)?.cast().sentence(&violation.because) + ".";
        let shrunk = match [first, &scenario].map(size) {
            [before, after] if before == after => format!("The run has {after}."),
            [before, after] => format!("Shrunk from {before} to {after}."),
        };
        let scenario = Scenario { poster: Some(violation.at), ..scenario };
        Ok(Failure { scenario, violation, sentence, shrunk, explanation: Explanation::default() })
    }
}

/// `3 nodes, 2 requests and 1 fault`.
fn size(scenario: &Scenario) -> String {
    let (mut requests, mut faults) = (0, 0);
    for scheduled in &scenario.setup.script {
        match scheduled.action {
            Action::Request { .. } => requests += 1,
            Action::Load(_) | Action::Network(_) | Action::Heal | Action::Restart(_) => {}
            _ => faults += 1,
        }
    }
    let nodes = counted(scenario.setup.params.servers.into(), "node");
    match scenario.setup.has_load() {
        true => format!("{nodes} under a steady load"),
        false => {
            format!("{nodes}, {} and {}", counted(requests, "request"), counted(faults, "fault"))
        }
    }
}

#[doc(hidden)]
pub fn cost_of(session: &dyn Session) -> Vec<(String, String)> {
    let rows = session.picture().into_iter().find_map(|panel| match panel {
        Panel::Table { title: COST, rows, .. } => Some(rows),
        _ => None,
    });
    rows.unwrap_or_default()
}
