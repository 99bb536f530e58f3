//! A sweep as a task for a worker.

use serde::{Deserialize, Serialize};
use web_sys::DedicatedWorkerGlobalScope;
use yew::Callback;

use crate::check::turns::end_turn;
use crate::on_demand::{Part, part};
use crate::ui::hooks::worker::{self, Slices, Task};
use crate::ui::state::store::loading;
use interleave_analysis::sweep::{Figures, Plan, Request, measure};

/// What a sweep tells the page.
#[derive(Serialize, Deserialize)]
pub enum Update {
    /// The next run has ended.
    Measured(Figures),
    /// It cannot begin, for this reason.
    Failed(String),
}

impl Task for Request {
    const NAME: &str = "sweep";
    type Update = Update;

    async fn work(self, slices: Slices, report: Callback<Update>) {
        let is_loaded = loading::load_for_text(&self.text).await;
        let Some(plan) = Plan::new(&self).ok().filter(|_| is_loaded) else {
            let why = "Could not load the engine. Check the connection and try again.";
            return report.emit(Update::Failed(why.to_string()));
        };
        let runs = async {
            for text in plan.texts() {
                report.emit(Update::Measured(measure(&text).await));
                end_turn().await;
            }
        };
        slices.run(runs, || {}).await;
    }
}

/// Returns true if a worker was started for a sweep.
pub fn is_sweep(scope: &DedicatedWorkerGlobalScope) -> bool {
    scope.name().starts_with(Request::NAME)
}

/// Runs the sweep in a worker.
pub async fn serve(scope: DedicatedWorkerGlobalScope) {
    type Serve = fn(DedicatedWorkerGlobalScope);
    static SERVE: Part<Serve> = part!(sweep, Serve, worker::serve::<Request>);
    SERVE.load().await;
    match SERVE.get() {
        Some(serve) => serve(scope),
        // The page then does the work itself.
        None => drop(scope.post_message(&"".into())),
    }
}
