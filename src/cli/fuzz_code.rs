//! `interleave fuzz` for the user's own code.

use std::cell::Cell;

use clap::Args;
use serde_json::{Value, json};

use super::progress::Progress;
use super::values::with_nearest;
use super::{Out, Verdict, input, remark};
use crate::fuzz::as_counterexample;
use crate::fuzz::shrink::Shrinking;
use crate::fuzz::user_code::{self, Explanation, Failure, Plan, Stage};
use crate::protocols::blocks::phrases::counted;
use crate::scenario::diagnostic::{one_of, words_of};
use crate::scenario::limits::MAX_TEXT;
use crate::scenario::{Document, FullScenario, encoding, parse_full};
use crate::sim::doubt::Doubt;
use crate::{interrupt, protocols};

#[derive(Args)]
#[command(next_help_heading = "Your own code")]
#[group(id = "own_code")]
pub struct Options {
    /// Test this JavaScript file instead of the scenario's code or the workload's example
    #[arg(long, value_name = "FILE")]
    code: Option<String>,
    /// The kinds of fault to try, in order and separated by commas: `none`, `messages`,
    /// `partitions`, `crashes`, `clocks`, `disks`, `timed` or `five`. With `timed`, an adversary
    /// watches the messages and chooses the moments of the other faults. `five` does the same with
    /// at least five nodes [default: all but `disks`; `five` only for three or four nodes]
    #[arg(long, value_name = "KINDS", value_delimiter = ',', value_parser = stage)]
    faults: Vec<Stage>,
}

impl Options {
    pub fn is_used(&self) -> bool {
        self.code.is_some() || !self.faults.is_empty()
    }
}

/// What the runs have found.
struct Outcome {
    cost: Vec<(String, String)>,
    failure: Option<Failure>,
    doubt: Option<Doubt>,
    /// True if Ctrl-C has ended them.
    is_stopped: bool,
}

fn stage(word: &str) -> Result<Stage, String> {
    let ids = words_of(Stage::ALL, |stage| stage.id());
    let found = Stage::ALL.iter().copied().find(|stage| stage.id() == word);
    found.ok_or_else(|| with_nearest("this is no kind of fault".into(), word, &ids, &one_of(&ids)))
}

/// Tries to break the code of a scenario or a workload.
pub fn run(
    word: &str,
    options: Options,
    mut plan: Plan,
    json: bool,
    out: &mut Out,
) -> Result<Verdict, String> {
    let scenario = load(word, options.code.as_deref())?;
    scenario.setting_warnings().iter().for_each(|warning| remark(&format!("warning: {warning}")));
    plan.stages =
        if options.faults.is_empty() { Plan::thorough(&scenario).stages } else { options.faults };

    let (progress, runs) = (Cell::default(), u64::from(plan.runs));
    let done = |it: user_code::Progress| it.survived as u64 * runs + u64::from(it.runs);
    let bar = Progress::bar("Fuzzing", plan.stages.len() as u64 * runs, "runs");
    bar.log_without_terminal();
    let shrinking = Shrinking::default();
    let work = user_code::run_watched(&scenario, &plan, &progress, &shrinking);
    let end = interrupt::finish_or_stop(work, || {
        bar.reach(done(progress.get()));
        shrinking.words().inspect(|it| bar.describe(|| format!("Shrinking a failure: {it}")));
    });
    let outcome = match end.transpose()? {
        Some(it) => {
            Outcome { cost: it.cost, failure: it.failure, doubt: it.doubt, is_stopped: false }
        }
        None => {
            let failure = Failure::so_far(&shrinking).map(Failure::explained);
            Outcome { cost: Vec::new(), failure, doubt: None, is_stopped: true }
        }
    };
    drop(bar);

    let progress = progress.get();
    let verdict = match (&outcome.failure, &outcome.doubt) {
        _ if outcome.is_stopped => Verdict::Interrupted,
        (Some(_), _) => Verdict::Bad,
        (None, Some(_)) => Verdict::Undecided,
        (None, None) => Verdict::Good,
    };
    if json {
        let survived = words_of(&plan.stages[..progress.survived], |stage| stage.id());
        let found = outcome.failure.as_ref().map(|failure| {
            json!({
                "seed": failure.scenario.setup.seed,
                "faults": plan.stages[progress.survived].id(),
                "broken": failure.violation.kind.name(failure.scenario.entry.info),
                "at_us": failure.violation.at,
                "because": failure.sentence,
                "cause": failure.explanation.cause.as_ref().map(|it| &it.sentence),
                "cause_at_us": failure.explanation.cause.as_ref().map(|it| it.at),
                "actions": failure.scenario.setup.script.len(),
                "scenario": as_counterexample(&failure.scenario, &failure.violation).to_text(),
            })
        });
        out.json(&json!([{
            "protocol": scenario.lanes().find(|it| it.entry.runs_code()).map(|it| it.entry.info.id),
            "result": verdict.word(),
            "because": outcome.doubt.as_ref().map(ToString::to_string),
            "seeds": done(progress),
            "undecided": progress.undecided,
            "events": progress.events,
            "survived": survived,
            "cost": Value::from_iter(outcome.cost.clone()),
            "counterexample": found,
            "stopped": outcome.is_stopped,
        }]));
    } else {
        print(&outcome, &plan, progress, out);
    }
    Ok(verdict)
}

