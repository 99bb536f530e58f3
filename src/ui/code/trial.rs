//! *Try to break it* as a task for a worker.

use std::cell::Cell;
use std::rc::Rc;

use serde::{Deserialize, Serialize};
use yew::Callback;

use crate::fuzz::shrink::Shrinking;
use crate::fuzz::user_code::{self, Plan, Progress};
use crate::scenario::parse_full;
use crate::types::Time;
use crate::ui::hooks::worker::{Running, Slices, Task};
use crate::ui::state::store::loading;

/// One attempt to break one version of the code.
pub struct Trial {
    pub code: Rc<str>,
    pub job: Job,
    pub progress: Progress,
    pub so_far: Option<SoFar>,
    pub status: Status,
}

pub enum Status {
    /// Dropping the work stops it.
    Running {
        _work: Running,
    },
    /// Before any run had failed.
    Stopped,
    Ended(Result<Outcome, String>),
}

/// The input of a trial.
#[derive(Clone, Serialize, Deserialize)]
pub struct Job {
    /// The text of a single run with the code.
    pub text: String,
    pub plan: Plan,
}

/// What a trial tells the page.
#[derive(Serialize, Deserialize)]
pub struct Update {
    pub progress: Progress,
    pub so_far: Option<SoFar>,
    /// The error says why the code cannot be tried.
    pub end: Option<Result<Outcome, String>>,
}

/// A failure that is being shrunk.
#[derive(Serialize, Deserialize)]
pub struct SoFar {
    /// How far that has come.
    pub words: String,
    /// The outcome if the trial is stopped now.
    pub outcome: Outcome,
}

/// A [`user_code::Outcome`] that can leave a worker.
#[derive(Clone, Serialize, Deserialize)]
pub struct Outcome {
    /// The size of the cluster that was tried.
    pub nodes: u32,
    pub cost: Vec<(String, String)>,
    pub failure: Option<Failure>,
    /// A sentence that says why code that has survived does not pass.
    pub undecided: Option<String>,
}

/// The same for a [`user_code::Failure`].
#[derive(Clone, Serialize, Deserialize)]
pub struct Failure {
    pub text: String,
    /// The time of the violation.
    pub at: Time,
    /// The step of its cause, if that is known.
    pub cause: Option<u64>,
    pub sentence: String,
    pub shrunk: String,
}

impl Trial {
    pub fn is_running(&self) -> bool {
        matches!(self.status, Status::Running { .. })
    }
}

impl Task for Job {
    const NAME: &str = "trial";
    type Update = Update;

    async fn work(self, slices: Slices, report: Callback<Update>) {
        let fail = |why| {
            report.emit(Update {
                progress: Progress::default(),
                so_far: None,
                end: Some(Err(why)),
            });
        };
        if !loading::load_for_text(&self.text).await {
            return fail("could not load the engine; check the connection and try again".into());
        }
        let scenario = match parse_full(&self.text) {
            Ok(scenario) => scenario,
            Err(errors) => return fail(errors[0].message.clone()),
        };

        let (progress, shrinking) = (Cell::default(), Shrinking::default());
        let nodes = scenario.setup.params.servers;
        let report = |so_far, end| report.emit(Update { progress: progress.get(), so_far, end });
        let work = user_code::run_watched(&scenario, &self.plan, &progress, &shrinking);
        if let Some(end) = slices.run(work, || report(SoFar::of(&shrinking, nodes), None)).await {
            let outcome = |it: user_code::Outcome| Outcome {
                nodes,
                cost: it.cost,
                failure: it.failure.map(Failure::of),
                undecided: it.doubt.as_ref().map(user_code::undecided),
            };
            report(None, Some(end.map(outcome)));
        }
    }
}

impl SoFar {
    fn of(shrinking: &Shrinking, nodes: u32) -> Option<SoFar> {
        let mut failure = Failure::of(user_code::Failure::so_far(shrinking)?);
        failure.shrunk += " Shrinking was stopped.";
        let outcome = Outcome { nodes, cost: Vec::new(), failure: Some(failure), undecided: None };
        Some(SoFar { words: shrinking.words()?, outcome })
    }
}

impl Failure {
    fn of(failure: user_code::Failure) -> Failure {
        Failure {
            text: failure.scenario.to_text(),
            at: failure.violation.at,
            cause: failure.explanation.cause.map(|cause| cause.step),
            sentence: failure.sentence,
            shrunk: failure.shrunk,
        }
    }
}
