//! Code tasks: exercises in which the reader writes the code of the nodes.
//!
//! An attempt is the code alone. A test puts it into the step's own scenario, so no attempt can change
//! the workload, its settings or the network. It is a solution if it survives the task's [`Plan`].

pub(super) mod plan;
pub(super) mod trials;

use std::cell::Cell;
use std::pin::pin;
use std::task::Poll;

use super::runs::read_scenario;
use super::{Exercise, Lesson, Step, Task};
use interleave_analysis::fuzz::user_code::{self, Outcome, Plan, Progress, Rigour};
use interleave_check::turns::{end_turn, turn};
use interleave_scenario::lex::lex;
use interleave_scenario::parse::protocols_in;
use interleave_scenario::{Document, parse_full};

#[doc(hidden)]
pub use self::plan::RUNS_MAX;

/// What a code task gives and demands. Making one runs no code.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct CodeTask {
    /// The runs that the code must survive.
    pub plan: Plan,
    /// The code with which the reader starts.
    pub start: String,
    /// The author's solution.
    pub solution: Option<String>,
    scenario: String,
    /// True for a task of an edition whose tests had no outcome *undecided*.
    is_of_lenient_edition: bool,
}

/// Why some code is no solution.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Refutation {
    /// The reason, as a sentence.
    pub why: String,
    /// The scenario of a short run that fails. `None` if the test is undecided, or the code is too slow
    /// or fits no scenario.
    pub counterexample: Option<String>,
    /// True if the code has survived all runs, but they prove too little.
    pub is_undecided: bool,
}

impl Exercise {
    /// Returns true if the reader solves it by writing code.
    pub fn is_code_task(&self) -> bool {
        plan::read(&self.done_when).is_some()
    }
}

impl Step {
    /// Returns true if its exercise is a code task.
    pub fn has_code_task(&self) -> bool {
        matches!(&self.task, Task::Exercise(exercise) if exercise.is_code_task())
    }
}

impl Lesson {
    /// Says how to get the interpreter, if a task needs it and the program lacks it.
    pub(super) fn check_interpreter(&self) -> Result<(), String> {
        let protocols = self.tasks().flat_map(|place| protocols_in(&self.steps[place].scenario));
        protocols.filter_map(|it| it.entry()?.workload).try_for_each(|it| (it.availability)())
    }
}

impl CodeTask {
    /// Returns the code task of a step, if it has one.
    pub fn of(step: &Step) -> Option<CodeTask> {
        let Task::Exercise(exercise) = &step.task else { return None };
        let mut plan = plan::read(&exercise.done_when)?;
        plan.rigour = Rigour::Task;
        Some(CodeTask {
            plan,
            start: code_in(&step.scenario),
            solution: exercise.solution.first().cloned(),
            scenario: step.scenario.clone(),
            is_of_lenient_edition: step.is_lenient,
        })
    }

    /// The scenario of the task with other code.
    pub fn scenario(&self, code: &str) -> String {
        with_code(&self.scenario, code)
    }

    /// Tries to break some code, in short turns. Returns `None` for a solution.
    ///
    /// An error is never the code's fault: the task's scenario is wrong, or the interpreter is missing.
    pub async fn refute(&self, code: &str) -> Result<Option<Refutation>, String> {
        self.refute_watched(code, &Cell::default()).await
    }

    /// Like [`CodeTask::refute`], for code that was saved or handed in as a solution.
    ///
    /// An earlier release may have accepted it, so it also passes on that release's terms: with slips if
    /// the task has no timed faults, and with doubts if the task is of an early edition.
    pub async fn refute_result(&self, code: &str) -> Result<Option<Refutation>, String> {
        let mut former = self.clone();
        former.plan.rigour =
            if self.is_of_lenient_edition { Rigour::Lenient } else { Rigour::Result };
        let refutation = former.refute(code).await?;
        former.plan.is_lenient = !self.plan.is_timed();
        let is_excused = refutation.is_some()
            && former.plan.is_lenient
            && former.is_solved_by(code, &Cell::default()).await;
        Ok(refutation.filter(|_| !is_excused))
    }

    /// Returns true for a solution. It shrinks no failure.
    pub(super) async fn is_solved_by(&self, code: &str, progress: &Cell<Progress>) -> bool {
        progress.take();
        let mut work = pin!(self.refute_watched(code, progress));
        while !progress.get().has_failed {
            match turn(work.as_mut()) {
                Poll::Ready(result) => return result == Ok(None),
                Poll::Pending => end_turn().await,
            }
        }
        false
    }

    pub(super) async fn refute_watched(
        &self,
        code: &str,
        progress: &Cell<Progress>,
    ) -> Result<Option<Refutation>, String> {
        if !read_scenario(&self.scenario)?.entry.runs_code() {
            return Err("the scenario of the task runs no code".to_string());
        }
        let outcome = match parse_full(&self.scenario(code)) {
            Ok(scenario) => user_code::run(&scenario, &self.plan, progress).await,
            Err(faults) => Err(faults.first().map(|it| it.message.clone()).unwrap_or_default()),
        };
        let (why, counterexample, is_undecided) = match outcome {
            Ok(Outcome { failure: Some(it), .. }) => {
                (it.sentence, Some(it.scenario.to_text()), false)
            }
            Ok(Outcome { doubt: Some(doubt), .. }) => (user_code::undecided(&doubt), None, true),
            Ok(_) => return Ok(None),
            Err(why) => (format!("The test has stopped: {why}."), None, false),
        };
        Ok(Some(Refutation { why, counterexample, is_undecided }))
    }
}

/// Returns the code of a scenario with a single run. Its engine need not be loaded.
#[doc(hidden)]
pub fn code_in(scenario: &str) -> String {
    scenario.lines().filter_map(|line| Some(format!("{}\n", lex(line).code()?))).collect()
}

pub(super) fn with_code(scenario: &str, code: &str) -> String {
    Document::parse(scenario).with_code(code, None).to_string()
}
