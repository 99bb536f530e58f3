//! *Try to break it* as a task for a worker.

use std::cell::Cell;
use std::rc::Rc;

use serde::{Deserialize, Serialize};
use yew::Callback;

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
    pub status: Status,
}

pub enum Status {
    /// Dropping the work stops it.
    Running {
        _work: Running,
    },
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
    /// The error says why the code cannot be tried.
    pub end: Option<Result<Outcome, String>>,
}

/// A [`user_code::Outcome`] that can leave a worker.
#[derive(Clone, Serialize, Deserialize)]
pub struct Outcome {
    /// The size of the cluster that was tried.
    pub nodes: u32,
    pub cost: Vec<(String, String)>,
    pub failure: Option<Failure>,
}

/// The same for a [`user_code::Failure`].
#[derive(Clone, Serialize, Deserialize)]
pub struct Failure {
    pub text: String,
    pub at: Time,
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
        let progress = Cell::default();
        let report = |end| report.emit(Update { progress: progress.get(), end });
        if !loading::load_for_text(&self.text).await {
            let why = "could not load the engine; check the connection and try again";
            return report(Some(Err(why.to_string())));
        }
        if let Some(end) = slices.run(self.outcome(&progress), || report(None)).await {
            report(Some(end));
        }
    }
}

impl Job {
    async fn outcome(&self, progress: &Cell<Progress>) -> Result<Outcome, String> {
        let scenario = parse_full(&self.text).map_err(|errors| errors[0].message.clone())?;
        let outcome = user_code::run(&scenario, &self.plan, progress).await?;
        let failure = outcome.failure.map(|failure| Failure {
            text: failure.scenario.to_text(),
            at: failure.violation.at,
            sentence: failure.sentence,
            shrunk: failure.shrunk,
        });
        Ok(Outcome { nodes: scenario.setup.params.servers, cost: outcome.cost, failure })
    }
}
