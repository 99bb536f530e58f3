//! Answers two questions about a scenario with goals: which rate breaks it, and which single fault does.
//!
//! A [`Study`] rewrites the text for each run that a question needs, so the parser checks that run, and
//! the user can open it. Runs happen in turns and report their `Progress`: the caller decides where,
//! and may drop them. `docs/design-answers.md` is the manual.

mod backlog;
mod breaking_point;
mod cause;
mod goal;
mod hidden;
mod search;
mod single_faults;
mod study;
mod timing;
mod trial;
mod words;

pub use breaking_point::{BreakingPoint, Limit, Tried};
pub use goal::Standing;
pub use single_faults::{Baseline, Outcome, Verdict};
pub use study::{Question, Request, Study};
pub use words::show_rate;
#[cfg(target_arch = "wasm32")]
pub use {goal::Goal, hidden::unwritten_goals, study::blueprint, trial::Progress, words::spaced};