/// Loads a scenario or the example of a workload, with the code of a file.
fn load(word: &str, file: Option<&str>) -> Result<FullScenario, String> {
    let mut document = match protocols::find(word).and_then(|entry| entry.workload) {
        Some(workload) => Document::parse(workload.example),
        None => input::load(word)?.scenario.document,
    };
    if let Some(file) = file {
        let bytes = input::read(file, MAX_TEXT, "a scenario with its code")?;
        let code = encoding::decode(&bytes).map_err(|error| format!("{file}: {error}"))?;
        document = document.with_code(&code, None);
    }
    parse_full(&document.to_string()).map_err(|errors| {
        let told = errors.iter().map(|error| match file.zip(document.line_of_code(error.line)) {
            Some((file, line)) => format!("{file}: line {line}: {}", error.message),
            None => error.message.clone(),
        });
        input::last_of(told.collect())
    })
}

/// With a failure, the whole output is a scenario.
fn print(outcome: &Outcome, plan: &Plan, progress: user_code::Progress, out: &mut Out) {
    let mut lines = Vec::new();
    for stage in &plan.stages[..progress.survived] {
        lines.push(format!("{}: survives {}", stage.title(), counted(plan.runs.into(), "run")));
        let cost = outcome.cost.iter().filter(|_| *stage == Stage::Calm);
        lines.extend(cost.map(|(name, value)| format!("  {name}: {value}")));
    }
    lines.extend(outcome.doubt.as_ref().map(user_code::undecided));
    let Some(failure) = &outcome.failure else {
        if let Some(stage) = plan.stages.get(progress.survived).filter(|_| outcome.is_stopped) {
            let runs = counted(progress.runs.into(), "run");
            lines.push(format!("{}: survives {runs}; stopped", stage.title()));
        }
        return lines.into_iter().for_each(|line| out.line(line));
    };
    lines.push(format!("{}: run {} fails", plan.stages[progress.survived].title(), progress.runs));
    lines.push(failure.sentence.clone());
    let Explanation { cause, others, .. } = &failure.explanation;
    lines.extend(cause.iter().chain(others).map(|mishap| match mishap.line {
        Some(line) => format!("  {} Line {line} sent it.", mishap.sentence),
        None => format!("  {}", mishap.sentence),
    }));
    lines.push(failure.shrunk.clone());
    if outcome.is_stopped {
        lines.push("Shrinking was stopped, so a smaller run may fail too.".to_string());
    }
    lines.iter().for_each(|line| out.line(format!("# {line}")));
    out.text(&as_counterexample(&failure.scenario, &failure.violation).to_text());
}
