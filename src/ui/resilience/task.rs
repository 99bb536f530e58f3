//! A question as a task for a worker.

use std::cell::RefCell;

use serde::{Deserialize, Serialize};
use yew::Callback;

use crate::types::Time;
use crate::ui::hooks::worker::{Slices, Task};
use crate::ui::state::store::loading;
use interleave_analysis::resilience::{
    Baseline, BreakingPoint, Outcome, Progress, Question, Request, Study,
};

/// What a question tells the page. Runs side by side are answered one after the other.
#[derive(Serialize, Deserialize)]
pub enum Update {
    /// How the runs differ from the text, and whether the user can choose to keep it as it is written.
    Prepared(Vec<String>, bool),
    /// The run with this title begins.
    Lane(String),
    /// It is at work.
    Progress(Progress),
    /// The breaking point of a run: first its estimate, and then the confirmed one.
    Found(usize, Box<BreakingPoint>),
    /// What there is to say about the run without a fault, and the time of the faults.
    Baseline(Vec<String>, Time),
    /// The next fault was tried.
    Tried(Outcome),
    /// The answer is complete, or why there is none.
    Ended(Result<(), String>),
}

impl Task for Request {
    const NAME: &str = "answer";
    type Update = Update;

    async fn work(self, slices: Slices, report: Callback<Update>) {
        if !loading::load_for_text(&self.text).await {
            let why = "could not load the engine; check the connection and try again";
            return report.emit(Update::Ended(Err(why.to_string())));
        }
        let progress = RefCell::default();
        let show = || report.emit(Update::Progress(Progress::clone(&progress.borrow())));
        let set = |latest| drop(progress.replace(latest));
        if let Some(result) = slices.run(answer(&self, &report, &set), show).await {
            report.emit(Update::Ended(result));
        }
    }
}

async fn answer(
    request: &Request,
    report: &Callback<Update>,
    progress: &dyn Fn(Progress),
) -> Result<(), String> {
    let study = Study::new(request)?;
    report.emit(Update::Prepared(study.notes.clone(), study.has_options));
    let mut estimates = Vec::new();
    for (lane, title) in study.titles.iter().enumerate() {
        report.emit(Update::Lane(title.clone()));
        match request.question {
            Question::BreakingPoint => {
                let estimate = BreakingPoint::estimate(&study, lane, None, progress).await?;
                report.emit(Update::Found(lane, Box::new(estimate.clone())));
                estimates.push(estimate);
            }
            Question::SingleFaults => try_faults(&study, lane, report, progress).await?,
        }
    }
    for (lane, estimate) in estimates.iter().enumerate() {
        let found = estimate.confirmed(&study, lane, None, progress).await?;
        report.emit(Update::Found(lane, Box::new(found)));
    }
    Ok(())
}

async fn try_faults(
    study: &Study,
    lane: usize,
    report: &Callback<Update>,
    progress: &dyn Fn(Progress),
) -> Result<(), String> {
    let tell = |doing, percent| progress(Progress { doing, known: String::new(), percent });
    let plain = |percent| tell("Running without a fault.".to_string(), percent);
    plain(0);
    let baseline = Baseline::of(study, lane, &plain).await?;
    report.emit(Update::Baseline(baseline.remarks(), baseline.at));

    let total = baseline.faults.len() as u32;
    for (done, fault) in (0..).zip(&baseline.faults) {
        let doing = format!("Trying fault {} of {total}.", done + 1);
        let within = |percent| tell(doing.clone(), (done * 100 + percent) / total);
        within(0);
        report.emit(Update::Tried(baseline.try_fault(study, fault, &within).await?));
    }
    Ok(())
}
