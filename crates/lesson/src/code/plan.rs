//! The plan of a code task as the goal of its exercise: `code survives none,crashes 50 0`.
//!
//! `Exercise` is released and gains no field. In its `done_when`, the plan is part of a lesson's JSON
//! and of its fingerprint, so this form must stay.

use interleave_analysis::fuzz::user_code::{Plan, Stage};
use interleave_scenario::diagnostic::words_of;

/// The maximum number of runs for each kind of fault.
pub const RUNS_MAX: u32 = 1_000;

const PREFIX: &str = "code survives ";

pub fn write(Plan { stages, runs, first_seed, .. }: &Plan) -> String {
    format!("{PREFIX}{} {runs} {first_seed}", words_of(stages, |stage| stage.id()).join(","))
}

/// Returns `None` for any other goal.
pub fn read(goal: &str) -> Option<Plan> {
    let mut words = goal.strip_prefix(PREFIX)?.split(' ');
    let mut plan = Plan::default();
    plan.stages = words.next()?.split(',').map(stage).collect::<Option<_>>()?;
    plan.runs = runs(words.next()?)?;
    plan.first_seed = words.next()?.parse().ok()?;
    Some(plan)
}

pub fn stage(word: &str) -> Option<Stage> {
    Stage::ALL.iter().copied().find(|stage| stage.id().eq_ignore_ascii_case(word))
}

pub fn runs(word: &str) -> Option<u32> {
    word.parse().ok().filter(|runs| (1..=RUNS_MAX).contains(runs))
}
