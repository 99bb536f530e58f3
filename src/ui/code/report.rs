//! The progress of *Try to break it*, stage by stage, and its result.

use std::cmp::Ordering;
use std::rc::Rc;

use yew::prelude::*;

use super::output::{mishaps, show_stage};
use super::trial::{Failure, Outcome, Status, Trial};
use super::workbench::Workbench;
use crate::fuzz::user_code::Stage;
use crate::player::code::transcript::Transcript;
use crate::player::panes::Dialog;
use crate::protocols::blocks::phrases::counted;
use crate::sim::explain::as_sentence;
use crate::ui::components::code::with_code;
use crate::ui::state::store::Command;

/// The list of stages.
pub fn stages(trial: &Trial) -> Html {
    let rows = trial.job.plan.stages.iter().enumerate().map(|(place, stage)| {
        let (class, state) = state(trial, place);
        html! { <li {class}>{stage.title()}{state}</li> }
    });
    html! { <ol class="code-stages" aria-label="Kinds of fault">{for rows}</ol> }
}

/// A bar for all runs. It has no value while a failure is shrunk, which takes an unknown time.
pub fn bar(trial: &Trial) -> Html {
    let all = u64::from(trial.job.plan.runs) * trial.job.plan.stages.len() as u64;
    let done = (!trial.progress.has_failed).then(|| runs_done(trial).to_string());
    html! { <progress aria-label="Random runs" max={all.to_string()} value={done} /> }
}

fn runs_done(Trial { job, progress, .. }: &Trial) -> u64 {
    u64::from(job.plan.runs) * progress.survived as u64 + u64::from(progress.runs)
}

/// Returns the class of a stage, and the words after its title.
fn state(trial: &Trial, place: usize) -> (&'static str, String) {
    let (runs, all) = (trial.progress.runs, trial.job.plan.runs);
    match place.cmp(&trial.progress.survived) {
        Ordering::Less => {
            let is_undecided =
                matches!(&trial.status, Status::Ended(Ok(it)) if it.undecided.is_some());
            (
                if is_undecided { "open" } else { "survived" },
                format!(": {}", counted(all.into(), "run")),
            )
        }
        Ordering::Equal => match (trial.progress.has_failed, trial.is_running()) {
            (true, true) => {
                let words = trial.so_far.as_ref().map_or("", |it| &it.words);
                ("failed", format!(": run {runs} fails. Shrinking it… {words}"))
            }
            (true, false) => ("failed", format!(": run {runs} fails")),
            (false, true) => ("running", format!(": {runs} of {all} runs")),
            (false, false) => ("open", format!(": stopped after {runs} of {all} runs")),
        },
        Ordering::Greater => ("open", String::new()),
    }
}

/// The result, once there is one. A failure counts only while it is on the stage, and so has a transcript.
pub fn result(bench: &Rc<Workbench>, trial: &Trial, shown: Option<&Transcript>) -> Option<Html> {
    let end = match &trial.status {
        Status::Running { .. } => return None,
        Status::Stopped => return Some(stopped(trial)),
        Status::Ended(end) => end,
    };
    match end {
        Ok(Outcome { failure: Some(it), .. }) => shown.map(|shown| failure(bench, it, shown)),
        Ok(Outcome { undecided: Some(why), .. }) => Some(html! {
            <div class="code-card stopped"><strong>{with_code(why)}</strong></div>
        }),
        Ok(Outcome { nodes, .. }) => Some(survival(trial, *nodes)),
        Err(why) => Some(html! {
            <div class="code-card failed"><strong>{with_code(&as_sentence(why))}</strong></div>
        }),
    }
}

/// What the code needs under a steady load without faults.
pub fn cost(trial: &Trial) -> Html {
    let Status::Ended(Ok(outcome)) = &trial.status else { return Html::default() };
    html! {
        <dl class="code-cost" title="Under a steady load without faults">
            for (name, value) in &outcome.cost {
                <div><dt>{name}</dt><dd>{value}</dd></div>
            }
        </dl>
    }
}

fn failure(bench: &Rc<Workbench>, failure: &Failure, transcript: &Transcript) -> Html {
    let watch = bench.on(|bench| {
        bench.store.send(Command::Seek(0));
        bench.store.send(Command::Watch);
        show_stage();
    });
    let at = failure.at;
    let go_to_failure = bench.on(move |bench| {
        bench.store.send(Command::Select(None));
        bench.store.send(Command::SeekTime(at));
        show_stage();
    });
    html! {
        <div class="code-card failed">
            <strong>{with_code(&failure.sentence)}</strong>
            {mishaps(bench, transcript)}
            <button type="button" class="link" onclick={go_to_failure}>{"Go to the failure"}</button>
            <button type="button" class="link" onclick={watch}>{"Watch it from the start"}</button>
            <button type="button" class="link" aria-haspopup="dialog"
                onclick={bench.store.on(Command::Dialog(Some(Dialog::Share)))}>
                {"Share this failure"}
            </button>
            <p>{&failure.shrunk}{" It is on the stage."}</p>
        </div>
    }
}

fn stopped(trial: &Trial) -> Html {
    let runs = counted(runs_done(trial), "run");
    html! { <div class="code-card stopped"><strong>{format!("The code has survived {runs}; stopped.")}</strong></div> }
}

fn survival(trial: &Trial, nodes: u32) -> Html {
    let runs = counted(runs_done(trial), "run");
    let has_grown = nodes < 5 && trial.job.plan.stages.contains(&Stage::Five);
    let nodes =
        if has_grown { format!("{nodes} or 5 nodes") } else { counted(nodes.into(), "node") };
    html! {
        <div class="code-card survived">
            <strong>{format!("The code survives {runs} on {nodes}.")}</strong>
            <p>{"Random runs can miss a rare bug."}</p>
        </div>
    }
}
